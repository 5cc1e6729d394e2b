//! Draws the lines through the logs: the one that bounds the saved entries, that of a split, and the mark of what a server
//! knows. The page, its saved pictures and the History all use this.
//!
//! ```text
//! S1  ░[t1]░[t1]│[t1]
//! S2  ░[t1]░[t1]│[t1]
//!   ╌╌░╌╌╌╌╌╌╌╌╌└─────┐╌╌ split
//! S3  ░[t1]░[t1]░[t2]░│
//!     ░░░░░░░░░░ saved│
//! ```
//!
//! The *band* (░) lies behind the saved entries. Each row draws its own piece of the band and of the line, in the height of
//! the `<svg>` element that the caller puts around it. With a rule off, a row can have several pieces.

use super::shapes::divide;
use super::shapes::{Paint, escape};
use super::spans::{Ruler, write};
use crate::raft::Index;
use crate::story::log::{GAP, LogLine};
use crate::story::typeface::text_width;
use crate::words::language::phrase;

/// The first and the last index of each stretch of saved entries in a row.
type Stretches<'a> = &'a [(Index, Index)];

impl Ruler<'_> {
    /// Returns the middle of the gap after an index, in pixels. Within a past, entries have no gaps.
    fn locate_gap(&self, index: Index) -> i32 {
        let is_within_past = self.table.columns.iter().any(|it| it.first() <= index && index < it.index);
        self.locate(index) - if is_within_past { 0 } else { (self.to_pixels(GAP / 2) - self.left).max(1) }
    }

    /// Returns the width of a text around the entries, in pixels.
    pub(super) fn measure(&self, words: &str) -> i32 {
        text_width(words) as i32 * self.font / 100
    }

    /// Draws a row's piece of the band and of the line. Along the row's top, the line steps over from the row `above`.
    pub fn draw_saved(&self, above: Stretches, own: Stretches, paint: &Paint) -> String {
        let Paint { ink, fold, .. } = paint;
        let mut band = String::new();
        let mut line = String::new();
        let mut stroke = |from: i32, to: i32, end: &str| {
            line += &format!(r#"<line x1="{from}" x2="{to}" y2="{end}"/>"#);
        };
        for (first, last) in own {
            let left = self.locate_gap(first.previous());
            let right = self.locate_gap(*last);
            band += &format!(
                r#"<rect x="{left}" width="{}" height="101%" fill="{fold}"/>"#,
                (right - left).max(0)
            );
            stroke(right, right, "100%");
            if first.0 > 1 {
                stroke(left, left, "100%");
            }
        }
        for (from, to) in list_steps(above, own) {
            stroke(self.locate_gap(from), self.locate_gap(to), "0");
        }
        if line.is_empty() {
            return line;
        }
        let width = divide(self.font.max(12), 8);
        format!(r#"{band}<g stroke="{ink}" stroke-width="{width}" stroke-linecap="square">{line}</g>"#)
    }

    /// Draws the row under the logs, in which the band ends with the word "saved". It is empty if the last row has no
    /// saved entry, because the word would seem to be about that row.
    pub fn draw_saved_word(&self, paint: &Paint) -> String {
        let Some(own @ [.., (_, last)]) = self.table.rows().last().map(|row| &row.saved[..]) else {
            return String::new();
        };
        let word = phrase!("log.saved").text();
        let x = (self.locate_gap(*last) - self.font / 2).max(self.measure(word));
        let band = self.draw_saved(own, own, paint);
        format!(r#"{band}<g font-weight="600">{}</g>"#, write(x, "end", paint.ink, word))
    }

    /// Draws the words at the foot of the line, which name the highest saved index. They are empty if nothing is saved.
    pub fn draw_saved_index(&self, paint: &Paint) -> String {
        let last = self.table.groups.iter().map(|group| group.saved_to).max().unwrap_or_default();
        if last.0 == 0 {
            return String::new();
        }
        let words = phrase!("log.saved.until", index = last).to_string();
        let edge = self.locate_gap(last);
        let x = edge - self.font / 2;
        let (x, anchor) =
            if x >= self.measure(&words) { (x, "end") } else { (edge + self.font / 2, "start") };
        let width = divide(self.font.max(12), 8);
        format!(r#"<line x1="{edge}" x2="{edge}" y2="90%" stroke="{}" stroke-width="{width}"/>"#, paint.ink)
            + &write(x, anchor, paint.grey, &words)
    }

    /// Draws the dashed line of a split with its word. The band of the row `above` continues behind the line.
    pub fn draw_split(&self, above: Stretches, paint: &Paint) -> String {
        let Ruler { left, right, font, .. } = *self;
        let word = phrase!("log.split").text();
        let start = (left - 3 * font).max(0);
        let end = right - self.measure(word) - font / 2;
        let look = format!(
            r#"stroke="{}" stroke-width="{}" stroke-dasharray="{}""#,
            paint.grey,
            divide(font, 10),
            font * 2 / 5
        );
        self.draw_saved(above, above, paint)
            + &format!(r#"<line x1="{start}" x2="{end}" y1="50%" y2="50%" {look}/>"#)
            + &write(right, "end", paint.grey, word)
    }

    /// Draws the mark at a server's commitIndex, for an origin at the lower edge of its entries. With `has_label`, the mark
    /// hangs under that edge with its words. It is empty if the server is down, or if the table has no such marks.
    pub fn draw_knowledge(&self, line: &LogLine, has_label: bool, paint: &Paint) -> String {
        let Some(index) = line.pointers.commit.filter(|_| self.table.has_knowledge) else {
            return String::new();
        };
        let Paint { ink, surface, .. } = paint;
        let half = self.font * 2 / 5;
        let x = self.locate_gap(index) - if index.0 == 0 { 0 } else { half + 2 };
        let top = if has_label { 0 } else { -half };
        let mark = format!(
            r#"<path d="M{x} {top}l{half} {}h-{}z" fill="{ink}" stroke="{surface}" data-commit-index="{index}"/>"#,
            half * 3 / 2,
            2 * half
        );
        if !has_label {
            return mark;
        }
        let words = phrase!("log.knows", index = index).to_string();
        let is_left = x - half - self.measure(&words) >= self.left;
        let (x, anchor) = if is_left { (x - half - 4, "end") } else { (x + half + 4, "start") };
        format!(
            r#"{mark}<text x="{x}" y="0.9em" text-anchor="{anchor}" fill="{ink}">{}</text>"#,
            escape(&words)
        )
    }
}

/// Returns the ranges in which exactly one of two rows has saved entries, each as the index before it and its last index.
fn list_steps(above: Stretches, own: Stretches) -> Vec<(Index, Index)> {
    let mut edges = Vec::new();
    for (first, last) in above.iter().chain(own) {
        for edge in [first.previous(), *last] {
            edges.insert(edges.partition_point(|it| *it < edge), edge);
        }
    }
    edges.chunks(2).map(|pair| (pair[0], pair[1])).filter(|(from, to)| from != to).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;
    use crate::story::log::{LogTable, Room};

    #[test]
    fn the_word_is_only_under_a_row_that_has_a_saved_entry() {
        let draw = |lines: &str| {
            let cluster = cluster(&format!("set timers=off\ntimeout S1\nsettle\n{lines}"));
            let table = LogTable::of(&cluster, Room { letters: 80, rows: usize::MAX, ..Room::default() });
            let ruler = Ruler { table: &table, left: 50, hundred_letters: 800, right: 700, font: 13 };
            ruler.draw_saved_word(&Paint::print())
        };
        assert!(draw("").contains(">saved<"));
        assert_eq!(draw("kill S3\nwipe S3"), "");
    }

    #[test]
    fn the_line_steps_wherever_only_one_of_two_rows_is_saved() {
        let steps = |above: &[(u64, u64)], own: &[(u64, u64)]| {
            let [above, own] =
                [above, own].map(|row| Vec::from_iter(row.iter().map(|it| (Index(it.0), Index(it.1)))));
            Vec::from_iter(list_steps(&above, &own).into_iter().map(|(from, to)| (from.0, to.0)))
        };
        assert_eq!(steps(&[(1, 2)], &[(1, 2)]), []);
        assert_eq!(steps(&[(1, 2)], &[(1, 4)]), [(2, 4)]);
        assert_eq!(steps(&[(1, 3)], &[]), [(0, 3)]);
        assert_eq!(steps(&[(1, 1), (3, 5)], &[(1, 4)]), [(1, 2), (4, 5)]);
    }
}
