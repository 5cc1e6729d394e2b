//! Finds out how far one write has come: where it is copied, whether it is saved, and who has applied it.

use std::ops::RangeInclusive;

use super::{Effect, Receipts, Repeat, Replication, SavedEntries, is_overruled, log_of};
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::quorum::majority;
use crate::raft::{Index, ServerId, Term};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::committed::{Commitment, CommittedEntry};
use crate::sim::event::Outcome;
use crate::sim::fate::{Fate, request_in_entry};
use crate::sim::machine::Machine;
use crate::sim::packet::Body;
use crate::sim::statement::ClientId;
use crate::store::{Code, Command, Guarantee, Response, decode_command, shown};

/// Maximum number of entries searched at the end of each log. It is above the default of `max-uncommitted`.
const MAX_SEARCHED_ENTRIES: u64 = 1024;
/// Maximum number of characters with which a sentence names a write.
const MAX_LABEL_CHARS: usize = 28;
/// The number of characters of a key that a label still names.
const MAX_LABEL_KEY_CHARS: usize = 40;

/// What has become of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteState {
    /// It isn't committed, but still may be.
    Pending,
    /// It is committed.
    Saved,
    /// It can never be committed.
    Lost,
    /// The server didn't put it into its log.
    Refused,
}

/// Where a write is now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Location {
    /// It is committed at this index, and a log or a snapshot has it.
    Committed(Index),
    /// A store has applied it, at an index that is no longer known.
    Applied,
    /// These servers have it at this index, and it may still be committed. That takes `missing` more voters
    /// to store it. `needed` is the size of a majority, in a joint change that of the new voters.
    Copied { index: Index, on: Vec<ServerId>, missing: usize, needed: usize },
    /// These servers have it at this index, but it can't be committed there.
    Overruled { index: Index, on: Vec<ServerId> },
    /// It is in no log, but a message carries it.
    InFlight,
    /// It is in no log and no message. If it was saved, Raft's guarantee is broken.
    Nowhere,
}

