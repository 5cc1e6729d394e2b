//! Checks watches and reads of old revisions.
//!
//! A revision never changes, so answers are looked up and no search is needed. A watch must get every change once and
//! in order, even across servers. It may skip compacted changes only if it is told so. `HISTORY` and the start of a
//! `WATCH` must reflect some state between call and answer; for local reads, any earlier state too.

use std::ops::RangeInclusive;
use std::sync::Arc;

use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::is_promised;
use crate::check::changes::Change;
use crate::check::linearize::{CallId, Model, Verdict};
use crate::check::model::{ExpectedAnswer, State, StoreModel, StoredKey};
use crate::check::sparse_table::SparseTable;
use crate::sim::event::Outcome;
use crate::sim::settings::Reads;
use crate::sim::statement::Operation;
use crate::sim::watch::WatchEvent;
use crate::store::{Bytes, Code, Command, Contents, Response, WatchTarget, text};

/// All revisions, and the position of each watch in them.
#[derive(Clone, Debug, Default)]
pub(super) struct RevisionLog {
    changes: SparseTable<Arc<Change>>,
    /// An index of `changes`: each key, with each revision that changed it.
    by_key: RedBlackTreeSetSync<(Bytes, u64)>,
    revision: u64,
    oldest_revision: u64,
    reads: Vec<OpenRead>,
    watches: RedBlackTreeMapSync<CallId, Watch>,
    /// Whether the revisions are unknown, which turns these checks off.
    pub is_disabled: bool,
    is_violated: bool,
}

/// An unanswered read whose answer depends on revisions.
#[derive(Clone, Debug)]
struct OpenRead {
    call: CallId,
    operation: Arc<Operation>,
    /// Lower bounds for the store's latest and oldest revision at the time when the read is served.
    min_latest_revision: u64,
    min_oldest_revision: u64,
}

#[derive(Clone, Debug)]
struct Watch {
    watched: WatchTarget,
    /// The revision and key of the last change delivered. The key is `None` if the whole revision was delivered.
    last_delivered: (u64, Option<Bytes>),
}

/// A revision, a key that it changed, and the new value (`None` if the key was deleted).
type KeyVersion<'a> = (u64, &'a Bytes, Option<&'a Contents>);

impl RevisionLog {
    pub fn verdict(&self) -> Verdict {
        if self.is_violated { Verdict::NotLinearizable } else { Verdict::Linearizable }
    }

    pub fn revisions(&self) -> (u64, u64) {
        (self.revision, self.oldest_revision)
    }

    pub fn changed(&mut self, change: Arc<Change>) {
        (self.revision, self.oldest_revision) = (change.revision, change.oldest);
        for (key, _) in &change.keys {
            self.by_key.insert_mut((key.clone(), self.revision));
        }
        if !change.keys.is_empty() {
            *self.changes.slot(self.revision) = Some(change);
        }
    }

    /// Records and returns a violation, unless the checks are off.
    fn report_violation(&mut self, why: Option<String>) -> Option<String> {
        let why = why.filter(|_| !self.is_disabled);
        self.is_violated |= why.is_some();
        why
    }
}

// Watches.
impl RevisionLog {
    /// Checks that a watch has received every change up to revision `after` before it asks for later ones.
    pub(crate) fn check_watch_request(
        &mut self,
        watch: CallId,
        watched: &WatchTarget,
        after: u64,
    ) -> Option<String> {
        let Some(known) = self.watches.get(&watch) else {
            let new = Watch { watched: watched.clone(), last_delivered: (after, None) };
            self.watches.insert_mut(watch, new);
            return None;
        };
        let skipped = self.next_undelivered(known).filter(|(revision, ..)| *revision <= after);
        let why = skipped.map(|one| {
            format!("{} did not receive {}", describe_watcher(watch, known), describe_change(one))
        });
        self.set_last_reported(watch, (after, None));
        self.report_violation(why)
    }

