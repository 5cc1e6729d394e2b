//! Single cases of rehearsing: a run that several places name, and what a "what if" leaves in the storage.

use super::lecture::{make_link, press_until};
use super::saving::{edit_lecture, notice, tell, type_line};
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::demo::state::DemoAction;
use crate::features::lecture::item::Item;
use crate::features::lecture::state::LectureAction;
use crate::features::runs::state::RunsAction;
use crate::features::runs::storage::Storage;
use crate::features::story::action::StoryAction;
use crate::features::story::find_way_back;
use crate::model::action::{Action, OpenAction, PageAction, SeekAction};
use crate::model::input::Input;
use crate::recording::saved;
use crate::shell::tests::stage::enter;

fn record(lines: &[&str]) -> Tab {
    let mut tab = Tab::open("");
    lines.iter().for_each(|line| type_line(&mut tab, line));
    tab
}

/// Adds the open run and a puzzle to the lecture, and presents it.
fn present(tab: &mut Tab) {
    edit_lecture(tab, LectureAction::AddOpenRun);
    edit_lecture(tab, LectureAction::Add(Item::of_address("#puzzle=3")));
    edit_lecture(tab, LectureAction::Present(0));
    tab.send(Input::ReducedMotion(true));
}

fn stored_names(tab: &Tab) -> Vec<String> {
    tab.storage.runs().into_keys().collect()
}

#[test]
fn several_changes_in_a_lecture_stay_whichever_way_it_is_left() {
    let ways: [fn(&mut Tab); 3] = [
        |tab| edit_lecture(tab, LectureAction::Finish),
        Tab::go_back,
        |tab| {
            tab.reload();
            tab.go_back();
        },
    ];
    for leave in ways {
        let mut tab = record(&["run 100ms", "note one"]);
        present(&mut tab);
        tab.send(PageAction::Present);
        tab.send(SeekAction::Latest);
        for line in ["kill S2", "run 10ms", "note two", "kill S3", "run 10ms", "note three"] {
            type_line(&mut tab, line);
        }
        let changed = statements(&tab.model);
        leave(&mut tab);
        assert_eq!((changed.len(), tab.model.place.lecture.is_on(), notice(&tab)), (5, false, ""));
        assert_eq!(statements(&tab.model), changed);
        assert_eq!(statements(&tab.open_beside().model), changed);
        assert_eq!(stored_names(&tab), ["Run 1"]);
    }
}

#[test]
fn a_rehearsal_offers_to_keep_a_what_if_and_marks_the_stops_that_it_changes() {
    let list = |tab: &Tab| stops::heading::of(&tab.model.page()).unwrap().stops;
    let find = |tab: &Tab, label: &str| list(tab).extras.into_iter().find(|it| it.label == label)?.msg;
    let mut tab = record(&["run 400ms", "note one", "run 1s", "note two"]);
    present(&mut tab);
    assert!(find(&tab, "Keep with a caption").is_none());
    type_line(&mut tab, "kill leader");
    tab.send(find(&tab, "Keep with a caption").unwrap());
    type_line(&mut tab, "note crash");
    let marked = list(&tab).list.into_iter().filter(|stop| !stop.result.0.is_empty());
    assert_eq!(Vec::from_iter(marked.map(|stop| stop.title)), ["two"]);
    tab.send(find(&tab, "Edit the demo").unwrap());
    assert!(
        tab.model.run().demo.is_list_requested()
            && !tab.model.surface.is_presenting
            && tab.model.place.lecture.is_on()
    );
}

#[test]
fn keeping_a_what_if_warns_of_a_command_that_still_waits() {
    let mut tab = record(&["run 400ms", "note one", "run 1s", "note two"]);
    present(&mut tab);
    for line in ["kill leader", "SET seat Okafor", "note crash"] {
        enter(&mut tab.model, line);
    }
    assert!(notice(&tab).starts_with("1 command is still waiting"), "{}", notice(&tab));
}

#[test]
fn a_run_that_is_renamed_in_its_lecture_stays_one_run() {
    let mut tab = record(&["kill S1"]);
    present(&mut tab);
    tab.send(RunsAction::Name("Demo".into()));
    edit_lecture(&mut tab, LectureAction::Finish);
    assert_eq!((tab.model.run().name.as_str(), notice(&tab)), ("Demo", ""));
    type_line(&mut tab, "kill S2");
    assert_eq!(stored_names(&tab), ["Demo"]);
    assert!(tab.storage.runs()["Demo"].contains("kill S2"));
}

#[test]
fn a_lecture_goes_on_when_another_tab_renames_its_item() {
    let mut tab = record(&["kill S1"]);
    present(&mut tab);
    tab.open_beside().send(RunsAction::Name("Demo".into()));
    tell(&mut tab, Input::StorageChanged);
    assert_eq!(tab.model.page().lecture_position(), Some(0));
}

