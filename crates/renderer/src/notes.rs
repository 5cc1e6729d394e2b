//! The speaker's notes of all lessons on one printable page.

use super::page::{escape_html, page};
use super::sheets::render_prose;
use crate::lesson::course::Course;
use crate::lesson::read::{Lesson, Step};
use crate::script::print_span;

/// Renders the page.
pub fn render_page(course: &Course) -> String {
    let has_notes = course.lessons.iter().flat_map(|lesson| &lesson.steps).any(|step| !step.notes.is_empty());
    let introduction = match has_notes {
        true => {
            "What to say and what to ask the room, step by step. In the app, P presents and the notes open in a window \
             of their own."
        }
        false => "These pages have no speaker's notes. In the app, P presents.",
    };
    let mut body = format!(
        "<h1>For lecturers</h1>\n<p class=\"question\">{introduction}</p>\n\
         <p><a href=\"teaching.html\">Plans for 45 and 90 minutes, with an assignment</a></p>\n\
         <p><a href=\"writing.html\">How to write a lesson</a></p>\n"
    );
    course.lessons.iter().for_each(|lesson| body += &render_lesson(lesson));
    page("notes.html", "For lecturers", "What to say and what to ask the room in a lecture on Raft.", &body)
}

fn render_lesson(lesson: &Lesson) -> String {
    let (id, title) = (&lesson.id, escape_html(&lesson.title));
    let mut body = format!(
        "<section class=\"entry\" id=\"{id}\">\n<h2><a href=\"{id}.html\">{title}</a></h2>\n\
         <p class=\"about\">{}</p>\n",
        describe_duration(lesson)
    );
    for (at, step) in lesson.steps.iter().enumerate().filter(|(_, step)| !step.notes.is_empty()) {
        body += &render_step(id, at + 1, step);
    }
    body + "</section>\n"
}

/// Describes how long a lesson takes, alone and in a lecture.
fn describe_duration(lesson: &Lesson) -> String {
    let seconds: u64 = lesson.steps.iter().filter_map(|step| step.time).map(|time| time.0 / 1_000_000).sum();
    let before_a_class = match seconds {
        0 => String::new(),
        seconds => format!(", {} before a class", seconds.div_ceil(60)),
    };
    format!("{} minutes alone{before_a_class}", lesson.minutes)
}

fn render_step(lesson: &str, number: usize, step: &Step) -> String {
    let (id, title) = (&step.id, escape_html(&step.title.text));
    let notes: String = step.notes.iter().map(render_prose).collect();
    let time = step
        .time
        .map(|time| format!(" <span class=\"number\">{}</span>", print_span(time)))
        .unwrap_or_default();
    format!(
        "<h3><span class=\"number\">{number}</span> <a href=\"{lesson}.html#{id}\">{title}</a>{time}</h3>\n{notes}"
    )
}
