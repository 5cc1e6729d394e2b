//! No single press destroys work.

use super::saving::{drop_file, edit_lecture, notice, press_offer, tab_with_a_run, tell, type_line};
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::lecture::item::Item;
use crate::features::lecture::state::LectureAction;
use crate::features::log_editor::state::LogEditorAction;
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::state::RunsAction;
use crate::features::runs::storage::Storage;
use crate::model::action::{Action, OpenAction, PageAction, ToolAction};
use crate::model::msg::Msg;
use crate::shell::tests::stage::enter;

const UNDO_KEY: Action = Action::Branch(BranchAction::Undo);
const UNDO_BUTTON: Action = Action::Runs(RunsAction::UndoDeletion);

fn delete(tab: &mut Tab, name: &str) {
    tab.send(RunsAction::Delete(name.into()));
}

/// Opens a fresh cluster in a tab whose lecture has *Run 1*, with a note, between two other items.
fn tab_with_a_lecture() -> Tab {
    let mut tab = tab_with_a_run();
    let demo = Item { note: "Ask who leads".into(), ..Item::of_run("Run 1") };
    for item in [Item::of_address("#scenario=crash"), demo, Item::of_address("#case=88")] {
        edit_lecture(&mut tab, LectureAction::Add(item));
    }
    tab.send(OpenAction::OpeningScreen);
    tab
}

#[test]
fn a_deleted_run_comes_back_with_its_item_and_its_note() {
    for undo in [UNDO_BUTTON, UNDO_KEY] {
        let mut tab = tab_with_a_lecture();
        let before = (tab.storage.runs(), tab.storage.get("playlist"));
        delete(&mut tab, "Run 1");
        assert_eq!(tab.model.place.screen.status, "“Run 1” is deleted, and has left your lecture.");
        assert_eq!((tab.storage.runs().len(), tab.model.visitor.lecture.items().len()), (0, 2));
        tab.send(undo);
        assert_eq!((tab.storage.runs(), tab.storage.get("playlist")), before);
        assert!(statements(&tab.model).is_empty(), "the open run stays");
    }
}

#[test]
fn a_deleted_open_run_opens_again_with_its_waiting_commands() {
    for undo in [UNDO_BUTTON, UNDO_KEY] {
        let mut tab = Tab::open("");
        for line in ["run 500ms", "kill S1", "SET x 1"] {
            enter(&mut tab.model, line);
            tab.send(Msg::Frame(1.0));
        }
        assert_eq!(tab.model.run().commands.queue().print(), ["SET x 1"]);
        delete(&mut tab, "Run 1");
        assert!(tab.storage.runs().is_empty());
        tab.send(undo);
        assert_eq!((&*tab.model.run().name, statements(&tab.model)), ("Run 1", vec!["kill S1".into()]));
        assert_eq!(tab.model.run().commands.queue().print(), ["SET x 1"]);
        assert_eq!(Vec::from_iter(tab.storage.runs().into_keys()), ["Run 1"]);
    }
}

#[test]
fn the_key_undoes_deletions_and_actions_in_reverse_order() {
    let mut tab = tab_with_a_lecture();
    type_line(&mut tab, "run 10ms");
    type_line(&mut tab, "kill S2");
    delete(&mut tab, "Run 1");
    type_line(&mut tab, "kill S3");
    let states = [(); 3].map(|()| {
        tab.send(UNDO_KEY);
        (statements(&tab.model).len(), tab.model.visitor.saved_runs.has("Run 1"))
    });
    assert_eq!(states, [(1, false), (1, true), (0, true)]);
}

#[test]
fn a_run_that_comes_back_overwrites_none_that_has_taken_its_name() {
    let mut tab = tab_with_a_lecture();
    delete(&mut tab, "Run 1");
    let mut other = tab.open_beside();
    type_line(&mut other, "run 10ms");
    type_line(&mut other, "kill S4");
    tab.send(UNDO_BUTTON);
    let runs = tab.storage.runs();
    assert!(runs["Run 1"].contains("kill S4") && runs["Run 1 (2)"].contains("kill S1"), "{runs:?}");
    assert_eq!(
        tab.model.visitor.lecture.items()[1],
        Item { note: "Ask who leads".into(), ..Item::of_run("Run 1 (2)") }
    );
}

