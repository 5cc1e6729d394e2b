//! Renders a course into the JSON files that the page loads. [`data`] has their format.
//!
//! Links to lessons, challenges and scenarios become addresses in the app. Links to words and misconceptions lead to the
//! plain pages; the app intercepts them and shows the entry in place.

mod rule_scripts;

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::json;

use crate::lesson::check::{check, check_within_one_budget};
use crate::lesson::course::{Course, Entry, Files};
use crate::lesson::markdown::{html, html_inline};
use crate::lesson::means::parse_lines;
use crate::lesson::read::{Ask, Choice, Lesson, Part, Sheet, Step, Task};
use crate::lesson::target::Target;
use crate::lesson::{Fault, Passage, data, languages};
use crate::script::Line;
use crate::sim::statement::Statement;

/// Returns the name and content of each file.
pub fn files(course: &Course) -> Vec<(String, String)> {
    let editions: Vec<data::Sheet> =
        course.challenges.iter().chain(&course.earlier_editions).map(render_sheet).collect();
    let mut files = vec![
        json_file("index", table_of_contents(course)),
        json_file("glossary", definitions(&course.glossary)),
        json_file("misconceptions", definitions(&course.misconceptions)),
        json_file(data::ALL_CHALLENGES, &editions),
    ];
    files.extend(course.lessons.iter().map(|lesson| json_file(&lesson.id, render_lesson(lesson))));
    let current = editions.iter().take(course.challenges.len());
    files.extend(current.map(|sheet| json_file(&format!("challenge-{}", sheet.challenge.id), sheet)));
    files
}

/// Returns the content of [`data::FIGURE_2_FILE`].
pub fn figure_2(course: &Course) -> String {
    let scripts = BTreeMap::from_iter(rule_scripts::RULE_SCRIPTS.iter().copied());
    json!({ "texts": definitions(&course.figure_2), "scripts": scripts }).to_string()
}

/// Writes a value with its keys sorted.
fn json_file(name: &str, value: impl Serialize) -> (String, String) {
    (format!("{name}.json"), json!(value).to_string())
}

/// Checks and renders draft lessons. `texts` is `[{path: text}, {path: text}]`: the drafts, and the course's files that
/// they fall back on. Returns JSON with `faults`, each as file, line and message, and `files` by name,
/// with their translations.
///
/// Drafts that fall back on nothing are from a link. If they are too much work, the JSON has only a `refusal`.
pub fn preview(texts: &str) -> String {
    let Ok((texts, lent)) = serde_json::from_str::<(Files, Files)>(texts) else { return "null".into() };
    let (course, mut faults) = Course::read(&texts, &lent);
    if lent.is_empty() {
        // Without the course's lists, a link to one of their entries would count as a fault.
        let dead_links = course.check_links();
        faults.retain(|fault| !dead_links.contains(fault));
    }
    faults.extend(languages::read(&course, &texts).into_iter().flat_map(|translation| translation.faults));
    match if lent.is_empty() { check_within_one_budget(&course) } else { Ok(check(&course)) } {
        Ok(found) => faults.extend(found),
        Err(limit) => return json!({ "refusal": limit.to_string() }).to_string(),
    }
    faults.sort();
    if course.lessons.is_empty() && course.challenges.is_empty() {
        let message = "expected a folder with lesson.md, or with NAME/lesson.md or challenges/NAME.md in it";
        faults.push(Fault { file: "lesson.md".into(), line: 1, message: message.into() });
    }
    let faults = faults.iter().map(|fault| json!([&*fault.file, fault.line, fault.message]));
    let files: Files = files(&course).into_iter().chain(languages::render(&course, &texts)).collect();
    json!({ "faults": faults.collect::<Vec<_>>(), "files": files }).to_string()
}

/// Returns the content of `index.json`.
pub fn table_of_contents(course: &Course) -> data::Contents {
    let step = |step: &Step| data::StepSummary {
        id: step.id.clone(),
        title: step.title.text.clone(),
        is_reading: matches!(step.part, Part::Read),
        challenge: if let Part::Challenge(id) = &step.part { Some(id.text.clone()) } else { None },
    };
    let lesson = |lesson: &Lesson| data::LessonSummary {
        id: lesson.id.clone(),
        title: lesson.title.clone(),
        minutes: lesson.minutes.into(),
        question: lesson.question.clone(),
        for_builders: lesson.for_builders,
        steps: lesson.steps.iter().map(step).collect(),
    };
    let challenge = |Sheet { challenge, .. }: &Sheet| data::ChallengeSummary {
        id: challenge.id.clone(),
        title: challenge.title.clone(),
        level: challenge.level,
        par: challenge.par,
        breaks_rule: parse_lines(&challenge.start.text)
            .any(|line| matches!(line, Line::Act(Statement::Break(_)))),
        lesson: course.lessons.iter().find(|lesson| offers(lesson, &challenge.id)).map(|it| it.id.clone()),
    };
    data::Contents {
        lessons: course.lessons.iter().map(lesson).collect(),
        challenges: course.challenges.iter().map(challenge).collect(),
    }
}

