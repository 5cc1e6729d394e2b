//! Reading the store at earlier revisions.
//!
//! Changes are numbered by *revision*. For each recent change, the store keeps the *previous* records of its
//! keys, so an earlier state is rebuilt by undoing changes, and unchanged keys cost nothing. The leader puts
//! its `revisions` setting into each request, so all servers drop old changes at the same index. Reading a
//! dropped revision fails with COMPACTED.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::changes::Change;
use super::{Bytes, Contents, Error, Record, Response, Store};

/// A change in progress: the previous record of each key that it has touched.
pub(super) type PendingChange = BTreeMap<Bytes, Option<Arc<Record>>>;

/// A revision, and a key's record from then on; `None` if the key was removed.
pub type Version<'a> = (u64, Option<&'a Record>);

impl Store {
    /// The oldest revision that can be read.
    pub fn oldest_revision(&self) -> u64 {
        self.revision - self.changes.len() as u64
    }

    /// Returns the keys as they were at a revision, for reading. `TTL` still uses the current clock.
    ///
    /// # Errors
    /// COMPACTED if the revision is not kept any more, FUTURE if there is no such revision yet.
    pub fn as_of(&self, revision: u64) -> Result<Store, Error> {
        if revision < self.oldest_revision() {
            return Err(Error::compacted(revision, self.oldest_revision()));
        }
        if revision > self.revision {
            return Err(Error::future_revision(revision, self.revision));
        }
        let mut past = self.clone();
        let kept = (revision - self.oldest_revision()) as usize;
        let later: Vec<_> = self.changes.iter_from(kept).collect();
        later.iter().rev().for_each(|change| past.undo(change.iter().map(|(key, before)| (key, before))));
        past.changes = self.changes.iter().take(kept).cloned().collect();
        past.revision = revision;
        Ok(past)
    }

    /// Returns a key's versions, oldest first: its record at the oldest kept revision, then one for each
    /// change. Deleted and expired keys have a history too.
    pub fn history(&self, key: &[u8]) -> Vec<Version<'_>> {
        let numbered = (self.oldest_revision() + 1..).zip(self.changes.iter());
        let changes = numbered
            .filter_map(|(revision, change)| Some((revision, record_before(change, key)?.as_deref())));
        let changes: Vec<Version> = changes.collect();
        let now = self.get(key);
        let first = changes.first().map_or(now, |(_, before)| *before);
        let since = changes.iter().skip(1).map(|(_, before)| *before).chain([now]);
        let versions = changes.iter().map(|(revision, _)| *revision).zip(since);
        first.map(|record| (record.revision, Some(record))).into_iter().chain(versions).collect()
    }

    /// Records a change as the next revision. Returns `false`, and does nothing, if none of its keys existed
    /// before or exists now.
    pub(super) fn finish_change(&mut self, mut change: PendingChange) -> bool {
        change.retain(|key, before| before.is_some() || self.get(key).is_some());
        if change.is_empty() {
            return false;
        }
        self.revision += 1;
        for key in change.keys() {
            self.records.update(key, |record| Arc::make_mut(record).revision = self.revision);
        }
        self.changes.push(change.into_iter().collect());
        true
    }

    /// Restores the records that a change replaced.
    pub(super) fn undo<'a>(
        &mut self,
        change: impl IntoIterator<Item = (&'a Bytes, &'a Option<Arc<Record>>)>,
    ) {
        for (key, before) in change {
            self.remove(key);
            if let Some(record) = before {
                let deadline = record.deadline.map(|deadline| (deadline, key.clone()));
                deadline.map(|deadline| self.deadlines.insert(deadline, ()));
                self.records.insert(key.clone(), record.clone());
            }
        }
    }

    /// Returns a shared handle to a key's record.
    pub(super) fn shared_record(&self, key: &[u8]) -> Option<Arc<Record>> {
        self.records.get(key).cloned()
    }

    /// Drops all but the latest `count` changes.
    pub(super) fn keep_revisions(&mut self, count: u64) {
        let excess = (self.changes.len() as u64).saturating_sub(count) as usize;
        if excess > 0 {
            self.changes.drop_oldest(excess);
        }
    }
}

/// Builds the response to `HISTORY`: each revision, followed by the key's value from then on.
pub(super) fn answer(history: Vec<Version>) -> Response {
    let held = |record: Option<&Record>| match record.map(|record| &record.value) {
        None => Response::Nil,
        Some(Contents::String(bytes)) => Response::Value(bytes.clone()),
        Some(Contents::Hash(fields)) => Response::List(fields.names_and_values().cloned().collect()),
        Some(Contents::Set(members)) => Response::List(members.names().cloned().collect()),
    };
    let both = |(revision, record): Version| [Response::Count(revision as i64), held(record)];
    Response::Each(history.into_iter().flat_map(both).collect())
}

