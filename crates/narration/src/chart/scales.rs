//! The chart's two scales: time across, and a request's duration upwards on a logarithmic scale.

use super::canvas::{Canvas, FONT, width_of};
use super::words::format_seconds;
use crate::diagram::Area;
use crate::figures::clients::{Summary, TimeRange};
use crate::raft::{Micros, Time};
use crate::words::language::phrase;
use crate::words::span;

/// The least room for one label of the time axis, in pixels.
const MIN_TICK_DISTANCE: i32 = 64;
const MIN_LENGTH: Micros = Micros::millis(1);

/// Maps times to positions from `left` to `right`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeScale {
    pub range: TimeRange,
    pub left: i32,
    pub right: i32,
}

impl TimeScale {
    /// Returns the scale of a range, or else of a whole run. That ends at a round time, so that the marks of a run that is
    /// playing stay in place for a while.
    pub(super) fn new(range: Option<TimeRange>, until: Time, left: i32, right: i32) -> TimeScale {
        let step = round_up(until.0.max(1_000_000) / 25);
        let whole = TimeRange::up_to(Time(until.0.max(1_000_000).div_ceil(step).saturating_mul(step)));
        let range = range.unwrap_or(whole);
        TimeScale { range: TimeRange { to: range.to.max(range.from + MIN_LENGTH), ..range }, left, right }
    }

    /// Returns the position of a time, or of the scale's nearest end.
    pub fn x(self, at: Time) -> i32 {
        let passed = u128::from((at.clamp(self.range.from, self.range.to) - self.range.from).0);
        self.left + (passed * (self.right - self.left) as u128 / u128::from(self.range.length().0)) as i32
    }

    /// Returns the roundest time that is within about two pixels of a position.
    pub fn time_at(self, x: i32) -> Time {
        let pixels = (x.clamp(self.left, self.right) - self.left) as u128;
        let passed = (pixels * u128::from(self.range.length().0) / (self.right - self.left) as u128) as u64;
        let unit = 10_u64.pow(self.duration_of(6).0.ilog10()).max(MIN_LENGTH.0);
        Time((self.range.from.0 + passed + unit / 2) / unit * unit)
    }

    /// Returns the time that so many pixels stand for; at least a microsecond.
    pub(super) fn duration_of(self, pixels: i32) -> Micros {
        Micros((self.range.length().0.saturating_mul(pixels as u64) / (self.right - self.left) as u64).max(1))
    }

    /// Draws the axis under the position `top`, in a picture of this width.
    pub(super) fn draw(self, canvas: &mut Canvas, top: i32, width: i32) {
        let step = round_up(self.duration_of(MIN_TICK_DISTANCE).0.max(MIN_LENGTH.0));
        let mut ticks = String::new();
        for nth in self.range.from.0.div_ceil(step)..=self.range.to.0 / step {
            let at = Time(nth * step);
            let label = format_seconds(at, Micros(step));
            let x = self.x(at);
            ticks += &format!("M{x} {top}v4");
            let middle = x.min(width - width_of(&label, FONT) / 2 - 1);
            canvas.text((middle, top + 16), &label, canvas.paint.grey, r#"text-anchor="middle""#);
        }
        canvas.path(&ticks, &format!(r#"stroke="{}""#, canvas.paint.grey));
    }
}

/// Rounds up to 1, 2 or 5 times a power of ten.
pub(super) fn round_up(number: u64) -> u64 {
    let power = 10_u64.pow(number.max(1).ilog10());
    [1, 2, 5, 10]
        .into_iter()
        .map(|factor| power.saturating_mul(factor))
        .find(|round| *round >= number)
        .unwrap_or(number)
}

/// The durations at the bottom and at the top of the plot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LatencyRange {
    low: Micros,
    high: Micros,
}

impl LatencyRange {
    /// Returns a range that has all requests of these summaries. It spans at least 10 ms to 1 s, so that a healthy cluster's
    /// marks lie low.
    pub fn of(summaries: &[Summary]) -> LatencyRange {
        let fastest =
            summaries.iter().filter_map(|summary| summary.fastest).min().map_or(u64::MAX, |took| took.0);
        let slowest = summaries.iter().filter_map(Summary::slowest).max().unwrap_or_default().0;
        let low = 10_u64.pow(fastest.clamp(100, 10_000).ilog10());
        LatencyRange { low: Micros(low), high: Micros(round_up(slowest.max(1_000_000))) }
    }
}

/// Maps durations to heights in the plot.
#[derive(Clone, Copy, Debug)]
pub(super) struct LatencyScale {
    range: LatencyRange,
    pub plot: Area,
}

impl LatencyScale {
    /// The room above the highest mark and under the lowest.
    const PADDING: i32 = 9;

    pub fn new(range: LatencyRange, plot: Area) -> LatencyScale {
        LatencyScale { range, plot }
    }

    pub fn y(self, took: Micros) -> i32 {
        let LatencyRange { low, high } = self.range;
        let above = log2(took.clamp(low, high).0) - log2(low.0);
        let height = self.plot.height - 2 * Self::PADDING;
        self.plot.bottom() - Self::PADDING - above * height / (log2(high.0) - log2(low.0))
    }

    /// Draws a labelled line at each power of ten and at the top, as far as there is room for the labels.
    pub fn draw(self, canvas: &mut Canvas) {
        let Area { left, top, width, .. } = self.plot;
        let mut lines = String::new();
        let mut last_label = i32::MAX;
        let LatencyRange { low, high } = self.range;
        let powers = (low.0.ilog10()..=high.0.ilog10()).map(|power| Micros(10_u64.pow(power)));
        for took in powers.filter(|took| *took < high).chain([high]) {
            let y = self.y(took);
            lines += &format!("M{left} {y}.5h{width}");
            if last_label - y >= FONT {
                canvas.row_name(left, y + 4, &span(took));
                last_label = y;
            }
        }
        canvas.path(&lines, &format!(r#"stroke="{}" stroke-opacity="0.5""#, canvas.paint.faint));
        canvas.row_name(left, (last_label - FONT).min(top + FONT), phrase!("clients_chart.row.took").text());
    }
}

/// Returns the binary logarithm of a positive number, in 256ths.
fn log2(number: u64) -> i32 {
    let whole = number.ilog2();
    // The rest is between 1 and 2, with 30 binary places. Each squaring reveals one more bit of its logarithm.
    let mut rest = ((u128::from(number) << 30) >> whole) as u64;
    let mut logarithm = whole as i32;
    for _ in 0..8 {
        rest = (rest * rest) >> 30;
        let bit = rest >> 31;
        rest >>= bit;
        logarithm = 2 * logarithm + bit as i32;
    }
    logarithm
}
