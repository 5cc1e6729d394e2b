//! Records what the clients saw: each request's time and outcome, and the turns that loads missed. Beside them are the
//! outages, the faults and the leaders that explain it.
//!
//! Two facts are kept apart. An [`Outage`] belongs to the cluster, and no client can cause or hide one. A *wait* belongs to a
//! request: how long it took, and [what for](WaitCause).
//!
//! The page's chart, comparisons and the command line all take their numbers from here. A request belongs to the moment at
//! which it was entered, and its time includes any wait for its turn.

mod faults;
mod obstacle;
mod outages;
mod queries;
mod request;
mod spans;
mod tree;
mod waits;

use std::sync::Arc;

pub use faults::{Fault, FaultKind};
pub use obstacle::{Obstacle, Onset};
pub use outages::Outage;
pub use queries::Summary;
pub use request::{Ending, Flaw, Request};
pub use spans::{Span, TimeRange};
pub use tree::Cell;
pub use waits::WaitCause;

use self::faults::Delays;
use self::outages::Outages;
use self::spans::Spans;
use self::tree::RequestTree;
use self::waits::OpenRequest;
use super::{Availability, is_intervention};
use crate::check::{CheckedCluster, Finding, Violation};
use crate::facts;
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::log::Payload;
use crate::raft::rules::Rules;
use crate::raft::{Micros, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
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
    outages: Outages,
    has_had_load_or_schedule: bool,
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

impl ClientRecord {
    /// Returns the time up to which the record is complete.
    pub fn until(&self) -> Time {
        self.until
    }

    /// Returns the rules that have been on all the time.
    pub fn rules(&self) -> Rules {
        self.rules
    }

    /// Returns whether the run has had a load, or a fault that comes and goes.
    pub fn has_had_load_or_schedule(&self) -> bool {
        self.has_had_load_or_schedule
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
        if matches!(statement, Statement::Ask { .. }) && entered_at <= self.until {
            self.unsent.push(entered_at);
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
        self.outages.record_event(event, cluster, has_changed);
        if has_changed {
            self.has_had_load_or_schedule |= !cluster.loads.is_empty() || cluster.schedule().is_some();
            self.update_leader(cluster);
        }
        let has_timed_out = matches!(event.trigger, Trigger::ClientTimer(_))
            || statement.is_some_and(|statement| matches!(**statement, Statement::Timeout(_)));
        for news in &event.news {
            self.record_detail(news, has_timed_out, cluster);
        }
        if has_changed {
            self.open.iter_mut().for_each(|open| open.update_cause(cluster));
        }
        if let Trigger::Load(client) = event.trigger
            && event.news.is_empty()
        {
            self.record_missed_turn(client);
        } else if let Some(Statement::Ask { client, .. }) = statement.map(Arc::as_ref) {
            self.update_open(*client, cluster);
        }
        if checked.witness.violations().last().is_some_and(|violation| violation.event == event.id) {
            self.record_violations(event, checked);
        }
    }

    /// Records one effect of an event, in which a client may have timed out.
    fn record_detail(&mut self, news: &EventDetail, has_timed_out: bool, cluster: &Cluster) {
        match *news {
            EventDetail::Asked { client, .. } => self.record_attempt(client, has_timed_out, cluster),
            EventDetail::Told { client, by, .. } => {
                let is_asked =
                    |open: &&mut OpenRequest| open.client == client && open.request.server == Some(by);
                self.open.iter_mut().filter(is_asked).for_each(|open| open.record_refusal(cluster));
            }
            EventDetail::Closed { client, sequence, .. } => {
                self.record_end(client, sequence, has_timed_out, cluster)
            }
            _ => {}
        }
    }

    /// Records that a client has sent its request, for the first time or again.
    fn record_attempt(&mut self, id: ClientId, has_timed_out: bool, cluster: &Cluster) {
        let Some(position) = self.update_open(id, cluster) else { return };
        let Some(call) = &cluster.clients[&id].open else { return };
        let open = &mut self.open[position];
        if call.attempts > 1 {
            open.end_attempt(call, has_timed_out, cluster, &self.outages);
        }
        open.update_cause(cluster);
    }

    /// Copies a client's open call and its queue. Returns their position in `open`; `None` if the client doesn't wait.
    fn update_open(&mut self, id: ClientId, cluster: &Cluster) -> Option<usize> {
        let client = cluster.clients.get(&id)?;
        let request = Request::of(id, client.open.as_ref()?, self.until);
        let position = self.open.iter().position(|open| open.request.call == request.call);
        let position = position.unwrap_or_else(|| {
            self.open.push(OpenRequest::new(id, request, &self.outages, self.until));
            self.open.len() - 1
        });
        self.open[position].request.server = request.server;
        self.open[position].queued = client.waiting_since.clone();
        Some(position)
    }

    fn record_end(&mut self, client: ClientId, sequence: u64, has_timed_out: bool, cluster: &Cluster) {
        let position = self.open.iter().position(|open| open.request.call == Some((client, sequence)));
        let open = position.map(|position| self.open.remove(position));
        // A real client may skip numbers, and then `Client::call` would search all its calls.
        let Some(call) = cluster.clients.get(&client).and_then(|it| it.closed.last()) else { return };
        let request = Request::of(client, call, self.until);
        let mut open = open.unwrap_or_else(|| OpenRequest::new(client, request, &self.outages, self.until));
        open.end_attempt(call, has_timed_out, cluster, &self.outages);
        let Request { took, ending, flaw, server, .. } = request;
        let is_routine = self.is_routine(took);
        self.ended.insert(Request { took, ending, flaw, server, is_routine, ..open.request });
    }

    fn is_routine(&self, took: Micros) -> bool {
        let is_slowed = |faults: &Arc<[Fault]>| faults.iter().any(|fault| fault.kind.is_slowness());
        took <= self.usual_time && !self.faults.current().is_some_and(is_slowed)
    }

    fn record_missed_turn(&mut self, client: ClientId) {
        self.missed.push(self.until);
        let Some(open) = self.open.iter_mut().find(|open| open.client == client) else { return };
        open.request.missed_turns = open.request.missed_turns.saturating_add(1);
    }

    /// Marks the requests that the checker has just found to be wrongly answered or refused.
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

    fn update_faults(&mut self, cluster: &Cluster, statement: Option<&Arc<Statement>>) {
        let before = self.faults.current().map_or(&[][..], |faults| faults);
        let leader = self.leaders.current().map(|leader| leader.server);
        let mut faults = Vec::new();
        for kind in faults::list(&cluster.with_total_loss_as_cuts(), self.delays_at_start) {
            faults.push(
                before.iter().find(|fault| fault.kind == kind).cloned().unwrap_or(Fault { kind, leader }),
            );
        }
        self.faults.set(self.until, (!faults.is_empty()).then(|| faults.into()));
        self.usual_time = Delays::typical(cluster).usual_time();
        cluster.rules.broken().for_each(|rule| self.rules.break_rule(rule));
        // What is done before the first leader only sets the run up.
        let has_had_leader = self.outages.first_leader_at().is_some();
        if let Some(statement) = statement
            && (statement.starts_schedule() || has_had_leader && is_disturbance(statement))
        {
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
