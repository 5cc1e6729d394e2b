use super::*;
use crate::raft::{Index, Term};
use crate::sim::statement::{Given, GivenEntries};
use crate::world::World;

/// Plays a random run for this number of events, or until the first violation.
fn run(seed: u64, events: usize) -> (CheckedCluster, Vec<String>) {
    run_with(seed, events, |_, _| ())
}

/// Like `run`, and calls `each` with the event count before every step.
fn run_with(
    seed: u64,
    events: usize,
    each: impl Fn(&mut CheckedCluster, usize),
) -> (CheckedCluster, Vec<String>) {
    let mut world = World::new(seed);
    let mut watched = CheckedCluster::new(&world.setup).unwrap();
    let mut transcript = vec![format!("{:?}", world.setup)];
    let mut count = 0;
    while count < events && watched.witness.violations().is_empty() {
        count += 1;
        each(&mut watched, count);
        let Some(statement) = world.statement(&watched.cluster) else {
            watched.step();
            continue;
        };
        let at = format!("at {}us/{} {statement:?}", watched.cluster.now.0, watched.cluster.events_now());
        if let Ok(done) = watched.act(&statement) {
            transcript.push(at);
            count += done.len();
        }
    }
    (watched, transcript)
}

#[test]
fn sharing_memory_does_not_change_a_run() {
    for seed in 0..15 {
        let (apart, _) = run(seed, 2_000);
        let share = |watched: &mut CheckedCluster, count: usize| {
            if count.is_multiple_of(50) {
                watched.share_memory();
            }
        };
        let (shared, transcript) = run_with(seed, 2_000, share);
        let same = format!("{apart:?}") == format!("{shared:?}");
        assert!(same, "seed {seed}:\n{}", transcript.join("\n"));
    }
}

/// Returns the verdict on a setup, given the entry terms and the commit index of S1, S2 and S3.
fn setup_verdict(servers: [(&[u64], u64); 3]) -> String {
    let given = |(place, (log, commit)): (usize, (&[u64], u64))| Given {
        server: ServerId(1 + place as u16),
        term: Some(Term(9)),
        vote: None,
        snapshot: None,
        log: log.iter().map(|term| GivenEntries { term: Term(*term), command: None, times: 1 }).collect(),
        commit: Some(Index(commit)),
    };
    let setup = Setup { given: servers.into_iter().enumerate().map(given).collect(), ..Setup::default() };
    CheckedCluster::new(&setup).map_or_else(|refused| refused.to_string(), |_| "fine".into())
}

#[test]
fn a_setup_that_breaks_an_invariant_is_refused() {
    assert_eq!(setup_verdict([(&[1, 1, 2], 2), (&[1, 1], 0), (&[1, 3], 0)]), "fine");
    assert_eq!(
        setup_verdict([(&[1, 1, 2], 2), (&[1], 0), (&[1, 3], 0)]),
        "the given state breaks committed-stays: S1 committed entry 2 of term 1, which no majority has on disk"
    );
    assert_eq!(
        setup_verdict([(&[1, 2], 0), (&[2, 2], 0), (&[], 0)]),
        "the given state breaks log-matching: S1 and S2 have an entry 2 of term 2, and their logs differ before it, at index 1"
    );
    assert_eq!(
        setup_verdict([(&[1, 2], 2), (&[1, 2], 2), (&[1, 3], 2)]),
        "the given state breaks state-machine-safety: S1 applied an entry of term 2 at index 2, but S3 applied one of term 3"
    );
}
