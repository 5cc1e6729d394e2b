//! Records what the clients saw: each request's time and outcome, the turns that loads missed, and the times without a saved
//! write. Beside them are the faults and the leaders that explain it.
//!
//! The page's chart, comparisons and the command line all take their numbers from here. A request belongs to the moment at
//! which it was entered, and its time includes any wait for its turn.

mod faults;
mod gaps;
mod obstacle;
mod queries;
mod request;
mod spans;
mod tree;

use std::sync::Arc;

pub use faults::{Fault, FaultKind};
pub use obstacle::Obstacle;
pub use queries::Summary;
pub use request::{Ending, Flaw, Request};
pub use spans::{Span, TimeRange};
pub use tree::Cell;

use self::faults::Delays;
use self::gaps::Gaps;
use self::spans::Spans;
use self::tree::RequestTree;
use super::{Availability, is_intervention};
use crate::check::{CheckedCluster, Finding, Violation};
use crate::facts;
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::log::Payload;
use crate::raft::rules::Rules;
use crate::raft::{Micros, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::load::Kind;
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Statement};

/// What the clients of a run have seen so far.
///
/// It grows with each event, and clones share nearly all their memory, so that every keyframe can have one. It names no
/// event by its number, because a new caption changes those numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientRecord {
    until: Time,
    /// The number of events so far, without captions.
    events: u64,
    ended: RequestTree,
    /// One for each client that waits.
    open: Vec<OpenRequest>,
    /// When the requests were entered that still wait in the page.
    unsent: Vec<Time>,
    /// The times of the turns that loads have skipped.
    missed: ChunkedVec<Time>,
    gaps: Gaps,
    obstacles: Spans<Obstacle>,
    /// Whether the cluster has ever been able to save a write.
    is_ready: bool,
    leaders: Spans<Leadership>,
    faults: Spans<Arc<[Fault]>>,
    actions: Spans<Arc<Statement>>,
    delays_at_start: Delays,
    /// The longest time that a request needs in a healthy cluster with the present delays.
    usual_time: Micros,
    /// The rules that have been on all the time.
    rules: Rules,
}

/// A server's leadership of a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leadership {
    pub server: ServerId,
    pub term: Term,
    pub has_majority: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct OpenRequest {
    client: ClientId,
    request: Request,
    /// When the requests were entered that wait behind it at its client.
    queued: ChunkedVec<Time>,
    /// Since when its client has wanted a write saved; `None` if it doesn't.
    wants_write_since: Option<Time>,
}

impl ClientRecord {
    /// Returns the time up to which the record is complete.
    pub fn until(&self) -> Time {
        self.until
    }

    /// Returns the rules that have been on all the time.
    pub fn rules(&self) -> Rules {
        self.rules
    }

    /// Returns whether this record has more of the same run than another.
    pub(crate) fn is_ahead_of(&self, other: &ClientRecord) -> bool {
        self.events > other.events
    }

    /// Extends the record to a time up to which nothing happens.
    pub fn advance_to(&mut self, now: Time) {
        self.until = self.until.max(now);
    }

    /// Adds a command that waits in the page's queue. It is ignored unless it is a request, and was entered by now.
    pub fn add_unsent(&mut self, statement: &Statement, entered_at: Time) {
        if let Statement::Ask { operation, .. } = statement
            && entered_at <= self.until
        {
            self.unsent.push(entered_at);
            if !operation.command.reads_only() {
                self.gaps.open(entered_at);
            }
        }
    }

