//! Tests of branches, undo, comparisons, scrubbing and links.

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::{Command, UserAction};
use crate::features::compare::state::CompareAction;
use crate::features::lecture::item::Item;
use crate::features::runs::saved_run;
use crate::features::runs::state::RunsAction;
use crate::features::share::state::{LinkOption, ShareAction};
use crate::model::action::{Action, OpenAction, PageAction, SeekAction, TimeAction};
use crate::model::msg::Msg;
use crate::page_fixture;
use crate::recording::link::Link;
use crate::recording::saved::{LoadError, SavedBranch};
use crate::recording::{Origin, Recording};
use crate::sim::statement::Setup;
use crate::timeline::playback::Pace;

fn fork(model: &mut Model, fork: BranchAction) {
    update(model, Action::Branch(fork));
}

/// Builds a run with two branches: in one the leader crashes, in the other it is isolated a little earlier.
pub(super) fn model_with_two_branches() -> (Model, ServerId) {
    let (mut model, leader) = with_a_leader();
    let before = model.run().timeline.now();
    run_command_line(&mut model, "run 100ms");
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    run_command_line(&mut model, "run 900ms");
    update(&mut model, SeekAction::ToTime(Time(before.0 + 50_000)));
    update(&mut model, Action::Select(Some(Selection::Server(leader))));
    update(&mut model, Command::Shortcut(UserAction::Isolate));
    run_command_line(&mut model, "run 300ms");
    (model, leader)
}

fn names(model: &Model) -> Vec<(usize, String)> {
    model.run().branches.tree().into_iter().map(|(depth, branch)| (depth, branch.name.clone())).collect()
}

fn is_down(model: &Model, id: ServerId) -> bool {
    model.run().timeline.frame().cluster.machines[&id].host.is_none()
}

#[test]
fn the_old_future_stays_and_can_be_opened() {
    let (mut model, leader) = model_with_two_branches();
    let all = names(&model);
    assert_eq!(all[0], (0, "Main".to_string()));
    assert!(all[1].0 == 1 && all[1].1.starts_with("partition "), "{all:?}");
    assert!(
        model
            .place
            .screen
            .notice
            .as_ref()
            .is_some_and(|notice| notice.text.contains("stays as the branch “Main”"))
    );
    fork(&mut model, BranchAction::Open(0));
    update(&mut model, SeekAction::Latest);
    assert!(is_down(&model, leader));
    let shows_partition =
        |model: &Model| console_lines(model).iter().any(|line| line.starts_with("partition "));
    assert!(
        !shows_partition(&model),
        "what was done elsewhere was never said here: {:?}",
        console_lines(&model)
    );
    fork(&mut model, BranchAction::Open(1));
    assert!(shows_partition(&model));
    update(&mut model, SeekAction::Latest);
    assert!(!is_down(&model, leader));
    assert_eq!(model.run().timeline.player().recording().acts.len(), 1);
}

#[test]
fn changing_the_past_shows_a_notice_and_can_be_undone() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    let crashed_at = model.run().timeline.now();
    update(&mut model, SeekAction::ToTime(Time(crashed_at.0 - 1_000)));
    update(&mut model, Command::Shortcut(UserAction::Isolate));
    let notice = model.place.screen.notice.clone().unwrap();
    assert!(
        notice.text.starts_with("You changed the past at ")
            && notice.text.ends_with("stays as the branch “Main”.")
    );
    assert_eq!(notice.offer.as_ref().map(|(word, _)| *word), Some("Undo"));
    update(&mut model, notice.offer.unwrap().1);
    assert_eq!((names(&model).len(), model.run().branches.name()), (0, "Main"));
    assert!(!list_undone(&model).contains(&true));
    update(&mut model, SeekAction::Latest);
    assert!(is_down(&model, leader));
    fork(&mut model, BranchAction::Undo);
    update(&mut model, SeekAction::Latest);
    assert!(!is_down(&model, leader) && model.run().timeline.player().recording().acts.is_empty());
    fork(&mut model, BranchAction::Undo);
    assert_eq!(console_lines(&model).last().map(String::as_str), Some("There is nothing to undo."));
    fork(&mut model, BranchAction::Redo);
    fork(&mut model, BranchAction::Redo);
    assert_eq!(names(&model).len(), 2);
    assert!(
        model.run().timeline.player().recording().acts[0].statement.to_string().starts_with("partition ")
    );
}