/// One write at one moment.
pub struct Trace<'a> {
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
        let is_suspect = cluster.committed().is_suspect();
        let find = |(id, machine): (&ServerId, &Machine)| {
            Some((*id, find_request(machine, client, call, is_suspect)?))
        };
        let copies: Vec<(ServerId, Index)> = cluster.machines.iter().filter_map(find).collect();
        // `applied_at` alone would miss some commits: a server may wait for its disk, or crash, before it applies an
        // entry that it has committed. So also look the copies up in the record of committed entries.
        let is_committed = |(id, index): &&(ServerId, Index)| {
            log_of(&cluster.machines[id]).get(*index).is_none_or(|entry| {
                cluster.committed().contains(*index, entry.term, Some(&entry.payload)) == Some(true)
            })
        };
        // With a rule off, a server may apply an entry that no leader has committed.
        let applied_at = call.applied_at().filter(|_| !is_suspect || copies.is_empty());
        let committed_at = applied_at.or_else(|| copies.iter().find(is_committed).map(|(_, index)| *index));
        let state = match call.end.as_ref().map(|end| &end.outcome) {
            _ if committed_at.is_some() => WriteState::Saved,
            Some(Outcome::Answered(_)) => WriteState::Saved,
            Some(Outcome::NotLeader | Outcome::Busy) => WriteState::Refused,
            // Without Raft's guarantees, any copy may still be committed.
            Some(Outcome::Unknown) if is_suspect && !copies.is_empty() => WriteState::Pending,
            Some(Outcome::Unknown) if is_ruled_out(cluster, client, call) => WriteState::Lost,
            Some(Outcome::Unknown) | None => WriteState::Pending,
        };
        Trace { client, call, state, copies, committed_at }
    }

    /// Returns the short name of the write. If its key is too long for that, the name has its entry's index: `SET … (#9)`.
    pub fn label(&self) -> String {
        let command = &self.call.operation.command;
        match self.committed_at.or(self.copies.first().map(|(_, index)| *index)) {
            Some(index) if command.key().len() > MAX_LABEL_KEY_CHARS => {
                format!("{} (#{index})", label(command))
            }
            Some(_) | None => label(command),
        }
    }

    /// Returns the servers that have the write in their log, each with its index there.
    pub fn copies(&self) -> &[(ServerId, Index)] {
        &self.copies
    }

    /// Returns whether the store has answered with an error, so that the write changed no data. An expired session is
    /// no such error, because an earlier copy of the request may have taken effect. Neither is a `CAS` that
    /// has undone its `MULTI`, which is described like any other condition.
    pub fn has_failed(&self) -> bool {
        let outcome = self.call.end.as_ref().map(|end| &end.outcome);
        matches!(outcome, Some(Outcome::Answered(Response::Error(error))) if error.code != Code::CasFailed)
            && !self.call.is_unknown()
    }

    /// Returns what the write did to the data; `None` until a store has applied it.
    pub fn effect(&self) -> Option<Effect> {
        self.call.observed.effect.or_else(|| match &self.call.end.as_ref()?.outcome {
            Outcome::Answered(response) if !self.call.is_unknown() => {
                Some(Effect::of(&self.call.operation.command, response))
            }
            Outcome::Answered(_) | Outcome::NotLeader | Outcome::Busy | Outcome::Unknown => None,
        })
    }

    /// Returns what the stores did with a second entry of this write; `None` if they have applied none.
    pub fn repeat(&self) -> Option<Repeat> {
        repeat_of(self.call)
    }

    /// Returns whether `leader` appended the write the last time that it led, and that entry can't be committed any more.
    /// The client may not know that yet, and may send the write again.
    pub fn is_discarded_from(&self, cluster: &Cluster, leader: ServerId) -> bool {
        let last_term = cluster.leaders.iter().rfind(|it| it.server == leader).map(|it| it.term);
        last_term == Some(self.call.observed.appended_in)
            && self.state != WriteState::Saved
            && !cluster.can_commit_request(self.client, self.call.sequence)
    }

    /// Returns whether the write was saved, but is lost. That takes a broken rule or lost disks.
    pub fn is_erased(&self, cluster: &Cluster) -> bool {
        let request = Some((self.client.0, self.call.sequence));
        // A write has no recorded index if another leader's entry was applied at that index first.
        let is_own = |lost: &CommittedEntry| {
            self.committed_at.is_none_or(|index| index == lost.index) && lost.request() == request
        };
        self.committed_at.is_some() && self.copies.is_empty() && !cluster.is_replay()
            || self.state == WriteState::Saved && cluster.committed().lost().iter().any(is_own)
    }

    /// Returns where the write is. If its client sent it twice, that is the copy that has come furthest.
    pub fn location(&self, cluster: &Cluster) -> Location {
        let Some((commitment, index, term)) = self.best_copy(cluster) else {
            return match self.state {
                WriteState::Saved if self.is_erased(cluster) => Location::Nowhere,
                WriteState::Saved => self.committed_at.map_or(Location::Applied, Location::Committed),
                _ if cluster.holds_request(self.client, self.call.sequence) => Location::InFlight,
                WriteState::Pending | WriteState::Lost | WriteState::Refused => Location::Nowhere,
            };
        };
        let on = self.copies.iter().filter(|(_, at)| *at == index).map(|(id, _)| *id).collect();
        match commitment {
            Commitment::Committed => Location::Committed(index),
            Commitment::Open => {
                let Replication { missing, new_voters, .. } = Replication::of(cluster, index, term);
                Location::Copied { index, on, missing, needed: majority(new_voters) }
            }
            Commitment::Overruled if is_request_in_flight(cluster, self.client, self.call) => {
                Location::InFlight
            }
            Commitment::Overruled => Location::Overruled { index, on },
        }
    }

    /// Counts the voters that have stored the write; `None` if it is in no log.
    pub fn replication(&self, cluster: &Cluster) -> Option<Replication> {
        self.best_copy(cluster).map(|(_, index, term)| Replication::of(cluster, index, term))
    }

    /// Returns the entry that has come furthest: a committed one, or else the newest that can still be committed.
    fn best_copy(&self, cluster: &Cluster) -> Option<(Commitment, Index, Term)> {
        let saved = SavedEntries::of(cluster);
        let judge = |&(id, index): &(ServerId, Index)| match log_of(&cluster.machines[&id]).term(index) {
            // The entry is in this server's snapshot.
            None => (Commitment::Committed, index, cluster.committed().term(index).unwrap_or_default()),
            Some(term) if saved.is_saved_in(log_of(&cluster.machines[&id]), index) => {
                (Commitment::Committed, index, term)
            }
            Some(term) if is_overruled(cluster, index, term) => (Commitment::Overruled, index, term),
            Some(term) => (Commitment::Open, index, term),
        };
        let rank = |&(commitment, _, term): &(Commitment, Index, Term)| {
            (commitment == Commitment::Committed, commitment == Commitment::Open, term)
        };
        self.copies.iter().map(judge).max_by_key(rank)
    }

    /// Returns the servers that have a copy.
    pub fn holders(&self) -> Vec<ServerId> {
        self.copies.iter().map(|(id, _)| *id).collect()
    }

    /// Returns whether this server has a copy.
    pub fn is_copied_to(&self, id: ServerId) -> bool {
        self.index_on(id).is_some()
    }

    /// Returns the index of this server's copy; `None` if it has none.
    pub(super) fn index_on(&self, id: ServerId) -> Option<Index> {
        self.copies.iter().find(|(holder, _)| *holder == id).map(|(_, index)| *index)
    }

    /// Returns whether the write is in this server's data.
    pub fn is_applied_on(&self, cluster: &Cluster, id: ServerId) -> bool {
        let host = cluster.machines.get(&id).and_then(|machine| machine.host.as_ref());
        host.zip(self.committed_at).is_some_and(|(host, index)| host.store.applied() >= index.0)
    }

    /// Returns the receipts of the running leader that appended the write in its own term, if there is one.
    pub fn receipts(&self, cluster: &Cluster) -> Option<Receipts> {
        self.copies.iter().find_map(|&(leader, index)| Receipts::of(cluster, leader, index))
    }
}

