//! Plays a repair on a copy of the cluster, and reports facts about the result.
//!
//! The copy first runs untouched until a leader lasts, exactly as the visitor's run would. Only then does it get a write, which
//! shows whether it can commit.

use crate::facts::prospects::{self, Doubt};
use crate::facts::{self, ClockState, DiskState, Reply, Timing, Trace, WriteState};
use crate::raft::{Micros, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::real::RealEvent;
use crate::sim::statement::{ClientId, Operation, Party, ReadMode, Statement};
use crate::store::Command;
use crate::story::commands::name_lost_briefly;
use crate::story::insight::{Fault, diagnose, explain_doubt};
use crate::story::scene::Scene;
use crate::story::writes::recent_writes;
use crate::why::{RootCause, stop_loss};
use crate::words::language::phrase;

/// The number of events after which a trial is given up.
const MAX_EVENTS: usize = 20_000;
/// How long a trial waits for a lasting leader, and then for its write, in longest election timeouts. It also leaves a client
/// the time to ask every server.
const MAX_TIMEOUTS: u64 = 10;

/// What became of the copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// This leader kept its term, and committed the write.
    Stays(ServerId),
    /// A new leader was elected, lasted, and committed the write.
    Elects,
    /// The write was committed, but no leader lasted.
    Unsteady,
    /// The write wasn't committed.
    Stalls,
    /// The trial reached its limit of events.
    Unknown,
}

/// A copy of a cluster after a repair.
pub(super) struct Trial<'a> {
    original: &'a Cluster,
    statements: &'a [Statement],
    /// The servers that are switched off as soon as their removal is committed.
    leaving: &'a [ServerId],
    copy: Cluster,
    /// The events since the repair.
    events: Vec<Event>,
    pub outcome: Outcome,
}

