//! What a replica puts into the core's commands: a header, followed by the caller's bytes.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::encoding::encode;
use super::sessions::Session;

/// What an entry means. Headers are stored and sent, so only add variants, at the end.
#[derive(Serialize, Deserialize)]
pub(super) enum Header<'a> {
    /// A command that the leader appended once.
    Direct,
    /// A command that may be in the log several times. Only the session's next number is applied.
    Numbered { node: &'a str, session: Session, number: u64, kind: Kind },
    /// From here on, this is the disk with which a member's votes and confirmations count.
    Disk { node: &'a str, disk: u64 },
}

/// What a numbered command does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Kind {
    /// It is applied.
    Command,
    /// It is applied unless another command was applied before. This imports data that several nodes have.
    Initial,
    /// It only uses up the number of a cancelled command.
    Cancelled,
}

impl Header<'_> {
    /// Returns the core's command with this header and these bytes.
    pub fn join(&self, data: &[u8]) -> Arc<[u8]> {
        self.join_in(&mut Vec::with_capacity(64 + data.len()), data)
    }

    /// Like [`join`](Header::join), with a buffer that can serve many commands.
    pub fn join_in(&self, buffer: &mut Vec<u8>, data: &[u8]) -> Arc<[u8]> {
        buffer.clear();
        encode(self, buffer);
        buffer.extend_from_slice(data);
        buffer[..].into()
    }

    /// Splits a command of the core into its header and the caller's bytes; `None` if it has no header.
    pub fn split(command: &[u8]) -> Option<(Header<'_>, &[u8])> {
        postcard::take_from_bytes(command).ok()
    }
}