/// Names a write in a few whole words: `x = 1`, or `HSET pet …`.
pub fn label(command: &Command) -> String {
    // Only the key tells two writes apart, so a long key gets more room.
    let room = MAX_LABEL_CHARS.max(command.key().len().min(MAX_LABEL_KEY_CHARS) + 2);
    shown::label(command, room)
}

/// Like [`Trace::repeat`], without searching the logs. A read is never a repeat, even if it goes through the log.
pub fn repeat_of(call: &Call) -> Option<Repeat> {
    call.observed.repeat.filter(|_| !call.operation.command.reads_only())
}

/// Returns the client and the call whose request an entry holds; `None` for other entries.
fn call_in<'a>(cluster: &'a Cluster, entry: &Entry) -> Option<(ClientId, &'a Call)> {
    let (client, sequence) = request_in_entry(entry)?;
    Some((ClientId(client), cluster.clients.get(&ClientId(client))?.call(sequence)?))
}

/// Returns whether the entry at `index` holds a write that is committed at an earlier index.
pub fn is_repeat(cluster: &Cluster, index: Index, entry: &Entry) -> bool {
    let Some((client, call)) = call_in(cluster, entry) else { return false };
    let first = call.applied_at().or_else(|| Trace::of(cluster, client, call).committed_at);
    first.is_some_and(|first| first < index) && !call.operation.command.reads_only()
}

/// Returns whether the stores have applied the write in an entry, and it has failed or changed nothing.
pub fn is_in_vain(cluster: &Cluster, entry: &Entry) -> bool {
    call_in(cluster, entry)
        .is_some_and(|(_, call)| matches!(call.observed.effect, Some(Effect::Failed | Effect::Unchanged(_))))
}

/// An entry whose request is also in an earlier entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RepeatedEntry {
    pub index: Index,
    pub term: Term,
    pub original: Index,
    /// What the stores do with the entry.
    pub effect: Repeat,
}

/// Returns the repeats among the entries of a log in this range, whether they are committed or not.
pub fn list_repeats(cluster: &Cluster, log: &Log, range: RangeInclusive<u64>) -> Vec<RepeatedEntry> {
    let mut repeats = Vec::new();
    for index in range.clone().map(Index) {
        let Some(entry) = log.get(index) else { continue };
        if let Some((_, call)) = call_in(cluster, entry)
            && (call.attempts > 1 || call.was_duplicated || call.observed.repeat.is_some())
        {
            repeats.extend(find_original(log, Index(*range.start()), index, call));
        }
    }
    repeats
}

fn find_original(log: &Log, first: Index, index: Index, call: &Call) -> Option<RepeatedEntry> {
    let entry = log.get(index).filter(|_| !call.operation.command.reads_only())?;
    let request = request_in_entry(entry);
    let has_request = |earlier: &Index| log.get(*earlier).and_then(request_in_entry) == request;
    let applied = call.applied_at().filter(|at| *at < index && (*at <= log.prefix.index || has_request(at)));
    let original = applied.or_else(|| (first.0..index.0).map(Index).find(has_request))?;
    let Payload::Command(bytes) = &entry.payload else { return None };
    let expected = if decode_command(bytes).ok()?.1 == Guarantee::ExactlyOnce {
        Repeat::Recognised
    } else {
        Repeat::CarriedOut
    };
    Some(RepeatedEntry {
        index,
        term: entry.term,
        original,
        effect: call.observed.repeat.unwrap_or(expected),
    })
}

/// Returns whether a write whose client has given up can never be committed. A real client may send its request again at
/// any time, so its writes are never ruled out.
fn is_ruled_out(cluster: &Cluster, client: ClientId, call: &Call) -> bool {
    call.fate == Some(Fate::CannotHappen)
        || !cluster.is_replay() && !cluster.can_commit_request(client, call.sequence)
}

fn is_request_in_flight(cluster: &Cluster, client: ClientId, call: &Call) -> bool {
    cluster.packets_under_way().any(|packet| matches!(&packet.body, Body::Request(it) if it.client_id == client && it.sequence_num == call.sequence))
}

/// Returns the index of a request in a server's log. Once it is applied, only that index counts.
fn find_request(machine: &Machine, client: ClientId, call: &Call, is_suspect: bool) -> Option<Index> {
    let log = log_of(machine);
    let is_at = |index: &Index| log.get(*index).and_then(request_in_entry) == Some((client.0, call.sequence));
    if let Some(index) = call.applied_at() {
        return Some(index).filter(|index| *index <= log.prefix.index || is_at(index));
    }
    // The simulator notes where an open or unknown write is applied, so only the later entries can have it. With a rule
    // off, a write may be anywhere.
    let is_tracked = call.end.is_none() || call.is_unknown() || call.observed.appended_in.0 == 0;
    let applied =
        machine.host.as_ref().filter(|_| is_tracked && !is_suspect).map_or(0, |host| host.store.applied());
    let last = log.last_index().0;
    (applied.max(last.saturating_sub(MAX_SEARCHED_ENTRIES)) + 1..=last).map(Index).find(is_at)
}
