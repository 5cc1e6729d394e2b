//! Lays out the history as SVG paths, in pixels from the time `origin`. The layout is computed once per
//! event; between events it is only shifted.
//!
//! Zoomed in, every message is a line. Zoomed out, lines would blur together, so grey bands show the message
//! density instead. Spans, operations and marks that are too narrow to tell apart are merged.

pub(crate) mod calls;
pub(crate) mod messages;
pub(crate) mod parts;
pub mod ruler;

use std::fmt::Write;
use std::rc::Rc;

pub use crate::ui::legacy::history::picture::parts::{
    CallBar, CallEnd, ClientRow, Flights, HitTarget, Picture, Row, TermSpans,
};

use crate::raft::{ServerId, Time};
use crate::recording::Frame;
use crate::recording::timeline::lanes::{Lane, Part, Span};
use crate::recording::timeline::{Kind, TENTH, Timeline, Traffic, TurningPoint};
use crate::sim::event::{Event, EventId};
use crate::sim::machine::Machine;
use crate::sim::statement::{ClientId, Party};
use crate::ui::base::clients::drawn_clients;
use crate::ui::legacy::history::window::Margins;

/// Maximum number of messages drawn as lines. Above it, their density is drawn instead.
pub const MAX_MESSAGE_LINES: u64 = 1_500;
/// Minimum width of a density band in pixels. Marks that are closer than this are merged.
const BAND_WIDTH: f64 = 3.0;
const SHADES: usize = 8;
/// Spans narrower than this many pixels are merged.
const MIN_SPAN_WIDTH: f64 = 1.0;
/// Distance from the top of a lane to the centre of a crown, in pixels.
const CROWN_OFFSET: f64 = 5.0;
const TOP_MARKS_Y: f64 = 16.0;
/// Below this many microseconds per pixel, few enough messages are visible to emphasize each one.
const CLOSE_UP_MICROS_PER_PIXEL: f64 = 150.0;
/// Half the side of the square that marks a commit, in pixels.
const COMMIT_HALF_SIZE: f64 = 3.0;
/// How far ahead of the playhead a timer typically fires, in microseconds.
const TIMER_HORIZON: f64 = 300_000.0;

/// The area, time range and scale that a picture is drawn for.
#[derive(Clone, Copy, Debug)]
pub struct Canvas {
    pub margins: Margins,
    /// Height in pixels, including the margins.
    pub height: f64,
    /// Height of a lane's label in pixels.
    pub name: f64,
    /// The time at x = 0, in microseconds.
    pub origin: f64,
    /// The x coordinate at which the visible range starts.
    pub left: f64,
    /// The last time to draw, in microseconds.
    pub end: f64,
    /// Pixels per microsecond.
    pub scale: f64,
    /// The latest time the run has reached.
    pub latest: Time,
    /// Whether to draw the message density instead of single messages.
    pub afar: bool,
    /// Minimum number of lanes to leave space for, so that two pictures line up.
    pub lanes: usize,
}

/// Returns whether `scale` (pixels per microsecond) is so small that timer flags would overlap the playhead.
pub fn is_zoomed_far_out(scale: f64) -> bool {
    scale * TIMER_HORIZON < 4.0
}

/// The inputs from which a picture is laid out.
struct Drawing<'a> {
    canvas: Canvas,
    frame: &'a Frame,
    timeline: &'a Timeline,
}

impl Canvas {
    /// Lays out the history at `frame`, reusing the message lines in `flights`.
    pub fn draw(self, frame: &Frame, lanes: &Timeline, flights: Rc<Flights>) -> Picture {
        Drawing { canvas: self, frame, timeline: lanes }.picture(flights)
    }

    /// Lays out the message lines of `events`.
    pub fn flights(self, frame: &Frame, lanes: &Timeline, events: &[Event]) -> Flights {
        Drawing { canvas: self, frame, timeline: lanes }.flights(events)
    }

    fn x(&self, at: Time) -> f64 {
        round_to_tenth((at.0 as f64 - self.origin) * self.scale)
    }
}