#[test]
fn branches_can_be_renamed_deleted_and_restored() {
    let (mut model, _) = model_with_two_branches();
    fork(&mut model, BranchAction::Name(1, " alone \n".into()));
    assert_eq!(names(&model)[1].1, "alone");
    fork(&mut model, BranchAction::Name(0, "alone".into()));
    assert_eq!(names(&model)[0].1, "alone 2");
    fork(&mut model, BranchAction::Delete(1));
    assert_eq!(names(&model).len(), 2, "it is open");
    fork(&mut model, BranchAction::Open(0));
    fork(&mut model, BranchAction::Delete(1));
    assert_eq!(names(&model).len(), 1);
    fork(&mut model, BranchAction::Undo);
    assert_eq!(names(&model).len(), 2);
}

#[test]
fn branch_names_are_unique() {
    let (mut model, _) = model_with_two_branches();
    fork(&mut model, BranchAction::Name(1, "Main".into()));
    assert_eq!(names(&model)[1].1, "Main 2");
    fork(&mut model, BranchAction::Name(1, "Main".into()));
    assert_eq!(names(&model)[1].1, "Main 2", "it is no other's");
    let text = saved_run::write(model.run()).replace(": Main 2\n", ": Main\n");
    let read = saved_run::restore_branches(&saved_run::read(&text).unwrap());
    assert_eq!(read.all.iter().map(|branch| branch.name.as_str()).collect::<Vec<_>>(), ["Main", "Main 2"]);
}

#[test]
fn redo_returns_to_the_time_of_the_action() {
    let (mut model, _) = with_a_leader();
    run_command_line(&mut model, "run 500ms");
    let end = model.run().timeline.now();
    update(&mut model, SeekAction::ToTime(Time(end.0 - 100_000)));
    for action in ["note \"here\"", "kill S2"] {
        run_command_line(&mut model, action);
        let (here, event) =
            (model.run().timeline.now(), model.run().timeline.player().events().last().map(|event| event.id));
        run_command_line(&mut model, "run 50ms");
        for _ in 0..2 {
            fork(&mut model, BranchAction::Undo);
            assert_eq!(model.run().timeline.now(), here, "{action}");
            update(&mut model, SeekAction::Latest);
            fork(&mut model, BranchAction::Redo);
            assert_eq!(
                (
                    model.run().timeline.now(),
                    model.run().timeline.player().events().last().map(|event| event.id)
                ),
                (here, event),
                "{action}"
            );
        }
    }
}

/// Creates a branch by seeking to `at` and pausing a server.
fn pause_at(model: &mut Model, at: Time, server: u16) {
    update(model, SeekAction::ToTime(at));
    update(model, Command::Scripted(format!("pause S{server}")));
    update(model, Command::Scripted("run 500ms".into()));
}

fn tree(model: &Model) -> Vec<(usize, &str)> {
    model.run().branches.tree().into_iter().map(|(depth, branch)| (depth, branch.name.as_str())).collect()
}

#[test]
fn branch_attaches_to_the_right_parent_and_survives_its_deletion() {
    let (mut model, _) = with_a_leader();
    let before = model.run().timeline.now();
    run_command_line(&mut model, "run 1s");
    let after = |millis: u64| Time(before.0 + 1_000 * millis);
    pause_at(&mut model, after(300), 1);
    pause_at(&mut model, after(600), 2);
    // This is before the first branch diverged, so its parent is Main, although another branch is open.
    pause_at(&mut model, after(100), 3);
    assert_eq!(tree(&model), [(0, "Main"), (1, "pause S1"), (2, "pause S2"), (1, "pause S3")]);
    assert_eq!(model.run().branches.get(3).unwrap().left, Some((0, after(100))));
    // This is at the same time as branch 1 diverged, but after its statement.
    fork(&mut model, BranchAction::Open(1));
    pause_at(&mut model, after(300), 4);
    assert_eq!(model.run().branches.get(4).unwrap().left, Some((1, after(300))));
    fork(&mut model, BranchAction::Delete(0));
    assert_eq!(
        tree(&model),
        [(0, "pause S1"), (1, "pause S2"), (1, "pause S3"), (1, "pause S4")],
        "the one that left last takes its place"
    );
    let kept = saved_run::read(&saved_run::write(model.run())).unwrap();
    assert_eq!(saved_run::restore_branches(&kept).tree().len(), 4, "and a file of it is read so");
    fork(&mut model, BranchAction::Undo);
    assert_eq!(tree(&model)[0], (0, "Main"));
}

