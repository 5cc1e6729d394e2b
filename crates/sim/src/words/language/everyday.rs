//! The sentences about events in everyday words, such as "saved" in place of the paper's "committed".
//!
//! These sentences are written in the paper's words, because traces print them. A sentence `NAME` with a word that a
//! newcomer doesn't know has a second version, `plain.NAME`, with the same slots or fewer.

use super::{Phrase, Slot, current};

pub(super) const PREFIX: &str = "plain.";

/// The everyday versions. Listing them here spares a search in the English files that the page hasn't loaded yet.
pub(super) const VERSIONS: &[&str] = &[
    "plain.answer.busy",
    "plain.answer.ignored",
    "plain.between",
    "plain.closed.busy",
    "plain.closed.busy.request",
    "plain.commit.capped",
    "plain.commit.held_back",
    "plain.commit.held_back.term",
    "plain.committed.joint",
    "plain.committed.leader",
    "plain.committed.majority",
    "plain.committed.snapshot",
    "plain.election.held_back",
    "plain.fate.cannot",
    "plain.no_majority",
    "plain.own_entries.kept",
    "plain.payload.noop",
    "plain.read.held",
    "plain.request.busy",
    "plain.snapshot.ignored",
    "plain.stepped_down.removed",
    "plain.term.begun",
    "plain.write.ended.speaks.many",
];

impl Phrase {
    /// Returns a sentence about an event in the wording that the page has selected.
    pub fn in_selected_words(mut self) -> Phrase {
        if !current::has_paper_words() {
            self.use_everyday_words();
        }
        self
    }

    fn use_everyday_words(&mut self) {
        // A translation without the everyday version keeps its own sentence, instead of falling back on English.
        let is_translated =
            |name: &str| current::translation().is_some_and(|it| it.phrases.contains_key(name));
        if let Some(plain) = VERSIONS.iter().find(|plain| plain.strip_prefix(PREFIX) == Some(self.name))
            && (is_translated(plain) || !is_translated(self.name))
        {
            self.name = plain;
        }
        for (_, slot) in &mut self.slots {
            if let Slot::Phrase(inner) = slot {
                inner.use_everyday_words();
            }
        }
    }
}
