//! Who voted for whom, and how far each candidate and leader is from its majority.
//!
//! The cluster's state doesn't record refused votes, or that a majority has just been reached, so both are read from
//! the latest events. A moment of a run always gives the same result, whether the user played up to it or jumped there.

mod ballots;
mod counts;
#[cfg(test)]
mod tests;

use crate::raft::note::Denial;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;

pub use ballots::{Ballot, Delivery};
pub use counts::{Count, CountRow, Outlook, Subject};

/// The maximum number of recent events that are read. An election began before those events only if its candidate has
/// been paused for a long time. The refused votes of such an election are no longer shown.
const MAX_READ_EVENTS: usize = 3_000;
/// An election with more candidates or more voters than this is crowded.
const MAX_ROOMY_CANDIDATES: usize = 2;
const MAX_ROOMY_VOTERS: usize = 9;

/// The votes and counts of one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tallies {
    /// The answers in all elections that are under way or were just won.
    pub ballots: Vec<Ballot>,
    /// One count for each candidate, and for each leader that waits for a majority or has just got one.
    pub counts: Vec<Count>,
}

impl Tallies {
    /// Returns the tallies of a cluster. `events` are the events that led to the cluster's state, oldest first.
    pub fn of(cluster: &Cluster, events: &[Event]) -> Tallies {
        let events = &events[events.len().saturating_sub(MAX_READ_EVENTS)..];
        let counts = counts::list(cluster, events);
        let electing: Vec<&Count> = counts.iter().filter(|count| count.subject.is_election()).collect();
        let ballots =
            if electing.is_empty() { Vec::new() } else { ballots::list(cluster, events, &electing) };
        Tallies { ballots, counts }
    }

    /// Returns whether an answer is worth a mark and words of its own. In a crowded election, a refusal because of
    /// another vote isn't: that vote is drawn, and the candidate's count has a cross for the refusal.
    pub fn is_notable(&self, ballot: &Ballot) -> bool {
        let elections = || self.counts.iter().filter(|count| count.subject.is_election());
        let is_crowded = elections().count() > MAX_ROOMY_CANDIDATES
            || elections().flat_map(|count| &count.rows).any(|row| row.voters.len() > MAX_ROOMY_VOTERS);
        !is_crowded || !matches!(ballot.denial, Some(Denial::AlreadyVoted(_)))
    }
}
