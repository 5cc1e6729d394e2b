//! Finds the [result codes](crate::lesson::code) that stand alone in a text, and so name nobody.

use std::ops::Range;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::lesson::checklist;
use crate::lesson::code::{Code, MAX_CODE_BYTES};

/// Minimum number of characters after the dot in a code.
const MIN_PAYLOAD_CHARS: usize = 12;
/// This many base64 characters after a challenge's name are a code, even if they begin with the wrong letter.
const MIN_TELLTALE_CHARS: usize = 32;
/// The maximum number of pieces into which line breaks may have cut a code.
const MAX_PIECES: usize = 1_000;
/// What comes before the code in a result's link.
const LINK_MARK: &str = "#verify=";

/// A word with its position in the text.
type Word<'a> = (usize, &'a str);

/// Returns each code, which may be damaged, with the bytes of the text that it covers.
pub(super) fn find(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    let mut words = split_words(text);
    let mut done = 0;
    std::iter::from_fn(move || {
        loop {
            let first @ (start, word) = words.next()?;
            let code =
                join_pieces(word, words.clone()).or_else(|| is_damaged_code(word).then(|| (word.into(), 1)));
            let Some((code, pieces)) = code else { continue };
            let (last_start, last) = words.by_ref().take(pieces - 1).last().unwrap_or(first);
            let span = done + find_start_of_link(&text[done..start])..last_start + last.len();
            done = span.end;
            return Some((span, code));
        }
    })
}

fn split_words(text: &str) -> impl Iterator<Item = Word<'_>> + Clone {
    let is_separator = |c: char| c.is_whitespace() || ",;:|=&\"<>()[]，；：（）".contains(c);
    let pieces = text.split_inclusive(is_separator).scan(0, move |end, piece| {
        *end += piece.len();
        Some((*end - piece.len(), piece.trim_end_matches(is_separator)))
    });
    pieces.filter(|(_, word)| !word.is_empty())
}

/// Returns where the link begins that `before` ends with, or else its length. A link's address is no student's name.
fn find_start_of_link(before: &str) -> usize {
    let Some(address) = before.strip_suffix(LINK_MARK) else { return before.len() };
    address.trim_end_matches(|c: char| !c.is_whitespace() && !",;|\"<(".contains(c)).len()
}

/// Returns the code that begins with the word `first`, and how many words it spans. Words are joined until the checksum fits.
fn join_pieces<'a>(first: &'a str, rest: impl Iterator<Item = Word<'a>>) -> Option<(String, usize)> {
    let first = first.trim_matches(|c| !is_base64_char(c));
    let first = first.strip_prefix('_').map_or(first, |italic| italic.strip_suffix('_').unwrap_or(italic));
    if !first.contains(".A") {
        return None;
    }
    let rest = rest.map(|(_, word)| word.trim_end_matches(|c| !is_base64_char(c)));
    let pieces = std::iter::once(first).chain(rest.take_while(|word| word.chars().all(is_base64_char)));
    let mut code = String::new();
    for (piece, count) in pieces.zip(1..=MAX_PIECES) {
        code += piece;
        if code.len() > MAX_CODE_BYTES {
            break;
        }
        if is_whole(&code) && is_code(&code) {
            return Some((code, count));
        }
    }
    // A sentence may follow a full stop without a space.
    let is_prose = first.split_once(".A").is_some_and(|(_, rest)| rest.chars().all(char::is_lowercase));
    (is_code(first) && !is_prose).then(|| (first.to_owned(), 1))
}

/// Returns whether a code's checksum fits.
pub(super) fn is_whole(code: &str) -> bool {
    checklist::is_intact(code) || may_be_whole(code) && Code::read_bare(code).is_ok()
}

/// Returns whether a code's bytes end as every recording does: with a slash and a number. That is much quicker than its checksum.
fn may_be_whole(code: &str) -> bool {
    let Some((_, letters)) = code.split_once('.') else { return false };
    // Four letters are three bytes, and the number has at most ten digits.
    let tail = letters.get(letters.len().saturating_sub(16) / 4 * 4..).unwrap_or_default();
    let bytes = URL_SAFE_NO_PAD.decode(tail).unwrap_or_default();
    let digits = bytes.iter().rev().take_while(|byte| byte.is_ascii_digit()).count();
    digits > 0 && bytes[..bytes.len() - digits].ends_with(b"/")
}

/// Returns whether a word looks like a code: a challenge name, a dot and base64 data.
fn is_code(word: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
    };
    // In base64, every version byte so far begins with `A`.
    let is_recording = |rest: &str| {
        rest.len() >= MIN_PAYLOAD_CHARS && rest.starts_with('A') && rest.chars().all(is_base64_char)
    };
    word.split_once('.').is_some_and(|(name, rest)| is_name(name) && is_recording(rest))
}

/// Returns whether a word that doesn't look like a whole code is what remains of one, after it was cut short or changed
/// by automatic correction.
fn is_damaged_code(word: &str) -> bool {
    let word = word.trim_matches(|c| !is_base64_char(c));
    let Some((name, payload)) = word.rsplit_once('.') else { return false };
    if word.contains('@') || name.contains('/') {
        return false;
    }
    // The rest of a surname, as in `ann-marie.Abel`, has only small letters.
    let begins_like_payload =
        payload.strip_prefix('A').is_some_and(|rest| !rest.chars().all(char::is_lowercase));
    let is_long = payload.chars().take_while(|c| is_base64_char(*c)).count() >= MIN_TELLTALE_CHARS;
    let may_be_challenge = name.contains(['-', '–']) && !name.chars().skip(1).any(char::is_uppercase);
    match may_be_challenge {
        true => is_long || begins_like_payload,
        false => is_long && begins_like_payload,
    }
}

fn is_base64_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '-' || c == '_'
}
