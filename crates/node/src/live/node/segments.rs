//! Writes a server's records to its segment, and decides when the next one begins.
//!
//! A new epoch makes every server write all its data while it does nothing else. So a segment grows with the data.

use super::Node;
use crate::live::codec;
use crate::raft::Time;
use crate::raft::log::{Entry, Payload};
use crate::raft::server::{Durable, Write};
use crate::sim::saved::ServerState;

/// The size of a segment's records at which a new epoch begins. It bounds the time that a page takes to open.
const MAX_SEGMENT_BYTES: usize = 384 << 10;
/// With more data, the records may be this many times as large as the data, less what is cheap to write.
const RECORDS_PER_DATA: usize = 3;
const CHEAP_BYTES: usize = 1 << 20;
/// The limit while a snapshot arrives, whose size isn't known yet.
const MAX_TRANSFER_BYTES: usize = 256 << 20;

#[derive(Debug)]
pub(super) struct SegmentSize {
    record_bytes: usize,
    /// The size of the commands that were written since the last snapshot.
    log_bytes: usize,
    pub is_receiving_snapshot: bool,
}

impl SegmentSize {
    pub fn new(record_bytes: usize, disk: &Durable) -> SegmentSize {
        let log_bytes = disk.log.iter().map(|(_, entry)| command_bytes(entry)).sum();
        SegmentSize { record_bytes, log_bytes, is_receiving_snapshot: false }
    }

    pub(crate) fn count_write(&mut self, write: &Write) {
        if write.snapshot.is_some() {
            self.log_bytes = 0;
        }
        self.log_bytes +=
            write.entries.iter().flat_map(|(_, entries)| entries).map(command_bytes).sum::<usize>();
    }

    pub fn is_full(&self, state: &ServerState) -> bool {
        let snapshot_bytes = state.disk.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len());
        let limit = match self.is_receiving_snapshot {
            true => MAX_TRANSFER_BYTES,
            false => (RECORDS_PER_DATA * (snapshot_bytes + self.log_bytes)).saturating_sub(CHEAP_BYTES),
        };
        // While a snapshot is being written, a checkpoint would hold both it and the old data.
        self.record_bytes >= limit.max(MAX_SEGMENT_BYTES)
            && state.pending.iter().all(|(_, write)| write.snapshot.is_none())
    }
}

fn command_bytes(entry: &Entry) -> usize {
    if let Payload::Command(bytes) = &entry.payload { bytes.len() } else { 0 }
}

impl Node {
    pub(super) fn flush_records(&mut self) {
        if !self.records.is_empty() {
            let block = codec::encode(&self.records);
            self.records.clear();
            self.segment.record_bytes += block.len();
            self.output.journal.push((self.current.epoch, block));
        }
    }

    pub(super) fn begin_epoch(&mut self, epoch: Time) {
        self.flush_records();
        self.current.epoch = epoch;
        self.segment.record_bytes = 0;
        self.output.journal.push((epoch, self.current.encode()));
    }
}
