//! Finds the [result codes](crate::lesson::code) that stand alone in a text, and so name nobody.

use std::ops::Range;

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
pub(super) fn find(text: &str) -> Vec<(Range<usize>, String)> {
    let words = split_words(text);
    let mut found = Vec::new();
    let mut rest = &words[..];
    let mut done = 0;
    while let Some(&(start, word)) = rest.first() {
        let code = join_pieces(rest).or_else(|| is_damaged_code(word).then(|| (word.to_owned(), 1)));
        let Some((code, pieces)) = code else {
            rest = &rest[1..];
            continue;
        };
        let (last_start, last) = rest[pieces - 1];
        let span = done + find_start_of_link(&text[done..start])..last_start + last.len();
        done = span.end;
        found.push((span, code));
        rest = &rest[pieces..];
    }
    found
}

fn split_words(text: &str) -> Vec<Word<'_>> {
    let is_separator = |c: char| c.is_whitespace() || ",;:|=&\"<>()[]，；：（）".contains(c);
    let mut words = Vec::new();
    let mut start = 0;
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
        words.extend((!word.is_empty()).then_some((start, word)));
        start += piece.len();
    }
    words
}

/// Returns where the link begins that `before` ends with, or else its length. A link's address is no student's name.
fn find_start_of_link(before: &str) -> usize {
    let Some(address) = before.strip_suffix(LINK_MARK) else { return before.len() };
    address.trim_end_matches(|c: char| !c.is_whitespace() && !",;|\"<(".contains(c)).len()
}

/// Returns the code that `words` begin with, and how many words it spans. Words are joined until the checksum fits.
fn join_pieces(words: &[Word]) -> Option<(String, usize)> {
    let first = words[0].1.trim_matches(|c| !is_base64_char(c));
    let first = first.strip_prefix('_').map_or(first, |italic| italic.strip_suffix('_').unwrap_or(italic));
    if !first.contains(".A") {
        return None;
    }
    let rest = words[1..].iter().map(|(_, word)| word.trim_end_matches(|c| !is_base64_char(c)));
    let pieces = std::iter::once(first).chain(rest.take_while(|word| word.chars().all(is_base64_char)));
    let mut code = String::new();
    for (piece, count) in pieces.zip(1..=MAX_PIECES) {
        code += piece;
        if code.len() > MAX_CODE_BYTES {
            break;
        }
        if is_code(&code) && Code::read_bare(&code).is_ok() {
            return Some((code, count));
        }
    }
    // A sentence may follow a full stop without a space.
    let is_prose = first.split_once(".A").is_some_and(|(_, rest)| rest.chars().all(char::is_lowercase));
    (is_code(first) && !is_prose).then(|| (first.to_owned(), 1))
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
