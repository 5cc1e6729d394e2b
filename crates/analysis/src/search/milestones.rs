//! A rough measure of a run's progress. Most faults need several elections, commits and answers first.

use crate::raft::ServerId;
use crate::raft::note::{CommittedBy, Note};
use crate::sim::event::{EventDetail, Outcome};

/// The milestones reached in a run.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Milestones {
    elections: u8,
    /// A bit set of the servers that committed entries as leader.
    committers: u64,
    answers: u8,
}

/// Capped counts of milestones, used to group runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct MilestoneCounts {
    elections: u8,
    committers: u8,
    answers: u8,
}

/// The values at which the counts are capped.
const MAX_COUNTS: MilestoneCounts = MilestoneCounts { elections: 3, committers: 2, answers: 2 };

impl Milestones {
    /// Counts a detail of an event if it is a milestone.
    pub fn record(&mut self, news: &EventDetail) {
        match news {
            EventDetail::Server(_, Note::Elected { .. }) => self.elections = self.elections.saturating_add(1),
            EventDetail::Server(ServerId(id), Note::Committed { by: CommittedBy::Majority, .. }) => {
                self.committers |= 1 << (id % 64);
            }
            EventDetail::Closed { outcome: Outcome::Answered(_), .. } => {
                self.answers = self.answers.saturating_add(1);
            }
            _ => {}
        }
    }

    /// Returns the capped counts. Answers to clients are ignored unless `clients_matter`.
    pub fn counts(self, clients_matter: bool) -> MilestoneCounts {
        MilestoneCounts {
            elections: self.elections.min(MAX_COUNTS.elections),
            committers: (self.committers.count_ones() as u8).min(MAX_COUNTS.committers),
            answers: if clients_matter { self.answers.min(MAX_COUNTS.answers) } else { 0 },
        }
    }

    /// Whether all of these counts are reached.
    pub(crate) fn has_reached(self, required: MilestoneCounts) -> bool {
        let here = self.counts(true);
        here.elections >= required.elections
            && here.committers >= required.committers
            && here.answers >= required.answers
    }
}
