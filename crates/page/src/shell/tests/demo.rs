//! Tests editing a demo: its later lines stay, doubtful lines are marked, and every edit can be undone.

use proptest::prelude::*;

use super::stage::enter;
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::demo::editor;
use crate::features::demo::state::{DemoAction, Draft};
use crate::features::events::state::EventListAction;
use crate::features::share::state::ShareAction;
use crate::features::story::action::StoryAction;
use crate::features::story::notes::{self, slide};
use crate::model::action::{Action, OpenAction};
use crate::page_fixture;
use crate::recording::{Moment, Player, Recording};
use crate::shell::storage;
use crate::shell::tests::activities::memory_storage::MemoryStorage;

const SCRIPT: [&str; 9] = [
    "run 400ms",
    "note \"one\"",
    "SET x 1",
    "run 200ms",
    "note \"two\"",
    "kill S4",
    "run 100ms",
    "start S4",
    "note \"three\"",
];

fn open(text: String) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: "Demo".into(), text: Ok(text) });
    model
}

fn record(script: &[&str]) -> Model {
    let mut model = new_model();
    script.iter().for_each(|line| _ = run_command_line(&mut model, line));
    open(saved_run::write(model.run()))
}

fn send(model: &mut Model, msg: DemoAction) {
    update(model, Action::Demo(msg));
}

/// Submits a line, and returns why it was refused; empty if it wasn't.
fn write(model: &mut Model, draft: Draft, text: &str) -> String {
    send(model, DemoAction::Write(Some(draft)));
    send(model, DemoAction::Submit(text.into()));
    let mistake = model.run().demo.draft().map(|draft| draft.mistake.clone());
    update(model, Action::Demo(DemoAction::Write(None)));
    mistake.unwrap_or_default()
}

fn action_at(position: usize) -> Draft {
    Draft { position, ..Draft::default() }
}

fn caption_at(position: usize) -> Draft {
    Draft { position, is_caption: true, ..Draft::default() }
}

/// Returns the lines of the list. A marked line ends with `!`.
fn list(model: &Model) -> Vec<String> {
    editor::list_rows(model.run())
        .into_iter()
        .map(|row| row.text + if row.mark.is_some() { "!" } else { "" })
        .collect()
}

fn mark(model: &Model, position: usize) -> String {
    editor::list_rows(model.run()).remove(position).mark.unwrap_or_default()
}

/// Returns the write's line, as it is recorded.
fn write_of(model: &Model) -> String {
    list(model).into_iter().find(|line| line.contains("SET x")).unwrap()
}

#[test]
fn rewording_and_inserting_captions_changes_nothing_else() {
    let mut model = record(&SCRIPT);
    let set = write_of(&model);
    let ending = |model: &Model| {
        let mut player = model.run().timeline.player().clone();
        player.seek(model.run().timeline.latest());
        let machines = player.checked().cluster.machines.values();
        machines
            .map(|machine| (machine.log().clone(), machine.timer.as_ref().map(|timer| timer.at)))
            .collect::<Vec<_>>()
    };
    let before = ending(&model);
    assert_eq!(write(&mut model, Draft { replaces: true, ..caption_at(2) }, " <b>\"2\" "), "");
    assert_eq!(slide(model.run()).text.as_deref(), Some("<b>\"2\""));
    write(&mut model, caption_at(4), "S4 is down");
    assert!(model.run().timeline.frame().cluster.machines[&ServerId(4)].host.is_none());
    assert_eq!(list(&model), ["one", &set, "<b>\"2\"", "kill S4", "S4 is down", "start S4", "three"]);
    assert_eq!(ending(&model), before);
}

#[test]
fn deleting_an_action_marks_the_action_that_needed_it() {
    let mut model = record(&SCRIPT);
    send(&mut model, DemoAction::Delete(3));
    assert_eq!(list(&model), ["one", &write_of(&model), "two", "start S4!", "three"]);
    assert!(mark(&model, 3).contains("impossible"), "{}", mark(&model, 3));
    write(&mut model, action_at(3), "kill S4");
    assert!(model.run().demo.marks().is_empty(), "{:?}", list(&model));
}

