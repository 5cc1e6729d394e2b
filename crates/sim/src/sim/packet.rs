//! Messages on the network, and the patterns by which statements and expectations select them.

use std::fmt;
use std::sync::Arc;

pub use crate::host::Answer;

use serde::{Deserialize, Serialize};

use super::event::EventId;
use super::statement::{ClientId, Ends, Operation, Party};
use crate::raft::message::{Field, KINDS, Message};
use crate::raft::{Term, Time};
use crate::store::{Report, WatchTarget};

/// The number of a message in its run, printed as `m17`. Duplicates get their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u64);

/// One message on its way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Packet {
    pub id: MessageId,
    pub from: Party,
    pub to: Party,
    pub body: Body,
    /// When it was sent.
    pub sent_at: Time,
    /// When it arrives, unless it is held, lost or delivered by hand.
    pub arrives_at: Time,
    /// The event in which it was sent.
    pub sent_in: EventId,
    /// The original message, if this one is a duplicate.
    pub copy_of: Option<MessageId>,
}

/// The contents of a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// Between servers.
    Server(Message),
    /// From a client.
    Request(ClientRequest),
    /// To a client.
    Reply(ClientReply),
    /// A client's request for changes to watched keys.
    Watch(WatchRequest),
    /// A server's report of changes to watched keys.
    News(WatchReply),
}

/// A client's request (Figure 6.1 of the dissertation).
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClientRequest {
    pub client_id: ClientId,
    /// The same in every retry of one operation.
    pub sequence_num: u64,
    pub operation: Arc<Operation>,
}

/// The answer to a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClientReply {
    /// The request it answers.
    pub sequence_num: u64,
    /// The server's answer.
    pub answer: Answer,
}

/// A watch's request for the changes after a revision.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WatchRequest {
    pub client_id: ClientId,
    /// The number of the watch among the client's watches.
    pub watch: u64,
    /// The last revision that the client knows.
    pub after: u64,
    /// The watched key or prefix.
    pub watched: WatchTarget,
}

/// The answer to a watch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WatchReply {
    /// The number of the watch among the client's watches.
    pub watch: u64,
    /// The changes to the watched keys.
    pub report: Report,
}

/// Selects messages by number, or by sender, receiver, kind and fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pattern {
    /// `m17`
    Number(MessageId),
    /// `S1 -> S2 AppendEntries term=2`
    Fits { between: Option<Between>, kind: Option<&'static str>, fields: Vec<FieldTest> },
}

/// `S1 -> S2`, `S1 ->`, `- S2`: a sender and a receiver. `None` matches anyone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Between {
    /// The sender.
    pub from: Option<Party>,
    /// The receiver.
    pub to: Option<Party>,
    /// Whether the other direction is meant too (`-` instead of `->`).
    pub both: bool,
}

/// A test of one message field, such as `term>=2`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldTest {
    /// The field's name.
    pub name: &'static str,
    /// How it is compared.
    pub comparison: Comparison,
    /// The value to compare with.
    pub value: Field,
}

/// How two values are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Comparison {
    /// `=`
    Is,
    /// `!=`
    IsNot,
    /// `<`
    Below,
    /// `<=`
    AtMost,
    /// `>`
    Above,
    /// `>=`
    AtLeast,
}

/// The kinds of client message and their fields. [`KINDS`] lists those between servers.
pub(crate) const CLIENT_KINDS: &[(&str, &[(&str, crate::raft::message::FieldKind)])] = &[
    (
        "ClientRequest",
        &[
            ("clientId", crate::raft::message::FieldKind::Number),
            ("sequenceNum", crate::raft::message::FieldKind::Number),
        ],
    ),
    ("ClientReply", &[]),
    (
        "WatchRequest",
        &[
            ("clientId", crate::raft::message::FieldKind::Number),
            ("watch", crate::raft::message::FieldKind::Number),
            ("after", crate::raft::message::FieldKind::Number),
        ],
    ),
    (
        "WatchReply",
        &[
            ("watch", crate::raft::message::FieldKind::Number),
            ("after", crate::raft::message::FieldKind::Number),
            ("upto", crate::raft::message::FieldKind::Number),
        ],
    ),
];

