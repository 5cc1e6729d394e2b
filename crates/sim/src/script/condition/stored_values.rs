//! The conditions `holds` and `lacks`, which inspect a server's store.

use super::ClaimResult;
use crate::raft::ServerId;
use crate::script::line::Item;
use crate::sim::machine::Machine;
use crate::store::{Contents, Store, text};

/// Checks that the store holds the item.
pub fn holds(id: ServerId, machine: &Machine, item: &Item) -> ClaimResult {
    let Some(host) = &machine.host else { return Err(format!("{id} is crashed")) };
    match look_up(&host.store, item) {
        Lookup::Present => Ok(format!("{id} holds {item}")),
        Lookup::DifferentValue(other) => Err(format!("{id} holds {other}, expected {item}")),
        Lookup::Missing => Err(format!("{id} lacks {item}")),
    }
}

/// Checks that the store lacks the item.
pub fn lacks(id: ServerId, machine: &Machine, item: &Item) -> ClaimResult {
    let Some(host) = &machine.host else { return Err(format!("{id} is crashed")) };
    match look_up(&host.store, item) {
        Lookup::Present => Err(format!("{id} holds {item}")),
        Lookup::DifferentValue(_) | Lookup::Missing => Ok(format!("{id} lacks {item}")),
    }
}

/// The result of looking up an item.
enum Lookup {
    Present,
    /// A different value, in printed form.
    DifferentValue(String),
    Missing,
}

/// Looks up an item. `a.b` and `a/b` may also be plain keys.
fn look_up(store: &Store, item: &Item) -> Lookup {
    match item {
        Item::Key(key, expected) => look_up_key(store, key, expected.as_ref()),
        Item::Field(key, field, expected) => match look_up_field(store, key, field, expected.as_ref()) {
            Lookup::Missing => look_up_key(store, &[key, &b"."[..], field].concat(), expected.as_ref()),
            found => found,
        },
        Item::Member(key, member) => match value(store, key).and_then(Contents::members) {
            Some(members) if members.get(member).is_some() => Lookup::Present,
            _ => look_up_key(store, &[key, &b"/"[..], member].concat(), None),
        },
    }
}

fn look_up_key(store: &Store, key: &[u8], expected: Option<&Vec<u8>>) -> Lookup {
    match (value(store, key), expected) {
        (None, _) => Lookup::Missing,
        (Some(_), None) => Lookup::Present,
        (Some(value), expected) if value.string() == expected => Lookup::Present,
        (Some(Contents::String(other)), _) => Lookup::DifferentValue(format_assignment(key, other)),
        (Some(other), _) => Lookup::DifferentValue(format!("a {} at {}", other.kind(), text::name(key))),
    }
}

fn look_up_field(store: &Store, key: &[u8], field: &[u8], expected: Option<&Vec<u8>>) -> Lookup {
    let found = value(store, key).and_then(Contents::fields).and_then(|fields| fields.get(field));
    match found {
        None => Lookup::Missing,
        Some(value) if expected.is_none_or(|expected| expected == value) => Lookup::Present,
        Some(other) => Lookup::DifferentValue(format_assignment(&[key, &b"."[..], field].concat(), other)),
    }
}

fn value<'a>(store: &'a Store, key: &[u8]) -> Option<&'a Contents> {
    store.get(key).map(|record| &record.value)
}

fn format_assignment(path: &[u8], value: &[u8]) -> String {
    format!("{}={}", text::name(path), text::name(value))
}
