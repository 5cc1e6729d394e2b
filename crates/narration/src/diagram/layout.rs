//! Gives each step its position along the time axis.
//!
//! Time isn't drawn to scale. It is stretched while a *notable* message is in flight, which is a message that gets an
//! arrow whatever becomes of it. Time is *folded* (shortened) while nothing is drawn. An arrow always ends some
//! distance after its start, so even if the clock is stopped, the order of the events spreads them out.

use std::collections::BTreeMap;

use super::captions::name_time;
use super::figure::{
    Area, Arrow, Caption, Cuts, Figure, Flight, Line, Look, Mark, Placed, Reign, START, Span, Standing, Stop,
    TOP_ROW, Tone,
};
use super::labels::{MAX_REACH, Room, join_crowded, width_of};
use super::step::{End, Post, Step};
use super::style::{Level, Style};
use crate::raft::{Micros, ServerId, Time};
use crate::sim::event::{EventId, Loss};
use crate::sim::packet::MessageId;
use crate::sim::statement::{ClientId, Party};
use crate::words::language::phrase;

/// Time stays stretched for `AFTERGLOW` after each step. After a notable message is sent, time stays stretched until
/// the message is due, but for at most `MAX_STRETCH`.
const AFTERGLOW: Micros = Micros::millis(3);
const MAX_STRETCH: Micros = Micros::millis(20);
/// The least distances in pixels between two ticks (the small marks of routine events), and between two times that are
/// written on the axis.
const MIN_TICK_DISTANCE: i32 = 3;
const MIN_STAMP_DISTANCE: i32 = 90;
/// The arrow of a lost message ends at most this many pixels short of its receiver's row.
const SHORTFALL: i32 = 18;

/// A diagram that grows with its run.
#[derive(Clone, Debug)]
pub struct Layout {
    figure: Figure,
    /// The latest step that took room along the time axis. The positions of later times are computed from it.
    anchor: Stop,
    /// `departures` has the `x` at which each message in flight was sent. `flying` has the notable ones of these
    /// messages.
    departures: BTreeMap<MessageId, i32>,
    flying: BTreeMap<MessageId, Post>,
    /// `latest_on_row` has the `x` of the latest arrival or mark on each row. `latest_tick` is the `x` of the latest
    /// tick on any row.
    latest_on_row: BTreeMap<Party, i32>,
    latest_tick: i32,
    /// The server and the `x` of the latest election or commit; `None` before the first.
    latest_outcome: Option<(Party, i32)>,
    near_labels: Vec<Area>,
    near_arrows: Vec<Line>,
}

impl Layout {
    /// Begins a diagram. The step `first` describes the state at the start. `rows` has the servers that are already
    /// known, with their names.
    pub fn new(style: Style, rows: Vec<(ServerId, String)>, first: Step) -> Layout {
        let Step { event, at, is_busy, .. } = first;
        let anchor = Stop { event, at, x: START, stretched_until: at, is_busy, pixel: Micros(0) };
        let figure = Figure { style, rows, stops: vec![anchor], width: START, ..Figure::default() };
        let (departures, flying, latest_on_row, near_labels, near_arrows) = Default::default();
        let mut layout = Layout {
            figure,
            anchor,
            departures,
            flying,
            latest_on_row,
            latest_tick: 0,
            latest_outcome: None,
            near_labels,
            near_arrows,
        };
        layout.add_rows(&first);
        layout.record(first, 0);
        layout.figure.terms.iter_mut().for_each(|span| span.what.began_earlier = true);
        layout
    }

    /// Returns what has been placed so far.
    pub fn figure(&self) -> &Figure {
        &self.figure
    }

