//! Gives each step its place in time.
//!
//! Time isn't drawn to scale. It is stretched while a notable message flies, and folded while nothing is drawn. A message
//! always arrives well to the right of where it left, so a run with a stopped clock is spread out by its order alone.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Style;
use super::figure::{Area, Arrow, ArrowKind, Cuts, Fate, Figure, Line, Look, Mark, Reign, Span, Standing};
use super::labels::{MAX_REACH, Room, width_of};
use super::step::{End, Reader, Step};
use crate::raft::message::Message;
use crate::raft::{Micros, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, Loss};
use crate::sim::packet::{Answer, Body, MessageId, Packet};
use crate::sim::statement::{ClientId, Party};

/// How long time stays stretched after a step, and at most after a message was sent.
const AFTERGLOW: Micros = Micros::millis(3);
const MAX_STRETCH: Micros = Micros::millis(20);
/// A shorter quiet time isn't marked as a fold.
const MIN_FOLD: Micros = Micros::millis(30);
/// The least distance between two arrivals or marks on one row, and between two times on the axis.
const MIN_SPACING: i32 = 14;
const MIN_STAMP_DISTANCE: i32 = 90;
/// How far before its receiver's row a lost message ends.
const SHORTFALL: i32 = 18;
/// The number of requests that can be drawn above each other.
const CALL_TRACKS: u32 = 3;

/// A diagram that grows with its run.
#[derive(Debug)]
pub(super) struct Layout {
    figure: Figure,
    style: Style,
    reader: Reader,
    /// The time and position of the latest step that wasn't quiet.
    anchor: (Time, i32),
    stretched_until: Time,
    /// Where each message in flight left. The notable ones are listed again, with the message.
    departures: BTreeMap<MessageId, i32>,
    flying: BTreeMap<MessageId, Arc<Packet>>,
    /// The position of the latest arrival or mark on each row.
    latest_on_row: BTreeMap<Party, i32>,
    /// The index in the figure of each server's current lane, and of each client's open request.
    open_lanes: BTreeMap<ServerId, usize>,
    open_calls: BTreeMap<ClientId, usize>,
    near_labels: Vec<Area>,
    near_arrows: Vec<Line>,
}

impl Layout {
    /// Begins a diagram at a moment of a run.
    pub fn new(cluster: &Cluster, at: Time, style: Style) -> Layout {
        let (reader, first) = Reader::new(cluster, style);
        let (figure, departures, flying, latest_on_row, open_lanes, open_calls, near_labels, near_arrows) =
            Default::default();
        let (anchor, stretched_until) = ((at, 2 * MIN_SPACING), at);
        let mut layout = Layout {
            figure,
            style,
            reader,
            anchor,
            stretched_until,
            departures,
            flying,
            latest_on_row,
            open_lanes,
            open_calls,
            near_labels,
            near_arrows,
        };
        layout.add_rows(&first);
        layout.record(first, 0);
        layout
    }

    /// Returns the width of what has been placed so far.
    pub fn width(&self) -> i32 {
        self.figure.width
    }

    /// Adds an event. `cluster` is the state after it.
    pub fn push(&mut self, event: &Event, cluster: &Cluster) {
        let step = self.reader.read(event, cluster);
        if step.is_quiet() {
            return self.record(step, self.position_of(event.at));
        }
        self.add_rows(&step);
        let is_after_fold = self.fold_until(event.at);
        let earliest = self.position_of(event.at).max(self.earliest_position(&step));
        self.near_labels.retain(|area| area.right() > earliest - MAX_REACH);
        self.near_arrows.retain(|line| line.to.0 > earliest - MAX_REACH);
        let room = Room {
            figure: &self.figure,
            arrows_at: &|x| self.arrows_around(&step, x),
            taken: &self.near_labels,
        };
        let (x, labels) = room.place(&step.captions, earliest);
        self.figure.width =
            labels.iter().map(|label| label.area.right()).fold(self.figure.width.max(x), i32::max);
        self.near_labels.extend(labels.iter().map(|label| label.area));
        self.figure.labels.extend(labels);
        self.stamp(event.at, x, is_after_fold);
        let flights = step
            .sent
            .iter()
            .filter(|(_, is_notable)| *is_notable)
            .map(|(packet, _)| packet.arrives_at.min(event.at + MAX_STRETCH));
        self.stretched_until = flights.fold(self.stretched_until.max(event.at + AFTERGLOW), Time::max);
        self.anchor = (event.at, x);
        self.record(step, x);
    }

