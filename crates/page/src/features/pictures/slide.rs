//! Puts a story's caption above a drawing, and fits both into a slide.

use crate::features::pictures::palette::Palette;
use crate::features::pictures::{Drawing, FOOTER_HEIGHT, HEADER_HEIGHT, escape_xml};
use crate::store::shown::wrap;
use crate::story::typeface;

/// The size of a slide, with its title and its footer.
pub const SLIDE_WIDTH: u16 = 1_280;
pub const SLIDE_HEIGHT: u16 = 720;
const MARGIN: f64 = 16.0;
/// The sizes of a caption's type. It takes the first with which it fits into [`MAX_CAPTION_HEIGHT`], or else the last.
const FONT_SIZES: [f64; 4] = [26.0, 22.0, 18.0, 14.0];
const MAX_CAPTION_HEIGHT: f64 = 140.0;
const LINE_SPACING: f64 = 1.3;

/// A caption, broken into lines.
struct Caption {
    lines: Vec<String>,
    font_size: f64,
}

impl Caption {
    fn fit(text: &str, width: f64) -> Caption {
        let broken = |font_size| Caption {
            lines: wrap(text, &|line| text_width(line, font_size) <= width - 2.0 * MARGIN),
            font_size,
        };
        let [larger @ .., smallest] = FONT_SIZES;
        larger
            .into_iter()
            .map(broken)
            .find(|it| it.height() <= MAX_CAPTION_HEIGHT)
            .unwrap_or_else(|| broken(smallest))
    }

    fn height(&self) -> f64 {
        self.lines.len() as f64 * self.font_size * LINE_SPACING
    }

    fn draw(&self, ink: &str) -> String {
        let size = self.font_size;
        let draw_line = |(nth, line): (usize, &String)| {
            let y = size * (1.0 + nth as f64 * LINE_SPACING);
            format!(
                r#"<text x="{MARGIN}" y="{y}" font-size="{size}" font-weight="600" fill="{ink}">{}</text>"#,
                escape_xml(line)
            )
        };
        self.lines.iter().enumerate().map(draw_line).collect()
    }
}

pub(super) fn text_width(text: &str, font_size: f64) -> f64 {
    f64::from(typeface::text_width(text)) * font_size / 100.0
}

/// Returns the drawing under its caption.
pub fn with_caption(drawing: &Drawing, caption: &str, palette: &Palette) -> Drawing {
    let caption = Caption::fit(caption, drawing.width);
    let top = caption.height() + MARGIN;
    let marks =
        format!(r#"{}<g transform="translate(0 {top})">{}</g>"#, caption.draw(palette.ink), drawing.marks);
    Drawing { marks, width: drawing.width, height: drawing.height + top }
}

/// Returns the drawing above the red line. Above the drawing, the line would move it in the middle of an animation.
pub(super) fn with_red_line(drawing: &Drawing, line: &str, palette: &Palette) -> Drawing {
    let line = Caption::fit(line, drawing.width);
    let top = drawing.height;
    let marks =
        format!(r#"{}<g transform="translate(0 {top})">{}</g>"#, drawing.marks, line.draw(palette.alarm()));
    Drawing { marks, width: drawing.width, height: top + line.height() }
}

/// The room that the captions and the drawings of a story need. All of its slides share it, so that nothing jumps from one
/// frame to the next.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Room {
    caption_height: f64,
    drawing_width: f64,
    drawing_height: f64,
}

impl Room {
    /// Makes room for one more slide.
    pub fn include(&mut self, drawing: &Drawing, caption: &str) {
        self.caption_height = self.caption_height.max(Caption::fit(caption, SLIDE_WIDTH.into()).height());
        self.drawing_width = self.drawing_width.max(drawing.width);
        self.drawing_height = self.drawing_height.max(drawing.height);
    }

    /// Returns what lies between a slide's title and its footer.
    pub fn draw_slide(mut self, drawing: &Drawing, caption: &str, palette: &Palette) -> Drawing {
        self.include(drawing, caption);
        let width = f64::from(SLIDE_WIDTH);
        let height = f64::from(SLIDE_HEIGHT) - HEADER_HEIGHT - FOOTER_HEIGHT;
        let top = (self.caption_height + MARGIN).min(height / 2.0);
        let scale = ((width - MARGIN) / self.drawing_width).min((height - top) / self.drawing_height);
        let left = (width - scale * self.drawing_width) / 2.0;
        let top = top + (height - top - scale * self.drawing_height) / 2.0;
        let caption = Caption::fit(caption, width).draw(palette.ink);
        let marks = format!(
            r#"{caption}<g transform="translate({left} {top}) scale({scale})">{}</g>"#,
            drawing.marks
        );
        Drawing { marks, width, height }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::pictures::palette::LIGHT;

    #[test]
    fn a_caption_stays_text() {
        let drawing = Drawing { marks: String::new(), width: 700.0, height: 400.0 };
        let caption = "</text><script>a & b</script>";
        for drawn in
            [with_caption(&drawing, caption, &LIGHT), Room::default().draw_slide(&drawing, caption, &LIGHT)]
        {
            assert!(
                drawn.marks.contains(">&lt;/text&gt;&lt;script&gt;a &amp; b&lt;/script&gt;</text>"),
                "{}",
                drawn.marks
            );
        }
    }
}