#[test]
fn a_run_comes_back_unsaved_if_the_storage_has_filled_up() {
    let mut tab = tab_with_a_lecture();
    delete(&mut tab, "Run 1");
    tab.storage.leave_room(0);
    tab.send(UNDO_BUTTON);
    assert!(tab.model.page().has_unsaved_work());
    tell(&mut tab, RunsAction::SaveBackup);
    assert!(tab.download.contains("kill S1") && tab.download.contains("Ask who leads"));
}

#[test]
fn a_removed_item_keeps_its_note_while_its_run_is_deleted() {
    let mut tab = tab_with_a_lecture();
    let before = tab.model.visitor.lecture.items().to_vec();
    edit_lecture(&mut tab, LectureAction::Remove(Item::of_run("Run 1")));
    delete(&mut tab, "Run 1");
    edit_lecture(&mut tab, LectureAction::UndoRemoval);
    tab.send(UNDO_BUTTON);
    assert_eq!(tab.model.visitor.lecture.items(), before);
}

#[test]
fn discarded_changes_come_back() {
    let mut tab = tab_with_a_run();
    tab.storage.leave_room(0);
    type_line(&mut tab, "kill S2");
    tab.click_link(QUESTION);
    press_offer(&mut tab);
    assert_eq!(notice(&tab), "The unsaved changes to “Run 1” are discarded.");
    press_offer(&mut tab);
    assert_eq!(statements(&tab.model), ["kill S1", "kill S2"]);
}

#[test]
fn the_discarded_text_of_a_script_comes_back_with_its_corrections() {
    let mut tab = Tab::open("");
    drop_file(&mut tab, "a.raft", "kill S9");
    tell(&mut tab, RunsAction::EditDraft(Some("kill S1\nkill S9".into())));
    tell(&mut tab, RunsAction::EditDraft(None));
    assert!(tab.model.place.screen.script_draft.is_none());
    press_offer(&mut tab);
    assert_eq!(tab.model.place.screen.script_draft.as_ref().unwrap().text, "kill S1\nkill S9");
}

#[test]
fn pasted_result_codes_outlast_their_tables_closing() {
    let closers = [Action::Lesson(LessonAction::Leave), Action::Page(PageAction::SetHomework)];
    for close in closers {
        let mut tab = Tab::open("");
        tab.send(MarksAction::Show(Some("Ann: elect-s3.AQ".into())));
        tab.send(close);
        assert!(tab.model.visitor.marking.results().is_none());
        tab.click_link(QUESTION);
        tab.send(MarksAction::Show(None));
        assert_eq!(&*tab.model.visitor.marking.results().unwrap().text, "Ann: elect-s3.AQ");
    }
}

#[test]
fn edited_logs_outlast_a_look_at_another_tool() {
    let mut tab = Tab::open("");
    tab.send(ToolAction::EditLogs);
    tab.send(LogEditorAction::Type("S1: 1 2\nS2: 1".into()));
    tab.send(ToolAction::Open(Tool::Commands));
    tab.send(ToolAction::Open(Tool::Editor));
    assert_eq!(tab.model.run().log_editor.as_ref().unwrap().text(), "S1: 1 2\nS2: 1");
}

#[test]
fn an_attempt_comes_back_after_reset_and_still_earns_its_code() {
    let mut tab = Tab::open("#challenge=stop-the-service");
    tab.send(LessonAction::Skip);
    for line in ["kill S1", "kill S2", "kill S3"] {
        type_line(&mut tab, line);
    }
    tab.send(LessonAction::Again);
    assert_eq!(tab.model.open_lesson().at().actions, 0);
    press_offer(&mut tab);
    assert_eq!(tab.model.open_lesson().at().actions, 3);
    type_line(&mut tab, "SET x 2");
    type_line(&mut tab, "run 3s");
    tab.send(LessonAction::Skip);
    assert!(
        matches!(tab.model.open_lesson().at().reached, Some(Ok((_, Some(_))))),
        "{:?}",
        tab.model.open_lesson().at()
    );
}

#[test]
fn a_played_solution_does_not_come_back_after_reset() {
    let mut tab = Tab::open("#challenge=stop-the-service");
    for msg in [LessonAction::Skip, LessonAction::Solution, LessonAction::Solution, LessonAction::Again] {
        tab.send(Action::Lesson(msg));
    }
    tab.send(UNDO_KEY);
    assert_eq!(tab.model.open_lesson().at().actions, 0);
}