impl<'a> Trial<'a> {
    /// Plays a repair; `None` if one of its statements is refused.
    pub fn play(
        original: &'a Cluster,
        statements: &'a [Statement],
        leaving: &'a [ServerId],
    ) -> Option<Trial<'a>> {
        // A repair is judged by the present faults, and not by those that will come or go by themselves.
        let mut copy = original.without_schedule();
        if copy.is_replay() {
            copy.act(&RealEvent::Off.into()).ok()?;
        }
        copy.take_events();
        statements.iter().try_for_each(|statement| copy.act(statement)).ok()?;
        let longest = copy.settings.server.election_timeout.1;
        let earliest_end = copy.now + longest + longest;
        let mut trial =
            Trial { original, statements, leaving, copy, events: Vec::new(), outcome: Outcome::Unknown };
        let has_settled = trial.run_until(&|trial| {
            trial.copy.now >= earliest_end
                && facts::lasting_leader(&trial.copy)
                    .is_some_and(|(id, _)| facts::reaches_majority(&trial.copy, id))
                && trial.have_statements_worked()
        });
        let leader = find_leader(&trial.copy).filter(|_| has_settled);
        let has_committed = trial.commit_write(leader.map(|(id, _)| id))?;
        trial.outcome = match leader {
            _ if trial.events.len() >= MAX_EVENTS => Outcome::Unknown,
            _ if !has_committed => Outcome::Stalls,
            Some((id, _)) if leader == find_leader(original) => Outcome::Stays(id),
            Some(_) => Outcome::Elects,
            None => Outcome::Unsteady,
        };
        Some(trial)
    }

    /// Returns whether the repair has removed a fault, or the cluster now works in spite of it.
    pub(crate) fn has_removed(&self, fault: &Fault) -> bool {
        let copy = &self.copy;
        let works = matches!(self.outcome, Outcome::Stays(_) | Outcome::Elects);
        let is_removed = match fault {
            Fault::Disturber(id) => !facts::disturbs(copy, *id),
            Fault::Doubt(doubt) => Doubt::of(copy) != Some(*doubt),
            Fault::Root(RootCause::Cut) => works || !facts::has_cuts(copy),
            Fault::Root(RootCause::Down(ids) | RootCause::Paused(ids)) => {
                works || ids.iter().all(|id| copy.machines[id].is_running())
            }
            Fault::Root(RootCause::Disks(ids)) => {
                works || ids.iter().all(|id| DiskState::of(copy, &copy.machines[id]) == DiskState::Usual)
            }
            Fault::Root(RootCause::Clock(id)) => {
                ClockState::of(copy, &copy.machines[id]) == ClockState::Normal
            }
            Fault::Root(RootCause::Loss) => stop_loss(copy).is_empty(),
            Fault::Root(RootCause::ShortTimeout) => {
                Timing::of(copy).is_sound() && prospects::time_beyond_client_timeout(&copy.settings).is_none()
            }
            Fault::Root(RootCause::Rules(_)) => prospects::leader_without_own_entry(copy).is_none(),
            // These break a guarantee, which nothing repairs.
            Fault::Root(
                RootCause::LocalReads
                | RootCause::NoSessions
                | RootCause::ForgetfulDisk(_)
                | RootCause::HandMade,
            ) => false,
        };
        is_removed && self.have_statements_worked()
    }

    /// Returns whether the copy has committed its write.
    pub fn has_committed(&self) -> bool {
        matches!(self.outcome, Outcome::Stays(_) | Outcome::Elects | Outcome::Unsteady)
    }

    /// Names the latest write that waits in a log of the original, and is lost in the copy; `None` if there is none.
    pub(crate) fn find_lost_write(&self) -> Option<String> {
        for (client, call) in recent_writes(self.original) {
            let before = Trace::of(self.original, client, call);
            let is_waiting = before.state != WriteState::Saved && !before.copies().is_empty();
            let later = self.copy.clients.get(&client).and_then(|it| it.call(call.sequence));
            if is_waiting
                && later.is_some_and(|it| Trace::of(&self.copy, client, it).state == WriteState::Lost)
            {
                return Some(name_lost_briefly(&call.operation.command));
            }
        }
        None
    }

    /// Returns the cause of the problem that the copy still has; `None` if it has none.
    pub(crate) fn find_remaining_cause(&self) -> Option<String> {
        // The elections that have led to a lasting leader are over.
        let events =
            if matches!(self.outcome, Outcome::Stays(_) | Outcome::Elects) { &[] } else { &self.events[..] };
        let copy = &self.copy;
        let problem = diagnose(copy, &[], events).filter(|it| it.fault.is_some());
        let cause = problem.or_else(|| explain_doubt(copy, &Scene::of(copy))).map(|it| it.reason.cause);
        let waits_for_timer = self.outcome == Outcome::Stalls && !copy.settings.timers;
        cause.or_else(|| waits_for_timer.then(|| phrase!("settings.no_timers").to_string()))
    }

    /// Returns whether each server that was started still runs, and each client that was hurried has its answer.
    fn have_statements_worked(&self) -> bool {
        self.statements.iter().all(|statement| match statement {
            Statement::Start(id) => self.copy.machines[id].is_running(),
            Statement::Timeout(Party::Client(id)) => {
                let waiting = self.original.clients[id].open.as_ref();
                let call = waiting.and_then(|call| self.copy.clients[id].call(call.sequence));
                call.is_some_and(|call| matches!(Reply::of(call), Reply::Answered(..)))
            }
            _ => true,
        })
    }

    /// Lets a new client write, and returns whether the write is committed in time; `None` if no client can be added.
    fn commit_write(&mut self, leader: Option<ServerId>) -> Option<bool> {
        let is_free = |id: &ClientId| {
            !self.copy.clients.contains_key(id)
                && !self.copy.loads.contains_key(id)
                && self.copy.network.cuts().all(|(from, to)| ![from, to].contains(&Party::Client(*id)))
        };
        let client = (1..).map(ClientId).find(is_free)?;
        // A client that names its server never asks again, so its only request must not get lost.
        let at = leader.filter(|_| stop_loss(&self.copy).is_empty());
        let command = Command::Incr { key: b"trial".to_vec(), by: 1 };
        let operation = Operation { command, at, how: ReadMode::AsSet, revision: None };
        self.copy.act(&Statement::Ask { client, operation }).ok()?;
        let is_committed = self.run_until(&|Trial { copy, .. }| {
            copy.clients[&client]
                .latest()
                .is_some_and(|call| Trace::of(copy, client, call).state == WriteState::Saved)
        });
        // The visitor doesn't know this client, so no remaining problem may name it.
        self.copy.clients.remove(&client);
        Some(is_committed)
    }

    /// Runs until `is_done` is true. Returns `false` if the time or the events run out first.
    fn run_until(&mut self, is_done: &dyn Fn(&Trial) -> bool) -> bool {
        let settings = &self.copy.settings;
        let asking_all = self.copy.machines.len() as u64 * settings.client_timeout.0;
        let end = self.copy.now + Micros(MAX_TIMEOUTS * settings.server.election_timeout.1.0 + asking_all);
        while !is_done(self) {
            if self.events.len() >= MAX_EVENTS {
                return false;
            }
            if self.copy.next_at().is_none_or(|at| at > end) {
                self.copy.pass_to(end);
                return is_done(self);
            }
            self.copy.step();
            for id in self.leaving {
                if facts::is_removed(&self.copy, *id) && !facts::has_left(&self.copy, *id) {
                    self.copy.act(&Statement::Kill(*id)).ok();
                }
            }
            self.events.extend(self.copy.take_events());
        }
        true
    }
}

fn find_leader(cluster: &Cluster) -> Option<(ServerId, Term)> {
    facts::running_server(cluster, cluster.leader()?).map(|server| (server.id, server.current_term))
}
