//! The one formula for whether the election timeouts suit the heartbeats, the network, the disks and the clocks.
//!
//! The health, the warnings about settings and *Why?* all ask here, so they can't disagree.

use super::{NORMAL_CLOCK_RATE, seated_servers};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::settings::{LinkSettings, Settings, Share};

/// The durations that decide whether a leader lasts, in microseconds of simulated time. Each pair is a range.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Timing {
    pub servers: u64,
    /// The shortest election timeout on the fastest clock, and the longest on the slowest.
    pub timeout: (u64, u64),
    /// The width of the range of election timeouts, as it is set.
    pub spread: u64,
    /// The time between two heartbeats on the slowest clock.
    pub heartbeat: u64,
    pub latency: (u64, u64),
    pub write_time: (u64, u64),
    /// The clock that is furthest from normal speed; `None` if all are normal.
    pub most_skewed_clock: Option<(ServerId, Share)>,
}

impl Timing {
    /// Returns the timing of a cluster's common settings. Servers that have left don't count.
    pub fn of(cluster: &Cluster) -> Timing {
        let clocks = list_clock_rates(cluster);
        Timing::of_settings(&cluster.settings, clocks.len(), &clocks)
    }

    /// Returns the timing of some settings. Without `clocks`, all clocks are normal.
    pub fn of_settings(settings: &Settings, servers: usize, clocks: &[(ServerId, Share)]) -> Timing {
        let normal = u64::from(NORMAL_CLOCK_RATE.0);
        let rate = |clock: &(ServerId, Share)| u64::from(clock.1.0).max(1);
        let slowest = clocks.iter().map(rate).min().unwrap_or(normal);
        let fastest = clocks.iter().map(rate).max().unwrap_or(normal);
        let scale = |span: Micros, rate: u64| span.0.saturating_mul(normal) / rate;
        let most_skewed = clocks.iter().copied().max_by_key(|clock| rate(clock).abs_diff(normal));
        let (low, high) = settings.server.election_timeout;
        Timing {
            servers: servers as u64,
            timeout: (scale(low, fastest), scale(high, slowest)),
            spread: high.0.saturating_sub(low.0),
            heartbeat: scale(settings.server.heartbeat, slowest),
            latency: (settings.link.latency.0.0, settings.link.latency.1.0),
            write_time: (settings.fsync.0.0, settings.fsync.1.0),
            most_skewed_clock: most_skewed.filter(|clock| rate(clock) != normal),
        }
    }

    /// Returns the timing on a link that has settings of its own.
    pub fn on_link(self, link: &LinkSettings) -> Timing {
        Timing { latency: (link.latency.0.0, link.latency.1.0), ..self }
    }

    /// Returns the longest time that a message takes, including its sender's wait for the disk.
    pub(crate) fn longest_hop(&self) -> u64 {
        self.latency.1 + self.write_time.1
    }

    /// Returns the longest time between the arrivals of two heartbeats. A delay that both share doesn't widen it.
    pub(crate) fn heartbeat_gap(&self) -> u64 {
        self.heartbeat + self.longest_hop() - self.latency.0
    }

    /// Returns whether a follower's timer may run out between two heartbeats.
    pub(crate) fn has_late_heartbeats(&self) -> bool {
        self.heartbeat_gap() >= self.timeout.0
    }

    /// Returns whether a candidate's timer may run out before a vote is back.
    pub(crate) fn has_late_votes(&self) -> bool {
        2 * self.longest_hop() >= self.timeout.0
    }

    /// Returns the shortest time from a candidate's timeout to the arrival of a vote.
    pub(crate) fn fastest_vote(&self) -> u64 {
        2 * (self.latency.0 + self.write_time.0)
    }

    /// Returns whether every candidate's timer runs out before a vote is back.
    pub fn prevents_elections(&self) -> bool {
        self.fastest_vote() >= self.timeout.1
    }

    /// Returns whether all timers may run out before the first request for votes arrives, which splits the vote.
    pub(crate) fn has_narrow_spread(&self) -> bool {
        self.spread <= self.longest_hop()
    }

    /// Returns whether a leader can be elected and lasts, as long as no message is lost.
    pub fn is_sound(&self) -> bool {
        self.servers < 2 || !(self.has_late_heartbeats() || self.has_late_votes() || self.has_narrow_spread())
    }
}

/// Returns the speed of each server's clock, without the servers that have left.
pub(crate) fn list_clock_rates(cluster: &Cluster) -> Vec<(ServerId, Share)> {
    seated_servers(cluster).map(|id| (id, cluster.machines[&id].clock.rate)).collect()
}
