//! The tool *Edit the logs*, which changes a copy of the present logs or a log puzzle's table.

pub mod starting_logs;
pub mod state;

use std::rc::Rc;

use crate::features::log_editor::state::LogEditor;
use crate::features::puzzles::state::Mode;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::page::Page;
use crate::model::run::Run;
use crate::puzzle::Table;
use crate::words::language::{Phrase, phrase};

/// Opens the editor with the present logs. Earlier edits of the same logs are kept.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn open(run: &mut Run, cx: &mut Context) {
    cx.screen.dialog = None;
    let logs = starting_logs::read(&run.timeline.frame().cluster);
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

/// Returns what the editor shows: the typed table of the open log puzzle, or else its own copy of the run's logs.
pub fn current(page: &Page) -> Option<Rc<LogEditor>> {
    let Some(Mode::Own { text, .. }) = page.puzzles().map(|open| open.mode()) else {
        return page.run()?.stage.log_editor.clone();
    };
    let mut editor = LogEditor::default();
    retype(&mut editor, text.clone());
    Some(Rc::new(editor))
}

/// Replaces the editor's table with the one that the user typed. If the text has an error, the last valid table is
/// kept.
pub(crate) fn retype(editor: &mut LogEditor, text: String) {
    let is_whole =
        |table: &Table| table.unknown.is_empty() && !table.logs.iter().flatten().any(|term| *term == 0);
    editor.error = match Table::read_as_written(&text) {
        Ok(table) if is_whole(&table) => {
            editor.logs.table = table;
            None
        }
        Ok(_) => Some(phrase!("editor.not_whole").to_string()),
        Err(why) => Some(why.to_string()),
    };
    editor.text = text;
}

/// Returns the table as text, with the labels that were typed.
pub fn print(table: &Table) -> String {
    let row = |server: usize| {
        let words = table.words(server).join(" ");
        match table.labels.get(server) {
            // A number in brackets would be read as an entry.
            Some(label) if label.starts_with(char::is_numeric) => format!("{label}: {words}"),
            _ if table.name(server).starts_with('(') => format!("{} {words}", table.name(server)),
            _ => format!("{}: {words}", table.name(server)),
        }
    };
    (0..table.logs.len()).map(row).collect::<Vec<_>>().join("\n")
}

/// Returns the editor's table as input for the solver of the log puzzles, or an error if it is too large for the
/// solver.
pub fn puzzle_table(editor: &LogEditor) -> Result<Table, Phrase> {
    Table::read(&print(&editor.logs.table))
}
