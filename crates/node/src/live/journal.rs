//! A server's journal: every input with its time, which is all that a replay needs.
//!
//! A journal is divided into *segments*, so that old ones can be deleted. Each begins with a [`Checkpoint`] and
//! belongs to an *epoch*, which is named after the time at which some server began it. Every frame carries its
//! sender's epoch, and the receiver begins that epoch before it reads the frame. So no checkpoint depends on a message
//! that was sent after another checkpoint of its epoch, and a replay can begin with them (Lai and Yang 1987).
//!
//! A segment is a series of [blocks](super::codec): the checkpoint, then lists of records. Once the log has format 2,
//! the checkpoint has version 2, and leaves out the copies of the data that follow from its disk.

use serde::{Deserialize, Serialize};

use super::codec::{self, BlockError};
use super::faults::{Fault, Faults};
use super::settings::ClusterInfo;
use crate::raft::membership::Change;
use crate::raft::message::Message;
use crate::raft::{Micros, ServerId, Time};
use crate::sim::packet::ClientRequest;
use crate::sim::saved::{Reduced, ServerState};
use crate::sim::statement::{ClientId, Statement};

/// A running server writes a record at least this often.
pub(crate) const ALIVE_INTERVAL: Micros = Micros::millis(50);
/// A server whose journal is silent for this long counts as paused.
pub const MIN_PAUSE: Micros = Micros::millis(400);

const REDUCED_VERSION: u8 = 2;

/// A server at one moment.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Checkpoint {
    pub cluster: ClusterInfo,
    pub server: ServerId,
    pub epoch: Time,
    pub at: Time,
    /// The number of writes that its disk has ever finished.
    pub written: u64,
    pub faults: Faults,
    pub state: ServerState,
}

impl Checkpoint {
    /// Whether the server has never run and isn't a founder. It appears in a replay when it starts.
    pub fn is_yet_to_join(&self) -> bool {
        let ServerState { disk, pending, process } = &self.state;
        let is_founder = !disk.log.prefix.configuration.voters.is_empty();
        process.is_none() && pending.is_empty() && self.written == 0 && !is_founder
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        let Checkpoint { cluster, server, epoch, at, written, faults, state } = self;
        if state.process.as_ref().is_none_or(|process| process.host.store.disks().is_none()) {
            return codec::encode(self);
        }
        let reduced = (cluster, server, epoch, written, faults, Reduced::new(*at, state.clone()));
        codec::encode_with(REDUCED_VERSION, adler, &reduced)
    }

    fn decode(bytes: &mut &[u8]) -> Result<Checkpoint, BlockError> {
        if !bytes.starts_with(&[REDUCED_VERSION]) {
            return codec::decode(bytes);
        }
        let (cluster, server, epoch, written, faults, reduced) =
            codec::decode_with(REDUCED_VERSION, adler, bytes)?;
        let (at, state) = Reduced::restore(reduced).ok_or(BlockError::Damaged)?;
        Ok(Checkpoint { cluster, server, epoch, at, written, faults, state })
    }
}

fn adler(bytes: &[u8]) -> u64 {
    miniz_oxide::mz_adler32_oxide(miniz_oxide::MZ_ADLER32_INIT, bytes).into()
}

/// One line of a journal. A server's records have increasing times.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    pub at: Time,
    pub event: JournalEvent,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JournalEvent {
    /// The process started, and found this number of writes on its disk.
    Started {
        written: u64,
    },
    Timer,
    Received(MessageKey, Message),
    /// The oldest pending write finished. It began this long ago.
    Written(Micros),
    Request(ClientRequest),
    /// This server stopped retrying a client's request.
    GaveUp(ClientId, u64),
    Admin(Admin),
    /// The faults changed. The cause is there if the change was made at this server.
    Faults(Option<Fault>, Faults),
    /// The clock was put forward.
    Skipped(Micros),
    Digest(u64),
    /// Records only that the process was still running at this time.
    Alive,
    /// It took a snapshot because of the size of its log.
    Compacted,
    /// Like `GaveUp`, but the request was certainly not done.
    Refused(ClientId, u64),
    /// It appended this command of its own, to record disks or to let keys expire.
    Proposed(Vec<u8>),
}

/// Identifies a message in the whole cluster, across restarts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MessageKey {
    pub from: ServerId,
    pub sent_at: Time,
    /// Its position among the messages of that event.
    pub nth: u32,
}

/// An administrator's instruction to one server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Admin {
    Change(Change),
    Transfer(ServerId),
    Snapshot,
}

impl Admin {
    /// Returns the statement that gives this instruction to server `id`.
    pub fn statement(&self, id: ServerId) -> Statement {
        let at = Some(id);
        match self.clone() {
            Admin::Change(Change::Add { server, learner }) => Statement::Add { server, learner, at },
            Admin::Change(Change::Promote(server)) => Statement::Promote { server, at },
            Admin::Change(Change::Demote(server)) => Statement::Demote { server, at },
            Admin::Change(Change::Remove(server)) => Statement::Remove { server, at },
            Admin::Change(Change::Reconfigure(voters)) => {
                Statement::Reconfigure { voters: voters.into_iter().collect(), at }
            }
            Admin::Transfer(to) => Statement::Transfer { to, at },
            Admin::Snapshot => Statement::Snapshot(id),
        }
    }
}

/// A decoded segment.
#[derive(Clone, Debug)]
pub struct Segment {
    pub checkpoint: Checkpoint,
    pub records: Vec<Record>,
}

impl Segment {
    /// Decodes a segment as far as it is intact, and leaves the rest in `bytes`.
    ///
    /// # Errors
    /// If the checkpoint can't be read.
    pub fn decode(bytes: &mut &[u8]) -> Result<Segment, BlockError> {
        Ok(Segment { checkpoint: Checkpoint::decode(bytes)?, records: decode_records(bytes) })
    }

    /// Returns the time of the last record.
    pub fn end(&self) -> Time {
        self.records.last().map_or(self.checkpoint.at, |record| record.at)
    }

    /// Returns the number of writes that the disk had finished at the end.
    pub fn written(&self) -> u64 {
        self.records.iter().fold(self.checkpoint.written, |count, record| record.count_writes(count))
    }
}

impl Record {
    /// Returns the number of finished writes after this record, given the number before it.
    pub(crate) fn count_writes(&self, before: u64) -> u64 {
        if let JournalEvent::Started { written } = self.event {
            return written;
        }
        before + u64::from(matches!(self.event, JournalEvent::Written(_)))
    }
}

/// Decodes lists of records as far as they are intact, and leaves the rest in `bytes`.
pub fn decode_records(bytes: &mut &[u8]) -> Vec<Record> {
    std::iter::from_fn(|| codec::decode::<Vec<Record>>(bytes).ok()).flatten().collect()
}
