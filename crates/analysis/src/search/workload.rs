//! The commands that clients send during a search.

use crate::raft::Micros;
use crate::sim::statement::ClientId;
use crate::store::Command;

/// The data that clients use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Workload {
    /// A key that each client sets to a different value.
    Key,
    /// A set. Adding to it reveals whether the member was new.
    Set,
    /// A key that expires soon.
    ExpiringKey,
}

/// The lifetime of that key: shorter than one wait.
const KEY_LIFETIME: Micros = Micros::millis(100);

impl Workload {
    /// The workloads to draw from. The plain key is twice as likely.
    pub const ALL: [Workload; 4] = [Workload::Key, Workload::Key, Workload::Set, Workload::ExpiringKey];

    /// Returns what this client writes.
    pub fn write(self, client: ClientId) -> Command {
        let set = |ttl| {
            let value = client.0.to_string().into_bytes();
            Command::Set { key: b"x".to_vec(), value, ttl }
        };
        match self {
            Workload::Key => set(None),
            Workload::Set => Command::SSet { key: b"s".to_vec(), members: vec![b"a".to_vec()] },
            Workload::ExpiringKey => set(Some(KEY_LIFETIME.0)),
        }
    }

    /// Returns the read command.
    pub fn read(self) -> Command {
        match self {
            Workload::Key | Workload::ExpiringKey => Command::Get { key: b"x".to_vec() },
            Workload::Set => Command::SHas { key: b"s".to_vec(), member: b"a".to_vec() },
        }
    }
}
