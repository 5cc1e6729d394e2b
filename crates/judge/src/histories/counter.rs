//! The model for a counter that is added to and read.

use std::sync::Arc;

use super::edn::{Edn, excerpt};
use super::objects::{Conflict, NEVER, Object, Operation};
use super::steps::Action;
use crate::check::linearize::Model;
use crate::check::recorded::{Call, Calls, Lookahead};

#[derive(Clone, Copy, Debug)]
pub struct Counter;

/// Returns the amount that a call adds, or `None` for a read.
fn amount(call: &Operation) -> Option<i128> {
    call.argument().integer().filter(|_| call.action() == Action::Add)
}

/// Returns the value that a call read, if any.
fn value_read(call: &Operation) -> Option<i128> {
    call.answer().and_then(Edn::integer).filter(|_| call.action() == Action::Read)
}

/// Returns the calls of a counter that starts at `initial`.
///
/// # Errors
/// If an amount or a value is not an integer.
pub fn calls(object: &Object, initial: i128) -> Result<Calls<Counter>, String> {
    for call in &object.operations {
        let value = if call.action() == Action::Add { Some(call.argument()) } else { call.answer() };
        if let Some(value) = value.filter(|value| value.integer().is_none()) {
            let (place, value) = (call.place(), excerpt(&value.to_string()));
            return Err(format!("{place}: this call has {value}; expected a 64-bit integer for a counter"));
        }
    }
    let call = |call: &Operation| Call {
        begins: call.start_position(),
        deed: Arc::new(amount(call)),
        end: (call.end_position() != NEVER).then(|| (call.end_position(), value_read(call))),
    };
    Ok(Calls { state: initial, calls: object.operations.iter().map(call).collect() })
}

/// Finds a read that is too low or too high for any ordering of the calls. This shortcut avoids searching all subsets
/// of the additions whose outcome is unknown.
pub(crate) fn find_read_out_of_bounds<'a>(object: &'a Object, initial: i128) -> Option<Conflict<'a>> {
    let total = |time: fn(&Operation) -> usize, sign: i128| {
        let additions = object.operations.iter().filter_map(|call| Some((time(call), amount(call)?)));
        running_total(additions.filter(|(_, amount)| amount.signum() == sign).collect())
    };
    let [begun_up, begun_down] = [1, -1].map(|sign| total(|call| call.start_position(), sign));
    let [ended_up, ended_down] = [1, -1].map(|sign| total(|call| call.end_position(), sign));
    object.operations.iter().find_map(|call| {
        let value = value_read(call)?;
        let min = initial + ended_up(call.start_position()) + begun_down(call.end_position());
        let max = initial + begun_up(call.end_position()) + ended_down(call.start_position());
        let (side, bound) = if value < min { ("least", min) } else { ("most", max) };
        (!(min..=max).contains(&value))
            .then(|| Conflict::new(format!("the counter was at {side} {bound} during this read"), [call]))
    })
}

/// Takes `(time, amount)` pairs, and returns a function that sums the amounts before a given time.
fn running_total(mut amounts: Vec<(usize, i128)>) -> impl Fn(usize) -> i128 {
    amounts.sort_unstable();
    for index in 1..amounts.len() {
        amounts[index].1 += amounts[index - 1].1;
    }
    move |time| amounts[..amounts.partition_point(|(at, _)| *at < time)].last().map_or(0, |(_, sum)| *sum)
}

impl Model for Counter {
    type State = i128;
    /// The amount to add, or `None` for a read.
    type Call = Option<i128>;
    /// The value that was read, or `None` for an addition.
    type Answer = Option<i128>;

    fn step(state: &mut i128, amount: &Option<i128>) -> Option<i128> {
        *state += amount.unwrap_or(0);
        amount.is_none().then_some(*state)
    }

    fn reads_only(amount: &Option<i128>) -> bool {
        amount.unwrap_or(0) == 0
    }

    fn by_itself(_: &i128) -> impl Iterator<Item = i128> {
        std::iter::empty()
    }
}

/// A lower value can be read only after a subtraction.
impl Lookahead for Counter {
    type Sight = i128;

    fn sight<'a>(_: &Option<i128>, answer: &'a Option<i128>) -> Option<&'a i128> {
        answer.as_ref()
    }

    fn sight_hash(sight: &i128) -> Option<u64> {
        Some(*sight as u64)
    }

    fn state_hash(state: &i128) -> Option<u64> {
        Self::sight_hash(state)
    }

    fn is_in_sight(state: &i128, value: &i128, _: bool) -> bool {
        state <= value
    }

    fn leads_to(amount: &Option<i128>, _: &i128, _: bool) -> bool {
        amount.is_some_and(i128::is_negative)
    }

    fn grows(amount: &Option<i128>) -> bool {
        amount.is_some()
    }

    fn changed_nothing(amount: &Option<i128>, _: &Option<i128>) -> bool {
        Counter::reads_only(amount)
    }
}
