//! Answers questions about a range of time. Only the latencies take work for each request.

use std::sync::Arc;

use super::tree::Tally;
use super::waits::{measure_downtime, measure_uptime};
use super::{
    Cell, ClientRecord, Ending, Fault, Flaw, Leadership, Outage, Request, Span, TimeRange, WaitCause,
};
use crate::figures::Spread;
use crate::raft::{Micros, Time};
use crate::sim::statement::Statement;

/// The outages in a range of time, and what became of the requests that were entered in it.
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
    /// The number of outages of which some time lies in the range.
    pub outages: usize,
    /// The number of those that reach beyond the range.
    pub cut_outages: usize,
    pub longest_outage: Option<Outage>,
    /// The time in the range in which the cluster couldn't save.
    pub downtime: Micros,
    /// About the shortest time after which a request ended; `None` if none has.
    pub fastest: Option<Micros>,
    /// The request that took longest, or has waited longest; `None` if there is no request.
    pub longest_wait: Option<Request>,
}

impl Summary {
    pub fn requests(&self) -> u64 {
        self.answered + self.refused + self.unknown + self.waiting
    }

    /// Returns the time of [`Summary::longest_wait`].
    pub fn slowest(&self) -> Option<Micros> {
        self.longest_wait.map(|request| request.took)
    }

    fn add_outage(&mut self, outage: Outage) {
        self.outages += 1;
        self.cut_outages += usize::from(outage.is_cut_by(self.range));
        self.downtime.0 += outage.time.within(self.range).unwrap_or_default().length().0;
        if self.longest_outage.is_none_or(|longest| longest.time.length() < outage.time.length()) {
            self.longest_outage = Some(outage);
        }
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
        if self.slowest() < Some(request.took) {
            self.longest_wait = Some(request);
        }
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
        self.list_outages(range).for_each(|outage| summary.add_outage(outage));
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

    /// Lists the outages of which some time lies in a range, oldest first. The range doesn't shorten them.
    pub fn list_outages(&self, range: TimeRange) -> impl Iterator<Item = Outage> {
        self.outages.list(range, self.until)
    }

    /// Returns the outage that goes on at the end of the record.
    pub fn find_open_outage(&self) -> Option<Outage> {
        self.outages.find_open(self.until)
    }

    /// Returns whether a server had led by this time.
    pub fn has_had_leader(&self, at: Time) -> bool {
        self.outages.first_leader_at().is_some_and(|first| first <= at)
    }

    /// Returns whether the cluster can't save at the end of the record, in an outage or before its first leader.
    pub fn is_down(&self) -> bool {
        self.find_open_outage().is_some() || !self.has_had_leader(self.until)
    }

    /// Lists what a request has waited for, the longest time first. Of the causes while the cluster could save, it has only
    /// the main one.
    pub fn list_wait_causes(&self, request: &Request) -> Vec<(WaitCause, Micros)> {
        let (start, down) = measure_downtime(&self.outages, request.time());
        let own = match request.call {
            Some(_) => (request.own_cause, request.own_time),
            None => (WaitCause::Turn, measure_uptime(&self.outages, request.time())),
        };
        let mut causes = vec![(WaitCause::FirstLeader, start), (WaitCause::Outage, down), own];
        causes.retain(|(_, time)| time.0 > 0);
        causes.sort_by_key(|(_, time)| std::cmp::Reverse(*time));
        causes
    }

    /// Lists the leaders in a range. Here and in the next two lists, some of those shorter than `step` may be skipped.
    pub fn list_leaders(&self, range: TimeRange, step: Micros) -> Vec<Span<Leadership>> {
        self.known_part(range).map(|range| self.leaders.sample(range, step)).unwrap_or_default()
    }

    /// Lists the periods with faults. A new period begins whenever a fault begins or ends.
    pub fn list_faults(&self, range: TimeRange, step: Micros) -> Vec<Span<Arc<[Fault]>>> {
        self.known_part(range).map(|range| self.faults.sample(range, step)).unwrap_or_default()
    }

    /// Lists the statements that disturb a cluster for a moment, such as `transfer`, or start a fault that comes and goes.
    pub fn list_actions(&self, range: TimeRange, step: Micros) -> Vec<Span<Arc<Statement>>> {
        self.actions.sample(range, step)
    }

    fn known_part(&self, range: TimeRange) -> Option<TimeRange> {
        range.within(TimeRange::up_to(self.until))
    }

    /// Visits the requests that have ended, as `RequestTree::visit` does, and then those that wait.
    fn visit(&self, range: TimeRange, bits: Option<u32>, visit: &mut dyn FnMut(Cell)) {
        self.ended.visit(range, bits, visit);
        for open in self.open.iter().filter(|open| range.contains(open.request.entered_at)) {
            let request = open.to_request(&self.outages, self.until);
            visit(Cell::of(Request { is_routine: self.is_routine(request.took), ..request }));
        }
        let queued = self.open.iter().flat_map(|open| open.queued.iter());
        for entered_at in queued.chain(self.unsent.iter()).filter(|at| range.contains(**at)) {
            visit(Cell::of(Request::unsent(*entered_at, self.until)));
        }
    }
}
