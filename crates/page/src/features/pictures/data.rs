//! Draws the data for export: the verdict, and a line for each value. A value that some servers lack names its holders.

use crate::features::pictures::Drawing;
use crate::features::pictures::palette::Palette;
use crate::features::pictures::text::{BOLD, MONOSPACE, measure, write};
use crate::recording::Frame;
use crate::store::shown;
use crate::story::data::{Data, Sight};
use crate::words::count_letters;
use crate::words::language::phrase;

const MAX_LINES: usize = 8;
const MAX_LETTERS: usize = 36;
const FONT: i32 = 18;
const ROW_HEIGHT: i32 = 30;
/// The width of a character of a key or a value.
const LETTER_WIDTH: i32 = 11;
const MARGIN: i32 = 16;

pub(super) fn draw(frame: &Frame, Palette { ink, .. }: &Palette) -> Drawing {
    let sight = Sight { lines: MAX_LINES, ..Sight::default() };
    let data = Data::of(&frame.cluster, !frame.violations.is_empty(), &sight);
    let mut y = ROW_HEIGHT / 2;
    let mut marks = write(MARGIN, y, FONT, ink, BOLD, &data.verdict);
    let mut width = MARGIN + measure(&data.verdict, FONT);
    for line in &data.lines {
        let words = match &line.value {
            Some(value) => shown::assignment(&line.key, value, MAX_LETTERS, &data.keys()),
            None => format!("{} ({})", shown::key(&line.key, MAX_LETTERS / 2, &data.keys()), line.remark),
        };
        let words = shown::cut(&words, MAX_LETTERS);
        let names = Vec::from_iter(data.name_holders(line).into_iter().map(|(names, _)| names)).join(", ");
        let x = 2 * MARGIN + count_letters(&words) as i32 * LETTER_WIDTH;
        y += ROW_HEIGHT;
        marks += &write(MARGIN, y, FONT, ink, MONOSPACE, &words);
        marks += &write(x, y, FONT, ink, BOLD, &names);
        width = width.max(x + measure(&names, FONT));
    }
    if data.has_more || data.key_count == 0 {
        y += ROW_HEIGHT;
        marks +=
            &write(MARGIN, y, FONT, ink, "", if data.has_more { "…" } else { phrase!("data.empty").text() });
    }
    Drawing { marks, width: (width + MARGIN).into(), height: (y + ROW_HEIGHT / 2).into() }
}
