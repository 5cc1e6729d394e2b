//! Finds and replaces words in the text of their line.

use crate::script::text::Word;
use crate::store::text::cut;

/// The number of characters of a word that a message repeats.
const MAX_WORD_LETTERS: usize = 24;

/// Splits a line before the character in this column, which counts from 1.
pub(in crate::script) fn split_at_column(line: &str, column: usize) -> (&str, &str) {
    let mut rest = line.chars();
    if column > 1 {
        rest.nth(column - 2);
    }
    line.split_at(line.len() - rest.as_str().len())
}

/// Returns the column after a word.
pub(in crate::script) fn end_of(word: &Word) -> usize {
    word.span.column + word.span.length
}

/// Returns a word as it was typed.
pub(in crate::script) fn source<'a>(line: &'a str, word: &Word) -> &'a str {
    split_at_column(split_at_column(line, word.span.column).1, word.span.length + 1).0
}

/// Returns each of these words as it was typed. They must be in the order of the line, which is read only once.
pub(in crate::script) fn sources<'a>(line: &'a str, words: &[Word]) -> Vec<&'a str> {
    let mut typed = Vec::new();
    let mut rest = line;
    let mut column = 1;
    for word in words {
        rest = split_at_column(rest, word.span.column - column + 1).1;
        column = word.span.column;
        typed.push(split_at_column(rest, word.span.length + 1).0);
    }
    typed
}

/// Returns the line with a text in place of the words from `first` to `last`.
pub(in crate::script) fn replace(line: &str, first: &Word, last: &Word, text: &str) -> String {
    [split_at_column(line, first.span.column).0, text, split_at_column(line, end_of(last)).1].concat()
}

/// Prepares a word for a message, which puts it between backticks.
pub(in crate::script) fn shorten(word: &str) -> String {
    cut(&word.replace('`', "ˋ"), MAX_WORD_LETTERS)
}
