//! Draws the whole stage: the ring at the left, and the logs and the data at the right. A story's caption is above them, and
//! the red line under them.

use crate::base::emphasis::Emphasis;
use crate::features::pictures::palette::Palette;
use crate::features::pictures::text::{BOLD, Paragraph, write};
use crate::features::pictures::{Drawing, data, logs};
use crate::model::page::RunPage;
use crate::story::harm::write_red_line;
use crate::words::language::phrase;

const HEADING_HEIGHT: i32 = 36;
const MARGIN: i32 = 16;
const MAX_TEXT_HEIGHT: i32 = 140;

/// Puts a ring that was copied from the page beside the logs and the data of the page's present.
pub fn drawing(ring: &Drawing, page: &RunPage, caption: Option<&str>, palette: &Palette) -> Drawing {
    let frame = page.run.timeline.frame();
    let emphasis = Emphasis { shows_ring: true, ..Emphasis::of(page) };
    let logs = logs::draw(page, &emphasis, None, palette).drawing;
    let data = data::draw(frame, palette);
    let width = ring.width + logs.width.max(data.width);
    let fit =
        |text: &str| Paragraph::fit(text, &emphasis.pointing, 26, width as i32 - 3 * MARGIN, MAX_TEXT_HEIGHT);
    let place = |Drawing { marks, width, height }: &Drawing, x: i32, y: i32| {
        format!(r#"<svg x="{x}" y="{y}" width="{width}" height="{height}">{marks}</svg>"#)
    };

    let mut marks = String::new();
    let mut top = 0;
    if let Some(caption) = caption.map(fit) {
        marks += &caption.draw_pointing(MARGIN, 0, &emphasis.pointing, palette);
        top = caption.height() + MARGIN;
    }
    let left = ring.width as i32;
    let mut y = top;
    for (heading, part) in [(phrase!("log.title"), &logs), (phrase!("data.title"), &data)] {
        marks += &write(left + MARGIN, y + HEADING_HEIGHT / 2, 20, palette.ink, BOLD, heading.text());
        marks += &place(part, left, y + HEADING_HEIGHT);
        y += HEADING_HEIGHT + part.height as i32 + MARGIN;
    }
    let mut bottom = y.max(top + ring.height as i32);
    marks += &place(ring, 0, (top + bottom - ring.height as i32) / 2);
    if let Some(line) = write_red_line(&frame.cluster, &frame.violations, page.run.timeline.player().events())
    {
        let line = fit(&line);
        marks += &line.draw(MARGIN, bottom, palette.alarm(), BOLD);
        bottom += line.height();
    }
    Drawing { marks, width, height: bottom.into() }
}
