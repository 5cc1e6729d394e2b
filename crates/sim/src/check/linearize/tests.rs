use std::cell::Cell;
use std::collections::BTreeMap;

use rand_core::Rng;

use super::slices::{MAX_SLICE_STEPS, STEPS_PER_CALL};
use super::*;
use crate::check::recorded::{Call, Calls, order};

thread_local!(static STEPS: Cell<u64> = const { Cell::new(0) });

/// A number that counts in [`STEPS`] how often the checker runs a call on it.
#[derive(Clone, Debug)]
struct Number;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Operation {
    Get,
    Set(u32),
    Increment,
}

impl Model for Number {
    type State = u32;
    type Call = Operation;
    type Answer = u32;

    fn step(state: &mut u32, call: &Operation) -> u32 {
        STEPS.set(STEPS.get() + 1);
        match call {
            Operation::Get => {}
            Operation::Set(value) => *state = *value,
            Operation::Increment => *state += 1,
        }
        *state
    }

    fn reads_only(call: &Operation) -> bool {
        *call == Operation::Get
    }

    fn by_itself(_: &u32) -> impl Iterator<Item = u32> {
        std::iter::empty()
    }
}

/// Has only the required methods, so that the search runs without its shortcuts.
impl Lookahead for Number {
    type Sight = f32;

    fn sight<'a>(_: &Operation, _: &'a u32) -> Option<&'a f32> {
        None
    }

    fn is_in_sight(_: &u32, _: &f32, _: bool) -> bool {
        true
    }

    fn leads_to(_: &Operation, _: &f32, _: bool) -> bool {
        true
    }

    fn grows(_: &Operation) -> bool {
        true
    }

    fn changed_nothing(call: &Operation, _: &u32) -> bool {
        Number::reads_only(call)
    }
}

/// Begins all calls, then answers them. One without an answer is lost.
fn run_together(line: &mut Line<Number>, round: u64, calls: &[(Operation, Option<u32>)]) {
    (0..).zip(calls).for_each(|(client, (call, _))| line.begin((client, round), Arc::new(*call)));
    for (client, (_, answer)) in (0..).zip(calls) {
        match answer {
            Some(answer) => line.answer((client, round), answer),
            None => line.lose((client, round)),
        }
    }
}

#[test]
fn the_verdict_after_each_answer_does_not_depend_on_the_budget() {
    let mut verdicts = BTreeMap::new();
    for seed in 0..600 {
        let mut random = rand_pcg::Pcg32::new(seed, 1);
        let mut below = |limit| random.next_u32() % limit;
        let mut lines = [1, 6, 100_000].map(|budget| Line::<Number>::new(0, budget));
        let (mut history, mut state) = (Calls::<Number> { state: 0, calls: Vec::new() }, 0);
        for round in 0..6 {
            let mut calls = Vec::new();
            for _ in 0..=below(3) {
                let call =
                    [Operation::Get, Operation::Increment, Operation::Set(below(3))][below(3) as usize];
                let answer = Number::step(&mut state, &call) + u32::from(below(15) == 0);
                // The call that takes effect first is answered last.
                calls.insert(0, (call, (calls.is_empty() || below(3) > 0).then_some(answer)));
            }
            history.calls.extend((20 * round as usize..).zip(&calls).map(|(begins, (call, answer))| Call {
                begins,
                deed: Arc::new(*call),
                end: answer.map(|answer| (begins + 10, answer)),
            }));
            let expected = order(&history, &mut 1_000_000);
            *verdicts.entry(expected).or_insert(0) += 1;
            for line in &mut lines {
                run_together(line, round, &calls);
                assert_eq!(line.verdict(), expected, "seed {seed}, round {round}, budget {}", line.budget);
            }
        }
    }
    assert!(verdicts[&Verdict::Linearizable] > 500 && verdicts[&Verdict::NotLinearizable] > 500);
}

/// Returns a line whose worlds have given up.
fn line_that_is_behind() -> Line<Number> {
    let mut line = Line::<Number>::new(0, 1);
    run_together(&mut line, 0, &[(Operation::Set(1), Some(1)), (Operation::Set(0), Some(0))]);
    assert!(line.processed < line.count);
    line
}

