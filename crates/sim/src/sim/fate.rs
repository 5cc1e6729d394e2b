//! Determines the real outcome of writes that their clients count as unknown.
//!
//! A write happened if an entry with it was applied. It can no longer happen once it is in no message and in no
//! unapplied part of a log. This is checked whenever a new index is applied or a client gives up.
//!
//! Refusals use the same knowledge: a client only believes "not done" if no copy of its request was or can be
//! applied.

use std::sync::Arc;

use super::cluster::Cluster;
use super::event::{EventDetail, Outcome};
use super::machine::InboxItem;
use super::packet::{Body, Packet};
use super::statement::ClientId;
use crate::raft::log::{Entry, Payload};
use crate::raft::message::Message;
use crate::raft::{Index, Term};
use crate::store::wire::client_and_sequence;
use crate::store::{Code, Response};

/// The real outcome of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It happened, at this index.
    Happened(Index),
    /// It can no longer be committed from any message or log.
    CannotHappen,
}

/// A client's number and a sequence number.
type RequestKey = (u32, u64);

/// Whether this outcome leaves the client unsure if its operation happened.
pub(crate) fn is_unknown(outcome: &Outcome) -> bool {
    match outcome {
        Outcome::Unknown => true,
        Outcome::Answered(response) => is_session_expired(response),
        Outcome::NotLeader | Outcome::Busy => false,
    }
}

pub(super) fn is_session_expired(response: &Response) -> bool {
    matches!(response, Response::Error(error) if error.code == Code::SessionExpired)
}

impl Cluster {
    /// Records an applied entry. `asked` is its request, unless that is a duplicate.
    pub(super) fn record_applied(&mut self, index: Index, asked: Option<RequestKey>) {
        if index <= self.highest_applied {
            return;
        }
        self.highest_applied = index;
        if let Some((client, sequence)) = asked {
            self.mark_applied(ClientId(client), sequence, index);
        }
        self.current.should_check_fates = true;
    }

