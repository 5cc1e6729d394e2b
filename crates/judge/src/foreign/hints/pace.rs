//! Estimates a cluster's timers from its messages, so that "a long time" means the same for every author.

use std::collections::BTreeMap;

use super::ShownTerms;
use crate::foreign::log::{Call, Event, Log, Rpc, StepId};

/// A campaign that comes sooner than this many microseconds shows no timeout.
const MIN_TIMEOUT: u64 = 10_000;
/// The timeout of a run that shows none.
const USUAL_TIMEOUT: u64 = 300_000;
/// The number of intervals from which the heartbeat is estimated.
const MIN_INTERVALS: usize = 4;
/// Longer times count as this one, so that multiples of it can't overflow.
const MAX_TIME: u64 = 1 << 48;

/// All times are in microseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pace {
    /// The interval of heartbeats; `None` if too few were sent.
    pub heartbeat: Option<u64>,
    /// A usual election timeout, and at least three heartbeats.
    pub timeout: u64,
}

impl Pace {
    /// Estimates the pace of a cluster with these steps and calls.
    pub(super) fn of(log: &Log, steps: &[StepId], calls: &[&Call], shown: &ShownTerms) -> Pace {
        let mut intervals = measure_heartbeats(log, calls);
        // Requests that announce a commit look like heartbeats, but come sooner.
        let heartbeat = quantile(&mut intervals, 3).filter(|_| intervals.len() >= MIN_INTERVALS);
        let mut waits = measure_timeouts(log, steps, shown);
        // The first wait counts by itself, because a mistake may shorten all later ones.
        let timeout = waits.first().copied().max(quantile(&mut waits, 2)).unwrap_or(USUAL_TIMEOUT);
        let heartbeat = heartbeat.map(|interval| interval.min(MAX_TIME));
        Pace { heartbeat, timeout: timeout.min(MAX_TIME).max(3 * heartbeat.unwrap_or(0)) }
    }

    /// Returns how long a server may take for something that needs no election, such as stepping down or applying an
    /// entry. A longer delay can cause a hint. The list of thresholds calls this time "a while".
    pub(super) fn max_normal_delay(self) -> u64 {
        (3 * self.timeout / 2).max(8 * self.heartbeat.unwrap_or(0))
    }

    /// Returns the time within which even the longest election timeout has elapsed.
    pub(super) fn longest_timeout(self) -> u64 {
        4 * self.timeout
    }
}

/// Returns the value that this many quarters of the values don't exceed.
fn quantile(values: &mut [u64], quarters: usize) -> Option<u64> {
    let rank = values.len() * quarters / 4;
    (!values.is_empty()).then(|| *values.select_nth_unstable(rank).1)
}

/// Returns the times between a leader's request and an empty one that follows it to the same server.
fn measure_heartbeats(log: &Log, calls: &[&Call]) -> Vec<u64> {
    let mut latest = BTreeMap::new();
    let interval = |call: &&Call| {
        let (term, sent) = latest.insert((call.from, call.to), (call.term, call.sent))?;
        (term == call.term && log.entry_count(call) == 0).then(|| log.at(call.sent) - log.at(sent))
    };
    calls.iter().filter(|call| call.rpc == Rpc::Append).filter_map(interval).collect()
}

/// Returns the times between a campaign and the last reason that its candidate had to reset its timer.
fn measure_timeouts(log: &Log, steps: &[StepId], shown: &ShownTerms) -> Vec<u64> {
    let (mut resets, mut waits) = (vec![None; log.servers.len()], Vec::new());
    let mut campaigns = vec![None; log.servers.len()];
    for step in steps {
        let now = log.at(*step);
        match (log.steps[*step].event, log.call_at(*step).filter(|call| !call.is_ghost)) {
            (Event::Start(server), _) => resets[server] = Some(now),
            (Event::Send(_), Some(call)) if call.rpc == Rpc::Append => resets[call.from] = Some(now),
            (Event::Send(_), Some(call))
                if call.rpc == Rpc::Vote && campaigns[call.from] != Some(call.term) =>
            {
                campaigns[call.from] = Some(call.term);
                waits.extend(resets[call.from].replace(now).map(|reset| now - reset));
            }
            (Event::Receive(_), Some(call)) if shown.may_reset_timer(call) => resets[call.to] = Some(now),
            _ => {}
        }
    }
    waits.retain(|wait| *wait >= MIN_TIMEOUT);
    waits
}
