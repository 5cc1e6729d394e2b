//! Keys expire by themselves at the live end of free play, and nowhere else.

use super::commands::{copy, paused_cluster};
use super::stage::enter;
use super::*;
use crate::facts::TimeLeft;
use crate::raft::Micros;
use crate::recording::timeline::Category;
use crate::story::last_action::is_automatic;
use crate::ui::state::first_screen::stage::answers;
use crate::ui::state::model::press::Focus;
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::model::time_left::describe_time_left;
use crate::ui::state::time::places::SeekTarget;
use crate::ui::state::tools::runs::RunsMsg;
use crate::ui::state::tools::screen::message_for_escape;

fn enter_all(model: &mut Model, lines: &[&str]) {
    for line in lines {
        enter(model, line);
        assert_eq!((&model.stage.mistake, &model.heard.refused), (&None, &None), "{line}");
    }
}

/// Returns three paused servers that hold the key `lock`, and its deadline.
fn with_lock(ttl: &str) -> (Model, Time) {
    let mut model = paused_cluster(3, true);
    enter_all(&mut model, &[&format!("SET lock me TTL {ttl}"), "run 150ms"]);
    let Some(TimeLeft::Until(deadline)) = TimeLeft::of_key(&model.frame.cluster, b"lock") else { panic!() };
    (model, deadline)
}

fn count_holders(model: &Model) -> usize {
    let hosts = model.frame.cluster.machines.values().flat_map(|machine| &machine.host);
    hosts.filter(|host| host.store.get(b"lock").is_some()).count()
}

fn list_proposals(model: &Model) -> Vec<Time> {
    model.player.recording().acts.iter().filter(|act| act.statement.is_expiry()).map(|act| act.at).collect()
}

fn open_file(text: String) -> Model {
    let mut model = new_model();
    update(&mut model, Msg::Runs(RunsMsg::Opened { name: "lock.raft".into(), text: Ok(text) }));
    model
}

#[test]
fn the_leader_proposes_at_the_deadline_however_time_passes() {
    let ways: [fn(&mut Model); 6] = [
        |model| enter(model, "run 1s"),
        |model| enter(model, "step 100"),
        |model| enter(model, "at 2s"),
        |model| (0..100).for_each(|_| _ = update(model, Msg::Step(Direction::Onward))),
        |model| (0..12).for_each(|_| _ = update(model, Msg::Turn(Direction::Onward))),
        |model| {
            enter(model, "play");
            watch(model, 30);
        },
    ];
    let (start, deadline) = with_lock("300ms");
    for (nth, pass_time) in ways.into_iter().enumerate() {
        let mut model = copy(&start);
        model.errands.clear();
        pass_time(&mut model);
        assert_eq!((list_proposals(&model), count_holders(&model)), (vec![deadline], 0), "way {nth}");
        assert_eq!(model.branches.all.len(), start.branches.all.len());
        assert_eq!(model.branches.undo_stack.len(), start.branches.undo_stack.len());
        assert!(model.errands.contains(&SideEffect::KeepRun), "way {nth}");
    }
}

#[test]
fn an_expiry_is_replayed_from_a_saved_run_and_after_undo() {
    let (mut model, deadline) = with_lock("300ms");
    enter_all(&mut model, &["run 1s", "GET lock", "run 100ms", "kill S3", "undo", "go 100 ms", "run 2s"]);
    assert_eq!(list_proposals(&model), [deadline]);
    assert!(model.frame.violations.is_empty());
    let reopened = open_file(saved_run::write(&model));
    assert_eq!((reopened.player.digest(), count_holders(&reopened)), (model.player.digest(), 0));
}

#[test]
fn a_script_and_the_past_of_a_recording_get_no_proposal() {
    let script = open_file("cluster 3\nrun 1s\nSET lock me TTL 100ms\nrun 1s".into());
    assert_eq!((list_proposals(&script), count_holders(&script)), (vec![], 3));
    let mut model = open_file(saved_run::write(&script));
    enter_all(&mut model, &["go 1000 ms", "run 1s"]);
    assert_eq!((list_proposals(&model), count_holders(&model)), (vec![], 3));
    enter(&mut model, "run 1s");
    assert_eq!((list_proposals(&model), count_holders(&model)), (vec![Time(2_000_001)], 0));
}

