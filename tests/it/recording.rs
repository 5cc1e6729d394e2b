//! Tests that replaying, seeking, and printing and parsing all reproduce the same run.

use std::rc::Rc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use proptest::prelude::*;
use proptest::test_runner::TestRunner;

use raftarium::check::CheckedCluster;
use raftarium::raft::{ServerId, Time};
use raftarium::script::file::Script;
use raftarium::script::run::{Observer, run};
use raftarium_sim::recording::timeline::Kind;
use raftarium_sim::recording::{Bound, Player, ReadError, Recording};
use raftarium_sim::sim::event::{Event, EventId};
use raftarium_sim::sim::statement::{Party, Refused, Setup, Statement};
use raftarium_sim::world::World;

use crate::fixture::{play_at_random, step_at_random};
use crate::long_runs::sized;

/// Dumps the visible state, for comparison.
fn dump_state(player: &Player) -> String {
    let latest = player.events().last();
    format!("{:?} {:?} {:?}", player.checked().cluster, player.checked().witness, latest)
}

fn five_server_player() -> Player {
    let mut player = Player::new(Setup { servers: 5, ..Setup::default() }).unwrap();
    player.run_to(Time(700_000));
    player.act(Statement::Kill(ServerId(2))).unwrap();
    player.run_to(Time(1_500_000));
    player.act(Statement::Start(ServerId(2))).unwrap();
    player.act(Statement::Pause(ServerId(1))).unwrap();
    player.run_to(Time(3_000_000));
    player
}

#[test]
fn only_the_event_of_a_note_removes_it() {
    let mut player = Player::new(Setup::default()).unwrap();
    player.run_to(Time(700_000));
    player.note("here").unwrap();
    let note = player.events().last().unwrap().id;
    for other in [0, 1, note.0 - 1, note.0 + 1] {
        assert!(player.remove_note(EventId(other)).is_none(), "event {other}");
    }
    assert_eq!(player.recording().acts.len(), 1);
    assert!(player.remove_note(note).is_some());
    assert_eq!(player.recording().acts.len(), 0);
}

#[test]
fn acting_in_the_past_discards_later_statements() {
    let mut player = five_server_player();
    player.seek(Time(1_000_000));
    assert_eq!(player.recording().acts.len(), 3);
    player.act(Statement::Kill(ServerId(3))).unwrap();
    let acts: Vec<u64> = player.recording().acts.iter().map(|act| act.at.0).collect();
    assert_eq!(acts, [700_000, 1_000_000]);
}

#[test]
fn a_refused_statement_in_the_past_keeps_the_future() {
    let mut player = five_server_player();
    player.seek(Time(1_000_000));
    let before = (dump_state(&player), player.recording().clone());
    assert!(player.act(Statement::Start(ServerId(3))).is_err());
    assert_eq!((dump_state(&player), player.recording().clone()), before);
}

#[test]
fn a_frame_is_the_same_until_something_happens() {
    let mut player = five_server_player();
    let frame = player.frame();
    let next = player.next_at().unwrap();
    player.run_to(Time(next.0 - 1));
    assert!(Rc::ptr_eq(&frame, &player.frame()));
    player.run_to(next);
    assert!(!Rc::ptr_eq(&frame, &player.frame()));
}

#[test]
fn events_after_the_current_moment_are_hidden() {
    let mut player = five_server_player();
    let all = player.events().to_vec();
    player.seek(Time(1_000_000));
    let until: Vec<Event> = all.iter().filter(|event| event.at <= Time(1_000_000)).cloned().collect();
    assert_eq!(player.events(), until);
    player.seek(Time(3_000_000));
    assert_eq!(player.events(), all);
}

/// Returns a run of two servers in which S1 has just started an election.
fn pending_election() -> Player {
    let mut setup = Setup { servers: 2, ..Setup::default() };
    setup.settings.timers = false;
    let mut player = Player::new(setup).unwrap();
    player.act(Statement::Timeout(ServerId(1).into())).unwrap();
    player
}

#[test]
fn a_settle_can_be_stepped_event_by_event() {
    let mut player = pending_election();
    player.act(Statement::Settle(vec![])).unwrap();
    let end = dump_state(&player);
    let count = player.events().len();
    assert!(count > 5);
    for left in (1..count).rev() {
        assert!(player.back());
        assert_eq!(player.events().len(), left);
    }
    while player.events().len() < count {
        assert!(player.step());
    }
    assert_eq!(dump_state(&player), end);
    assert_eq!(player.next_at(), None);
    assert_eq!(player.recording().acts.len(), 2);
}

#[test]
fn a_statement_can_interrupt_a_settle() {
    let mut player = pending_election();
    player.act(Statement::Settle(vec![])).unwrap();
    for _ in 0..4 {
        player.back();
    }
    let events = player.events().len();
    player.act(Statement::Kill(ServerId(2))).unwrap();
    assert_eq!(player.events().len(), events + 1);
    assert!(!player.recording().acts.iter().any(|act| matches!(act.statement, Statement::Settle(_))));
    assert_replays_identically(player);
}

