//! Finds things in a figure: where a moment is, which moment is at a position, and what a pointer is on.

use super::figure::{Arrow, Figure, Label, Line, Mark, Placed};
use crate::raft::Time;
use crate::sim::event::EventId;
use crate::sim::packet::MessageId;
use crate::sim::statement::Party;
use crate::words::language::phrase;

/// The distance in pixels within which the pointer counts as being on a mark, an arrow or a step.
const REACH: i32 = 8;

/// A moment of a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Place {
    /// Just after an event. Several events may have the same time.
    After(EventId),
    At(Time),
}

/// Something that can be pressed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Target {
    /// A message, with the event in which it was sent and the event in which it arrived or was lost. `ended_in` is
    /// `None` while the message is in flight.
    Message { id: MessageId, sent_in: EventId, ended_in: Option<EventId> },
    /// The mark or the label of an event.
    Event(EventId),
}

/// One item of the list that describes a figure in words.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    pub at: Time,
    pub words: String,
    pub target: Target,
    /// Whether `words` names a vote, a count or a commit, which might give away the answer to a lesson's question.
    pub is_verdict: bool,
}

impl Figure {
    /// Returns the position of the time `now`, when `event` is the latest event.
    pub fn position(&self, event: EventId, now: Time) -> i32 {
        let next = self.stops.partition_point(|stop| stop.event <= event).max(1);
        let position = self.stops.get(next - 1).map_or(0, |stop| stop.position_at(now, self.style));
        self.stops.get(next).map_or(position, |stop| position.min(stop.x))
    }

    /// Returns the moment at position `x` on the time axis. Beyond the last step, time goes no further than `latest`.
    pub fn place_at(&self, x: i32, latest: Time) -> Place {
        let next = self.stops.partition_point(|stop| stop.x <= x + REACH / 2).max(1);
        let Some(stop) = self.stops.get(next - 1) else { return Place::At(Time(0)) };
        let end = self.stops.get(next).map_or(latest.0, |next| next.at.0.saturating_sub(1));
        if x <= stop.x + REACH / 2 || end <= stop.at.0 {
            return Place::After(stop.event);
        }
        let (mut early, mut late) = (stop.at.0, end);
        while early < late {
            let middle = early.midpoint(late);
            if stop.position_at(Time(middle), self.style) < x { early = middle + 1 } else { late = middle }
        }
        Place::At(Time(late))
    }

    /// Returns the event and time of the last step at or before position `x`. If `x` is before all steps, returns those
    /// of the first step.
    pub fn step_before(&self, x: i32) -> (EventId, Time) {
        let stop = self.stops.get(self.stops.partition_point(|stop| stop.x <= x).saturating_sub(1));
        stop.map_or_else(Default::default, |stop| (stop.event, stop.at))
    }

    /// Returns the line of a message's arrow; `None` if it has none.
    pub fn line_of(&self, id: MessageId) -> Option<Line> {
        self.arrows.iter().rfind(|arrow| arrow.post.id == id).map(|arrow| arrow.line)
    }

    /// Returns the label, mark or arrow at a point; `None` if there is none.
    pub fn target_at(&self, x: i32, y: i32) -> Option<Target> {
        let label = self.labels.iter().find(|label| label.area.contains(x, y)).map(|label| label.event);
        let is_near =
            |it: &&Placed| (it.x + it.mark.offset() - x).abs().max((self.y(it.row) - y).abs()) <= REACH;
        let event = label.or_else(|| self.marks.iter().rfind(is_near).map(|it| it.event));
        let arrows = self.arrows.iter().map(|arrow| (arrow.line.distance(x, y), arrow));
        let arrow = arrows.filter(|(distance, _)| *distance <= REACH).min_by_key(|(distance, _)| *distance);
        event.map(Target::Event).or(arrow.map(|(_, arrow)| arrow.target()))
    }

    /// Lists the arrows and labels between two positions, in the order of the run.
    pub fn entries(&self, from: i32, to: i32) -> Vec<Entry> {
        let time_of =
            |event: EventId| self.stops[self.stops.partition_point(|it| it.event <= event).max(1) - 1].at;
        let arrows =
            self.arrows.iter().filter(|it| it.line.to.0 >= from && it.line.from.0 <= to).map(|arrow| {
                let Arrow { post, ended_in, .. } = arrow;
                let words = format!("{} → {}: {}", self.name(post.from), self.name(post.to), post.name);
                let words =
                    if arrow.is_lost { phrase!("lesson.lost", way = words).to_string() } else { words };
                (
                    *ended_in,
                    Entry { at: time_of(*ended_in), words, target: arrow.target(), is_verdict: false },
                )
            });
        let labels = self.labels.iter().filter(|it| it.area.right() >= from && it.area.left <= to);
        let labels = labels.map(|label @ Label { event, .. }| {
            (
                *event,
                Entry {
                    at: time_of(*event),
                    words: self.describe(label),
                    target: Target::Event(*event),
                    is_verdict: label.caption.is_verdict,
                },
            )
        });
        let mut entries: Vec<(EventId, Entry)> = arrows.chain(labels).collect();
        entries.sort_by_key(|(event, _)| *event);
        entries.into_iter().map(|(_, entry)| entry).collect()
    }

    /// Returns a label's text as one line. If time runs to the right, a server's label is preceded by the server's
    /// name, as in `S1: elected`.
    fn describe(&self, Label { caption, .. }: &Label) -> String {
        match caption.row {
            Party::Server(_) if !self.style.is_upright() => {
                format!("{}: {}", self.name(caption.row), caption.lines.join(", "))
            }
            _ => caption.lines.join(" "),
        }
    }

    /// Returns whether the figure has a mark of this kind.
    pub(super) fn has_mark(&self, mark: Mark) -> bool {
        let is_alike = |it: &Placed| std::mem::discriminant(&it.mark) == std::mem::discriminant(&mark);
        self.marks.iter().chain(&self.ticks).any(is_alike)
    }
}

impl Arrow {
    fn target(&self) -> Target {
        Target::Message { id: self.post.id, sent_in: self.post.sent_in, ended_in: Some(self.ended_in) }
    }
}

impl Line {
    /// Returns the distance of a point from the line.
    pub fn distance(self, x: i32, y: i32) -> i32 {
        let offset = |(from_x, from_y): (i32, i32), x: i32, y: i32| {
            (i64::from(x) - i64::from(from_x), i64::from(y) - i64::from(from_y))
        };
        let (way, point) = (offset(self.from, self.to.0, self.to.1), offset(self.from, x, y));
        let whole = (way.0 * way.0 + way.1 * way.1).max(1);
        let part = (point.0 * way.0 + point.1 * way.1).clamp(0, whole);
        let gap = (point.0 - way.0 * part / whole, point.1 - way.1 * part / whole);
        i32::try_from((gap.0 * gap.0 + gap.1 * gap.1).isqrt()).unwrap_or(i32::MAX)
    }

    /// Returns whether a point is near enough to press the line.
    pub fn is_near(self, x: i32, y: i32) -> bool {
        self.distance(x, y) <= REACH
    }
}
