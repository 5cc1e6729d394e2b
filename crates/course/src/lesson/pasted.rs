//! Reads what a class has handed in: mails, a form's export, a typed list, or several files of those.
//!
//! A [hand-in](super::hand_in) names its student, so the text around it plays no part. A result code that stands alone names
//! nobody. It is kept with its row of a table, or else with the text on its own line. Nothing here decides who a student
//! is; the [marks](super::marks) do.

mod codes;
mod hand_ins;
mod letters;
mod mail;
mod outline;
mod source;
mod table;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::hand_in::{HandIn, Sender, Unreadable};
use crate::script::plain_text::NotText;
use crate::words::language::{Phrase, phrase};
use outline::{Item, Outline, clean, count_codes, has_text, strip_codes};
use source::Part;
pub use source::Source;
pub(super) use table::Title;

/// The maximum size of a file with codes.
pub const MAX_SOURCE_BYTES: usize = 16 << 20;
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

/// Why a source with nameless codes is refused: they could be credited to the wrong students.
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
}

/// A result code, or the lack of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Submission {
    /// A result code, which may be damaged or wrong.
    Code(String),
    /// A table's row, or a hand-in, without any code.
    Missing,
    /// A hand-in that can't be read, or a source without any code. Holds the reason.
    Unreadable(String),
}

/// Everything that a class has handed in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Class {
    pub submissions: Vec<Submission>,
    /// The lines without a code, in the sources that have nameless codes. A student may be among them.
    pub skipped: Vec<(Place, String)>,
    /// The challenges that the hand-ins list, whether solved or not.
    pub(super) assigned: Vec<String>,
    pub(super) entries: Vec<Entry>,
    /// The columns of each table.
    pub(super) tables: Vec<Vec<Title>>,
    /// The intact hand-ins so far. A mail often has the same one as text, as HTML and in a quotation.
    seen: BTreeSet<HandIn>,
}

/// A hand-in, a table's row, or a line of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub place: Place,
    pub author: Author,
    /// The positions of its submissions. There is at least one.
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
}

/// Returns the result codes that stand alone in a text, without line breaks and surrounding punctuation.
pub(super) fn list_codes(text: &str) -> Vec<String> {
    codes::find(&clean(text)).into_iter().map(|(_, code)| code).collect()
}

impl Class {
    /// Reads the sources in their order. One without any code gives a submission that is refused.
    ///
    /// # Errors
    /// If a source has nameless codes, and is a broken table or no UTF-8 text.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn read<'a>(sources: impl IntoIterator<Item = &'a Source>) -> Result<Class, Refusal> {
        let mut class = Class::default();
        for source in sources {
            let name: Arc<str> = source.name.as_str().into();
            let parts = source.list_parts();
            if parts.iter().all(|part| part.outline.items.is_empty()) {
                let why = match &*name {
                    "" => phrase!("codes.none").to_string(),
                    name => phrase!("codes.none.file", name = name).to_string(),
                };
                class.add_entry(
                    Place { source: name.clone(), line: 1 },
                    Author::Unknown,
                    [Submission::Unreadable(why)],
                );
            }
            for Part { line: part_line, check, outline } in parts {
                let locate = |line| Place { source: name.clone(), line: part_line.unwrap_or(line) };
                class
                    .add_outline(outline, check, &locate)
                    .map_err(|(line, flaw)| Refusal { place: locate(line), flaw })?;
            }
        }
        class.seen.clear();
        Ok(class)
    }

    fn add_outline(
        &mut self,
        mut outline: Outline,
        check: Result<(), NotText>,
        locate: &dyn Fn(usize) -> Place,
    ) -> Result<(), (usize, Flaw)> {
        let needs_names = outline.needs_names();
        let mut items = std::mem::take(&mut outline.items)
            .into_iter()
            .zip(outline.item_lines.iter().map(|line| locate(*line)));
        if !needs_names {
            for (item, place) in items {
                let codes = self.add_hand_ins([(item, place.clone())].into_iter());
                self.add_entry(place, Author::Line { text: String::new(), block: 0 }, codes);
            }
            return Ok(());
        }
        check.map_err(|NotText { line, has_nul }| (line, Flaw::NotText { has_nul }))?;
        if let Some(table::Table { columns, rows, skipped }) = table::read(&outline)? {
            for row in rows {
                let mut codes = self.add_hand_ins(items.by_ref().take(row.code_count));
                codes.extend((row.code_count == 0).then_some(Submission::Missing));
                self.add_entry(
                    locate(row.line),
                    Author::Row { table: self.tables.len(), cells: row.cells },
                    codes,
                );
            }
            self.tables.push(columns);
            self.skipped.extend(skipped.iter().map(|(line, text)| (locate(*line), shorten(text))));
            return Ok(());
        }
        let mut offset = 0;
        for line in outline.text.split_inclusive('\n') {
            let place = locate(outline.find_line(offset));
            offset += line.len();
            if count_codes(line) == 0 {
                self.skipped.extend(has_text(line).then(|| (place, shorten(line))));
                continue;
            }
            let codes = self.add_hand_ins(items.by_ref().take(count_codes(line)));
            self.add_entry(place, Author::Line { text: strip_codes(line), block: self.skipped.len() }, codes);
        }
        Ok(())
    }

    /// Adds the hand-ins among some items, and returns the other codes.
    fn add_hand_ins(&mut self, items: impl Iterator<Item = (Item, Place)>) -> Vec<Submission> {
        let mut nameless = Vec::new();
        for (item, place) in items {
            match item {
                Item::Nameless(code) => nameless.push(Submission::Code(code)),
                Item::HandIn(Ok(hand_in)) => self.add_hand_in(place, hand_in),
                Item::HandIn(Err(Unreadable::Damaged(sender))) => {
                    let why = phrase!("codes.damaged", place = place.describe()).to_string();
                    self.add_entry(
                        place,
                        sender.map_or(Author::Unknown, Author::Sender),
                        [Submission::Unreadable(why)],
                    );
                }
                Item::HandIn(Err(Unreadable::Newer)) => {
                    let why = phrase!("codes.newer", place = place.describe()).to_string();
                    self.add_entry(place, Author::Unknown, [Submission::Unreadable(why)]);
                }
            }
        }
        nameless
    }

    fn add_hand_in(&mut self, place: Place, hand_in: HandIn) {
        if !self.seen.insert(hand_in.clone()) {
            return;
        }
        let HandIn { sender, challenges } = hand_in;
        let mut codes = Vec::new();
        for (name, code) in challenges {
            self.assigned.push(name);
            codes.extend(code.map(Submission::Code));
        }
        if codes.is_empty() {
            codes.push(Submission::Missing);
        }
        self.add_entry(place, Author::Sender(sender), codes);
    }

    /// Adds an entry, unless it has no submissions.
    fn add_entry(&mut self, place: Place, author: Author, submissions: impl IntoIterator<Item = Submission>) {
        let start = self.submissions.len();
        self.submissions.extend(submissions);
        if self.submissions.len() > start {
            self.entries.push(Entry { place, author, submissions: start..self.submissions.len() });
        }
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
        earlier.tables.iter().all(|table| self.tables.contains(table))
    }
}

impl Submission {
    pub fn code(&self) -> Option<&str> {
        match self {
            Submission::Code(code) => Some(code),
            Submission::Missing | Submission::Unreadable(_) => None,
        }
    }

    /// Returns the name of the challenge, with which the code begins; empty if there is no code.
    pub fn challenge(&self) -> &str {
        self.code().and_then(|code| code.split('.').next()).unwrap_or_default()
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
