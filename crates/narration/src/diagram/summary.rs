//! Draws a whole run from its timeline, with time to scale. Nothing is replayed, so a run of any length fits at once.
//!
//! ```text
//!   term 1: S1    | term 4: S3          terms
//!   S1 ━━━━━━━━━━━✕      ────────────   lanes, with a mark for a crash
//!   S2 ──────────────────────────────
//!                     ▓▓▓▓▓             cuts
//!   0 s        200 s        400 s       stamps
//! ```

use super::figure::{Cuts, Figure, Look, Mark, Placed, Reign, START, Span, Standing, Stop, TOP_ROW};
use super::style::Style;
use crate::raft::{Micros, ServerId, Time};
use crate::recording::timeline::lanes::{Lane, Part};
use crate::recording::timeline::{Kind, Timeline, cuts};
use crate::sim::event::EventId;
use crate::sim::partition::add_other_side;
use crate::sim::statement::Party;

/// The least distance between two times on the axis, in pixels.
const MIN_STAMP_DISTANCE: u64 = 110;
/// The least distance between two stops. A press between them goes to a time, and one on them to a turning point.
const MIN_STOP_DISTANCE: i32 = 24;

/// Returns the figure of all that has been played, at most `width` pixels wide.
pub(super) fn draw(timeline: &Timeline, style: Style, width: i32) -> Figure {
    let pixel = choose_pixel(timeline.until(), width - START);
    let first =
        Stop { event: EventId(0), at: Time(0), x: START, stretched_until: Time(0), is_busy: true, pixel };
    let x = |at: Time| first.position_at(at, style);
    let rows = timeline.lanes.keys().map(|id| (*id, id.to_string())).collect();
    let mut figure = Figure { style, rows, width: x(timeline.until()), ..Figure::default() };
    for (id, lane) in &timeline.lanes {
        add_lane(&mut figure, *id, lane, &x);
    }
    figure.terms = list_reigns(timeline, &x);
    for cut in &timeline.cuts {
        let what = describe_cut(&cut.parts, timeline);
        figure.cuts.push(Span { from: x(cut.from), to: cut.to.map(|to| x(to).max(x(cut.from) + 1)), what });
    }
    figure.cuts.dedup_by_key(|cut| cut.from);
    figure.stops.push(first);
    for turn in &timeline.turns {
        let stop = Stop { event: turn.event, at: turn.at, x: x(turn.at), ..first };
        if turn.kind == Kind::Violation {
            figure.marks.push(Placed { x: stop.x, row: TOP_ROW, mark: Mark::Violation, event: turn.event });
        }
        if figure.stops.last().is_some_and(|last| last.x + MIN_STOP_DISTANCE <= stop.x) {
            figure.stops.push(stop);
        }
    }
    figure.marks.dedup_by_key(|mark| (mark.row, mark.x));
    let step = round_up(pixel.0 * MIN_STAMP_DISTANCE, &[10, 20, 50]);
    figure.stamps =
        (0..=timeline.until().0 / step).map(|nth| Time(nth * step)).map(|at| (x(at), at)).collect();
    figure
}

/// Returns the time of a pixel. It grows in steps, so that the picture of a run that goes on stands still in between.
fn choose_pixel(end: Time, width: i32) -> Micros {
    Micros(round_up(end.0.div_ceil(width.max(1) as u64), &[10, 12, 15, 20, 25, 30, 40, 50, 60, 80]))
}

/// Returns the lowest product of one of the `factors` and a power of ten that isn't below `number`.
fn round_up(number: u64, factors: &[u64]) -> u64 {
    let mut products = (0..18).flat_map(|power| factors.iter().map(move |factor| factor * 10u64.pow(power)));
    products.find(|product| *product >= number).unwrap_or(number)
}

/// Adds a server's line. Of the periods that begin in one pixel, the last is drawn.
fn add_lane(figure: &mut Figure, id: ServerId, lane: &Lane, x: &dyn Fn(Time) -> i32) {
    let mut spans: Vec<Span<(ServerId, Look)>> = Vec::new();
    let mut term = Default::default();
    let mut crashed_at = i32::MIN;
    for span in &lane.spans {
        let from = x(span.from);
        let standing = match (span.term, span.part) {
            (None, _) => Standing::Down,
            _ if span.paused => Standing::Paused,
            (_, Part::Leads) => Standing::Leader,
            (_, Part::Stands) => Standing::Candidate,
            (_, Part::Follows) => Standing::Follower,
        };
        if standing == Standing::Down && crashed_at + 2 * figure.style.spacing() <= from {
            crashed_at = from;
            figure.marks.push(Placed { x: from, row: id.into(), mark: Mark::Crash, event: span.event });
        }
        term = span.term.unwrap_or(term);
        add_span(&mut spans, from, (id, Look { standing, term }));
    }
    figure.lanes.append(&mut spans);
}

/// Returns the times in which each term was the highest, with its leader.
fn list_reigns(timeline: &Timeline, x: &dyn Fn(Time) -> i32) -> Vec<Span<Reign>> {
    let lanes = timeline.lanes.iter();
    let mut changes = Vec::from_iter(lanes.flat_map(|(id, lane)| lane.spans.iter().map(|span| (*id, span))));
    changes.sort_by_key(|(_, span)| span.event);
    let mut reigns: Vec<Span<Reign>> = Vec::new();
    for (id, span) in changes {
        if let Some(term) = span.term.filter(|term| term.0 > reigns.last().map_or(0, |it| it.what.term.0)) {
            add_span(&mut reigns, x(span.from), Reign { term, ..Reign::default() });
        }
        let Some(Span { what: reign, .. }) = reigns.last_mut() else { continue };
        if span.part == Part::Leads && span.term == Some(reign.term) {
            reign.leader.get_or_insert(id);
            reign.rival = reign.rival.or(Some(id).filter(|id| reign.leader != Some(*id)));
        } else if (reign.leader, reign.rival) == (Some(id), None) {
            reign.leaderless_from.get_or_insert(x(span.from));
        }
    }
    reigns
}

/// Ends the latest span, and begins another. A span without width is dropped.
fn add_span<T>(spans: &mut Vec<Span<T>>, from: i32, what: T) {
    spans.pop_if(|last| last.from == from);
    spans.last_mut().into_iter().for_each(|last| last.to = Some(from));
    spans.push(Span { from, to: None, what });
}

fn describe_cut(parts: &[cuts::Part], timeline: &Timeline) -> Cuts {
    let mut cuts = Cuts::default();
    for part in parts {
        match part {
            cuts::Part::Partition(groups) => {
                cuts.sides.clone_from(groups);
                add_other_side(&mut cuts.sides, timeline.lanes.keys().copied());
            }
            cuts::Part::Link(ends) => {
                if let (Party::Server(from), Party::Server(to)) = (ends.from, ends.to) {
                    cuts.links.push((from, to));
                    cuts.links.extend(ends.both.then_some((to, from)));
                }
            }
        }
    }
    cuts
}
