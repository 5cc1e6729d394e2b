//! Judges a first-in, first-out queue of distinct values, without a search.
//!
//! Such a history is linearizable unless a value is dequeued without being enqueued, is dequeued twice or out of order,
//! or a dequeue wrongly finds the queue empty.

use std::collections::BTreeMap;

use super::edn::{Edn, excerpt};
use super::objects::{Conflict, NEVER, Object, Operation};
use super::steps::Action;

/// The calls that enqueued and dequeued one value.
struct Item<'a> {
    enqueue: &'a Operation<'a>,
    /// The call that dequeued the value, or may have. `None` if the value stays in the queue.
    dequeue: Option<&'a Operation<'a>>,
}

impl<'a> Item<'a> {
    /// Returns the earliest time at which it can leave the queue.
    fn earliest_dequeue(&self) -> usize {
        self.dequeue.map_or(NEVER, Operation::start_position)
    }

    fn calls(&self) -> impl Iterator<Item = &'a Operation<'a>> {
        std::iter::once(self.enqueue).chain(self.dequeue)
    }
}

/// Returns calls that cannot be ordered, or `None` if the history is linearizable.
///
/// # Errors
/// If a value is enqueued twice, or a drain did not return a collection.
pub(crate) fn find_conflict<'a>(object: &'a Object) -> Result<Option<Conflict<'a>>, String> {
    let (enqueues, dequeues): (Vec<_>, Vec<_>) =
        object.operations.iter().partition(|call| call.action() == Action::Enqueue);
    let mut items = BTreeMap::new();
    for enqueue in enqueues {
        let value = enqueue.argument().to_string();
        if items.insert(value.clone(), Item { enqueue, dequeue: None }).is_some() {
            let (place, value) = (enqueue.place(), excerpt(&value));
            return Err(format!("{place}: {value} is enqueued again; expected a queue of distinct values"));
        }
    }
    let (mut lost, mut empty) = (Vec::new(), Vec::new());
    for call in dequeues {
        let Some(answer) = call.answer() else {
            lost.push(call);
            continue;
        };
        let values = if call.action() == Action::Drain || answer.is_nil() {
            empty.push(call);
            call.members()?
        } else {
            std::slice::from_ref(answer)
        };
        if let Some(conflict) = take_values(&mut items, call, values) {
            return Ok(Some(conflict));
        }
    }
    let mut items: Vec<Item> = items.into_values().collect();
    items.sort_by_key(|item| item.enqueue.end_position());
    assign_lost_calls(&mut items, &lost);
    Ok(find_ordering_conflict(&items, &empty))
}

/// Records that `call` dequeued these values. Reports a conflict if that is impossible.
fn take_values<'a>(
    items: &mut BTreeMap<String, Item<'a>>,
    call: &'a Operation,
    values: &[Edn],
) -> Option<Conflict<'a>> {
    let is_ordered = matches!(call.answer(), Some(Edn::List(_)));
    let mut latest: Option<&Operation> = None;
    for value in values {
        let Some(item) = items
            .get_mut(&value.to_string())
            .filter(|item| item.enqueue.start_position() < call.end_position())
        else {
            return Some(Conflict::new(format!("{value} was dequeued, but had not been enqueued"), [call]));
        };
        if let Some(other) = item.dequeue.replace(call) {
            return Some(Conflict::new(format!("{value} was dequeued twice"), [other, call]));
        }
        if let Some(later) =
            latest.filter(|later| is_ordered && item.enqueue.end_position() < later.start_position())
        {
            return Some(Conflict::new(
                format!("{} overtook {value}", later.argument()),
                item.calls().chain([later]),
            ));
        }
        latest = latest.into_iter().chain([item.enqueue]).max_by_key(|call| call.start_position());
    }
    None
}

/// Assumes that calls with an unknown outcome dequeued the remaining values, oldest first. A drain may take them all.
fn assign_lost_calls<'a>(items: &mut [Item<'a>], lost: &[&'a Operation]) {
    let capacity = |call: &Operation| if call.action() == Action::Drain { usize::MAX } else { 1 };
    let calls = lost.iter().flat_map(|call| std::iter::repeat_n(*call, capacity(call)));
    for (item, call) in items.iter_mut().filter(|item| item.dequeue.is_none()).zip(calls) {
        item.dequeue = Some(call);
    }
}

/// Finds a value that overtook another, or a call that wrongly found the queue empty. `items` is sorted by the end of
/// their enqueues.
fn find_ordering_conflict<'a>(items: &[Item<'a>], empty: &[&'a Operation]) -> Option<Conflict<'a>> {
    // Keep only items that stay in the queue longer than all earlier items; no other can be the last to leave.
    let mut slowest: Vec<&Item> = items.iter().collect();
    slowest.dedup_by(|item, before| item.earliest_dequeue() <= before.earliest_dequeue());
    let last_to_leave =
        |time| slowest[..slowest.partition_point(|item| item.enqueue.end_position() < time)].last();
    let overtakes = |item: &Item<'a>| {
        let older = last_to_leave(item.enqueue.start_position())?;
        (item.dequeue?.end_position() < older.earliest_dequeue()).then(|| {
            let reason = format!("{} overtook {}", item.enqueue.argument(), older.enqueue.argument());
            Conflict::new(reason, older.calls().chain(item.calls()))
        })
    };
    let is_never_empty = |call: &&'a Operation| {
        let (mut time, mut calls) = (call.start_position(), vec![*call]);
        while time < call.end_position() {
            let item = last_to_leave(time).filter(|item| item.earliest_dequeue() > time)?;
            calls.extend(item.calls());
            time = item.earliest_dequeue();
        }
        Some(Conflict::new("the queue was found empty while it held a value".into(), calls))
    };
    items.iter().find_map(overtakes).or_else(|| empty.iter().find_map(is_never_empty))
}
