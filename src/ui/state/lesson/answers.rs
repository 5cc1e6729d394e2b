//! Answers that are given without pressing a choice: a server is pressed in the ring, or a number is typed.

use crate::raft::ServerId;
use crate::sim::statement::Statement;
use crate::ui::state::lesson::data::{AnswerMethod, Ask, Part};
use crate::ui::state::lesson::place::AnswerState;
use crate::ui::state::lesson::steps::predict;
use crate::ui::state::lesson::{show, state_mut};
use crate::ui::state::model::Model;

/// Returns the question that is open, if it is answered in this way.
fn open_question(model: &Model, by: AnswerMethod) -> Option<&Ask> {
    let learning = &*model.learning;
    let is_open = learning.is_staged() && learning.at.answer == AnswerState::Open;
    match learning.step().map(|step| &step.part) {
        Some(Part::Ask(ask)) if is_open && ask.by == by => Some(ask),
        _ => None,
    }
}

/// Uses a clicked server as the answer. Returns whether the question consumed the click; a double click counts once.
pub(crate) fn press_server(model: &mut Model, id: ServerId) -> bool {
    if is_same_press(model, id) {
        return true;
    }
    if open_question(model, AnswerMethod::Servers).is_some() {
        toggle_pick(model, id);
        return true;
    }
    let Some(ask) = open_question(model, AnswerMethod::Server) else { return false };
    let choice = ask.choice_of_server(id);
    state_mut(model).at.pressed_server = Some(id);
    predict(model, choice);
    true
}

/// Returns whether this server was pressed as the answer, and the run is still showing what happens.
fn is_same_press(model: &Model, id: ServerId) -> bool {
    let at = &model.learning.at;
    at.pressed_server == Some(id) && matches!(at.answer, AnswerState::Given(_)) && show::is_under_way(model)
}

/// Keeps a double click on the answer from crashing that server.
///
/// # Errors
/// If the statement is what a double click does, and the server is the answer that is being shown.
pub(crate) fn reject_double_click_on_answer(model: &Model, statement: &Statement) -> Result<(), String> {
    match statement {
        Statement::Kill(id) | Statement::Start(id) if is_same_press(model, *id) => {
            Err(format!("{id} was your answer. Watch what happens first"))
        }
        Statement::Kill(_) | Statement::Start(_)
            if model.learning.is_asking() && model.learning.at.picked.is_some() =>
        {
            Err("You are picking servers. Press Answer first".into())
        }
        _ => Ok(()),
    }
}

/// Takes a number that was typed as the answer. For any other text, the page asks for a number.
pub(crate) fn type_number(model: &mut Model, text: &str) {
    let Some(ask) = open_question(model, AnswerMethod::Number) else { return };
    let number = text.trim().parse::<u64>().ok();
    let choice = number.and_then(|number| ask.choice_of_number(number));
    state_mut(model).at.typed = Some(text.trim().to_string()).filter(|text| !text.is_empty());
    if number.is_some() {
        predict(model, choice);
    }
}

/// Adds a server to the answer, or removes it if it is there.
pub(crate) fn toggle_pick(model: &mut Model, id: ServerId) {
    if open_question(model, AnswerMethod::Servers).is_some() {
        let picked = state_mut(model).at.picked.get_or_insert_default();
        if !picked.remove(&id) {
            picked.insert(id);
        }
    }
}

/// Adds a server to the answer, unless it is there already.
pub(crate) fn add_pick(model: &mut Model, id: ServerId) {
    if picked_servers(model).is_some_and(|picked| !picked.contains(&id)) {
        toggle_pick(model, id);
    }
}

/// Returns the servers picked so far, or `None` if no question asks for servers.
pub(crate) fn picked_servers(model: &Model) -> Option<Vec<ServerId>> {
    open_question(model, AnswerMethod::Servers)?;
    Some(model.learning.at.picked.iter().flatten().copied().collect())
}

/// Takes the picked servers as the answer, even if there are none.
pub(crate) fn answer_picked(model: &mut Model) {
    let Some(ask) = open_question(model, AnswerMethod::Servers) else { return };
    let picked = model.learning.at.picked.clone().unwrap_or_default();
    let choice = ask.choice_of_servers(&picked);
    state_mut(model).at.picked = Some(picked);
    predict(model, choice);
}
