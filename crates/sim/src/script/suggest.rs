//! Suggests the known word that is closest to a mistyped one.

use strsim::osa_distance;

use super::cause::{Cause, Vocabulary};
use super::error::Error;
use super::text::Word;
use crate::words::language::phrase;

/// Reports an unknown word after the words `problem`, with the closest known one: `unknown kind raed; did you mean read?`
/// Lists all known words if none is close.
pub(super) fn unknown(word: &Word, what: Vocabulary, problem: &str, known: &[&'static str]) -> Error {
    unknown_or_advise(word, what, problem, known, &format!("expected one of {}", known.join(", ")))
}

/// Like [`unknown`], but gives the advice if no word is close.
pub(super) fn unknown_or_advise(
    word: &Word,
    what: Vocabulary,
    problem: &str,
    known: &[&'static str],
    advice: &str,
) -> Error {
    let meant = nearest(&word.unquoted_text().unwrap_or_default(), known);
    let message = match meant {
        Some(meant) => {
            phrase!("message.did_mean", why = format!("{problem} {}", word.name()), word = meant).in_english()
        }
        None => format!("{problem} {}; {advice}", word.name()),
    };
    Error { cause: Cause::Unknown { what, meant }, ..word.error(message) }
}

/// Returns the known word that is closest to the typed one; `None` if none is close.
pub(super) fn nearest<'a>(typed: &str, known: &[&'a str]) -> Option<&'a str> {
    let typed = typed.to_ascii_lowercase();
    // Up to a third of the letters may be wrong. Words that are too long to match are skipped.
    let max = (typed.chars().count() / 3).max(1);
    let longest = known.iter().map(|name| name.len()).max().unwrap_or(0);
    if typed.is_empty() || typed.len() > longest + max {
        return None;
    }
    let distances = known.iter().map(|name| (osa_distance(&typed, &name.to_ascii_lowercase()), *name));
    distances
        .filter(|(distance, _)| *distance <= max)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, name)| name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_close_words_are_suggested() {
        let known = ["kill", "pause", "partition"];
        let check = |typed: &str, found: Option<&str>| assert_eq!(nearest(typed, &known), found, "{typed}");
        check("kil", Some("kill"));
        check("KLIL", Some("kill"));
        check("partiton", Some("partition"));
        check("puase", Some("pause"));
        check("frob", None);
        check("", None);
        check(&"x".repeat(100_000), None);
    }
}
