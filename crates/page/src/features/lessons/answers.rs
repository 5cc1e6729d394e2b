//! An open question: time waits for its answer, which is a choice, a server in the ring, or a typed number.

use std::rc::Rc;

use crate::features::lessons::place::AnswerState;
use crate::features::lessons::show;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::steps::{self, Sequel, predict};
use crate::lesson::data::{AnswerMethod, Ask, Part};
use crate::model::context::Context;
use crate::model::page::Page;
use crate::model::run::Run;
use crate::raft::ServerId;
use crate::sim::statement::Statement;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// Keeps the step's run from passing an open question, whatever has moved its time. Returns whether it had to stop the run.
///
/// A "what if" and a comparison may go further. They can show the answer, so a right answer doesn't count after them.
pub(super) fn keep_answer_unseen(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) -> bool {
    let has_question = matches!(lesson.step().map(|step| &step.part), Some(Part::Ask(_)));
    let Some(end) = lesson.at.end.filter(|_| has_question && lesson.at.answer == AnswerState::Open) else {
        return false;
    };
    let here = run.timeline.player().time_and_event_count();
    if !lesson.at.was_revealed && (lesson.at.away && here > end || run.compare.shown().is_some()) {
        Rc::make_mut(lesson).at.was_revealed = true;
    }
    if lesson.at.away || here < end {
        return false;
    }
    if here > end {
        // Seeking back wouldn't do: the History and the time bar would still show what has been played.
        steps::load_step_run(lesson, run, cx, false);
        return true;
    }
    let is_playing = run.timeline.playback().playing;
    if is_playing {
        run.timeline.playback_mut().pause(Pause::Waiting);
    }
    is_playing
}

/// Returns the question that is open, if it is answered in this way.
fn open_question(lesson: &LessonState, by: AnswerMethod) -> Option<&Ask> {
    let is_open = lesson.is_staged() && lesson.at.answer == AnswerState::Open;
    match lesson.step().map(|step| &step.part) {
        Some(Part::Ask(ask)) if is_open && ask.by == by => Some(ask),
        _ => None,
    }
}

/// Uses a clicked server as the answer. Returns whether the question consumed the click; a double click counts once.
pub fn press_server(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, id: ServerId) -> bool {
    if is_same_press(lesson, run, id) {
        return true;
    }
    if open_question(lesson, AnswerMethod::Servers).is_some() {
        toggle_pick(lesson, id);
        return true;
    }
    let Some(ask) = open_question(lesson, AnswerMethod::Server) else { return false };
    let choice = ask.choice_of_server(id);
    if choice.is_none() {
        run.timeline.remark(phrase!("lesson.no_option", s = id).to_string());
        return true;
    }
    Rc::make_mut(lesson).at.pressed_server = Some(id);
    let sequel = predict(lesson, choice);
    steps::carry_out(lesson, run, cx, sequel);
    true
}

/// Returns whether this server was pressed as the answer, and the run is still showing what happens.
fn is_same_press(lesson: &LessonState, run: &Run, id: ServerId) -> bool {
    let at = &lesson.at;
    at.pressed_server == Some(id) && matches!(at.answer, AnswerState::Given(_)) && show::is_under_way(run)
}

/// Keeps a double click on the answer from crashing that server.
///
/// # Errors
/// If the statement is what a double click does, and the server is the answer that is being shown.
pub(crate) fn reject_double_click_on_answer(
    lesson: &LessonState,
    run: &Run,
    statement: &Statement,
) -> Result<(), String> {
    match statement {
        Statement::Kill(id) | Statement::Start(id) if is_same_press(lesson, run, *id) => {
            Err(phrase!("message.was_answer", s = *id).to_string())
        }
        Statement::Kill(_) | Statement::Start(_) if lesson.is_asking() && lesson.at.picked.is_some() => {
            Err(phrase!("message.are_picking").to_string())
        }
        _ => Ok(()),
    }
}

/// Takes a number that was typed as the answer. For any other text, the page asks for a number.
pub(crate) fn type_number(lesson: &mut Rc<LessonState>, text: &str) -> Sequel {
    let Some(ask) = open_question(lesson, AnswerMethod::Number) else { return Sequel::Nothing };
    let number = text.trim().parse::<u64>().ok();
    let choice = number.and_then(|number| ask.choice_of_number(number));
    Rc::make_mut(lesson).at.typed = Some(text.trim().to_string()).filter(|text| !text.is_empty());
    if number.is_some() { predict(lesson, choice) } else { Sequel::Nothing }
}

/// Adds a server to the answer, or removes it if it is there.
pub(crate) fn toggle_pick(lesson: &mut Rc<LessonState>, id: ServerId) {
    if open_question(lesson, AnswerMethod::Servers).is_some() {
        let picked = Rc::make_mut(lesson).at.picked.get_or_insert_default();
        if !picked.remove(&id) {
            picked.insert(id);
        }
    }
}

/// Adds a server to the answer, unless it is there already.
pub(crate) fn add_pick(lesson: &mut Rc<LessonState>, id: ServerId) {
    if lesson.at.picked.as_ref().is_none_or(|picked| !picked.contains(&id)) {
        toggle_pick(lesson, id);
    }
}

/// Returns the servers picked so far, or `None` if no question asks for servers.
pub fn picked_servers(page: &Page) -> Option<Vec<ServerId>> {
    let lesson = page.lesson()?;
    open_question(lesson, AnswerMethod::Servers)?;
    Some(lesson.at.picked.iter().flatten().copied().collect())
}

/// Returns the servers that answer the open question when they are pressed.
pub fn list_options(page: &Page) -> Vec<ServerId> {
    let Some(lesson) = page.lesson() else { return Vec::new() };
    let is_option = |id: &ServerId| match open_question(lesson, AnswerMethod::Server) {
        Some(ask) => ask.choice_of_server(*id).is_some(),
        None => lesson.asks_for_servers(),
    };
    lesson.at.servers.iter().copied().filter(is_option).collect()
}

/// Takes the picked servers as the answer, even if there are none.
pub(crate) fn answer_picked(lesson: &mut Rc<LessonState>) -> Sequel {
    let Some(ask) = open_question(lesson, AnswerMethod::Servers) else { return Sequel::Nothing };
    let picked = lesson.at.picked.clone().unwrap_or_default();
    let choice = ask.choice_of_servers(&picked);
    Rc::make_mut(lesson).at.picked = Some(picked);
    predict(lesson, choice)
}

/// Takes a choice that was pressed as the answer, or with `None` skips the question.
pub fn choose(lesson: &mut Rc<LessonState>, choice: Option<usize>) -> Sequel {
    let at = &mut Rc::make_mut(lesson).at;
    if at.answer == AnswerState::Open {
        (at.typed, at.pressed_server, at.picked) = (None, None, None);
    }
    predict(lesson, choice)
}

/// Ends the open question for a presenter. Servers that were picked count as the room's answer.
pub fn reveal(lesson: &mut Rc<LessonState>) -> Sequel {
    let has_picks = open_question(lesson, AnswerMethod::Servers).is_some()
        && lesson.at.picked.as_ref().is_some_and(|picked| !picked.is_empty());
    if has_picks { answer_picked(lesson) } else { choose(lesson, None) }
}
