//! Tests that the linearizability checker keeps up with many concurrent clients.

use std::sync::Arc;

use raftarium::check::Verdict;
use raftarium::check::history::{History, Moment, Step};
use raftarium::raft::Time;
use raftarium_sim::sim::event::Outcome;
use raftarium_sim::sim::settings::Reads;
use raftarium_sim::sim::statement::{Operation, ReadMode};
use raftarium_sim::store::{Command, Response};

use crate::long_runs::sized;

/// Checks twenty clients that continuously increment a counter. `corrupt` may alter their answers.
fn check_concurrent_increments(line: &str, corrupt: impl Fn(i64) -> i64) -> (Verdict, Vec<String>) {
    let words: Vec<_> = line.split(' ').map(Into::into).collect();
    let command = Command::parse(&words).unwrap();
    let operation = Arc::new(Operation { command, at: None, how: ReadMode::AsSet, revision: None });
    let (mut history, mut broken) = (History::new(&[]), Vec::new());
    let mut record = |step| broken.extend(history.take(Moment { at: Time(0), step }));
    let begins = |client, nth| Step::Begins {
        call: (client as u32, nth),
        operation: operation.clone(),
        reads: Reads::Index,
    };
    let (mut count, mut calls) = (0, [(0u64, None::<i64>); 20]);
    (0..20).for_each(|client| record(begins(client, 0)));
    let mut chance = 12_345u64;
    for _ in 0..sized(460, 680) {
        chance = chance.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let client = (chance >> 33) as usize % 20;
        let (nth, answer) = &mut calls[client];
        let Some(counted) = answer.take() else {
            count += 1;
            *answer = Some(count);
            continue;
        };
        let outcome = Outcome::Answered(Response::Count(corrupt(counted)));
        record(Step::Ends { call: (client as u32, *nth), outcome });
        *nth += 1;
        record(begins(client, *nth));
    }
    (history.verdict_now(), broken.iter().map(ToString::to_string).collect())
}

#[test]
fn twenty_concurrent_clients_get_a_verdict() {
    for line in ["INCR n", "APPEND x 1"].into_iter().take(sized(1, 2)) {
        assert_eq!(check_concurrent_increments(line, |answer| answer), (Verdict::Linearizable, vec![]));
    }
    // Two increments get the same answer.
    let (verdict, _) =
        check_concurrent_increments("INCR n", |answer| if answer == 200 { 170 } else { answer });
    assert_eq!(verdict, Verdict::NotLinearizable);
}
