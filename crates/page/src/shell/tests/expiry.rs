//! Keys expire by themselves in every copy of the run.

use proptest::prelude::*;

use super::commands::{copy, paused_cluster};
use super::stage::{enter, replies};
use super::*;
use crate::facts::{self, Reply, TimeLeft};
use crate::features::compare::state::CompareAction;
use crate::features::screen::layers::message_for_escape;
use crate::features::stage::faults;
use crate::model::action::{Action, OpenAction, SeekAction, TimeAction};
use crate::model::msg::Msg;
use crate::model::press::Focus;
use crate::raft::Micros;
use crate::sim::cluster::Cluster;
use crate::store::Response;
use crate::story::data::describe_countdown;
use crate::story::last_action::is_automatic;
use raftarium_sim::host::system_command;

fn enter_all(model: &mut Model, lines: &[&str]) {
    for line in lines {
        enter(model, line);
        assert_eq!((model.run().commands.mistake(), model.run().commands.refusal()), (None, None), "{line}");
    }
}

/// Returns three paused servers that hold the key `lock`, and its deadline.
fn with_lock(ttl: &str) -> (Model, Time) {
    let mut model = paused_cluster(3, true);
    enter_all(&mut model, &[&format!("SET lock me TTL {ttl}"), "run 150ms"]);
    let Some(TimeLeft::Until(deadline)) = TimeLeft::of_key(&model.run().timeline.frame().cluster, b"lock")
    else {
        panic!()
    };
    (model, deadline)
}

fn count_holders(model: &Model) -> usize {
    let hosts = model.run().timeline.frame().cluster.machines.values().flat_map(|machine| &machine.host);
    hosts.filter(|host| host.store.get(b"lock").is_some()).count()
}

/// Returns the times of the entries that S1 has appended to let keys expire.
fn list_proposals(model: &Model) -> Vec<Time> {
    let entries =
        model.run().timeline.frame().cluster.machines[&ServerId(1)].log().iter().map(|(_, entry)| entry);
    entries.filter(|entry| system_command(&entry.payload).is_some()).map(|entry| entry.stamp).collect()
}

fn describe_time_left(cluster: &Cluster, key: &str) -> Option<String> {
    Some(describe_countdown(TimeLeft::of_key(cluster, key.as_bytes())?, cluster.now).to_string())
}

fn open_file(text: String) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: "lock.raft".into(), text: Ok(text) });
    model
}

#[test]
fn a_key_that_outlives_its_time_after_a_clock_was_put_back_is_explained() {
    let mut model = paused_cluster(3, true);
    enter_all(&mut model, &["clock S1 +60s", "SET a 1", "run 300ms", "clock S1 -60s", "run 1s"]);
    enter_all(&mut model, &["SET lock me NX TTL 2s", "run 3s"]);
    let frame = model.run().timeline.frame();
    let reason = crate::story::reason(&frame.cluster, &[], model.run().timeline.player().events());
    assert!(reason.cause.starts_with("The log's time is 5") && reason.cause.contains("ahead"), "{reason:?}");
    let sight = crate::story::data::Sight { lines: 5, ..Default::default() };
    let data = crate::story::data::Data::of(&frame.cluster, false, &sight);
    assert!(data.lines.iter().any(|line| line.remark.contains("the log's time is 5")), "{:?}", data.lines);
}

#[test]
fn the_leader_proposes_at_the_deadline_however_time_passes() {
    let ways: [fn(&mut Model); 6] = [
        |model| enter(model, "run 1s"),
        |model| enter(model, "step 100"),
        |model| enter(model, "at 2s"),
        |model| (0..100).for_each(|_| _ = update(model, SeekAction::Step(Direction::Onward))),
        |model| (0..12).for_each(|_| _ = update(model, SeekAction::GoToTurningPoint(Direction::Onward))),
        |model| {
            enter(model, "play");
            watch(model, 30);
        },
    ];
    let (start, deadline) = with_lock("300ms");
    for (nth, pass_time) in ways.into_iter().enumerate() {
        let mut model = copy(&start);
        pass_time(&mut model);
        assert_eq!((list_proposals(&model), count_holders(&model)), (vec![deadline], 0), "way {nth}");
        assert_eq!(model.run().branches.all.len(), start.run().branches.all.len());
        assert_eq!(model.run().branches.undo_stack.len(), start.run().branches.undo_stack.len());
        assert_eq!(statements(&model), ["timeout S1", "SET lock me TTL 300ms @S1"]);
    }
}