    /// Records an event. `has_changed` says whether it may have changed the leader, the members or the faults.
    pub(super) fn record_event(&mut self, event: &Event, checked: &CheckedCluster, has_changed: bool) {
        let cluster = &checked.cluster;
        let statement = if let Trigger::Act(statement) = &event.trigger { Some(statement) } else { None };
        if statement.is_some_and(|statement| matches!(**statement, Statement::Note(_))) {
            return self.advance_to(event.at);
        }
        let is_first = self.events == 0;
        self.events += 1;
        self.until = event.at;
        if is_first || event.at == Time(0) {
            self.delays_at_start = Delays::common(cluster);
            self.usual_time = self.usual_time.max(self.delays_at_start.usual_time());
            self.rules = cluster.rules;
        }
        // A faulty disk can crash its server, or begin to block it, in any event.
        let has_disk_fault = || cluster.machines.values().any(|machine| machine.disk.fault.is_some());
        let has_crash = || event.news.iter().any(|news| matches!(news, EventDetail::Crashed { .. }));
        let has_faults = self.faults.current().is_some() || cluster.is_replay();
        // A crashed server is no fault any more once its removal is saved.
        let applies_change = |news: &EventDetail| {
            matches!(news, EventDetail::Applied { payload: Payload::Configuration(_), .. })
        };
        let has_changed = is_first || has_changed || has_faults && event.news.iter().any(applies_change);
        if is_intervention(event) || has_changed && (has_faults || has_crash()) {
            self.update_faults(cluster, statement);
        }
        let mut is_relevant = has_changed || has_faults && has_disk_fault();
        if is_relevant {
            self.update_leader(cluster);
        }
        for news in &event.news {
            is_relevant |= self.record_detail(news, cluster);
        }
        if let Trigger::Load(client) = event.trigger
            && event.news.is_empty()
        {
            self.record_missed_turn(client, cluster);
            is_relevant = true;
        } else if let Some(Statement::Ask { client, .. }) = statement.map(Arc::as_ref) {
            self.update_open(*client, cluster);
        }
        if checked.witness.violations().last().is_some_and(|violation| violation.event == event.id) {
            self.record_violations(event, checked);
        }
        if is_relevant {
            self.update_gap();
        }
    }

    /// Records one effect of an event. Returns whether it may begin or end a time without a saved write.
    fn record_detail(&mut self, news: &EventDetail, cluster: &Cluster) -> bool {
        match *news {
            EventDetail::Asked { client, .. } => self.update_open(client, cluster),
            EventDetail::Closed { client, sequence, .. } => self.record_end(client, sequence, cluster),
            _ => return false,
        }
        true
    }

    /// Copies a client's open call and its queue.
    fn update_open(&mut self, id: ClientId, cluster: &Cluster) {
        let Some(client) = cluster.clients.get(&id) else { return };
        let Some(call) = &client.open else { return };
        let request = Request::of(id, call, self.until);
        let queued = client.waiting_since.clone();
        match self.open.iter_mut().find(|open| open.request.call == request.call) {
            Some(open) => {
                open.request.server = request.server;
                open.queued = queued;
            }
            None => {
                let wants_write_since = (!call.operation.command.reads_only()).then_some(call.entered_at);
                self.open.push(OpenRequest { client: id, request, queued, wants_write_since });
            }
        }
    }

    fn record_end(&mut self, client: ClientId, sequence: u64, cluster: &Cluster) {
        let position = self.open.iter().position(|open| open.request.call == Some((client, sequence)));
        let missed_turns = position.map_or(0, |position| self.open.remove(position).request.missed_turns);
        // A real client may skip numbers, and then `Client::call` would search all its calls.
        let Some(call) = cluster.clients.get(&client).and_then(|it| it.closed.last()) else { return };
        let request = Request::of(client, call, self.until);
        if request.ending == Ending::Answered && !call.operation.command.reads_only() {
            self.gaps.close(self.until, true, self.usual_time);
        }
        self.ended.insert(Request { missed_turns, is_routine: self.is_routine(request.took), ..request });
    }

    fn is_routine(&self, took: Micros) -> bool {
        let is_slowed = |faults: &Arc<[Fault]>| faults.iter().any(|fault| fault.kind.is_slowness());
        took <= self.usual_time && !self.faults.current().is_some_and(is_slowed)
    }

    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn record_missed_turn(&mut self, client: ClientId, cluster: &Cluster) {
        self.missed.push(self.until);
        let Some(open) = self.open.iter_mut().find(|open| open.client == client) else { return };
        open.request.missed_turns = open.request.missed_turns.saturating_add(1);
        let writes = |(kind, _): &(Kind, u32)| !matches!(kind, Kind::Get | Kind::Hget | Kind::Shas);
        if cluster.loads.get(&client).is_some_and(|generator| generator.load.mix.iter().any(writes)) {
            open.wants_write_since.get_or_insert(self.until);
        }
    }

