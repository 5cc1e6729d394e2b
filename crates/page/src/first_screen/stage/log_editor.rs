//! The tool *Edit the logs*: changes a copy of the present logs or a log puzzle's table, and starts a run from it.

use std::rc::Rc;

use crate::activities::puzzles;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::log_editor::{LogEditor, LogEditorAction};
use crate::model::notice::Notice;
use crate::model::page::Page;
use crate::model::puzzles::{Mode, PuzzleAction};
use crate::model::run::Run;
use crate::puzzle::{Table, name};
use crate::run::starting_logs;
use crate::shell::model::Model;
use crate::words::language::{Phrase, phrase};

/// Opens the editor with the present logs. Earlier edits of the same logs are kept.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn open(run: &mut Run, cx: &mut Context) {
    cx.screen.dialog = None;
    let logs = starting_logs::read(&run.frame.cluster);
    let text = print(&logs.table);
    if run.stage.log_editor.as_ref().is_none_or(|editor| editor.first_text != text) {
        run.stage.log_editor = Some(Rc::new(LogEditor { first_text: text.clone(), text, logs, error: None }));
    }
    cx.screen.open_tool(Tool::Editor);
}

/// Opens the editor with the text that it had before a reload; without one, with the present logs.
pub fn reopen(run: &mut Run, cx: &mut Context, text: Option<String>) {
    open(run, cx);
    if let Some((editor, text)) =
        run.stage.log_editor.as_mut().zip(text).filter(|(it, text)| it.text != *text)
    {
        retype(Rc::make_mut(editor), text);
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(model: &mut Model, msg: LogEditorAction) {
    let Some(mut editor) = current(&model.page()) else { return };
    if msg == LogEditorAction::Start {
        return start(model, &editor);
    }
    edit(Rc::make_mut(&mut editor), msg);
    match model.page().shows_puzzles() {
        true => crate::shell::exercises::update_puzzle(model, PuzzleAction::Type(editor.text.clone())),
        false => model.with_run(|run, _, _| run.stage.log_editor = Some(editor)),
    }
}

/// Returns what the editor shows: the typed table of the open log puzzle, or else its own copy of the run's logs.
pub fn current(page: &Page) -> Option<Rc<LogEditor>> {
    let Some(Mode::Own { text, .. }) = page.puzzles().map(|open| &open.mode) else {
        return page.run()?.stage.log_editor.clone();
    };
    let mut editor = LogEditor::default();
    retype(&mut editor, text.clone());
    Some(Rc::new(editor))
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

/// Replaces the editor's table with the one that the user typed. If the text has an error, the last valid table is
/// kept.
fn retype(editor: &mut LogEditor, text: String) {
    let is_whole =
        |table: &Table| table.unknown.is_empty() && !table.logs.iter().flatten().any(|term| *term == 0);
    editor.error = match Table::read_as_written(&text) {
        Ok(table) if is_whole(&table) => {
            // Drop the typed row labels, because the servers of a run are always called S1, S2 and so on.
            editor.logs.table = Table { labels: Vec::new(), ..table };
            None
        }
        Ok(_) => Some(phrase!("editor.not_whole").to_string()),
        Err(why) => Some(why.to_string()),
    };
    editor.text = text;
}

fn start(model: &mut Model, editor: &LogEditor) {
    if editor.error.is_some() {
        return;
    }
    let setup = starting_logs::setup(model.activity().run(), &editor.logs, None);
    if let Err(why) = starting_logs::start(model, setup, &editor.logs.table.down) {
        let text = phrase!("open.cannot_begin", why = why).to_string();
        if model.page().shows_puzzles() {
            model.place.screen.notice = Some(Notice { text, offer: None });
        } else {
            let editor = Rc::new(LogEditor { error: Some(text), ..editor.clone() });
            model.with_run(|run, _, _| run.stage.log_editor = Some(editor));
        }
    }
}

fn print(table: &Table) -> String {
    let row = |server| format!("{}: {}", name(server), table.words(server).join(" "));
    (0..table.logs.len()).map(row).collect::<Vec<_>>().join("\n")
}

/// Returns the editor's table as input for the solver of the log puzzles, or an error if it is too large for the
/// solver.
pub fn puzzle_table(editor: &LogEditor) -> Result<Table, Phrase> {
    Table::read(&print(&editor.logs.table))
}
