//! Answers questions about a range of time. Only the latencies take work for each request.

use std::sync::Arc;

use super::tree::Tally;
use super::{Cell, ClientRecord, Ending, Fault, Flaw, Leadership, Obstacle, Request, Span, TimeRange};
use crate::figures::Spread;
use crate::raft::{Micros, Time};
use crate::sim::statement::Statement;

/// What became of the requests that were entered in a range of time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub range: TimeRange,
    /// Each request is in one of these four counts.
    pub answered: u64,
    pub refused: u64,
    pub unknown: u64,
    pub waiting: u64,
    /// The numbers of those requests that have each [`Flaw`].
    pub maybe_old: u64,
    pub old: u64,
    pub wrong: u64,
    /// The turns that loads have skipped, because their clients were waiting.
    pub missed: u64,
    /// The number of those turns that a healthy cluster makes the loads skip too.
    pub missed_by_rate: u64,
    /// The longest time without a saved write, while one was wanted or none was possible. `None` if there is no such time.
    pub longest_gap: Option<TimeRange>,
    /// The number of such times that were longer than a healthy cluster needs for a write.
    pub outages: usize,
    /// The longest of those outages. A longer gap can be no outage, if the network was slow then.
    pub longest_outage: Option<TimeRange>,
    /// About the shortest time after which a request ended; `None` if none has.
    pub fastest: Option<Micros>,
    /// The longest time that a request took or has waited; `None` if there is no request.
    pub slowest: Option<Micros>,
}

impl Summary {
    pub fn requests(&self) -> u64 {
        self.answered + self.refused + self.unknown + self.waiting
    }

    /// Returns the length of [`Summary::longest_gap`], or zero.
    pub fn longest_time_unsaved(&self) -> Micros {
        self.longest_gap.map(TimeRange::length).unwrap_or_default()
    }

    fn add(&mut self, cell: Cell) {
        let Cell { slowest: request, count, .. } = cell;
        match request.ending {
            Ending::Answered => self.answered += count,
            Ending::Refused => self.refused += count,
            Ending::Unknown => self.unknown += count,
            Ending::Waiting => self.waiting += count,
        }
        match request.flaw {
            Some(Flaw::MaybeOld) => self.maybe_old += count,
            Some(Flaw::Old) => self.old += count,
            Some(Flaw::Wrong) => self.wrong += count,
            None => {}
        }
        self.missed_by_rate += cell.missed_by_rate;
        self.slowest = self.slowest.max(Some(request.took));
        if request.ending != Ending::Waiting {
            self.fastest = self.fastest.into_iter().chain([cell.latencies()[0]]).min();
        }
    }
}

impl ClientRecord {
    /// Sums up a range.
    pub fn summarize(&self, range: TimeRange) -> Summary {
        let mut summary = Summary { range, missed: self.count_missed(range), ..Summary::default() };
        self.visit(range, Some(u64::BITS), &mut |cell| summary.add(cell));
        // The turns that a request has cost may lie just beyond the range.
        summary.missed_by_rate = summary.missed_by_rate.min(summary.missed);
        if let Some(range) = self.known_part(range) {
            summary.longest_gap = self.gaps.find_longest(range);
            let outages = self.gaps.outages(self.until, self.usual_time);
            summary.longest_outage =
                self.gaps.find_longest_outage(range, outages.open.map(|(from, ())| from));
            summary.outages = outages
                .closed
                .partition_point(|outage| outage.time.from < range.to)
                .saturating_sub(outages.closed.partition_point(|outage| outage.time.to <= range.from))
                + usize::from(outages.open.is_some_and(|(from, ())| from < range.to));
        }
        summary
    }

    /// Lists the requests that were entered in a range, oldest first.
    pub fn list_requests(&self, range: TimeRange) -> Vec<Request> {
        let mut requests = Vec::new();
        self.visit(range, None, &mut |cell| requests.push(cell.slowest));
        requests.sort_by_key(|request| request.entered_at);
        requests
    }

    /// Sorts the requests of a range into cells, within aligned columns of `2^bits` microseconds.
    pub fn list_cells(&self, range: TimeRange, bits: u32) -> Vec<Cell> {
        let first = range.from.0 >> bits;
        let mut columns = vec![Tally::default(); ((range.to.0 >> bits) - first + 1) as usize];
        self.visit(range, Some(bits), &mut |cell| {
            columns[((cell.slowest.entered_at.0 >> bits) - first) as usize].add(cell);
        });
        columns.into_iter().flat_map(|column| column.0).collect()
    }

