//! One write of a replica.

use serde::{Deserialize, Serialize};

use super::disks::KnownDisk;
use super::encoding::{Blob, check_numbers, seal, unseal};
use super::item::{Item, Members};
use super::{FormatError, NodeId};
use crate::raft::{Index, Term};

/// One write. A node's stored state is its latest record that [replaces all](Record::replaces_all), and those after it.
#[derive(Clone, Debug)]
pub struct Record(pub(crate) Box<Changes>);

/// The contents of a record. Their encoding is part of the format.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Changes {
    /// The number of the start that wrote it, and the number of the write since then. They reveal a missing record.
    pub serial: (u64, u64),
    pub term: Term,
    pub vote: Option<NodeId>,
    pub known_commit: Index,
    /// `None` if the record adds to earlier ones.
    pub base: Option<Base>,
    /// The disks of the members; empty if they haven't changed.
    pub disks: Vec<KnownDisk>,
    /// The items replace the log from this index on.
    pub first: Index,
    pub items: Vec<Item>,
}

/// The node's identity, and what comes before the log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Base {
    pub node: NodeId,
    pub cluster: u64,
    pub disk: u64,
    /// The number that identifies the node's sessions.
    pub storage: u64,
    /// The term of the entry before the log.
    pub term: Term,
    pub members: Members,
    /// `None` if nothing is compacted.
    pub snapshot: Option<Blob>,
}

impl Record {
    /// Whether the earlier records may be deleted once this one is stored.
    pub fn replaces_all(&self) -> bool {
        self.0.base.is_some()
    }

    /// Removes the entries that follow the first `max_bytes`, and returns them as the next record, if there are any.
    /// The caller must raise the serial numbers of all later records by one.
    #[cfg(feature = "js")]
    pub(crate) fn split_off(&mut self, max_bytes: usize) -> Option<Record> {
        let changes = &mut *self.0;
        let snapshot = changes.base.as_ref().and_then(|base| base.snapshot.as_ref());
        let mut bytes = snapshot.map_or(0, |snapshot| snapshot.0.len());
        let kept = changes.items.iter().position(|item| {
            let is_full = bytes >= max_bytes;
            bytes += item.size();
            is_full
        })?;
        Some(Record(Box::new(Changes {
            serial: (changes.serial.0, changes.serial.1 + 1),
            vote: changes.vote.clone(),
            base: None,
            // They may name any of the entries, so they are stored last.
            disks: std::mem::take(&mut changes.disks),
            first: Index(changes.first.0 + kept as u64),
            items: changes.items.split_off(kept),
            ..*changes
        })))
    }

    /// Encodes it, with a version and a checksum.
    pub fn to_bytes(&self) -> Vec<u8> {
        seal(&*self.0)
    }

    /// Decodes what [`to_bytes`](Record::to_bytes) made.
    ///
    /// # Errors
    /// If the bytes are damaged, or of a later version.
    pub fn from_bytes(bytes: &[u8]) -> Result<Record, FormatError> {
        let changes: Changes = unseal(bytes)?;
        check_numbers(&[changes.serial.0, changes.serial.1, changes.term.0, changes.first.0])?;
        Ok(Record(Box::new(changes)))
    }
}
