//! Which messages the ring draws in full: those that fly long enough, and those that were just lost.

use std::rc::Rc;
use std::sync::Arc;

use crate::raft::{Micros, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Loss, Trigger};
use crate::sim::packet::Packet;
use crate::sim::statement::{Party, Statement};

/// With more messages in flight than this, all are drawn as dots.
pub const MAX_DETAILED_MESSAGES: usize = 200;
/// The maximum number of lost messages on the stage.
const MAX_LOST: usize = 12;

/// Except in real time, a lost message is shown until `MAX_LOSS_AGE` has passed or `MAX_LOSS_EVENTS` events have
/// happened. The second limit matters when many events happen while the clock stands still.
const MAX_LOSS_AGE: Micros = Micros::millis(14);
const MAX_LOSS_EVENTS: usize = 16;

/// Returns whether a message is drawn as a dot, because there are too many or because it flies for less than `min_flight`.
pub fn is_dot(packet: &Packet, is_held: bool, in_flight: usize, min_flight: Micros) -> bool {
    in_flight > MAX_DETAILED_MESSAGES || (!is_held && packet.arrives_at - packet.sent_at < min_flight)
}

/// A message that was lost, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostMark {
    /// The message.
    pub packet: Arc<Packet>,
    /// When it was lost.
    pub at: Time,
}

/// Returns the last dozen messages that were lost in these events.
pub(crate) fn lost_in(events: &[Event]) -> Vec<LostMark> {
    list_losses(events, &|_, _, _| true)
}

/// Like [`lost_in`], but only the losses that still say something about the `cluster`.
///
/// A message that a cut link or a crashed server has swallowed is left out once the link or the server works again, because
/// its mark would suggest that the fault is still there. While the clock is off, no mark ages. A loss at a cut then counts
/// only during its own statement, and a loss at a crashed server only in its own event.
pub(crate) fn list_current_losses(events: &[Event], cluster: &Cluster) -> Vec<LostMark> {
    let is_note =
        |event: &Event| matches!(&event.trigger, Trigger::Act(it) if matches!(**it, Statement::Note(_)));
    let mut latest = events.iter().rev().filter(|event| !cluster.settings.timers && !is_note(event));
    let last_event = latest.clone().next().map(|event| event.id);
    let last_statement = latest.find(|event| matches!(event.trigger, Trigger::Act(_))).map(|event| event.id);
    list_losses(events, &|event, packet, loss| match (loss, packet.to) {
        (Loss::Cut, _) => Some(event) >= last_statement && cluster.network.is_cut(packet.from, packet.to),
        (Loss::ReceiverDown, Party::Server(id)) => {
            Some(event) >= last_event && cluster.machines.get(&id).is_none_or(|it| it.host.is_none())
        }
        (Loss::ReceiverDown, Party::Client(_)) | (Loss::Chance | Loss::Dropped, _) => true,
    })
}

fn list_losses(events: &[Event], is_wanted: &dyn Fn(EventId, &Packet, Loss) -> bool) -> Vec<LostMark> {
    let lost = events.iter().rev().flat_map(|event| {
        event.news.iter().rev().filter_map(move |detail| match detail {
            EventDetail::Lost(packet, loss) if is_wanted(event.id, packet, *loss) => {
                Some(LostMark { packet: packet.clone(), at: event.at })
            }
            _ => None,
        })
    });
    let mut lost: Vec<LostMark> = lost.take(MAX_LOST).collect();
    lost.reverse();
    lost
}

/// Sets `lost` to the messages that were lost in the latest events. The result depends only on the run, so a paused
/// picture looks the same however the user reached that moment.
pub(super) fn set_losses(lost: &mut Rc<Vec<LostMark>>, events: &[Event], cluster: &Cluster) {
    let (latest, now) =
        (&events[events.len().saturating_sub(MAX_LOSS_EVENTS)..], events.last().map(|event| event.at));
    let recent = &latest[latest.partition_point(|event| Some(event.at + MAX_LOSS_AGE) <= now)..];
    let has_losses =
        recent.iter().any(|event| event.news.iter().any(|it| matches!(it, EventDetail::Lost(..))));
    let recent = if has_losses { list_current_losses(recent, cluster) } else { Vec::new() };
    if **lost != recent {
        *lost = Rc::new(recent);
    }
}

/// Adds the messages that were lost in the `fresh` events, or clears the list if there are no such events. This is for
/// playback in real time, where older losses must stay in the list because they are still fading out.
pub(super) fn add_losses(lost: &mut Rc<Vec<LostMark>>, fresh: &[Event]) {
    let new = lost_in(fresh);
    if !new.is_empty() {
        let lost = Rc::make_mut(lost);
        lost.extend(new);
        lost.drain(..lost.len().saturating_sub(MAX_LOST));
    } else if fresh.is_empty() {
        *lost = Rc::default();
    }
}