    /// Returns how long the requests of a range took, or have waited so far.
    ///
    /// An outage mustn't improve the result. So refusals, which are quick, are left out. And a turn that an outage made a
    /// load skip counts with the time until its client was free again.
    pub fn measure_latencies(&self, range: TimeRange) -> Spread {
        let mut spread = Spread::default();
        self.visit(range, None, &mut |Cell { slowest: request, .. }| {
            if request.ending == Ending::Refused {
                return;
            }
            let turns = 1 + if request.is_routine { 0 } else { u64::from(request.missed_turns) };
            for turn in 0..turns {
                spread.add(request.took.0 - request.took.0 / turns * turn);
            }
        });
        spread
    }

    /// Returns the number of turns that loads have skipped in a range.
    pub fn count_missed(&self, range: TimeRange) -> u64 {
        let before = self.missed.partition_point(|at| *at < range.from);
        self.missed.partition_point(|at| *at <= range.to).saturating_sub(before) as u64
    }

    /// Returns the first skipped turn at or after a time.
    pub fn find_missed(&self, from: Time) -> Option<Time> {
        self.missed.get(self.missed.partition_point(|at| *at < from)).copied()
    }

    /// Lists the outages in a range. Here and in the next three lists, some of those shorter than `step` are skipped.
    pub fn list_outages(&self, range: TimeRange, step: Micros) -> Vec<TimeRange> {
        let outages = self.gaps.outages(self.until, self.usual_time);
        let spans = self.known_part(range).map(|range| outages.sample(range, step)).unwrap_or_default();
        spans.into_iter().map(|span| span.time).filter(|time| time.from < time.to).collect()
    }

    pub fn list_leaders(&self, range: TimeRange, step: Micros) -> Vec<Span<Leadership>> {
        self.known_part(range).map(|range| self.leaders.sample(range, step)).unwrap_or_default()
    }

    /// Lists the periods with faults. A new period begins whenever a fault begins or ends.
    pub fn list_faults(&self, range: TimeRange, step: Micros) -> Vec<Span<Arc<[Fault]>>> {
        self.known_part(range).map(|range| self.faults.sample(range, step)).unwrap_or_default()
    }

    /// Lists the statements that disturb a cluster for a moment, such as `transfer`.
    pub fn list_actions(&self, range: TimeRange, step: Micros) -> Vec<Span<Arc<Statement>>> {
        self.actions.sample(range, step)
    }

    /// Returns what kept writes from being saved for the longest part of an outage, and for how long. Returns `None` if
    /// nothing in the cluster did for a tenth of it, as when a client is cut off.
    pub fn find_obstacle(&self, outage: TimeRange) -> Option<(Obstacle, Micros)> {
        const SAMPLES: u64 = 32;
        let spans = self.obstacles.sample(outage, Micros(outage.length().0 / SAMPLES));
        let measure = |obstacle: &Obstacle| -> u64 {
            spans.iter().filter(|span| span.what == *obstacle).map(|span| span.time.length().0).sum()
        };
        let obstacle = Obstacle::ALL.into_iter().max_by_key(measure)?;
        Some((obstacle, Micros(measure(&obstacle)))).filter(|(_, time)| time.0 > outage.length().0 / 10)
    }

    /// Returns whether an outage is going on at the end of the record.
    pub fn is_down(&self) -> bool {
        self.gaps.outages(self.until, self.usual_time).open.is_some()
    }

    fn known_part(&self, range: TimeRange) -> Option<TimeRange> {
        range.within(TimeRange::up_to(self.until))
    }

    /// Visits the requests that have ended, as `RequestTree::visit` does, and then those that wait.
    fn visit(&self, range: TimeRange, bits: Option<u32>, visit: &mut dyn FnMut(Cell)) {
        self.ended.visit(range, bits, visit);
        for open in self.open.iter().filter(|open| range.contains(open.request.entered_at)) {
            let took = self.until - open.request.entered_at;
            visit(Cell::of(Request { took, is_routine: self.is_routine(took), ..open.request }));
        }
        let queued = self.open.iter().flat_map(|open| open.queued.iter());
        for entered_at in queued.chain(self.unsent.iter()).filter(|at| range.contains(**at)) {
            visit(Cell::of(Request::unsent(*entered_at, self.until)));
        }
    }
}
