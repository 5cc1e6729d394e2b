//! Watches: reports of every change to a key or prefix, in order.
//!
//! A watcher sends the last revision that it knows and receives the changes after it. So it sees each change
//! once, whichever server it asks. If some revisions are already compacted, the report says so. This is like
//! etcd's watch, and unrelated to Redis's `WATCH`.

use std::fmt;

use super::revisions::record_before;
use super::{Bytes, Store, Value, text};

/// The target of a watch: the key `name` or, if `prefix` is set, all keys that start with it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WatchTarget {
    pub name: Bytes,
    pub prefix: bool,
}

/// A change of one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KeyChange {
    pub revision: u64,
    pub key: Bytes,
    /// The new value; `None` if the key was removed.
    pub value: Option<Value>,
}

/// The changes to watched keys within a range of revisions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Report {
    /// The last revision that the watcher knew.
    pub after: u64,
    /// The last revision that this report covers.
    pub upto: u64,
    /// If set, the changes up to this revision are compacted and cannot be reported.
    pub missed: Option<u64>,
    /// The changes after `missed`, oldest first.
    pub told: Vec<KeyChange>,
}

impl WatchTarget {
    /// Whether the watch includes this key.
    pub fn covers(&self, key: &[u8]) -> bool {
        if self.prefix { key.starts_with(&self.name) } else { key == self.name }
    }
}

impl Store {
    /// Reports the changes to watched keys after a revision. Stops after `limit` changes, but never within a
    /// revision.
    pub fn report(&self, watched: &WatchTarget, after: u64, limit: usize) -> Report {
        let oldest = self.oldest_revision();
        let missed = Some(oldest).filter(|oldest| *oldest > after);
        let mut report = Report { after, upto: missed.unwrap_or(after), missed, told: Vec::new() };
        let known = report.upto;
        let reported = known.min(self.revision) - oldest;
        let later = (oldest + reported + 1..).zip(self.changes.iter_from(reported as usize));
        for (revision, change) in later {
            if report.told.len() >= limit {
                break;
            }
            let covered = change.iter().map(|(key, _)| key).filter(|key| watched.covers(key));
            report.told.extend(covered.map(|key| self.change_at(key, revision)));
            report.upto = revision;
        }
        report
    }

    /// Returns the value that a key got at a revision.
    fn change_at(&self, key: &Bytes, revision: u64) -> KeyChange {
        let later = self.changes.iter_from((revision - self.oldest_revision()) as usize);
        let held_before = later.filter_map(|change| record_before(change, key)).next();
        let held = held_before.map_or_else(|| self.get(key), |record| record.as_deref());
        KeyChange { revision, key: key.clone(), value: held.map(|record| record.value.to_value()) }
    }
}

/// Prints the arguments of `WATCH`.
impl fmt::Display for WatchTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.prefix { "PREFIX " } else { "" }, text::word(&self.name))
    }
}

/// Prints `x=1` for a string, `h.k=1` for a hash, `s/a` for a set and `-x` for a removed key.
impl fmt::Display for KeyChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = text::word(&self.key);
        let list = |words: Vec<String>| words.join(",");
        match &self.value {
            None => write!(f, "-{key}"),
            Some(Value::String(bytes)) => write!(f, "{key}={}", text::word(bytes)),
            Some(Value::Hash(fields)) => {
                let pair =
                    |(field, value): (&Bytes, &Bytes)| format!("{}={}", text::word(field), text::word(value));
                write!(f, "{key}.{}", list(fields.iter().map(pair).collect()))
            }
            Some(Value::Set(members)) => {
                write!(f, "{key}/{}", list(members.iter().map(|member| text::word(member)).collect()))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::{Guarantee, Request, random};

    fn store(revisions: u64, lines: &[&str]) -> Store {
        let mut store = Store::new();
        for (line, index) in lines.iter().zip(1..) {
            let request = Request { revisions, ..random::request_of(line, index) };
            store.apply(index, 0, &request, Guarantee::ExactlyOnce);
        }
        store
    }

    fn printed(report: &Report) -> String {
        let reported: Vec<String> =
            report.told.iter().map(|reported| format!("{}:{reported}", reported.revision)).collect();
        let missed = report.missed.map_or(String::new(), |missed| format!("missed {missed} "));
        format!("{missed}{} upto {}", reported.join(" "), report.upto)
    }

    #[test]
    fn a_report_lists_the_changes_after_a_revision() {
        let lines = ["SET x 1", "SET xy 2", "MULTI SET x 2; HSET h k:1 EXEC", "DEL x h", "SSET h a", "GET x"];
        let check = |name: &str, prefix: bool, after: u64, limit: usize, expected: &str| {
            let watched = WatchTarget { name: name.into(), prefix };
            assert_eq!(printed(&store(9, &lines).report(&watched, after, limit)), expected);
        };
        check("x", false, 0, 9, "1:x=1 3:x=2 4:-x upto 5");
        check("x", true, 0, 9, "1:x=1 2:xy=2 3:x=2 4:-x upto 5");
        check("h", false, 2, 9, "3:h.k=1 4:-h 5:h/a upto 5");
        check("x", false, 0, 2, "1:x=1 3:x=2 upto 3");
        check("x", false, 5, 9, " upto 5");
        check("x", false, 7, 9, " upto 7");
        let watched = WatchTarget { name: b"x".into(), prefix: false };
        assert_eq!(printed(&store(2, &lines).report(&watched, 1, 9)), "missed 3 4:-x upto 5");
    }

    proptest! {
        #[test]
        fn successive_reports_list_each_change_once(commands in random::commands(), limit in 1..5usize) {
            let mut store = Store::new();
            for (command, index) in commands.into_iter().zip(1..) {
                store.apply(index, 1000 * index, &Request::without_session(command), Guarantee::ExactlyOnce);
            }
            let watched = WatchTarget { name: b"a".into(), prefix: false };
            let (mut reported, mut known) = (Vec::new(), 0);
            while known < store.revision() {
                let report = store.report(&watched, known, limit);
                prop_assert!(report.after == known && report.upto > known);
                reported.extend(report.told.into_iter().map(|reported| (reported.revision, reported.value)));
                known = report.upto;
            }
            let history = store.history(b"a").into_iter();
            let expected: Vec<_> = history.map(|(revision, record)| (revision, record.map(|r| r.value.to_value()))).collect();
            prop_assert_eq!(reported, expected);
        }
    }
}
