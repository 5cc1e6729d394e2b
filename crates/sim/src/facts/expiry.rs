//! Works out when keys expire, and finds the answers that would be different if the log's time moved without writes.

use super::{Reply, reaches_majority, running_servers};
use crate::host::system_command;
use crate::raft::log::Entry;
use crate::raft::log::Payload;
use crate::raft::{Index, Micros, ServerId, Time};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::expired::Expiry;
use crate::sim::machine::Machine;
use crate::sim::settings::Reads;
use crate::sim::statement::{Operation, ReadMode};
use crate::store::system::SystemCommand;
use crate::store::{Bytes, Command, Response, Store};

/// How far the log's time must be from a server's clock before an answer of `TTL` looks wrong.
const MIN_NOTICED_LAG: Micros = Micros::millis(1_000);

/// How far a key with a time to live is from expiring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeLeft {
    /// The leader's clock reaches the deadline at this simulation time, which is still to come.
    Until(Time),
    /// The time is up, and the entry that removes the key is under way.
    Expiring,
    /// The time is up, and the leader's next entry will remove the key.
    AwaitsEntry,
    AwaitsLeader,
    AwaitsMajority,
}

impl TimeLeft {
    /// Returns the countdown of a deadline in log time, at the simulation time `now`. Without a leader, it goes by the
    /// clock of the server that has applied the most.
    pub fn of(cluster: &Cluster, deadline: u64, now: Time) -> TimeLeft {
        let deadline = Time(deadline);
        let leader = cluster.leader();
        let machine = leader.map(|id| &cluster.machines[&id]).or_else(|| find_furthest(cluster));
        let is_proposed =
            machine.and_then(|it| it.host.as_ref()).is_some_and(|host| host.has_entry_since(deadline));
        let due_at = machine.map_or(deadline, |machine| machine.clock.simulation_time(deadline));
        if due_at > now && !is_proposed {
            TimeLeft::Until(due_at)
        } else if leader.is_some_and(|id| reaches_majority(cluster, id)) {
            if is_proposed { TimeLeft::Expiring } else { TimeLeft::AwaitsEntry }
        } else if running_servers(cluster).any(|server| reaches_majority(cluster, server.id)) {
            TimeLeft::AwaitsLeader
        } else {
            TimeLeft::AwaitsMajority
        }
    }

    /// Returns the countdown of a key's newest value; `None` if the key is gone or has no deadline.
    pub fn of_key(cluster: &Cluster, key: &[u8]) -> Option<TimeLeft> {
        let deadline = find_furthest(cluster)?.host.as_ref()?.store.get(key)?.deadline?;
        Some(TimeLeft::of(cluster, deadline, cluster.now))
    }
}

/// Returns the machine whose store has applied the most entries.
fn find_furthest(cluster: &Cluster) -> Option<&Machine> {
    cluster.machines.values().max_by_key(|machine| machine.host.as_ref().map(|host| host.store.applied()))
}

/// Returns whether any server holds a key with a time to live.
pub fn has_deadlines(cluster: &Cluster) -> bool {
    cluster
        .machines
        .values()
        .flat_map(|machine| &machine.host)
        .any(|host| host.store.next_deadline().is_some())
}

/// Returns the latest expiries, oldest first.
pub fn recent_expiries(cluster: &Cluster) -> impl DoubleEndedIterator<Item = &Expiry> {
    cluster.expiries.iter()
}

/// Returns the first of the keys that a leader's own entry lets expire, with the number of all those keys. Until the entry
/// is applied, those are the keys that are overdue at its time. Returns `None` for other entries, and if no key is known.
pub fn find_expiring_keys(cluster: &Cluster, index: Index, entry: &Entry) -> Option<(Bytes, usize)> {
    // A new leader's empty entry has a time too, so keys that became overdue during the election expire with it.
    if entry.payload != Payload::Noop && system_command(&entry.payload) != Some(SystemCommand::Expire) {
        return None;
    }
    if index <= cluster.highest_applied() && cluster.committed().term(index) == Some(entry.term) {
        let expiry = recent_expiries(cluster).rfind(|expiry| expiry.index == index)?;
        return Some((expiry.keys.first()?.clone(), expiry.count));
    }
    // An entry that is overruled is only in the logs of servers that are behind, and their stores still have its keys.
    let holders = cluster.machines.values().flat_map(|machine| &machine.host);
    let holders = holders.filter(|host| host.server.log.term(index) == Some(entry.term));
    let host = holders.max_by_key(|host| host.store.applied())?;
    let earlier = host.server.log.get(index.previous()).map_or(0, |previous| previous.stamp.0);
    let mut keys = host.store.keys_due_between(earlier, entry.stamp.0);
    Some((keys.next()?.clone(), 1 + keys.count()))
}

