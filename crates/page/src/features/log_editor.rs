//! The tool *Edit the logs*, which changes a copy of the present logs or a log puzzle's table.

pub mod starting_logs;
pub mod state;

use std::rc::Rc;

use crate::features::log_editor::state::{LogEditor, LogEditorAction};
use crate::features::puzzles::state::Mode;
use crate::features::puzzles::state::PuzzleAction;
use crate::model::action::Action;
use crate::model::context::{Context, Request};
use crate::model::layout::Tool;
use crate::model::notice::Notice;
use crate::model::page::Page;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::puzzle::Table;
use crate::timeline::Timeline;
use crate::words::language::{Phrase, phrase};

/// Opens the editor with the present logs. Earlier edits of the same logs are kept.
pub fn open(editor: &mut Option<Rc<LogEditor>>, timeline: &Timeline, screen: &mut Screen) {
    screen.dialog = None;
    let logs = starting_logs::read(&timeline.frame().cluster);
    let text = print(&logs.table);
    if editor.as_ref().is_none_or(|editor| editor.first_text != text) {
        *editor = Some(Rc::new(LogEditor { first_text: text.clone(), text, logs, error: None }));
    }
    screen.open_tool(Tool::Editor);
}

/// Opens the editor with the text that it had before a reload; without one, with the present logs.
pub fn reopen(
    editor: &mut Option<Rc<LogEditor>>,
    timeline: &Timeline,
    screen: &mut Screen,
    text: Option<String>,
) {
    open(editor, timeline, screen);
    if let Some((editor, text)) = editor.as_mut().zip(text).filter(|(it, text)| it.text != *text) {
        retype(Rc::make_mut(editor), text);
    }
}

/// Returns what the editor shows: the typed table of the open log puzzle, or else its own copy of the run's logs.
pub fn current(page: &Page) -> Option<Rc<LogEditor>> {
    let Some(Mode::Own { text, .. }) = page.puzzles().map(|open| open.mode()) else {
        return page.run()?.log_editor.clone();
    };
    let mut editor = LogEditor::default();
    retype(&mut editor, text.clone());
    Some(Rc::new(editor))
}

/// Applies an edit to what [`current`] has returned. `own` is where a run keeps its editor; `None` in a log puzzle.
pub(crate) fn update(
    own: Option<&mut Option<Rc<LogEditor>>>,
    cx: &mut Context,
    mut editor: Rc<LogEditor>,
    action: LogEditorAction,
) {
    edit(Rc::make_mut(&mut editor), action);
    match own {
        Some(own) => *own = Some(editor),
        None => cx.request(Request::Act(Action::Puzzle(PuzzleAction::Type(editor.text.clone())))),
    }
}

/// Creates the run that starts from the editor's table.
///
/// # Errors
///
/// If its set-up contradicts itself.
pub(crate) fn create_run(editor: &LogEditor, open: Option<&Timeline>) -> Result<Run, String> {
    starting_logs::begin(starting_logs::setup(open, &editor.logs, None), &editor.logs.table.down)
}

/// Says why the run can't start: in the run's own editor, or else in a notice.
pub(crate) fn report_failure(own: Option<&mut Rc<LogEditor>>, screen: &mut Screen, why: String) {
    let text = phrase!("open.cannot_begin", why = why).to_string();
    match own {
        Some(editor) => Rc::make_mut(editor).error = Some(text),
        None => screen.notice = Some(Notice { text, offer: None }),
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

/// Replaces the editor's table with the one that the user typed. If the text has an error, the last valid table is
/// kept.
fn retype(editor: &mut LogEditor, text: String) {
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
