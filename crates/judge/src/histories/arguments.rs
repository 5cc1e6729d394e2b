//! Decides what a call did, from the values of its invocation and its `:ok`.
//!
//! Knossos replaces the invocation's value by that of the `:ok`, and some tests rely on that to record a value that is
//! chosen during the call. Other tests put a result there, such as a version. So an `:ok` may fill in what its
//! invocation left `nil`, and any other difference is refused.

use super::edn::{Edn, excerpt};
use super::steps::{Action, Step, value_of};
use super::transaction::{self, Part, Verb};

/// Returns the step whose value says what a successful call did and answered.
///
/// # Errors
/// If the two steps disagree on what the call did.
pub(crate) fn choose_step<'a>(start: &'a Step, end: &'a Step) -> Result<&'a Step, String> {
    if start.action.is_query() {
        return Ok(end);
    }
    if !reads(start) && (end.value.is_nil() || only_confirms(start, end)) {
        return Ok(start);
    }
    let (before, after) = (list_arguments(start), list_arguments(end));
    let is_kept = |(before, after): (&&Edn, &&Edn)| before.is_nil() || value_of(before) == value_of(after);
    let keeps_arguments = before.len() == after.len() && before.iter().zip(&after).all(is_kept);
    if start.value.is_nil() || keeps_arguments && have_same_verbs(start, end) {
        return Ok(end);
    }
    Err(format!(
        "{}: this {} ends with {}, but began with {}; expected the same value, without a version or a result",
        end.place,
        start.action.name(),
        excerpt(&end.value.to_string()),
        excerpt(&start.value.to_string())
    ))
}

/// Returns the number of a step's arguments that are `nil`, and that an `:ok` could therefore fill in.
pub(crate) fn count_missing(step: &Step) -> usize {
    list_arguments(step).iter().filter(|argument| argument.is_nil()).count()
}

/// Returns whether an `:ok` has a word of success instead of its invocation's value.
fn only_confirms(start: &Step, end: &Step) -> bool {
    let is_mutex = matches!(start.action, Action::Acquire | Action::Release);
    let may_be_value = !is_mutex && ["nil", "true", "false"].contains(&start.value.name());
    is_success(&end.value) && !may_be_value
}

/// Returns whether a value is `true`, `:ok` or `"OK"`.
pub fn is_success(value: &Edn) -> bool {
    ["true", "ok"].iter().any(|word| value.name().eq_ignore_ascii_case(word))
}

/// Returns whether a step is a transaction with a read.
fn reads(step: &Step) -> bool {
    list_parts(step).iter().any(|part| part.verb == Verb::Read)
}

fn have_same_verbs(start: &Step, end: &Step) -> bool {
    list_parts(start).iter().map(|part| part.verb).eq(list_parts(end).iter().map(|part| part.verb))
}

/// Returns the parts of a transaction, and none for any other step.
pub fn list_parts(step: &Step) -> Vec<Part<'_>> {
    if step.action == Action::Txn { transaction::parts(&step.value).unwrap_or_default() } else { Vec::new() }
}

/// Returns the values that a step's caller chooses: all but its answers.
fn list_arguments(step: &Step) -> Vec<&Edn> {
    match (step.action, step.value.items()) {
        (action, _) if action.is_query() => Vec::new(),
        (Action::Cas, Some(pair)) => pair.iter().collect(),
        (Action::Txn, Some(_)) => {
            let parts = list_parts(step);
            let written = parts.iter().filter(|part| part.verb != Verb::Read).map(|part| part.value);
            parts.iter().map(|part| part.register).chain(written).collect()
        }
        _ => vec![&step.value],
    }
}
