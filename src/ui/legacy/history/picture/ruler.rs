//! The time ruler: ticks at round times, spaced so that their labels fit.

use crate::raft::Time;
use crate::ui::legacy::history::picture::Drawing;
use crate::ui::legacy::history::picture::parts::Picture;

/// Minimum distance between ticks, in pixels.
const MIN_TICK_GAP: f64 = 90.0;

/// Character width of the ruler's labels, relative to that of the lanes' labels.
const FONT_SCALE: f64 = 1.12;

/// A minute in milliseconds.
const MINUTE: u64 = 60_000;

/// The tick intervals to choose from, in milliseconds.
const TICK_INTERVALS: [u64; 22] = [
    1,
    2,
    5,
    10,
    20,
    50,
    100,
    200,
    500,
    1_000,
    2_000,
    5_000,
    10_000,
    20_000,
    MINUTE,
    2 * MINUTE,
    5 * MINUTE,
    10 * MINUTE,
    20 * MINUTE,
    60 * MINUTE,
    120 * MINUTE,
    600 * MINUTE,
];

impl Drawing<'_> {
    /// Returns the position and label of each tick.
    pub(crate) fn ticks(&self) -> Vec<(f64, String)> {
        let pixels = |ms: &u64| *ms as f64 * 1_000.0 * self.canvas.scale;
        let step = TICK_INTERVALS.into_iter().find(|ms| pixels(ms) >= MIN_TICK_GAP).unwrap_or(6_000 * MINUTE);
        let first = (self.canvas.origin / 1_000.0 / step as f64) as u64;
        let times = (first..).map(|n| n * step).take_while(|ms| (*ms as f64) * 1_000.0 < self.canvas.end);
        times.map(|ms| (self.x(Time(ms * 1_000)), label(ms, step))).collect()
    }
}

/// Narrows the range `(left, right)` so that clipping the ruler to it cuts no label in half.
pub fn clip_range(picture: &Picture, (left, right): (f64, f64), shift: f64) -> (f64, f64) {
    let labels = picture.ticks.iter().map(|(x, text)| {
        let half = 0.5 * text.len() as f64 * FONT_SCALE * picture.letter;
        (x + shift - half, x + shift + half)
    });
    labels.fold((left, right), |(from, to), (begin, end)| {
        let (cut_left, cut_right) = (begin < left && left < end, begin < right && right < end);
        (if cut_left { end } else { from }, if cut_right { begin } else { to })
    })
}

fn label(ms: u64, step: u64) -> String {
    match step {
        0..10 => format!("{}.{:03} s", ms / 1_000, ms % 1_000),
        10..100 => format!("{}.{:02} s", ms / 1_000, ms % 1_000 / 10),
        100..1_000 => format!("{}.{} s", ms / 1_000, ms % 1_000 / 100),
        1_000..MINUTE => format!("{} s", ms / 1_000),
        _ => format!("{} min", ms / MINUTE),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partly_visible_labels_are_hidden() {
        let ticks = vec![(0.0, "0.5 s".into()), (100.0, "0.6 s".into()), (200.0, "0.7 s".into())];
        let picture = Picture { ticks, letter: 6.6, ..Picture::default() };
        assert_eq!(clip_range(&picture, (24.0, 180.0), 0.0), (24.0, 180.0));
        let (left, right) = clip_range(&picture, (24.0, 180.0), 10.0);
        assert!(left > 28.0 && right == 180.0);
        let (left, right) = clip_range(&picture, (24.0, 180.0), -30.0);
        assert!(left == 24.0 && right < 170.0);
    }

    #[test]
    fn label_precision_matches_the_tick_interval() {
        let cases = [(1_005, 5), (1_050, 50), (1_500, 500), (15_000, 5_000), (1_200_000, 10 * MINUTE)];
        let labels = cases.map(|(ms, step)| label(ms, step));
        assert_eq!(labels, ["1.005 s", "1.05 s", "1.5 s", "15 s", "20 min"]);
    }
}