#[test]
fn a_caption_over_other_logs_or_another_leader_is_marked_until_it_is_confirmed() {
    let mut model = record(&SCRIPT);
    write(&mut model, Draft { replaces: true, ..action_at(1) }, "SET x 2");
    assert_eq!(mark(&model, 2), "At this caption, the servers now have other entries than before.");
    assert_eq!(mark(&model, 0), "");

    let leader = model.run().timeline.frame().cluster.leader().unwrap();
    write(&mut model, action_at(1), "kill leader; run 1s");
    assert_eq!(list(&model)[1], format!("kill {leader}"));
    assert!(mark(&model, 3).contains(&format!("Before: {leader}. Now: S")), "{}", mark(&model, 3));

    send(&mut model, DemoAction::Confirm(3));
    let reopened = open(saved_run::write(model.run()));
    assert_eq!(list(&reopened)[3..], ["two", "kill S4", "start S4", "three!"]);
    assert_eq!(list(&reopened), list(&model));
}

#[test]
fn a_mark_says_that_the_term_has_changed_though_the_leader_has_not() {
    let mut model =
        record(&["set timers=off", "note \"one\"", "timeout S2", "run 100ms", "note \"S2 wins term 1\""]);
    let timeout = list(&model).len() - 2;
    assert_eq!(write(&mut model, action_at(timeout), "timeout S3; run 100ms"), "");
    assert_eq!(mark(&model, timeout + 2), "The term here is now 2, and was 1 before.");
    assert_eq!(mark(&open(saved_run::write(model.run())), timeout + 2), mark(&model, timeout + 2));

    send(&mut model, DemoAction::Confirm(timeout + 2));
    send(&mut model, DemoAction::Delete(timeout + 1));
    let both = "Before: S2. Now: S3. The term here is now 1, and was 2 before.";
    assert!(mark(&model, timeout + 1).ends_with(both), "{}", mark(&model, timeout + 1));
}

#[test]
fn a_caption_that_is_a_command_is_offered_as_an_action() {
    let mut model = record(&SCRIPT);
    let before = list(&model);
    send(&mut model, DemoAction::Write(Some(caption_at(2))));
    send(&mut model, DemoAction::Submit("kill S5".into()));
    assert!(model.run().demo.draft().is_some_and(|draft| draft.mistake.contains("is a command")));
    assert_eq!(list(&model), before);
    send(&mut model, DemoAction::Submit("kill S5".into()));
    assert!(!editor::list_rows(model.run())[2].is_caption && list(&model)[2] == "kill S5");

    let chosen = Draft { is_kind_chosen: true, ..caption_at(1) };
    for (draft, text) in
        [(chosen, "SET y 2"), (caption_at(1), "# 1 of 3"), (caption_at(1), "Kill the leader now")]
    {
        assert_eq!(write(&mut model, draft, text), "", "{text}");
        assert!(editor::list_rows(model.run())[1].is_caption && list(&model)[1] == text);
    }
}

#[test]
fn a_mistyped_command_does_not_become_a_caption_unasked() {
    let mut model = record(&SCRIPT);
    let before = list(&model);
    let mistake = write(&mut model, caption_at(2), "kil S5");
    assert!(mistake.starts_with("This looks like the command “kill S5”."), "{mistake}");
    assert_eq!(list(&model), before);
}

fn has_ending(model: &Model) -> bool {
    notes::texts(model.run()).last().is_some_and(|text| text == "This is how the run ends.")
}

#[test]
fn the_stop_at_the_runs_end_can_be_deleted() {
    let mut model = record(&["run 400ms", "note \"one\"", "kill leader", "note \"two\""]);
    assert!(has_ending(&model));
    send(&mut model, DemoAction::DeleteEnding);
    assert!(!has_ending(&model) && !has_ending(&open(saved_run::write(model.run()))));
    update(&mut model, BranchAction::Undo);
    assert!(has_ending(&model));
    update(&mut model, BranchAction::Redo);
    write(&mut model, Draft { replaces: true, ..caption_at(2) }, "The leader is down");
    assert!(!has_ending(&model));
    write(&mut model, action_at(3), "kill S5");
    assert!(has_ending(&model), "only that stop plays the new action");
}

