//! The queue of effects that wait for the disk.

use serde::{Deserialize, Serialize};

use super::Host;
use crate::raft::message::Message;
use crate::raft::server::{Effect, WriteId};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum Queued {
    /// Later effects wait for this write. `speaks` means that it changes the term or vote, which every message
    /// reveals.
    Wait {
        write: WriteId,
        speaks: bool,
    },
    /// A write that counts as done at once, because a rule is broken.
    Count(WriteId),
    Effect(Effect),
}

impl Host {
    /// Whether an effect may bypass the queue.
    ///
    /// Store effects keep their order. So do messages to one server, except that heartbeats may overtake entries. No
    /// message may reveal a term or vote, or confirm entries, before they are on the disk.
    pub(super) fn may_bypass_queue(&self, effect: &Effect) -> bool {
        let depends = |queued: &Queued| match (queued, effect) {
            (Queued::Wait { speaks, .. }, Effect::Send { message, .. }) => {
                *speaks || implies_durability(message)
            }
            (
                Queued::Effect(Effect::Send { to: other, message: earlier, .. }),
                Effect::Send { to, message, .. },
            ) => other == to && !(is_heartbeat(message) && implies_durability(earlier)),
            (Queued::Effect(earlier), _) => uses_store(earlier) && uses_store(effect),
            (Queued::Wait { .. } | Queued::Count(_), _) => false,
        };
        !self.queue.iter().any(depends)
    }
}

/// Whether a message implies that its sender has entries or a snapshot on its disk.
fn implies_durability(message: &Message) -> bool {
    match message {
        Message::AppendEntriesReply(reply) => reply.success,
        Message::AppendEntries(request) => !request.entries.is_empty(),
        Message::InstallSnapshotReply(reply) => reply.installed,
        _ => false,
    }
}

fn is_heartbeat(message: &Message) -> bool {
    matches!(message, Message::AppendEntries(request) if request.entries.is_empty())
}

/// Whether an effect uses the store or answers a client.
fn uses_store(effect: &Effect) -> bool {
    matches!(effect, Effect::Apply { .. } | Effect::Restore(_) | Effect::Read { .. } | Effect::Reject { .. })
}
