//! Tests that the checker's work stays in proportion to a run, and that it vouches for nothing that it hasn't decided.

use std::sync::Arc;

use super::history::{History, Moment, Step};
use super::{Invariant, Verdict};
use crate::fixture;
use crate::raft::Time;
use crate::script::{Line, Session, parse_line};
use crate::sim::event::Outcome;
use crate::store::{Response, work};

/// Runs lines on five servers that have a leader.
fn run(lines: impl IntoIterator<Item = String>) -> Session {
    let mut session = Session::default();
    (session.setup.servers, session.setup.seed) = (5, 2);
    session.begin();
    for text in std::iter::once("run until leader".into()).chain(lines) {
        session.run_line(&parse_line(&text).unwrap().unwrap(), &mut |_, _| {});
    }
    session
}

/// Returns the lines that start nine clients on one key. Unless they start together, they write different values.
fn load_nine_clients(gap: &str) -> impl Iterator<Item = String> {
    (1..=9).flat_map(move |client| [format!("load c{client} keys=1"), format!("run {gap}")])
}

#[test]
fn nine_clients_on_one_key_cost_few_steps_for_each_call() {
    for (gap, max_work) in [("0ms", 30), ("100ms", 300)] {
        let session = run(load_nine_clients(gap).chain(["random-faults".into(), "run 20s".into()]));
        let mut history = History::new(&[]);
        let mut calls = 0;
        let work = work::of(|| {
            for moment in session.scene().witness.history().moments() {
                calls += u64::from(matches!(moment.step, Step::Ends { .. }));
                history.take(moment.clone());
                assert_eq!(history.verdict_after(0), Verdict::Linearizable, "{gap}, at {:?}", moment.at);
            }
        });
        assert!(calls > 500 && work < max_work * calls, "{gap}: {work} for {calls} calls");
    }
}

#[test]
fn a_stale_read_among_nine_clients_is_found_at_its_answer() {
    let session = run(load_nine_clients("100ms").chain(["run 2s".into()]));
    let moments = Vec::from_iter(session.scene().witness.history().moments().cloned());
    let is_read =
        |it: &Moment| matches!(it.step, Step::Ends { outcome: Outcome::Answered(Response::Value(_)), .. });
    let last = moments.iter().rposition(is_read).unwrap();
    let mut history = History::new(&[]);
    assert!(moments[..last].iter().all(|moment| history.take(moment.clone()).is_none()));
    let Step::Ends { call, .. } = moments[last].step else { unreachable!() };
    let outcome = Outcome::Answered(Response::Nil);
    assert!(history.take(Moment { at: Time(0), step: Step::Ends { call, outcome } }).is_some());
}

#[test]
fn an_undecided_history_meets_no_condition_about_linearizability() {
    // Only one of half a million subsets of the other increments explains the answer of c20.
    let mut lines = Vec::from(["transfer S1", "run 1s", "set timers=off"].map(String::from));
    lines.extend((1..=20).map(|client| format!("c{client}: INCR x {} @S1", 1 << client)));
    lines.extend([1, 2, 3, 20].map(|client| format!("deliver c{client} -> S1")));
    lines.push("settle S1 S2 S3 c20".into());
    let session = run(lines);
    let scene = session.scene();
    assert_eq!(scene.witness.history().verdict_now(), Verdict::NotDecided);
    let passes = |text: &str| {
        let Ok(Some(Line::Expect(condition))) = parse_line(&format!("expect {text}")) else {
            panic!("{text}")
        };
        [scene.check(&condition).is_ok(), scene.holds(&condition)]
    };
    for claim in ["linearizable", "safe", "violated linearizability"] {
        assert_eq!([passes(claim), passes(&format!("not {claim}"))], [[false; 2]; 2], "{claim}");
    }
    assert_eq!(passes("not violated log-matching"), [true; 2]);
}

#[test]
fn keyframes_and_frames_copy_no_violations() {
    let lines = ["set reads=local", "partition S5", "run 1s", "load c1 keys=20 rate=100/s mix=set", "run 4s"];
    let mut player = fixture::play_lines(5, lines);
    for key in 1..=20 {
        fixture::run_line(&mut player, &format!("c3: GET k{key} @S5"));
        fixture::run_line(&mut player, "run 100ms");
    }
    let witness = &player.checked().witness;
    assert!(witness.violated(Invariant::Linearizability) && !witness.violated(Invariant::LogMatching));
    assert!(Arc::ptr_eq(&player.frame().violations, &witness.share_violations()));
    let mut copy = witness.clone();
    copy.pack();
    assert_eq!(copy.violations(), []);

    let all = witness.violations().to_vec();
    assert!(all.len() > 5, "{} violations", all.len());
    player.seek(all[4].at);
    assert_eq!(player.checked().witness.violations(), &all[..5]);
}