    /// Checks an event that a watch received.
    pub(crate) fn check_watch_event(&mut self, watch: CallId, event: &WatchEvent) -> Option<String> {
        let known = self.watches.get(&watch)?;
        let (why, reported) = match event {
            WatchEvent::Missed { upto } => {
                let oldest = self.oldest_revision;
                let why = format!(
                    "{} was told that revision {upto} is compacted, but the oldest revision kept is {oldest}",
                    describe_watcher(watch, known)
                );
                ((*upto > oldest).then_some(why), (*upto, None))
            }
            WatchEvent::Change(reported) => {
                let held = reported.value.as_ref().map(Contents::of);
                let one = (reported.revision, &reported.key, held.as_ref());
                let expected = self.next_undelivered(known);
                let why = (expected != Some(one)).then(|| {
                    let instead = expected.map_or("nothing".into(), describe_change);
                    format!(
                        "{} received {}, but should have received {instead}",
                        describe_watcher(watch, known),
                        describe_change(one)
                    )
                });
                (why, (reported.revision, Some(reported.key.clone())))
            }
        };
        self.set_last_reported(watch, reported);
        self.report_violation(why)
    }

    fn set_last_reported(&mut self, watch: CallId, reported: (u64, Option<Bytes>)) {
        if let Some(known) = self.watches.get_mut(&watch) {
            known.last_delivered = reported;
        }
    }

    /// Returns the first change that a watch hasn't received.
    fn next_undelivered(&self, watch: &Watch) -> Option<KeyVersion<'_>> {
        let (revision, key) = &watch.last_delivered;
        let ones = self.changes.from(*revision).flat_map(|(revision, change)| {
            change.keys.iter().map(move |(key, kept)| (revision, key, kept.as_ref().map(|kept| &kept.held)))
        });
        let is_told = |one: &KeyVersion| one.0 == *revision && key.as_ref().is_none_or(|key| one.1 <= key);
        ones.into_iter().find(|one| !is_told(one) && watch.watched.covers(one.1))
    }
}

/// Whether the operation's answer depends on revisions, and not only on the latest state.
pub(in crate::check) fn needs_revisions(operation: &Operation) -> bool {
    match operation.command {
        Command::History { .. } | Command::Watch { .. } => true,
        Command::Unwatch => false,
        _ => operation.revision.is_some(),
    }
}

// Reads of old revisions.
impl RevisionLog {
    pub(crate) fn begin_call(&mut self, call: CallId, operation: &Arc<Operation>, reads: Reads) {
        if needs_revisions(operation) {
            let promised = is_promised(operation, reads);
            let (latest, oldest) = if promised { (self.revision, self.oldest_revision) } else { (0, 0) };
            self.reads.push(OpenRead {
                call,
                operation: operation.clone(),
                min_latest_revision: latest,
                min_oldest_revision: oldest,
            });
        }
    }

    pub fn end_call(&mut self, call: CallId, outcome: &Outcome) -> Option<String> {
        let index = self.reads.iter().position(|read| read.call == call)?;
        let read = self.reads.swap_remove(index);
        let Outcome::Answered(response) = outcome else { return None };
        let why = (!self.is_valid_answer(&read, response)).then(|| {
            format!(
                "no state of the store explains this answer: c{}: {} -> {response}",
                call.0, read.operation
            )
        });
        self.report_violation(why)
    }

    fn is_valid_answer(&self, read: &OpenRead, response: &Response) -> bool {
        let Operation { command, revision, .. } = &*read.operation;
        match (response, revision) {
            (Response::Error(error), _) if error.code == Code::SessionExpired => true,
            (Response::Error(error), Some(asked)) if error.code == Code::Compacted => {
                *asked < self.oldest_revision
            }
            (Response::Error(error), Some(asked)) if error.code == Code::Future => {
                *asked > read.min_latest_revision
            }
            (_, Some(asked)) if *asked > self.revision => false,
            _ => {
                let latest = revision.map_or(read.min_latest_revision..=self.revision, |asked| asked..=asked);
                match command {
                    Command::Watch { .. } => {
                        matches!(response, Response::Count(from) if u64::try_from(*from).is_ok_and(|from| latest.contains(&from)))
                    }
                    Command::History { key } => {
                        self.is_possible_history(key, latest, read.min_oldest_revision, response)
                    }
                    command => {
                        let reported = StoreModel::step(&mut self.keys_at(*latest.end(), command), command);
                        ExpectedAnswer::from_response(response).is_none_or(|actual| actual == reported)
                    }
                }
            }
        }
    }

