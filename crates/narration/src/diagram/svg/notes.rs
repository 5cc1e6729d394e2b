//! Prints a run's captions under an exported figure, because on paper nobody can point at a flag to read its text.

use super::shapes::{Paint, text};
use crate::diagram::figure::{Figure, Mark};
use crate::diagram::labels::wrap;
use crate::sim::event::EventId;

const LINE_HEIGHT: i32 = 20;
/// Longer lines are hard to read, however wide the figure is.
const MAX_LINE_WIDTH: i32 = 1_000;
const NUMBER_STYLE: &str = r#"font-weight="700" text-anchor="end""#;

/// Numbers the flags of a figure, and lists their captions from `y = top` down. Returns the SVG text and the list's height.
pub(super) fn draw(
    figure: &Figure,
    notes: &[(EventId, String)],
    paint: &Paint,
    top: i32,
    width: i32,
) -> (String, i32) {
    let mut drawn = String::new();
    let mut y = top;
    for ((event, caption), number) in notes.iter().zip(1..) {
        if let Some(flag) = figure.marks.iter().find(|it| it.mark == Mark::Note && it.event == *event) {
            let style = r#"font-size="11" font-weight="700" text-anchor="middle""#;
            drawn += &text(flag.x + 2, figure.y(flag.row) + 17, &format!("{number}"), paint.ink, style);
        }
        drawn += &text(-8, y, &format!("{number}."), paint.ink, NUMBER_STYLE);
        for line in caption.split('\n').flat_map(|line| wrap(line, width.min(MAX_LINE_WIDTH))) {
            drawn += &text(0, y, &line, paint.ink, "");
            y += LINE_HEIGHT;
        }
        y += LINE_HEIGHT / 4;
    }
    (drawn, y - top)
}