#[test]
fn an_expiry_is_replayed_from_a_saved_run_and_after_undo() {
    let (mut model, deadline) = with_lock("300ms");
    enter_all(&mut model, &["run 1s", "GET lock", "run 100ms", "kill S3", "undo", "go 100 ms", "run 2s"]);
    assert_eq!(list_proposals(&model), [deadline]);
    assert!(model.run().timeline.frame().violations.is_empty());
    let reopened = open_file(saved_run::write(model.run()));
    assert_eq!(
        (reopened.run().timeline.player().digest(), count_holders(&reopened)),
        (model.run().timeline.player().digest(), 0)
    );
}

#[test]
fn a_key_expires_in_a_script_unless_the_script_forbids_it() {
    for (setting, holders) in [("", 0), ("set expiry=off", 3)] {
        let model =
            open_file(format!("cluster 3\n{setting}\ntimeout S1\nrun 1s\nSET lock me TTL 100ms\nrun 1s"));
        assert_eq!(count_holders(&model), holders, "{setting}");
        assert_eq!(count_holders(&open_file(saved_run::write(model.run()))), holders, "{setting}");
    }
}

#[test]
fn an_expiry_names_its_key_and_is_no_fault() {
    let (mut model, deadline) = with_lock("300ms");
    let label = |model: &Model| {
        let cluster = &model.run().timeline.frame().cluster;
        let (index, entry) = cluster.machines[&ServerId(1)].log().iter().last().unwrap();
        facts::find_expiring_keys(cluster, index, entry)
    };
    enter(&mut model, &format!("at {}us", deadline.0));
    assert_eq!(label(&model), Some((b"lock".to_vec(), 1)));
    assert!(!model.run().commands.transcript().to_text().contains("expired"));
    enter(&mut model, "run 1s");
    assert_eq!(label(&model), Some((b"lock".to_vec(), 1)));
    let text = model.run().commands.transcript().to_text();
    assert!(text.ends_with("# lock = me has expired.\n"), "{text}");
    assert_eq!(faults::list(&model.run_page()), []);
    enter(&mut model, "go 300 ms");
    assert!(!model.run().commands.transcript().to_text().contains("expired"));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: ProptestConfig::default().cases / 4, ..ProptestConfig::default() })]

    /// The bounds come from the calls' times alone. A key's deadline is its lifetime after some moment of the `SET`.
    #[test]
    fn both_sides_of_a_comparison_answer_what_is_left(
        latencies in [1..25u64, 1..25u64],
        lifetime in 600..900u64,
        wait in 150..400u64,
    ) {
        let mut model = paused_cluster(3, true);
        let (set_latency, set) = (format!("set latency={}ms", latencies[0]), format!("SET lock me TTL {lifetime}ms"));
        let run = format!("run {wait}ms");
        enter_all(&mut model, &[&set_latency, &set, &run, "TTL lock", "run 900ms", "GET lock", "run 200ms"]);
        update(&mut model, CompareAction::With(format!("set latency={}..26ms", latencies[1])));
        for mut player in model.run().compare.shown().unwrap().players.clone() {
            player.seek(model.run().timeline.latest());
            let clients = player.checked().cluster.clients.values();
            let mut calls = Vec::from_iter(clients.flat_map(|client| client.closed.iter()));
            calls.sort_by_key(|call| call.invoked_at);
            let [set, ttl, get] = calls[..] else { panic!("{calls:?}") };
            let [set_end, ttl_end] = [set, ttl].map(|call| call.end.as_ref().unwrap().at.0);
            let bounds = set.invoked_at.0 + lifetime * 1_000 - ttl_end..=set_end + lifetime * 1_000 - ttl.invoked_at.0;
            let Reply::Answered(Response::Lasts(Some(left)), _) = Reply::of(ttl) else { panic!("{ttl:?}") };
            prop_assert!(bounds.contains(left), "{} is not in {:?}", left, bounds);
            prop_assert!(matches!(Reply::of(get), Reply::Answered(Response::Nil, _)), "{:?}", get);
        }
    }
}

#[test]
fn without_a_majority_the_leader_proposes_once_and_nothing_expires() {
    let (mut model, deadline) = with_lock("2s");
    assert_eq!(describe_time_left(&model.run().timeline.frame().cluster, "lock").unwrap(), "1.9 s left");
    enter_all(&mut model, &["kill S2 S3", "run 3s"]);
    assert_eq!((list_proposals(&model), count_holders(&model)), (vec![deadline], 1));
    let reason = describe_time_left(&model.run().timeline.frame().cluster, "lock");
    assert_eq!(reason.unwrap(), "can't expire without a majority");
    enter_all(&mut model, &["start S2", "run 1s"]);
    assert_eq!(
        (describe_time_left(&model.run().timeline.frame().cluster, "lock"), count_holders(&model)),
        (None, 0)
    );
}