/// All kinds of message with their fields.
pub fn all_kinds()
-> impl Iterator<Item = &'static (&'static str, &'static [(&'static str, crate::raft::message::FieldKind)])> {
    KINDS.iter().chain(CLIENT_KINDS)
}

impl Packet {
    /// Returns the name of its kind.
    pub fn kind(&self) -> &'static str {
        self.body.kind()
    }

    /// Returns the value of a field, if this kind has it.
    pub fn field(&self, name: &str) -> Option<Field> {
        match &self.body {
            Body::Server(message) => message.field(name),
            Body::Request(request) => match name {
                "clientId" => Some(Field::Number(request.client_id.0.into())),
                "sequenceNum" => Some(Field::Number(request.sequence_num)),
                _ => None,
            },
            Body::Reply(_) => None,
            Body::Watch(request) => match name {
                "clientId" => Some(Field::Number(request.client_id.0.into())),
                "watch" => Some(Field::Number(request.watch)),
                "after" => Some(Field::Number(request.after)),
                _ => None,
            },
            Body::News(reply) => match name {
                "watch" => Some(Field::Number(reply.watch)),
                "after" => Some(Field::Number(reply.report.after)),
                "upto" => Some(Field::Number(reply.report.upto)),
                _ => None,
            },
        }
    }

    /// Returns the Raft message, or `None` if the packet is to or from a client.
    pub fn message(&self) -> Option<&Message> {
        match &self.body {
            Body::Server(message) => Some(message),
            _ => None,
        }
    }
}

impl Pattern {
    /// Whether the message matches.
    pub fn fits(&self, packet: &Packet) -> bool {
        match self {
            Pattern::Number(id) => *id == packet.id,
            Pattern::Fits { between, kind, fields } => {
                between.is_none_or(|between| between.covers(packet.from, packet.to))
                    && kind.is_none_or(|kind| kind == packet.kind())
                    && fields.iter().all(|test| test.holds(packet))
            }
        }
    }
}

impl Ends {
    /// Whether a message from `from` to `to` travels between these ends.
    pub fn cover(self, from: Party, to: Party) -> bool {
        (self.from, self.to) == (from, to) || self.both && (self.to, self.from) == (from, to)
    }
}

impl Between {
    /// Whether a message from `from` to `to` matches.
    pub fn covers(self, from: Party, to: Party) -> bool {
        let is = |named: Option<Party>, party: Party| named.is_none_or(|named| named == party);
        is(self.from, from) && is(self.to, to) || self.both && is(self.from, to) && is(self.to, from)
    }
}

impl FieldTest {
    fn holds(&self, packet: &Packet) -> bool {
        packet.field(self.name).is_some_and(|value| self.comparison.holds(&value, &self.value))
    }
}

impl Comparison {
    /// Compares two fields. Only numbers are ordered.
    pub fn holds(self, left: &Field, right: &Field) -> bool {
        match (self, left, right) {
            (Comparison::Is, _, _) => left == right,
            (Comparison::IsNot, _, _) => left != right,
            (_, Field::Number(left), Field::Number(right)) => self.orders(left, right),
            _ => false,
        }
    }

    /// Compares two ordered values.
    pub fn orders<T: Ord>(self, left: &T, right: &T) -> bool {
        match self {
            Comparison::Is => left == right,
            Comparison::IsNot => left != right,
            Comparison::Below => left < right,
            Comparison::AtMost => left <= right,
            Comparison::Above => left > right,
            Comparison::AtLeast => left >= right,
        }
    }
}

impl Body {
    /// Returns the name of its kind.
    pub fn kind(&self) -> &'static str {
        match self {
            Body::Server(message) => message.kind(),
            Body::Request(_) => "ClientRequest",
            Body::Reply(_) => "ClientReply",
            Body::Watch(_) => "WatchRequest",
            Body::News(_) => "WatchReply",
        }
    }

    /// Returns the term it carries; clients' messages carry none.
    pub fn term(&self) -> Option<Term> {
        match self {
            Body::Server(message) => Some(message.term()),
            Body::Request(_) | Body::Reply(_) | Body::Watch(_) | Body::News(_) => None,
        }
    }
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "m{}", self.0)
    }
}
