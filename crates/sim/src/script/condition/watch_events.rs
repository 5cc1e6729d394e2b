//! The condition `told`, which checks a client's watch events.

use crate::script::line::{ExpectedWatchEvent, Item};
use crate::sim::watch::WatchEvent;
use crate::store::Value;

/// Formats watch events as an expectation writes them.
pub(crate) fn format_events<'a>(events: impl Iterator<Item = &'a WatchEvent>) -> String {
    let words: Vec<String> = events
        .map(|event| match event {
            WatchEvent::Change(change) => change.to_string(),
            WatchEvent::Missed { .. } => "compacted".into(),
        })
        .collect();
    if words.is_empty() { "none".into() } else { words.join(" ") }
}

/// Returns whether a watch event matches.
pub fn matches(event: &WatchEvent, expected: &ExpectedWatchEvent) -> bool {
    match (event, expected) {
        (WatchEvent::Missed { .. }, expected) => *expected == ExpectedWatchEvent::Compacted,
        (WatchEvent::Change(change), ExpectedWatchEvent::Gone(key)) => {
            change.value.is_none() && change.key == *key
        }
        (WatchEvent::Change(change), ExpectedWatchEvent::Change(item)) => {
            change.value.as_ref().is_some_and(|value| holds(&change.key, value, item))
        }
        (WatchEvent::Change(_), ExpectedWatchEvent::Compacted) => false,
    }
}

fn holds(key: &[u8], value: &Value, item: &Item) -> bool {
    match item {
        Item::Key(name, None) => name == key,
        Item::Key(name, expected) => name == key && value.string() == expected.as_ref(),
        Item::Field(name, field, expected) => {
            let found = value.hash().and_then(|fields| fields.get(field));
            name == key && found.is_some() && (expected.is_none() || found == expected.as_ref())
        }
        Item::Member(name, member) => name == key && value.set().is_some_and(|set| set.contains(member)),
    }
}
