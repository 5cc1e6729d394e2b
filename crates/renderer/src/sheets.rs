//! The plain pages: lessons to be read and printed without the app, and without WebAssembly.

use super::diagrams::{self, Diagrams};
use super::notes;
use super::page::{
    NAME_AND_DATE_FIELDS, collapsed_section, escape_html, link_url, page, render_blank_lines, render_script,
    stylesheet,
};
use crate::lesson::Passage;
use crate::lesson::course::{Course, Entry};
use crate::lesson::describe::describe;
use crate::lesson::markdown::{html, html_inline};
use crate::lesson::means::strip_expectations;
use crate::lesson::read::{Ask, Lesson, Part, Sheet, Step, Task};
use crate::lesson::target::Target;

/// Returns the name and content of each file.
pub(crate) fn render_pages(course: &Course) -> Vec<(String, String)> {
    let mut files = vec![
        ("lessons.css".to_owned(), stylesheet()),
        ("index.html".to_owned(), render_index(course)),
        ("challenges.html".to_owned(), render_challenges(&course.challenges)),
        (
            "glossary.html".to_owned(),
            render_entries(
                course,
                "glossary.html",
                "Glossary",
                "The words of Raft, each in a sentence or two.",
                &course.glossary,
            ),
        ),
        (
            "misconceptions.html".to_owned(),
            render_entries(
                course,
                "misconceptions.html",
                "What people believe at first",
                "Common mistakes about Raft, and the runs that refute them.",
                &course.misconceptions,
            ),
        ),
        ("notes.html".to_owned(), notes::render_page(course)),
    ];
    for (at, lesson) in course.lessons.iter().enumerate() {
        let before = at.checked_sub(1).and_then(|at| course.lessons.get(at));
        files.push((
            format!("{}.html", lesson.id),
            render_lesson(course, lesson, before, course.lessons.get(at + 1)),
        ));
    }
    files
}

fn render_index(course: &Course) -> String {
    let minutes: u32 = course.lessons.iter().map(|lesson| u32::from(lesson.minutes)).sum();
    let mut body = format!(
        "<h1>Lessons</h1>\n<p class=\"question\">{} lessons, {minutes} minutes in all. Here they are to be read \
         and printed; in <a href=\"../#lessons\">the app</a> they run.</p>\n<ol class=\"contents\">\n",
        course.lessons.len()
    );
    for (at, lesson) in course.lessons.iter().enumerate() {
        let (id, title, question) = (&lesson.id, escape_html(&lesson.title), escape_html(&lesson.question));
        body += &format!(
            "<li><span class=\"number\">{}</span><div class=\"what\"><a href=\"{id}.html\">{title}</a>\
             <p>{question}</p></div><span class=\"about\">{} min{}</span></li>\n",
            at + 1,
            lesson.minutes,
            audience_note(lesson)
        );
    }
    page(
        "index.html",
        "Lessons",
        "A course on Raft, to read, to print, or to run on a live cluster.",
        &(body + "</ol>\n"),
    )
}

/// Returns a note that names the lesson's audience; empty if it is for everyone.
fn audience_note(lesson: &Lesson) -> &'static str {
    if lesson.for_builders { ", for builders" } else { "" }
}

fn render_lesson(course: &Course, lesson: &Lesson, before: Option<&Lesson>, next: Option<&Lesson>) -> String {
    let (title, question) = (escape_html(&lesson.title), escape_html(&lesson.question));
    let (id, minutes) = (&lesson.id, lesson.minutes);
    let mut body = format!("<h1>{title}</h1>\n<p class=\"question\">{question}</p>\n{NAME_AND_DATE_FIELDS}");
    let (steps, audience) = (lesson.steps.len(), audience_note(lesson));
    body += &format!("<p class=\"about\">{minutes} minutes, {steps} steps{audience}</p>\n");
    body += &render_prose(&lesson.intro);
    body += "<ol class=\"contents steps\">\n";
    for (at, step) in lesson.steps.iter().enumerate() {
        let title = escape_html(&step.title.text);
        body += &format!(
            "<li><span class=\"number\">{}</span><a href=\"#{}\">{title}</a></li>\n",
            at + 1,
            step.id
        );
    }
    body += "</ol>\n";
    for (at, (step, diagrams)) in lesson.steps.iter().zip(diagrams::draw(lesson)).enumerate() {
        body += &render_step(course, id, at + 1, step, &diagrams);
    }
    let link = |word: &str, lesson: &Lesson| {
        format!("<a href=\"{}.html\">{word}: {}</a> ", lesson.id, escape_html(&lesson.title))
    };
    let around =
        before.map(|lesson| link("Back", lesson)).into_iter().chain(next.map(|lesson| link("Next", lesson)));
    body += &format!("<nav class=\"around\" aria-label=\"Lessons\">{}</nav>\n", around.collect::<String>());
    page(&format!("{id}.html"), &lesson.title, &lesson.question, &body)
}

