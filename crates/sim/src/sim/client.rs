//! A client. It has one operation open at a time, follows hints to the leader, and retries after a timeout.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::event::{EventId, Outcome};
use super::fate::{Fate, is_unknown};
use super::observed::{Observed, Refusal};
use super::packet::Answer;
use super::settings::Reads;
use super::statement::{ClientId, Operation, ReadMode};
use super::watch::{Watch, WatchEvent, WatchLog};
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::{Index, Micros, ServerId, Time};
use crate::store::Response;

/// One client.
#[derive(Clone, Debug)]
pub struct Client {
    pub id: ClientId,
    /// The server to ask first: the last one that answered, initially S1.
    pub believes: ServerId,
    /// The operation under way.
    pub open: Option<Call>,
    /// The operations queued after the open one.
    pub waiting: ChunkedVec<Arc<Operation>>,
    /// When each of those was entered.
    pub(crate) waiting_since: ChunkedVec<Time>,
    /// The operations that ended, oldest first.
    pub closed: ChunkedVec<Arc<Call>>,
    /// Its active watches.
    pub watches: Vec<Watch>,
    /// The events that its watches received, in order.
    pub heard: ChunkedVec<Arc<WatchEvent>>,
    /// The same events by watch, in the order of the watches' numbers.
    pub(crate) watch_logs: ChunkedVec<WatchLog>,
    /// The timeout of the open operation, if there is one.
    pub deadline: Option<Deadline>,
    /// Its position in the retry order S1, S2, …. Only timeouts advance it.
    pub(super) retry_server: ServerId,
    /// The sequence numbers of its writes that ended as unknown and whose [`Fate`] isn't decided yet.
    pub(super) unsettled: BTreeSet<u64>,
    pub(super) next_sequence: u64,
    pub(super) next_watch: u64,
}

/// A client's timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deadline {
    pub at: Time,
    /// The event in which it began to wait.
    pub since: EventId,
    pub(super) queue_order: u64,
}

/// One operation, from call to answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The sequence number, which is the same in every retry.
    pub sequence: u64,
    /// The operation, shared with its requests.
    pub operation: Arc<Operation>,
    /// When it was entered. It may then have waited for its turn, in the page or at its client.
    pub entered_at: Time,
    /// When it was called.
    pub invoked_at: Time,
    /// The event in which it was called.
    pub invoked_in: EventId,
    /// How often a server was asked.
    pub attempts: u32,
    /// The server asked last.
    pub asked: ServerId,
    /// The `reads` setting when it began. Its guarantee holds even if the setting changes.
    pub read_mode: Reads,
    /// Whether the network made a copy of one of its requests.
    pub(crate) was_duplicated: bool,
    /// How it ended, or `None` if it is open.
    pub end: Option<End>,
    /// The index at which it was applied, even if the client doesn't know.
    pub applied: Option<Index>,
    /// The real outcome, if the client doesn't know it but the simulator does.
    pub fate: Option<Fate>,
    pub(crate) observed: Observed,
    /// What the store that was furthest ahead would have answered when this read began. `None` for a write, once the
    /// call has ended, and if no server that was up had applied everything.
    pub(super) answer_at_start: Option<Arc<Response>>,
    /// The number of redirects that it followed since its last timeout.
    pub(super) redirects: u32,
}

/// The end of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct End {
    pub at: Time,
    /// The event in which it ended.
    pub event: EventId,
    /// What the client knows of it.
    pub outcome: Outcome,
}

/// A client's reaction to an answer or a timeout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reaction {
    /// Goes on waiting.
    Wait,
    /// Asks this server.
    Ask(ServerId),
    /// The operation ended.
    Close(Outcome),
}

impl Call {
    /// Returns the index at which it was first applied, even if that was after its client gave up.
    pub(crate) fn applied_at(&self) -> Option<Index> {
        match self.fate {
            Some(Fate::Happened(index)) => Some(index),
            Some(Fate::CannotHappen) | None => self.applied,
        }
    }

    /// Returns the time from entering it until its end; `None` if it is open.
    pub fn took(&self) -> Option<Micros> {
        Some(self.end.as_ref()?.at - self.entered_at)
    }

