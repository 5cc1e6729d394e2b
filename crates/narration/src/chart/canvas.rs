//! Collects the chart's SVG elements, and measures its texts.

use std::fmt::Write;

use crate::diagram::svg::{Paint, shapes};
use crate::diagram::{Area, Drawing};
use crate::store::shown;
use crate::story::typeface::text_width;

pub(super) const FONT: i32 = 12;
pub(super) const LINE_HEIGHT: i32 = 17;
pub(super) const BOLD: &str = r#"font-weight="600""#;

pub(super) struct Canvas<'a> {
    pub paint: &'a Paint,
    marks: String,
}

impl Canvas<'_> {
    pub fn new(paint: &Paint) -> Canvas<'_> {
        Canvas { paint, marks: String::new() }
    }

    /// Draws a text whose baseline begins at a point.
    pub fn text(&mut self, (x, y): (i32, i32), words: &str, fill: &str, attributes: &str) {
        self.marks += &shapes::text(x, y, words, fill, attributes);
    }

    /// Draws the name of a row, which ends just before `left`.
    pub fn row_name(&mut self, left: i32, baseline: i32, name: &str) {
        self.text((left - 6, baseline), name, self.paint.grey, r#"text-anchor="end""#);
    }

    /// Draws a path, unless it is empty. One path can hold many marks, which keeps the document small.
    pub fn path(&mut self, steps: &str, attributes: &str) {
        if !steps.is_empty() {
            _ = writeln!(self.marks, r#"<path d="{steps}" {attributes}/>"#);
        }
    }

    pub fn rect(&mut self, area: Area, attributes: &str) {
        self.path(&outline(area), attributes);
    }

    pub fn finish(self, width: i32, height: i32) -> Drawing {
        let background = shapes::rect(0, 0, width, height, self.paint.surface);
        let font = format!(r#"font-family="Inter, Arial, Helvetica, sans-serif" font-size="{FONT}""#);
        Drawing { marks: format!("{background}<g {font}>\n{}</g>\n", self.marks), width, height }
    }
}

/// Returns the steps of a path around an area.
pub(super) fn outline(Area { left, top, width, height }: Area) -> String {
    format!("M{left} {top}h{width}v{height}h{}z", -width)
}

/// Returns the width of a text, with some room for a program that lacks our typeface and uses a wider one.
pub(super) fn width_of(text: &str, font: i32) -> i32 {
    text_width(text) as i32 * font / 93
}

/// Breaks a text into lines, but not between a number and its unit or noun.
pub(super) fn wrap(text: &str, font: i32, width: i32) -> Vec<String> {
    const KEPT_SPACE: &str = "|";
    let keep_together = |word: &str| match word.strip_suffix(' ') {
        Some(number) if number.ends_with(|last: char| last.is_ascii_digit()) => {
            format!("{number}{KEPT_SPACE}")
        }
        Some(_) | None => word.into(),
    };
    let text = String::from_iter(text.split_inclusive(' ').map(keep_together));
    let lines = shown::wrap(&text, &|line| width_of(line, font) <= width);
    lines.iter().map(|line| line.replace(KEPT_SPACE, " ")).collect()
}

/// The parts of a line that texts or bars have taken.
#[derive(Clone, Debug, Default)]
pub(super) struct Taken(Vec<(i32, i32)>);

impl Taken {
    pub fn is_free(&self, from: i32, to: i32) -> bool {
        self.0.iter().all(|(left, right)| to <= *left || *right <= from)
    }

    pub fn take(&mut self, from: i32, to: i32) {
        self.0.push((from, to));
    }
}
