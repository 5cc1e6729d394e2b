//! A summary of the whole run for the timeline: terms and roles, cut links, turning points and traffic.
//!
//! It grows as the run advances and is kept when seeking back. Changing the past truncates it. An hour takes a few
//! megabytes.

pub mod cuts;
pub mod lanes;
pub mod turns;

use std::collections::BTreeMap;

use crate::raft::{ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::statement::{ClientId, Refused, Statement};
use cuts::Cut;
use lanes::Lane;
pub use turns::{Category, Kind, TurningPoint};

/// A summary of a run up to the farthest moment reached.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    /// Each server's terms and roles over time.
    pub lanes: BTreeMap<ServerId, Lane>,
    /// When links were cut, and healed.
    pub cuts: Vec<Cut>,
    /// The times at which each client retried.
    pub retries: BTreeMap<ClientId, Vec<Time>>,
    /// The turning points, oldest first.
    pub turns: Vec<TurningPoint>,
    /// Traffic for each tenth of a second, by its index.
    pub busy: BTreeMap<u64, Traffic>,
    /// The first recorded statement that was refused on replay, which means that the recording was altered.
    pub refused: Option<(Time, Statement, Refused)>,
    /// The latest event included.
    last_event: EventId,
    /// The farthest time reached.
    until: Time,
}

/// The traffic in a tenth of a second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Number of messages sent.
    pub sent: u32,
    /// Number of messages lost.
    pub lost: u32,
}

/// A tenth of a second, in microseconds.
pub(crate) const TENTH: u64 = 100_000;

impl Timeline {
    /// Starts a summary from the initial cluster.
    pub fn new(cluster: &Cluster) -> Timeline {
        let mut timeline = Timeline::default();
        for (id, machine) in &cluster.machines {
            timeline.lanes.insert(*id, Lane::of(machine));
        }
        timeline
    }

    /// Reserves space for an hour of turning points, to avoid copying the list as it grows. Unused capacity costs no
    /// physical memory.
    pub(super) fn reserve_for_an_hour(&mut self) {
        self.turns.reserve(1 << 17);
    }

    /// Extends the summary to this time, if it is later.
    pub(super) fn extend_to(&mut self, now: Time) {
        self.until = self.until.max(now);
    }

    /// Returns the farthest moment that is known.
    pub fn until(&self) -> Time {
        self.until
    }

    /// Adds an event unless it is already included. `broke` says whether it violated an invariant.
    pub(super) fn record(&mut self, event: &Event, after: &Cluster, broke: bool) {
        if event.id <= self.last_event {
            return;
        }
        self.last_event = event.id;
        self.extend_to(event.at);
        self.turns.extend(turns::of(event, broke));
        if let Trigger::Act(statement) = &event.trigger {
            // A partition is also over once its links have been healed one by one.
            let is_healed = matches!(**statement, Statement::Heal(_)) && !after.network.any_cut();
            let statement = if is_healed { &Statement::Heal(None) } else { &**statement };
            cuts::record_statement(&mut self.cuts, statement, event.at);
        }
        event.news.iter().for_each(|news| self.record_detail(event, after, news));
    }

    fn record_detail(&mut self, event: &Event, after: &Cluster, news: &EventDetail) {
        match news {
            EventDetail::Sent(_) => self.traffic_at(event.at).sent += 1,
            EventDetail::Lost(..) => self.traffic_at(event.at).lost += 1,
            EventDetail::Asked { client, attempt, .. } if *attempt > 1 => {
                self.retries.entry(*client).or_default().push(event.at);
            }
            EventDetail::Server(id, note) => self.lane(*id).record_note(event, note),
            EventDetail::Crashed { server, .. } => self.lane(*server).record_crash(event),
            EventDetail::Started { server } => {
                let term = after.machines.get(server).map(|machine| machine.disk.durable.current_term);
                self.lane(*server).record_start(event, term.unwrap_or_default());
            }
            EventDetail::Stalled { server, paused } => self.lane(*server).set_paused(event, *paused),
            _ => {}
        }
    }

    fn traffic_at(&mut self, at: Time) -> &mut Traffic {
        self.busy.entry(at.0 / TENTH).or_default()
    }

    fn lane(&mut self, id: ServerId) -> &mut Lane {
        self.lanes.entry(id).or_default()
    }

    /// Removes everything after the event `last` and the time `now`.
    pub(super) fn truncate_after(&mut self, last: EventId, now: Time) {
        self.until = self.until.min(now);
        self.refused = self.refused.take().filter(|(at, ..)| *at <= now);
        if last >= self.last_event {
            return;
        }
        self.last_event = last;
        self.lanes.values_mut().for_each(|lane| lane.truncate_after(last));
        self.lanes.retain(|_, lane| !lane.spans.is_empty());
        self.retries.values_mut().for_each(|retries| retries.retain(|at| *at <= now));
        self.cuts.retain(|cut| cut.from <= now);
        for cut in &mut self.cuts {
            cut.to = cut.to.filter(|to| *to <= now);
        }
        self.turns.truncate(self.turns.partition_point(|turn| turn.event <= last));
        self.busy.retain(|tenth, _| *tenth <= now.0 / TENTH);
    }

    /// Shifts the ids of all events after this one.
    pub(super) fn renumber_after(&mut self, event: EventId, by: i64) {
        let renumber = |id: &mut EventId| {
            if *id > event {
                id.0 = id.0.saturating_add_signed(by);
            }
        };
        for lane in self.lanes.values_mut() {
            lane.spans.iter_mut().for_each(|span| renumber(&mut span.event));
            lane.crowns.iter_mut().for_each(|(won, _)| renumber(won));
        }
        self.turns.iter_mut().for_each(|turn| renumber(&mut turn.event));
        renumber(&mut self.last_event);
    }

    /// Returns the latest event that is known.
    pub fn last(&self) -> EventId {
        self.last_event
    }

    /// Returns the event in which a server first entered this term.
    pub fn first_event_of_term(&self, term: Term) -> Option<EventId> {
        let spans = self.lanes.values().flat_map(|lane| &lane.spans);
        spans.filter(|span| span.term == Some(term)).map(|span| span.event).min()
    }

    /// Returns the turning points before this event, the nearest first.
    pub fn turns_before(&self, event: EventId) -> impl Iterator<Item = &TurningPoint> {
        self.turns[..self.turns.partition_point(|turn| turn.event < event)].iter().rev()
    }

    /// Returns the turning points after this event, the nearest first.
    pub fn turns_after(&self, event: EventId) -> impl Iterator<Item = &TurningPoint> {
        self.turns[self.turns.partition_point(|turn| turn.event <= event)..].iter()
    }
}
