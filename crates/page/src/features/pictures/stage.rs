//! Draws the picture for slides: the ring at the left, the logs and the data at the right.

use crate::features::pictures::logs::{self, FONT_SIZE};
use crate::features::pictures::palette::Palette;
use crate::features::pictures::{Drawing, escape_xml, slide};
use crate::model::page::RunPage;
use crate::recording::Frame;
use crate::store::shown;
use crate::story::data::{Data, Sight};
use crate::story::harm::write_red_line;
use crate::words::count_letters;
use crate::words::language::phrase;

const MAX_DATA_LINES: usize = 8;
const MAX_LETTERS: usize = 36;
/// The greatest width of the logs, in characters, with which a slide needn't shrink.
const MAX_PROJECTED_LETTERS: usize = 53;
const ROW_HEIGHT: f64 = 30.0;
/// The width of a character of a key or a value.
const LETTER_WIDTH: f64 = 10.8;
const MARGIN: f64 = 16.0;

/// Puts a ring that was copied from the page beside the logs and the data of a frame.
pub fn drawing(ring: &Drawing, page: &RunPage, palette: &Palette) -> Drawing {
    draw(ring, page, palette, logs::MAX_LETTERS)
}

/// Draws the same for a slide. As in the presenter view, long logs are shortened, so that the type stays large.
pub fn for_projector(ring: &Drawing, page: &RunPage, palette: &Palette) -> Drawing {
    draw(ring, page, palette, MAX_PROJECTED_LETTERS)
}

fn draw(ring: &Drawing, page: &RunPage, palette: &Palette, log_letters: usize) -> Drawing {
    let logs = logs::draw(page, palette, log_letters, true);
    let data = data_table(page.run.timeline.frame(), palette);
    let data_top = 2.0 * ROW_HEIGHT + logs.height + MARGIN;
    let height = ring.height.max(data_top + data.height);
    let place = |part: &Drawing, x: f64, y: f64| {
        format!(
            r#"<svg x="{x}" y="{y}" width="{}" height="{}">{}</svg>"#,
            part.width, part.height, part.marks
        )
    };
    let heading = |words: &str, y: f64| {
        let (x, ink) = (ring.width + MARGIN, palette.ink);
        format!(
            r#"<text x="{x}" y="{}" font-size="20" font-weight="600" fill="{ink}">{}</text>"#,
            y - 8.0,
            escape_xml(words)
        )
    };
    let marks = [
        place(ring, 0.0, (height - ring.height) / 2.0),
        heading(phrase!("log.title").text(), ROW_HEIGHT),
        place(&logs, ring.width, ROW_HEIGHT),
        heading(phrase!("data.title").text(), data_top),
        place(&data, ring.width, data_top),
    ];
    let stage = Drawing { marks: marks.concat(), width: ring.width + logs.width.max(data.width), height };
    match write_red_line(
        &page.run.timeline.frame().cluster,
        &page.run.timeline.frame().violations,
        page.run.timeline.player().events(),
    ) {
        Some(line) => slide::with_red_line(&stage, &line, palette),
        None => stage,
    }
}

/// Draws the verdict, and a line for each value. A value that some servers lack names those that hold it.
fn data_table(frame: &Frame, Palette { ink, .. }: &Palette) -> Drawing {
    let sight = Sight { lines: MAX_DATA_LINES, ..Sight::default() };
    let data = Data::of(&frame.cluster, !frame.violations.is_empty(), &sight);
    let label = |x: f64, row: usize, style: &str, words: &str| {
        let y = ROW_HEIGHT * (row as f64 + 0.5) + 5.0;
        format!(
            r#"<text x="{x}" y="{y}" font-size="{FONT_SIZE}" fill="{ink}" {style}>{}</text>"#,
            escape_xml(words)
        )
    };
    let mut marks = label(MARGIN, 0, r#"font-weight="600""#, &data.verdict);
    let mut width = MARGIN + slide::text_width(&data.verdict, FONT_SIZE);
    for (line, row) in data.lines.iter().zip(1..) {
        let words = match &line.value {
            Some(value) => shown::assignment(&line.key, value, MAX_LETTERS, &data.keys()),
            None => format!("{} ({})", shown::key(&line.key, MAX_LETTERS / 2, &data.keys()), line.remark),
        };
        let words = shown::cut(&words, MAX_LETTERS);
        let names = Vec::from_iter(data.name_holders(line).into_iter().map(|(names, _)| names)).join(", ");
        let x = 2.0 * MARGIN + count_letters(&words) as f64 * LETTER_WIDTH;
        marks += &label(MARGIN, row, r#"font-family="JetBrains Mono, monospace""#, &words);
        marks += &label(x, row, r#"font-weight="600""#, &names);
        width = width.max(x + slide::text_width(&names, FONT_SIZE));
    }
    let last = if data.has_more {
        "…"
    } else if data.key_count == 0 {
        phrase!("data.empty").text()
    } else {
        ""
    };
    marks += &label(MARGIN, data.lines.len() + 1, "", last);
    Drawing { marks, width: width + MARGIN, height: ROW_HEIGHT * (data.lines.len() + 2) as f64 }
}
