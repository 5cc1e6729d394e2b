//! Reads what a class has handed in: mails, a form's export, a typed list, or files, folders and archives of those.
//!
//! With the feature `unpack`, an `Unpacker` turns each of those into a [`Source`], and [`Class::read`] finds the codes in the sources.
//!
//! A [hand-in](super::hand_in) names its student, so the text around it only says where it came from. A result code that
//! stands alone names nobody. It is kept with its row of a table, or else with the text on its own line. Nothing here decides
//! who a student is; the [marks](super::marks) do.

#[cfg(all(test, feature = "unpack"))]
mod account_tests;
#[cfg(feature = "unpack")]
mod archive;
mod codes;
#[cfg(feature = "unpack")]
mod folders;
mod hand_ins;
mod letters;
#[cfg(feature = "unpack")]
mod mail;
mod origin;
mod outline;
mod reader;
mod source;
mod table;
#[cfg(all(test, feature = "unpack"))]
mod tests;
#[cfg(feature = "unpack")]
mod unpack;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use super::hand_in::Sender;
use super::homework::Item;
use crate::words::language::{Phrase, phrase};
pub(super) use origin::Origin;
use outline::clean;
pub use source::{Obstacle, Source};
pub(super) use table::Title;
#[cfg(feature = "unpack")]
pub use unpack::{Decoder, MAX_FILE_BYTES, MAX_FILES, MAX_PART_BYTES, Rejection, Unpacker, decode_utf8};

/// Each verdict repeats its student's name, so this limit keeps the output linear.
const MAX_LABEL_CHARS: usize = 300;

/// A line of a source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The file's name; empty for a pasted text.
    pub source: Arc<str>,
    /// Counted from 1.
    pub line: usize,
}

/// Why a class is refused: it is too large, or nameless codes could be credited to the wrong students.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub place: Place,
    pub flaw: Flaw,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// The source has another encoding, which would garble the names.
    NotText {
        has_nul: bool,
    },
    UnpairedQuote,
    /// A row has more or fewer cells than the heading.
    Misaligned,
    /// A row has more than this number of cells.
    TooWide(usize),
    /// The text has more than this number of lines and cells.
    TooLong(usize),
    /// The class has more than this number of codes and rows.
    TooMany(usize),
}

/// A result code, or the lack of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Submission {
    /// A result code, which may be damaged or wrong.
    Code(String),
    /// A mail, a student's folder, a table's row or a hand-in without any code.
    Missing,
    /// A hand-in that can't be read, or a file in a class without any code. Holds the reason.
    Unreadable(String),
}

/// Everything that a class has handed in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Class {
    pub submissions: Vec<Submission>,
    /// The lines without a code, around tables and in the lists of nameless codes. A student may be among them.
    pub skipped: Vec<(Place, String)>,
    pub unused: Vec<Unused>,
    /// The lessons and challenges that the hand-ins list, whether solved or not.
    pub(super) assigned: Vec<Item>,
    pub(super) entries: Vec<Entry>,
    pub(super) tables: Vec<Heading>,
}

/// A file or an attachment that has given no code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unused {
    pub(super) name: String,
    /// The sender of its mail; empty if it is no attachment.
    pub(super) sender: String,
    /// A clause that names it, and says why.
    pub(super) why: String,
    /// The [`Origin::id`] that a code in it would have had.
    pub(super) origin: usize,
}

/// The columns of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Heading {
    pub titles: Vec<Title>,
    /// Whether the table has nameless codes, so that its cells identify the students.
    pub has_names: bool,
}

/// A hand-in, a table's row, or a line of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub place: Place,
    pub origin: Arc<Origin>,
    pub author: Author,
    /// The positions of its submissions. There is at least one. Equal hand-ins from different origins share theirs.
    pub submissions: Range<usize>,
}