#[test]
fn an_edit_in_the_middle_adds_no_stop_at_the_end() {
    let mut model = record(&["run 400ms", "note \"one\"", "run 100ms", "note \"two\""]);
    assert!(!has_ending(&model));
    assert_eq!(write(&mut model, action_at(1), "kill leader"), "");
    assert!(!has_ending(&model) && !has_ending(&open(saved_run::write(model.run()))));
}

#[test]
fn a_captioned_what_if_joins_the_demo_and_the_later_lines_follow_it() {
    let mut model = record(&SCRIPT);
    let (before, length) = (list(&model), model.run().timeline.latest());
    enter(&mut model, "kill S5");
    enter(&mut model, "run 50ms");
    update(&mut model, EventListAction::Note("S5 is down".into()));
    assert_eq!(
        list(&model),
        ["one", "kill S5", "S5 is down", &before[1], "two!", "kill S4", "start S4", "three!"]
    );
    assert_eq!(slide(model.run()).text.as_deref(), Some("S5 is down"));
    assert!(model.run().timeline.latest().0 == length.0 + 50_000 && notes::are_told(&model.run_page()));
    assert!(
        model.place.screen.notice.as_ref().is_some_and(|notice| notice.text.contains("check 2 later lines"))
    );

    update(&mut model, BranchAction::Undo);
    update(&mut model, StoryAction::Resume);
    assert_eq!(list(&model), before);
}

#[test]
fn a_line_that_cannot_be_inserted_says_why_and_changes_nothing() {
    let mut model = record(&SCRIPT);
    let before =
        (model.run().timeline.player().recording().clone(), model.run().branches.can_undo_and_redo());
    for (text, cause) in [
        (" ", "Type"),
        ("kil S5", "kill"),
        ("kill S9", "S9"),
        ("start S2", "S2"),
        ("run 1h", "10 seconds"),
        ("cluster 3", "an action"),
    ] {
        let mistake = write(&mut model, action_at(1), text);
        assert!(mistake.contains(cause), "{text}: {mistake}");
        assert_eq!(
            (model.run().timeline.player().recording().clone(), model.run().branches.can_undo_and_redo()),
            before
        );
    }
}

#[test]
fn only_ones_own_demo_can_be_edited() {
    let mut scenario = new_model();
    update(&mut scenario, OpenAction::Scenario("crash"));
    let before = statements(&scenario);
    send(&mut scenario, DemoAction::Delete(0));
    assert_eq!(statements(&scenario), before);
    assert!(editor::is_offered(&record(&SCRIPT).run_page()) && !editor::is_offered(&scenario.run_page()));
}

#[test]
fn a_demo_from_a_link_is_kept_with_one_press() {
    let mut model = record(&SCRIPT);
    update(&mut model, ShareAction::Show);
    let mut linked = page_fixture::at_address(model.place.screen.sharing.fragment());
    assert!(editor::can_keep(&linked.run_page()));
    send(&mut linked, DemoAction::Keep);
    let storage = MemoryStorage::default();
    for effect in linked.take_effects() {
        storage::run_effect(&storage, &mut linked, &effect)
            .into_iter()
            .for_each(|reply| _ = update(&mut linked, reply));
    }
    assert!(!editor::can_keep(&linked.run_page()));
}

#[test]
fn the_first_edit_of_a_demo_from_a_link_says_that_it_is_kept() {
    let mut model = record(&SCRIPT);
    update(&mut model, ShareAction::Show);
    let mut linked = page_fixture::at_address(model.place.screen.sharing.fragment());
    send(&mut linked, DemoAction::Delete(1));
    assert!(linked.effects.contains(&Effect::SaveRun));
    assert!(
        linked
            .place
            .screen
            .notice
            .take()
            .is_some_and(|notice| notice.text.ends_with("is now among your runs."))
    );
    send(&mut linked, DemoAction::Delete(2));
    assert!(linked.place.screen.notice.is_none());
}

