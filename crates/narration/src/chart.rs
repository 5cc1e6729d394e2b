//! The clients' chart: a mark for each request, with the faults, outages and leaders that explain it.
//!
//! ```text
//! The cluster couldn't save twice, longest for 3.5 s. …   the headline
//! From 0 s to 23 s: 222 answered, 1 refused, …            the summary
//!          S1 crashed       split                         lanes, with the labels of the faults
//!   1 s    ░░░░░░░░░░       ●━━━━━━━━                     the plot: a fault is a band, and a request a mark
//! 100 ms ● ░● ● ● ●░░ ● ● ● ░░░░░░░░ ● ● ✕ ●
//! missed   ||               ||||||||                      three strips
//! outage   █ 0.2 s          ████████ 3.5 s: no majority
//! leader S1  S4, term 2              S2, term 17
//!        0 s        5 s        10 s        15 s           the axis
//! ● answered  ✕ old or wrong                              the key
//! ```
//!
//! All numbers come from [`ClientRecord`]. The work of drawing depends on the picture's width, and not on the number of requests.

mod bands;
mod canvas;
mod key;
mod marks;
mod outages;
mod scales;
mod strips;
#[cfg(test)]
mod tests;
pub mod words;

pub use scales::{LatencyRange, TimeScale};

use self::canvas::{Canvas, FONT, LINE_HEIGHT, width_of};
use self::marks::Marks;
use self::scales::LatencyScale;
use crate::diagram::svg::Paint;
use crate::diagram::{Area, Drawing};
use crate::figures::clients::{ClientRecord, Outage, Request, Summary, TimeRange};
use crate::raft::{Micros, Time};
use crate::words::language::phrase;
use crate::words::span;

/// The size of a saved picture.
pub const FILE_WIDTH: i32 = 1_100;
pub const FILE_HEIGHT: Height = Height::OfPlot(260);

const MIN_WIDTH: i32 = 240;
const MIN_PLOT_HEIGHT: i32 = 64;
const GOOD_PLOT_HEIGHT: i32 = 130;
const MAX_PLOT_HEIGHT: i32 = 520;
/// A picture that is narrower has a smaller headline, and less space around it.
const MIN_ROOMY_WIDTH: i32 = 600;
const AXIS_HEIGHT: i32 = 22;
/// How far from a mark a press may be, in pixels.
const MAX_PRESS_DISTANCE: i32 = 14;

/// What a chart shows, and how large.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Options {
    /// `None` for the whole run.
    pub range: Option<TimeRange>,
    pub width: i32,
    pub height: Height,
    /// The scale of heights; `None` to fit it to the requests.
    pub latencies: Option<LatencyRange>,
    /// The moment that gets a line, if it lies in the past.
    pub playhead: Option<Time>,
    /// The request whose mark gets a ring.
    pub picked: Option<Request>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Height {
    /// The chart fills this height, unless it needs more.
    Total(i32),
    /// The plot has this height, so that two charts have the same scale.
    OfPlot(i32),
}

impl Options {
    /// Returns the options of a saved picture.
    pub fn for_file(range: Option<TimeRange>) -> Options {
        Options {
            range,
            width: FILE_WIDTH,
            height: FILE_HEIGHT,
            latencies: None,
            playhead: None,
            picked: None,
        }
    }
}

/// What can be pressed in a chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Request(Request),
    Outage(Outage),
}

/// A chart that has been drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub drawing: Drawing,
    pub summary: Summary,
    pub time: TimeScale,
    /// The top of the plot, and the bottom of the time axis.
    pub rows: (i32, i32),
    /// The position of each mark, and its request.
    targets: Vec<((i32, i32), Request)>,
    /// The bar of each outage that is drawn.
    bars: Vec<(Area, Outage)>,
}

