//! The sentences of the Clients panel: what really happened to a request, beside what its client was told.

use crate::facts::{Effect, Location, Reply, Trace};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::words::language::{Phrase, Slot, phrase};

/// What really happened to a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RealOutcome {
    pub text: Phrase,
    /// Whether that contradicts what the client was told.
    pub is_alarm: bool,
}

impl RealOutcome {
    /// Returns `None` for a read, and for a write whose answer already says that it did nothing.
    pub fn of(cluster: &Cluster, client: ClientId, call: &Call) -> Option<RealOutcome> {
        let write = (!call.operation.command.reads_only()).then(|| Trace::of(cluster, client, call))?;
        let location = write.location(cluster);
        let is_kept = matches!(location, Location::Committed(_) | Location::Applied);
        let is_gone = matches!(location, Location::Overruled { .. } | Location::Nowhere);
        let place = match location {
            _ if is_kept && has_changed_nothing(&write) => {
                phrase!("fate.unchanged")
            }
            // That a saved entry stays is one of Raft's guarantees.
            Location::Committed(index) if cluster.committed().is_suspect() => {
                phrase!("fate.committed.suspect", index = index)
            }
            _ => describe_location(&location),
        };
        let (text, is_alarm) = match Reply::of(call) {
            _ if write.has_failed() => return None,
            _ if write.is_erased(cluster) => (phrase!("fate.erased"), true),
            Reply::Answered(..) if !is_kept && !call.is_unknown() => {
                (phrase!("fate.told.ok", place = place), true)
            }
            Reply::NotLeader | Reply::Busy if is_gone => return None,
            Reply::NotLeader | Reply::Busy => (phrase!("fate.told.failed", place = place), true),
            Reply::Awaited if is_gone && call.operation.at.is_none() => (phrase!("fate.retries"), false),
            Reply::Awaited | Reply::Answered(..) | Reply::TimedOut(_) | Reply::ServerUnsure => (place, false),
        };
        Some(RealOutcome { text, is_alarm })
    }
}

/// Says where a write is, and what that means for it.
pub(crate) fn describe_location(location: &Location) -> Phrase {
    match location {
        Location::Committed(index) => phrase!("fate.committed", index = *index),
        Location::Applied => phrase!("fate.applied"),
        Location::Copied { index, on, missing: 0, .. } => {
            phrase!("fate.copied.enough", index = *index, servers = Slot::list(on))
        }
        Location::Copied { index, on, missing, .. } => {
            phrase!("fate.copied", index = *index, servers = Slot::list(on), n = *missing)
        }
        Location::Overruled { index, on } => {
            phrase!("fate.overruled", index = *index, servers = Slot::list(on))
        }
        Location::InFlight => phrase!("fate.in_flight"),
        Location::Nowhere => phrase!("fate.nowhere"),
    }
}

/// Returns whether a store has applied a write without changing anything.
fn has_changed_nothing(write: &Trace) -> bool {
    matches!(write.effect(), Some(Effect::Unchanged(_) | Effect::Failed))
}

/// Says in a few words whether a write has happened.
pub fn name_fate(write: &Trace, cluster: &Cluster) -> Phrase {
    match write.location(cluster) {
        Location::Committed(_) | Location::Applied if has_changed_nothing(write) => phrase!("tag.unchanged"),
        Location::Committed(_) | Location::Applied => phrase!("tag.happened"),
        Location::Copied { .. } | Location::InFlight => phrase!("tag.open"),
        Location::Overruled { .. } | Location::Nowhere => phrase!("tag.not_happened"),
    }
}
