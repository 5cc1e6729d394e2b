//! Finds the [hand-ins](crate::lesson::hand_in) in any text, by looking only at its letters and digits.

use std::collections::VecDeque;
use std::ops::Range;

use super::letters::Letters;
use crate::lesson::hand_in::{BEGIN, END, HandIn, TAG_LETTERS, Unreadable, is_base32, read_sender};

/// A word of this many base32 letters is a hand-in that has lost both ends.
const MIN_FRAGMENT_LETTERS: usize = 100;

/// The maximum number of damaged hand-ins, and of damaged result codes, that are listed for one text.
pub(super) const MAX_DAMAGED: usize = 1_000;

/// A hand-in, and the bytes of the text that it covers.
pub(super) type Found = (Range<usize>, Result<HandIn, Unreadable>);

/// The hand-ins of a text so far.
struct Finds<'a> {
    text: &'a str,
    found: Vec<Found>,
    damaged: usize,
    /// Where the last hand-in ends.
    done: usize,
}

/// Returns all hand-ins in their order, including the first [`MAX_DAMAGED`] damaged ones.
pub(super) fn find(text: &str) -> Vec<Found> {
    let mut finds = Finds { text, found: Vec::new(), damaged: 0, done: 0 };
    // The letters since the last marker, and the positions in the text of the last few.
    let mut letters = Vec::new();
    let mut offsets = VecDeque::from([0; BEGIN.len()]);
    // The last marker, if it began a hand-in.
    let mut begin: Option<Range<usize>> = None;
    for (offset, letter) in Letters::new(text) {
        letters.push(letter);
        offsets.pop_front();
        offsets.push_back(offset);
        if let Some(before) = letters.strip_suffix(BEGIN.as_bytes()) {
            let marker = offsets[0]..offset + 1;
            finds.extend(begin.map(|begin| without_end(&text[..marker.start], begin, before)));
            begin = Some(marker);
        } else if let Some(before) = letters.strip_suffix(END.as_bytes()) {
            finds.add_end(begin.take(), before, offsets[BEGIN.len() - END.len()]..offset + 1);
        } else {
            continue;
        }
        letters.clear();
    }
    finds.extend(begin.map(|begin| without_end(text, begin, &letters)));
    finds.add_fragments(text.len());
    finds.found
}

impl Finds<'_> {
    /// Adds what an end marker ends. `before` has the letters since the last marker.
    fn add_end(&mut self, begin: Option<Range<usize>>, before: &[u8], marker: Range<usize>) {
        let text = self.text;
        let (payload, tag) = before.split_at(before.len().saturating_sub(TAG_LETTERS));
        let found = match begin {
            Some(begin) if payload.starts_with(tag) => (begin.start..marker.end, HandIn::read(payload)),
            Some(begin) if is_one_word(&text[begin.end..marker.start]) => {
                (begin.start..marker.end, Err(Unreadable::Damaged(read_sender(payload))))
            }
            begin => {
                self.extend(begin.map(|begin| without_end(&text[..marker.start], begin, before)));
                let word = text[self.done..marker.start].bytes().rev().take_while(u8::is_ascii_alphanumeric);
                (marker.start - word.count()..marker.end, Err(Unreadable::Damaged(None)))
            }
        };
        self.extend(Some(found));
    }

    /// Adds a hand-in that has a marker, after the fragments before it.
    fn extend(&mut self, found: Option<Found>) {
        if let Some(found) = found {
            self.add_fragments(found.0.start);
            self.push(found);
        }
    }

    /// Adds the long words before `end` that can only be the middle of a hand-in.
    fn add_fragments(&mut self, end: usize) {
        let mut start = self.done;
        for word in self.text.as_bytes()[start..end].split(|byte| !byte.is_ascii_alphanumeric()) {
            if word.len() >= MIN_FRAGMENT_LETTERS
                && word.iter().all(|letter| is_base32(*letter) && !letter.is_ascii_uppercase())
                && word.iter().any(u8::is_ascii_digit)
            {
                self.push((start..start + word.len(), Err(Unreadable::Damaged(None))));
            }
            start += word.len() + 1;
        }
    }

    fn push(&mut self, (span, hand_in): Found) {
        self.done = span.end;
        self.damaged += usize::from(hand_in.is_err());
        if hand_in.is_ok() || self.damaged <= MAX_DAMAGED {
            self.found.push((span, hand_in));
        } else if self.damaged == MAX_DAMAGED + 1 {
            self.found.push((span, Err(Unreadable::TooMany)));
        }
    }
}

fn is_one_word(text: &str) -> bool {
    !text.contains(char::is_whitespace) && !text.contains([',', ';', '|'])
}

/// Returns the hand-in whose end is missing. It covers the word that has its begin marker.
fn without_end(text: &str, begin: Range<usize>, letters: &[u8]) -> Found {
    let rest = text[begin.end..].bytes().take_while(u8::is_ascii_alphanumeric).count();
    (begin.start..begin.end + rest, Err(Unreadable::Damaged(read_sender(letters))))
}