#[test]
fn keep_and_present_starts_the_lecture_beside_a_saved_run() {
    let mut author = Tab::open("");
    for address in ["#scenario=crash", "#puzzle=3"] {
        edit_lecture(&mut author, LectureAction::Add(Item::of_address(address)));
    }
    let mut tab = Tab::open_with(&make_link(&author), record(&["SET a 1"]).storage);
    edit_lecture(&mut tab, LectureAction::Keep { presents: true });
    assert_eq!(tab.model.page().lecture_position(), Some(0));
    assert!(!tab.model.page().has_unsaved_work());
}

#[test]
fn a_lecture_that_begins_by_presenting_a_run_goes_on_although_that_run_never_settles() {
    let mut tab = record(&["kill S1", "kill S2", "kill S3", "run 10ms"]);
    edit_lecture(&mut tab, LectureAction::AddOpenRun);
    edit_lecture(&mut tab, LectureAction::Add(Item::of_address("#puzzle=3")));
    tab.send(Input::ReducedMotion(true));
    tab.send(PageAction::Present);
    press_until(&mut tab, Direction::Onward, |tab| tab.model.page().lecture_position() == Some(1));
}

#[test]
fn a_what_if_returns_to_a_run_without_captions_and_leaves_it_unchanged() {
    for direction in [Direction::Onward, Direction::Back] {
        let mut tab = record(&["run 400ms", "kill S1", "run 10ms"]);
        present(&mut tab);
        edit_lecture(&mut tab, LectureAction::Jump(0, direction));
        if direction == Direction::Onward {
            tab.send(NEXT);
        }
        let stop = tab.model.run().timeline.player().time_and_event_count();
        type_line(&mut tab, "kill S3");
        assert_eq!(statements(&tab.clone().open_beside().model), ["kill S1"]);
        // The other tab saves the run at its story.
        tab.open_beside();
        tab.reload();
        tab.send(Input::ReducedMotion(true));
        assert!(find_way_back(&tab.model.run_page()).is_some());
        press_until(&mut tab, Direction::Onward, |tab| find_way_back(&tab.model.run_page()).is_none());
        assert_eq!(statements(&tab.model), ["kill S1"]);
        assert_eq!(tab.model.run().timeline.player().time_and_event_count(), stop);
        assert_eq!(stored_names(&tab), ["Run 1"]);
    }
}

#[test]
fn a_what_if_before_the_fork_of_a_demo_leads_back_to_the_demo() {
    let mut tab = record(&["run 100ms", "kill S1", "go 50ms", "kill S2", "note one"]);
    present(&mut tab);
    let demo = statements(&tab.model);
    tab.send(SeekAction::Start);
    type_line(&mut tab, "kill S3");
    edit_lecture(&mut tab, LectureAction::Finish);
    assert_eq!((statements(&tab.model), tab.model.run().branches.all.len()), (demo, 3));
}

#[test]
fn a_what_if_in_a_scenario_or_a_step_greets_no_visit_and_is_stored_until_it_is_undone() {
    for address in ["#scenario=crash", QUESTION] {
        let mut tab = record(&["kill S1"]);
        tab.click_link(address);
        type_line(&mut tab, "kill S3");
        assert_eq!(tab.open_beside().model.run().name, "Run 1");
        for (step, count) in [(BranchAction::Undo, 1), (BranchAction::Redo, 2), (BranchAction::Undo, 1)] {
            tab.send(Action::Branch(step));
            assert_eq!(stored_names(&tab).len(), count, "{address}");
        }
        tab.reload();
        tab.go_back();
        assert_eq!(stored_names(&tab), ["Run 1"], "{address}");
    }
}

#[test]
fn undo_keeps_a_what_if_that_is_named_or_in_the_lecture() {
    let claims: [fn(&mut Tab, Item); 3] = [
        |tab, _| tab.send(RunsAction::Name("Week 3".into())),
        |tab, item| edit_lecture(tab, LectureAction::Add(item)),
        |tab, item| edit_lecture(&mut tab.open_beside(), LectureAction::Add(item)),
    ];
    for address in ["#scenario=crash", QUESTION] {
        for claim in claims {
            let mut tab = Tab::open(address);
            type_line(&mut tab, "kill S3");
            let item = Item { note: "Ask first".into(), ..Item::of_run(&tab.model.run().name) };
            claim(&mut tab, item);
            let before = (stored_names(&tab), tab.storage.get("playlist"));
            for step in [BranchAction::Undo, BranchAction::Redo, BranchAction::Undo] {
                tab.send(Action::Branch(step));
                assert_eq!((stored_names(&tab), tab.storage.get("playlist")), before, "{address}");
            }
            tab.reload();
            type_line(&mut tab, "kill S2");
            tab.send(BranchAction::Undo);
            assert_eq!((stored_names(&tab), tab.storage.get("playlist")), before, "{address}");
            assert!(!tab.storage.runs()[&before.0[0]].contains("kill S3"));
        }
    }
}

#[test]
fn a_deleted_ending_travels_with_the_lecture_in_one_comment() {
    let mut author = record(&["note first", "run 100ms", "kill S1", "run 2s"]);
    edit_lecture(&mut author, LectureAction::AddOpenRun);
    let mut hall = Tab::open(&make_link(&author));
    edit_lecture(&mut hall, LectureAction::Keep { presents: false });
    for msg in [DemoAction::Open, DemoAction::DeleteEnding] {
        author.send(Action::Demo(msg));
    }
    author.reload();
    author.reload();
    hall.click_link(&make_link(&author));
    edit_lecture(&mut hall, LectureAction::Replace);
    let demo = &hall.storage.runs()[hall.model.visitor.lecture.items()[0].run_name().unwrap()];
    assert_eq!(demo.matches("# No stop after").count(), 1, "{demo}");
}

