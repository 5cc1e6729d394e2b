//! Tab completion.
//!
//! Candidates come from the statement tables (`offers`) and the usage of store commands (`command`). The parser then
//! filters them, so nothing is offered that it would refuse.

mod command;
mod offers;
mod pairs;

use super::KnownNames;
use super::error::Error;
use super::parse::exact_line;
use super::text;
use offers::CandidateSource;

/// The completions for the end of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// The byte offset of the word that a completion replaces.
    pub start: usize,
    pub words: Vec<String>,
}

/// A word that may be offered.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Candidate {
    word: String,
    /// The text to test with the parser, such as `loss=0%` for `loss=`. `None` skips the test.
    probe: Option<String>,
}

/// Returns the completions of the last word of `line`.
pub fn complete(line: &str, known: &KnownNames) -> Completion {
    let start = last_word_start(line);
    let (before, typed) = line.split_at(start);
    let begins = |word: &str| {
        word.len() >= typed.len() && word.as_bytes()[..typed.len()].eq_ignore_ascii_case(typed.as_bytes())
    };
    let mut words: Vec<String> = Vec::new();
    for Candidate { word, probe } in (CandidateSource { known }).candidates_after(before, typed) {
        if begins(&word) && !words.contains(&word) && probe.is_none_or(|probe| is_valid_with(before, &probe))
        {
            words.push(word);
        }
    }
    Completion { start, words }
}

/// Returns the byte offset of the last word. Spaces in quotes do not end a word.
fn last_word_start(line: &str) -> usize {
    let (mut start, mut quoted, mut escaped) = (0, false, false);
    for (at, c) in line.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' if quoted => escaped = true,
            '"' => quoted = !quoted,
            c if c.is_whitespace() && !quoted => start = at + c.len_utf8(),
            _ => {}
        }
    }
    start
}

/// Returns whether the line with this word is a statement, or the start of one.
fn is_valid_with(before: &str, word: &str) -> bool {
    // After `leader`, field names would crowd out the server names.
    let is_name = word == "within" || word.starts_with(['S', '@']);
    if before.trim_end().ends_with("leader") && !is_name {
        return false;
    }
    let line = format!("{before}{word}");
    let count = |line: &str| text::words(line).map_or(0, |words| words.len());
    let is_missing = |error: Error| error.column > line.chars().count();
    // If the word count didn't grow, the word is inside a comment.
    count(&line) > count(before) && exact_line(&line).map_or_else(is_missing, |_| true)
}

impl Candidate {
    /// Creates a candidate that the parser tests as it is.
    fn of(word: impl Into<String>) -> Candidate {
        let word = word.into();
        Candidate { probe: Some(word.clone()), word }
    }

    /// Creates a partial word, with a complete one for the parser to test.
    fn partial(word: impl Into<String>, whole: impl Into<String>) -> Candidate {
        Candidate { word: word.into(), probe: Some(whole.into()) }
    }

    /// Creates a candidate that is not tested.
    fn unchecked(word: impl Into<String>) -> Candidate {
        Candidate { word: word.into(), probe: None }
    }
}

#[cfg(test)]
mod tests;
