use proptest::collection::vec;
use proptest::prelude::*;

use super::cell::{Cell, CellAnswer, CellOperation, Value};
use super::hitting_set::find_hitting_set;
use super::*;
use crate::check::linearize::{Line, Model, Verdict};

fn value() -> impl Strategy<Value = Value> {
    prop::sample::select(vec![None, Some("1".into()), Some("2".into())])
}

fn operation() -> impl Strategy<Value = CellOperation> {
    prop_oneof![
        2 => Just(CellOperation::Read),
        1 => value().prop_map(CellOperation::Write),
        1 => (value(), value()).prop_map(|(old, new)| CellOperation::Swap(old, new)),
        1 => Just(CellOperation::Append("1".into())),
    ]
}

/// Generates calls at random times. Some get a wrong answer, or none.
fn calls() -> impl Strategy<Value = Calls<Cell>> {
    let call = (operation(), [0..500usize, 0..500usize, 0..500usize], 0..8u8, value());
    vec(call, 1..8).prop_map(|drawn| {
        let mut drawn: Vec<_> = drawn
            .into_iter()
            .zip(0..)
            .map(|((operation, mut at, fate, other), number)| {
                at.sort_unstable();
                (operation, at.map(|at| 20 * at + 2 * number), fate, other)
            })
            .collect();
        drawn.sort_by_key(|(_, at, ..)| at[1]);
        let mut state = None;
        let mut calls: Vec<Call<Cell>> = drawn
            .into_iter()
            .map(|(operation, [begins, _, ends], fate, other)| {
                let answer =
                    if fate == 0 { CellAnswer::Found(other) } else { Cell::step(&mut state, &operation) };
                Call { begins, deed: operation.into(), end: (fate != 1).then_some((ends + 1, answer)) }
            })
            .collect();
        calls.sort_by_key(|call| call.begins);
        Calls { state: None, calls }
    })
}

/// Tries every order of every subset.
fn has_order_by_brute_force(calls: &[Call<Cell>], state: &Value, happened: &mut Vec<usize>) -> bool {
    let waits = |index: usize| !happened.contains(&index) && calls[index].end.is_some();
    if !(0..calls.len()).any(waits) {
        return true;
    }
    let deadline =
        (0..calls.len()).filter(|index| waits(*index)).filter_map(|p| Some(calls[p].end.as_ref()?.0));
    let deadline = deadline.min().unwrap_or(usize::MAX);
    (0..calls.len()).any(|index| {
        let call = &calls[index];
        let mut state = state.clone();
        let answer = Cell::step(&mut state, &call.deed);
        let may = !happened.contains(&index) && call.begins < deadline;
        if !may || call.end.as_ref().is_some_and(|(_, recorded)| *recorded != answer) {
            return false;
        }
        happened.push(index);
        let found = has_order_by_brute_force(calls, &state, happened);
        happened.pop();
        found
    })
}

/// Returns the verdict of the incremental checker.
fn incremental_verdict(calls: &Calls<Cell>) -> Verdict {
    let mut line: Line<Cell> = Line::new(calls.state.clone(), 100_000);
    let begins = calls.calls.iter().zip(0..).map(|(call, id)| (call.begins, id, None));
    let ends = calls.calls.iter().zip(0..).filter_map(|(call, id)| {
        let (at, answer) = call.end.as_ref()?;
        Some((*at, id, Some(answer)))
    });
    let mut moments: Vec<(usize, u64, Option<&CellAnswer>)> = begins.chain(ends).collect();
    moments.sort_by_key(|(at, ..)| *at);
    for (_, id, answer) in moments {
        match answer {
            None => line.begin((1, id), calls.calls[id as usize].deed.clone()),
            Some(answer) => line.answer((1, id), answer),
        }
    }
    line.verdict()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(1_000))]

    #[test]
    fn brute_force_and_the_incremental_checker_agree(calls in calls()) {
        let naive = has_order_by_brute_force(&calls.calls, &calls.state, &mut Vec::new());
        let expected = if naive { Verdict::Linearizable } else { Verdict::NotLinearizable };
        prop_assert_eq!(order(&calls, &mut 1_000_000), expected);
        prop_assert_eq!(incremental_verdict(&calls), expected);
        if !naive {
            let blamed = smallest(&calls, 2_000_000);
            let claimed = |some: &[usize]| {
                let known = |(index, call): (usize, &Call<Cell>)| Call {
                    end: call.end.clone().filter(|_| some.contains(&index)),
                    ..call.clone()
                };
                let calls = Calls { state: None, calls: calls.calls.iter().enumerate().map(known).collect() };
                order(&calls, &mut 1_000_000)
            };
            prop_assert_eq!(claimed(&blamed), Verdict::NotLinearizable, "they have no order");
            let end = |index: &usize| calls.calls[*index].end.as_ref().map(|(at, _)| *at);
            let last = blamed.iter().filter_map(end).max();
            let by_then: Vec<usize> = (0..calls.calls.len()).filter(|index| end(index) <= last).collect();
            for fewer in subsets(&by_then, blamed.len() - 1) {
                prop_assert_eq!(claimed(&fewer), Verdict::Linearizable, "and there are no fewer");
            }
        }
    }

    #[test]
    fn a_hitting_set_is_found_if_there_is_one(sets in vec(vec(0..7usize, 1..4), 0..9), size in 0..5usize) {
        let hits = |these: &[usize]| sets.iter().all(|set| set.iter().any(|member| these.contains(member)));
        let exists = subsets(&[0, 1, 2, 3, 4, 5, 6], size).iter().any(|these| hits(these));
        let found = find_hitting_set(&sets, size, &mut 1_000_000);
        prop_assert_eq!(found.is_some(), exists);
        prop_assert!(found.is_none_or(|found| found.len() <= size && hits(&found)));
    }
}

