//! The server's side of watches: a client asks for the changes after a revision and waits until there are some.
//!
//! Only applied changes are reported, so any server can answer. A crash forgets the waiting watches; their clients
//! time out and ask again.

use super::{Action, Host, HostContext};
use crate::store::{Report, Store, WatchTarget};

/// The approximate maximum number of changes in one report.
const MAX_REPORTED_CHANGES: usize = 16;

/// A watch's request for changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Poll {
    /// The client.
    pub client: u32,
    /// The number of the watch among the client's watches.
    pub watch: u64,
    /// The last revision that the client knows.
    pub after: u64,
    /// The watched key or prefix.
    pub watched: WatchTarget,
}

/// A request that waits for a change.
#[derive(Clone, Debug)]
pub(super) struct Waiting {
    poll: Poll,
    /// The revision up to which nothing relevant changed.
    seen: u64,
}

impl Host {
    /// Answers a watch now, or when something changes. Ignores a late request that is older than the waiting one.
    pub fn watch(&mut self, poll: Poll, call: &mut HostContext) {
        let waits = self.watchers.get(&(poll.client, poll.watch));
        if waits.is_some_and(|waiting| waiting.poll.after > poll.after) {
            return;
        }
        let seen = poll.after;
        self.watchers.insert((poll.client, poll.watch), Waiting { poll, seen });
        self.notify_watchers(call);
    }

    pub(super) fn notify_watchers(&mut self, call: &mut HostContext) {
        let store = &self.store;
        self.watchers.retain(|_, waiting| match waiting.report(store) {
            Some(report) => {
                let Poll { client, watch, .. } = waiting.poll;
                call.actions.push(Action::Tell { client, watch, report });
                false
            }
            None => true,
        });
    }
}

impl Waiting {
    fn report(&mut self, store: &Store) -> Option<Report> {
        if store.revision() <= self.seen {
            return None;
        }
        let report = store.report(&self.poll.watched, self.seen, MAX_REPORTED_CHANGES);
        self.seen = report.upto;
        // Send an empty report before compaction would make the client think it has missed changes.
        let is_news = report.missed.is_some() || !report.told.is_empty();
        (is_news || store.oldest_revision() > self.poll.after)
            .then_some(Report { after: self.poll.after, ..report })
    }
}
