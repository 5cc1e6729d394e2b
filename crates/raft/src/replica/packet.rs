//! A message between two replicas, and its translation from and to the core's messages.

use serde::{Deserialize, Serialize};

use super::commands::Batch;
use super::encoding::{Blob, check_numbers, seal, unseal};
use super::history::History;
use super::item::{Item, Members};
use super::limits::MAX_BATCH_BYTES;
use super::members::Request;
use super::peers::Peers;
use super::{FormatError, IdError, MAX_PACKET_BYTES, NodeId};
use crate::raft::message::{AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply};
use crate::raft::message::{ReadIndex, ReadIndexReply, RequestVote, TimeoutNow, VoteReply};
use crate::raft::{Index, Message, ServerId, Term};

/// A message between two nodes. It names its sender and its receiver.
#[derive(Clone, Debug)]
pub struct Packet(pub(crate) Box<Envelope>);

/// The contents of a packet. Their encoding is part of the format: only add variants, at the end.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Envelope {
    pub from: NodeId,
    pub to: NodeId,
    /// Counts the sender's packets to this receiver, in its lower half. If the highest bit is set, the sender reads
    /// every kind of [`Body`], and the 31 bits between are its fingerprint. Earlier releases count in 49 bits.
    pub number: u64,
    /// The sender's cluster; zero if it has none yet.
    pub cluster: u64,
    pub disk: u64,
    /// The receiver's disk as the sender has last seen it; zero if it hasn't.
    pub receiver_disk: u64,
    /// The sender's commit index.
    pub committed: Index,
    /// Whether the sender will never give its cluster up. If it has no cluster: whether it leaves founding to others.
    pub is_firm: bool,
    pub body: Body,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Body {
    RequestVote(RequestVote),
    RequestVoteReply(VoteReply),
    PreVote(RequestVote),
    PreVoteReply(VoteReply),
    AppendEntries(Append),
    AppendEntriesReply(AppendEntriesReply),
    InstallSnapshot(Chunk),
    InstallSnapshotReply(InstallSnapshotReply),
    ReadIndex(ReadIndex),
    ReadIndexReply(ReadIndexReply),
    /// Asks which cluster the receiver belongs to.
    Hello,
    /// Answers `Hello`, or a packet for an earlier disk. The answer is in the envelope.
    HelloReply,
    /// Commands for the leader to append.
    Commands(Batch),
    /// Changes of members for the leader to make.
    Wishes(Vec<Request>),
    /// Those of the wishes that a committed configuration fulfils.
    WishesReply(Vec<Request>),
    // Earlier releases can't read the rest, so it is sent only to nodes whose packets have a fingerprint.
    /// The sender's history. Unless it is a reply, it asks for the receiver's.
    History {
        history: History,
        is_reply: bool,
    },
    /// Asks the leader of this term to hand over.
    Transfer {
        term: Term,
        to: NodeId,
    },
    TimeoutNow(TimeoutNow),
}

/// [`AppendEntries`] with ids.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Append {
    pub term: Term,
    prev_log_index: Index,
    prev_log_term: Term,
    items: Vec<Item>,
    leader_commit: Index,
    round: u64,
    number: u64,
}

/// [`InstallSnapshot`] with ids.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Chunk {
    pub term: Term,
    last_included_index: Index,
    last_included_term: Term,
    members: Members,
    offset: u64,
    data: Blob,
    done: bool,
    round: u64,
}

impl Packet {
    /// Encodes it, with a version and a checksum.
    pub fn to_bytes(&self) -> Vec<u8> {
        seal(&*self.0)
    }

    /// Decodes what [`to_bytes`](Packet::to_bytes) made.
    ///
    /// # Errors
    /// If the bytes are too many, damaged, or of a later version.
    pub fn from_bytes(bytes: &[u8]) -> Result<Packet, FormatError> {
        if bytes.len() > MAX_PACKET_BYTES {
            return Err(FormatError::TooLarge);
        }
        let envelope: Envelope = unseal(bytes)?;
        check_numbers(&[envelope.body.term().0, envelope.body.position()])?;
        Ok(Packet(Box::new(envelope)))
    }

    /// Returns the id of the sender.
    pub fn sender(&self) -> &NodeId {
        &self.0.from
    }

    /// Returns the id of the receiver.
    pub fn receiver(&self) -> &NodeId {
        &self.0.to
    }
}

impl Envelope {
    /// Returns the `number` for a count and a fingerprint.
    pub(super) fn number(count: u64, fingerprint: u32) -> u64 {
        1 << 63 | u64::from(fingerprint) << 32 | count & u64::from(u32::MAX)
    }

    /// Returns the fingerprint of the sender's history; `None` if it runs an earlier release.
    pub(super) fn fingerprint(&self) -> Option<u32> {
        Some(self.number.checked_sub(1 << 63)? >> 32).map(|bits| bits as u32)
    }
}

impl Body {
    /// Translates a message of the core; `None` for one that a replica never causes.
    pub(super) fn from_message(message: Message, peers: &Peers) -> Option<Body> {
        Some(match message {
            Message::RequestVote(request) => Body::RequestVote(request),
            Message::RequestVoteReply(reply) => Body::RequestVoteReply(reply),
            Message::PreVote(request) => Body::PreVote(request),
            Message::PreVoteReply(reply) => Body::PreVoteReply(reply),
            Message::AppendEntries(request) => Body::AppendEntries(Append::new(request, peers)),
            Message::AppendEntriesReply(reply) => Body::AppendEntriesReply(reply),
            Message::InstallSnapshot(request) => Body::InstallSnapshot(Chunk::new(request, peers)?),
            Message::InstallSnapshotReply(reply) => Body::InstallSnapshotReply(reply),
            Message::ReadIndex(request) => Body::ReadIndex(request),
            Message::ReadIndexReply(reply) => Body::ReadIndexReply(reply),
            Message::TimeoutNow(order) => Body::TimeoutNow(order),
        })
    }

