//! The settings of a replica.

use super::error::StartError;
use super::limits::{MAX_BATCH_BYTES, MAX_COMMAND_BYTES, NodeId};
use crate::raft::{Micros, Options};

/// The settings of a node. All nodes of a cluster should have the same.
///
/// By default there are no founders. A node then waits until a cluster adds it, or until you
/// [initialize](super::Replica::initialize) it or a node that has [greeted](super::Replica::greet) it.
#[derive(Clone, Debug)]
#[must_use]
pub struct Settings {
    pub(super) founders: Vec<NodeId>,
    pub(super) heartbeat: Micros,
    pub(super) min_timeout: Micros,
    pub(super) max_timeout: Micros,
    pub(super) snapshot_every: u64,
    pub(super) max_command_bytes: usize,
    pub(super) joins: bool,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            founders: Vec::new(),
            heartbeat: Micros::millis(100),
            min_timeout: Micros::millis(300),
            max_timeout: Micros::millis(600),
            snapshot_every: 10_000,
            max_command_bytes: MAX_COMMAND_BYTES,
            joins: false,
        }
    }
}

impl Settings {
    /// Sets the first members, in any order. They identify the cluster, so every founder needs the same list, also
    /// after members have changed. A node that isn't listed waits to be added.
    ///
    /// At the cluster's first start, call [`initialize`](super::Replica::initialize) at any one of them.
    pub fn founders(mut self, ids: impl IntoIterator<Item = impl Into<NodeId>>) -> Settings {
        self.founders = ids.into_iter().map(Into::into).collect();
        self
    }

    /// Keeps a node without records from founding a cluster, even if it is listed. It waits for a leader instead.
    ///
    /// [`initialize`](super::Replica::initialize) is then refused, so a mistaken call does no harm.
    pub fn join(self) -> Settings {
        Settings { joins: true, ..self }
    }

    /// Lowers the size of the largest command that this node accepts, to what the transport carries. A command in the
    /// log can't be taken back, and one that never gets through blocks all later ones.
    pub fn max_command_bytes(self, max_command_bytes: usize) -> Settings {
        Settings { max_command_bytes, ..self }
    }

    /// Sets the time between a leader's heartbeats. The default is 100 ms.
    pub fn heartbeat(self, heartbeat: Micros) -> Settings {
        Settings { heartbeat, ..self }
    }

    /// Sets the range from which election timeouts are drawn. The default is 300 to 600 ms.
    pub fn election_timeout(self, min_timeout: Micros, max_timeout: Micros) -> Settings {
        Settings { min_timeout, max_timeout, ..self }
    }

    /// Sets the number of commands between snapshots. The default is 10,000.
    ///
    /// A snapshot comes earlier after 16 MiB of commands. It waits until they are as large as the last snapshot, or
    /// have 128 MiB.
    pub fn snapshot_every(self, snapshot_every: u64) -> Settings {
        Settings { snapshot_every, ..self }
    }

    /// Checks the times, and returns the core's options.
    pub(super) fn options(&self) -> Result<Options, StartError> {
        let is_valid = Micros(0) < self.heartbeat.min(self.min_timeout)
            && self.heartbeat < self.max_timeout
            && self.min_timeout <= self.max_timeout;
        let options = Options {
            election_timeout: (self.min_timeout, self.max_timeout),
            heartbeat: self.heartbeat,
            max_batch: 1024,           // `Append::new` also limits the bytes
            max_uncommitted: u64::MAX, // `Replica::append` has its own limit
            snapshot_chunk: MAX_BATCH_BYTES as u64,
            ..Options::recommended()
        };
        is_valid.then_some(options).ok_or(StartError::Timing)
    }
}