#[test]
fn replacing_the_run_can_be_undone() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    let (name, now) = (model.run().name.clone(), model.run().timeline.now());
    update(&mut model, OpenAction::New);
    let other = model.run().name.clone();
    assert!(other != name && model.run().timeline.player().recording().acts.is_empty());
    run_command_line(&mut model, "cluster 3");
    assert_eq!(model.run().timeline.frame().cluster.machines.len(), 3);
    fork(&mut model, BranchAction::Undo);
    assert_eq!((model.run().timeline.frame().cluster.machines.len(), &model.run().name), (5, &other));
    fork(&mut model, BranchAction::Undo);
    assert_eq!((&model.run().name, model.run().timeline.now()), (&name, now));
    assert!(is_down(&model, leader));
    fork(&mut model, BranchAction::Undo);
    assert!(!is_down(&model, leader));
    (0..3).for_each(|_| fork(&mut model, BranchAction::Redo));
    assert_eq!((model.run().timeline.frame().cluster.machines.len(), &model.run().name), (3, &other));
    update(&mut model, RunsAction::Name("Mine".into()));
    fork(&mut model, BranchAction::Undo);
    assert_eq!(model.run().name, "Mine", "a name stays when what was done before is undone");
}

#[test]
fn branches_are_kept_with_the_run() {
    let (mut model, leader) = model_with_two_branches();
    let text = saved_run::write(model.run());
    let read = saved_run::read(&text).unwrap();
    assert_eq!((&read.open.recording, read.open_id()), (model.run().timeline.player().recording(), 1));
    let remembered =
        StartupInput { left_open: Some(("Mine".into(), text.clone())), ..StartupInput::default() };
    let mut again = page_fixture::in_new_tab(remembered);
    assert_eq!(names(&again), names(&model));
    fork(&mut again, BranchAction::Open(0));
    update(&mut again, SeekAction::Latest);
    assert!(is_down(&again, leader));
    let altered = text.replace("# Branch 0, left at ", "# Branch 0, lost at ");
    assert!(matches!(saved_run::read(&altered), Err(LoadError::Newer(_))));
    fork(&mut model, BranchAction::Open(0));
    assert_eq!(saved_run::read(&saved_run::write(model.run())).unwrap().open_id(), 0);
}

#[test]
fn compared_branches_share_a_playhead() {
    let (mut model, _) = model_with_two_branches();
    update(&mut model, CompareAction::Branch(0));
    let beside = model.run().compare.shown().cloned().unwrap();
    let first = beside.comparison.first.clone().unwrap();
    assert_eq!((beside.at, model.place.screen.dialog), (first.at, Some(Dialog::Comparison)));
    assert_eq!(beside.names[1], "Main");
    update(&mut model, CompareAction::Step(Direction::Back));
    let before = model.run().compare.shown().cloned().unwrap();
    assert!(before.at < first.at && before.told[0] == before.told[1]);
    update(&mut model, CompareAction::Step(Direction::Onward));
    assert!(model.run().compare.shown().unwrap().at > before.at);

    update(&mut model, CompareAction::With("set latency=40..60ms".into()));
    assert_eq!(model.run().compare.shown().unwrap().names[1], "With latency=40..60ms");
    update(&mut model, CompareAction::With("kill S1".into()));
    assert!(
        model.run().compare.error().starts_with("A setting, a rule, a seed or a rolling restart is expected")
    );
}

#[test]
fn a_link_opens_the_same_run_at_the_same_moment() {
    let (mut model, leader) = model_with_two_branches();
    update(&mut model, TimeAction::Speed(4));
    // Stop between two requests that have the same timestamp.
    run_command_line(&mut model, "c1: SET x 1");
    run_command_line(&mut model, "c2: SET y 2");
    update(&mut model, SeekAction::Step(Direction::Back));
    assert!(model.run().timeline.moment().after.is_some());
    update(&mut model, Action::Select(Some(Selection::Server(leader))));
    update(&mut model, ShareAction::Show);
    update(&mut model, ShareAction::Switch(LinkOption::Bare));
    let fragment = model.place.screen.sharing.fragment().to_string();
    assert!(!model.place.screen.sharing.is_long(), "{fragment}");
    let remembered = StartupInput { fragment, ..StartupInput::default() };
    let mut other = page_fixture::in_new_tab(remembered);
    update(&mut other, PageAction::Dismiss);
    assert_eq!(
        (other.run().timeline.now(), other.run().timeline.latest()),
        (model.run().timeline.now(), model.run().timeline.latest())
    );
    assert_eq!(
        format!("{:?}", other.run().timeline.frame().cluster),
        format!("{:?}", model.run().timeline.frame().cluster)
    );
    assert_eq!(
        other.run().timeline.frame().event.as_ref().map(|event| event.id),
        model.run().timeline.frame().event.as_ref().map(|event| event.id)
    );
    assert_eq!((other.run().selection, other.run().timeline.playback().stop), (model.run().selection, 4));
    assert_eq!(other.run().timeline.caption().told, model.run().timeline.caption().told);
    assert!(other.place.screen.folded && !other.run().timeline.playback().playing);
    update(&mut model, ShareAction::Switch(LinkOption::Here));
    let link = Link::decode(model.place.screen.sharing.fragment()).unwrap();
    assert_eq!((link.run.open.now.at, link.options.without_console), (model.run().timeline.latest(), true));
}

