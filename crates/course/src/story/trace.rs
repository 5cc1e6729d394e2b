//! Finds out how far one write has come: where it is copied, whether it is saved, and who has applied it.

use super::saved::log_of;
use super::standing::{leadership, running_server};
use crate::raft::log::{Entry, Payload};
use crate::raft::quorum::Quorum;
use crate::raft::{Index, ServerId};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::Outcome;
use crate::sim::fate::Fate;
use crate::sim::machine::Machine;
use crate::sim::statement::ClientId;
use crate::store::wire::client_and_sequence;
use crate::store::{Command, Response, text};

/// Maximum number of entries searched at the end of each log. It is above the default of `max-uncommitted`.
const MAX_SEARCHED_ENTRIES: u64 = 1024;
/// Maximum number of characters with which a sentence names a write.
const MAX_LABEL_CHARS: usize = 16;

/// What has become of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WriteState {
    /// It isn't committed, but still may be.
    Pending,
    /// It is committed.
    Saved,
    /// It can never be committed.
    Lost,
    /// The server didn't put it into its log.
    Refused,
}

/// The receipts that a leader has for an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Receipts {
    pub leader: ServerId,
    pub count: usize,
    pub needed: usize,
    /// Whether the configuration is joint, so that the leader needs two majorities. `count` and `needed` then describe
    /// the set of voters from which more receipts are missing.
    pub is_joint: bool,
}

impl Receipts {
    /// Returns whether more are needed. An uncommitted entry can have enough just after the voters have changed,
    /// because the leader counts again only at the next answer.
    pub fn are_too_few(self) -> bool {
        self.count < self.needed
    }
}

/// One write at one moment.
pub(super) struct Trace<'a> {
    pub client: ClientId,
    pub call: &'a Call,
    pub state: WriteState,
    /// The servers that have it in their log, crashed ones included, each with its index there.
    copies: Vec<(ServerId, Index)>,
    /// The index at which it is committed; `None` if it isn't, or if a real server's journal doesn't say.
    pub committed_at: Option<Index>,
}

impl<'a> Trace<'a> {
    /// Looks for a client's write in all logs.
    pub fn of(cluster: &Cluster, client: ClientId, call: &'a Call) -> Trace<'a> {
        let applied_at = match call.fate {
            Some(Fate::Happened(index)) => Some(index),
            Some(Fate::CannotHappen) | None => call.applied,
        };
        let find = |(id, machine): (&ServerId, &Machine)| {
            Some((*id, find_request(machine, (client.0, call.sequence), applied_at)?))
        };
        let copies: Vec<(ServerId, Index)> = cluster.machines.iter().filter_map(find).collect();
        // `applied_at` alone would miss some commits: a server may wait for its disk, or crash, before it applies an
        // entry that it has committed. So also look the copies up in the record of committed entries.
        let is_committed = |(id, index): &&(ServerId, Index)| {
            cluster
                .committed()
                .term(*index)
                .is_some_and(|term| log_of(&cluster.machines[id]).term(*index) == Some(term))
        };
        let committed_at = applied_at.or_else(|| copies.iter().find(is_committed).map(|(_, index)| *index));
        let state = match call.end.as_ref().map(|end| &end.outcome) {
            _ if committed_at.is_some() => WriteState::Saved,
            Some(Outcome::Answered(_)) => WriteState::Saved,
            Some(Outcome::NotLeader | Outcome::Busy) => WriteState::Refused,
            Some(Outcome::Unknown) if call.fate == Some(Fate::CannotHappen) => WriteState::Lost,
            Some(Outcome::Unknown) | None => WriteState::Pending,
        };
        Trace { client, call, state, copies, committed_at }
    }

    /// Returns the short name of the write.
    pub fn label(&self) -> String {
        label(&self.call.operation.command)
    }

    /// Returns whether the store has answered with an error, so that the write changed no data.
    pub fn has_failed(&self) -> bool {
        matches!(self.call.end.as_ref().map(|end| &end.outcome), Some(Outcome::Answered(Response::Error(_))))
    }

    /// Returns the servers that have a copy.
    pub fn holders(&self) -> Vec<ServerId> {
        self.copies.iter().map(|(id, _)| *id).collect()
    }

    /// Returns whether this server has a copy.
    pub fn is_copied_to(&self, id: ServerId) -> bool {
        self.copies.iter().any(|(holder, _)| *holder == id)
    }

    /// Returns whether the write is in this server's data.
    pub fn is_applied_on(&self, cluster: &Cluster, id: ServerId) -> bool {
        let host = cluster.machines.get(&id).and_then(|machine| machine.host.as_ref());
        host.zip(self.committed_at).is_some_and(|(host, index)| host.store.applied() >= index.0)
    }

    /// Returns the receipts of the running leader that appended the write in its own term, if there is one.
    pub fn receipts(&self, cluster: &Cluster) -> Option<Receipts> {
        self.copies.iter().find_map(|&(leader, index)| {
            let (server, state) = (running_server(cluster, leader)?, leadership(cluster, leader)?);
            let term = server.log.term(index).filter(|term| *term == server.current_term)?;
            let is_on_disk = cluster.machines[&leader].disk.durable.log.term(index) == Some(term);
            let others = state.progress.iter().filter(|(_, progress)| progress.match_index >= index);
            let from: Vec<ServerId> = others.map(|(id, _)| *id).chain(is_on_disk.then_some(leader)).collect();
            let (count, needed) = Quorum::new(server.configuration(), leader, cluster.rules).votes(&from);
            Some(Receipts { leader, count, needed, is_joint: server.configuration().is_joint() })
        })
    }
}

/// Names a write in a few characters: `x = 1`, or `HSET pet`.
pub(super) fn label(command: &Command) -> String {
    // One character takes at most four bytes, so the rest of a long value needn't be escaped.
    let start = |bytes: &[u8]| text::escaped(&bytes[..bytes.len().min(4 * MAX_LABEL_CHARS + 4)]);
    let label = if let Command::Set { key, value, .. } = command {
        format!("{} = {}", start(key), start(value))
    } else {
        format!("{} {}", command.name(), start(command.key()))
    };
    text::cut(label.trim_end(), MAX_LABEL_CHARS)
}

/// Returns the index of a request in a server's log. Once it is applied, only that index counts.
fn find_request(machine: &Machine, request: (u32, u64), applied_at: Option<Index>) -> Option<Index> {
    let log = log_of(machine);
    let is_at = |index: &Index| log.get(*index).and_then(request_in) == Some(request);
    if let Some(index) = applied_at {
        return Some(index).filter(|index| *index <= log.prefix.index || is_at(index));
    }
    let applied = machine.host.as_ref().map_or(0, |host| host.store.applied());
    let last = log.last_index().0;
    (applied.max(last.saturating_sub(MAX_SEARCHED_ENTRIES)) + 1..=last).map(Index).find(is_at)
}

/// Returns the client and the sequence number of an entry's command.
pub(super) fn request_in(entry: &Entry) -> Option<(u32, u64)> {
    match &entry.payload {
        Payload::Command(bytes) => client_and_sequence(bytes),
        Payload::Noop | Payload::Configuration(_) => None,
    }
}
