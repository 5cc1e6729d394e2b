//! What became of a watch.

use std::sync::Arc;

use super::Reply;
use crate::raft::chunked_vec::ChunkedVec;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::sim::watch::WatchEvent;
use crate::store::{Command, Response};

/// A watch that has begun.
pub struct WatchProgress<'a> {
    /// The revision after which it reports changes.
    pub from: u64,
    /// False after `UNWATCH`, or after another `WATCH` of the same keys.
    pub is_active: bool,
    /// What it has received, oldest first.
    pub events: &'a ChunkedVec<Arc<WatchEvent>>,
}

impl<'a> WatchProgress<'a> {
    /// Returns the watch that a call began; `None` unless the call is a `WATCH` that has succeeded.
    pub fn of(cluster: &'a Cluster, client: ClientId, call: &Call) -> Option<WatchProgress<'a>> {
        let (Command::Watch { .. }, Reply::Answered(Response::Count(from), _)) =
            (&call.operation.command, Reply::of(call))
        else {
            return None;
        };
        let client = cluster.clients.get(&client)?;
        let (log, number) =
            client.watch_logs.iter().zip(1..).find(|(log, _)| log.sequence == call.sequence)?;
        let is_active = client.watches.iter().any(|watch| watch.number == number);
        Some(WatchProgress { from: from.unsigned_abs(), is_active, events: &log.events })
    }
}
