//! A random visitor who uses the whole page: every activity, surface and lock, with late and failed replies, Back and reloads.
//!
//! Only four modules know the model and its messages. `controls` lists what the visitor can press, `session` carries out a
//! step, with `replies` for what comes from outside, and `observation` says what the visitor can see. All other modules speak
//! of steps and observations.
//!
//! `RAFTARIUM_VISITS=100..200` chooses other seeds. `RAFTARIUM_VISIT=FILE` replays the steps in a file instead.

mod choice;
mod controls;
mod coverage;
mod invariants;
mod known_failures;
mod observation;
mod permissions;
mod replies;
mod session;
mod shrink;
mod step;
mod visit;

use std::collections::BTreeSet;
use std::ops::Range;
use std::{env, fs};

use crate::long_runs::{is_long_run, sized};
use choice::Chooser;
use coverage::Coverage;
use step::Step;
use visit::Visit;

const STEPS_PER_VISIT: usize = 30;

fn choose_seeds() -> Range<u64> {
    let Ok(seeds) = env::var("RAFTARIUM_VISITS") else { return 0..sized(25, 300) };
    let (first, end) = seeds.split_once("..").expect("RAFTARIUM_VISITS is a range, such as 100..200");
    first.parse().unwrap()..end.parse().unwrap()
}

fn visit_at_random(seed: u64, coverage: &mut Coverage) -> Visit {
    let mut chooser = Chooser::new(seed);
    let mut visit = Visit::new(None);
    for step in chooser.choose_beginning() {
        visit.take(&step);
    }
    while visit.steps.len() < STEPS_PER_VISIT && !visit.has_panicked {
        let step = chooser.choose_step(&visit.session);
        let before = visit.observation.clone();
        if let Some(action) = visit.take(&step) {
            coverage.count(&before, action);
        }
    }
    visit.finish();
    visit
}

/// Prints what the page shows after each step of a file, and fails if an invariant breaks.
fn replay_file(path: &str) {
    let mut visit = Visit::new(None);
    for step in Step::parse_all(&fs::read_to_string(path).unwrap()) {
        assert!(visit.take(&step).is_some() || visit.has_panicked, "`{step}` isn't offered");
        println!("> {step}\n{}\n", visit.observation);
    }
    visit.finish();
    assert!(visit.faults.is_empty(), "{:#?}", visit.faults);
}

#[test]
fn random_visits_keep_the_invariants() {
    if let Ok(path) = env::var("RAFTARIUM_VISIT") {
        return replay_file(&path);
    }
    let mut reported: BTreeSet<String> =
        known_failures::list().into_iter().map(|known| known.title).collect();
    let mut coverage = Coverage::default();
    let mut failures = 0;
    for seed in choose_seeds() {
        let visit = visit_at_random(seed, &mut coverage);
        for (length, fault) in &visit.faults {
            if reported.insert(fault.title()) {
                let (steps, fault) = shrink::shrink(&visit.steps[..*length], fault);
                println!("Seed {seed}: {}\n{}\n", fault.details, known_failures::write(&fault, &steps));
                failures += 1;
            }
        }
    }
    println!("{coverage}");
    assert_eq!(failures, 0, "the steps of each new fault are printed above");
    let gaps = coverage.list_gaps();
    assert!(gaps.is_empty() || !is_long_run(), "no visit has reached {gaps:?}");
}

#[test]
fn every_known_failure_still_fails() {
    let mut mended = Vec::new();
    for known in known_failures::list() {
        if visit::reproduce(&known.steps, &known.title).is_none() {
            mended.push(known.title);
        }
    }
    assert!(mended.is_empty(), "these no longer fail, so delete them from known_failures.txt: {mended:#?}");
}

#[test]
fn a_seed_always_gives_the_same_visit() {
    let play = || {
        let visit = visit_at_random(1, &mut Coverage::default());
        (visit.steps, visit.observation.to_string())
    };
    assert_eq!(play(), play());
}