impl Chart {
    /// Draws a record up to its end.
    pub fn draw(record: &ClientRecord, options: &Options, paint: &Paint) -> Chart {
        let width = options.width.max(MIN_WIDTH);
        let margin = if width < MIN_ROOMY_WIDTH { 8 } else { 16 };
        let whole = TimeRange::up_to(record.until());
        let summary =
            record.summarize(options.range.map_or(whole, |range| range.within(whole).unwrap_or(range)));
        let left = margin + measure_row_names() + 6;
        let time = TimeScale::new(options.range, record.until(), left, width - margin - 6);
        let marks = Marks::collect(record, &summary, time);
        let outages = strips::choose_outages(record, summary.range, time);
        let mut bands = bands::collect(record, &outages, time);

        let mut canvas = Canvas::new(paint);
        let text = Text::of(record, &summary, margin, width);
        let max_height = if let Height::Total(height) = options.height { height } else { i32::MAX };
        let room = max_height - text.headline_height() - strips::measure(&summary) - AXIS_HEIGHT;
        // The name of the heights stands above the plot, so it needs room even without labels.
        let lanes = bands.place_labels(if room < 260 { 2 } else { 4 }, width - 2).max(FONT + 2);
        let key = key::Key::new(&summary, &marks, &bands, width - 2 * margin);
        // Where room is short, first the key and then the summary go to where they can only be scrolled to.
        let room = room - lanes;
        let is_summary_above = room - text.summary_height() >= MIN_PLOT_HEIGHT;
        let room = room - if is_summary_above { text.summary_height() } else { 0 };
        let room = if room - key.height() >= GOOD_PLOT_HEIGHT { room - key.height() } else { room };
        let height = match options.height {
            Height::Total(_) => room.clamp(MIN_PLOT_HEIGHT, MAX_PLOT_HEIGHT),
            Height::OfPlot(height) => height,
        };
        let mut head = text.draw_headline(&mut canvas);
        if is_summary_above {
            head = text.draw_summary(&mut canvas, head);
        }
        let plot = Area { left, top: head + lanes, width: time.right - left, height };
        let latencies = options.latencies.unwrap_or_else(|| LatencyRange::of(&[summary]));
        let heights = LatencyScale::new(latencies, plot);
        let bottom = plot.bottom() + strips::measure(&summary);

        bands.draw(&mut canvas, head, plot.top, bottom - strips::LEADERS_HEIGHT);
        heights.draw(&mut canvas);
        let targets = marks.draw(&mut canvas, time, heights, options.picked);
        let bars = strips::draw(&mut canvas, record, &summary, &outages, time, plot.bottom());
        time.draw(&mut canvas, bottom, width);
        if let Some(playhead) = options.playhead.filter(|at| time.range.from <= *at && *at < summary.range.to)
        {
            let line = format!("M{} {}V{bottom}", time.x(playhead), plot.top);
            canvas.path(&line, &format!(r#"stroke="{}" stroke-opacity="0.6""#, paint.ink));
        }
        let axis_end = bottom + AXIS_HEIGHT;
        let key_top = if is_summary_above { axis_end } else { text.draw_summary(&mut canvas, axis_end) };
        key.draw(&mut canvas, margin, key_top);
        let drawing = canvas.finish(width, key_top + key.height());
        Chart { drawing, summary, time, rows: (plot.top, axis_end), targets, bars }
    }

    /// Returns the outage or the request at a point; `None` if neither is near.
    pub fn find_target(&self, x: i32, y: i32) -> Option<Target> {
        let distance = |bar: &Area| (bar.left - x).max(x - bar.right());
        let is_near =
            |bar: &Area| (bar.top - 4..bar.bottom() + 4).contains(&y) && distance(bar) <= MAX_PRESS_DISTANCE;
        let bar = self.bars.iter().filter(|(bar, _)| is_near(bar)).min_by_key(|(bar, _)| distance(bar));
        bar.map(|(_, outage)| Target::Outage(*outage))
            .or_else(|| self.find_request(x, y).map(Target::Request))
    }

    /// Returns the request whose mark is nearest to a point; `None` if no mark is near. A failure wins over a fine answer.
    fn find_request(&self, x: i32, y: i32) -> Option<Request> {
        let distance = |(mark_x, mark_y): (i32, i32)| (mark_x - x).abs().max((mark_y - y).abs());
        let near = self.targets.iter().filter(|(point, _)| distance(*point) <= MAX_PRESS_DISTANCE);
        let nearest =
            near.min_by_key(|(point, request)| distance(*point) + if request.is_fine() { 5 } else { 0 });
        nearest.map(|(_, request)| *request)
    }
}

/// Returns the width of the names at the left of the plot and the strips.
fn measure_row_names() -> i32 {
    let names = [
        phrase!("clients_chart.row.took"),
        phrase!("clients_chart.row.missed"),
        phrase!("clients_chart.row.outage"),
        phrase!("clients_chart.row.leader"),
    ];
    names
        .iter()
        .map(|name| width_of(name.text(), FONT))
        .fold(width_of(&span(Micros::millis(100)), FONT), i32::max)
}

/// The lines of the headline and of the summary.
struct Text {
    headline: Vec<String>,
    headline_font: i32,
    summary: Vec<String>,
    left: i32,
}

impl Text {
    const SUMMARY_FONT: i32 = FONT + 1;
    /// The room under each of the two.
    const GAP: i32 = 5;

    fn of(record: &ClientRecord, summary: &Summary, margin: i32, width: i32) -> Text {
        let headline_font = if width < MIN_ROOMY_WIDTH { 14 } else { 18 };
        // A saved picture may be shown in a wider typeface, which would cut off the end of a full line.
        let spare = if width < MIN_ROOMY_WIDTH { 0 } else { width / 20 };
        let width = width - 2 * margin;
        Text {
            headline: canvas::wrap(&words::write_headline(record, summary), headline_font, width - spare),
            headline_font,
            // Widths are estimated for bold letters.
            summary: canvas::wrap(
                &words::write_summary(record, summary),
                Text::SUMMARY_FONT,
                width * 107 / 100,
            ),
            left: margin,
        }
    }

    fn headline_height(&self) -> i32 {
        self.headline.len() as i32 * (self.headline_font + 4) + Text::GAP
    }

    fn summary_height(&self) -> i32 {
        self.summary.len() as i32 * LINE_HEIGHT + Text::GAP
    }

    /// Draws the headline at the top, and returns where it ends.
    fn draw_headline(&self, canvas: &mut Canvas) -> i32 {
        let look = format!(r#"font-size="{}" font-weight="700""#, self.headline_font);
        for (line, nth) in self.headline.iter().zip(1..) {
            canvas.text((self.left, nth * (self.headline_font + 4)), line, canvas.paint.ink, &look);
        }
        self.headline_height()
    }

    /// Draws the summary under `top`, and returns where it ends.
    fn draw_summary(&self, canvas: &mut Canvas, top: i32) -> i32 {
        let look = format!(r#"font-size="{}""#, Text::SUMMARY_FONT);
        for (line, nth) in self.summary.iter().zip(1..) {
            canvas.text((self.left, top + nth * LINE_HEIGHT - 3), line, canvas.paint.grey, &look);
        }
        top + self.summary_height()
    }
}