#[test]
fn link_before_the_first_leader_keeps_its_speed() {
    let (mut model, _) = with_a_leader();
    update(&mut model, SeekAction::Start);
    update(&mut model, ShareAction::Show);
    let other = page_fixture::in_new_tab(StartupInput {
        fragment: model.place.screen.sharing.fragment().to_string(),
        ..StartupInput::default()
    });
    assert_eq!(
        (other.run().timeline.now(), other.run().timeline.pace()),
        (Time(0), model.run().timeline.pace())
    );
}

#[test]
fn reloading_a_link_keeps_later_changes() {
    let (mut model, _) = model_with_two_branches();
    update(&mut model, ShareAction::Show);
    update(&mut model, ShareAction::Switch(LinkOption::Bare));
    let fragment = model.place.screen.sharing.fragment().to_string();
    run_command_line(&mut model, "SET x 1");
    let left_open = Some(("Shared run".into(), saved_run::write(model.run())));
    let again = page_fixture::in_new_tab(StartupInput {
        fragment,
        left_open,
        returns: true,
        ..StartupInput::default()
    });
    assert_eq!(again.run().timeline.player().recording(), model.run().timeline.player().recording());
    assert_eq!((again.run().name.as_str(), again.place.screen.folded), ("Shared run", true));
}

#[test]
fn invalid_link_shows_an_error_and_keeps_the_run() {
    let (mut model, _) = model_with_two_branches();
    let before = saved_run::write(model.run());
    for fragment in ["#run=AnYg", "#run=AQ", "#run=%%%"] {
        update(&mut model, Msg::linked(fragment.into()));
        let text = model.place.screen.notice.as_ref().map(|notice| notice.text.starts_with("This "));
        assert_eq!(text, Some(true), "{fragment}");
        assert_eq!(saved_run::write(model.run()), before);
    }
    model.place.screen.notice = None;
    update(&mut model, Msg::linked("#play".into()));
    assert_eq!(model.place.screen.notice, None);
}

#[test]
fn very_long_run_opens_without_blocking() {
    let recording = Recording { setup: Setup { servers: 2, ..Setup::default() }, ..Recording::default() };
    let end = Time(1_000_000_000_000);
    let fragment =
        Link { run: SavedBranch::new(recording, end, Origin::current()).into(), ..Link::default() }.encode();
    let mut model = page_fixture::at_address(&fragment);
    assert_eq!((model.run().timeline.latest(), model.run().timeline.seek_goal()), (end, Some(end)));
    let reached = model.run().timeline.player().now();
    assert_eq!(
        (model.run().timeline.now(), model.run().timeline.pace()),
        (reached, Pace::Toward(end)),
        "one sees how far it is"
    );
    update(&mut model, Msg::Frame(16_000.0));
    assert!(model.run().timeline.player().now() > reached, "the way goes on from frame to frame");
    update(&mut model, SeekAction::Start);
    assert_eq!((model.run().timeline.now(), model.run().timeline.seek_goal()), (Time(0), None));
}

#[test]
fn run_can_be_compared_with_a_restored_rule_or_another_setting() {
    let (mut model, _) = with_a_leader();
    for line in ["break persist-vote", "set latency=40ms", "run 300ms"] {
        run_command_line(&mut model, line);
    }
    for (line, name) in [("mend persist-vote", "With the rule"), ("latency=5ms", "With latency=5ms")] {
        update(&mut model, CompareAction::With(line.into()));
        assert_eq!(model.run().compare.error(), "");
        let beside = model.run().compare.shown().cloned().unwrap();
        assert_eq!(beside.names[1], name);
        assert!(beside.comparison.first.is_some(), "{line} makes a difference");
        let mended = line.starts_with("mend");
        assert_eq!(beside.modified.clone().map(|mark| mark.is_some()), [true, !mended], "{line}");
    }
}

#[test]
fn a_new_branch_does_not_take_a_deleted_ones_place_in_the_lecture() {
    let (mut model, _) = model_with_two_branches();
    let compare = |name: &str, change: &str| Item { change: change.into(), ..Item::of_run(name) };
    let items = vec![compare(&model.run().name, "branches 0 1"), compare("other", "branches 0 2")];
    model.place.lecture.replace_items(&mut model.visitor.lecture, items);
    let (_, forked_at) = model.run().branches.get(1).unwrap().left.unwrap();
    fork(&mut model, BranchAction::Open(0));
    fork(&mut model, BranchAction::Delete(1));
    pause_at(&mut model, forked_at, 3);
    assert_eq!((model.run().branches.open, model.run().branches.name()), (2, "pause S3"));
}
