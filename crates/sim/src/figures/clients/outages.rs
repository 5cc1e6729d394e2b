//! Keeps the list of a run's outages.
//!
//! An *outage* is a time in which the cluster can't save a write, whether or not anybody sends one. These hold:
//!
//! 1. Outages don't overlap, and each lasts some time.
//! 2. None begins before the first leader is elected.
//! 3. No write that arrives during an outage is committed before the outage ends.
//! 4. A new leader ends an outage with its first commit, and an earlier leader as soon as it can commit again.

use super::obstacle::{Obstacle, Onset};
use super::spans::TimeRange;
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::log::Payload;
use crate::raft::note::Note;
use crate::raft::{Index, Micros, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;

/// A time in which the cluster couldn't save a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The whole outage, even if a range shows only a part of it.
    pub time: TimeRange,
    /// Whether it goes on at the end of the record.
    pub is_open: bool,
    /// `None` if no single event explains its start.
    pub onset: Option<Onset>,
    /// How long each of [`Obstacle::ALL`] has lasted. The sum is the outage's length.
    parts: [Micros; Obstacle::ALL.len()],
}

impl Outage {
    /// Lists its causes with their times, the longest first.
    pub fn list_causes(&self) -> Vec<(Obstacle, Micros)> {
        let mut causes = Vec::from_iter(Obstacle::ALL.into_iter().zip(self.parts));
        causes.retain(|(_, time)| time.0 > 0);
        causes.sort_by_key(|(_, time)| std::cmp::Reverse(*time));
        causes
    }

    /// Returns whether a part of it lies outside a range.
    pub fn is_cut_by(&self, range: TimeRange) -> bool {
        self.time.from < range.from || self.time.to > range.to
    }

