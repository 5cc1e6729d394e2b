//! Tests `raftarium fuzz`: correct Raft passes, and faults are found and can be replayed.

use crate::invocation::{raftarium, text};
use crate::long_runs::{is_long_run, sized};

/// Runs `raftarium fuzz`, and returns its report and exit status.
fn fuzz(arguments: &str) -> (String, Option<i32>) {
    let output = raftarium(&[&["fuzz"], &arguments.split(' ').collect::<Vec<_>>()[..]].concat(), "");
    (text(&output.stdout) + &text(&output.stderr), output.status.code())
}

/// Reads a count from a report.
fn count(report: &str, name: &str) -> u64 {
    let line = report.lines().find_map(|line| line.strip_prefix(&format!("  {name} ")));
    line.map_or(0, |count| count.trim().parse().unwrap())
}

#[test]
fn fuzzing_finds_no_fault_and_exercises_everything() {
    let seeds = sized(8, 300);
    let (report, status) = fuzz(&format!("--seeds 0..{seeds}"));
    assert_eq!(status, Some(0), "{report}");
    assert!(report.starts_with(&format!("{seeds} seeds, ")), "{report}");
    let (made, not_promised) = (count(&report, "made"), count(&report, "not promised"));
    assert_eq!(made + not_promised, seeds);
    assert!(made > 2 * not_promised, "{report}");
    if is_long_run() {
        check_coverage(&report);
    }
}

/// Checks that every fault, change and setting came up, and that every rule decided something.
fn check_coverage(report: &str) {
    let faults =
        "kill start wipe pause resume clock partition heal hold release drop deliver duplicate timeout";
    let changes = "transfer add promote remove reconfigure snapshot sync beat settle write";
    let settings = "prevote=on stickiness=on checkquorum=on early-send=on noop=off membership=joint \
                    changes=careful changes=book \
                    reads=index reads=lease reads=log clock-drift snapshot-every snapshot-chunk pipelining";
    let names = [faults, changes, settings].into_iter().flat_map(|names| names.split_whitespace());
    let more = [
        "cut, one way",
        "cut, both ways",
        "add a learner",
        "slow link",
        "read by index",
        "read by lease",
        "read through the log",
        "read by a follower",
        "read local",
        "message lost by chance",
        "message duplicated",
        "crash in the midst of a write",
    ];
    for name in names.chain(more) {
        assert!(count(report, name) > 0, "{name} never came up:\n{report}");
    }
    let (_, rules) = report.split_once("rules that decided").unwrap();
    for line in rules.lines() {
        assert!(!line.ends_with(" 0"), "{line} decided nothing");
    }
}

/// Breaks a rule and replays the script that is printed.
fn check(rule: &str, seeds: &str, found: &str, shown: &str) {
    let (report, status) = fuzz(&format!("--seeds {seeds} --events 1000 --break {rule}"));
    assert_eq!(status, Some(1), "{rule}: {report}");
    assert!(report.starts_with("# seed "), "{report}");
    let first = report.lines().next().unwrap();
    assert!(first.contains(found) && first.contains(&format!("Modified Raft without {rule}")), "{first}");
    let script: Vec<&str> = report.lines().take_while(|line| !line.is_empty()).collect();
    let replayed = raftarium(&["run", "-"], &(script.join("\n") + "\n"));
    assert_eq!(replayed.status.code(), Some(1), "{rule}");
    let replayed = text(&replayed.stdout);
    assert!(replayed.contains(shown), "{rule}: {first}\n{replayed}");
}

#[test]
fn a_safety_violation_is_found_and_its_script_reproduces_it() {
    check("one-vote-a-term", "0..30", "monotonic", "monotonic is broken");
    if is_long_run() {
        check("session-once", "0..30", "linearizability", "linearizability is broken");
        check("vote-for-fresh-log", "0..30", "leader-completeness", "leader-completeness is broken");
        check("delete-the-whole-tail", "100..200", "log-matching", "log-matching is broken");
    }
}

#[test]
fn a_liveness_failure_is_found_and_its_script_reproduces_it() {
    check("random-timeout", sized("4..5", "0..60"), "stuck: no leader", "1 failed");
    if is_long_run() {
        check("candidate-yields", "0..60", "stuck", "1 failed");
    }
}

#[test]
fn the_report_names_disabled_rules() {
    let (report, _) = fuzz("--seeds 0..2 --events 50 --break pre-vote");
    let counts = report.lines().find(|line| line.contains(" seeds, ")).unwrap();
    assert!(counts.ends_with("(Modified Raft without pre-vote)"), "{counts}");
    assert!(!fuzz("--seeds 0..2 --events 50").0.contains("Modified"));
}

#[test]
fn settings_can_be_chosen() {
    let (report, status) = fuzz("--seeds 0..20 --events 100 --settings prevote=on");
    assert_eq!((status, count(&report, "prevote=on")), (Some(0), 20), "{report}");
}

#[test]
fn shards_add_up_to_all_seeds() {
    let worlds = |shard: &str| {
        let (report, status) = fuzz(&format!("--seeds 5..15 --events 50 --shard {shard}"));
        assert_eq!(status, Some(0));
        report.split(' ').next().unwrap().parse::<u64>().unwrap()
    };
    assert_eq!([worlds("1/3"), worlds("2/3"), worlds("3/3"), worlds("11/11")], [4, 3, 3, 0]);
}

#[test]
fn bad_arguments_are_explained() {
    let check = |arguments: &str, why: &str| {
        let (report, status) = fuzz(arguments);
        assert_eq!(status, Some(2), "{arguments}");
        assert!(report.contains(why), "{arguments}: {report}");
    };
    check("--seeds 7", "expected A..B with A below B, such as 0..1000");
    check("--seeds 9..3", "expected A..B with A below B");
    check("--seeds 0..9 --events 0", "0 is not in 1..=10000000");
    check("--seeds 0..9 --shard 4/3", "expected i/n with i from 1 to n, such as 1/8");
    check("--seeds 0..9 --settings prevot=on", "did you mean prevote?");
    check("--seeds 0..9 --settings prevote=of", "off");
    check("--seeds 0..9 --settings reads=lease", "`reads=lease` is safe only with `stickiness=on`");
    check("--seeds 0..9 --break one-vote-a-ter", "did you mean one-vote-a-term?");
    check("--seeds 0..9 --break adopt-higher-term", "cannot be switched off");
}

#[test]
#[ignore = "needs 16,000 runs; `cargo xtask long-runs` runs it"]
fn unrestricted_fuzzing_covers_the_whole_language() {
    // The rarest rule, `keep-log-behind-snapshot`, decides about once in 4,000 runs.
    let (report, status) = fuzz("--anything --seeds 0..16000 --events 1000 --keep-going --coverage");
    assert_eq!(status, Some(0), "{report}");
    assert!(report.contains("everything that is possible was exercised"), "{report}");
}

#[test]
fn coverage_gaps_fail_only_with_the_coverage_flag() {
    let (report, status) = fuzz("--seeds 0..2 --events 50 --coverage");
    assert!(report.contains("never exercised: ") && report.contains("\n  break\n"), "{report}");
    assert_eq!(status, Some(1));
    assert_eq!(fuzz("--seeds 0..2 --events 50").1, Some(0));
}

#[test]
fn unrestricted_fuzzing_finds_no_fault() {
    let (report, status) = fuzz(&format!("--anything --seeds 0..{} --events 1000", sized(6, 300)));
    assert_eq!(status, Some(0), "{report}");
}
