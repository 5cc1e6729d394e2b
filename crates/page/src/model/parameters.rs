//! Splits a fragment such as `#lesson=05-replication&locks=hints` into names and values.
//!
//! Mails, chats and course sites change links: they add the punctuation of the surrounding sentence, write `&amp;` for
//! `&`, and percent-encode commas. This module undoes that, so it is for ids, numbers and locks, and not for free text.

use percent_encoding::percent_decode_str;

use crate::lesson::ACCENTS;
use crate::recording::link::locks::Locks;

/// The names and values of a fragment, in their order. There is always a first pair, whose name may be empty.
pub struct Parameters(Vec<(String, String)>);

impl Parameters {
    pub fn parse(fragment: &str) -> Parameters {
        let text = percent_decode_str(fragment.strip_prefix('#').unwrap_or(fragment)).decode_utf8_lossy();
        let mut pairs = Vec::new();
        for pair in text.split('&') {
            // A tracker's query or the next line of a mail may follow.
            let pair = skip_entity(pair).split(['?', '\n']).next().unwrap_or_default();
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            pairs.push((trim_to_word(name).into(), trim_to_id(value).into()));
        }
        Parameters(pairs)
    }

    /// Returns the first name, which says what the address opens, and its value.
    pub fn first(&self) -> (&str, &str) {
        let (name, value) = &self.0[0];
        (name, value)
    }

    /// Returns the values that have this name.
    pub fn values(&self, name: &str) -> impl Iterator<Item = &str> {
        self.0.iter().filter(move |(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    /// Returns the locks, and the first name among them that is no lock.
    pub fn locks(&self) -> (Locks, Option<String>) {
        let lists: Vec<&str> = self.values("locks").collect();
        if lists.is_empty() {
            return (Locks::default(), None);
        }
        Locks::read_cautiously(&lists.join(","))
    }
}

/// Removes the rest of `&amp;` from the text after a `&`. A link that was escaped twice has `&amp;amp;`.
pub(crate) fn skip_entity(text: &str) -> &str {
    text.trim_start_matches("amp;")
}

/// Removes the punctuation after a number or one of our own names.
pub(crate) fn trim_to_word(text: &str) -> &str {
    text.trim_end_matches(|letter: char| !letter.is_alphanumeric())
}

/// Removes the punctuation after an id. A result code or an author's id may itself end in `-` or `_`.
pub(crate) fn trim_to_id(text: &str) -> &str {
    text.trim_end_matches(|letter| !is_id_letter(letter))
}

pub(crate) fn is_id_letter(letter: char) -> bool {
    letter.is_alphanumeric() || ACCENTS.contains(&letter) || letter == '-' || letter == '_'
}
