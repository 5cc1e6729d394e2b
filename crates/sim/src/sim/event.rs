//! Events and their causes. The page, the trace, the judge and expectations all read them.

use std::sync::Arc;

use super::fate::Fate;
use super::packet::{Answer, MessageId, Packet};
use super::statement::{ClientId, Party, Statement};
use super::watch::WatchEvent;
use crate::raft::log::Payload;
use crate::raft::note::Note;
use crate::raft::rules::Rule;
use crate::raft::{Index, ServerId, Term, Time};
use crate::store::{Bytes, Command, Response};

/// The number of an event in its run, from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(pub u64);

/// One event: its trigger and its immediate consequences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub id: EventId,
    /// The simulation time.
    pub at: Time,
    /// The event that caused it, or `None` for a statement of the user.
    pub cause: Option<EventId>,
    /// What triggered the event.
    pub trigger: Trigger,
    /// The message in flight that the statement acted on, if any.
    pub handled: Option<Arc<Packet>>,
    /// Its consequences, in order.
    pub news: Vec<EventDetail>,
}

/// What triggers an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// A statement: of the user, or of [a fault that comes and goes](super::schedule).
    Act(Arc<Statement>),
    /// A message arrived, or was lost on arrival.
    Arrival(Arc<Packet>),
    /// A disk finished a write.
    Written(ServerId),
    /// One of a server's timers fired.
    Timer(ServerId),
    /// A client timed out.
    ClientTimer(ClientId),
    /// A load generator's next operation is due.
    Load(ClientId),
    /// A fault that comes and goes was due, but could change nothing.
    Schedule,
}

/// One consequence of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventDetail {
    /// A server decided something.
    Server(ServerId, Note),
    /// A message was sent.
    Sent(Arc<Packet>),
    /// A message will not arrive.
    Lost(Arc<Packet>, Loss),
    /// A message reached a paused or blocked server and waits in its inbox.
    Queued(Arc<Packet>),
    /// A server's store applied an entry. `response` is `None` unless the entry held a command.
    Applied {
        server: ServerId,
        index: Index,
        term: Term,
        payload: Payload,
        response: Option<Response>,
        /// Whether the request is a duplicate of one that was applied earlier.
        repeated: bool,
    },
    /// Keys expired in a server's store just before an entry was applied.
    Expired { server: ServerId, index: Index, keys: Vec<Bytes> },
    /// A write went to a disk and is under way.
    WriteBegan { server: ServerId, until: Time },
    /// A write is on the disk.
    WriteEnded { server: ServerId },
    /// A server crashed, with the numbers of pending writes and queued effects that it lost.
    Crashed { server: ServerId, writes: usize, held_back: usize },
    /// A server runs again.
    Started { server: ServerId },
    /// A server was paused or resumed.
    Stalled { server: ServerId, paused: bool },
    /// A client began an operation.
    Invoked { client: ClientId, sequence: u64, command: Command },
    /// A client sent or resent its request to a server.
    Asked { client: ClientId, sequence: u64, server: ServerId, attempt: u32 },
    /// A client got an answer from server `by` that does not end its operation.
    Told { client: ClientId, sequence: u64, by: ServerId, answer: Answer },
    /// The real outcome of a write became certain, although its client doesn't know it.
    Fate { client: ClientId, sequence: u64, command: Command, fate: Fate },
    /// A watch received an event.
    Heard { client: ClientId, watch: u64, heard: Arc<WatchEvent> },
    /// A client's operation ended. `asked` is the server that it asked last.
    Closed { client: ClientId, sequence: u64, asked: ServerId, outcome: Outcome },
}

impl EventDetail {
    /// Returns the rules involved, each with its server.
    pub fn rules(&self) -> impl Iterator<Item = (Rule, ServerId)> {
        let decided = match self {
            EventDetail::Server(server, note) => Some((note.rules(), *server)),
            _ => None,
        };
        let alone = match self {
            EventDetail::Applied { server, repeated: true, .. } => Some((Rule::SessionOnce, *server)),
            EventDetail::Closed { asked, outcome: Outcome::Unknown, .. } => {
                Some((Rule::UnknownIsNotFailed, *asked))
            }
            EventDetail::Expired { server, .. } => Some((Rule::LogTime, *server)),
            _ => None,
        };
        decided.into_iter().flat_map(|(rules, server)| rules.map(move |rule| (rule, server))).chain(alone)
    }
}

/// Why a message does not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Loss {
    /// Random loss.
    Chance,
    /// Its link is cut.
    Cut,
    /// The receiver is down, or gone.
    ReceiverDown,
    /// The `drop` statement.
    Dropped,
}

/// What a client knows of an operation that ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The store's response.
    Answered(Response),
    /// Refused, because the server isn't the leader. Only for requests to a named server, such as `@S3`.
    NotLeader,
    /// Refused, because too many entries are uncommitted. Only for requests to a named server.
    Busy,
    /// The client doesn't know whether the operation has taken effect or still will.
    Unknown,
}

impl Event {
    /// Returns the statement that triggered the event, unless a fault that comes and goes ran it.
    pub fn user_statement(&self) -> Option<&Statement> {
        match &self.trigger {
            Trigger::Act(statement) if self.cause.is_none() => Some(statement),
            _ => None,
        }
    }

    /// Returns the messages sent during the event, including lost ones.
    pub fn sent(&self) -> impl Iterator<Item = &Arc<Packet>> {
        self.news.iter().filter_map(|news| match news {
            EventDetail::Sent(packet) => Some(packet),
            _ => None,
        })
    }

    /// Returns the servers' notes on their decisions during the event.
    pub fn notes(&self) -> impl Iterator<Item = (ServerId, &Note)> {
        self.news.iter().filter_map(|news| match news {
            EventDetail::Server(id, note) => Some((*id, note)),
            _ => None,
        })
    }

    /// Returns the message whose arrival triggered the event, if any.
    pub fn arrival(&self) -> Option<(MessageId, Party)> {
        match &self.trigger {
            Trigger::Arrival(packet) => Some((packet.id, packet.to)),
            _ => None,
        }
    }
}
