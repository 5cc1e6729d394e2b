//! Handing leadership over (D 3.10).
//!
//! The leader takes no new requests, brings the target's log up to its own, and tells the target to begin an
//! election at once. If that takes longer than an election timeout it gives up and goes on.

use serde::{Deserialize, Serialize};

use super::message::{Message, TimeoutNow};
use super::note::{ChangeRefusal, Note};
use super::observation::Check;
use super::progress::Leader;
use super::rules::Rule;
use super::server::{Role, Server};
use super::step_context::StepContext;
use super::{Index, ServerId, Time};

/// A handover in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transfer {
    /// The target.
    pub to: ServerId,
    /// When the leader gives up, on its own clock.
    pub deadline: Time,
    /// Whether TimeoutNow was sent to the target.
    pub ordered: bool,
}

impl Server {
    /// Starts a leadership transfer, replacing any in progress. If the target is the same, the deadline stays.
    pub(super) fn transfer(&mut self, to: ServerId, context: &mut StepContext) {
        let latest = context.now + self.options.election_timeout.1;
        let is_voter = self.configuration().is_voter(to);
        self.observe_leadership(&mut context.observer);
        let Role::Leader(leader) = &mut self.role else {
            context.note(Note::ChangeRefused { why: ChangeRefusal::NotLeader });
            return;
        };
        let is_target = is_voter && to != self.id;
        context.check(Check::TargetIsVoter, is_target, [to.0.into()]);
        if !is_target {
            context.note(Note::ChangeRefused { why: ChangeRefusal::NoTarget { server: to } });
            return;
        }
        let deadline = leader.transfer.filter(|t| t.to == to).map_or(latest, |t| t.deadline);
        leader.transfer = Some(Transfer { to, deadline, ordered: false });
        context.note(Note::TransferStarted { to });
        self.give_up_lease(context);
        self.order_transfer(context);
    }

    fn give_up_lease(&mut self, context: &mut StepContext) {
        let ends = matches!(&self.role, Role::Leader(leader) if self.has_no_lease(leader));
        let Role::Leader(leader) = &mut self.role else { return };
        if ends && leader.lease_until.take().is_some_and(|until| context.now < until) {
            context.note(Note::LeaseGivenUp);
        }
    }

    /// Whether a transfer rules out leases: it is in progress, or TimeoutNow was sent and the target may still win.
    pub(super) fn has_no_lease(&self, leader: &Leader) -> bool {
        let hands_over = leader.transfer.is_some() || leader.ordered_election;
        hands_over && self.rules.keep(Rule::TransferEndsLease)
    }

    /// Whether a transfer is under way. If so, nothing is appended, because the target would lack it.
    pub(super) fn takes_nothing_new(&self, leader: &Leader) -> bool {
        leader.transfer.is_some() && self.rules.keep(Rule::TransferStopsProposals)
    }

    /// Sends TimeoutNow once the target has all the leader's entries.
    pub(super) fn order_transfer(&mut self, context: &mut StepContext) {
        let (last, caught_up_first) = (self.log.last_index(), self.rules.keep(Rule::TransferWhenCaughtUp));
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(transfer) = leader.transfer.as_mut().filter(|t| !t.ordered) else { return };
        let to = transfer.to;
        let match_index = leader.progress.get(&to).map_or(Index(0), |p| p.match_index);
        let lags = match_index < last;
        context.check(Check::TargetIsCaughtUp, !lags, [match_index.0, last.0]);
        if lags && caught_up_first {
            context.note(Note::TransferWaits { to, match_index });
            return;
        }
        transfer.ordered = true;
        leader.ordered_election = true;
        context.note(Note::TransferOrdered { to });
        context.send(to, Message::TimeoutNow(TimeoutNow { term: self.current_term }));
    }

    /// Ends a transfer that takes longer than an election timeout. A change of membership that waited for it goes on.
    pub(super) fn give_up_transfer(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(transfer) = leader.transfer else { return };
        let is_late = context.now >= transfer.deadline;
        context.check(Check::TransferIsInTime, !is_late, [context.now.0, transfer.deadline.0]);
        if is_late {
            leader.transfer = None;
            context.note(Note::TransferGivenUp { to: transfer.to });
            self.configuration_committed(context);
        }
    }
}
