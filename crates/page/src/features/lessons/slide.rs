//! A presented step is a slide. This module divides its texts between the projector and the notes window, and decides which
//! actions of the lecturer are a "what if".

use std::mem::discriminant;

use crate::base::direction::Direction;
use crate::features::lessons::place::{AnswerState, Explanation, SolutionState};
use crate::features::lessons::state::LessonState;
use crate::lesson::data::{Choice, Part};
use crate::lesson::html::escape_text;
use crate::lesson::means::parse_lines;
use crate::model::page::RunPage;
use crate::recording::link::locks::{Lock, Locks};
use crate::script::Line;
use crate::script::line::Claim;
use crate::sim::statement::Statement;
use crate::timeline::segment::is_note;
use crate::words::language::{Phrase, phrase};

/// The length of the longest remark that goes into the footer, with the HTML of a link.
const MAX_REMARK_BYTES: usize = 140;

/// Returns the title of the open challenge or step; empty while it loads.
pub fn title(lesson: &LessonState) -> &str {
    let of_challenge = lesson.sheet.as_ref().map(|sheet| &sheet.challenge.title);
    lesson.step().map(|step| &step.title).or(of_challenge).map_or("", String::as_str)
}

/// Returns the title of a "what if". Beside an open task, it may reach the goal by an action that the task doesn't allow.
pub fn name_what_if(lesson: &LessonState) -> Phrase {
    if lesson.unsolved_task().is_some() {
        phrase!("slide.what_if.no_attempt")
    } else {
        phrase!("slide.what_if")
    }
}

/// Returns whether the projector shows the prose. A puzzle's run begins with it, because its titles say too little.
pub fn shows_prose(lesson: &LessonState) -> bool {
    lesson.at.is_prose_switched != lesson.is_generated() && !lesson.at.away
}

/// Returns whether the reason for the answer has taken the question's place. The prose has that reason too.
pub fn shows_reason(lesson: &LessonState) -> bool {
    lesson.at.explanation != Explanation::Hidden && !shows_prose(lesson) && !write_reasons(lesson).is_empty()
}

/// Returns whether the latest event is a caption that the slide has as its text, so that the headline needn't repeat it.
pub(crate) fn has_caption_as_text(page: &RunPage) -> bool {
    let Some(lesson) = page.lesson() else { return false };
    let has_no_exercise = lesson.step().is_some_and(|step| matches!(step.part, Part::Read));
    lesson.is_staged() && has_no_exercise && page.run.timeline.player().events().last().is_some_and(is_note)
}

/// Returns whether the summary of a plan has taken the place of its last goal.
pub fn shows_summary(lesson: &LessonState) -> bool {
    lesson.at.explanation == Explanation::Summary && lesson.has_ended_plan() && !lesson.at.away
}

/// Returns the points of a plan's summary. If the plan's last challenge has broken a guarantee, the picture beside them
/// would contradict the last point, so a further point says why.
pub fn list_summary(lesson: &LessonState) -> Vec<Phrase> {
    let mut points =
        vec![phrase!("plan.summary.leader"), phrase!("plan.summary.majority"), phrase!("plan.summary.split")];
    let mut goals = lesson.sheet.iter().flat_map(|sheet| &sheet.challenge.goals);
    if goals.any(|goal| matches!(goal.condition.claim, Claim::Violated(_))) {
        points.push(phrase!("plan.summary.broken"));
    }
    points
}

/// Returns the part of the explanation that the clicker goes to; `None` if there is none in that direction.
pub(crate) fn find_explanation(lesson: &LessonState, direction: Direction) -> Option<Explanation> {
    if lesson.at.away || true_choices(lesson).is_empty() && !lesson.has_ended_plan() {
        return None;
    }
    let has_reason = !shows_prose(lesson) && !write_reasons(lesson).is_empty();
    let reason = has_reason.then_some(Explanation::Reason);
    let close_up = lesson.offered_close_up().map(|_| Explanation::CloseUp);
    let summary = lesson.has_ended_plan().then_some(Explanation::Summary);
    match (direction, lesson.at.explanation) {
        (Direction::Onward, Explanation::Hidden) => reason.or(close_up).or(summary),
        (Direction::Onward, Explanation::Reason) => close_up,
        (Direction::Back, Explanation::CloseUp) => reason.or(Some(Explanation::Hidden)),
        (Direction::Back, Explanation::Reason | Explanation::Summary) => Some(Explanation::Hidden),
        (Direction::Onward, Explanation::CloseUp | Explanation::Summary)
        | (Direction::Back, Explanation::Hidden) => None,
    }
}

