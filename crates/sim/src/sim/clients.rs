//! All clients of a run. A run may have thousands, so no event visits them all, and clones share them.

use std::collections::BTreeSet;
use std::ops::Index;

use rpds::RedBlackTreeMapSync;

use super::client::{Client, Deadline};
use super::statement::ClientId;
use crate::raft::Time;

/// The clients by number, with indexes of their timeouts and their undecided writes.
#[derive(Clone, Debug, Default)]
pub struct Clients {
    all: RedBlackTreeMapSync<ClientId, Client>,
    /// The clients that were borrowed for writing since the last `update_indexes`. The indexes leave them out.
    changed: Vec<ClientId>,
    /// The next timeout of each client that has one.
    timeouts: BTreeSet<Timeout>,
    /// The clients that have writes whose fate isn't decided.
    unsettled: BTreeSet<ClientId>,
}

/// The timeout of an operation or a watch. Timeouts are ordered as they fire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Timeout {
    pub at: Time,
    pub queue_order: u64,
    pub client: ClientId,
    /// The number of the watch, or `None` for the client's open operation.
    pub watch: Option<u64>,
}

impl Clients {
    pub fn len(&self) -> usize {
        self.all.size()
    }

    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    pub fn get(&self, id: &ClientId) -> Option<&Client> {
        self.all.get(id)
    }

    pub fn contains_key(&self, id: &ClientId) -> bool {
        self.get(id).is_some()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&ClientId, &Client)> + ExactSizeIterator {
        self.all.iter()
    }

    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &ClientId> + ExactSizeIterator {
        self.iter().map(|(id, _)| id)
    }

    pub fn values(&self) -> impl DoubleEndedIterator<Item = &Client> + ExactSizeIterator {
        self.iter().map(|(_, client)| client)
    }

    pub fn get_mut(&mut self, id: &ClientId) -> Option<&mut Client> {
        let client = self.all.get_mut(id)?;
        if self.changed.last() != Some(id) {
            self.changed.push(*id);
            if let Some(timeout) = next_timeout(client) {
                self.timeouts.remove(&timeout);
            }
            self.unsettled.remove(id);
        }
        Some(client)
    }

    /// Forgets a client. A run never does that, but a trial on a copy may.
    pub fn remove(&mut self, id: &ClientId) {
        self.get_mut(id);
        self.all.remove_mut(id);
    }

    /// Returns a client for writing, after creating it if necessary.
    pub(super) fn get_or_create(&mut self, id: ClientId) -> &mut Client {
        if !self.contains_key(&id) {
            self.all.insert_mut(id, Client::new(id));
        }
        self.get_mut(&id).expect("the client exists")
    }

    /// Changes the deadlines of all operations and watches.
    pub(super) fn change_deadlines(&mut self, change: &dyn Fn(&mut Deadline)) {
        self.update_indexes();
        for timeout in self.timeouts.clone() {
            let Some(client) = self.get_mut(&timeout.client) else { continue };
            let watches = client.watches.iter_mut().map(|watch| &mut watch.deadline);
            client.deadline.iter_mut().chain(watches).for_each(change);
        }
    }

    /// Returns the timeout that fires next, or `None` if no client waits for anything.
    pub(super) fn next_timeout(&self) -> Option<Timeout> {
        let changed = self.changed.iter().filter_map(|id| next_timeout(self.get(id)?));
        changed.chain(self.timeouts.first().copied()).min()
    }

    /// Returns the client and the sequence number of each write whose fate isn't decided.
    pub(super) fn unsettled_writes(&self) -> BTreeSet<(u32, u64)> {
        let mut writes = BTreeSet::new();
        for client in self.unsettled.iter().chain(&self.changed).filter_map(|id| self.get(id)) {
            writes.extend(client.unsettled.iter().map(|sequence| (client.id.0, *sequence)));
        }
        writes
    }

    /// Puts the changed clients back into the indexes.
    pub(super) fn update_indexes(&mut self) {
        while let Some(id) = self.changed.pop() {
            let Some(client) = self.all.get(&id) else { continue };
            self.timeouts.extend(next_timeout(client));
            if !client.unsettled.is_empty() {
                self.unsettled.insert(id);
            }
        }
    }
}

impl Index<&ClientId> for Clients {
    type Output = Client;

    fn index(&self, id: &ClientId) -> &Client {
        &self.all[id]
    }
}

fn next_timeout(client: &Client) -> Option<Timeout> {
    let timeout =
        |Deadline { at, queue_order, .. }, watch| Timeout { at, queue_order, client: client.id, watch };
    let watches = client.watches.iter().map(|watch| timeout(watch.deadline, Some(watch.number)));
    watches.chain(client.deadline.map(|deadline| timeout(deadline, None))).min()
}
