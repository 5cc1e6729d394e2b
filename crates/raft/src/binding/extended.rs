//! Keeps a snapshot that isn't plain JSON away from earlier releases, which can't restore it.
//!
//! Only a plain snapshot ends with `]` (`js/src/state.ts`). The record that holds another kind, and the packet that
//! ends it, have [`FLAG`] set in their version. An earlier release refuses them as `version`, and stores nothing of them.
//! All other packets and records keep their bytes.

use crate::replica::{Body, FORMAT_VERSION, Packet, Record, change_version};

const FLAG: u8 = 0x80;

pub(super) fn encode_packet(packet: &Packet) -> Vec<u8> {
    let end = if let Body::InstallSnapshot(chunk) = &packet.0.body { chunk.last_byte() } else { None };
    flag(packet.to_bytes(), end)
}

pub(super) fn encode_record(record: &Record) -> Vec<u8> {
    let snapshot = record.0.base.as_ref().and_then(|base| base.snapshot.as_ref());
    flag(record.to_bytes(), snapshot.and_then(|snapshot| snapshot.0.last().copied()))
}

fn flag(mut bytes: Vec<u8>, end_of_snapshot: Option<u8>) -> Vec<u8> {
    if end_of_snapshot.is_some_and(|end| end != b']') {
        change_version(&mut bytes, FORMAT_VERSION | FLAG);
    }
    bytes
}

/// Returns the bytes of a packet or a record as they were before [`flag`].
pub(super) fn unflag(mut bytes: Vec<u8>) -> Vec<u8> {
    if bytes.first() == Some(&(FORMAT_VERSION | FLAG)) {
        change_version(&mut bytes, FORMAT_VERSION);
    }
    bytes
}
