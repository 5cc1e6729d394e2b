//! Draws the requests: a mark for each or, if they are too many, a shaded cell for each group of fine answers. Any other
//! outcome keeps its mark.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write;

use super::canvas::{BOLD, Canvas, FONT, outline, width_of};
use super::scales::{LatencyScale, TimeScale};
use super::words;
use crate::diagram::Area;
use crate::diagram::svg::Paint;
use crate::figures::clients::{Cell, ClientRecord, Ending, Flaw, Request, Summary};
use crate::raft::Time;

/// The least width of a column of cells, in pixels.
const MIN_COLUMN_WIDTH: i32 = 6;
/// A wait that is at least so many pixels long gets a line.
const MIN_LINE_LENGTH: i32 = 10;
const MAX_LABELS: usize = 12;
/// The opacities of the cells, from few requests to many.
pub(super) const SHADES: [&str; 4] = ["0.35", "0.5", "0.7", "0.9"];
/// Two colours that stand out in both themes, and differ under every kind of colour vision.
const AMBER: &str = "#c47400";
const VIOLET: &str = "#8a63e0";

/// What a mark looks like. A later shape is drawn over an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Shape {
    Answered,
    Waiting,
    Refused,
    Unknown,
    MaybeOld,
    Untrue,
}

impl Shape {
    fn of(request: &Request) -> Shape {
        match (request.flaw, request.ending) {
            (Some(Flaw::Old | Flaw::Wrong), _) => Shape::Untrue,
            (Some(Flaw::MaybeOld), _) => Shape::MaybeOld,
            (None, Ending::Answered) => Shape::Answered,
            (None, Ending::Waiting) => Shape::Waiting,
            (None, Ending::Refused) => Shape::Refused,
            (None, Ending::Unknown) => Shape::Unknown,
        }
    }