    fn mark_applied(&mut self, id: ClientId, sequence: u64, index: Index) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        match &mut client.open {
            Some(call) if call.sequence == sequence => {
                call.applied.get_or_insert(index);
            }
            _ if client.unsettled.contains(&sequence) => {
                self.settle_fate(id, sequence, Fate::Happened(index));
            }
            _ => {}
        }
    }

    /// Starts tracking a client's latest call, which ended with an unknown outcome.
    pub(super) fn track_unknown(&mut self, id: ClientId) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        let Some(call) = client.closed.last().filter(|call| !call.operation.command.reads_only()) else {
            return;
        };
        let (sequence, applied) = (call.sequence, call.applied);
        client.unsettled.insert(sequence);
        match applied {
            Some(index) => self.settle_fate(id, sequence, Fate::Happened(index)),
            None => self.current.should_check_fates = true,
        }
    }

    fn settle_fate(&mut self, id: ClientId, sequence: u64, fate: Fate) {
        let Some(client) = self.clients.get_mut(&id) else { return };
        client.unsettled.remove(&sequence);
        let from_end = client.closed.iter().rev().position(|call| call.sequence == sequence);
        let position = from_end.map_or(0, |from_end| client.closed.len() - 1 - from_end);
        let Some(call) = client.closed.get_mut(position).filter(|_| from_end.is_some()) else { return };
        Arc::make_mut(call).fate = Some(fate);
        let command = call.operation.command.clone();
        self.emit(EventDetail::Fate { client: id, sequence, command, fate });
    }

    /// Rules out the writes that are no longer in any message or log. Runs at the end of an event, after all its
    /// sends and writes.
    pub(super) fn rule_out_lost_writes(&mut self) {
        // A real client may send a request again at any time.
        if self.is_replay() {
            return;
        }
        let mut gone = self.clients.unsettled_writes();
        if gone.is_empty() {
            return;
        }
        for asked in self.pending_requests(Term(0)) {
            gone.remove(&asked);
        }
        for (client, sequence) in gone {
            self.settle_fate(ClientId(client), sequence, Fate::CannotHappen);
        }
    }

    /// Whether a client's open operation was or can still be applied, although a server refused it. That is only
    /// possible if the request was retried or duplicated.
    pub(super) fn may_happen(&self, id: ClientId) -> bool {
        let open = self.clients.get(&id).and_then(|client| client.open.as_ref());
        open.filter(|call| call.attempts > 1 || call.was_duplicated)
            .is_some_and(|call| call.applied.is_some() || self.holds_request(id, call.sequence))
    }

    /// Whether a copy of a request is left that a leader could commit. Terms never decrease along a log, so an entry
    /// that is older than the last applied one can't follow it.
    pub fn can_commit_request(&self, id: ClientId, sequence: u64) -> bool {
        let applied_term = self.committed().term(self.highest_applied);
        self.pending_requests(applied_term.unwrap_or_default()).any(|asked| asked == (id.0, sequence))
    }

    /// Whether a request is in a message, an unapplied entry or a pending write.
    pub fn holds_request(&self, id: ClientId, sequence: u64) -> bool {
        self.pending_requests(Term(0)).any(|asked| asked == (id.0, sequence))
    }

    /// Returns the messages that are in flight, or wait at a paused or blocked server.
    pub fn packets_under_way(&self) -> impl Iterator<Item = &Packet> {
        let flying = self.network.in_flight.values().map(|flight| &flight.packet);
        let queued = self.machines.values().flat_map(|machine| &machine.inbox).filter_map(InboxItem::packet);
        flying.chain(queued).map(|packet| &**packet)
    }

    /// Returns the requests in messages, and in unapplied entries and pending writes from `min_term` on, possibly with
    /// repeats. That also covers messages that wait for a disk.
    fn pending_requests(&self, min_term: Term) -> impl Iterator<Item = RequestKey> {
        let bodies = self.packets_under_way().map(|packet| &packet.body);
        let applied = self.highest_applied;
        let hosts = self.machines.values().filter_map(|machine| machine.host.as_ref());
        let disks = self.machines.values().map(|machine| &machine.disk);
        let interrupted = self.replay.iter().flat_map(|replay| replay.interrupted.values().flatten());
        let writes = disks.clone().flat_map(|disk| &disk.pending).chain(interrupted);
        let writes = writes.filter_map(|pending| pending.write.entries.as_ref());
        let writes = writes.flat_map(move |(from, entries)| unapplied(*from, entries, applied));
        let logs = disks.map(|disk| &disk.durable.log).chain(hosts.map(|host| &host.server.log));
        let logs = logs.flat_map(move |log| log.from(log.first_index().max(applied.next())));
        bodies.flat_map(move |body| requests_in_message(body, applied, min_term)).chain(
            writes.chain(logs).filter(move |entry| entry.term >= min_term).filter_map(request_in_entry),
        )
    }
}

/// Returns the requests in a message.
fn requests_in_message(body: &Body, applied: Index, min_term: Term) -> Vec<RequestKey> {
    match body {
        Body::Request(request) => vec![(request.client_id.0, request.sequence_num)],
        Body::Server(Message::AppendEntries(append)) => {
            unapplied(append.prev_log_index.next(), &append.entries, applied)
                .filter(|entry| entry.term >= min_term)
                .filter_map(request_in_entry)
                .collect()
        }
        Body::Server(_) | Body::Reply(_) | Body::Watch(_) | Body::News(_) => Vec::new(),
    }
}

/// Skips the applied entries of a slice that starts at index `from`.
fn unapplied(from: Index, entries: &[Entry], applied: Index) -> impl Iterator<Item = &Entry> {
    entries.iter().skip(applied.next().0.saturating_sub(from.0) as usize)
}

/// Returns the client and the sequence number of an entry's command.
pub fn request_in_entry(entry: &Entry) -> Option<RequestKey> {
    match &entry.payload {
        Payload::Command(bytes) => client_and_sequence(bytes),
        Payload::Noop | Payload::Configuration(_) => None,
    }
}
