//! What an entry shows in the width of its column. Two different entries at one index never show the same.

use super::columns::count_digits;
use super::{Builder, Label, labels, log};
use crate::facts::lost_entries;
use crate::raft::log::{Entry, Log};
use crate::raft::{Index, Term};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The width of what surrounds a label, and of a flag, in characters.
const PADDING_LETTERS: usize = 2;
const FLAG_LETTERS: usize = 2;

/// What is drawn on an entry.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct Face {
    /// The term, as `3` or `t3`; empty if the label stands alone. With a rule off, `3'` is another entry of term 3.
    pub term: String,
    /// The entry's label; blank if it doesn't fit.
    pub label: Label,
}

impl Face {
    /// Returns the width of a column that has room for it, in characters; zero without a label.
    fn letters(&self) -> usize {
        let term = count_letters(&self.term);
        match &self.label {
            Label::Blank => 0,
            Label::Flag => term + FLAG_LETTERS + PADDING_LETTERS,
            Label::Words(words) => term + usize::from(term > 0) + count_letters(words) + PADDING_LETTERS,
        }
    }
}

/// Puts the one letter before a number that says that it is a term: `t3`. Returns `None` in a language that needs a whole
/// word for that.
#[doc(hidden)] // internal
pub fn mark_as_term(number: &str) -> Option<String> {
    let marked = phrase!("label.term.short", term = number).to_string();
    (marked.chars().count() <= number.chars().count() + 1).then_some(marked)
}

/// One of the different entries at an index, with its whole label and its face.
pub(super) struct Variant<'a> {
    pub entry: &'a Entry,
    pub label: Label,
    pub face: Face,
}

impl Variant<'_> {
    pub(super) fn is(&self, entry: &Entry) -> bool {
        self.entry.term == entry.term && self.entry.payload == entry.payload
    }
}

impl<'a> Builder<'a> {
    /// Returns the different entries at an index, in a column of this width. At a width of zero, they show only their terms.
    pub(super) fn list_variants(&self, index: Index, letters: usize) -> Vec<Variant<'a>> {
        let mut variants: Vec<Variant> = Vec::new();
        for own in self.machines().map(log) {
            let Some(entry) = own.get(index).filter(|entry| !variants.iter().any(|it| it.is(entry))) else {
                continue;
            };
            let label = self.label(own, index);
            let mut face = self.fit_face(entry.term, &label, letters, self.room.shows_terms());
            // The colours of terms repeat, so equal commands need their terms.
            if variants.iter().any(|it| it.face == face) {
                for other in &mut variants {
                    other.face = self.fit_face(other.entry.term, &other.label, letters, true);
                }
                face = self.fit_face(entry.term, &label, letters, true);
            }
            variants.push(Variant { entry, label, face });
        }
        for nth in 1..variants.len() {
            while variants[..nth].iter().any(|it| it.face == variants[nth].face) {
                variants[nth].face.term.push('\'');
            }
        }
        variants
    }

    /// Returns the width that the labels at an index take; zero if there are none.
    pub(super) fn measure_labels(&self, index: Index) -> usize {
        let mut widest = 0;
        for variant in self.list_variants(index, usize::MAX) {
            widest = widest.max(variant.face.letters());
        }
        if let Some(lost) = lost_entries(self.cluster).iter().rfind(|lost| lost.index == index) {
            widest = widest.max(self.describe_lost(lost, usize::MAX).face.letters());
        }
        widest
    }

    /// Returns the face of an entry in a column of this width. With `has_term`, a command is shown beside its term.
    pub(super) fn fit_face(&self, term: Term, label: &Label, letters: usize, has_term: bool) -> Face {
        // Among commands such as `x = 1`, a bare number would be read as a value.
        let name = match self.room.shows_terms() {
            true => term.to_string(),
            false => mark_as_term(&term.to_string()).unwrap_or_else(|| term.to_string()),
        };
        let fitted = match label {
            // A term's first entry always shows the term's number, because the colours of terms repeat.
            Label::Flag if letters >= count_digits(term.0) + FLAG_LETTERS + PADDING_LETTERS => {
                Some(Face { term: term.to_string(), label: Label::Flag })
            }
            Label::Words(words) => {
                let room = letters
                    .saturating_sub(PADDING_LETTERS + if has_term { count_letters(&name) + 1 } else { 0 });
                let term = if has_term { name.clone() } else { String::new() };
                (count_letters(words) <= room).then(|| Face { term, label: label.clone() })
            }
            Label::Flag | Label::Blank => None,
        };
        fitted.unwrap_or(Face { term: name, label: Label::Blank })
    }

    pub(super) fn label(&self, own: &Log, index: Index) -> Label {
        match labels::label(self.cluster, own, index, self.room.has_paper_words) {
            Label::Flag if !self.has_flags => Label::Blank,
            label => label,
        }
    }
}