/// Returns whether a leader puts a read into its log, so that the entry advances the log's time. For `TTL`, that is known
/// before the read arrives.
pub fn advances_log_time(cluster: &Cluster, call: &Call) -> bool {
    let Operation { command, how, .. } = &*call.operation;
    let is_asked_for = *how == ReadMode::AsSet && call.read_mode == Reads::Log;
    let is_for_leader = *how == ReadMode::AsSet && !call.is_local_read();
    let will_take_entry = call.end.is_none()
        && is_for_leader
        && command.reads_time()
        && (cluster.settings.expiry || cluster.is_replay());
    command.reads_only() && !is_asked_for && (call.observed.appended_in.0 > 0 || will_take_entry)
}

/// Returns how much longer a key had to live than `TTL` answered, because a fast clock had moved the log's time beyond the
/// clock of the server that answered. Returns `None` for other reads.
pub fn find_log_time_lead(cluster: &Cluster, call: &Call) -> Option<Micros> {
    let lead = call.observed.log_time_lead;
    let is_countdown = matches!(Reply::of(call), Reply::Answered(Response::Lasts(Some(_)), _));
    (lead >= MIN_NOTICED_LAG && is_countdown && !cluster.is_replay()).then_some(lead)
}

/// Returns the leader, and by how much the log's time is ahead of its clock. The log's time stands still until the clock has
/// caught up, so keys live that much longer. Returns `None` if it isn't noticeably ahead, or no key has a time to live.
pub fn find_stalled_log_time(cluster: &Cluster) -> Option<(ServerId, Micros)> {
    let leader = cluster.leader().filter(|_| !cluster.is_replay())?;
    let machine = &cluster.machines[&leader];
    let store = &machine.host.as_ref()?.store;
    let lead = Micros(store.clock().checked_sub(machine.clock.local_time(cluster.now).0)?);
    (lead >= MIN_NOTICED_LAG && store.next_deadline().is_some()).then_some((leader, lead))
}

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
    pub fn of(cluster: &Cluster, call: &Call) -> Option<LogTimeLag> {
        let Operation { command, revision: None, .. } = &*call.operation else { return None };
        call.end.as_ref().filter(|_| command.reads_only() && !cluster.is_replay())?;
        let store = &cluster.machines.get(&call.asked)?.host.as_ref()?.store;
        let answered_at = call.observed.answered_at.0;
        if !store.is_outdated(command, answered_at) {
            return None;
        }
        let deadlines: Vec<(&[u8], u64)> =
            command.parts().iter().flat_map(|part| list_deadlines(store, part)).collect();
        if let Some((key, _)) = deadlines.iter().find(|(_, deadline)| *deadline <= answered_at) {
            return Some(LogTimeLag::Overdue(key.to_vec()));
        }
        let is_local = call.operation.how == ReadMode::Local
            || call.operation.how == ReadMode::AsSet && call.read_mode == Reads::Local;
        let has_own_time = call.observed.appended_in.0 > 0 || is_local && cluster.settings.expiry;
        let is_noticeable = !has_own_time && answered_at >= store.clock() + MIN_NOTICED_LAG.0;
        (command.reads_time() && is_noticeable && !deadlines.is_empty()).then_some(LogTimeLag::SlowCountdown)
    }
}

/// Returns the keys with a time to live that one read looks at, each with its deadline.
fn list_deadlines<'a>(store: &'a Store, read: &'a Command) -> Vec<(&'a [u8], u64)> {
    if let Command::Keys { prefix } = read {
        return store.records_with_prefix(prefix).filter_map(|(key, it)| Some((key, it.deadline?))).collect();
    }
    read.keys().into_iter().filter_map(|key| Some((&key[..], store.get(key)?.deadline?))).collect()
}
