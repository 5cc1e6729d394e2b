//! The statistics that a comparison shows for each run.

use super::CheckedEvent;
use crate::figures::Spread;
use crate::figures::clients::{ClientRecord, Summary, TimeRange};
use crate::raft::note::{CommittedBy, Note};
use crate::raft::{Index, Micros, Term};
use crate::sim::event::EventDetail;
use crate::words;
use crate::words::language::phrase;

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
    /// The recorded statements that the cluster refused, such as a `remove` while there is no leader.
    pub refused_statements: u64,
    /// Events that violated an invariant.
    pub violations: u64,
    /// What the clients saw. A script with several cases has a record for each.
    pub clients: Vec<ClientRecord>,
}

impl Counts {
    pub(super) fn record(&mut self, happened: &CheckedEvent) {
        self.events += 1;
        self.violations += u64::from(happened.broke);
        happened.event.news.iter().for_each(|news| self.count_detail(news));
    }

    fn count_detail(&mut self, news: &EventDetail) {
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
            _ => {}
        }
    }

    /// Returns a label and a formatted value for each statistic.
    pub fn rows(&self) -> Vec<(&'static str, String)> {
        let mut summaries = Vec::new();
        let mut latencies = Spread::default();
        for record in &self.clients {
            let whole = TimeRange::up_to(record.until());
            summaries.push(record.summarize(whole));
            latencies.add_all(&record.measure_latencies(whole));
        }
        let sum = |count: fn(&Summary) -> u64| summaries.iter().map(count).sum::<u64>().to_string();
        let format = |time: Option<Micros>| time.map_or("–".into(), words::span);
        let outages = summaries.iter().filter_map(|it| it.longest_outage);
        let rows = [
            (phrase!("compare.row.answered"), sum(|it| it.answered)),
            (phrase!("compare.row.refused"), sum(|it| it.refused)),
            (phrase!("compare.row.unknown"), sum(|it| it.unknown)),
            (phrase!("compare.row.waiting"), sum(|it| it.waiting)),
            (phrase!("compare.row.missed"), sum(|it| it.missed)),
            (phrase!("compare.row.untrue"), sum(|it| it.old + it.wrong)),
            (phrase!("compare.row.outages"), sum(|it| it.outages as u64)),
            (phrase!("compare.row.outage"), format(outages.map(|outage| outage.time.length()).max())),
            (phrase!("compare.row.median"), format(latencies.percentile(50).map(Micros))),
            (phrase!("compare.row.p99"), format(latencies.percentile(99).map(Micros))),
            (phrase!("compare.row.slowest"), format(summaries.iter().filter_map(Summary::slowest).max())),
            (phrase!("compare.row.not_run"), self.refused_statements.to_string()),
            (phrase!("compare.row.elections"), self.elections.to_string()),
            (phrase!("compare.row.term"), self.term.to_string()),
            (phrase!("compare.row.sent"), self.sent.to_string()),
            (phrase!("compare.row.lost"), self.lost.to_string()),
            (phrase!("compare.row.committed"), self.committed.to_string()),
            (phrase!("compare.row.conflicts"), self.conflicts.to_string()),
            (phrase!("compare.row.crashes"), self.crashes.to_string()),
            (phrase!("compare.row.violations"), self.violations.to_string()),
            (phrase!("compare.row.events"), self.events.to_string()),
        ];
        rows.into_iter().map(|(label, value)| (label.text(), value)).collect()
    }
}
