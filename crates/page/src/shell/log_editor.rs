//! Applies edits to the table of logs, and starts a run from it.

use std::rc::Rc;

use crate::features::log_editor::starting_logs::{self, announce, begin};
use crate::features::log_editor::state::{LogEditor, LogEditorAction};
use crate::features::log_editor::{current, print, retype};
use crate::features::puzzles;
use crate::features::puzzles::state::PuzzleAction;
use crate::model::activity::{Activity, Role};
use crate::model::notice::Notice;
use crate::puzzle::Table;
use crate::shell::model::Model;
use crate::shell::saving;
use crate::sim::statement::Setup;
use crate::words::language::phrase;

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(model: &mut Model, msg: LogEditorAction) {
    let Some(mut editor) = current(&model.page()) else { return };
    if msg == LogEditorAction::Start {
        return start(model, &editor);
    }
    edit(Rc::make_mut(&mut editor), msg);
    match model.page().shows_puzzles() {
        true => {
            let action = PuzzleAction::Type(editor.text.clone());
            model.with_puzzle(|open, cx| puzzles::update(open, cx, action));
        }
        false => model.with_run(|run, _, _| run.stage.log_editor = Some(editor)),
    }
}

fn start(model: &mut Model, editor: &LogEditor) {
    if editor.error.is_some() {
        return;
    }
    let setup = starting_logs::setup(model.activity().run(), &editor.logs, None);
    if let Err(why) = start_run(model, setup, &editor.logs.table.down) {
        let text = phrase!("open.cannot_begin", why = why).to_string();
        if model.page().shows_puzzles() {
            model.place.screen.notice = Some(Notice { text, offer: None });
        } else {
            let editor = Rc::new(LogEditor { error: Some(text), ..editor.clone() });
            model.with_run(|run, _, _| run.stage.log_editor = Some(editor));
        }
    }
}

fn edit(editor: &mut LogEditor, msg: LogEditorAction) {
    let Table { logs, down, .. } = &mut editor.logs.table;
    match msg {
        LogEditorAction::SetTerm { server, index, term } => {
            let Some(log) = logs.get_mut(server).filter(|_| index > 0 && term > 0) else { return };
            log.resize(log.len().max(index), term);
            log[index - 1] = term;
        }
        LogEditorAction::Truncate { server, index } => {
            logs.get_mut(server).into_iter().for_each(|log| log.truncate(index.saturating_sub(1)));
        }
        LogEditorAction::ToggleDown(server) if down.contains(&server) => {
            down.retain(|other| *other != server)
        }
        LogEditorAction::ToggleDown(server) => down.push(server),
        LogEditorAction::Type(text) => return retype(editor, text),
        LogEditorAction::Start => return,
    }
    // The clash and the notes describe the text that was typed, which the edit replaces.
    editor.logs.table.clash = None;
    editor.logs.table.notes.clear();
    (editor.text, editor.error) = (print(&editor.logs.table), None);
}

/// Starts a paused run under a new name. If the previous run is saved, a notice says so. `down` lists the servers that
/// start crashed, where 0 means S1.
///
/// # Errors
///
/// If the set-up contradicts itself, or the open run can't be saved. In both cases the open run stays open.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn start_run(model: &mut Model, setup: Setup, down: &[usize]) -> Result<(), String> {
    let run = Box::new(begin(setup, down)?);
    let notice = announce(&model.page());
    if !model.open(Activity::Run(run, Role::FreePlay)) {
        return Err(model.place.screen.status.clone());
    }
    model.place.screen.notice = Some(notice);
    saving::schedule_save(model);
    Ok(())
}