/// Returns all subsets of size `count`.
fn subsets(these: &[usize], count: usize) -> Vec<Vec<usize>> {
    match these {
        _ if count == 0 => vec![Vec::new()],
        [] => Vec::new(),
        [first, rest @ ..] => {
            let mut with = subsets(rest, count - 1);
            with.iter_mut().for_each(|chosen| chosen.push(*first));
            with.into_iter().chain(subsets(rest, count)).collect()
        }
    }
}

#[test]
fn an_exhausted_budget_gives_no_verdict() {
    let call = |n: usize| Call::<Cell> {
        begins: n,
        deed: Arc::new(CellOperation::Append(n.to_string().into())),
        end: Some((1_000 + n, CellAnswer::Done)),
    };
    let operation = CellOperation::Swap(Some("no".into()), None);
    let last = Call { begins: 3_000, deed: operation.into(), end: Some((3_001, CellAnswer::Swapped(true))) };
    let calls = Calls { state: None, calls: (0..30).map(call).chain([last]).collect() };
    assert_eq!(order(&calls, &mut 10_000), Verdict::NotDecided);
}

#[test]
fn long_histories_with_many_lost_calls_are_decided() {
    let lost = (0..500).map(|n| Call::<Cell> {
        begins: n,
        deed: Arc::new(CellOperation::Write(Some((n % 5).to_string().into()))),
        end: None,
    });
    let reads = (0..5_000).map(|n| {
        let value = Some(((n / 3) % 5).to_string().into());
        Call {
            begins: 10_000 + 2 * n,
            deed: CellOperation::Read.into(),
            end: Some((10_001 + 2 * n, CellAnswer::Found(value))),
        }
    });
    // Each value is written a hundred times at most.
    let few = Calls { state: None, calls: lost.clone().chain(reads.clone().take(1_000)).collect() };
    assert_eq!(order(&few, &mut 1_000_000), Verdict::Linearizable);
    let many = Calls { state: None, calls: lost.chain(reads).collect() };
    assert_eq!(order(&many, &mut 1_000_000), Verdict::NotLinearizable);
}

fn text(value: &str) -> Value {
    Some(value.into())
}

/// Creates a history whose calls don't overlap. A call without an answer is lost.
fn in_sequence(calls: impl IntoIterator<Item = (CellOperation, Option<CellAnswer>)>) -> Calls<Cell> {
    let call = |(index, (operation, answer)): (usize, (CellOperation, Option<CellAnswer>))| Call {
        begins: 2 * index,
        deed: Arc::new(operation),
        end: answer.map(|answer| (2 * index + 1, answer)),
    };
    Calls { state: None, calls: calls.into_iter().enumerate().map(call).collect() }
}

fn write(value: &str) -> (CellOperation, Option<CellAnswer>) {
    (CellOperation::Write(text(value)), Some(CellAnswer::Done))
}

fn read(value: &str) -> (CellOperation, Option<CellAnswer>) {
    (CellOperation::Read, Some(CellAnswer::Found(text(value))))
}

#[test]
fn lost_appends_that_no_read_sees_are_not_permuted() {
    let appends = (0..12).map(|n| (CellOperation::Append(format!("{n},").into()), None));
    let lost = appends.chain([(CellOperation::Write(text("a")), None)]);
    let all = "a0,1,2,3,4,5,6,7,8,9,10,11,";
    let calls = |last| in_sequence(lost.clone().chain([read(all), read(last)]));
    assert_eq!(order(&calls(all), &mut 10_000), Verdict::Linearizable);
    assert_eq!(order(&calls("a0,"), &mut 10_000), Verdict::NotLinearizable);
}

#[test]
fn the_smallest_conflict_is_found_without_trying_every_set() {
    let swap = |old, new| (CellOperation::Swap(text(old), text(new)), Some(CellAnswer::Swapped(true)));
    let harmless = |count| std::iter::repeat_n((CellOperation::Read, Some(CellAnswer::Found(None))), count);
    let start = [write("a"), read("a"), write("a"), swap("a", "c"), swap("c", "b"), swap("b", "a")];
    let end = [read("a"), swap("a", "b"), read("b"), write("c"), read("a")];
    // Merely removing answers leaves six for some of these lengths.
    for count in 40..50 {
        let calls = in_sequence(harmless(count).chain(start.clone()).chain(end.clone()));
        assert_eq!(smallest(&calls, 200_000).len(), 5, "after {count} reads");
    }
}

#[test]
fn a_stale_read_late_in_a_long_history_is_blamed_on_three_calls() {
    let writes = (0..5_000).map(|n| write(&n.to_string()));
    let calls = in_sequence(writes.chain([read("4998")]));
    assert_eq!(smallest(&calls, 120_000), [4_998, 4_999, 5_000]);
}
