//! A pasted text, a file or a folder after it was unpacked: its texts, and the mails and students' folders
//! that they came in.
//!
//! A tab stores these types, and the hand-ins in them, as JSON over a reload. So no field or variant may be renamed.

use serde::{Deserialize, Serialize};

use super::outline::{Item, Outline};
use crate::lesson::hand_in::{HandIn, Unreadable};
use crate::words::language::{Phrase, phrase};

/// One thing that the teacher has given.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// The name of the file or the folder; empty for a pasted text.
    pub name: String,
    /// Whether it is a folder or an archive.
    pub(super) is_folder: bool,
    pub(super) envelopes: Vec<Envelope>,
    pub(super) parts: Vec<Part>,
}

/// A mail or a student's folder. Each should have a hand-in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Envelope {
    /// The mail's file, or the folder. Folders with the same path are one, even in different sources.
    pub path: String,
    /// `None` for a folder.
    pub mail: Option<Mail>,
    /// The position of the envelope that holds this one.
    pub parent: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Mail {
    /// The line of the file on which the mail begins.
    pub line: usize,
    /// The sender's name and address; each is empty if the mail doesn't say.
    pub name: String,
    pub address: String,
}

/// A file, an attachment, or the text of a mail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Part {
    /// The path of its file, in which an archive or a mail counts as a folder.
    pub path: String,
    pub extent: Extent,
    /// The position of the innermost envelope that holds it.
    pub envelope: Option<usize>,
    pub content: Content,
}

/// How much of its file a part is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Extent {
    Whole,
    /// The lines from this one on, up to the next mail.
    Lines(usize),
    /// A decoded text of the mail that begins on this line.
    Body(usize),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Content {
    /// A text that is needed whole, because it is a table or has nameless codes. `is_damaged` says whether its file has bytes
    /// that aren't UTF-8.
    Text {
        text: String,
        is_damaged: bool,
    },
    /// The hand-ins of any other text, each with its line. There may be none.
    HandIns(Vec<(usize, Result<HandIn, Unreadable>)>),
    Unread(Obstacle),
}

/// Why a file isn't read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Obstacle {
    NoText,
    Spreadsheet,
    TooLarge,
    /// It is inside too many archives and mails.
    TooDeep,
    /// It is damaged or encrypted, has a rare compression, or the system refuses it.
    Broken,
}

impl Source {
    /// Returns whether it has a hand-in, which may be damaged.
    pub fn has_hand_in(&self) -> bool {
        self.has_item(&|item| matches!(item, Item::HandIn(_)))
    }

    /// Returns whether it has a hand-in or a result code, which may be damaged.
    pub fn has_code(&self) -> bool {
        self.has_item(&|_| true)
    }

    fn has_item(&self, is_wanted: &dyn Fn(&Item) -> bool) -> bool {
        self.parts.iter().any(|part| match &part.content {
            Content::Text { text, .. } => Outline::read(text, &|_| true).items.iter().any(is_wanted),
            Content::HandIns(hand_ins) => !hand_ins.is_empty(),
            Content::Unread(_) => false,
        })
    }
}

impl Part {
    /// Returns the line of the file for a line of this part.
    pub fn locate(&self, line: usize) -> usize {
        match self.extent {
            Extent::Whole => line,
            Extent::Lines(first) => first + line - 1,
            Extent::Body(mail) => mail,
        }
    }
}

impl Obstacle {
    /// Returns a clause about the file, which follows "because".
    pub fn describe(self) -> Phrase {
        match self {
            Obstacle::NoText => phrase!("codes.unread.no_text"),
            Obstacle::Spreadsheet => phrase!("codes.unread.spreadsheet"),
            Obstacle::TooLarge => phrase!("codes.unread.large"),
            Obstacle::TooDeep => phrase!("codes.unread.deep"),
            Obstacle::Broken => phrase!("codes.unread.broken"),
        }
    }
}

pub(super) fn is_table_file(path: &str) -> bool {
    has_extension(path, &["csv", "tsv"])
}

pub(super) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    path.rsplit_once('.').is_some_and(|(_, own)| extensions.iter().any(|it| own.eq_ignore_ascii_case(it)))
}
