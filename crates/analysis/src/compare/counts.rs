//! The statistics that a comparison shows for each run.

use std::collections::BTreeMap;

use super::CheckedEvent;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::{Index, Micros, Term, Time};
use crate::sim::event::{EventDetail, Outcome};
use crate::sim::statement::ClientId;
use crate::words;

/// Totals over the events of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub events: u64,
    /// Elections won.
    pub elections: u64,
    /// The highest term in which an election began.
    pub term: Term,
    /// Messages sent.
    pub sent: u64,
    /// Messages lost.
    pub lost: u64,
    /// The highest index that a leader committed.
    pub committed: Index,
    /// Number of times that a server deleted conflicting entries.
    pub conflicts: u64,
    pub crashes: u64,
    /// Client operations that were answered.
    pub answered: u64,
    /// Client operations whose outcome the client never learned.
    pub unknown: u64,
    /// Events that violated an invariant.
    pub violations: u64,
    /// How long each answered operation took.
    latencies: Vec<Micros>,
    invocation_times: BTreeMap<(ClientId, u64), Time>,
}

impl Counts {
    pub(super) fn record(&mut self, happened: &CheckedEvent) {
        self.events += 1;
        self.violations += u64::from(happened.broke);
        let at = happened.event.at;
        happened.event.news.iter().for_each(|news| self.count_detail(at, news));
    }

    fn count_detail(&mut self, at: Time, news: &EventDetail) {
        match news {
            EventDetail::Sent(_) => self.sent += 1,
            EventDetail::Lost(..) => self.lost += 1,
            EventDetail::Crashed { .. } => self.crashes += 1,
            EventDetail::Server(_, Note::Elected { .. }) => self.elections += 1,
            EventDetail::Server(_, Note::ElectionStarted { term, .. }) => self.term = self.term.max(*term),
            EventDetail::Server(_, Note::Deleted { .. }) => self.conflicts += 1,
            EventDetail::Server(_, Note::Committed { index, by: CommittedBy::Majority, .. }) => {
                self.committed = self.committed.max(*index);
            }
            EventDetail::Invoked { client, sequence, .. } => {
                _ = self.invocation_times.insert((*client, *sequence), at)
            }
            EventDetail::Closed { client, sequence, outcome, .. } => {
                let since = self.invocation_times.remove(&(*client, *sequence));
                match outcome {
                    Outcome::Answered(_) => {
                        self.answered += 1;
                        self.latencies.extend(since.map(|since| at - since));
                    }
                    Outcome::Unknown => self.unknown += 1,
                    Outcome::NotLeader | Outcome::Busy => {}
                }
            }
            _ => {}
        }
    }

    /// Returns a percentile of the answered operations' latencies; `None` if there are none.
    pub fn latency(&self, percentile: usize) -> Option<Micros> {
        let mut sorted = self.latencies.clone();
        sorted.sort();
        let rank = (sorted.len() * percentile).div_ceil(100);
        sorted.get(rank.saturating_sub(1)).copied()
    }

    /// Returns a label and a formatted value for each statistic.
    pub fn rows(&self) -> Vec<(&'static str, String)> {
        let latency = |percentile| self.latency(percentile).map_or("–".into(), words::span);
        vec![
            ("elections won", self.elections.to_string()),
            ("highest term", self.term.to_string()),
            ("messages sent", self.sent.to_string()),
            ("messages lost", self.lost.to_string()),
            ("entries committed", self.committed.to_string()),
            ("conflicts deleted", self.conflicts.to_string()),
            ("crashes", self.crashes.to_string()),
            ("operations answered", self.answered.to_string()),
            ("operations unknown", self.unknown.to_string()),
            ("latency, median", latency(50)),
            ("latency, 99 of 100", latency(99)),
            ("invariants broken", self.violations.to_string()),
            ("events", self.events.to_string()),
        ]
    }
}
