//! Finds the [hand-ins](crate::lesson::hand_in) in any text, by looking only at its letters and digits.

use std::ops::Range;

use super::letters::Letters;
use crate::lesson::hand_in::{BEGIN, END, HandIn, TAG_LETTERS, Unreadable, is_base32, read_sender};

/// A word of this many base32 letters is a hand-in that has lost both ends.
const MIN_FRAGMENT_LETTERS: usize = 100;

/// A hand-in, and the bytes of the text that it covers.
pub(super) type Found = (Range<usize>, Result<HandIn, Unreadable>);

/// Returns all hand-ins in their order, including the damaged ones.
pub(super) fn find(text: &str) -> Vec<Found> {
    let mut found = Vec::new();
    let mut done = 0;
    for marked in find_by_markers(text) {
        found.extend(find_fragments(text, done..marked.0.start));
        done = marked.0.end;
        found.push(marked);
    }
    found.extend(find_fragments(text, done..text.len()));
    found
}

fn find_by_markers(text: &str) -> Vec<Found> {
    let mut found: Vec<Found> = Vec::new();
    // The letters since the last marker, and their positions in the text.
    let mut letters = Vec::new();
    let mut offsets = Vec::new();
    // The last marker, if it began a hand-in.
    let mut begin: Option<Range<usize>> = None;
    for (offset, letter) in Letters::new(text) {
        letters.push(letter);
        offsets.push(offset);
        if let Some(before) = letters.strip_suffix(BEGIN.as_bytes()) {
            let marker = offsets[before.len()]..offset + 1;
            found.extend(begin.map(|begin| without_end(&text[..marker.start], begin, before)));
            begin = Some(marker);
        } else if let Some(before) = letters.strip_suffix(END.as_bytes()) {
            let marker = offsets[before.len()]..offset + 1;
            let (payload, tag) = before.split_at(before.len().saturating_sub(TAG_LETTERS));
            match begin.take() {
                Some(begin) if payload.starts_with(tag) => {
                    found.push((begin.start..marker.end, HandIn::read(payload)));
                }
                Some(begin) if is_one_word(&text[begin.end..marker.start]) => {
                    found.push((begin.start..marker.end, Err(Unreadable::Damaged(read_sender(payload)))));
                }
                begin => {
                    found.extend(begin.map(|begin| without_end(&text[..marker.start], begin, before)));
                    let done = found.last().map_or(0, |(span, _)| span.end);
                    let word = text[done..marker.start].bytes().rev().take_while(u8::is_ascii_alphanumeric);
                    found.push((marker.start - word.count()..marker.end, Err(Unreadable::Damaged(None))));
                }
            }
        } else {
            continue;
        }
        letters.clear();
        offsets.clear();
    }
    found.extend(begin.map(|begin| without_end(text, begin, &letters)));
    found
}

fn is_one_word(text: &str) -> bool {
    !text.contains(char::is_whitespace) && !text.contains([',', ';', '|'])
}

/// Returns the hand-in whose end is missing. It covers the word that has its begin marker.
fn without_end(text: &str, begin: Range<usize>, letters: &[u8]) -> Found {
    let rest = text[begin.end..].bytes().take_while(u8::is_ascii_alphanumeric).count();
    (begin.start..begin.end + rest, Err(Unreadable::Damaged(read_sender(letters))))
}

/// Returns the long words in a part of the text that can only be the middle of a hand-in.
fn find_fragments(text: &str, part: Range<usize>) -> Vec<Found> {
    let mut found = Vec::new();
    let mut start = part.start;
    for word in text.as_bytes()[part].split(|byte| !byte.is_ascii_alphanumeric()) {
        if word.len() >= MIN_FRAGMENT_LETTERS
            && word.iter().all(|letter| is_base32(*letter) && !letter.is_ascii_uppercase())
            && word.iter().any(u8::is_ascii_digit)
        {
            found.push((start..start + word.len(), Err(Unreadable::Damaged(None))));
        }
        start += word.len() + 1;
    }
    found
}
