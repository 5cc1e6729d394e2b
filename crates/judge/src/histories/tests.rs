//! Checks the verdicts on counters, sets and queues against a brute-force search.

mod forms;

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::objects::{NEVER, Operation, group_by_object};
use super::steps::{Action, Step};
use super::{Verdict, Workload, judge_text, log};
use crate::long_runs::sized;

/// Applies a call to the values added so far, and returns its answer. `added` is `None` for a read or a dequeue.
fn apply(workload: Workload, values: &mut Vec<i128>, added: Option<i128>) -> String {
    values.extend(added);
    match (added, workload) {
        (Some(value), _) => value.to_string(),
        (None, Workload::Counter) => values.iter().sum::<i128>().to_string(),
        (None, Workload::Set) => {
            values.sort_unstable();
            values.dedup();
            format!("{values:?}").replace(',', "")
        }
        (None, Workload::Queue) if values.is_empty() => "nil".into(),
        (None, Workload::Queue) => values.remove(0).to_string(),
        (None, Workload::Register) => unreachable!("registers have their own tests"),
    }
}

fn has_valid_order(workload: Workload, values: &[i128], calls: &[&Operation]) -> bool {
    let deadline = calls.iter().map(|call| call.end_position()).min().unwrap_or(NEVER);
    deadline == NEVER
        || (0..calls.len()).filter(|index| calls[*index].start_position() < deadline).any(|index| {
            let (mut values, mut rest) = (values.to_vec(), calls.to_vec());
            let call = rest.remove(index);
            let added =
                call.argument().integer().filter(|_| matches!(call.action(), Action::Add | Action::Enqueue));
            let answer = apply(workload, &mut values, added);
            call.answer().is_none_or(|given| given.to_string() == answer)
                && has_valid_order(workload, &values, &rest)
        })
}

/// Generates a history that may not be linearizable: call times are jittered, and the object sometimes reverts to its
/// previous state.
fn random_history(workload: Workload, random: &mut Pcg32) -> String {
    let mut below = |limit: u32| i128::from(random.next_u32() % limit);
    let (mut values, mut previous, mut lines) = (Vec::new(), Vec::new(), Vec::new());
    for process in 0..8 {
        let (add, read, value) = match workload == Workload::Queue {
            true => ("enqueue", "dequeue", process),
            false => ("add", "read", below(6) - 2),
        };
        let added = (process == 0 || below(2) == 0).then_some(value);
        let (action, argument) = added.map_or((read, "nil".into()), |value| (add, value.to_string()));
        if below(8) == 0 {
            values.clone_from(&previous);
        }
        previous.clone_from(&values);
        let answer = apply(workload, &mut values, added);
        let (start, outcome) = (process * 3 + below(16), if below(6) == 0 { "info" } else { "ok" });
        lines.push((start, format!("{process} :invoke :{action} {argument}\n")));
        lines.push((start + 1 + below(14), format!("{process} :{outcome} :{action} {answer}\n")));
    }
    lines.sort();
    lines.into_iter().map(|(_, line)| line).collect()
}

fn compare_with_every_order(workload: Workload) {
    let (mut random, mut counts) = (Pcg32::new(1, 1), [0, 0]);
    let histories = sized(1_000, 10_000);
    for _ in 0..histories {
        let text = random_history(workload, &mut random);
        let steps: Vec<Step> = log::read(&text).unwrap().into_iter().flatten().collect();
        let objects = group_by_object(&steps, workload).unwrap();
        let exists = has_valid_order(workload, &[], &objects[0].operations.iter().collect::<Vec<_>>());
        let expected = if exists { Verdict::Linearizable } else { Verdict::NotLinearizable };
        assert_eq!(judge_text(&text, 100_000, None).unwrap().verdict, expected, "{text}");
        counts[usize::from(exists)] += 1;
    }
    assert!(counts.iter().all(|count| *count > histories / 10), "both verdicts should be common: {counts:?}");
}

#[test]
fn counter_verdicts_match_brute_force() {
    compare_with_every_order(Workload::Counter);
}

#[test]
fn set_verdicts_match_brute_force() {
    compare_with_every_order(Workload::Set);
}

#[test]
fn queue_verdicts_match_brute_force() {
    compare_with_every_order(Workload::Queue);
}