/// Returns the HTML of the reasons for the options that came true.
pub fn write_reasons(lesson: &LessonState) -> String {
    let reasons = true_choices(lesson).into_iter().filter_map(|choice| choice.why.as_deref());
    reasons.flat_map(|why| ["<p>✓ ", why, "</p>"]).collect()
}

/// Returns the HTML of a reached goal's conclusion, and of a short remark in brackets that ends it, for the footer. `None`
/// if the slide shows no conclusion.
pub fn split_conclusion(lesson: &LessonState) -> Option<(&str, Option<&str>)> {
    let is_shown = matches!(lesson.at.reached, Some(Ok(_))) && !lesson.at.away && !shows_summary(lesson);
    let html = lesson.task().filter(|_| is_shown)?.then.as_deref()?;
    let split = |(open, close): (char, char)| {
        let (sentences, remark) = html.strip_suffix(close)?.rsplit_once(open)?;
        let is_own_sentence = sentences.trim_end().ends_with(['.', '。']);
        (is_own_sentence && remark.len() <= MAX_REMARK_BYTES).then_some((sentences.trim_end(), Some(remark)))
    };
    [('(', ')'), ('（', '）')].into_iter().find_map(split).or(Some((html, None)))
}

/// Returns whether the slide has the action buttons: for a task without a slider, and during a "what if".
pub fn has_actions(lesson: &LessonState) -> bool {
    lesson.at.away || lesson.task().is_some_and(|task| task.dial.is_none())
}

/// Returns the options that came true; none until the answer has been shown.
pub fn true_choices(lesson: &LessonState) -> Vec<&Choice> {
    let (Some(Part::Ask(ask)), AnswerState::Told(_, happened)) =
        (lesson.step().map(|step| &step.part), &lesson.at.answer)
    else {
        return Vec::new();
    };
    ask.choices.iter().zip(happened).filter(|(_, happened)| **happened).map(|(choice, _)| choice).collect()
}

/// Returns the HTML of the step's text, and of the explanation of its answer or solution once that has been shown.
pub fn write_prose(lesson: &LessonState) -> String {
    let mut html = lesson.step().map(|step| step.html.clone()).unwrap_or_default();
    html.extend(lesson.sheet.as_ref().map(|sheet| sheet.html.as_str()));
    html += &write_reasons(lesson);
    // The explanation may be false of another way to the goal.
    let solved = lesson.task().filter(|_| lesson.at.solution == SolutionState::Played);
    html.extend(solved.and_then(|task| task.then.as_ref()).map(|then| format!("<p>{then}</p>")));
    html
}

/// Returns the HTML for the notes window: the speaker's notes, the prose, and the hints unless they are locked.
pub(super) fn write_notes(lesson: &LessonState, locks: Locks) -> String {
    let hints = lesson.task().filter(|_| !locks.has(Lock::Hints)).into_iter().flat_map(|task| &task.hints);
    let hints: String = hints.flat_map(|hint| ["<p>", hint, "</p>"]).collect();
    let notes = lesson.step().map(|step| step.notes.clone()).unwrap_or_default();
    notes
        + &write_section(&phrase!("desk.prose"), &write_prose(lesson))
        + &write_section(&phrase!("task.hint"), &hints)
}

fn write_section(heading: &Phrase, html: &str) -> String {
    let heading = escape_text(heading.text());
    if html.is_empty() { String::new() } else { format!("<h2>{heading}</h2>{html}") }
}

/// Returns whether an action is an attempt at the open task: one that the challenge allows, or of a kind that the task's
/// solution has. On a slide, every other action is a "what if".
pub(super) fn is_attempt(lesson: &LessonState, statement: &Statement) -> bool {
    let Some(task) = lesson.unsolved_task() else { return false };
    let is_alike = |line| matches!(line, Line::Act(act) if discriminant(&act) == discriminant(statement));
    let fits = match &lesson.sheet {
        Some(sheet) => sheet.challenge.check_allowed(statement).is_ok(),
        None => parse_lines(&task.solution).any(is_alike),
    };
    fits && task.means.check_allowed(statement).is_ok()
}