#[test]
fn a_line_that_is_behind_does_not_repeat_its_history_for_every_answer() {
    let mut line = line_that_is_behind();
    STEPS.set(0);
    (1..=100).for_each(|n| run_together(&mut line, n.into(), &[(Operation::Increment, Some(n))]));
    assert_eq!((line.verdict(), STEPS.get()), (Verdict::Linearizable, 100));
}

#[test]
fn a_wrong_guess_at_a_checkpoint_costs_only_a_step_back() {
    let mut line = line_that_is_behind();
    STEPS.set(0);
    for round in 1..=100 {
        run_together(&mut line, 2 * round, &[(Operation::Set(1), Some(1)), (Operation::Set(2), Some(2))]);
        run_together(&mut line, 2 * round + 1, &[(Operation::Get, Some(1))]);
    }
    assert_eq!(line.verdict(), Verdict::Linearizable);
    assert!(STEPS.get() < 3000, "{} steps", STEPS.get());
}

#[test]
fn a_line_is_decided_although_it_is_never_idle() {
    let mut line = Line::<Number>::new(0, 4000);
    (0..8).for_each(|client| line.begin((client, 0), Arc::new(Operation::Increment)));
    for round in 0..8 {
        for client in 0..8 {
            line.answer((client, round), &if round == 0 { client + 1 } else { 8 });
            line.begin((client, round + 1), Arc::new(Operation::Get));
        }
    }
    line.answer((0, 8), &7);
    assert_eq!(line.verdict(), Verdict::NotLinearizable);
}

#[test]
fn equal_pending_calls_do_not_multiply_the_worlds() {
    let mut line = Line::<Number>::new(0, 4000);
    (0..50).for_each(|client| line.begin((client, 1), Arc::new(Operation::Increment)));
    line.answer((0, 1), &1);
    assert_eq!(line.verdict(), Verdict::Linearizable);
    assert!(STEPS.get() <= 100, "{} steps", STEPS.get());
}

#[test]
fn the_worlds_do_not_wait_for_a_call_that_takes_long() {
    for (seen, verdict) in [(3, Verdict::Linearizable), (0, Verdict::NotLinearizable)] {
        let mut line = Line::<Number>::new(1, 4000);
        line.begin((9, 0), Arc::new(Operation::Get));
        (1..=500)
            .for_each(|n| run_together(&mut line, n.into(), &[(Operation::Set(1 + n % 3), Some(1 + n % 3))]));
        assert_eq!(line.processed, line.count);
        line.answer((9, 0), &seen);
        assert_eq!(line.verdict(), verdict);
    }
}

#[test]
fn a_history_that_is_too_hard_costs_a_slice_for_a_call_and_few_steps_on_average() {
    let mut line = Line::<Number>::new(0, 4000);
    let mut calls = Vec::from_iter((1..=20).map(|value| (Operation::Set(value), value)));
    // No write explains this read, but only trying all orders of the writes shows that.
    calls.push((Operation::Get, 99));
    let rounds = 20;
    for round in 0..rounds {
        (0..).zip(&calls).for_each(|(client, (call, _))| line.begin((client, round), Arc::new(*call)));
        for (client, (_, answer)) in (0..).zip(&calls) {
            let before = STEPS.get();
            line.answer((client, round), answer);
            assert!(STEPS.get() - before <= 4 * MAX_SLICE_STEPS as u64, "{} steps", STEPS.get() - before);
        }
    }
    let earned = MAX_SLICE_STEPS + rounds as usize * calls.len() * STEPS_PER_CALL;
    assert!(STEPS.get() <= 4 * earned as u64, "{} steps", STEPS.get());
    assert_eq!(line.verdict_after(0), Verdict::NotDecided);
}

#[test]
fn equal_lost_calls_do_not_multiply_the_worlds() {
    let mut line = Line::<Number>::new(0, 200);
    run_together(&mut line, 0, &[(Operation::Increment, None); 50]);
    run_together(&mut line, 1, &[(Operation::Get, Some(25))]);
    assert_eq!(line.certain().map(|(state, open)| (*state, open.count())), Some((25, 25)));
    run_together(&mut line, 2, &[(Operation::Get, Some(51))]);
    assert_eq!(line.verdict(), Verdict::NotLinearizable);
}
