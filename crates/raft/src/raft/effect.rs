//! A server's inputs, its effects, and the contents of its disk.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::configuration::Configuration;
use super::log::{Entry, Log, Prefix};
use super::membership::Change;
use super::message::Message;
use super::note::{Note, Rejection};
use super::{Index, ServerId, Term};

/// The number of a write to the disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WriteId(pub u64);

/// The id that the host gives a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RequestId(pub u64);

/// An input to a server.
#[derive(Clone, Debug)]
pub enum Input {
    /// The time returned by `next_deadline` has come.
    Due,
    /// The election timer fires, whatever the time.
    ElectionTimeout,
    /// The heartbeat timer fires, whatever the time.
    HeartbeatTimeout,
    /// A message arrived.
    Receive { from: ServerId, message: Message },
    /// A client wants a command in the log.
    Propose { request: RequestId, command: Arc<[u8]> },
    /// A client wants to read; at a follower, by asking the leader for the index.
    Read { request: RequestId, as_follower: bool },
    /// Change the membership.
    Change(Change),
    /// Hand leadership over.
    Transfer { to: ServerId },
    /// Replace the log up to `index` with this state of the state machine.
    Compact { index: Index, data: Arc<[u8]> },
    /// An automatic compaction: the leader keeps entries for followers that lag a little.
    CompactRoutinely { index: Index, data: Arc<[u8]> },
    /// The disk has this write. Report every write, in order: this doesn't count for earlier ones.
    Synced(WriteId),
}

/// Something that the host must do. `Persist` is a barrier: later effects wait for the write, except notes and those
/// marked otherwise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Write this to the disk, then pass [`Input::Synced`]. Until then the server counts neither its own vote nor its
    /// own copy of these entries.
    Persist(WriteId, Write),
    /// Send a message; `early`: without waiting for the disk (D 10.2.1).
    Send { to: ServerId, message: Message, early: bool },
    /// Apply a committed entry, and answer the client that waits for it.
    Apply { index: Index, entry: Entry, request: Option<RequestId> },
    /// Replace the state machine's state.
    Restore(Arc<Snapshot>),
    /// Read from the state machine and answer. With `at_once`, don't wait for pending entries to be applied.
    Read { request: RequestId, at_once: bool },
    /// Reject a client's request.
    Reject { request: RequestId, why: Rejection },
    /// Explains a decision. It never waits for the disk, so it is never saved.
    #[serde(skip)]
    Note(Note),
}

/// What one write puts on the disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Write {
    /// The new current term.
    pub term: Option<Term>,
    /// The new vote.
    pub vote: Option<Option<ServerId>>,
    /// The entries that replace the log from this index on.
    pub entries: Option<(Index, Vec<Entry>)>,
    /// A snapshot that replaces a prefix of the log, or all of it.
    pub snapshot: Option<SnapshotWrite>,
    /// A state written separately from its index. Only used if a rule is broken.
    pub state: Option<Arc<Snapshot>>,
    /// Whether effects after it wait for it. False only if a rule is broken.
    pub awaited: bool,
}

/// A snapshot that replaces the beginning of the log, or all of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SnapshotWrite {
    /// The snapshot.
    pub snapshot: Arc<Snapshot>,
    /// Whether the entries after it stay.
    pub keeps_log: bool,
    /// Whether the state is written with its index. False only if a rule is broken.
    pub with_state: bool,
}

/// What a disk holds of a server: Figure 2's persistent state, and the snapshot before its log (§7).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Durable {
    /// The latest term it has seen.
    pub current_term: Term,
    /// The candidate that got its vote in that term.
    pub voted_for: Option<ServerId>,
    /// The log after the snapshot.
    pub log: Log,
    /// The snapshot that replaces the compacted entries; `None` if nothing was compacted.
    pub snapshot: Option<Arc<Snapshot>>,
}

/// The state machine's state at the end of a prefix (Figure 13).
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Snapshot {
    /// The last index and term it covers, and the configuration there.
    pub prefix: Prefix,
    /// The state, as bytes that are opaque to Raft. No bytes mean an empty state.
    #[serde(with = "super::bulk_bytes")]
    pub data: Arc<[u8]>,
}

impl Write {
    /// Whether it would change nothing.
    pub fn is_empty(&self) -> bool {
        let Write { term, vote, entries, snapshot, state, awaited: _ } = self;
        term.is_none() && vote.is_none() && entries.is_none() && snapshot.is_none() && state.is_none()
    }
}

impl Durable {
    /// Returns an empty disk of a server that begins in this configuration.
    pub fn new(configuration: Configuration) -> Durable {
        Durable { current_term: Term(0), voted_for: None, log: Log::new(configuration), snapshot: None }
    }

    /// Carries out a write.
    #[inline]
    pub fn write(&mut self, write: &Write) {
        if let Some(term) = write.term {
            self.current_term = term;
        }
        if let Some(vote) = write.vote {
            self.voted_for = vote;
        }
        if let Some(SnapshotWrite { snapshot, keeps_log, with_state }) = &write.snapshot {
            if *keeps_log {
                self.log.compact(snapshot.prefix.clone());
            } else {
                self.log = Log::after(snapshot.prefix.clone());
            }
            if *with_state {
                self.snapshot = Some(snapshot.clone());
            }
        }
        if let Some(state) = &write.state {
            self.snapshot = Some(state.clone());
        }
        if let Some((from, entries)) = &write.entries {
            self.log.truncate(*from);
            for entry in entries {
                self.log.append(entry.clone());
            }
        }
    }

    /// Carries out a write that is no longer needed. Its entries are moved, which is quicker than copying them.
    pub fn write_owned(&mut self, mut write: Write) {
        let entries = write.entries.as_mut().map(|(_, entries)| std::mem::take(entries));
        self.write(&write);
        self.log.append_all(entries.unwrap_or_default());
    }
}