    fn extended(mut self, to: Time, obstacle: Obstacle) -> Outage {
        self.parts[obstacle as usize].0 += to.0.saturating_sub(self.time.to.0);
        self.time.to = self.time.to.max(to);
        self
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Outages {
    closed: ChunkedVec<Outage>,
    /// The outage that goes on, as of its latest change, and its present cause.
    open: Option<(Outage, Obstacle)>,
    /// `None` until a server has led.
    first_leader_at: Option<Time>,
    /// The latest outage goes on if another begins by this time, because no write can be saved in so short a break. `None`
    /// once an entry has been committed.
    resumes_until: Option<Time>,
    /// The first write that each leader has appended since the latest outage began.
    writes: Vec<(Term, Index)>,
    /// The term of the leader that handed over last.
    handover_term: Term,
}

impl Outages {
    pub fn first_leader_at(&self) -> Option<Time> {
        self.first_leader_at
    }

    /// Returns the outage that goes on at the time `now`.
    pub fn find_open(&self, now: Time) -> Option<Outage> {
        self.open.map(|(outage, obstacle)| outage.extended(now, obstacle))
    }

    /// Lists the outages up to `now` of which some time lies in a range, oldest first.
    pub fn list(&self, range: TimeRange, now: Time) -> impl Iterator<Item = Outage> {
        let first = self.closed.partition_point(|outage| outage.time.to <= range.from);
        let open = self.find_open(now).filter(|it| it.time.to > it.time.from.max(range.from));
        self.closed.from(first).copied().chain(open).take_while(move |outage| outage.time.from < range.to)
    }

    /// Records an event. `has_changed` says whether it may have changed the leader, the members or the faults.
    pub fn record_event(&mut self, event: &Event, cluster: &Cluster, has_changed: bool) {
        if self.first_leader_at.is_none() {
            self.first_leader_at = (has_changed && cluster.leader().is_some()).then_some(event.at);
        }
        self.resumes_until.take_if(|until| *until < event.at);
        if self.first_leader_at.is_none() {
            return;
        }
        if self.open.is_some() || self.resumes_until.is_some() {
            self.record_recovery(event, cluster, has_changed);
        } else if has_changed && let Some(obstacle) = Obstacle::of(cluster, false) {
            self.record_obstacle(event, cluster, obstacle);
        }
    }

    /// Records an event during an outage, or just after one.
    fn record_recovery(&mut self, event: &Event, cluster: &Cluster, mut has_changed: bool) {
        let mut has_committed = false;
        for (server, note) in event.notes() {
            match *note {
                Note::Appended { index, term } => self.record_entry(cluster, server, term, index),
                Note::Matched { .. } => has_changed = true,
                Note::Committed { index, .. } => {
                    has_committed = true;
                    // Faults that take turns can let a write through, although no majority is in reach at any one time.
                    if self.includes_write(cluster, server, index) {
                        self.close(event.at);
                    }
                }
                _ => {}
            }
        }
        self.resumes_until.take_if(|_| has_committed);
        if !has_changed && !has_committed {
            return;
        }
        match Obstacle::of(cluster, self.open.is_some()) {
            Some(obstacle) => self.record_obstacle(event, cluster, obstacle),
            None if self.close(event.at) && !has_committed => {
                let latency = cluster.settings.link.latency.0;
                self.resumes_until = Some(event.at + latency + latency);
            }
            None => {}
        }
    }

    fn record_entry(&mut self, cluster: &Cluster, leader: ServerId, term: Term, index: Index) {
        let entry = cluster.machines.get(&leader).and_then(|machine| machine.log().get(index));
        // An entry that is already compacted was committed in this event.
        let is_write = entry.is_none_or(|entry| matches!(entry.payload, Payload::Command(_)));
        if is_write && self.writes.iter().all(|(known, _)| *known != term) {
            self.writes.push((term, index));
        }
    }

    /// Returns whether a server's log up to `index` has a write that was appended during the latest outage.
    fn includes_write(&self, cluster: &Cluster, server: ServerId, index: Index) -> bool {
        let Some(machine) = cluster.machines.get(&server) else { return false };
        let has_term = |index: Index, term: Term| machine.log().term(index) == Some(term);
        self.writes
            .iter()
            .any(|&(term, first)| first <= index && (has_term(first, term) || has_term(index, term)))
    }

    /// Begins or continues an outage.
    fn record_obstacle(&mut self, event: &Event, cluster: &Cluster, obstacle: Obstacle) {
        let hosts = cluster.machines.values().flat_map(|machine| &machine.host);
        let term = hosts.map(|host| host.server.current_term).max().unwrap_or_default();
        let obstacle = match (self.open, obstacle) {
            // The election that a handover orders belongs to the handover.
            (Some((_, Obstacle::Handover)), Obstacle::NoLeader) if term.0 == self.handover_term.0 + 1 => {
                Obstacle::Handover
            }
            (Some((_, Obstacle::Handover)), _) => obstacle,
            _ => {
                self.handover_term = term;
                obstacle
            }
        };
        let outage = self.find_open(event.at).or_else(|| self.resume(event.at, obstacle));
        let outage = outage.unwrap_or_else(|| {
            self.writes.clear();
            let time = TimeRange { from: event.at, to: event.at };
            Outage { time, is_open: true, onset: Onset::of(event), parts: Default::default() }
        });
        self.open = Some((outage, obstacle));
    }

    /// Takes the latest outage from the closed ones, if it has ended too recently for a write to be saved.
    fn resume(&mut self, now: Time, obstacle: Obstacle) -> Option<Outage> {
        self.resumes_until.take()?;
        let outage = *self.closed.last()?;
        self.closed.truncate(self.closed.len() - 1);
        Some(Outage { is_open: true, ..outage.extended(now, obstacle) })
    }

    /// Ends the open outage. Returns `false` if there is none, or if it has lasted no time.
    fn close(&mut self, now: Time) -> bool {
        let outage = self.find_open(now).filter(|outage| outage.time.from < now);
        self.open = None;
        self.closed.extend(outage.map(|outage| Outage { is_open: false, ..outage }));
        outage.is_some()
    }
}