/// What an entry says about who has handed it in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Author {
    Sender(Sender),
    /// The table's position in [`Class::tables`], and the text in each of its columns.
    Row {
        table: usize,
        cells: Vec<String>,
    },
    /// The other text on the line. Lines with the same `block` have no skipped line between them.
    Line {
        text: String,
        block: usize,
    },
    Unknown,
    /// A mail, a student's folder or a row among hand-ins has no code. Holds its description.
    Absent(String),
}

/// Returns the result codes that stand alone in a text, without line breaks and surrounding punctuation.
pub(super) fn list_codes(text: &str) -> Vec<String> {
    codes::find(&clean(text)).map(|(_, code)| code).collect()
}

impl Class {
    /// Reads the sources in their order. The mails and students' folders without a code come last.
    ///
    /// # Errors
    /// If the class is too large, or a file has nameless codes and is a broken table or no UTF-8 text.
    pub fn read<'a>(sources: impl IntoIterator<Item = &'a Source>) -> Result<Class, Refusal> {
        reader::read(&Vec::from_iter(sources))
    }

    /// Returns for each submission the mail's sender, the file or the row from which its hand-in came first. The text is empty
    /// for a nameless code, and for a hand-in that was merely pasted.
    pub fn list_origins(&self) -> Vec<&str> {
        let mut origins = vec![""; self.submissions.len()];
        for Entry { place, origin, author, submissions } in self.entries.iter().rev() {
            let text = if origin.row.is_some() { &origin.sender } else { &origin.text };
            if matches!(author, Author::Sender(_)) && (!origin.sender.is_empty() || !place.source.is_empty())
            {
                origins[submissions.clone()].fill(text);
            }
        }
        origins
    }

    /// Returns for each submission the position of the first one with the same code, so that each code is replayed once.
    pub fn list_originals(&self) -> Vec<usize> {
        let mut firsts = BTreeMap::new();
        let mut originals = Vec::new();
        for (position, submission) in self.submissions.iter().enumerate() {
            originals
                .push(submission.code().map_or(position, |code| *firsts.entry(code).or_insert(position)));
        }
        originals
    }

    /// Returns whether this class has all tables of an earlier one, so that the columns chosen for those still apply.
    pub fn has_tables_of(&self, earlier: &Class) -> bool {
        earlier.tables.iter().all(|table| !table.has_names || self.tables.contains(table))
    }
}

impl Submission {
    pub fn code(&self) -> Option<&str> {
        match self {
            Submission::Code(code) => Some(code),
            Submission::Missing | Submission::Unreadable(_) => None,
        }
    }

    /// Returns the lesson or challenge that the code names; `None` if there is no code.
    pub fn item(&self) -> Option<Item> {
        self.code().map(Item::of_code)
    }
}

impl Unused {
    /// Says why it has given no code, and whose attachment it is.
    pub fn describe(&self) -> String {
        if self.sender.is_empty() { self.why.clone() } else { format!("{} ({})", self.why, self.sender) }
    }
}

impl Place {
    pub fn describe(&self) -> Phrase {
        match &*self.source {
            "" => phrase!("codes.place", n = self.line),
            name => phrase!("codes.place.file", n = self.line, name = name),
        }
    }
}

impl Refusal {
    pub fn describe(&self) -> Phrase {
        let place = self.place.describe();
        match self.flaw {
            Flaw::NotText { .. } => phrase!("codes.table.not_text", place = place),
            Flaw::UnpairedQuote => phrase!("codes.table.quote", place = place),
            Flaw::Misaligned => phrase!("codes.table.misaligned", place = place),
            Flaw::TooWide(max) => phrase!("codes.table.wide", place = place, n = max),
            Flaw::TooLong(max) => phrase!("codes.table.long", place = place, n = max),
            Flaw::TooMany(max) => phrase!("codes.excess.codes", place = place, n = max),
        }
    }
}

/// Returns a text on one line, with single spaces, and without its end if it is very long.
pub(super) fn shorten(text: &str) -> String {
    let words = text.split(|letter: char| letter.is_whitespace() || letter.is_control());
    let line = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(MAX_LABEL_CHARS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}
