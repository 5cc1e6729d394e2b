//! Finds the answers that would be different if the log's time moved without writes.

use crate::raft::Micros;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::statement::Operation;
use crate::store::{Bytes, Command, Store};

/// How far the log's time must be behind before an answer of `TTL` looks wrong.
const MIN_NOTICED_LAG: Micros = Micros::millis(1_000);

/// What it meant for a read that the log's time was behind the server's clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogTimeLag {
    /// The read found this key, although the key's time was up.
    Overdue(Bytes),
    /// `TTL` answered with more time than was really left.
    SlowCountdown,
}

impl LogTimeLag {
    /// Returns `None` if the lag made no difference to a read, or if a later entry has ended the lag.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn of(cluster: &Cluster, call: &Call) -> Option<LogTimeLag> {
        let Operation { command, revision: None, .. } = &*call.operation else { return None };
        let end = call.end.as_ref().filter(|_| command.reads_only() && !cluster.is_replay())?;
        let machine = cluster.machines.get(&call.asked)?;
        let store = &machine.host.as_ref()?.store;
        let answered_at = machine.clock.local_time(cluster.now).0.saturating_sub((cluster.now - end.at).0);
        if !store.is_outdated(command, answered_at) {
            return None;
        }
        let deadlines: Vec<(&[u8], u64)> =
            command.parts().iter().flat_map(|part| list_deadlines(store, part)).collect();
        if let Some((key, _)) = deadlines.iter().find(|(_, deadline)| *deadline <= answered_at) {
            return Some(LogTimeLag::Overdue(key.to_vec()));
        }
        let is_noticeable = answered_at >= store.clock() + MIN_NOTICED_LAG.0;
        (command.reads_time() && is_noticeable && !deadlines.is_empty()).then_some(LogTimeLag::SlowCountdown)
    }
}

/// Returns the keys with a time to live that one read looks at, each with its deadline.
fn list_deadlines<'a>(store: &'a Store, read: &'a Command) -> Vec<(&'a [u8], u64)> {
    if let Command::Keys { prefix } = read {
        return store.stored_with_prefix(prefix).filter_map(|(key, it)| Some((key, it.deadline?))).collect();
    }
    read.keys().into_iter().filter_map(|key| Some((&key[..], store.stored(key)?.deadline?))).collect()
}
