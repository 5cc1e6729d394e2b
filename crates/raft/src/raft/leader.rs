//! A leader's timers and its quorum check (D 6.2).

use super::configuration::Configuration;
use super::note::SteppedDown;
use super::observation::{Check, NONE};
use super::progress::Leader;
use super::quorum::{Quorum, majority};
use super::rules::Rule;
use super::server::{Role, Server};
use super::step_context::StepContext;
use super::{ServerId, Time};

impl Server {
    /// Returns the earliest of a leader's timers.
    pub(super) fn leader_deadline(&self, leader: &Leader) -> Time {
        let transfer = leader.transfer.map(|t| t.deadline);
        let quorum = self.quorum_deadline(leader);
        [transfer, quorum].into_iter().flatten().fold(leader.heartbeat_deadline, Time::min)
    }

    /// Handles those of the leader's timers that are due.
    pub(super) fn on_leader_deadline(&mut self, context: &mut StepContext) {
        self.check_quorum(context);
        self.give_up_transfer(context);
        self.give_up_change(context);
        let Role::Leader(leader) = &self.role else { return };
        let is_due = context.now >= leader.heartbeat_deadline;
        context.check(Check::HeartbeatIsDue, is_due, []);
        if is_due {
            self.send_heartbeats(context);
        }
    }

    /// The heartbeat timer fires, whatever the time.
    pub(super) fn on_heartbeat_timeout(&mut self, context: &mut StepContext) {
        if let Role::Leader(leader) = &mut self.role {
            leader.heartbeat_deadline = context.now;
            self.on_leader_deadline(context);
        }
    }

    /// A leader that hears no majority for an election timeout steps down (D 6.2).
    pub(super) fn check_quorum(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let deadline = self.quorum_deadline(leader);
        let is_alone = deadline.is_some_and(|deadline| context.now >= deadline);
        if self.options.checkquorum {
            context.check(Check::HearsMajority, !is_alone, [context.now.0, deadline.map_or(NONE, |it| it.0)]);
        }
        if is_alone {
            // If an unfinished change cost the majority, stepping down would leave the cluster stuck, so revert the
            // change instead. A removed server gets no messages, so its silence doesn't mean that it is down.
            let may_answer = |id: &&ServerId| {
                self.has_answered_recently(**id, context.now) || self.progress(**id).is_none()
            };
            let may_decide =
                |c: &Configuration| c.voters.iter().filter(may_answer).count() >= majority(c.voters.len());
            match self.previous_configuration().filter(may_decide) {
                Some(previous) if leader.changed_at.is_some() => self.go_back_to(previous, context),
                _ => self.become_follower(None, SteppedDown::NoQuorum, context),
            }
        }
    }

    /// Returns when the quorum check will fail, or `None` if it is off.
    fn quorum_deadline(&self, leader: &Leader) -> Option<Time> {
        if !self.options.checkquorum || !self.rules.keep(Rule::CheckQuorum) {
            return None;
        }
        let heard = |id| if id == self.id { Time(u64::MAX) } else { self.heard_at(leader, id) };
        let heard = Quorum::new(self.configuration(), self.id, self.rules).reached(heard)?;
        let since = heard.max(leader.watches_since);
        Some(since + self.options.election_timeout.1).filter(|deadline| *deadline < Time(u64::MAX))
    }

    fn heard_at(&self, leader: &Leader, id: ServerId) -> Time {
        leader.progress.get(&id).map_or(leader.led_since, |p| p.heard_at)
    }

    /// Whether a server answered this leader within the shortest election timeout.
    pub(super) fn has_answered_recently(&self, id: ServerId, now: Time) -> bool {
        let shortest = self.options.election_timeout.0;
        id == self.id || self.progress(id).is_some_and(|p| p.has_answered && now < p.heard_at + shortest)
    }
}