    /// Whether it is a read that its server answers from its own state, which may be stale.
    pub fn is_local_read(&self) -> bool {
        let how = self.operation.how;
        self.operation.command.reads_only()
            && (how == ReadMode::Local || how == ReadMode::AsSet && self.read_mode == Reads::Local)
    }

    /// Whether it is a write that ended with an unknown outcome.
    pub fn is_unknown(&self) -> bool {
        let ended_so = self.end.as_ref().is_some_and(|end| is_unknown(&end.outcome));
        ended_so && !self.operation.command.reads_only()
    }
}

impl Client {
    pub(super) fn new(id: ClientId) -> Client {
        let first = ServerId(1);
        Client {
            id,
            believes: first,
            open: None,
            waiting: ChunkedVec::default(),
            waiting_since: ChunkedVec::default(),
            closed: ChunkedVec::default(),
            watches: Vec::new(),
            heard: ChunkedVec::default(),
            watch_logs: ChunkedVec::default(),
            deadline: None,
            retry_server: first,
            unsettled: BTreeSet::new(),
            next_sequence: 1,
            next_watch: 0,
        }
    }

    /// Returns the open operation, or else the last closed one.
    pub fn latest(&self) -> Option<&Call> {
        self.open.as_ref().or(self.closed.last().map(Arc::as_ref))
    }

    /// Looks up an open or closed call by its sequence number. Simulated clients count from 1; real ones may skip
    /// numbers.
    pub fn call(&self, sequence: u64) -> Option<&Call> {
        if sequence >= self.next_sequence {
            return None;
        }
        let likely = self.closed.get(sequence.checked_sub(1)? as usize);
        let closed = likely.into_iter().chain(self.closed.iter().rev()).map(Arc::as_ref);
        self.open.iter().chain(closed).find(|call| call.sequence == sequence)
    }

    /// Begins an operation and returns the server to ask.
    pub(super) fn begin(
        &mut self,
        operation: Arc<Operation>,
        reads: Reads,
        now: Time,
        event: EventId,
    ) -> ServerId {
        let asked = operation.at.unwrap_or(self.believes);
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        self.open = Some(Call {
            sequence,
            operation,
            entered_at: now,
            invoked_at: now,
            invoked_in: event,
            attempts: 0,
            asked,
            read_mode: reads,
            was_duplicated: false,
            end: None,
            applied: None,
            fate: None,
            observed: Observed::default(),
            answer_at_start: None,
            redirects: 0,
        });
        asked
    }

    /// Returns the reaction to an answer, taking it at face value.
    pub(super) fn on_answer(&mut self, answer: &Answer, servers: usize) -> Reaction {
        let Some(call) = &mut self.open else { return Reaction::Wait };
        let once = call.operation.at.is_some();
        match answer {
            Answer::Done(response) => Reaction::Close(Outcome::Answered(response.clone())),
            Answer::Busy => Reaction::Close(Outcome::Busy),
            Answer::NotLeader(hint) if once => {
                call.observed.refusal = Some(match hint {
                    Some(leader) => Refusal::NamesLeader(*leader),
                    None if call.observed.was_refused_by_leader => Refusal::HandsOver,
                    None => Refusal::KnowsNoLeader,
                });
                Reaction::Close(Outcome::NotLeader)
            }
            Answer::LeadershipLost(_) if once => Reaction::Close(Outcome::Unknown),
            Answer::NotLeader(Some(hint)) | Answer::LeadershipLost(Some(hint)) => {
                // Two servers that name each other as leader would redirect it forever.
                call.redirects += 1;
                if call.redirects as usize > servers { Reaction::Wait } else { Reaction::Ask(*hint) }
            }
            Answer::NotLeader(None) | Answer::LeadershipLost(None) => Reaction::Wait,
        }
    }

    /// Returns the reaction to a timeout: usually to ask the next server.
    pub(super) fn timed_out(&mut self, servers: impl Iterator<Item = ServerId> + Clone) -> Reaction {
        let Some(call) = &mut self.open else { return Reaction::Wait };
        if call.operation.at.is_some() {
            return Reaction::Close(Outcome::Unknown);
        }
        call.redirects = 0;
        let next = servers.clone().find(|id| *id > self.retry_server).or(servers.clone().next());
        self.retry_server = next.unwrap_or(self.retry_server);
        Reaction::Ask(self.retry_server)
    }
}
