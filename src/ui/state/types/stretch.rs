//! The stretch of a run that a lesson plays.

use std::collections::BTreeMap;

use crate::raft::Time;
use crate::recording::Player;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::packet::MessageId;
use crate::sim::statement::Statement;
use crate::ui::state::lesson::stage::{Moment, StagedRun};

/// The shortest pause between two events, in microseconds of real time, before any speed-up.
const MIN_PAUSE: f64 = 160_000.0;
/// The longest pause between two events.
const MAX_PAUSE: f64 = 500_000.0;
/// How long a message that is delivered by hand travels on screen. It takes no simulated time.
pub(crate) const MANUAL_DELIVERY_DURATION: f64 = 600_000.0;
/// A stretch that would take longer than this is sped up.
const MAX_DURATION: f64 = 7_000_000.0;

/// The part of a run that a lesson plays, with its pacing.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// Where it begins.
    pub begin: Moment,
    /// Where it ends.
    pub end: Moment,
    /// The number of earlier notes at the time at which the stretch begins.
    pub noted: usize,
    /// The factor, at most 1, by which all pauses are shortened.
    pub(crate) pause_factor: f64,
    /// Real time since the last event, in microseconds.
    pub(crate) time_since_event: f64,
    pub(crate) kind: StretchKind,
    /// The messages that are delivered by hand, by the events in which they arrive.
    pub(crate) manual_deliveries: BTreeMap<EventId, MessageId>,
    /// The message that is being delivered by hand, and its progress from 0 to 1.
    pub(crate) travelling: Option<(MessageId, f64)>,
}

/// Which part of a lesson step is being played.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum StretchKind {
    /// The script of a step.
    #[default]
    Script,
    /// Messages that the learner delivered by hand.
    Delivery,
    /// The effect of the learner's action.
    ActionEffect,
}

impl Stretch {
    /// Returns a step's stretch, slowed down by the factor `slowed`.
    pub fn of(staged: &StagedRun, slowed: u32) -> Stretch {
        let from = std::iter::once(staged.begin.0).chain(staged.events.iter().copied());
        let to = staged.events.iter().copied().chain([staged.end.0]);
        let whole: f64 = from.zip(to).map(|(from, to)| pause_between(from, to, slowed)).sum();
        let pause_factor = (MAX_DURATION / whole).min(1.0);
        Stretch { end: staged.end, noted: staged.noted, pause_factor, ..Stretch::empty(staged.begin) }
    }

    /// Returns an empty stretch at `here`.
    pub(crate) fn empty(here: Moment) -> Stretch {
        Stretch {
            begin: here,
            end: here,
            noted: 0,
            pause_factor: 1.0,
            time_since_event: 0.0,
            kind: StretchKind::Script,
            manual_deliveries: BTreeMap::new(),
            travelling: None,
        }
    }

    /// Returns the stretch with its pace fitted to `events`, which start after `from`. Manual deliveries get time for
    /// an animation.
    pub(crate) fn paced(self, from: Time, events: &[Event], slowed: u32) -> Stretch {
        let manual_deliveries: BTreeMap<EventId, MessageId> =
            events.iter().filter_map(|event| Some((event.id, delivered_by_hand(event)?))).collect();
        let (mut last, mut whole) = (from, 0.0);
        for event in events {
            whole += if manual_deliveries.contains_key(&event.id) {
                MANUAL_DELIVERY_DURATION
            } else {
                pause_between(last, event.at, slowed)
            };
            last = event.at;
        }
        whole += pause_between(last, self.end.0, slowed);
        Stretch {
            pause_factor: (MAX_DURATION / whole).min(1.0),
            time_since_event: 0.0,
            manual_deliveries,
            travelling: None,
            ..self
        }
    }

    /// Returns the stretch shortened to `end`.
    pub(crate) fn cut_at(self, end: Moment) -> Stretch {
        Stretch { end, travelling: None, ..self }
    }

    /// Returns the message that the next event delivers by hand, if it does that.
    pub(crate) fn delivered_next(&self, player: &Player) -> Option<MessageId> {
        let last = player.events().last().map_or(0, |event| event.id.0);
        self.manual_deliveries.get(&EventId(last + 1)).copied()
    }

    /// Returns the message that is being delivered manually, and its progress from 0 to 1.
    pub fn travelling(&self, player: &Player) -> Option<(MessageId, f64)> {
        self.travelling.filter(|(id, _)| self.delivered_next(player) == Some(*id))
    }

    /// Returns whether the player has reached the end of the stretch.
    pub fn is_over(&self, player: &Player) -> bool {
        player.time_and_event_count() >= self.end
    }
}

/// Returns the message that an event delivers earlier than it would have arrived by itself.
fn delivered_by_hand(event: &Event) -> Option<MessageId> {
    match &event.trigger {
        Trigger::Act(statement) if matches!(**statement, Statement::Deliver(_)) => {
            event.handled.as_ref().map(|packet| packet.id)
        }
        Trigger::Arrival(packet) => (event.at < packet.arrives_at).then_some(packet.id),
        Trigger::Act(_)
        | Trigger::Written(_)
        | Trigger::Timer(_)
        | Trigger::ClientTimer(_)
        | Trigger::Load(_) => None,
    }
}

/// Returns the pause between two events, in microseconds of real time.
pub(crate) fn pause_between(from: Time, to: Time, slowed: u32) -> f64 {
    ((to.0.saturating_sub(from.0)) as f64 * f64::from(slowed)).clamp(MIN_PAUSE, MAX_PAUSE)
}
