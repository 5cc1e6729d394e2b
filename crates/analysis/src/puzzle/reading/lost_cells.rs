//! Finds cells that would get lost in reading, because they look like a remark or like a part of another entry. The
//! answers would then be about a shorter log, so such a row is refused.

use super::entries::{is_lone_word, is_mark, is_remark_group};
use super::labels::Row;
use super::tokens::{Field, Piece};
use super::vocabulary::*;

/// Returns whether pieces that might be a remark have an entry among them. A number within words, as in `behind by 2`
/// or `2 entries`, is no entry. `example` is an entry of the same row.
pub(super) fn has_entry(pieces: &[Piece], example: &Piece) -> bool {
    pieces.iter().enumerate().any(|(at, piece)| {
        let starts_with_number = matches!(piece.flatten().first(), Some(Field::Number(_) | Field::Term(..)));
        let is_other_state = ["(", "term"].iter().any(|start| {
            piece.text.to_lowercase().starts_with(start) && !example.text.to_lowercase().starts_with(start)
        });
        let is_word = |piece: &Piece| is_lone_word(piece) && !is_placeholder(piece.text);
        let is_within_words =
            pieces[..at].last().is_some_and(is_word) || pieces.get(at + 1).is_some_and(is_word);
        starts_with_number && !is_other_state && (piece.group().is_some() || !is_within_words)
    })
}

/// Finds a cell without a term among the pieces of a log, and returns its text; `None` if there is none.
pub(super) fn find_cell_without_term<'a>(pieces: &[Piece<'a>]) -> Option<&'a str> {
    let is_command = |piece: &Piece| matches!(piece.flatten()[..], [Field::Command(_)]);
    let is_cell_end = |piece: &Piece| piece.fields == [Field::CellEnd];
    let is_entry = |piece: &Piece| piece.has_term() && !is_remark_group(piece);
    let entries: Vec<&Piece> = pieces.iter().filter(|piece| is_entry(piece)).collect();
    let commands = pieces.iter().filter(|piece| is_command(piece)).count();
    for (at, piece) in pieces.iter().enumerate().filter(|(_, piece)| !piece.has_term()) {
        let is_before_entry = pieces[at..].iter().any(is_entry);
        let has_entry_brackets = piece
            .group()
            .is_some_and(|(bracket, _)| entries.first().is_some_and(|entry| entry.text.starts_with(bracket)));
        let is_whole_cell = has_entry_brackets
            || pieces[..at].last().is_none_or(is_cell_end) && pieces.get(at + 1).is_none_or(is_cell_end);
        let is_lost = match piece.flatten()[..] {
            // Commands may have cells of their own if every entry has one, as in `1 | x←3 | 2 | y←1`.
            [Field::Command(_)] => is_whole_cell && commands < entries.len(),
            [Field::Word(word)] if is_mark(word) => is_whole_cell && is_before_entry,
            // A word with a meaning, such as `down` or `empty`.
            [Field::Word(_)] if !is_lone_word(piece) => false,
            _ => {
                // One sign isn't enough: `1 (committed) 2` and `1 2 [behind]` have remarks.
                let signs = [
                    is_before_entry,
                    has_entry_brackets,
                    piece.text.starts_with('['),
                    is_placeholder(piece.text),
                ];
                is_remark_group(piece) && signs.into_iter().filter(|sign| *sign).count() > 1
            }
        };
        if is_lost {
            return Some(piece.text);
        }
    }
    None
}

/// Finds a first cell without a term that was taken for a part of the label, as in `S1 | X | 2`; `None` if there is none.
/// If all rows have a word there, such as a role, that column isn't part of the logs.
pub(super) fn find_cell_in_label<'a>(row: &'a Row, rows: &[Row]) -> Option<&'a str> {
    if row.has_colon || row.remark.is_none() {
        return None;
    }
    let cells = row.line.split(CELL_ENDS).map(str::trim);
    let word = cells.clone().flat_map(str::split_whitespace).nth(row.name_words().len())?;
    let is_cell = is_placeholder(word) || { cells }.any(|cell| cell == word);
    let begins_with_log =
        |other: &Row| !other.is_bare() && words(&other.label).count() <= other.name_words().len();
    (is_cell && rows.iter().any(begins_with_log)).then_some(word)
}