#[test]
fn the_clicker_starts_the_timers_of_a_step_only_until_its_what_if_is_undone() {
    for is_undone in [false, true] {
        let mut tab = Tab::open("");
        tab.click_link(QUESTION);
        tab.send(PageAction::Present);
        type_line(&mut tab, "SET x 1");
        if is_undone {
            tab.send(BranchAction::Undo);
        }
        tab.send(Input::ReducedMotion(true));
        tab.send(Action::GoToStop(Direction::Onward));
        assert_eq!(tab.model.run().timeline.player().checked().cluster.settings.timers, !is_undone);
        assert_eq!(stored_names(&tab).is_empty(), is_undone);
    }
}

#[test]
fn the_clicker_does_not_try_to_start_timers_that_are_locked() {
    let mut tab = Tab::open("");
    tab.click_link(&format!("{QUESTION}&locks=settings"));
    tab.send(PageAction::Present);
    type_line(&mut tab, "SET x 1");
    tab.send(Input::ReducedMotion(true));
    let first = tab.model.run().listing().output.next_id();
    tab.send(Action::GoToStop(Direction::Onward));
    assert!(!tab.model.run().timeline.player().checked().cluster.settings.timers);
    assert_eq!(tab.model.run().listing().output.next_id(), first, "nothing is refused");
}

#[test]
fn a_what_if_is_renamed_and_deleted_from_its_scenario() {
    let mut tab = Tab::open("#scenario=crash");
    type_line(&mut tab, "kill S3");
    tab.send(StoryAction::Resume);
    tab.send(BranchAction::Name(1, "Mine".into()));
    assert!(tab.storage.runs()[&tab.model.run().name].contains(": Mine\n"));
    tab.send(BranchAction::Delete(1));
    assert!(stored_names(&tab).is_empty());
}

#[test]
fn a_run_with_an_unreadable_branch_is_refused_and_stays_as_it_is() {
    let text = saved_run::write(record(&["run 100ms", "kill S1", "go 50ms", "kill S2"]).model.run());
    for (known, unknown) in
        [(" kill S1", " teleport S1"), ("0, left at", "0, parked at"), (", open:", ", shown:")]
    {
        let text = text.replace(known, unknown);
        let mut tab = Tab::open("");
        tab.storage.set("run.New", &text);
        tell(&mut tab, Input::StorageChanged);
        tab.send(OpenAction::Saved("New".into()));
        assert!(notice(&tab).contains("newer version"), "{text}");
        assert_eq!(tab.storage.runs()["New"], text);
    }
}

#[test]
fn an_unknown_comment_stays_and_brings_no_deleted_run_back() {
    let mut tab = record(&["break session-once"]);
    let text = tab.storage.runs()["Run 1"].replace("Modified Raft without", "Raft modificado, sin");
    tab.storage.set("run.Run 1", &text);
    let mut other = tab.open_beside();
    let mut editor = other.clone();
    type_line(&mut editor, "kill S2");
    let changed = &editor.storage.runs()["Run 1"];
    assert!(changed.contains("# Raft modificado") && saved::is_modified(changed), "{changed}");
    tab.send(RunsAction::Delete("Run 1".into()));
    other.reload();
    assert!(stored_names(&tab).is_empty());
}

#[test]
fn a_tab_keeps_the_text_of_a_run_only_if_the_storage_has_refused_it() {
    let mut tab = record(&["kill S1"]);
    tab.send(OpenAction::OpeningScreen);
    tab.storage.leave_room(0);
    type_line(&mut tab, "kill S2");
    tab.reload_with(|text| {
        assert!(!text.contains("kill S1") && text.contains("kill S2"), "{text}");
        text
    });
    assert_eq!(statements(&tab.model), ["kill S2"]);
    tab.go_back();
    assert_eq!(statements(&tab.model), ["kill S1"]);
}

#[test]
fn a_stale_copy_in_a_bookmark_of_version_2_opens_and_overwrites_nothing() {
    let mut tab = record(&["kill S1"]);
    let stale = saved_run::write(tab.model.run());
    tab.send(Command::Scripted("kill S2".into()));
    tab.reload_with(|text| {
        let mut visit: serde_json::Value = serde_json::from_str(&text).unwrap();
        visit["version"] = 2.into();
        visit.as_object_mut().unwrap().remove("unsaved");
        let place = visit["places"][0].as_object_mut().unwrap();
        place.remove("playhead");
        place.insert("run".into(), stale.as_str().into());
        visit.to_string()
    });
    assert_eq!(statements(&tab.model), ["kill S1"]);
    assert!(tab.storage.runs()["Run 1"].contains("kill S2"));
    assert_eq!(tab.model.run().name, "Run 1 (2)");
}