    /// Adds the next step.
    pub fn push(&mut self, mut step: Step) {
        let (style, reached) = (self.figure.style, self.anchor.position_at(step.at, self.figure.style));
        if step.is_quiet() && step.is_busy == self.anchor.is_busy {
            // Under load, the diagram grows with time even if no step takes room, so the axis still needs its times.
            if step.is_busy {
                self.stamp(step.at, reached, false);
            }
            return self.record(step, reached);
        }
        self.add_rows(&step);
        let fold = self.anchor.fold_until(step.at, style);
        if fold.is_some() && style.is_upright() && !style.is_outline() {
            // There is no axis, so the margin says when a quiet time ends.
            step.captions.insert(
                0,
                Caption::new(
                    TOP_ROW,
                    Tone::Lasting,
                    phrase!("diagram.quiet", time = name_time(step.at)).to_string(),
                ),
            );
        }
        if !style.is_upright() {
            join_crowded(&mut step.captions);
        }
        let has_replaced = step.replaces_cuts && step.cuts.is_some() && self.take_back_cuts(step.at);
        let earliest = if has_replaced { reached } else { reached.max(self.earliest_position(&step)) };
        self.near_labels.retain(|area| area.right() > earliest - MAX_REACH);
        self.near_arrows.retain(|line| line.to.0 > earliest - MAX_REACH);
        let room = Room {
            figure: &self.figure,
            arrows_at: &|x| self.arrows_around(&step, x),
            taken: &self.near_labels,
        };
        let (x, labels) = room.place(&step, earliest);
        self.figure.width = labels.iter().map(|label| label.area.right()).fold(self.figure.width, i32::max);
        self.near_labels.extend(labels.iter().map(|label| label.area));
        self.figure.labels.extend(labels);
        self.stamp(step.at, x, fold.is_some());
        self.figure.folds.extend(fold);
        let notable = step.sent.iter().filter(|(_, is_notable)| *is_notable);
        let flights = notable.map(|(post, _)| post.due.min(step.at + MAX_STRETCH));
        let stretched_until = flights.fold(self.anchor.stretched_until.max(step.at + AFTERGLOW), Time::max);
        self.anchor =
            Stop { event: step.event, at: step.at, x, stretched_until, is_busy: step.is_busy, ..self.anchor };
        self.figure.stops.push(self.anchor);
        self.record(step, x);
    }

    /// Returns the notable messages that are still in flight.
    pub fn flights(&self) -> impl Iterator<Item = Flight> {
        self.flying.values().map(|post| Flight {
            post: *post,
            left: self.departures[&post.id],
            is_held: false,
        })
    }

    /// Returns whether a message that is still in flight will get an arrow.
    pub(super) fn is_notable(&self, id: MessageId) -> bool {
        self.flying.contains_key(&id)
    }

    /// Forgets what lies before a position, so that a run that is watched for hours doesn't fill the memory.
    pub(super) fn forget_before(&mut self, x: i32) {
        self.figure = self.figure.crop(x, i32::MAX);
    }

    /// Removes the cut links of the previous step and their labels, if that step changed links at the time `at`.
    /// Returns whether it removed them.
    fn take_back_cuts(&mut self, at: Time) -> bool {
        let (Figure { cuts, labels, .. }, anchor) = (&mut self.figure, self.anchor);
        if cuts.pop_if(|span| anchor.at == at && span.to.is_none() && span.from == anchor.x).is_none() {
            return false;
        }
        let ends_quiet_time = |it: &Caption| it.row == TOP_ROW && it.tone == Tone::Lasting;
        while labels.pop_if(|it| it.event == anchor.event && !ends_quiet_time(&it.caption)).is_some() {
            self.near_labels.pop();
        }
        true
    }

    fn add_rows(&mut self, step: &Step) {
        for (id, _) in &step.looks {
            if !self.figure.rows.iter().any(|(row, _)| row == id) {
                self.figure.rows.push((*id, id.to_string()));
            }
        }
    }

