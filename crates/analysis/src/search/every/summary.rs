//! A summary of a run's commits, leaders and client calls. Runs that end in equal clusters count as different states if
//! their summaries differ.

use std::hash::{DefaultHasher, Hash, Hasher};

use crate::raft::note::Note;
use crate::raft::{Index, ServerId, Term};
use crate::sim::event::{Event, EventDetail};

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct RunSummary {
    /// The index, term and payload digest of each committed entry.
    committed: Vec<(Index, Term, u64)>,
    leaders: Vec<(Term, ServerId)>,
    /// A running digest of all client requests and answers.
    calls_digest: u64,
}

impl RunSummary {
    /// Remembers what happened in an event.
    pub fn record_event(&mut self, event: &Event) {
        for news in &event.news {
            match news {
                EventDetail::Applied { index, term, payload, .. }
                    if self.committed.last().is_none_or(|last| last.0 < *index) =>
                {
                    self.committed.push((*index, *term, digest(payload)));
                }
                EventDetail::Server(id, Note::Elected { term }) => {
                    self.leaders.push((*term, *id));
                    self.leaders.sort_unstable();
                }
                EventDetail::Invoked { client, command, .. } => {
                    self.calls_digest = digest(&(self.calls_digest, client, command))
                }
                EventDetail::Closed { client, outcome, .. } => {
                    self.calls_digest = digest(&(self.calls_digest, client, outcome))
                }
                _ => {}
            }
        }
    }
}

/// Hashes a value deterministically.
pub(super) fn digest(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
