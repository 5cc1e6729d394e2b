//! Keeps the text of a file that didn't open while the visitor corrects it.

use crate::features::runs::state::RunsAction;
use crate::features::script::state::ScriptDraft;
use crate::model::action::Action;
use crate::model::layout::LibraryTab;
use crate::model::notice::Notice;
use crate::model::screen::Screen;
use crate::words::language::phrase;

/// Replaces the text of the script that is being corrected, or with `None` closes it.
pub(crate) fn edit(screen: &mut Screen, text: Option<String>) {
    let draft = &mut screen.script_draft;
    match (draft.take(), text) {
        (Some(old), Some(text)) => *draft = Some(ScriptDraft { text, ..old }),
        (Some(ScriptDraft { name, text }), None) => {
            let news = phrase!("open.discarded", name = &name).to_string();
            let undo = Action::Runs(RunsAction::RestoreDraft { name, text });
            screen.notice = Some(Notice::new(news, phrase!("branches.undo").text(), undo));
            // The library would cover the notice.
            screen.close_library();
        }
        (None, _) => {}
    }
    screen.status.clear();
}

/// Goes on with the correction of a script that was closed.
pub(crate) fn restore(screen: &mut Screen, name: String, text: String) {
    screen.script_draft = Some(ScriptDraft { name, text });
    screen.notice = None;
    screen.open_library(LibraryTab::Runs);
}
