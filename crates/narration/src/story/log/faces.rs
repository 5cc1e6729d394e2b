//! What an entry shows in the width of its column. Two different entries at one index never show the same.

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
pub struct Face {
    /// The term, as [`name_term`] writes it. With a rule off, `t3'` is another entry of term 3.
    pub term: String,
    /// The entry's label; blank if it doesn't fit.
    pub label: Label,
}

impl Face {
    /// Returns the face of an entry in a column of this width: its term, and its label if that fits too.
    pub(super) fn fit(term: Term, label: &Label, letters: usize) -> Face {
        let whole = Face { term: name_term(term), label: label.clone() };
        if whole.letters() <= letters { whole } else { Face { label: Label::Blank, ..whole } }
    }

    /// Returns the width of a column that has room for it, in characters; zero without a label.
    fn letters(&self) -> usize {
        let term = count_letters(&self.term);
        match &self.label {
            Label::Blank => 0,
            Label::Flag => term + FLAG_LETTERS + PADDING_LETTERS,
            Label::Words(words) => term + 1 + count_letters(words) + PADDING_LETTERS,
        }
    }
}

/// Puts the one letter before a number that says that it is a term: `t3`. Returns `None` in a language that needs a whole
/// word for that.
pub fn mark_as_term(number: &str) -> Option<String> {
    let marked = phrase!("label.term.short", term = number).to_string();
    (marked.chars().count() <= number.chars().count() + 1).then_some(marked)
}

/// Writes a term as every box of a log has it: `t3`, or `3` in a language that has no letter for it.
pub fn name_term(term: Term) -> String {
    let number = term.to_string();
    mark_as_term(&number).unwrap_or(number)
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
            let face = Face::fit(entry.term, &label, letters);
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

    pub(super) fn label(&self, own: &Log, index: Index) -> Label {
        match labels::label(self.cluster, own, index, self.room.has_paper_words) {
            Label::Flag if !self.has_flags => Label::Blank,
            label => label,
        }
    }
}
