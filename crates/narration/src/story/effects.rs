//! Says what a committed write did to the data, where "is saved" would mislead, and names the keys that expire. Headline,
//! answer, card and *Why?* share these sentences.

use crate::facts::{self, Effect, Expiry, MAX_NAMED_KEYS, NoChange, Trace};
use crate::raft::Index;
use crate::raft::log::Entry;
use crate::sim::cluster::Cluster;
use crate::store::{Bytes, shown};
use crate::words::language::{Phrase, Slot, phrase};

/// The number of characters of a key that has expired, and of its value.
const MAX_KEY_LETTERS: usize = 60;
const MAX_VALUE_LETTERS: usize = 20;

/// Says what a committed write did, unless it did all that it asked for. A write with a condition also gets a sentence until
/// a store has applied it.
pub(crate) fn describe_exception(write: &Trace) -> Option<Phrase> {
    let what = write.label();
    Some(match write.effect() {
        None if awaits_effect(write) => phrase!("story.undecided", what = what),
        None | Some(Effect::Done) => return None,
        Some(Effect::Partial) => phrase!("story.partial", what = what),
        Some(Effect::Unchanged(why)) => phrase!("story.unchanged", what = what, why = explain(write, why)),
        Some(Effect::Failed) => phrase!("card.failed", what = what),
    })
}

/// Returns whether a write has a condition that no store has checked yet.
pub(super) fn awaits_effect(write: &Trace) -> bool {
    write.effect().is_none()
        && write.committed_at.is_some()
        && Effect::is_conditional(&write.call.operation.command)
}

/// Says why a write changed nothing, and that it is an entry all the same. It names no value, because the client was sent none.
pub(super) fn explain(write: &Trace, why: NoChange) -> Phrase {
    let why = match why {
        NoChange::KeyExists => phrase!("unchanged.exists"),
        NoChange::KeyMissing => phrase!("unchanged.missing"),
        NoChange::OtherValue => phrase!("unchanged.other_value"),
        NoChange::NoOtherValue => phrase!("unchanged.no_other_value"),
        NoChange::Undone => phrase!("unchanged.undone"),
        NoChange::NothingToDelete => phrase!("unchanged.nothing"),
        NoChange::AlreadyMembers => phrase!("unchanged.members"),
        NoChange::NoDeadline => phrase!("unchanged.no_deadline"),
    };
    match write.committed_at {
        Some(index) => phrase!("unchanged.entry", why = why, index = index),
        None => why,
    }
}

/// Returns the label of a leader's own entry, if the keys that it lets expire are known.
pub(super) fn label_expiry(cluster: &Cluster, index: Index, entry: &Entry) -> Option<String> {
    let (key, count) = facts::find_expiring_keys(cluster, index, entry)?;
    let key = shown::whole(&key);
    let label = match count - 1 {
        0 => phrase!("entry.expires", key = key),
        others => phrase!("entry.expires.more", key = key, n = others),
    };
    Some(label.to_string())
}

/// Says which keys have expired. The first few are named with their values, because a key may have a new value by
/// now. The others are counted.
pub fn describe_expiries(expiries: &[&Expiry]) -> Phrase {
    let mut keys = Vec::new();
    let mut count: usize = expiries.iter().map(|expiry| expiry.count).sum();
    for key in expiries.iter().flat_map(|expiry| expiry.keys.iter().zip(&expiry.values)) {
        // A lock that one owner took twice has expired twice, and is named once.
        if keys.contains(&key) {
            count -= 1;
        } else if keys.len() < MAX_NAMED_KEYS {
            keys.push(key);
        }
    }
    let name = |(key, value): (&Bytes, &Option<Bytes>)| match value {
        Some(value) => shown::assignment(key, &shown::value(value, MAX_VALUE_LETTERS), MAX_KEY_LETTERS, &[]),
        None => shown::key(key, MAX_KEY_LETTERS, &[]),
    };
    let mut names: Vec<String> = keys.into_iter().map(name).collect();
    if count > names.len() {
        names.push(phrase!("console.expired.others", n = count - names.len()).to_string());
    }
    let expired = phrase!("console.expired", keys = Slot::List(names), n = count);
    if expiries.iter().all(|it| it.is_early) {
        phrase!("console.expired.early", expired = expired)
    } else {
        expired
    }
}

#[cfg(test)]
mod tests;
