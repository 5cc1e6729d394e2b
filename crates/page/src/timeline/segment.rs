//! A segment of a run that plays up to a stop, and its pace.

use std::collections::BTreeMap;

use crate::raft::Time;
use crate::raft::message::Message;
use crate::recording::Player;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::packet::MessageId;
use crate::sim::statement::Statement;
use crate::story::turning::stops::{Position, moment_of};
use crate::words::{self, Weight};

/// The shortest pause between two events, in microseconds of real time, before any speed-up.
const MIN_PAUSE: f64 = 160_000.0;
/// The longest pause between two events.
const MAX_PAUSE: f64 = 500_000.0;
/// How long a message that is delivered by hand travels on screen. It takes no simulated time.
const MANUAL_DELIVERY_DURATION: f64 = 600_000.0;
/// The way from one stop to the next is sped up if it would take longer than this.
const MAX_DURATION: f64 = 3_800_000.0;
/// The part of that time which is left for waiting and heartbeats, however much else happens.
const MIN_ROUTINE_DURATION: f64 = 700_000.0;
/// The most real time that one frame counts, so that a hidden tab resumes where it was.
const MAX_FRAME_TIME: f64 = 250_000.0;
/// Of a longer flight, only the end counts as worth watching.
const MAX_WATCHED_FLIGHT: u64 = 30_000;
/// A story jumps over a segment with more events, because nobody could follow them.
const MAX_PLAYED_EVENTS: usize = 20_000;

/// A part of a run that plays by itself, and waits at each note and at its end.
///
/// All motion between two stops is a segment: in lessons, in stories, in free play and in a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    /// Where it begins.
    pub begin: Position,
    /// Where it ends.
    pub end: Position,
    /// The number of earlier notes at the time at which the segment begins.
    pub noted: usize,
    /// The factor, at most 1, by which pauses are shortened.
    pub pause_factor: f64,
    /// The factors that replace `pause_factor` before these events.
    pub factors: BTreeMap<EventId, f64>,
    /// Real time since the last event, in microseconds.
    pub time_since_event: f64,
    pub kind: SegmentKind,
    /// The messages that are delivered by hand, by the events in which they arrive.
    pub manual_deliveries: BTreeMap<EventId, MessageId>,
    /// The message that is being delivered by hand, and its progress from 0 to 1.
    pub travelling: Option<(MessageId, f64)>,
}

/// What is being played.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SegmentKind {
    /// The script of a step.
    #[default]
    Script,
    /// Messages that the learner delivered by hand.
    Delivery,
    /// The effect of the learner's action.
    ActionEffect,
    /// The way to the next stop, outside a lesson.
    Story,
}

impl Segment {
    /// Returns an empty segment at `here`.
    pub fn empty(here: Position) -> Segment {
        Segment {
            begin: here,
            end: here,
            noted: 0,
            pause_factor: 1.0,
            factors: BTreeMap::new(),
            time_since_event: 0.0,
            kind: SegmentKind::Script,
            manual_deliveries: BTreeMap::new(),
            travelling: None,
        }
    }

    /// Returns the segment from the player's position to a stop; `None` if it is too long to be played.
    pub(crate) fn to_stop(player: &Player, end: Position, slowed: u32) -> Option<Segment> {
        let events = preview_events(player, end, MAX_PLAYED_EVENTS);
        let segment =
            Segment { end, kind: SegmentKind::Story, ..Segment::empty(player.time_and_event_count()) };
        (events.len() < MAX_PLAYED_EVENTS).then(|| segment.paced(player.now(), &events, slowed))
    }

    /// Returns the segment with its pace fitted to `events`, which start after `from`. Manual deliveries get time for
    /// an animation.
    pub(crate) fn paced(self, mut from: Time, events: &[Event], slowed: u32) -> Segment {
        let manual_deliveries =
            events.iter().filter_map(|event| Some((event.id, delivered_by_hand(event)?))).collect();
        let mut factors = BTreeMap::new();
        for leg in events.split_inclusive(is_note) {
            factors.extend(fit_pauses(from, leg, slowed));
            from = leg.last().map_or(from, |event| event.at);
        }
        Segment {
            pause_factor: 1.0,
            factors,
            time_since_event: 0.0,
            manual_deliveries,
            travelling: None,
            ..self
        }
    }

    /// Plays on for `wall` microseconds of real time, or without delay if that is `None`. Returns whether the player has
    /// reached a note or the end.
    pub fn advance(&mut self, player: &mut Player, wall: Option<f64>, slowed: u32) -> bool {
        self.travelling = None;
        self.time_since_event += wall.map_or(f64::INFINITY, |wall| wall.clamp(0.0, MAX_FRAME_TIME));
        loop {
            let from = player.events().last().map_or(self.begin.0, |event| event.at).max(self.begin.0);
            let to = player.next_at().map_or(self.end.0, |at| at.min(self.end.0));
            let delivered = self.delivered_next(player);
            let pause =
                delivered.map_or_else(|| pause_between(from, to, slowed), |_| MANUAL_DELIVERY_DURATION);
            let due = pause * self.factors.get(&next_event_id(player)).unwrap_or(&self.pause_factor);
            if self.time_since_event < due {
                let progress = self.time_since_event / due;
                self.travelling = delivered.map(|id| (id, progress));
                let now = Time(from.0 + (to.0.saturating_sub(from.0) as f64 * progress) as u64);
                if player.now() < now && now < to {
                    player.run_to(now);
                }
                return false;
            }
            self.time_since_event -= due;
            step_towards(player, self.end);
            // A story's notes are ends of segments already, unless the user has asked for a turning point.
            let is_cue = self.kind != SegmentKind::Story && player.events().last().is_some_and(is_note);
            if self.is_over(player) || is_cue {
                self.time_since_event = 0.0;
                return true;
            }
        }
    }