fn render_step(course: &Course, lesson: &str, number: usize, step: &Step, diagrams: &Diagrams) -> String {
    let (id, title) = (&step.id, escape_html(&step.title.text));
    let mut body = format!(
        "<section class=\"step\" id=\"{id}\">\n<h2><span class=\"number\">{number}</span> {title}</h2>\n{}",
        render_prose(&step.prose)
    );
    body += &diagrams.shown;
    body += &format!(
        "<p class=\"do-it\"><a href=\"../#lesson={lesson}&amp;step={id}\">Open this step in the app</a></p>\n"
    );
    if let Some(show) = step.show.as_ref().map(|show| &show.text).filter(|show| !show.is_empty()) {
        body += &collapsed_section("The script of this step", &render_script(show));
    }
    body += &match &step.part {
        Part::Read => String::new(),
        Part::Ask(is) => render_question(is, &diagrams.answered),
        Part::Do(is) => render_task(is, &diagrams.answered),
        Part::Challenge(id) => {
            let link = format!("challenge:{}", id.text);
            let title = escape_html(course.title_of(&link).unwrap_or("To the challenge"));
            format!("<p>Challenge: <a href=\"{}\">{title}</a></p>\n", link_url(&link))
        }
    };
    body + "</section>\n"
}

fn render_question(ask: &Ask, diagram: &str) -> String {
    let mut body = format!(
        "<div class=\"task\">\n<p class=\"kind\">Your prediction</p>\n{}<ol class=\"choices\" type=\"A\">\n",
        render_prose(&ask.question)
    );
    ask.choices.iter().for_each(|choice| body += &format!("<li>{}</li>\n", render_inline(&choice.text)));
    body += &format!("</ol>\n{}", render_blank_lines(2));
    let mut answer = String::new();
    for choice in &ask.choices {
        let verdict = if choice.is_right { "This is what happens." } else { "This is not what happens." };
        let why = choice.why.as_ref().map(render_inline).unwrap_or_default();
        answer +=
            &format!("<p><span class=\"verdict\">{}</span> {verdict} {why}", render_inline(&choice.text));
        if let Some(misconception) = &choice.misconception {
            let to = link_url(&format!("misconception:{}", misconception.text));
            answer += &format!(" <a href=\"{to}\">A common mix-up</a>");
        }
        answer += "</p>\n";
    }
    answer += &format!("<p>The run answers with</p>\n{}{diagram}", render_script(&ask.reveal.text));
    body + &collapsed_section("Answer", &answer) + "</div>\n"
}

fn render_task(task: &Task, diagram: &str) -> String {
    let goals: String = task
        .goals
        .iter()
        .map(|goal| format!("<li>{}</li>\n", escape_html(&describe(&goal.condition))))
        .collect();
    let mut body =
        format!("<div class=\"task\">\n<p class=\"kind\">Your task</p>\n{}", render_prose(&task.text));
    body +=
        &(render_blank_lines(3) + &collapsed_section("What counts as done", &format!("<ul>\n{goals}</ul>")));
    for (at, hint) in task.hints.iter().enumerate() {
        body += &collapsed_section(&format!("Hint {}", at + 1), &format!("<p>{}</p>", render_inline(hint)));
    }
    if task.outline.is_some() {
        return body + "</div>\n";
    }
    let then =
        task.explanation.as_ref().map(|then| format!("<p>{}</p>\n", render_inline(then))).unwrap_or_default();
    body + &collapsed_section(
        "Solution",
        &(render_script(&strip_expectations(&task.solution.text)) + diagram + &then),
    ) + "</div>\n"
}

fn render_challenges(sheets: &[Sheet]) -> String {
    let mut body = "<h1>Challenges</h1>\n<p class=\"question\">Each has a goal that the engine checks, and a par: in how \
        few actions it can be done well.</p>\n"
        .to_owned();
    for sheet in sheets {
        let challenge = &sheet.challenge;
        let (id, title) = (&challenge.id, escape_html(&challenge.title));
        body += &format!("<section class=\"entry\" id=\"{id}\">\n<h2>{title}</h2>\n");
        body += &format!("<p class=\"about\">Level {} of 5, par {}", challenge.level, challenge.par);
        challenge.most.iter().for_each(|max| body += &format!(", at most {max} actions"));
        body += &format!("</p>\n{}", render_prose(&sheet.prose));
        body += &format!(
            "<p class=\"do-it\"><a href=\"../#challenge={id}\">Open this challenge in the app</a></p>\n"
        );
        body += &collapsed_section("The script with which it begins", &render_script(&challenge.start.text));
        body += &format!("{}</section>\n", render_task(&sheet.task, ""));
    }
    page("challenges.html", "Challenges", "Goals to reach on a live Raft cluster.", &body)
}

fn render_entries(course: &Course, file: &str, title: &str, description: &str, entries: &[Entry]) -> String {
    let mut body = format!("<h1>{}</h1>\n", escape_html(title));
    for entry in entries {
        let title = escape_html(&entry.title.text);
        body += &format!(
            "<section class=\"entry\" id=\"{}\">\n<h2>{title}</h2>\n{}</section>\n",
            entry.id,
            render_entry_text(course, entry)
        );
    }
    page(file, title, description, &body)
}

/// Renders an entry's text. A borrowed entry may name lessons that this course lacks, and those aren't linked.
fn render_entry_text(course: &Course, entry: &Entry) -> String {
    let find_url = |to: &str| {
        let exists = matches!(Target::read(to), Target::Elsewhere(_)) || course.title_of(to).is_some();
        if exists { link_url(to) } else { String::new() }
    };
    html(&entry.prose.text, &find_url).replace("<a href=\"\"", "<a")
}

/// Renders a text as HTML, with links to the plain pages.
pub fn render_prose(passage: &Passage) -> String {
    html(&passage.text, &link_url)
}

fn render_inline(passage: &Passage) -> String {
    html_inline(&passage.text, &link_url)
}