    fn colour(self, paint: &Paint) -> &'static str {
        match self {
            Shape::Answered | Shape::Waiting => paint.ink,
            Shape::Refused => AMBER,
            Shape::Unknown => VIOLET,
            Shape::MaybeOld | Shape::Untrue => paint.alarm,
        }
    }

    /// Draws this shape at each of the points.
    pub fn draw(self, canvas: &mut Canvas, points: impl IntoIterator<Item = (i32, i32)>) {
        let colour = self.colour(canvas.paint);
        let surface = canvas.paint.surface;
        let (steps, look) = match self {
            Shape::Answered => (
                "h.1",
                format!(r#"stroke="{colour}" stroke-width="5" stroke-linecap="round" stroke-opacity="0.7""#),
            ),
            Shape::Waiting => (
                "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0",
                format!(r#"fill="{surface}" stroke="{colour}" stroke-width="2""#),
            ),
            Shape::Refused => ("m0-6l6 11h-12z", format!(r#"fill="{colour}" stroke="{surface}""#)),
            Shape::Unknown => ("m0-7l7 7l-7 7l-7-7z", format!(r#"fill="{colour}" stroke="{surface}""#)),
            Shape::MaybeOld => ("m-5 0h10m-5-5v10", format!(r#"stroke="{colour}" stroke-width="2""#)),
            Shape::Untrue => ("m-5-5l10 10m0-10l-10 10", format!(r#"stroke="{colour}" stroke-width="3""#)),
        };
        let mut path = String::new();
        for (x, y) in points {
            _ = write!(path, "M{x} {y}{steps}");
        }
        canvas.path(&path, &look);
    }
}

/// The requests in sight.
pub(super) struct Marks {
    cells: Vec<Cell>,
    /// A column is `2^bits` microseconds wide; `None` if each request has a cell of its own.
    bits: Option<u32>,
    /// Whether a wait is long enough for a line.
    pub has_lines: bool,
}

impl Marks {
    pub fn collect(record: &ClientRecord, summary: &Summary, time: TimeScale) -> Marks {
        let is_crowded = summary.requests() > (time.right - time.left) as u64;
        let bits = is_crowded.then(|| time.duration_of(MIN_COLUMN_WIDTH).0.next_power_of_two().ilog2());
        let cells = match bits {
            Some(bits) => record.list_cells(summary.range, bits),
            None => record.list_requests(summary.range).into_iter().map(Cell::of).collect(),
        };
        let has_lines = cells.iter().any(|cell| find_line_end(time, &cell.slowest).is_some());
        Marks { cells, bits, has_lines }
    }

    fn is_shaded(&self, cell: &Cell) -> bool {
        self.bits.is_some() && cell.slowest.is_fine()
    }

    /// Returns the number of requests in the fullest shaded cell; `None` if no cell is shaded.
    pub fn fullest_cell(&self) -> Option<u64> {
        self.cells.iter().filter(|cell| self.is_shaded(cell)).map(|cell| cell.count).max()
    }

    /// Draws the requests, and returns where each mark is.
    pub fn draw(
        &self,
        canvas: &mut Canvas,
        time: TimeScale,
        heights: LatencyScale,
        picked: Option<Request>,
    ) -> Vec<((i32, i32), Request)> {
        let locate = |request: &Request| (time.x(request.entered_at), heights.y(request.took));
        let targets = Vec::from_iter(self.cells.iter().map(|cell| (locate(&cell.slowest), cell.slowest)));
        self.draw_shaded_cells(canvas, time, heights);
        let mut shapes: BTreeMap<Shape, (Vec<(i32, i32)>, String)> = BTreeMap::new();
        for (cell, &((x, y), request)) in self.cells.iter().zip(&targets) {
            let (points, lines) = shapes.entry(Shape::of(&request)).or_default();
            points.extend((!self.is_shaded(cell)).then_some((x, y)));
            if let Some(end) = find_line_end(time, &request) {
                _ = write!(lines, "M{x} {y}H{end}");
            }
        }
        for (shape, (_, lines)) in &shapes {
            let dashes = if *shape == Shape::Waiting { "4 3" } else { "none" };
            let colour = shape.colour(canvas.paint);
            canvas.path(
                lines,
                &format!(r#"stroke="{colour}" stroke-opacity="0.55" stroke-dasharray="{dashes}""#),
            );
        }
        for (shape, (points, _)) in shapes {
            shape.draw(canvas, points);
        }
        self.draw_labels(canvas, &targets, heights.plot);
        if let Some(picked) = picked.filter(|request| time.range.contains(request.entered_at)) {
            let is_picked =
                |(_, request): &&(_, Request)| picked.call.is_some() && request.call == picked.call;
            let (x, y) = targets.iter().find(is_picked).map_or(locate(&picked), |(point, _)| *point);
            let ring = format!("M{x} {y}m-10 0a10 10 0 1 0 20 0a10 10 0 1 0-20 0");
            canvas.path(&ring, &format!(r#"fill="none" stroke="{}" stroke-width="2""#, canvas.paint.ink));
        }
        targets
    }

    fn draw_shaded_cells(&self, canvas: &mut Canvas, time: TimeScale, heights: LatencyScale) {
        let (Some(bits), Some(fullest)) = (self.bits, self.fullest_cell()) else { return };
        let mut shades = [const { String::new() }; SHADES.len()];
        for cell in self.cells.iter().filter(|cell| self.is_shaded(cell)) {
            let column = cell.slowest.entered_at.0 >> bits;
            let [left, right] = [column, column + 1].map(|column| time.x(Time(column << bits)));
            let [bottom, top] = cell.latencies().map(|took| heights.y(took));
            let area = Area { left, top, width: (right - left).max(1), height: (bottom - top).max(2) };
            shades[((cell.count - 1) * SHADES.len() as u64 / fullest) as usize] += &outline(area);
        }
        for (cells, opacity) in shades.iter().zip(SHADES) {
            canvas.path(cells, &format!(r#"fill="{}" opacity="{opacity}""#, canvas.paint.ink));
        }
    }

    /// Labels the worst marks, where that covers no other failure.
    fn draw_labels(&self, canvas: &mut Canvas, targets: &[((i32, i32), Request)], plot: Area) {
        let mut failures =
            Vec::from_iter(self.cells.iter().zip(targets).filter(|(cell, _)| !cell.slowest.is_fine()));
        failures.sort_by_key(|(cell, _)| Reverse((Shape::of(&cell.slowest), cell.count, cell.slowest.took)));
        let around = |(x, y): (i32, i32)| Area { left: x - 6, top: y - 6, width: 12, height: 12 };
        let mut taken = Vec::from_iter(failures.iter().map(|(_, (point, _))| around(*point)));
        let mut labelled = Vec::new();
        for (cell, ((x, y), request)) in failures.into_iter().take(4 * MAX_LABELS) {
            let shape = Shape::of(request);
            let is_news = !labelled.contains(&(shape, request.flaw));
            let Some(label) = words::label_mark(request, cell.count, is_news) else { continue };
            let width = width_of(&label, FONT) + 4;
            let beside = [(x + 9, y - 8), (x - 9 - width, y - 8)];
            let stacked =
                [-24, 9].map(|dy| ((x - width / 2).min(plot.right() - width).max(plot.left), y + dy));
            // A long wait has its line at the right.
            let skipped =
                usize::from(request.ending != Ending::Answered && request.ending != Ending::Refused);
            let places = beside.into_iter().skip(skipped).chain(stacked);
            let places = Vec::from_iter(
                places.map(|(left, top)| Area { left, top, width, height: 15 }).filter(|area| {
                    let is_inside = area.left >= plot.left
                        && area.right() <= plot.right() + 6
                        && area.top >= plot.top - 2;
                    is_inside
                        && area.bottom() <= plot.bottom()
                        && taken.iter().all(|other| !other.touches(*area, 1))
                }),
            );
            let count_covered = |area: &&Area| {
                targets.iter().filter(|((x, y), _)| around((*x, *y)).touches(**area, 0)).count()
            };
            let Some(&area) = places.iter().min_by_key(count_covered).filter(|_| labelled.len() < MAX_LABELS)
            else {
                continue;
            };
            canvas.rect(area, &format!(r#"fill="{}" opacity="0.75""#, canvas.paint.surface));
            let colour = if shape >= Shape::MaybeOld { canvas.paint.alarm } else { canvas.paint.ink };
            let (anchor, at) = match area {
                _ if area.right() < *x => ("end", area.right()),
                _ if area.left > *x => ("start", area.left + 2),
                _ => ("middle", area.left + width / 2),
            };
            canvas.text((at, area.top + FONT), &label, colour, &format!(r#"{BOLD} text-anchor="{anchor}""#));
            taken.push(area);
            labelled.push((shape, request.flaw));
        }
    }
}

/// Returns where the line of a long wait ends; `None` if the wait is short.
fn find_line_end(time: TimeScale, request: &Request) -> Option<i32> {
    let end = time.x(request.time().to);
    (end - time.x(request.entered_at) >= MIN_LINE_LENGTH && !request.is_routine).then_some(end)
}