    /// Returns the figure at a moment after the last event, with the messages that are still in flight.
    pub fn finish(mut self, now: Time) -> Figure {
        self.fold_until(now);
        let end = (self.position_of(now) + self.hop()).max(self.figure.width + MIN_SPACING);
        let last_cuts = self.figure.cuts.last().filter(|span| span.to.is_none());
        self.figure.width = end.max(last_cuts.map_or(0, |span| span.from + room_for(&span.what)));
        for packet in self.flying.values() {
            let line = self.line_of(packet, self.figure.width);
            self.figure.arrows.push(arrow(
                packet,
                Line { to: (line.to.0, line.at(2, 3).1), ..line },
                Fate::InFlight,
            ));
        }
        self.figure
    }

    /// Returns the least distance along time between a message's two ends.
    fn hop(&self) -> i32 {
        if self.style.is_outline { 18 } else { 44 }
    }

    fn add_rows(&mut self, step: &Step) {
        let new: Vec<ServerId> =
            step.looks.iter().map(|(id, _)| *id).filter(|id| !self.figure.rows.contains(id)).collect();
        self.figure.rows.extend(new);
    }

    /// Returns the position of a moment, if no step is in between. A quiet time grows only with its logarithm.
    fn position_of(&self, at: Time) -> i32 {
        let (since, x) = self.anchor;
        let stretched = at.min(self.stretched_until).0.saturating_sub(since.0);
        let quiet_millis = at.0.saturating_sub(self.stretched_until.0) / 1_000;
        let per_milli = if self.style.is_outline { 1 } else { 3 };
        x + (stretched * per_milli / 1_000) as i32 + 7 * (1 + quiet_millis / 4).ilog2() as i32
    }

    /// Marks the time since the latest step as a fold, if it is long. Returns whether it is.
    fn fold_until(&mut self, at: Time) -> bool {
        let is_long = at >= self.stretched_until + MIN_FOLD;
        if is_long {
            let (from, to) = (self.position_of(self.stretched_until) + 4, self.position_of(at) - 4);
            self.figure.folds.push(Span { from, to: Some(to), what: () });
        }
        is_long
    }

    /// Returns the position from which a step keeps its distance to the earlier ones.
    fn earliest_position(&self, step: &Step) -> i32 {
        let arrivals =
            || step.ended.iter().filter(|end| end.is_drawn && end.loss.is_none()).map(|end| &end.packet);
        let landings =
            arrivals().filter_map(|packet| self.departures.get(&packet.id)).map(|x| x + self.hop());
        let rows = arrivals().map(|packet| packet.to).chain(step.marks.iter().map(|(id, _)| (*id).into()));
        let spacing = if step.marks.iter().any(|(_, mark)| *mark == Mark::Overwritten) {
            2 * MIN_SPACING
        } else {
            MIN_SPACING
        };
        let spaced = rows.filter_map(|row| self.latest_on_row.get(&row)).map(|x| x + spacing);
        let cuts = self.figure.cuts.last().filter(|span| step.cuts.is_some() && span.to.is_none());
        let after_cuts = cuts.map(|span| span.from + room_for(&span.what));
        let reign = self
            .figure
            .terms
            .last()
            .filter(|span| step.looks.iter().any(|(_, look)| look.term > span.what.term));
        let after_reign = reign.map(|span| span.from + width_of(&span.what.term.to_string()) + MIN_SPACING);
        landings.chain(spaced).chain(after_cuts).chain(after_reign).max().unwrap_or(0)
    }

    /// Returns the arrows that a label should avoid if its step is at `x`. For a message in flight, that is a guess.
    fn arrows_around(&self, step: &Step, x: i32) -> Vec<Line> {
        let arriving = |packet: &Packet| step.ended.iter().any(|end| end.packet.id == packet.id);
        let flying = self.flying.values().filter(|packet| !arriving(packet));
        let flying =
            flying.map(|packet| self.line_of(packet, x.max(self.departures[&packet.id] + self.hop())));
        let ended =
            step.ended.iter().filter(|end| end.is_drawn && self.departures.contains_key(&end.packet.id));
        let sent = step.sent.iter().filter(|(_, is_notable)| *is_notable);
        let sent = sent.map(|(packet, _)| Line {
            from: (x, self.figure.y(packet.from)),
            to: (x + self.hop(), self.figure.y(packet.to)),
        });
        self.near_arrows
            .iter()
            .copied()
            .chain(flying)
            .chain(ended.map(|end| self.line_of(&end.packet, x)))
            .chain(sent)
            .collect()
    }

    /// Returns the line of a message in flight that arrives at `x`.
    fn line_of(&self, packet: &Packet, x: i32) -> Line {
        let left = self.departures.get(&packet.id).copied().unwrap_or(x);
        Line { from: (left, self.figure.y(packet.from)), to: (x, self.figure.y(packet.to)) }
    }

