//! Fits the notes of a group of logs into the free room after those logs, and draws them.
//!
//! ```text
//! S1  [t1][t1 x = B]  Ann waits
//! S2  [t1][t1 x = B]  ●●○|○○
//! S3  [t1]            x = B: 2 acks, needs 3
//! ```
//!
//! A note takes one line if that fits. Otherwise each of its pieces begins a line, and the lines may reach beside the
//! neighbouring rows. Where even that is too high, the count's words get shorter, and then go.

use super::shapes::divide;
use super::shapes::{Paint, escape};
use super::spans::Ruler;
use crate::store::shown::wrap;
use crate::story::log::{LogGroup, LogLine, Note, name_servers};
use crate::story::tallies::CountRow;
use crate::words::language::phrase;

/// The height of a line, the distance between two dots, and that between two dots with names, in hundredths of an em.
const LINE_HEIGHT: i32 = 125;
const DOT_DISTANCE: i32 = 100;
const NAMED_DOT_DISTANCE: i32 = 175;
/// The greatest number of voters that get dots.
const MAX_DOTS: usize = 9;

#[derive(Clone)]
enum Piece<'a> {
    /// A text, in which `name` is bold unless it is empty.
    Words { text: String, name: &'a str, is_dim: bool },
    /// The receipts of one set of voters. In a joint change, `lead` says which set it is; otherwise it is empty.
    Dots { row: &'a CountRow, lead: &'static str, has_names: bool },
}

/// A note in lines, and its left edge.
struct Block<'a> {
    left: i32,
    lines: Vec<Vec<Piece<'a>>>,
}