    /// Returns the segment shortened to `end`.
    pub(crate) fn cut_at(self, end: Position) -> Segment {
        Segment { end, travelling: None, ..self }
    }

    /// Returns the message that the next event delivers by hand, if it does that.
    pub(crate) fn delivered_next(&self, player: &Player) -> Option<MessageId> {
        self.manual_deliveries.get(&next_event_id(player)).copied()
    }

    /// Returns the message that is being delivered manually, and its progress from 0 to 1.
    pub fn travelling(&self, player: &Player) -> Option<(MessageId, f64)> {
        self.travelling.filter(|(id, _)| self.delivered_next(player) == Some(*id))
    }

    /// Returns whether the player has reached the end of the segment.
    pub fn is_over(&self, player: &Player) -> bool {
        player.time_and_event_count() >= self.end
    }
}

/// Returns the factor for the pause before each event, so that all pauses fit into [`MAX_DURATION`]. Waiting and
/// heartbeats are shortened first, which leaves the time to the messages that change something.
fn fit_pauses(from: Time, events: &[Event], slowed: u32) -> Vec<(EventId, f64)> {
    let mut notable = 0.0;
    let mut routine = 0.0;
    let mut watched_since = u64::MAX;
    let mut kinds = Vec::new();
    for (nth, event) in events.iter().enumerate().rev() {
        let is_manual = delivered_by_hand(event).is_some();
        let arrived = if let Trigger::Arrival(packet) = &event.trigger { Some(packet) } else { None };
        let has_snapshot = matches!(arrived.and_then(|it| it.message()), Some(Message::InstallSnapshot(_)));
        let matters = is_manual || has_snapshot || words::weight(event) != Weight::Dull;
        if let Some(packet) = arrived.filter(|_| matters) {
            watched_since =
                watched_since.min(packet.sent_at.0.max(event.at.0.saturating_sub(MAX_WATCHED_FLIGHT)));
        }
        let before = nth.checked_sub(1).map_or(from, |nth| events[nth].at);
        let pause =
            if is_manual { MANUAL_DELIVERY_DURATION } else { pause_between(before, event.at, slowed) };
        let is_notable = matters || before.0 >= watched_since;
        *if is_notable { &mut notable } else { &mut routine } += pause;
        kinds.push((event.id, is_notable));
    }
    let for_routine = (MAX_DURATION - notable).max(MIN_ROUTINE_DURATION).min(routine);
    let factor =
        |is_notable| if is_notable { (MAX_DURATION - for_routine) / notable } else { for_routine / routine };
    kinds.into_iter().map(|(id, is_notable)| (id, factor(is_notable).min(1.0))).collect()
}

/// Returns the events up to `end`, but stops after `max` events. It simulates a copy of the run.
pub(crate) fn preview_events(player: &Player, end: Position, max: usize) -> Vec<Event> {
    let mut ahead = player.clone();
    let mut events = Vec::new();
    while ahead.time_and_event_count() < end && events.len() < max {
        let first = next_event_id(&ahead);
        step_towards(&mut ahead, end);
        let known = ahead.events();
        events.extend_from_slice(&known[known.partition_point(|event| event.id < first)..]);
    }
    events
}

/// Plays forward to a moment.
pub(crate) fn play_to(player: &mut Player, moment: Position) {
    while player.time_and_event_count() < moment {
        step_towards(player, moment);
    }
}

/// Plays the next event, or moves to `end` if none comes before it.
pub(crate) fn step_towards(player: &mut Player, end: Position) {
    if end.1 == 0 && player.next_at() == Some(end.0) {
        player.go_to(moment_of(end));
    } else if !(player.next_at().is_some_and(|at| at <= end.0) && player.step()) {
        // Time must advance even without events, or the caller would loop forever.
        player.run_to(Time(end.0.0.max(player.now().0 + u64::from(player.now() == end.0))));
    }
}

fn next_event_id(player: &Player) -> EventId {
    EventId(player.events().last().map_or(0, |event| event.id.0) + 1)
}

pub fn is_note(event: &Event) -> bool {
    matches!(&event.trigger, Trigger::Act(statement) if matches!(**statement, Statement::Note(_)))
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
        | Trigger::Load(_)
        | Trigger::Schedule => None,
    }
}

/// Returns the pause between two events, in microseconds of real time.
fn pause_between(from: Time, to: Time, slowed: u32) -> f64 {
    ((to.0.saturating_sub(from.0)) as f64 * f64::from(slowed)).clamp(MIN_PAUSE, MAX_PAUSE)
}
