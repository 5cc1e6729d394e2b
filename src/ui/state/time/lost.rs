//! Messages that were just lost.

use std::sync::Arc;

use crate::raft::Time;
use crate::sim::event::{Event, EventDetail};
use crate::sim::packet::Packet;

/// With more messages in flight than this, all are drawn as dots.
pub const MAX_DETAILED_MESSAGES: usize = 200;
/// The maximum number of lost messages on the stage.
const MAX_LOST: usize = 12;

/// A message that was lost, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostMark {
    /// The message.
    pub packet: Arc<Packet>,
    /// When it was lost.
    pub at: Time,
}

/// Returns the last dozen messages that were lost in these events.
pub fn lost_in(events: &[Event]) -> Vec<LostMark> {
    let lost = events.iter().rev().flat_map(|event| {
        event.news.iter().rev().filter_map(move |detail| match detail {
            EventDetail::Lost(packet, _) => Some(LostMark { packet: packet.clone(), at: event.at }),
            _ => None,
        })
    });
    let mut lost: Vec<LostMark> = lost.take(MAX_LOST).collect();
    lost.reverse();
    lost
}