/// Asserts that each caption is the latest event at the position that the recording gives it.
fn assert_captions_are_in_place(recording: &Recording) {
    let mut player = Player::open(recording.clone()).unwrap();
    for (position, act) in
        recording.acts.iter().enumerate().filter(|(_, act)| matches!(act.statement, Statement::Note(_)))
    {
        player.go_to(Moment { at: act.at, after: Some(act.nth + 1) });
        assert_eq!(player.executed_statement_count(), position + 1, "{}", recording.to_script(act.at));
    }
}

proptest! {
    #[test]
    fn an_edit_keeps_all_other_lines_and_undo_restores_the_demo(edits in prop::collection::vec((0..6usize, 1..6usize), 1..4)) {
        // With timers off, all of these lines are in one microsecond.
        let mut model = record(&["set timers=off", "note \"a\"", "timeout S1", "settle", "note \"b\"", "kill S2", "note \"c\"", "start S2", "note \"d\""]);
        let mut versions = Vec::new();
        for (kind, position) in edits {
            let (before, mut expected) = (model.run().timeline.player().recording().clone(), statements(&model));
            let text = ["kill S2", "timeout S3", "settle", "note \"new\""].get(kind);
            match text {
                None => {
                    send(&mut model, DemoAction::Delete(position));
                    expected.remove(position);
                }
                Some(text) if write(&mut model, action_at(position), text).is_empty() => expected.insert(position, text.to_string()),
                Some(_) => continue,
            }
            prop_assert_eq!(statements(&model), expected);
            assert_captions_are_in_place(model.run().timeline.player().recording());
            versions.push(before);
        }
        while let Some(version) = versions.pop() {
            update(&mut model, BranchAction::Undo);
            prop_assert_eq!(model.run().timeline.player().recording(), &version);
        }
        prop_assert_eq!(list(&model).iter().filter(|line| line.ends_with('!')).count(), 0);
    }
}

#[test]
fn an_election_that_an_edit_has_changed_can_go_to_its_earlier_winner_again() {
    let mut changed = 0;
    for wait in ["40ms", "110ms", "170ms", "260ms"] {
        let mut model = record(&["run 400ms", "note \"one\"", "kill leader", "run 800ms", "note \"two\""]);
        send(&mut model, DemoAction::Show(2));
        let winner = model.run().timeline.frame().cluster.leader();
        assert_eq!(write(&mut model, action_at(1), &format!("run {wait}")), "");
        let Some(offered) = editor::list_rows(model.run())[2].earlier_leader else { continue };
        changed += 1;
        send(&mut model, DemoAction::KeepWinner(2));
        assert_eq!(list(&model)[2], format!("timeout {offered}"));
        assert_eq!(editor::list_rows(model.run())[3].earlier_leader, None);
        assert_eq!(model.run().timeline.frame().cluster.leader(), winner);
    }
    assert!(changed > 0);
}

#[test]
fn a_winner_that_has_crashed_is_not_kept_and_the_demo_stays_as_it_is() {
    let mut model = record(&["run 400ms", "note \"one\"", "run 800ms", "note \"two\""]);
    assert_eq!(write(&mut model, action_at(1), "kill leader"), "");
    let before = list(&model);
    send(&mut model, DemoAction::KeepWinner(2));
    assert_eq!(list(&model), before);
    assert!(model.place.screen.notice.unwrap().text.contains("can't win"));
}

#[test]
fn a_run_can_be_edited_right_after_its_first_caption() {
    let mut model = new_model();
    enter(&mut model, "run 400ms");
    assert!(!editor::can_open(&model.run_page()));
    enter(&mut model, "note \"one\"");
    send(&mut model, DemoAction::Open);
    assert!(editor::is_offered(&model.run_page()) && model.run().demo.is_list_requested());
}