    /// Marks the requests that the checker has just found to be wrongly answered or refused.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn record_violations(&mut self, event: &Event, checked: &CheckedCluster) {
        let ended_now = event.news.iter().find_map(|news| match news {
            EventDetail::Closed { client, sequence, .. } => Some((*client, *sequence)),
            _ => None,
        });
        let is_new = |violation: &&Violation| violation.event == event.id;
        for violation in checked.witness.violations().iter().rev().take_while(is_new) {
            let blamed = match violation.finding {
                Finding::AppliedRefused { client, sequence, .. } => Some((client, sequence)),
                Finding::NotLinearizable(_) | Finding::WrongRevision(_) => ended_now,
                _ => None,
            };
            let Some((client, sequence)) = blamed else { continue };
            let Some(call) = checked.cluster.clients.get(&client).and_then(|it| it.call(sequence)) else {
                continue;
            };
            let request = Request::of(client, call, self.until);
            // "Old" says more than "wrong", and a client that was told nothing wasn't told anything untrue.
            if request.flaw != Some(Flaw::Old) && matches!(request.ending, Ending::Answered | Ending::Refused)
            {
                self.ended.mark_as_wrong(&request);
            }
        }
    }

    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn update_faults(&mut self, cluster: &Cluster, statement: Option<&Arc<Statement>>) {
        let before = self.faults.current().map_or(&[][..], |faults| faults);
        let leader = self.leaders.current().map(|leader| leader.server);
        let mut faults = Vec::new();
        for kind in faults::list(cluster, self.delays_at_start) {
            faults.push(
                before.iter().find(|fault| fault.kind == kind).cloned().unwrap_or(Fault { kind, leader }),
            );
        }
        self.faults.set(self.until, (!faults.is_empty()).then(|| faults.into()));
        self.usual_time = Delays::typical(cluster).usual_time();
        cluster.rules.broken().for_each(|rule| self.rules.break_rule(rule));
        if let Some(statement) = statement.filter(|statement| self.is_ready && is_disturbance(statement)) {
            let time = TimeRange { from: self.until, to: self.until };
            self.actions.closed.push(Span { time, what: statement.clone() });
        }
    }

    fn update_leader(&mut self, cluster: &Cluster) {
        let leader =
            cluster.leader().and_then(|id| facts::running_server(cluster, id)).map(|server| Leadership {
                server: server.id,
                term: server.current_term,
                has_majority: Availability::of(cluster) == Availability::Available,
            });
        self.leaders.set(self.until, leader);
        let obstacle = Obstacle::of(cluster);
        self.is_ready |= obstacle.is_none();
        // Until the first event, the cluster was as it is now, or else it had no leader.
        let since = if self.events == 1 && !self.is_ready { Time(0) } else { self.until };
        self.obstacles.set(since, obstacle);
    }

    fn update_gap(&mut self) {
        let is_impossible = self.is_ready && self.obstacles.current().is_some();
        let wanted_since = self.open.iter().filter_map(|open| open.wants_write_since).min();
        match wanted_since.or(is_impossible.then_some(self.until)) {
            Some(since) => self.gaps.open(since),
            None => self.gaps.close(self.until, false, self.usual_time),
        }
    }
}

/// Returns whether a statement can disturb or help the clients without leaving a fault that the cluster's state shows.
fn is_disturbance(statement: &Statement) -> bool {
    use Statement::{Add, ClockJump, Demote, Promote, Reconfigure, Remove, Transfer, Wipe};
    matches!(
        statement,
        Transfer { .. }
            | Add { .. }
            | Promote { .. }
            | Demote { .. }
            | Remove { .. }
            | Reconfigure { .. }
            | Wipe(_)
            | ClockJump { .. }
    ) || matches!(statement, Statement::Timeout(crate::sim::statement::Party::Server(_)))
        || matches!(statement, Statement::Set(settings) if settings.iter().any(is_about_elections))
}

fn is_about_elections(setting: &Setting) -> bool {
    use Setting::{Checkquorum, ElectionTimeout, Heartbeat, Prevote, Stickiness};
    matches!(setting, Checkquorum(_) | ElectionTimeout(..) | Heartbeat(_) | Prevote(_) | Stickiness(_))
}

#[cfg(test)]
mod tests;