impl Drawing<'_> {
    fn x(&self, at: Time) -> f64 {
        self.canvas.x(at)
    }

    fn y(&self, id: ServerId) -> Option<f64> {
        self.timeline.lanes.keys().position(|lane| *lane == id).map(|position| self.lane_y(position))
    }

    /// Returns the centre of a client's lane. Clients are below the servers.
    fn y_of_client(&self, id: ClientId) -> Option<f64> {
        let position = drawn_clients(&self.frame.cluster).position(|client| client.id == id)?;
        Some(self.lane_y(self.timeline.lanes.len() + position))
    }

    fn lane_y(&self, position: usize) -> f64 {
        round_to_tenth(self.canvas.margins.top + self.lane_spacing() * (position as f64 + 0.5))
    }

    fn lane_spacing(&self) -> f64 {
        let Margins { top, bottom, .. } = self.canvas.margins;
        let lanes = self.timeline.lanes.len() + drawn_clients(&self.frame.cluster).len();
        (self.canvas.height - top - bottom).max(1.0) / lanes.max(self.canvas.lanes).max(1) as f64
    }

    fn lane_half_height(&self) -> f64 {
        (self.lane_spacing() * 0.3).min(5.0)
    }

    fn picture(&self, flights: Rc<Flights>) -> Picture {
        let mut picture = Picture {
            origin: self.canvas.origin,
            left: self.canvas.left,
            rows: self.timeline.lanes.iter().filter_map(|(id, lane)| self.row(*id, lane)).collect(),
            clients: self
                .frame
                .cluster
                .clients
                .values()
                .filter_map(|client| self.client_row(client))
                .collect(),
            broken: self.distinct_positions(self.turning_points(Kind::Violation).map(|turn| turn.at)),
            cuts: self.cuts(),
            ticks: self.ticks(),
            bottom: self.canvas.height - 5.0,
            floor: self.canvas.height - self.canvas.margins.bottom,
            letter: 0.66 * self.canvas.name,
            is_near: self.canvas.scale * CLOSE_UP_MICROS_PER_PIXEL > 1.0,
            step: self.lane_spacing(),
            columns: 1 + (self.canvas.name / self.lane_spacing()) as usize,
            density: if self.canvas.afar { self.density() } else { Vec::new() },
            flights,
            known: self.x(self.canvas.latest),
            ..Picture::default()
        };
        self.add_marks(&mut picture);
        let calls = picture.clients.iter().flat_map(|row| row.calls.iter().flat_map(|call| call.hits(row.y)));
        picture.hits.extend(calls.collect::<Vec<_>>());
        picture
    }

    fn row(&self, server: ServerId, lane: &Lane) -> Option<Row> {
        let ends = lane.spans.iter().skip(1).map(|span| Some(span.from)).chain([None]);
        let seen = lane.spans.iter().zip(ends).filter(|(span, end)| {
            end.is_none_or(|end| end.0 as f64 >= self.canvas.origin) && span.from.0 as f64 <= self.canvas.end
        });
        let far = round_to_tenth((self.canvas.end - self.canvas.origin) * self.canvas.scale);
        let seen =
            seen.map(|(span, end)| (span, self.x(span.from).max(-4.0), end.map_or(far, |end| self.x(end))));
        let (spans, parts) = merge_narrow_spans(seen);
        let crashes = lane.spans.iter().filter(|span| span.term.is_none() && span.from > Time(0));
        let machine = self.frame.cluster.machines.get(&server)?;
        Some(Row {
            server,
            y: self.y(server)?,
            half: self.lane_half_height(),
            spans,
            parts,
            crowns: self.distinct_positions(lane.crowns.iter().map(|(_, at)| *at)),
            crashes: self.distinct_positions(crashes.map(|span| span.from)),
            due: self.timeout_x(machine),
        })
    }

    /// Returns the position of a server's election timeout, or `None` if timers are off or the view is zoomed
    /// too far out.
    fn timeout_x(&self, machine: &Machine) -> Option<f64> {
        let runs = self.frame.cluster.settings.timers && !is_zoomed_far_out(self.canvas.scale);
        machine.election_due().filter(|_| runs).map(|(at, _)| self.x(at))
    }

    /// Converts times to x coordinates, dropping those that are off the left edge or overlap the previous
    /// one.
    fn distinct_positions(&self, times: impl Iterator<Item = Time>) -> Vec<f64> {
        let mut seen: Vec<f64> = times.map(|at| self.x(at)).filter(|x| *x > -20.0).collect();
        seen.dedup_by(|x, last| *x - *last < BAND_WIDTH);
        seen
    }

    /// Returns the message density as one path per shade, lightest first.
    fn density(&self) -> Vec<String> {
        let (first, last) = (self.canvas.origin as u64 / TENTH, self.canvas.end as u64 / TENTH);
        let width = round_to_tenth((TENTH as f64 * self.canvas.scale).max(BAND_WIDTH));
        let mut steps: Vec<(f64, u64)> = Vec::new();
        for (tenth, Traffic { sent, .. }) in self.timeline.busy.range(first..=last) {
            let x = self.x(Time(tenth * TENTH));
            let x = if width > BAND_WIDTH { x } else { (x / BAND_WIDTH).floor() * BAND_WIDTH };
            match steps.last_mut().filter(|(last, _)| *last == x) {
                Some((_, count)) => *count += u64::from(*sent),
                None => steps.push((x, (*sent).into())),
            }
        }
        let max_count = steps.iter().map(|(_, count)| *count as usize).fold(1, usize::max);
        let (top, height) =
            (self.lane_y(0), round_to_tenth(self.lane_spacing() * (self.timeline.lanes.len() as f64 - 1.0)));
        let mut shades = vec![String::new(); SHADES];
        for (x, count) in steps {
            let shade = (count as usize * SHADES).div_ceil(max_count).clamp(1, SHADES) - 1;
            let _ = write!(shades[shade], "M{x} {top}h{width}v{height}h-{width}z");
        }
        shades
    }

    /// Adds the commit squares, and the pointer targets of the marks on and above the lanes.
    fn add_marks(&self, picture: &mut Picture) {
        let mut mark = |at: Time, y: f64, event: EventId| {
            let position = (self.x(at), y);
            if position.0 > -20.0 {
                picture.hits.push(HitTarget { from: position, to: position, event });
            }
        };
        for (id, lane) in &self.timeline.lanes {
            let Some(y) = self.y(*id) else { continue };
            lane.spans.iter().skip(1).for_each(|span| mark(span.from, y, span.event));
            for (event, at) in &lane.crowns {
                mark(*at, y, *event);
                mark(*at, y - self.lane_half_height() - CROWN_OFFSET, *event);
            }
        }
        self.turning_points(Kind::Violation).for_each(|turn| mark(turn.at, TOP_MARKS_Y, turn.event));
        for (x, y, event) in self.commits() {
            let _ = write!(
                picture.commits,
                "M{} {}h6v6h-6z",
                round_to_tenth(x - COMMIT_HALF_SIZE),
                round_to_tenth(y - COMMIT_HALF_SIZE)
            );
            picture.hits.push(HitTarget { from: (x, y), to: (x, y), event });
        }
        for cut in &self.timeline.cuts {
            let begun = self.timeline.turns.binary_search_by_key(&cut.from, |turn| turn.at);
            let (from, to) = (self.x(cut.from), self.x(cut.to.unwrap_or(Time(self.canvas.end as u64))));
            let event = begun.map(|position| self.timeline.turns[position].event);
            picture.hits.extend(event.map(|event| HitTarget {
                from: (from, TOP_MARKS_Y),
                to: (to, TOP_MARKS_Y),
                event,
            }));
        }
    }

    /// Returns the turning points within the canvas's time range.
    fn visible_turns(&self) -> impl Iterator<Item = &TurningPoint> {
        let (turns, canvas) = (&self.timeline.turns, &self.canvas);
        let before = turns.partition_point(|turn| (turn.at.0 as f64) < canvas.origin);
        turns[before..].iter().take_while(|turn| turn.at.0 as f64 <= canvas.end)
    }

    fn turning_points(&self, kind: Kind) -> impl Iterator<Item = &TurningPoint> {
        self.visible_turns().filter(move |turn| turn.kind == kind)
    }

    /// Returns the position and event of each commit, skipping those that would overlap.
    fn commits(&self) -> Vec<(f64, f64, EventId)> {
        let commit = |turn: &TurningPoint| match turn.kind {
            Kind::Commit(by, _) => Some((self.x(turn.at), self.y(by)?, turn.event)),
            _ => None,
        };
        let mut commits: Vec<_> =
            self.visible_turns().filter(|_| !self.canvas.afar).filter_map(commit).collect();
        commits.dedup_by(|(x, ..), (last, ..)| *x - *last < 3.0 * COMMIT_HALF_SIZE);
        commits
    }

    fn cuts(&self) -> Vec<(f64, f64, String)> {
        let far = Time(self.canvas.end as u64);
        let cuts = self
            .timeline
            .cuts
            .iter()
            .map(|cut| (self.x(cut.from), self.x(cut.to.unwrap_or(far)), cut.text()));
        cuts.filter(|(_, to, _)| *to > 0.0).collect()
    }

    fn y_of_party(&self, party: Party) -> Option<f64> {
        match party {
            Party::Server(id) => self.y(id),
            Party::Client(id) => self.y_of_client(id),
        }
    }
}

/// Merges spans that are too narrow to see. A merged span takes the term and role of its last part.
fn merge_narrow_spans<'a>(
    stretches: impl Iterator<Item = (&'a Span, f64, f64)>,
) -> (TermSpans, Vec<(Part, bool)>) {
    let mut seen: TermSpans = Vec::new();
    let mut parts = Vec::new();
    for (span, from, to) in stretches {
        if let Some(last) = seen.last_mut().filter(|last| to - last.0 < MIN_SPAN_WIDTH) {
            (last.1, last.2) = (to, span.term);
            parts.pop();
        } else {
            seen.push((from, to, span.term));
        }
        parts.push((span.part, span.paused));
    }
    (seen, parts)
}

fn round_to_tenth(x: f64) -> f64 {
    (x * 10.0).round() / 10.0
}
