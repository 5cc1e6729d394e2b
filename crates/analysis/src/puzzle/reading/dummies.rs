//! Handles the entries without a command that programs print: a dummy before the first real entry, and no-ops.

use super::entries::{Cell, Content, Entry};
use super::vocabulary::{EMPTY_WORDS, NO_OP_WORDS, is_among, quote};
use crate::puzzle::table::Table;
use crate::words::language::{Phrase, phrase};

/// Turns the numbers into commands that are where a first entry has `nil`. Beside `{0 <nil>}`, the entry `{1 2}` has
/// the term 1 and the command 2, although it looks like an index and a term.
pub(super) fn find_commands(contents: &mut [Content]) {
    let mut first_entries = contents.iter().filter_map(|content| content.cells.first()?.entry());
    let example = first_entries.find_map(|entry| Some((entry.nil_at?, entry.numbers.len())));
    let Some((position, other_numbers)) = example else { return };
    for cell in contents.iter_mut().flat_map(|content| &mut content.cells) {
        if let Cell::Entry(entry) = cell
            && entry.command.is_none()
            && entry.numbers.len() == other_numbers + 1
        {
            entry.command = Some(entry.numbers.remove(position).to_string());
        }
    }
}

/// Removes each log's first entry if it has the term 0 and no command, and adds a note.
///
/// # Errors
/// If such an entry has a command, or the table has only terms. Its author may then count terms from 0.
pub(super) fn skip(contents: &mut [Content], table: &Table, notes: &mut Vec<Phrase>) -> Result<(), Phrase> {
    let is_more_than_term = |entry: &Entry| {
        entry.command.is_some() || entry.numbers.len() + entry.term.iter().chain(&entry.index).count() > 1
    };
    let has_only_terms =
        !contents.iter().flat_map(|it| &it.cells).filter_map(Cell::entry).any(is_more_than_term);
    let mut example = None;
    for (server, content) in contents.iter_mut().enumerate() {
        let first = content.cells.first().and_then(Cell::entry);
        let Some(dummy) = first.filter(|entry| has_term_zero(entry)) else { continue };
        if has_only_terms || dummy.command.as_deref().is_some_and(|command| !is_empty_command(command)) {
            return Err(phrase!("puzzle.read.zero", s = table.name(server)));
        }
        example.get_or_insert_with(|| quote(&dummy.text));
        content.cells.remove(0);
    }
    notes.extend(example.map(|word| phrase!("puzzle.read.dummy", word = word)));
    Ok(())
}

/// Returns whether an entry's term is 0, whichever of its numbers is the term.
fn has_term_zero(entry: &Entry) -> bool {
    match entry.term {
        Some(term) => term == 0,
        None => entry.numbers.iter().max() == Some(&0),
    }
}

/// Returns whether a command is only what programs print for none, such as `null`, `0` or `[]`.
fn is_empty_command(command: &str) -> bool {
    let mut words = command.split(|it: char| !it.is_alphanumeric()).filter(|word| !word.is_empty());
    words.all(|word| [EMPTY_WORDS, NO_OP_WORDS, "0 dummy undefined"].iter().any(|list| is_among(word, list)))
}
