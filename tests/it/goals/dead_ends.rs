//! Checks the sentences that tell a learner what is missing, or why the goal can no longer be reached.

use raftarium_course::lesson::describe::describe;

use super::{each_exercise, parse_run};

/// A task, a run, and why it is too late after that run. An empty reason means that the goal is still within reach.
const DEAD_ENDS: &[(&str, &str, &str)] = &[
    (
        "04-heartbeats: S1 role=follower term>=2",
        "wipe S1",
        "this task needs S1, but S1 has lost its disk and can't come back",
    ),
    (
        "leave-one-behind",
        "cut S2 -> S1; cut S3 -> S1; SET x 1; run 100ms",
        "S3 already has the command SET x 1 (entry 2), and its log had to end before that",
    ),
    ("lose-an-uncommitted-write", "timeout S2; timeout S2; settle", ""),
    ("lose-an-uncommitted-write", "timeout S2; settle; timeout S3; settle", ""),
    (
        "lose-an-uncommitted-write",
        "timeout S2; settle; timeout c1; settle",
        "the write SET x 1 has happened, and that can't be undone",
    ),
    (
        "make-logs-differ",
        "kill S1",
        "S1 needs entry 2 from term 1, but no log has such an entry, and nobody can lead that term any more",
    ),
    (
        "stop-the-service",
        "kill S1; kill S2; kill S3; kill S4; kill S5; SET x 2",
        "one server must keep running, but all of them have crashed",
    ),
    (
        "stop-the-service",
        "kill S2; kill S3; kill S4; kill S5",
        "S1 still leads, and you can't crash it any more, because one server must keep running",
    ),
    ("stop-the-service", "kill S2; kill S3; kill S4", ""),
    ("stop-the-service", "kill S1; kill S2; kill S3; kill S4", ""),
    ("outlive-two", "kill S1; kill S2; kill S3; kill S4; kill S5", ""),
    (
        "unknown-and-impossible",
        "SET x 1; run 200ms",
        "S1 has the command SET x 1 (entry 2) in its log for good, and that write has got its OK",
    ),
    (
        "unknown-and-impossible",
        "cut S1 -> c1; SET x 1 @S1; run 600ms",
        "S1 has the command SET x 1 (entry 2) in its log for good, and that write has happened",
    ),
    (
        "unknown-and-impossible",
        "partition S1 | S2 S3; SET x 1; run 2s",
        "S1 has the command SET x 1 (entry 2) in its log for good, and that write has got its OK",
    ),
    (
        "unknown-and-impossible",
        "partition S1 | S2 S3; c2: SET y 1 @S1; run 100ms",
        "S1 has the command SET y 1 (entry 2) in its log for good, and the goal is that a write of c1 has been given \
         up, can no longer happen and is entry 2 in S1's log",
    ),
    (
        "unknown-and-impossible",
        "kill S1",
        "S1 needs entry 2 from term 1, but no log has such an entry, and nobody can lead that term any more",
    ),
    ("unknown-and-impossible", "partition S1 | S2 S3; run 1s", ""),
];

#[test]
fn a_dead_end_names_its_cause() {
    let mut tried = 0;
    each_exercise(|exercise| {
        for (name, run, reason) in DEAD_ENDS.iter().filter(|(name, ..)| *name == exercise.name) {
            let mut attempt = exercise.start.clone();
            parse_run(run).iter().for_each(|line| attempt.play(line));
            let found = exercise.assignment.why_too_late(&attempt.checked, 0);
            assert_eq!(found.unwrap_or_default(), *reason, "{name}: {run}");
            tried += 1;
        }
    });
    assert_eq!(tried, DEAD_ENDS.len());
}

#[test]
fn no_goal_is_worded_as_the_denial_of_a_clause() {
    each_exercise(|exercise| {
        for goal in exercise.assignment.goals {
            let words = describe(&goal.condition);
            assert!(!words.starts_with("it is not true"), "{}: {words}", exercise.name);
        }
    });
}
