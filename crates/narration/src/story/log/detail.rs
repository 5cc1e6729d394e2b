//! One entry in words, for the line above the table: the entry that the visitor looks at, or else the newest.

use super::past::measure;
use super::{Label, labels};
use crate::raft::Index;
use crate::raft::log::Log;
use crate::sim::cluster::Cluster;
use crate::store::shown;
use crate::words::count_letters;
use crate::words::language::phrase;

/// An entry's index, term and command.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct Detail {
    /// Names the entry: `entry 9 of term 3`.
    pub name: String,
    /// Its command, or what it is instead; empty for a placeholder.
    pub words: String,
    index: Index,
}

impl Detail {
    /// Describes the entry that a log has at an index; `None` if the log ends before it.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn of(cluster: &Cluster, own: &Log, index: Index, has_paper_words: bool) -> Option<Detail> {
        if index.0 == 0 || index > own.last_index() {
            return None;
        }
        let name = match own.term(index) {
            Some(term) => phrase!("log.remark.term", index = index, term = term),
            None => phrase!("tally.entry", index = index),
        };
        let words = match labels::label(cluster, own, index, has_paper_words) {
            _ if index <= own.prefix.index => phrase!("log.snapshot").to_string(),
            Label::Words(words) => words,
            Label::Flag if !labels::has_placeholders(own) => phrase!("log.key.crown").to_string(),
            Label::Flag | Label::Blank => String::new(),
        };
        Some(Detail { name: name.to_string(), words, index })
    }

    /// Shortens it to a width in characters. The term goes before any word of the command.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn fit(&self, letters: usize) -> Detail {
        let fits = |name: &str, words: &str| measure(name).div_ceil(100) + count_letters(words) < letters;
        let short_name = phrase!("tally.entry", index = self.index).to_string();
        match shown::abridge(&self.words, &|words| fits(&short_name, words)) {
            Some(words) if !fits(&self.name, &words) => Detail { name: short_name, words, ..*self },
            words => {
                Detail { name: self.name.clone(), words: words.unwrap_or_else(|| "…".into()), ..*self }
            }
        }
    }
}