    /// Returns the lowest `x` at which a step is far enough from the earlier steps for its arrows and marks to be
    /// legible.
    fn earliest_position(&self, step: &Step) -> i32 {
        let style = self.figure.style;
        let arrivals =
            || step.ended.iter().filter(|end| end.is_drawn && end.loss.is_none()).map(|end| end.post);
        let landings = arrivals().filter_map(|post| self.departures.get(&post.id)).map(|x| x + style.hop());
        let rows = arrivals().map(|post| post.to).chain(step.marks.iter().map(|(row, _)| *row));
        let overwrites = step.marks.iter().any(|(_, mark)| *mark == Mark::Overwritten);
        let spacing = style.spacing() * if overwrites { 2 } else { 1 };
        let spaced = rows.filter_map(|row| self.latest_on_row.get(&row)).map(|x| x + spacing);
        let has_words = style.level < Level::Outline && !style.is_upright();
        let room_for =
            |words: String| style.spacing() + if has_words { width_of(&words) } else { style.spacing() / 2 };
        let cuts = self.figure.cuts.last().filter(|span| step.cuts.is_some() && span.to.is_none());
        let after_cuts = cuts.map(|span| span.from + room_for(span.what.describe()));
        let is_over = |span: &&Span<Reign>| step.looks.iter().any(|(_, look)| look.term > span.what.term);
        let after_reign = self
            .figure
            .terms
            .last()
            .filter(is_over)
            .map(|span| span.from + room_for(span.what.term.to_string()));
        // A fault keeps a distance from the previous step. Otherwise, with a stopped clock, successive faults would all
        // be drawn at the same `x`.
        let is_fault = step.cuts.is_some()
            || step.marks.iter().any(|(_, mark)| matches!(mark, Mark::Crash | Mark::Start));
        let after_anchor = is_fault.then(|| {
            self.figure.arrows.last().map_or(0, |it| it.line.to.0).max(self.anchor.x) + style.spacing()
        });
        // Likewise, one server's commit and another's election would seem to happen at once.
        let is_elsewhere = |(row, _): &(Party, i32)| find_outcome(step).is_some_and(|own| own != *row);
        let after_outcome = self.latest_outcome.filter(is_elsewhere).map(|(_, x)| x + 2 * style.spacing());
        let limits = [after_anchor, after_cuts, after_reign, after_outcome];
        landings.chain(spaced).chain(limits.into_iter().flatten()).max().unwrap_or(0)
    }

    /// Returns the arrows that a label should avoid if its step is at `x`. For a message that is still in flight, the
    /// end of the arrow is a guess.
    fn arrows_around(&self, step: &Step, x: i32) -> Vec<Line> {
        let hop = self.figure.style.hop();
        let flying = self.flying.values().filter(|post| step.ended.iter().all(|end| end.post.id != post.id));
        let flying = flying.map(|post| self.line_of(post, x.max(self.departures[&post.id] + hop)));
        let ended =
            step.ended.iter().filter(|end| end.is_drawn && self.departures.contains_key(&end.post.id));
        let sent = step.sent.iter().filter(|(_, is_notable)| *is_notable);
        let sent = sent.map(|(post, _)| Line {
            from: (x, self.figure.y(post.from)),
            to: (x + hop, self.figure.y(post.to)),
        });
        let ended = ended.map(|end| self.line_of(&end.post, x));
        self.near_arrows.iter().copied().chain(flying).chain(ended).chain(sent).collect()
    }

    /// Returns the line of a message in flight that arrives at `x`.
    fn line_of(&self, post: &Post, x: i32) -> Line {
        let left = self.departures.get(&post.id).copied().unwrap_or(x);
        Line { from: (left, self.figure.y(post.from)), to: (x, self.figure.y(post.to)) }
    }

    /// Writes the time `at` on the axis at `x`, unless the previous time on the axis is too near. At the end of a fold,
    /// half the usual distance is enough.
    fn stamp(&mut self, at: Time, x: i32, is_after_fold: bool) {
        let distance = if is_after_fold { MIN_STAMP_DISTANCE } else { 2 * MIN_STAMP_DISTANCE };
        let is_due = |(last, then): &(i32, Time)| x >= last + distance && at.0 / 1_000 > then.0 / 1_000;
        if self.figure.stamps.last().is_none_or(is_due) {
            self.figure.stamps.push((x, at));
        }
    }

