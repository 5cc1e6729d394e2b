//! Tests that the search finds counterexamples and that their scripts pass.

use raftarium::check::Invariant;
use raftarium::raft::Time;
use raftarium::raft::rules::Rule;
use raftarium::script::run::NoObserver;
use raftarium::script::{Script, run};
use raftarium_analysis::search::every::scope::Scope;
use raftarium_analysis::search::every::{Counterexample, Exploration};
use raftarium_analysis::search::{Job, Search, ShrunkCounterexample, Task};
use raftarium_sim::recording::{Player, Recording};

use crate::long_runs::{is_long_run, sized};

/// Returns a small search task for a rule.
fn task(rule: &str) -> Task {
    let rule = Rule::named(rule).unwrap();
    Task {
        rule: Some(rule),
        kept: false,
        target: rule.info().breaks.and_then(Invariant::named),
        servers: None,
        actions: 40,
        budget: 30_000,
        seed: 5,
    }
}

/// Returns the first counterexample of at most `events` events.
fn first_counterexample(task: Task, events: usize) -> Option<ShrunkCounterexample> {
    let mut search = Search::new(task);
    while search.step() {
        if let Some(found) = search.found().filter(|found| found.length.events <= events) {
            return Some(found);
        }
    }
    None
}

/// Checks that a run of at most twice the minimum length is found and that its script passes. The seeds were chosen
/// for speed.
fn check(rule: &str, min: usize, seed: u64) {
    let found =
        first_counterexample(Task { seed, ..task(rule) }, 2 * min).unwrap_or_else(|| panic!("{rule} stands"));
    assert!(found.script().starts_with(&format!("# Modified Raft without {rule}: ")), "{}", found.script());
    let script =
        Script::parse(&found.script()).unwrap_or_else(|unreadable| panic!("{}", unreadable.explain(rule)));
    let report = run(&script, &mut NoObserver);
    assert!(report.is_fine() && report.passed == 2, "{rule}: {:?}\n{}", report.failures, found.script());
}

#[test]
fn counterexamples_are_at_most_twice_the_minimum_length() {
    check("majority-elects", 2, 13);
    if is_long_run() {
        check("one-vote-a-term", 4, 17);
        check("vote-for-fresh-log", 6, 17);
        check("commit-own-term", 14, 13);
        check("change-after-own-commit", 12, 5);
    }
}

/// Both need a snapshot that later entries overtake. The seed and the budget are the page's.
#[test]
#[ignore = "needs thousands of runs; `cargo xtask long-runs` runs it"]
fn the_rules_about_late_snapshots_are_broken_too() {
    for rule in ["keep-log-behind-snapshot", "ignore-old-snapshot"] {
        let found = first_counterexample(Task { seed: 1, budget: 20_000, ..task(rule) }, 40);
        let script = Script::parse(&found.unwrap_or_else(|| panic!("{rule} stands")).script()).unwrap();
        assert!(run(&script, &mut NoObserver).is_fine(), "{rule}");
    }
}

/// As a recording, a counterexample takes time and ends with the same violation.
#[test]
fn a_counterexample_replays_as_a_recording() {
    let searches = [("majority-elects", 13), ("vote-for-fresh-log", 4), ("session-once", 13)];
    for (rule, seed) in searches.into_iter().take(sized(1, searches.len())) {
        let found =
            first_counterexample(Task { seed, ..task(rule) }, 40).unwrap_or_else(|| panic!("{rule} stands"));
        let text = found.recording();
        let (recording, end) = Recording::from_script(&text).unwrap_or_else(|why| panic!("{why:?}\n{text}"));
        assert!(end > Time(0), "{rule}: all of it happens at one moment\n{text}");
        let mut player = Player::open(recording).unwrap();
        player.seek(end);
        let broken: Vec<Invariant> =
            player.checked().witness.violations().iter().map(|violation| violation.invariant).collect();
        assert!(broken.contains(&found.invariant()), "{rule} breaks {broken:?}\n{text}");
        player.seek(Time(end.0 - 1));
        let target = found.invariant();
        let earlier =
            player.checked().witness.violations().iter().find(|violation| violation.invariant == target);
        assert!(earlier.is_none(), "{rule}: it is not the last deed\n{text}");
    }
}

#[test]
fn nothing_is_found_with_all_rules_on() {
    for rule in ["one-vote-a-term", "commit-own-term", "lease-within-timeout", "new-disk-new-server"] {
        let found =
            first_counterexample(Task { kept: true, target: None, budget: sized(20, 400), ..task(rule) }, 40);
        assert!(found.is_none(), "{}", found.unwrap().script());
    }
}

#[test]
fn the_search_is_deterministic() {
    let (budget, rule) = sized((100, "majority-elects"), (600, "one-vote-a-term"));
    let mut one = Search::new(Task { budget, ..task(rule) });
    while one.step() {}
    // Run each step's jobs out of order, as parallel execution would.
    let mut other = Search::new(Task { budget, ..task(rule) });
    loop {
        let jobs = other.jobs();
        if jobs.is_empty() {
            break;
        }
        let mut outcomes: Vec<_> = jobs.iter().rev().map(Job::work).collect();
        outcomes.reverse();
        other.record_outcomes(outcomes);
    }
    assert_eq!(one.found().unwrap().script(), other.found().unwrap().script());
    assert_eq!(one.runs(), other.runs());
}

#[test]
fn a_search_respects_its_limits() {
    let budget = sized(20, 100);
    let mut search = Search::new(Task { budget, servers: Some(5), ..task("persist-vote") });
    while search.step() {}
    assert_eq!(search.runs(), budget);
    let found =
        first_counterexample(Task { actions: 4, ..task(sized("majority-elects", "one-vote-a-term")) }, 40)
            .unwrap();
    assert!(found.length.events <= 4);
    if is_long_run() {
        let found = first_counterexample(Task { servers: Some(5), ..task("majority-elects") }, 40).unwrap();
        assert_eq!(found.setup.servers, 5);
    }
}

/// Explores to the end, and gives the shortest run that breaks an invariant.
fn explore(scope: Scope) -> Option<Counterexample> {
    let mut exploration = Exploration::new(scope).unwrap();
    while exploration.step() {}
    exploration.counterexample()
}

#[test]
fn no_run_of_a_small_world_breaks_an_invariant() {
    let full = Scope::default();
    assert_eq!(explore(Scope { actions: sized(full.actions - 2, full.actions), ..full }), None);
}
