//! A text in which each code is replaced by one character, so that its rows and lines can be read without the codes.

use std::ops::Range;

use super::codes;
use super::hand_ins::{self, MAX_DAMAGED};
use crate::lesson::hand_in::{HandIn, Unreadable};

/// Stands for a code.
pub(super) const CODE: char = '\u{fffc}';

/// What was found in a text.
pub(super) enum Item {
    HandIn(Result<HandIn, Unreadable>),
    /// A result code that stands alone.
    Nameless(String),
}

#[derive(Default)]
pub(super) struct Outline {
    /// The text without its codes. The lines onto which a code was wrapped have become one.
    pub text: String,
    /// One item for each [`CODE`] in `text`.
    pub items: Vec<Item>,
    /// The line on which each item began, from 1.
    pub item_lines: Vec<usize>,
    /// Where each line of the original text begins in `text`, from the second line on.
    line_starts: Vec<usize>,
    /// The numbers of nameless codes that can and can't be read.
    intact: usize,
    damaged: usize,
}

impl Outline {
    /// Takes the codes out of a text. `is_code` decides about each word that looks like a damaged result code.
    pub fn read(text: &str, is_code: &dyn Fn(&str) -> bool) -> Outline {
        let text = &clean(text);
        let mut outline = Outline::default();
        let mut done = 0;
        for (span, hand_in) in hand_ins::find(text) {
            outline.add_part(&text[done..span.start], is_code);
            outline.add_item(Item::HandIn(hand_in), &text[span.clone()]);
            done = span.end;
        }
        outline.add_part(&text[done..], is_code);
        outline
    }

    /// Adds a part of the text that has no hand-in.
    fn add_part(&mut self, text: &str, is_code: &dyn Fn(&str) -> bool) {
        let mut done = 0;
        for (Range { start, end }, code) in codes::find(text) {
            let item = if codes::is_whole(&code) {
                self.intact += 1;
                Item::Nameless(code)
            } else if self.damaged <= MAX_DAMAGED && is_code(&code) {
                self.damaged += 1;
                if self.damaged > MAX_DAMAGED {
                    Item::HandIn(Err(Unreadable::TooMany))
                } else {
                    Item::Nameless(code)
                }
            } else {
                continue;
            };
            self.add_words(&text[done..start]);
            self.add_item(item, &text[start..end]);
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

    /// Removes the items, and returns each with its line.
    pub fn take_items(&mut self) -> Vec<(Item, usize)> {
        std::mem::take(&mut self.items).into_iter().zip(std::mem::take(&mut self.item_lines)).collect()
    }

    pub fn has_intact_nameless_code(&self) -> bool {
        self.intact > 0
    }

    /// Returns whether the text around the codes says whose they are. It doesn't if there are hand-ins, and all nameless codes
    /// are damaged.
    pub fn needs_names(&self) -> bool {
        self.intact > 0 || self.damaged == self.items.len()
    }
}

/// Ends all lines with `\n`. Removes the invisible break points that mail programs and chats insert, and the backslashes with
/// which Markdown escapes `_` and `-`.
pub(super) fn clean(text: &str) -> String {
    let visible = text.replace(['\0', '\u{200b}', '\u{ad}', '\u{feff}', CODE], "");
    let unescaped = visible.replace("%20", " ").replace("\\_", "_").replace("\\-", "-");
    unescaped.replace("\r\n", "\n").replace(['\r', '\u{2028}', '\u{2029}'], "\n")
}

/// Returns the text of XML or HTML, with a line for each paragraph. Word may put a tag anywhere within a word.
pub(super) fn strip_tags(markup: &str) -> String {
    let mut pieces = markup.split('<');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (tag, rest) = piece.split_once('>').unwrap_or(("", piece));
        if ["/w:p", "w:br/", "/text:p", "text:line-break/", "/p"].contains(&tag) {
            text.push('\n');
        }
        text += rest;
    }
    text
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
