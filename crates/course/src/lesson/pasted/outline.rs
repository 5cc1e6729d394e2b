//! A text in which each code is replaced by one character, so that its rows and lines can be read without the codes.

use std::ops::Range;

use super::codes;
use super::hand_ins::Found;
use crate::lesson::code::Code;
use crate::lesson::hand_in::{HandIn, Unreadable};

/// Stands for a code.
pub(super) const CODE: char = '\u{fffc}';

/// What was found in a text.
pub(super) enum Item {
    HandIn(Result<HandIn, Unreadable>),
    /// A result code that stands alone.
    Nameless(String),
}

pub(super) struct Outline {
    /// The text without its codes. The lines onto which a code was wrapped have become one.
    pub text: String,
    /// One item for each [`CODE`] in `text`.
    pub items: Vec<Item>,
    /// The line on which each item began, from 1.
    pub item_lines: Vec<usize>,
    /// Where each line of the original text begins in `text`, from the second line on.
    line_starts: Vec<usize>,
}

impl Outline {
    /// Takes the codes out of a [cleaned](clean) text, in which these hand-ins were found.
    pub fn new(text: &str, hand_ins: Vec<Found>) -> Outline {
        let mut outline = Outline {
            text: String::new(),
            items: Vec::new(),
            item_lines: Vec::new(),
            line_starts: Vec::new(),
        };
        let mut done = 0;
        for (span, hand_in) in hand_ins {
            outline.add_part(&text[done..span.start]);
            outline.add_item(Item::HandIn(hand_in), &text[span.clone()]);
            done = span.end;
        }
        outline.add_part(&text[done..]);
        outline
    }

    /// Adds a part of the text that has no hand-in.
    fn add_part(&mut self, text: &str) {
        let mut done = 0;
        for (Range { start, end }, code) in codes::find(text) {
            self.add_words(&text[done..start]);
            self.add_item(Item::Nameless(code), &text[start..end]);
            done = end;
        }
        self.add_words(&text[done..]);
    }

    fn add_words(&mut self, text: &str) {
        let start = self.text.len();
        self.line_starts.extend(text.match_indices('\n').map(|(at, _)| start + at + 1));
        self.text += text;
    }

    fn add_item(&mut self, item: Item, source: &str) {
        self.items.push(item);
        self.item_lines.push(self.line_starts.len() + 1);
        self.text.push(CODE);
        self.line_starts.extend(source.matches('\n').map(|_| self.text.len()));
    }

    /// Returns the number of the original line that has this byte of `text`, from 1.
    pub fn find_line(&self, offset: usize) -> usize {
        self.line_starts.partition_point(|start| *start <= offset) + 1
    }

    /// Forgets the nameless codes that can't be read. The items then no longer match `text`.
    pub fn forget_damaged_codes(&mut self) {
        let is_kept = |item: &Item| !matches!(item, Item::Nameless(code) if Code::read_bare(code).is_err());
        let items = std::mem::take(&mut self.items).into_iter().zip(std::mem::take(&mut self.item_lines));
        (self.items, self.item_lines) = items.filter(|(item, _)| is_kept(item)).unzip();
    }

    /// Returns whether the text around the codes is needed. It isn't if there are hand-ins, and anything else only looks like
    /// a damaged code.
    pub fn needs_names(&self) -> bool {
        let nameless = self.items.iter().filter_map(|item| match item {
            Item::Nameless(code) => Some(code),
            Item::HandIn(_) => None,
        });
        let has_hand_in = nameless.clone().count() < self.items.len();
        nameless.into_iter().any(|code| !has_hand_in || Code::read_bare(code).is_ok())
    }
}

/// Ends all lines with `\n`. Removes the invisible break points that mail programs and chats insert, and the backslashes with
/// which Markdown escapes `_` and `-`.
pub(super) fn clean(text: &str) -> String {
    let visible = text.replace(['\0', '\u{200b}', '\u{ad}', '\u{feff}', CODE], "");
    let unescaped = visible.replace("%20", " ").replace("\\_", "_").replace("\\-", "-");
    unescaped.replace("\r\n", "\n").replace(['\r', '\u{2028}', '\u{2029}'], "\n")
}

pub(super) fn count_codes(text: &str) -> usize {
    text.matches(CODE).count()
}

/// Returns whether a cell or a line has more than codes, spaces and punctuation.
pub(super) fn has_text(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}

/// Returns a cell or a line without its codes, and without the punctuation that sets the codes off.
pub(super) fn strip_codes(text: &str) -> String {
    if !text.contains(CODE) {
        return text.trim().into();
    }
    let is_padding = |c: char| c.is_whitespace() || ",;:|\"<>=*_-–—•`，；：".contains(c);
    let pieces = text.split(CODE).filter(|piece| has_text(piece)).map(|piece| {
        piece
            .trim_matches(is_padding)
            .trim_start_matches([')', ']', '.', ' '])
            .trim_end_matches(['(', '[', ' '])
    });
    pieces.collect::<Vec<_>>().join(" ")
}
