//! The servers, clients, keys and messages that completion can offer.

use super::names::Names;
use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::sim::packet::MessageId;
use crate::store::Contents;
use crate::store::{Store, text};

/// The names that exist at one moment of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct KnownNames {
    pub names: Names,
    /// The leader's store, or else that of a running server.
    pub store: Store,
    /// The messages in flight, the oldest first.
    pub messages: Vec<MessageId>,
    pub now: Time,
}

impl KnownNames {
    /// Collects the names in a cluster.
    pub fn of(cluster: &Cluster) -> KnownNames {
        let leader = cluster.leader().and_then(|id| cluster.machines.get(&id));
        let machine = leader.or_else(|| cluster.machines.values().find(|machine| machine.host.is_some()));
        let store = machine.and_then(|machine| machine.host.as_ref()).map(|host| host.store.clone());
        KnownNames {
            names: Names::of(cluster),
            store: store.unwrap_or_default(),
            messages: cluster.network.in_flight.keys().copied().collect(),
            now: cluster.now,
        }
    }

    /// Returns the keys of the store, as one would type them.
    pub fn keys(&self) -> impl Iterator<Item = String> {
        self.store.records().map(|(key, _)| text::word(key))
    }

    /// Returns the fields of a hash or the members of a set, as one would type them.
    pub fn parts(&self, key: &[u8]) -> Vec<String> {
        match self.store.get(key).map(|record| &record.value) {
            Some(Contents::Hash(fields)) => fields.names().map(|field| text::word(field)).collect(),
            Some(Contents::Set(members)) => members.names().map(|member| text::word(member)).collect(),
            _ => Vec::new(),
        }
    }
}