#[test]
fn a_settle_without_end_is_refused_and_recorded() {
    let mut setup = Setup { servers: 2, ..Setup::default() };
    setup.settings.timers = false;
    let mut player = Player::new(setup).unwrap();
    let nothing = player.act(Statement::Settle(vec![Party::Server(ServerId(1))]));
    assert_eq!(nothing, Ok::<(), Refused>(()));
    assert_eq!((player.recording().acts.len(), player.events().len()), (1, 0));
    assert_replays_identically(player);
}

/// Checks that a replay from the start gives the same run.
fn assert_replays_identically(mut player: Player) {
    player.run_to(player.now());
    let mut again = Player::open(player.recording().clone()).unwrap();
    again.run_to(player.now());
    assert_eq!(dump_state(&again), dump_state(&player));
}

#[derive(Default)]
struct Log(Vec<Event>);

impl Observer for Log {
    fn event(&mut self, event: &Event, _: &CheckedCluster) {
        self.0.push(event.clone());
    }
}

/// Checks a property in a few random runs, and in the long runs in as many as any property test. `proptest!` can't do
/// that, because there `PROPTEST_CASES` overrides the number that a test chooses.
fn check_runs<S: Strategy>(inputs: S, check: impl Fn(S::Value) -> Result<(), TestCaseError>) {
    let usual = ProptestConfig { source_file: Some(file!()), ..ProptestConfig::default() };
    let mut runner = TestRunner::new(ProptestConfig { cases: sized(2, usual.cases), ..usual });
    runner.run(&inputs, check).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn stepping_back_and_forward_restores_the_state() {
    check_runs((any::<u64>(), 1..900usize, 1..400usize), |(seed, steps, back)| {
        let mut player = play_at_random(seed, steps);
        let mut pictures = Vec::new();
        for _ in 0..back {
            pictures.push(dump_state(&player));
            if !player.back() {
                pictures.pop();
                break;
            }
        }
        // Skip the time that passed after the last event.
        let pictures: Vec<String> = pictures.into_iter().skip(1).rev().collect();
        for expected in pictures {
            prop_assert!(player.step());
            prop_assert_eq!(dump_state(&player), expected);
        }
        Ok(())
    });
}

#[test]
fn the_state_does_not_depend_on_the_seek_path() {
    let moments = proptest::collection::vec(0..100u64, 1..6);
    check_runs((any::<u64>(), 1..2_000usize, moments), |(seed, steps, moments)| {
        let mut there = play_at_random(seed, steps);
        let end = there.now();
        for percent in moments {
            let at = Time(end.0 * percent / 100);
            there.seek(at);
            let mut here = Player::open(there.recording().clone()).unwrap();
            here.run_to(at);
            prop_assert_eq!(dump_state(&there), dump_state(&here));
        }
        there.seek(end);
        assert_replays_identically(there);
        Ok(())
    });
}

#[test]
fn statements_at_any_moment_replay_identically() {
    check_runs((any::<u64>(), 1..600usize, 0..300usize, 1..100usize), |(seed, steps, back, more)| {
        let mut player = play_at_random(seed, steps);
        for _ in 0..back {
            player.back();
        }
        let mut world = World::new(seed + 1);
        for _ in 0..more {
            step_at_random(&mut world, &mut player);
        }
        assert_replays_identically(player);
        Ok(())
    });
}

#[test]
fn a_recording_is_a_script() {
    check_runs((any::<u64>(), 1..800usize), |(seed, steps)| check_script_replay(play_at_random(seed, steps)));
}

/// Checks that the printed script produces the same events.
fn check_script_replay(mut player: Player) -> Result<(), TestCaseError> {
    player.run_to(player.now());
    let text = player.recording().to_script(player.now());
    prop_assert_eq!(Recording::from_script(&text), Ok((player.recording().clone(), player.now())));
    let script = Script::parse(&text).map_err(|e| TestCaseError::fail(e.explain(&text)))?;
    let mut log = Log::default();
    let report = run(&script, &mut log);
    prop_assert!(report.failures.is_empty(), "{text}\n{:?}", report.failures);
    prop_assert!(log.0 == player.events(), "{}", text);
    Ok(())
}

#[test]
fn a_handwritten_script_is_not_taken_for_a_recording() {
    let check = |text: &str, expected: ReadError| assert_eq!(Recording::from_script(text), Err(expected));
    check("cluster 3\nkill S1\n", ReadError::OnlyScript(2));
    check("at 2ms/0 kill S1\nat 1ms/0 start S1\n", ReadError::OnlyScript(2));
    let Err(ReadError::NoScript(why)) = Recording::from_script("PK\u{3}\u{4}") else { panic!("it is read") };
    assert!(why.starts_with("line 1: "), "{why}");
}

#[test]
fn switching_recordings_resumes_at_their_common_prefix() {
    let mut player = five_server_player();
    let recording = player.recording().clone();
    let whole = dump_state(&player);
    player.seek(Time(1_600_000));
    player.act(Statement::Kill(ServerId(4))).unwrap();
    player.run_to(Time(4_000_000));
    player.switch_recording(recording).unwrap();
    assert!(player.now() <= Time(1_600_000));
    player.seek(Time(3_000_000));
    assert_eq!(dump_state(&player), whole);
    let other = Recording { setup: Setup { seed: 9, ..Setup::default() }, ..Recording::default() };
    player.switch_recording(other.clone()).unwrap();
    assert_eq!((player.now(), player.recording()), (Time(0), &other));
    assert_replays_identically(player);
}

#[test]
fn seeking_works_in_small_steps_and_by_event() {
    let mut player = five_server_player();
    player.run_to(Time(20_000_000));
    let end = dump_state(&player);
    player.seek(Time(3_000_000));
    let (event, there) = (player.events().last().unwrap().id, dump_state(&player));
    let mut steps = 0;
    while !player.seek_towards(Time(20_000_000), 5) {
        steps += 1;
    }
    assert!(steps > 2 && dump_state(&player) == end);
    player.seek_event(event);
    player.run_to(Time(3_000_000));
    assert_eq!(dump_state(&player), there);
    let kept = player.events_between(Time(1_000_000), Time(1_200_000), 10_000).into_owned();
    player.seek(Time(19_000_000));
    assert_eq!(player.events_between(Time(1_000_000), Time(1_200_000), 10_000), kept);
    assert!(kept.len() > 20);
}

#[test]
fn old_events_are_replayed_exactly() {
    let mut player = five_server_player();
    player.run_to(Time(50_100_000));
    let (from, to) = (Time(49_900_000), player.now());
    let recalled = player.events_between(from, to, 10_000).into_owned();
    player.run_to(Time(160_000_000));
    for now in [49_000_000, 49_950_000, 50_000_000, 70_000_000] {
        player.seek(Time(now));
        assert_eq!(player.events_between(from, to, 10_000), recalled, "at {now} us");
        assert_eq!(*player.events_between(from, to, 10), recalled[..10], "at {now} us");
    }
}

#[test]
#[ignore = "plays ten minutes; `cargo xtask long-runs` runs it"]
fn the_memory_limit_drops_keyframes_but_seeking_still_works() {
    static BYTES_IN_USE: AtomicUsize = AtomicUsize::new(2);
    let mut player = five_server_player();
    player.run_to(Time(300_000_000));
    player.set_memory_limit(Bound { taken: || BYTES_IN_USE.load(Relaxed), most: 1 });
    for (taken, until) in [(2, 303_000_000), (3, 306_000_000), (4, 309_000_000)] {
        assert!(!player.exceeds_memory_limit());
        let copies = player.keyframe_count();
        BYTES_IN_USE.store(taken, Relaxed);
        player.run_to(Time(until));
        assert!(player.keyframe_count() < copies, "{taken}");
    }
    assert!(player.exceeds_memory_limit());
    let copies = player.keyframe_count();
    BYTES_IN_USE.store(5, Relaxed);
    player.run_to(Time(400_000_000));
    assert!(player.keyframe_count() >= copies, "no more room is made, however much is taken");
    player.seek(Time(0));
    assert_eq!(player.now(), Time(0));
    player.seek(Time(150_000_000));
    assert_replays_identically(player);
}

#[test]
fn keyframes_are_thinned_once_before_the_memory_limit_is_reached() {
    static BYTES_IN_USE: AtomicUsize = AtomicUsize::new(0);
    let mut player = five_server_player();
    player.set_memory_limit(Bound { taken: || BYTES_IN_USE.load(Relaxed), most: 100 });
    player.run_to(Time(300_000_000));
    for (taken, drops) in [(80, false), (90, true), (99, false)] {
        let copies = player.keyframe_count();
        BYTES_IN_USE.store(taken, Relaxed);
        player.run_to(player.now() + raftarium::raft::Micros(3_000_000));
        assert_eq!(player.keyframe_count() + 2 < copies, drops, "{taken}");
    }
}

#[test]
fn turning_points_cover_the_whole_run() {
    let mut player = five_server_player();
    let turns = player.timeline().turns.clone();
    assert!(turns.iter().any(|turn| matches!(turn.kind, Kind::Election(_))));
    assert!(turns.iter().any(|turn| turn.kind == Kind::Crash && turn.at == Time(700_000)));
    player.seek(Time(800_000));
    assert_eq!(player.timeline().turns, turns);
    let last = player.events().last().unwrap().id;
    let (before, after) =
        (player.timeline().turns_before(last).next(), player.timeline().turns_after(last).next());
    assert!(before.unwrap().at <= Time(800_000) && after.unwrap().at > Time(800_000));
    player.act(Statement::Kill(ServerId(3))).unwrap();
    assert_eq!(player.timeline().turns.last().map(|turn| turn.at), Some(Time(800_000)));
}

#[test]
#[ignore = "plays 70,000 events; `cargo xtask long-runs` runs it"]
fn a_long_run_is_bounded_and_goes_back_to_its_beginning() {
    let mut player = five_server_player();
    let early = (player.now(), dump_state(&player));
    for _ in 0..70_000 {
        player.step();
    }
    assert!(player.events().len() <= 60_000);
    player.seek(early.0);
    assert_eq!(dump_state(&player), early.1);
    assert!(player.back());
}