#[test]
fn the_answer_of_ttl_is_what_was_left_and_stays() {
    for read in ["TTL lock", "TTL lock @S2 local"] {
        let (mut model, _) = with_lock("5s");
        enter_all(&mut model, &["run 3s", read, "run 100ms"]);
        for line in ["run 3s", "SET lock bob TTL 600s", "run 200ms", "heal"] {
            let answer = model
                .run()
                .commands
                .transcript()
                .items
                .iter()
                .filter_map(|it| it.answer())
                .find(|it| it.command == read);
            assert_eq!(answer.unwrap().to_line(), "1.9s left.", "{read} before {line}");
            enter(&mut model, line);
        }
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
        update(&mut model, TimeAction::SkipToDeadline(deadline));
        play_until(&mut model, |model| model.run().timeline.skip().is_none());
        assert_eq!(
            (model.run().timeline.now(), list_proposals(&model), count_holders(&model)),
            (deadline, vec![deadline], 3)
        );
        assert_eq!(model.run().timeline.playback().playing, is_playing);
    }
}

#[test]
fn a_long_skip_can_be_stopped() {
    let (mut skipping, deadline) = with_lock("3600s");
    update(&mut skipping, TimeAction::SkipToDeadline(deadline));
    assert!(skipping.run().timeline.skip().is_some());
    for stop in [message_for_escape(&skipping.page(), Focus::Text), Action::Time(TimeAction::PlayOrPause)] {
        let mut model = copy(&skipping);
        update(&mut model, stop);
        update(&mut model, Msg::Frame(16_000.0));
        assert!(
            model.run().timeline.skip().is_none()
                && model.run().timeline.now() < skipping.run().timeline.now() + Micros::millis(100)
        );
    }
}

#[test]
fn an_expiry_and_the_kill_after_a_slow_removal_are_not_the_visitors_actions() {
    let (mut model, _) = with_lock("200ms");
    enter_all(
        &mut model,
        &["run 200ms", "pause S2", "remove S3", "run 200ms", "resume S2", "run 1s", "kill S2"],
    );
    let acts = model.run().timeline.player().recording().acts.iter();
    let automatic =
        acts.filter(|act| is_automatic(&model.run().timeline.frame().cluster, act.at, &act.statement, &[]));
    assert_eq!(Vec::from_iter(automatic.map(|act| act.statement.to_string())), ["kill S3"]);
}

#[test]
fn a_read_names_an_entry_only_if_it_took_one() {
    let (mut model, _) = with_lock("5s");
    enter_all(&mut model, &["GET lock", "run 100ms", "TTL lock", "run 100ms"]);
    let answers = model.run().commands.transcript().items.iter().filter_map(|it| it.answer());
    let reads = answers.filter(|it| ["GET lock", "TTL lock"].contains(&it.command.as_str()));
    assert_eq!(Vec::from_iter(reads.map(|it| it.entry.map(|index| index.0))), [None, Some(3)]);
}

#[test]
fn a_lock_that_cannot_expire_exists_for_ttl_as_it_does_for_get() {
    let (mut model, _) = with_lock("1s");
    enter_all(&mut model, &["kill S2 S3", "run 2s", "TTL lock @S1 local", "run 100ms"]);
    let mut answers = model.run().commands.transcript().items.iter().filter_map(|it| it.answer());
    let answer = answers.find(|it| it.command.starts_with("TTL")).unwrap().to_line();
    assert!(answer.starts_with("0ms left."), "{answer}");
}

#[test]
fn ttl_says_why_a_key_lives_longer_after_a_clock_has_jumped() {
    let mut model = paused_cluster(3, true);
    enter_all(&mut model, &["clock S1 +120s", "SET t 1", "run 200ms", "transfer S2", "run 500ms"]);
    enter_all(&mut model, &["SET lock a EX 2", "run 200ms", "TTL lock", "run 200ms"]);
    let answers = replies(&model);
    let answer =
        answers.iter().find(|it| it.starts_with("TTL lock")).unwrap_or_else(|| panic!("{answers:?}"));
    assert!(answer.contains("More was really left") && answer.contains("ahead of S2's clock"), "{answer}");
}

#[test]
fn a_later_jump_of_a_clock_leaves_an_answer_as_it_was() {
    for (read, jump) in [("TTL lock", "clock S1 -60s"), ("GET lock", "clock S1 +60s")] {
        let mut model = paused_cluster(3, true);
        enter_all(&mut model, &["run 2s", "SET lock a EX 9", "run 200ms", read, "run 200ms", jump]);
        let cluster = &model.run().timeline.frame().cluster;
        let mut calls = cluster.clients.values().filter_map(|client| client.latest());
        let call = calls.find(|call| call.operation.command.reads_only()).unwrap();
        assert_eq!(crate::story::answers::describe_log_time(cluster, call), None, "{read}");
    }
}