/// Returns whether a lesson contains a challenge or links to it.
fn offers(lesson: &Lesson, challenge: &str) -> bool {
    let link = format!("(challenge:{challenge})");
    lesson.steps.iter().any(|step| {
        step.prose.text.contains(&link) || matches!(&step.part, Part::Challenge(id) if id.text == challenge)
    })
}

fn definitions(entries: &[Entry]) -> BTreeMap<&str, data::Definition> {
    let define = |entry: &Entry| data::Definition {
        title: entry.title.text.clone(),
        html: render_prose(&entry.prose),
    };
    entries.iter().map(|entry| (entry.id.as_str(), define(entry))).collect()
}

fn render_lesson(lesson: &Lesson) -> data::Lesson {
    data::Lesson {
        id: lesson.id.clone(),
        title: lesson.title.clone(),
        minutes: lesson.minutes.into(),
        for_builders: lesson.for_builders,
        question: lesson.question.clone(),
        for_beginners: lesson.for_beginners,
        intro: render_prose(&lesson.intro),
        steps: lesson.steps.iter().map(render_step).collect(),
    }
}

fn render_step(step: &Step) -> data::Step {
    data::Step {
        id: step.id.clone(),
        title: step.title.text.clone(),
        html: render_prose(&step.prose),
        show: step.show.clone().map(String::from).unwrap_or_default(),
        view: step.view.clone(),
        cues: step.show.as_ref().map(cues),
        part: match &step.part {
            Part::Read => data::Part::Read,
            Part::Ask(ask) => data::Part::Ask(render_ask(ask)),
            Part::Do(task) => data::Part::Do(render_task(task)),
            Part::Challenge(id) => data::Part::Challenge(id.text.clone()),
        },
        notes: step.notes.iter().map(render_prose).collect(),
        seconds: step.time.map_or(0, |time| time.0 / 1_000_000),
    }
}

fn render_ask(ask: &Ask) -> data::Ask {
    let choice = |choice: &Choice| data::Choice {
        html: render_inline(&choice.text),
        is_right: choice.is_right,
        when: choice.when.clone(),
        misconception: choice.misconception.clone().map(String::from),
        why: choice.why.as_ref().map(render_inline),
    };
    data::Ask {
        html: render_prose(&ask.question),
        by: ask.answer_method,
        choices: ask.choices.iter().map(choice).collect(),
        reveal: ask.reveal.text.clone(),
        cues: cues(&ask.reveal),
    }
}

fn render_task(task: &Task) -> data::Task {
    data::Task {
        html: render_prose(&task.text),
        goals: task.goals.clone(),
        hints: task.hints.iter().map(render_inline).collect(),
        then: task.explanation.as_ref().map(render_inline),
        dial: task.dial.clone(),
        solution: task.solution.text.clone(),
        outline: task.outline.clone(),
        means: task.means.clone(),
    }
}

fn render_sheet(sheet: &Sheet) -> data::Sheet {
    data::Sheet {
        challenge: sheet.challenge.clone(),
        html: render_prose(&sheet.prose),
        task: render_task(&sheet.task),
    }
}

/// Returns the notes of a script, at which playback pauses.
pub fn cues(script: &Passage) -> Vec<String> {
    let note = |line| if let Line::Act(Statement::Note(text)) = line { Some(text) } else { None };
    parse_lines(&script.text).filter_map(note).collect()
}

/// Returns the address of a link's target in the app.
fn link_url(to: &str) -> String {
    match Target::read(to) {
        Target::Lesson(lesson, Some(step)) => format!("#lesson={lesson}&step={step}"),
        Target::Lesson(lesson, None) => format!("#lesson={lesson}"),
        Target::Challenge(name) => format!("#challenge={name}"),
        Target::Scenario(id) => format!("#scenario={id}"),
        Target::Word(name) => format!("lessons/glossary.html#{name}"),
        Target::Misconception(name) => format!("lessons/misconceptions.html#{name}"),
        Target::Elsewhere(address) => address.to_owned(),
    }
}

fn render_prose(passage: &Passage) -> String {
    html(&passage.text, &link_url)
}

fn render_inline(passage: &Passage) -> String {
    html_inline(&passage.text, &link_url)
}