impl Ruler<'_> {
    /// Draws a group's notes, for an origin at the top of its first row. With `has_names`, dots may name their voters.
    pub fn draw_notes(
        &self,
        group: &LogGroup,
        notes: &[Note],
        row_height: i32,
        has_names: bool,
        paint: &Paint,
    ) -> String {
        let find_note = |row: &LogLine| notes.iter().find(|note| row.servers.contains(&note.server));
        let noted =
            Vec::from_iter(group.rows.iter().zip(0..).filter_map(|(row, nth)| Some((nth, find_note(row)?))));
        // The lines may reach a little beyond the group, where only the indexes or a split are.
        let slack = self.font / 4;
        let mut top = -slack;
        let mut drawn = String::new();
        for (at, (nth, note)) in noted.iter().enumerate() {
            let end = group.rows.len() as i32 * row_height + slack;
            let bottom = noted.get(at + 1).map_or(end, |(next, _)| next * row_height);
            let block = self.fit_note(note, group, *nth as usize, bottom - top, has_names);
            let height = self.measure_lines(&block.lines);
            top = (nth * row_height + (row_height - height) / 2).min(bottom - height).max(top);
            let mut marks = String::new();
            for line in &block.lines {
                let height = self.measure_lines(std::slice::from_ref(line));
                let mut x = block.left;
                for piece in line {
                    marks += &self.draw_piece(piece, x, top + height / 2, paint);
                    x += self.measure_piece(piece) + self.font / 2;
                }
                top += height;
            }
            drawn += &wrap_in_counts(note, marks);
        }
        drawn
    }

    /// Returns the fullest version of the note of a group's `nth` row that fits a height.
    fn fit_note<'a>(
        &self,
        note: &'a Note,
        group: &LogGroup,
        nth: usize,
        height: i32,
        has_names: bool,
    ) -> Block<'a> {
        let right =
            self.right - (self.to_pixels(100 * self.table.margins.count_number_letters()) - self.left);
        let locate_end = |row: &LogLine| {
            self.locate(if row.end_note.is_empty() { row.end } else { self.table.end() }) + self.font / 4
        };
        let own_end = locate_end(&group.rows[nth]);
        let common_end = group.rows.iter().map(locate_end).fold(own_end, i32::max);
        for words in note.words.iter().map(Some).chain([None]) {
            for has_names in [has_names, false] {
                let pieces = list_pieces(note, words, has_names);
                let width: i32 = pieces.iter().map(|piece| self.measure_piece(piece) + self.font / 2).sum();
                if own_end + width - self.font / 2 <= right {
                    return Block { left: own_end, lines: vec![pieces] };
                }
                let lines = self.stack(pieces, right - common_end);
                let fits =
                    lines.iter().flatten().all(|piece| common_end + self.measure_piece(piece) <= right);
                if fits && self.measure_lines(&lines) <= height {
                    return Block { left: common_end, lines };
                }
            }
        }
        let mut lines = self.stack(list_pieces(note, None, false), right - common_end);
        lines.retain(|line| common_end + self.measure_piece(&line[0]) <= right);
        lines.truncate((100 * height / (LINE_HEIGHT * self.font).max(1)).max(1) as usize);
        Block { left: common_end, lines }
    }

    /// Gives each piece lines of its own, in a width in pixels.
    fn stack<'a>(&self, pieces: Vec<Piece<'a>>, width: i32) -> Vec<Vec<Piece<'a>>> {
        let fits = |text: &str| self.measure(text) <= width;
        let mut lines = Vec::new();
        for piece in pieces {
            let Piece::Words { text, name, is_dim } = &piece else {
                lines.push(vec![piece]);
                continue;
            };
            let mut texts = wrap_clauses(text, &fits);
            // A word that is cut in two can't be read, so the piece stays whole, and too wide.
            if text.is_ascii() && !text.split(' ').all(fits) {
                texts = vec![text.clone()];
            }
            lines.extend(texts.into_iter().map(|text| vec![Piece::Words { text, name, is_dim: *is_dim }]));
        }
        lines
    }

    fn measure_lines(&self, lines: &[Vec<Piece>]) -> i32 {
        let has_names = |piece: &Piece| matches!(piece, Piece::Dots { has_names: true, .. });
        let measure =
            |line: &Vec<Piece>| if line.iter().any(has_names) { NAMED_DOT_DISTANCE } else { LINE_HEIGHT };
        lines.iter().map(measure).sum::<i32>() * self.font / 100
    }

    fn measure_piece(&self, piece: &Piece) -> i32 {
        match piece {
            Piece::Words { text, .. } => self.measure(text),
            Piece::Dots { row, lead, has_names } => self.locate_dot(row, lead, *has_names, row.voters.len()),
        }
    }

    /// Returns the left edge of a count's `nth` dot. The dots that make the majority are followed by a bar.
    fn locate_dot(&self, row: &CountRow, lead: &str, has_names: bool, nth: usize) -> i32 {
        let mut indent = 0;
        if !lead.is_empty() {
            let [old, new] = [phrase!("tally.old"), phrase!("tally.new")].map(|it| self.measure(it.text()));
            indent = old.max(new) + self.font / 4;
        }
        let before = nth.min(row.needed()) as i32;
        let distance = if has_names { NAMED_DOT_DISTANCE } else { DOT_DISTANCE };
        let bar = if nth >= row.needed() { DOT_DISTANCE * 2 / 5 } else { 0 };
        indent + (before * distance + bar + (nth as i32 - before) * DOT_DISTANCE) * self.font / 100
    }

    /// Draws a piece from `x` to the right, around the height `y`.
    fn draw_piece(&self, piece: &Piece, x: i32, y: i32, paint: &Paint) -> String {
        let Paint { ink, grey, faint, surface, .. } = *paint;
        let write = |x: i32, look: &str, marked_up: &str| {
            format!(r#"<text x="{x}" y="{y}" dy="0.36em" {look}>{marked_up}</text>"#)
        };
        let quiet = format!(r#"fill="{grey}""#);
        let (row, lead, has_names) = match piece {
            Piece::Words { text, name, is_dim } => {
                let Some((before, after)) = text.split_once(name).filter(|_| !name.is_empty() && !is_dim)
                else {
                    return write(x, &quiet, &escape(text));
                };
                let [before, name, after] = [before, *name, after].map(escape);
                return write(
                    x,
                    &quiet,
                    &format!(r#"{before}<tspan font-weight="600" fill="{ink}">{name}</tspan>{after}"#),
                );
            }
            Piece::Dots { row, lead, has_names } => (*row, *lead, *has_names),
        };
        let stroke = divide(self.font, 11);
        let mut drawn = if lead.is_empty() { String::new() } else { write(x, &quiet, &escape(lead)) };
        for nth in 0..row.voters.len() {
            let is_named = has_names && nth < row.needed();
            let distance = if is_named { NAMED_DOT_DISTANCE } else { DOT_DISTANCE } * self.font / 100;
            let middle = x + self.locate_dot(row, lead, has_names, nth) + distance / 2;
            let radius = divide(55 * distance - 12 * self.font, 110);
            let voter = row.got.get(nth);
            let fill = if voter.is_some() { ink } else { "none" };
            let rim = if voter.is_some() || nth < row.needed() { ink } else { faint };
            drawn += &format!(
                r#"<circle cx="{middle}" cy="{y}" r="{radius}" fill="{fill}" stroke="{rim}" stroke-width="{stroke}"/>"#
            );
            let look = format!(r#"text-anchor="middle" font-weight="600" fill="{surface}""#);
            drawn.extend(voter.filter(|_| is_named).map(|id| write(middle, &look, &id.to_string())));
        }
        let bar = x + self.locate_dot(row, lead, has_names, row.needed()) - self.font / 5;
        let half = self.font * 3 / 5;
        drawn
            + &format!(
                r#"<path d="M{bar} {}v{}" stroke="{ink}" stroke-width="{stroke}"/>"#,
                y - half,
                2 * half
            )
    }
}

/// Breaks a text that doesn't fit into lines. What follows a colon begins a line, so that a count isn't read as a part of
/// the value before it. A colon within a key, as in `cart:7`, doesn't count.
fn wrap_clauses(text: &str, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    if fits(text) {
        return vec![text.into()];
    }
    let mut lines = Vec::new();
    let mut start = 0;
    for (at, colon) in text.match_indices([':', '：']) {
        let end = at + colon.len();
        if colon == "：" || text[end..].starts_with(' ') {
            lines.extend(wrap(text[start..end].trim(), fits));
            start = end;
        }
    }
    lines.extend(wrap(text[start..].trim(), fits));
    lines
}

fn list_pieces<'a>(note: &'a Note, words: Option<&String>, has_names: bool) -> Vec<Piece<'a>> {
    let mut pieces = Vec::new();
    for client in &note.clients {
        pieces.push(Piece::Words { text: client.text.clone(), name: &client.name, is_dim: client.is_dim });
    }
    let leads = if note.receipts.len() > 1 {
        [phrase!("tally.old").text(), phrase!("tally.new").text()]
    } else {
        [""; 2]
    };
    for (row, lead) in note.receipts.iter().zip(leads) {
        if row.voters.len() <= MAX_DOTS {
            pieces.push(Piece::Dots {
                row,
                lead,
                has_names: has_names && row.voters.iter().all(|id| id.0 < 10),
            });
        } else if words.is_none() {
            let text = format!("{lead} {}/{}", row.got.len(), row.needed());
            pieces.push(Piece::Words { text: text.trim_start().into(), name: "", is_dim: false });
        }
    }
    pieces.extend(words.map(|words| Piece::Words { text: words.clone(), name: "", is_dim: false }));
    pieces
}

/// Puts a note's marks into an element for each of its counts, with the attributes for programs.
fn wrap_in_counts(note: &Note, mut marks: String) -> String {
    for (nth, row) in note.receipts.iter().enumerate().rev() {
        let servers = name_servers(&row.voters);
        let title = if nth == 0 {
            phrase!("voters.old", servers = servers)
        } else {
            phrase!("voters.new", servers = servers)
        };
        let voters = if note.receipts.len() > 1 {
            format!(r#" data-voters="{}""#, escape(&title.to_string()))
        } else {
            String::new()
        };
        marks = format!(
            r#"<g data-count="{}/{}"{voters}>{marks}</g>"#,
            row.got.len().min(row.needed()),
            row.needed()
        );
    }
    marks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_begins_a_line_and_a_key_stays_whole() {
        let within = |text, room| wrap_clauses(text, &|line| line.chars().count() <= room);
        assert_eq!(within("k1 = 13: 1 receipt, needs 3", 11), ["k1 = 13:", "1 receipt,", "needs 3"]);
        assert_eq!(within("cart:7 = stale: 1 ack", 16), ["cart:7 = stale:", "1 ack"]);
        assert_eq!(within("x = 1：多数已有", 8), ["x = 1：", "多数已有"]);
        assert_eq!(within("x = 1: 1 ack", 12), ["x = 1: 1 ack"]);
    }
}