#[test]
fn a_search_that_finds_nothing_records_nothing() {
    let (mut model, _) = with_lock("300ms");
    update(&mut model, Msg::GoTo(SeekTarget::Turn(Direction::Onward, Category::Election)));
    assert_eq!(list_proposals(&model), []);
}

#[test]
fn without_a_majority_the_leader_proposes_once_and_nothing_expires() {
    let (mut model, deadline) = with_lock("2s");
    assert_eq!(describe_time_left(&model.frame.cluster, "lock").unwrap(), "1.9 s left");
    enter_all(&mut model, &["kill S2 S3", "run 3s"]);
    assert_eq!((list_proposals(&model), count_holders(&model)), (vec![deadline], 1));
    let reason = describe_time_left(&model.frame.cluster, "lock");
    assert_eq!(reason.unwrap(), "can't expire without a majority");
    enter_all(&mut model, &["start S2", "run 1s"]);
    assert_eq!((describe_time_left(&model.frame.cluster, "lock"), count_holders(&model)), (None, 0));
}

#[test]
fn the_result_of_ttl_stays_while_the_time_beside_it_counts_down() {
    let (mut model, _) = with_lock("30s");
    enter_all(&mut model, &["run 2s", "TTL lock", "run 100ms"]);
    for time_left in ["28 s left", "23 s left"] {
        let answer = answers::latest(&model).remove(0);
        assert_eq!([answer.result, answer.detail, answer.time_left], ["30s", "", time_left]);
        assert!(answer.can_change && answer.offer.is_none());
        enter(&mut model, "run 5s");
    }
}

#[test]
fn a_skip_to_an_answer_passes_no_deadline_unnoticed() {
    let (mut model, deadline) = with_lock("160ms");
    enter_all(&mut model, &["GET lock", ""]);
    assert_eq!(list_proposals(&model), [deadline]);
}

#[test]
fn a_leader_that_takes_no_entries_proposes_nothing() {
    for obstacle in [&["pause S1"][..], &["transfer S2 @S1"], &["set max-uncommitted=1", "SET x 1"]] {
        let (mut model, _) = with_lock("200ms");
        enter_all(&mut model, &[&["kill S2 S3"], obstacle, &["run 100ms"]].concat());
        assert_eq!(list_proposals(&model), [], "{obstacle:?}");
    }
}

#[test]
fn a_skip_ends_at_the_proposal_and_keeps_a_pause() {
    for (line, is_playing) in [("pause", false), ("play", true)] {
        let (mut model, deadline) = with_lock("60s");
        enter(&mut model, line);
        update(&mut model, Msg::Stage(StageMsg::SkipToDeadline(deadline)));
        play_until(&mut model, |model| model.goal.is_none());
        assert_eq!((model.now, list_proposals(&model), count_holders(&model)), (deadline, vec![deadline], 3));
        assert_eq!(model.playback.playing, is_playing);
    }
}

#[test]
fn a_long_skip_can_be_stopped() {
    let (mut skipping, deadline) = with_lock("3600s");
    update(&mut skipping, Msg::Stage(StageMsg::SkipToDeadline(deadline)));
    assert_eq!(skipping.goal, Some(deadline));
    for stop in [message_for_escape(&skipping, Focus::Text), Msg::PlayOrPause] {
        let mut model = copy(&skipping);
        update(&mut model, stop);
        update(&mut model, Msg::Tick(16_000.0));
        assert!(model.goal.is_none() && model.now < skipping.now + Micros::millis(100));
    }
}

#[test]
fn an_expiry_and_the_kill_after_a_slow_removal_are_not_the_visitors_actions() {
    let (mut model, _) = with_lock("200ms");
    enter_all(
        &mut model,
        &["run 200ms", "pause S2", "remove S3", "run 200ms", "resume S2", "run 1s", "kill S2"],
    );
    let acts = model.player.recording().acts.iter();
    let automatic = acts.filter(|act| is_automatic(&model.frame.cluster, act.at, &act.statement, &[]));
    assert_eq!(
        Vec::from_iter(automatic.map(|act| act.statement.to_string())),
        ["real propose S1 ggI", "kill S3"]
    );
}