    /// Adds everything but the labels of a step to the figure.
    fn record(&mut self, step: Step, x: i32) {
        let event = step.event;
        self.figure.width = self.figure.width.max(x);
        self.latest_outcome = find_outcome(&step).map(|row| (row, x)).or(self.latest_outcome);
        for (post, is_notable) in step.sent {
            self.departures.insert(post.id, x);
            self.flying.extend(is_notable.then_some((post.id, post)));
        }
        step.ended.iter().for_each(|end| self.land(end, event, x));
        for (row, mark) in step.marks {
            self.latest_on_row.insert(row, x);
            self.figure.marks.push(Placed { x, row, mark, event });
        }
        if let Some(reign) = self.figure.terms.last_mut() {
            reign.what.routine_answers +=
                step.ticks.iter().filter(|(_, mark)| *mark == Mark::Answered).count();
        }
        if let Some(&(row, mark)) = step.ticks.first().filter(|_| x >= self.latest_tick + MIN_TICK_DISTANCE) {
            self.latest_tick = x;
            self.figure.ticks.push(Placed { x, row, mark, event });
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
        step.calls.into_iter().for_each(|(client, begins)| self.change_call(client, begins, x));
    }

    /// Ends a message's flight. A lost message stops short of its receiver, unless it was lost because the receiver is down.
    fn land(&mut self, End { post, loss, is_drawn }: &End, event: EventId, x: i32) {
        let mut line = self.line_of(post, x);
        self.flying.remove(&post.id);
        if self.departures.remove(&post.id).is_none() || !is_drawn {
            return;
        }
        match loss {
            None => _ = self.latest_on_row.insert(post.to, x),
            Some(loss) => {
                let style = self.figure.style;
                let shortfall =
                    if *loss == Loss::ReceiverDown { 0 } else { SHORTFALL.min(style.row_distance / 3) };
                line.to.0 = x.max(line.from.0 + style.hop() * 2 / 3);
                line.to.1 -= shortfall * (line.to.1 - line.from.1).signum();
            }
        }
        self.figure.width = self.figure.width.max(line.to.0);
        self.near_arrows.push(line);
        self.figure.arrows.push(Arrow { post: *post, line, is_lost: loss.is_some(), ended_in: event });
    }

    fn change_call(&mut self, client: ClientId, begins: bool, x: i32) {
        let calls = &mut self.figure.calls;
        calls.iter_mut().rfind(|call| call.what == client).map(|call| call.to.get_or_insert(x));
        calls.extend(begins.then_some(Span { from: x, to: None, what: client }));
    }

    fn change_look(&mut self, id: ServerId, look: Look, x: i32) {
        let Figure { lanes, terms, .. } = &mut self.figure;
        lanes.iter_mut().rfind(|lane| lane.what.0 == id).map(|lane| lane.to.get_or_insert(x));
        lanes.push(Span { from: x, to: None, what: (id, look) });
        if look.term.0 > terms.last().map_or(0, |span| span.what.term.0) {
            terms.last_mut().into_iter().for_each(|span| span.to = Some(x));
            terms.push(Span { from: x, to: None, what: Reign { term: look.term, ..Reign::default() } });
        }
        // A server can win a term after a later one has begun.
        let reign = terms.iter_mut().rev().take_while(|span| span.what.term >= look.term).last();
        if let Some(reign) = reign.map(|span| &mut span.what).filter(|reign| reign.term == look.term) {
            let leader = (look.standing == Standing::Leader).then_some(id);
            reign.leader = reign.leader.or(leader);
            reign.rival = reign.rival.or(leader.filter(|_| leader != reign.leader));
        }
        // A paused leader still has its role, and may go on leading.
        let has_stopped = !matches!(look.standing, Standing::Leader | Standing::Paused);
        if let Some(Span { what: reign, .. }) = terms.last_mut()
            && (reign.leader, reign.rival) == (Some(id), None)
            && has_stopped
        {
            reign.leaderless_from.get_or_insert(x);
        }
    }
}

/// Returns the server that commits an entry or becomes the leader in a step; `None` if no server does.
fn find_outcome(step: &Step) -> Option<Party> {
    let commits = step.marks.iter().find(|(_, mark)| *mark == Mark::Saved).map(|(row, _)| *row);
    let wins =
        step.looks.iter().find(|(_, look)| look.standing == Standing::Leader).map(|(id, _)| (*id).into());
    commits.or(wins)
}