    /// Returns what the keys of a command held at a revision.
    fn keys_at(&self, revision: u64, command: &Command) -> State {
        let mut keys = State::default();
        for key in command.keys() {
            keys.set(key, self.versions(key, revision).next_back().and_then(|(_, kept)| kept.cloned()));
        }
        if command.reads_all_keys() {
            let until = self.changes.iter().take_while(|(number, _)| *number <= revision);
            for (key, kept) in until.flat_map(|(_, change)| change.keys.iter()) {
                keys.set(key, kept.clone());
            }
        }
        keys
    }

    /// Returns the revisions up to `last` that changed a key, each with what the key then held.
    fn versions(&self, key: &Bytes, last: u64) -> impl DoubleEndedIterator<Item = (u64, Option<&StoredKey>)> {
        self.by_key.range((key.clone(), 0)..=(key.clone(), last)).filter_map(|(key, revision)| {
            Some((*revision, self.changes.get(*revision)?.of_key(key)?.as_ref()))
        })
    }

    /// Whether `response` is a valid answer to `HISTORY` at some revision in `latest`. The store may have been
    /// compacted up to any revision from `oldest` to the oldest one kept now.
    fn is_possible_history(
        &self,
        key: &Bytes,
        latest: RangeInclusive<u64>,
        oldest: u64,
        response: &Response,
    ) -> bool {
        let Response::Each(reported) = response else { return false };
        // Of the versions that were compacted before the call, only the last can be in the answer.
        let mut versions = Vec::new();
        for (revision, kept) in self.versions(key, *latest.end()).rev() {
            versions.push((revision, kept));
            if revision <= oldest.min(*latest.start()) {
                break;
            }
        }
        versions.reverse();
        let at_most = |revision: u64| versions.partition_point(|(made, _)| *made <= revision);
        let ends = at_most(*latest.start())..=at_most(*latest.end());
        let begins = at_most(oldest)..=at_most(self.oldest_revision);
        let is_told = |begin: usize, end: usize| {
            // The value at the oldest revision is part of the history, if there was one.
            let first = begin.checked_sub(1).filter(|first| versions[*first].1.is_some() && *first < end);
            let all = first.into_iter().chain(begin..end).map(|index| versions[index]);
            all.flat_map(|(revision, kept)| [Response::Count(revision as i64), history_value(kept)])
                .eq(reported.iter().cloned())
        };
        begins.into_iter().any(|begin| ends.clone().any(|end| is_told(begin, end)))
    }
}

/// Converts a key's contents to the form in which `HISTORY` returns them.
fn history_value(kept: Option<&StoredKey>) -> Response {
    match kept.map(|kept| &kept.held) {
        None => Response::Nil,
        Some(Contents::String(text)) => Response::Value(text.clone()),
        Some(Contents::Hash(fields)) => Response::List(fields.names_and_values().cloned().collect()),
        Some(Contents::Set(members)) => Response::List(members.names().cloned().collect()),
    }
}

fn describe_watcher((client, _): CallId, watch: &Watch) -> String {
    format!("c{client} watches {} and", watch.watched)
}

/// Formats a change, as in `x=1 of revision 4`.
fn describe_change((revision, key, held): KeyVersion) -> String {
    let key = text::name(key);
    let list =
        |words: Vec<&Bytes>| words.into_iter().map(|word| text::name(word)).collect::<Vec<_>>().join(",");
    let change = match held {
        None => format!("-{key}"),
        Some(Contents::String(text)) => format!("{key}={}", text::name(text)),
        Some(Contents::Hash(fields)) => {
            format!("{key}.{}", list(fields.names_and_values().collect()))
        }
        Some(Contents::Set(members)) => format!("{key}/{}", list(members.names().collect())),
    };
    format!("{change} of revision {revision}")
}
