//! Sets the texts of saved pictures: single labels, and paragraphs whose names point.

use crate::features::pictures::escape_xml;
use crate::features::pictures::palette::Palette;
use crate::store::shown::wrap;
use crate::story::colours::term_colours;
use crate::story::pointing::{Mention, NamedEntry, Piece, Pointing};
use crate::story::typeface;
use crate::words::count_letters;

pub(super) const BOLD: &str = r#"font-weight="700""#;
pub(super) const MONOSPACE: &str = r#"font-family="JetBrains Mono, monospace""#;
/// The height of a line, in percent of the type's size.
const LINE_SPACING: i32 = 135;
const MIN_FONT_SIZE: i32 = 14;
/// The width of a caption's words, in percent of the estimate, which is for bolder type.
const REGULAR_WIDTH: i32 = 93;

/// Estimates the width of a text, in pixels.
pub(super) fn measure(words: &str, font: i32) -> i32 {
    typeface::text_width(words) as i32 * font / 100
}

/// Writes words around the height `y`. `look` are further attributes.
pub(super) fn write(x: i32, y: i32, font: i32, fill: &str, look: &str, words: &str) -> String {
    write_markup(x, y, font, fill, look, &escape_xml(words))
}

fn write_markup(x: i32, y: i32, font: i32, fill: &str, look: &str, markup: &str) -> String {
    format!(
        r#"<text x="{x}" y="{}" font-size="{font}" fill="{fill}" {look}>{markup}</text>"#,
        y + font * 9 / 25
    )
}

/// A text, broken into lines.
pub(super) struct Paragraph {
    lines: Vec<String>,
    font: i32,
}

impl Paragraph {
    /// Breaks a text into lines of a width. The type shrinks from the size `font` until they fit the height, but stays
    /// readable, so a very long text is higher. No line breaks inside a name, or inside `x = 4`.
    pub(super) fn fit(text: &str, pointing: &Pointing, font: i32, width: i32, height: i32) -> Paragraph {
        let mut joined = String::new();
        for Piece { text, mention } in pointing.split(text) {
            joined += &if mention.is_some() { text.replace(' ', "\u{a0}") } else { text.into() };
        }
        let joined = joined.replace(" = ", "\u{a0}=\u{a0}");
        let mut paragraph = Paragraph { lines: Vec::new(), font };
        loop {
            let lines = wrap(&joined, &|line| measure(line, paragraph.font) <= width);
            paragraph.lines = lines.iter().map(|line| line.replace('\u{a0}', " ")).collect();
            if paragraph.height() <= height || paragraph.font <= MIN_FONT_SIZE {
                return paragraph;
            }
            paragraph.font -= 2;
        }
    }

    pub(super) fn height(&self) -> i32 {
        self.lines.len() as i32 * self.font * LINE_SPACING / 100
    }

    /// Returns each line with the height of its middle.
    fn place_lines(&self, top: i32) -> impl Iterator<Item = (&String, i32)> {
        self.lines
            .iter()
            .zip(0..)
            .map(move |(line, nth)| (line, top + (2 * nth + 1) * self.font * LINE_SPACING / 200))
    }

    pub(super) fn draw(&self, left: i32, top: i32, fill: &str, look: &str) -> String {
        self.place_lines(top).map(|(line, y)| write(left, y, self.font, fill, look, line)).collect()
    }

    /// Draws it as a caption: names are bold, and a named entry is a small cell.
    pub(super) fn draw_pointing(
        &self,
        left: i32,
        top: i32,
        pointing: &Pointing,
        palette: &Palette,
    ) -> String {
        let mut drawn = String::new();
        for (line, y) in self.place_lines(top) {
            let mut x = left;
            let mut markup = String::new();
            let mut width = 0;
            for Piece { text, mention } in pointing.split(line) {
                match mention {
                    Some(Mention::Entry(entry)) => {
                        // The words are stretched to their estimated width, so that they end exactly at the cell.
                        let look = format!(r#"xml:space="preserve" textLength="{width}""#);
                        drawn += &write_markup(
                            x,
                            y,
                            self.font,
                            palette.ink_2,
                            &look,
                            &std::mem::take(&mut markup),
                        );
                        x += std::mem::take(&mut width);
                        let (cell, cell_width) = draw_cell(x, y, self.font, text, entry, palette);
                        drawn += &cell;
                        x += cell_width;
                    }
                    Some(Mention::Servers(..) | Mention::Client(_) | Mention::Index(_)) => {
                        markup +=
                            &format!(r#"<tspan {BOLD} fill="{}">{}</tspan>"#, palette.ink, escape_xml(text));
                        width += measure(text, self.font);
                    }
                    None => {
                        markup += &escape_xml(text);
                        width += measure(text, self.font) * REGULAR_WIDTH / 100;
                    }
                }
            }
            drawn += &write_markup(x, y, self.font, palette.ink_2, r#"xml:space="preserve""#, &markup);
        }
        drawn
    }
}

/// Draws a named entry within a line whose type has the size `font`. Returns the cell and its width.
fn draw_cell(x: i32, y: i32, font: i32, words: &str, entry: &NamedEntry, palette: &Palette) -> (String, i32) {
    let (hue, on_hue) = term_colours(entry.term);
    let (fill, ink) = if entry.is_saved { (hue, on_hue) } else { (palette.raised, palette.ink) };
    let width = (count_letters(words) as i32 + 1) * font / 2;
    let height = font * 6 / 5;
    let cell = format!(
        r#"<rect x="{x}" y="{}" width="{width}" height="{height}" rx="5" fill="{fill}" stroke="{hue}" stroke-width="2"/>"#,
        y - height / 2
    );
    let look = format!(r#"{BOLD} {MONOSPACE} text-anchor="middle""#);
    (cell + &write(x + width / 2, y, font * 5 / 6, ink, &look, words), width + 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::pictures::palette::LIGHT;
    use crate::fixture::cluster;

    fn draw(caption: &str, width: i32) -> String {
        let pointing = Pointing::find(caption, &cluster("timeout S1\nrun 100ms\nSET x 1\nrun 100ms"), &[]);
        Paragraph::fit(caption, &pointing, 24, width, 1_000).draw_pointing(0, 0, &pointing, &LIGHT)
    }

    #[test]
    fn a_caption_stays_text() {
        let drawn = draw("</text><script>a & b</script>", 1_000);
        assert!(drawn.contains(">&lt;/text&gt;&lt;script&gt;a &amp; b&lt;/script&gt;</text>"), "{drawn}");
    }

    #[test]
    fn a_named_entry_is_one_cell_wherever_the_line_breaks() {
        for width in (100..300).step_by(10) {
            let drawn = draw("S1 has saved x = 1 now", width);
            assert!(drawn.contains(">S1</tspan>") && drawn.contains(r#""middle">x = 1</text>"#), "{drawn}");
        }
    }
}
