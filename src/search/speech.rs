//! The commands that clients send during a search.

use crate::raft::Micros;
use crate::sim::statement::ClientId;
use crate::store::Command;

/// The data that clients use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Speech {
    /// A key that each client sets to a different value.
    Key,
    /// A set. Adding to it reveals whether the member was new.
    Set,
    /// A key that expires soon.
    Fleeting,
}

/// The lifetime of that key: shorter than one wait.
const SOON: Micros = Micros::millis(100);

impl Speech {
    /// The workloads to draw from. The plain key is twice as likely.
    pub const ALL: [Speech; 4] = [Speech::Key, Speech::Key, Speech::Set, Speech::Fleeting];

    /// Returns what this client writes.
    pub fn write(self, client: ClientId) -> Command {
        let set = |ttl| {
            let value = client.0.to_string().into_bytes();
            Command::Set { key: b"x".to_vec(), value, ttl }
        };
        match self {
            Speech::Key => set(None),
            Speech::Set => Command::SSet { key: b"s".to_vec(), members: vec![b"a".to_vec()] },
            Speech::Fleeting => set(Some(SOON.0)),
        }
    }

    /// Returns the read command.
    pub fn read(self) -> Command {
        match self {
            Speech::Key | Speech::Fleeting => Command::Get { key: b"x".to_vec() },
            Speech::Set => Command::SHas { key: b"s".to_vec(), member: b"a".to_vec() },
        }
    }
}
