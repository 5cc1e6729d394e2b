//! The drop zones that a message can be dragged to.

use crate::features::commands::action::UserAction;
use crate::raft::Micros;
use crate::sim::packet::{Packet, Pattern};
use crate::sim::statement::Statement;
use crate::words::language::phrase;

/// A drop zone and its action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zone {
    /// Delivers the message now.
    Deliver,
    /// Doubles its travel time.
    Delay,
    /// Holds it in flight, or releases it if it is held.
    Hold,
    /// Duplicates it.
    Copy,
    /// Discards it.
    Drop,
}
/// Minimum delay, so that delaying also works on a link without latency.
const MIN_DELAY: Micros = Micros(1_000);

impl Zone {
    /// All zones, in display order.
    pub const ALL: [Zone; 5] = [Zone::Deliver, Zone::Delay, Zone::Hold, Zone::Copy, Zone::Drop];

    /// Returns the statement that applies this zone's action to a message.
    pub fn statement(self, packet: &Packet, held: bool) -> Statement {
        let this = Pattern::Number(packet.id);
        match self {
            Zone::Deliver => Statement::Deliver(this),
            Zone::Delay => Statement::Delay(this, (packet.arrives_at - packet.sent_at).max(MIN_DELAY)),
            Zone::Hold if held => Statement::Release(Some(this)),
            Zone::Hold => Statement::Hold(this),
            Zone::Copy => Statement::Duplicate(this),
            Zone::Drop => Statement::Drop(this),
        }
    }

    /// Returns the equivalent action on the selected message.
    pub fn action(self) -> UserAction {
        match self {
            Zone::Deliver => UserAction::Deliver,
            Zone::Delay => UserAction::Delay,
            Zone::Hold => UserAction::Hold,
            Zone::Copy => UserAction::CutOrCopy,
            Zone::Drop => UserAction::Drop,
        }
    }

    /// Returns the zone's label.
    pub fn word(self, held: bool) -> &'static str {
        match self {
            Zone::Deliver => phrase!("zone.deliver").text(),
            Zone::Delay => phrase!("zone.delay").text(),
            Zone::Hold if held => phrase!("zone.release").text(),
            Zone::Hold => phrase!("zone.hold").text(),
            Zone::Copy => phrase!("zone.copy").text(),
            Zone::Drop => phrase!("zone.drop").text(),
        }
    }
}
