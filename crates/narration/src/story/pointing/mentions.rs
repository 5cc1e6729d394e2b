//! Finds the names of servers, clients and entries in a sentence.

use super::{NamedEntry, Pointing};
use crate::raft::{Index, ServerId};
use crate::sim::statement::ClientId;
use crate::words::language::phrase;

/// The words that make a number an index in every language, separated by commas.
const INDEX_WORDS: &str = "entry,index";

/// A part of a sentence.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Piece<'a> {
    pub text: &'a str,
    /// What the text names; `None` for the words between two names.
    pub mention: Option<Mention<'a>>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mention<'a> {
    /// The first and the last server of a range such as `S1–3`. They are equal for a single server.
    Servers(ServerId, ServerId),
    Client(ClientId),
    Entry(&'a NamedEntry),
    Index(Index),
}

impl Pointing {
    /// Splits a sentence into its names and the words between them.
    pub fn split<'a>(&'a self, sentence: &'a str) -> Vec<Piece<'a>> {
        let mut pieces = Vec::new();
        let mut done = 0;
        for (start, _) in sentence.char_indices() {
            if start < done || !begins_name(&sentence[..start]) {
                continue;
            }
            let Some((length, mention)) = self.read_mention(&sentence[start..]) else { continue };
            pieces.push(Piece { text: &sentence[done..start], mention: None });
            done = start + length;
            pieces.push(Piece { text: &sentence[start..done], mention: Some(mention) });
        }
        pieces.push(Piece { text: &sentence[done..], mention: None });
        pieces.retain(|piece| !piece.text.is_empty());
        pieces
    }

    /// Returns the length and the meaning of the longest name that a text begins with.
    fn read_mention(&self, text: &str) -> Option<(usize, Mention<'_>)> {
        let mut found = Vec::new();
        for cell in self.cells.iter().rev() {
            let spellings = [&cell.label, &cell.typed].into_iter().filter(|it| text.starts_with(*it));
            found.extend(spellings.map(|it| (it.len(), Mention::Entry(cell))));
        }
        for (id, name) in self.client_names.iter().filter(|(_, name)| text.starts_with(name)) {
            found.push((name.len(), Mention::Client(*id)));
        }
        found.extend(read_servers(text));
        found.extend(read_number_after("c", text).map(|(end, id)| (end, Mention::Client(ClientId(id)))));
        found.extend(read_index(text));
        found.into_iter().filter(|(end, _)| ends_name(&text[*end..])).max_by_key(|(end, _)| *end)
    }
}

/// Reads `S2`, `S1–3` or `S1–S3`.
fn read_servers(text: &str) -> Option<(usize, Mention<'static>)> {
    let (end, first) = read_number_after("S", text)?;
    let range = read_number_after("–S", &text[end..]).or_else(|| read_number_after("–", &text[end..]));
    let (length, last) = range.unwrap_or((0, first));
    Some((end + length, Mention::Servers(ServerId(first), ServerId(last))))
}

/// Reads `entry 3` or `index 3`, also in the reader's language.
fn read_index(text: &str) -> Option<(usize, Mention<'static>)> {
    split_words([INDEX_WORDS, phrase!("pointing.index").text()]).find_map(|word| {
        let (start, rest) = text.split_at_checked(word.len())?;
        let (length, index) = read_number_after(" ", rest).or_else(|| read_number_after("", rest))?;
        (start.to_lowercase() == word).then_some((word.len() + length, Mention::Index(Index(index))))
    })
}

/// Returns the length of a prefix with the number after it, and that number.
fn read_number_after<N: std::str::FromStr>(prefix: &str, text: &str) -> Option<(usize, N)> {
    let rest = text.strip_prefix(prefix)?;
    let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
    Some((prefix.len() + digits, rest[..digits].parse().ok()?))
}

/// Returns whether a sentence has a name as a whole, so that `x = 1` isn't found in `max = 10`.
pub(super) fn has_name(sentence: &str, name: &str) -> bool {
    let is_whole = |at: usize| begins_name(&sentence[..at]) && ends_name(&sentence[at + name.len()..]);
    sentence.match_indices(name).any(|(at, _)| is_whole(at))
}

/// Returns whether a word of a sentence begins with one of the words in these lists.
pub(super) fn has_any_word(sentence: &str, lists: [&str; 2]) -> bool {
    split_words(lists).any(|word| sentence.match_indices(word).any(|(at, _)| begins_name(&sentence[..at])))
}

fn split_words(lists: [&str; 2]) -> impl Iterator<Item = &str> {
    lists.into_iter().flat_map(|list| list.split(',')).map(str::trim).filter(|word| !word.is_empty())
}

/// Returns whether a name can begin after this text.
fn begins_name(before: &str) -> bool {
    !before.chars().next_back().is_some_and(|letter| is_in_word(letter) || letter == '/')
}

/// Returns whether a name can end before this text. A full stop ends `x = 1`, but not if `x = 1.5` goes on after it.
fn ends_name(after: &str) -> bool {
    let mut letters = after.chars();
    match letters.next() {
        Some('.' | '-' | ':') => !letters.next().is_some_and(is_in_word),
        next => !next.is_some_and(is_in_word),
    }
}

/// Returns whether a character continues a word. Chinese and Japanese have no spaces around a name, so theirs don't.
fn is_in_word(letter: char) -> bool {
    letter == '_' || letter.is_alphanumeric() && letter < '\u{2e80}'
}