    /// Returns the term of a message of the core, and zero for the others.
    pub fn term(&self) -> Term {
        match self {
            Body::RequestVote(request) | Body::PreVote(request) => request.term,
            Body::RequestVoteReply(reply) | Body::PreVoteReply(reply) => reply.term,
            Body::AppendEntries(request) => request.term,
            Body::AppendEntriesReply(reply) => reply.term,
            Body::InstallSnapshot(request) => request.term,
            Body::InstallSnapshotReply(reply) => reply.term,
            Body::ReadIndex(request) => request.term,
            Body::ReadIndexReply(reply) => reply.term,
            Body::TimeoutNow(order) => order.term,
            Body::Hello
            | Body::HelloReply
            | Body::Commands(_)
            | Body::Wishes(_)
            | Body::WishesReply(_)
            | Body::History { .. }
            | Body::Transfer { .. } => Term(0),
        }
    }

    /// Returns the largest index, offset or number from which the receiver counts on.
    fn position(&self) -> u64 {
        match self {
            Body::AppendEntries(request) => request.prev_log_index.0,
            Body::InstallSnapshot(request) => request.last_included_index.0.max(request.offset),
            Body::Commands(batch) => batch.first,
            _ => 0,
        }
    }

    /// Returns the size of its entries or its chunk; `None` if it has neither.
    pub(super) fn data_bytes(&self) -> Option<usize> {
        match self {
            Body::AppendEntries(request) => request.items.iter().map(Item::size).reduce(|a, b| a + b),
            Body::InstallSnapshot(request) => Some(request.data.0.len()),
            _ => None,
        }
    }

    /// Whether the receiver would count it towards a majority.
    pub(super) fn counts_towards_majority(&self) -> bool {
        matches!(
            self,
            Body::RequestVoteReply(_)
                | Body::PreVoteReply(_)
                | Body::AppendEntriesReply(_)
                | Body::InstallSnapshotReply(_)
        )
    }

    /// Whether it shows that the sender takes the receiver for a member of its cluster.
    pub(super) fn invites(&self) -> bool {
        matches!(self, Body::AppendEntries(_) | Body::InstallSnapshot(_) | Body::PreVote(_))
    }
}

impl Append {
    /// Keeps the entries that fit into [`MAX_BATCH_BYTES`], but at least one. The follower confirms what it got, and
    /// the leader goes on from there.
    fn new(request: AppendEntries, peers: &Peers) -> Append {
        let (mut items, mut bytes) = (Vec::with_capacity(request.entries.len()), 0);
        for item in request.entries.into_iter().map(|entry| peers.name_entry(entry)) {
            bytes += item.size();
            if bytes > MAX_BATCH_BYTES && !items.is_empty() {
                break;
            }
            items.push(item);
        }
        let AppendEntries { term, prev_log_index, prev_log_term, leader_commit, round, number, .. } = request;
        Append { term, prev_log_index, prev_log_term, items, leader_commit, round, number }
    }

    /// Returns the index and the term of each entry.
    pub(super) fn terms(&self) -> impl Iterator<Item = (Index, Term)> {
        (self.prev_log_index.0 + 1..).map(Index).zip(self.items.iter().map(|item| item.term))
    }

    pub(super) fn changes_members(&self) -> bool {
        self.items.iter().any(Item::changes_members)
    }

    pub(super) fn into_message(self, leader_id: ServerId, peers: &mut Peers) -> Result<Message, IdError> {
        let Append { term, prev_log_index, prev_log_term, items, leader_commit, round, number } = self;
        let mut entries = Vec::with_capacity(items.len());
        for item in items {
            entries.push(peers.number_entry(item)?);
        }
        Ok(Message::AppendEntries(AppendEntries {
            term,
            leader_id,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
            round,
            number,
        }))
    }
}

impl Chunk {
    /// Returns the last byte of the whole snapshot, if this chunk has it.
    #[cfg(feature = "js")]
    pub(crate) fn last_byte(&self) -> Option<u8> {
        self.data.0.last().copied().filter(|_| self.done)
    }

    fn new(request: InstallSnapshot, peers: &Peers) -> Option<Chunk> {
        let InstallSnapshot { term, last_included_index, last_included_term, offset, done, round, .. } =
            request;
        let (members, data) = (peers.name_members(&*request.configuration?), Blob(request.data));
        Some(Chunk { term, last_included_index, last_included_term, members, offset, data, done, round })
    }

    pub(super) fn into_message(self, leader_id: ServerId, peers: &mut Peers) -> Result<Message, IdError> {
        let Chunk { term, last_included_index, last_included_term, members, offset, data, done, round } =
            self;
        Ok(Message::InstallSnapshot(InstallSnapshot {
            term,
            leader_id,
            last_included_index,
            last_included_term,
            configuration: Some(peers.number_members(&members)?),
            offset,
            data: data.0,
            done,
            round,
        }))
    }
}