    /// Names a moment on the axis, unless the previous one is too near. The end of a fold is named sooner.
    fn stamp(&mut self, at: Time, x: i32, is_after_fold: bool) {
        let distance = if is_after_fold { MIN_STAMP_DISTANCE } else { 2 * MIN_STAMP_DISTANCE };
        if self
            .figure
            .stamps
            .last()
            .is_none_or(|(last, then)| x >= last + distance && at.0 / 1_000 > then.0 / 1_000)
        {
            self.figure.stamps.push((x, at));
        }
    }

    /// Adds everything but the labels of a step to the figure.
    fn record(&mut self, step: Step, x: i32) {
        for (packet, is_notable) in step.sent {
            self.departures.insert(packet.id, x);
            self.flying.extend(is_notable.then_some((packet.id, packet)));
        }
        step.ended.iter().for_each(|end| self.land(end, x));
        for (id, mark) in step.marks {
            self.latest_on_row.insert(id.into(), x);
            self.figure.marks.push((x, id, mark));
        }
        step.looks.into_iter().for_each(|(id, look)| self.change_look(id, look, x));
        if let Some(cuts) = step.cuts {
            self.figure.cuts.last_mut().map(|span| span.to.get_or_insert(x));
            self.figure.cuts.extend((cuts != Cuts::default()).then_some(Span {
                from: x,
                to: None,
                what: cuts,
            }));
        }
        for (client, begins) in step.calls {
            if let Some(open) = self.open_calls.remove(&client) {
                self.figure.calls[open].to = Some(x);
            }
            if begins {
                self.open_calls.insert(client, self.figure.calls.len());
                self.figure.calls.push(Span {
                    from: x,
                    to: None,
                    what: (client.0.saturating_sub(1) % CALL_TRACKS) as i32,
                });
            }
        }
        if let Some(reign) = self.figure.terms.last_mut() {
            reign.what.routine_answers += step.routine_answers;
        }
    }

    /// Ends a message's flight. A lost message stops short of its receiver, unless it was lost because the receiver is down.
    fn land(&mut self, End { packet, loss, is_drawn }: &End, x: i32) {
        let mut line = self.line_of(packet, x);
        self.flying.remove(&packet.id);
        if self.departures.remove(&packet.id).is_none() || !is_drawn {
            return;
        }
        match loss {
            None => _ = self.latest_on_row.insert(packet.to, x),
            Some(loss) => {
                line.to.0 = x.max(line.from.0 + self.hop() * 2 / 3);
                line.to.1 -= if *loss == Loss::ReceiverDown {
                    0
                } else {
                    SHORTFALL * (line.to.1 - line.from.1).signum()
                };
            }
        }
        self.figure.width = self.figure.width.max(line.to.0);
        self.near_arrows.push(line);
        self.figure.arrows.push(arrow(packet, line, if loss.is_some() { Fate::Lost } else { Fate::Arrived }));
    }

    fn change_look(&mut self, id: ServerId, look: Look, x: i32) {
        let Figure { lanes, terms, .. } = &mut self.figure;
        if let Some(before) = self.open_lanes.insert(id, lanes.len()) {
            lanes[before].to = Some(x);
        }
        lanes.push(Span { from: x, to: None, what: (id, look) });
        if look.term.0 > terms.last().map_or(0, |span| span.what.term.0) {
            terms.last_mut().into_iter().for_each(|span| span.to = Some(x));
            terms.push(Span {
                from: x,
                to: None,
                what: Reign { term: look.term, leader: None, routine_answers: 0 },
            });
        }
        // A server can win a term after a later one has begun.
        let reign = terms.iter_mut().rev().take_while(|span| span.what.term >= look.term).last();
        if let Some(span) =
            reign.filter(|span| span.what.term == look.term && look.standing == Standing::Leader)
        {
            span.what.leader = Some(id);
        }
    }
}

/// Returns the width of the bar that names cut links.
fn room_for(cuts: &Cuts) -> i32 {
    width_of(&cuts.describe()) + MIN_SPACING
}

fn arrow(packet: &Packet, line: Line, fate: Fate) -> Arrow {
    let is_yes = match &packet.body {
        Body::Server(Message::RequestVoteReply(reply) | Message::PreVoteReply(reply)) => {
            Some(reply.vote_granted)
        }
        Body::Server(Message::AppendEntriesReply(reply)) => Some(reply.success),
        Body::Server(Message::InstallSnapshotReply(_) | Message::ReadIndexReply(_)) => Some(true),
        Body::Reply(reply) => Some(matches!(reply.answer, Answer::Done(_))),
        Body::Server(_) | Body::Request(_) | Body::Watch(_) | Body::News(_) => None,
    };
    let kind =
        is_yes.map_or(ArrowKind::Request, |is_yes| if is_yes { ArrowKind::Yes } else { ArrowKind::No });
    Arrow { message: packet.id, from: packet.from, to: packet.to, line, kind, fate }
}