/// Returns a key's record before a change, or `None` if the change did not touch the key.
pub(super) fn record_before<'a>(change: &'a Change, key: &[u8]) -> Option<&'a Option<Arc<Record>>> {
    change.iter().find(|(changed, _)| changed == key).map(|(_, before)| before)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::{Guarantee, Request, random};

    /// Runs lines of `command -> answer`. A command that ends in `@5` reads revision 5.
    fn check(revisions: u64, script: &str) -> Store {
        let mut store = Store::new();
        let lines = script.lines().map(str::trim).filter(|line| !line.is_empty());
        for (line, index) in lines.zip(1..) {
            let (command, answer) = line.split_once(" -> ").unwrap();
            let (command, as_of) = command
                .split_once(" @")
                .map_or((command, None), |(command, revision)| (command, Some(revision.parse().unwrap())));
            let request = Request { revisions, as_of, ..random::request_of(command, index) };
            let applied = store.apply(index, 0, &request, Guarantee::ExactlyOnce);
            assert_eq!(applied.response.to_string(), answer, "{line}");
        }
        store
    }

    #[test]
    fn reading_an_old_revision_returns_the_old_values() {
        check(
            9,
            r#"
            SET x 1 -> OK
            HSET h k:1 -> 1
            SET x 2 -> OK
            DEL x h -> 2
            SSET x a -> 1
            GET x @0 -> nil
            GET x @1 -> "1"
            GET x @2 -> "1"
            GET x @3 -> "2"
            HGETALL h @2 -> "k" "1"
            HGETALL h @4 -> none
            KEYS @3 -> "h" "x"
            KEYS @4 -> none
            GET x @5 -> error WRONGTYPE x holds a SET, GET needs a STRING
            GET x @6 -> error FUTURE revision 6 is not there yet, the latest is 5
            HISTORY x @3 -> 1; "1"; 3; "2"
            EXISTS x h @3 -> 2
            "#,
        );
    }

    #[test]
    fn compacted_revisions_cannot_be_read() {
        let store = check(
            2,
            r#"
            SET x 1 -> OK
            SET y 1 -> OK
            SET x 2 -> OK
            DEL y -> 1
            GET x @1 -> error COMPACTED revision 1 is compacted, the oldest kept is 2
            GET x @2 -> "1"
            HISTORY x -> 1; "1"; 3; "2"
            HISTORY y -> 2; "1"; 4; nil
            HISTORY z -> none
            SET x 3 -> OK
            SET x 4 -> OK
            HISTORY y -> none
            HISTORY x -> 3; "2"; 5; "3"; 6; "4"
            "#,
        );
        assert_eq!((store.oldest_revision(), store.revision()), (4, 6));
        check(
            0,
            "SET x 1 -> OK\nGET x @1 -> \"1\"\nGET x @0 -> error COMPACTED revision 0 is compacted, the oldest kept is 1",
        );
    }

    #[test]
    fn hashes_sets_and_expired_keys_have_a_history() {
        let mut store = check(
            9,
            r#"
            HSET h b:2 a:1 -> 2
            HDEL h b -> 1
            SSET s a -> 1
            SET x 1 TTL 1ms -> OK
            HISTORY h -> 1; "a" "1" "b" "2"; 2; "a" "1"
            HISTORY s -> 3; "a"
            "#,
        );
        store.apply_nothing(9, 1000);
        let read = |line: &str| store.read(&random::request_of(line, 1).command, None).to_string();
        assert_eq!(read("HISTORY x"), "4; \"1\"; 5; nil");
        assert_eq!(store.as_of(4).unwrap().get(b"x").unwrap().revision, 4);
    }

    proptest! {
        #[test]
        fn keeping_no_revisions_equals_dropping_them_afterwards(commands in random::commands()) {
            let mut store = Store::new();
            for (command, index) in commands.into_iter().zip(1..) {
                let mut other = store.clone();
                let request = Request { revisions: 5, ..Request::without_session(command) };
                let expected = other.apply(index, 1000 * index, &request, Guarantee::ExactlyOnce);
                if index % 3 == 0 {
                    store = other;
                    continue;
                }
                other.keep_revisions(0);
                let request = Request { revisions: 0, ..request };
                prop_assert_eq!(store.apply(index, 1000 * index, &request, Guarantee::ExactlyOnce), expected);
                prop_assert_eq!(&store, &other);
            }
        }

        /// Compares with a clone that was taken at each revision.
        #[test]
        fn earlier_states_are_rebuilt_exactly(commands in random::commands(), revisions in 0..30u64) {
            let (mut store, mut then) = (Store::new(), vec![Store::new()]);
            for (command, index) in commands.into_iter().zip(1..) {
                let request = Request { revisions, ..Request::without_session(command) };
                // Expiring keys make a separate revision.
                store.apply_nothing(index, 1000 * index);
                (store.revision() >= then.len() as u64).then(|| then.push(store.clone()));
                store.apply(index, 1000 * index, &request, Guarantee::ExactlyOnce);
                (store.revision() >= then.len() as u64).then(|| then.push(store.clone()));
            }
            prop_assert_eq!(then.len() as u64, store.revision() + 1);
            prop_assert!(store.revision() - store.oldest_revision() <= revisions + 1);
            for (old, revision) in then.iter().zip(0..) {
                match store.as_of(revision) {
                    Ok(past) => prop_assert_eq!(&past.records, &old.records),
                    Err(_) => prop_assert!(revision < store.oldest_revision()),
                }
            }
            prop_assert!(store.as_of(store.revision() + 1).is_err());
        }

        #[test]
        fn history_agrees_with_reads_of_old_revisions(commands in random::commands()) {
            let mut store = Store::new();
            for (command, index) in commands.into_iter().zip(1..) {
                let request = Request { revisions: 20, ..Request::without_session(command) };
                store.apply(index, 1000 * index, &request, Guarantee::ExactlyOnce);
            }
            for key in [b"a", b"b", b"c"] {
                let history = store.history(key);
                for revision in store.oldest_revision()..=store.revision() {
                    let past = store.as_of(revision).unwrap();
                    let version = history.iter().rev().find(|(since, _)| *since <= revision);
                    prop_assert_eq!(version.and_then(|(_, record)| *record), past.get(key));
                }
            }
        }
    }
}
