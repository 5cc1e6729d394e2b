//! Changing the language keeps what the visitor has typed, and drops what the page has worded.

use super::tab::Tab;
use crate::base::direction::Direction;
use crate::features::commands::console::edit::Edit;
use crate::features::log_editor::state::LogEditorAction;
use crate::model::action::{SeekAction, ToolAction};

#[test]
fn unfinished_texts_are_kept() {
    let mut tab = Tab::open("");
    tab.send(Edit::Type("SET half".into()));
    tab.send(ToolAction::EditLogs);
    tab.send(LogEditorAction::Type("S1: 1 2\nS2: 1".into()));
    tab.change_language();
    assert_eq!(tab.model.place.screen.field.input, "SET half");
    assert_eq!(tab.model.run().log_editor.as_ref().unwrap().table().logs, [vec![1, 2], vec![1]]);
}

#[test]
fn only_a_reload_in_the_same_language_keeps_the_sentence() {
    let mut tab = Tab::open("");
    tab.send(SeekAction::Step(Direction::Onward));
    tab.reload();
    assert!(tab.model.run().timeline.shows_event());
    let moment = tab.model.run().timeline.moment();
    tab.change_language();
    assert!(!tab.model.run().timeline.shows_event());
    assert_eq!(tab.model.run().timeline.moment(), moment);
}
