//! Draws the key, which explains the signs that a chart has.

use super::bands::{Bands, look_of_band};
use super::canvas::{Canvas, FONT, LINE_HEIGHT, width_of};
use super::marks::{Marks, SHADES, Shape};
use super::strips::look_of_ticks;
use crate::diagram::Area;
use crate::diagram::svg::Paint;
use crate::figures::clients::Summary;
use crate::words::language::{Phrase, phrase};

const SIGN_WIDTH: i32 = 20;
const ITEM_GAP: i32 = 12;

#[derive(Clone, Copy)]
enum Sign {
    Mark(Shape),
    Line,
    Cells,
    Missed,
    Outage,
    Band,
}

/// Each sign with its text, and its position from the key's top left corner.
pub(super) struct Key(Vec<(Sign, String, (i32, i32))>);

impl Key {
    /// Lays the key out in lines of at most this width.
    pub fn new(summary: &Summary, marks: &Marks, bands: &Bands, width: i32) -> Key {
        let mut items = Vec::new();
        let mut x = 0;
        let mut y = 0;
        for (sign, words) in list_signs(summary, marks, bands) {
            let text = words.to_string();
            let item_width = SIGN_WIDTH + width_of(&text, FONT) * 95 / 100;
            if x > 0 && x + item_width > width {
                x = 0;
                y += LINE_HEIGHT;
            }
            items.push((sign, text, (x, y)));
            x += item_width + ITEM_GAP;
        }
        Key(items)
    }

    pub fn height(&self) -> i32 {
        self.0.last().map_or(0, |(_, _, (_, y))| y + LINE_HEIGHT + 6)
    }

    pub fn draw(&self, canvas: &mut Canvas, left: i32, top: i32) {
        let Paint { ink, grey, .. } = *canvas.paint;
        for (sign, text, (x, y)) in &self.0 {
            let x = left + x;
            let y = top + y + 10;
            let square = Area { left: x, top: y - 6, width: 15, height: 12 };
            match sign {
                Sign::Mark(shape) => shape.draw(canvas, [(x + 8, y)]),
                Sign::Line => {
                    canvas.path(&format!("M{x} {y}h15"), &format!(r#"stroke="{ink}" stroke-opacity="0.55""#))
                }
                Sign::Cells => {
                    for (opacity, nth) in SHADES.iter().zip(0..) {
                        let cell = Area { left: x + 4 * nth, width: 4, ..square };
                        canvas.rect(cell, &format!(r#"fill="{ink}" opacity="{opacity}""#));
                    }
                }
                Sign::Missed => {
                    canvas.path(&format!("M{x} {y}m4-6v11m4-11v11m4-11v11"), &look_of_ticks(grey))
                }
                Sign::Outage => canvas.rect(square, &format!(r#"fill="{ink}""#)),
                Sign::Band => {
                    canvas.rect(square, &look_of_band(ink));
                    canvas.rect(Area { height: 3, ..square }, &format!(r#"fill="{grey}""#));
                }
            }
            canvas.text((x + SIGN_WIDTH, y + 4), text, grey, "");
        }
    }
}

fn list_signs(summary: &Summary, marks: &Marks, bands: &Bands) -> Vec<(Sign, Phrase)> {
    let fullest = marks.fullest_cell();
    let unlabelled = bands.count_unlabelled();
    let band = match unlabelled {
        0 => phrase!("clients_chart.key.fault"),
        n => phrase!("clients_chart.key.fault.unlabelled", n = n),
    };
    let signs = [
        (
            summary.answered > 0 && fullest.is_none(),
            Sign::Mark(Shape::Answered),
            phrase!("clients_chart.key.answered"),
        ),
        (fullest.is_some(), Sign::Cells, phrase!("clients_chart.key.cells", n = fullest.unwrap_or(0))),
        (summary.waiting > 0, Sign::Mark(Shape::Waiting), phrase!("clients_chart.waiting")),
        (summary.refused > 0, Sign::Mark(Shape::Refused), phrase!("clients_chart.refused")),
        (summary.unknown > 0, Sign::Mark(Shape::Unknown), phrase!("clients_chart.key.unknown")),
        (summary.maybe_old > 0, Sign::Mark(Shape::MaybeOld), phrase!("clients_chart.key.maybe_old")),
        (summary.old + summary.wrong > 0, Sign::Mark(Shape::Untrue), phrase!("clients_chart.key.untrue")),
        (marks.has_lines, Sign::Line, phrase!("clients_chart.key.line")),
        (summary.missed > 0, Sign::Missed, phrase!("clients_chart.key.missed")),
        (summary.outages > 0, Sign::Outage, phrase!("clients_chart.key.down")),
        (bands.has_faults() || unlabelled > 0, Sign::Band, band),
    ];
    signs.into_iter().filter(|(is_shown, ..)| *is_shown).map(|(_, sign, words)| (sign, words)).collect()
}
