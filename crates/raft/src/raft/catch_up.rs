//! Changes of voters in progress: catching new servers up, and ending changes that can't finish (D 4.2.1).
//!
//! A configuration whose majority is down can't be left again. So a majority of its voters must have answered
//! recently before its entry is written. A change that still takes too long is given up, or taken back if it is
//! already in the log. The waiting and the taking back are ours, not the dissertation's (`docs/differences.md`), and
//! [`Changes::Book`] switches both off.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::configuration::Configuration;
use super::log::Payload;
use super::membership::{Change, wanted_learners};
use super::note::{GivenUp, Note};
use super::observation::Check;
use super::options::{Changes, Membership};
use super::progress::Leader;
use super::quorum::majority;
use super::server::{Role, Server};
use super::step_context::StepContext;
use super::{Index, Micros, ServerId, Term, Time};

/// A change of voters that isn't in the log yet. It waits for new servers to catch up and for a majority of the new
/// voters to answer.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CatchUp {
    /// The servers that must catch up.
    pub servers: BTreeSet<ServerId>,
    /// The new voters.
    pub voters: BTreeSet<ServerId>,
    /// Which round it is, from 1.
    pub round: u32,
    /// The index that ends the round: the leader's last index when it began.
    pub target: Index,
    /// When the round began.
    pub(super) began: Time,
    /// Whether the servers have caught up: a round took less than the minimum election timeout.
    ready: bool,
    /// The new learners.
    learners: BTreeSet<ServerId>,
    /// The `membership` setting when the change began.
    membership: Membership,
    /// When the change was asked for.
    pub(super) asked_at: Time,
}

impl CatchUp {
    /// Whether the new servers have caught up.
    pub fn is_ready(&self) -> bool {
        self.ready
    }
}

/// A new server that needs more rounds than this is too slow.
const MAX_ROUNDS: u32 = 10;
/// How long a change may go without progress before the leader gives up, in maximum election timeouts.
const MAX_IDLE_TIMEOUTS: u64 = 10;
/// How long a change may take in total, in maximum election timeouts.
const MAX_TIMEOUTS: u64 = 100;

// The next step.
impl Server {
    /// Takes the next step of a change, if possible. It waits during a transfer, because the target would lack the
    /// entry.
    pub(super) fn continue_change(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let joint = self.configuration().is_joint();
        if leader.catch_up.is_none() && !joint || self.takes_nothing_new(leader) {
            return;
        }
        if !joint {
            self.catch_up_round(context);
        } else if self.configuration_index() <= self.commit_index
            && self.majority_answers(&self.configuration().voters, context.now)
        {
            self.leave_joint_configuration(context);
        }
    }

    /// Appends the new configuration once this leader has committed an entry of its own with both sets of voters.
    ///
    /// An earlier leader may have taken the change back. Until a majority of the old voters holds an entry of this
    /// term, they could still elect a server with that leader's log, without any of the new voters.
    fn leave_joint_configuration(&mut self, context: &mut StepContext) {
        if !self.awaits_own_commit() {
            let joint = self.configuration().clone();
            self.append_configuration(Configuration { outgoing: None, ..joint }, context);
        } else if self.log.last_term() != self.current_term {
            // With `noop=off` the change would otherwise wait for a client's write.
            self.append(Payload::Noop, context);
            self.replicate_to_all(context);
        }
    }

    /// Whether a majority of these voters has answered recently, so that they could commit new entries.
    fn majority_answers(&self, voters: &BTreeSet<ServerId>, now: Time) -> bool {
        let answering = voters.iter().filter(|id| self.is_taken_as_up(**id, now)).count();
        answering >= majority(voters.len()) || !self.catches_up_first()
    }

    /// Whether a change may rely on this server. The dissertation doesn't ask.
    fn is_taken_as_up(&self, id: ServerId, now: Time) -> bool {
        self.options.changes == Changes::Book || self.has_answered_recently(id, now)
    }

    /// Sends heartbeats if a change is only waiting to hear from voters. With timers off, nothing else would prompt
    /// them.
    pub(super) fn ask_for_answers(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let now = context.now;
        let waits = match &leader.catch_up {
            Some(catch_up) => {
                let caught_up = catch_up.servers.iter().all(|id| self.holds(*id, catch_up.target));
                let answer = catch_up.servers.iter().all(|id| self.is_taken_as_up(*id, now));
                caught_up && !(answer && self.majority_answers(&catch_up.voters, now))
            }
            None => {
                self.configuration().is_joint() && !self.majority_answers(&self.configuration().voters, now)
            }
        };
        if waits {
            self.send_round(0, context);
        }
    }
}

// Catching up (D 4.2.1).
impl Server {
    pub(super) fn begin_catch_up(
        &mut self,
        servers: BTreeSet<ServerId>,
        (voters, learners): (BTreeSet<ServerId>, BTreeSet<ServerId>),
        target: Index,
        context: &mut StepContext,
    ) {
        for server in servers.iter().filter(|id| !self.holds(**id, target)) {
            context.note(Note::CatchUpRound { server: *server, round: 1, target });
        }
        let (membership, now) = (self.options.membership, context.now);
        let ready = servers.is_empty();
        let catch_up = CatchUp {
            servers,
            voters,
            round: 1,
            target,
            began: now,
            ready,
            learners,
            membership,
            asked_at: now,
        };
        let Role::Leader(leader) = &mut self.role else { return };
        leader.catch_up = Some(catch_up);
        self.catch_up_round(context);
        self.ask_for_answers(context);
    }

    fn holds(&self, id: ServerId, index: Index) -> bool {
        self.progress(id).is_some_and(|p| p.match_index >= index)
    }

    /// A follower's matchIndex advanced.
    pub(super) fn follower_advanced(&mut self, context: &mut StepContext) {
        self.continue_change(context);
        self.order_transfer(context);
    }

    /// Ends the round if all new servers hold its target and answer. A round shorter than the shortest election
    /// timeout means that they have caught up; after ten longer ones the leader gives up.
    fn catch_up_round(&mut self, context: &mut StepContext) {
        let (last, shortest, now) = (self.log.last_index(), self.options.election_timeout.0, context.now);
        let Role::Leader(leader) = &self.role else { return };
        let Some(catch_up) = &leader.catch_up else { return };
        if catch_up.ready {
            return self.finish_catch_up(context);
        }
        let are_ready = catch_up
            .servers
            .iter()
            .all(|id| self.holds(*id, catch_up.target) && self.is_taken_as_up(*id, now));
        let lowest = catch_up.servers.iter().filter_map(|id| Some(self.progress(*id)?.match_index)).min();
        context.check(Check::LearnerIsCaughtUp, are_ready, [lowest.unwrap_or_default().0, catch_up.target.0]);
        if !are_ready {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(catch_up) = &mut leader.catch_up else { return };
        if now - catch_up.began < shortest {
            catch_up.ready = true;
            return self.finish_catch_up(context);
        }
        (catch_up.round, catch_up.target, catch_up.began) = (catch_up.round + 1, last, now);
        let (round, servers) = (catch_up.round, catch_up.servers.clone());
        if round > MAX_ROUNDS {
            return self.give_up_catch_up(context);
        }
        for server in servers {
            context.note(Note::CatchUpRound { server, round, target: last });
        }
    }

    /// Makes caught-up servers voters, once the change before is committed and a majority of the voters answers.
    fn finish_catch_up(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let Some(catch_up) = &leader.catch_up else { return };
        if self.is_changing(false)
            || self.takes_nothing_new(leader)
            || !self.majority_answers(&catch_up.voters, context.now)
        {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(catch_up) = leader.catch_up.take() else { return };
        for server in &catch_up.servers {
            context.note(Note::CaughtUp { server: *server });
        }
        self.change_to(catch_up.voters, catch_up.learners, catch_up.membership, context);
    }
}

// Giving a change up.
impl Server {
    /// Gives up a change that takes too long. One that is in the log already is taken back.
    pub(super) fn give_up_change(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let deadline = leader.catch_up.as_ref().map(|c| self.catch_up_deadline(leader, c));
        let is_late = deadline.is_some_and(|deadline| context.now >= deadline);
        if let Some(deadline) = deadline {
            context.check(Check::ChangeIsInTime, !is_late, [context.now.0, deadline.0]);
        }
        if is_late {
            self.give_up_catch_up(context);
        } else if leader
            .changed_at
            .is_some_and(|at| context.now >= at + self.max_election_timeouts(MAX_IDLE_TIMEOUTS))
        {
            self.take_back_change(context);
        }
    }

    fn catch_up_deadline(&self, leader: &Leader, catch_up: &CatchUp) -> Time {
        let advanced_at =
            |id: &ServerId| leader.progress.get(id).map_or(catch_up.asked_at, |p| p.advanced_at);
        let advanced = catch_up.servers.iter().map(advanced_at).fold(catch_up.asked_at, Time::max);
        // All must catch up, so the slowest server sets the deadline.
        let late = catch_up.servers.iter().filter(|id| !self.holds(**id, catch_up.target));
        let advanced = late.map(advanced_at).min().map_or(advanced, |late| late.max(catch_up.asked_at));
        let latest = catch_up.asked_at + self.max_election_timeouts(MAX_TIMEOUTS);
        latest.min(advanced + self.max_election_timeouts(MAX_IDLE_TIMEOUTS))
    }

    /// Returns `count` times the maximum election timeout.
    pub(super) fn max_election_timeouts(&self, count: u64) -> Micros {
        Micros(self.options.election_timeout.1.0.saturating_mul(count))
    }

    /// Gives up catching new servers up, and names the slow ones.
    fn give_up_catch_up(&mut self, context: &mut StepContext) {
        let Role::Leader(leader) = &self.role else { return };
        let Some(catch_up) = &leader.catch_up else { return };
        let ready = |id: &ServerId| {
            self.holds(*id, self.log.last_index()) && self.has_answered_recently(*id, context.now)
        };
        let slow: Vec<ServerId> = catch_up.servers.iter().filter(|id| !ready(id)).copied().collect();
        for server in slow {
            context.note(Note::CatchUpGivenUp { server });
        }
        self.end_catch_up(GivenUp::TooSlow, context);
    }

    /// Ends a change that is not in the log yet, and notes why.
    pub(super) fn end_catch_up(&mut self, why: GivenUp, context: &mut StepContext) {
        let Role::Leader(leader) = &mut self.role else { return };
        if let Some(catch_up) = leader.catch_up.take() {
            context.note(Note::ChangeGivenUp { voters: catch_up.voters, why });
        }
    }

    /// Takes a change back if too few of its voters answer to commit it.
    fn take_back_change(&mut self, context: &mut StepContext) {
        if let Some(previous) = self.previous_configuration()
            && !self.majority_answers(&self.configuration().voters, context.now)
        {
            context.check(Check::ChangeIsStuck, true, []);
            self.go_back_to(previous, context);
        }
    }

    /// Reverts a removal that can't be committed, just before the removed `candidate` deposes this leader. Later
    /// would be too late, because no new leader could be elected.
    pub(super) fn take_back_removal(&mut self, candidate: ServerId, term: Term, context: &mut StepContext) {
        let is_changing = matches!(&self.role, Role::Leader(leader) if leader.changed_at.is_some());
        if is_changing && term > self.current_term && !self.configuration().contains(candidate) {
            self.take_back_change(context);
        }
    }

    /// Returns the previous configuration if the latest one is this leader's own and unfinished, and may be taken
    /// back.
    ///
    /// Going back is safe then, because every majority of the latest configuration overlaps every majority of the
    /// previous one. Another leader's change may have gone further than this one knows.
    pub(super) fn previous_configuration(&self) -> Option<Configuration> {
        let Role::Leader(leader) = &self.role else { return None };
        if self.options.changes == Changes::Book {
            return None;
        }
        let index = self.configuration_index();
        let under_way = index > self.commit_index || self.configuration().is_joint();
        if !under_way || self.log.term(index) != Some(self.current_term) || self.takes_nothing_new(leader) {
            return None;
        }
        let (_, previous) = self.log.configuration_at(index.previous());
        (!previous.is_joint()).then(|| Configuration::clone(previous))
    }

    /// Returns the previous configuration if `change` asks to undo the change in progress.
    pub(super) fn configuration_to_revert_to(&self, change: &Change) -> Option<Configuration> {
        let previous = self.previous_configuration()?;
        let now = &self.configuration().voters;
        let mut wanted = now.clone();
        match change {
            Change::Add { learner: true, .. } => return None,
            Change::Add { server, learner: false } | Change::Promote(server) => drop(wanted.insert(*server)),
            Change::Demote(server) | Change::Remove(server) => drop(wanted.remove(server)),
            Change::Reconfigure(voters) => wanted.clone_from(voters),
        }
        let learners = wanted_learners(change, &previous, &previous.voters);
        (wanted != *now && wanted == previous.voters).then_some(Configuration { learners, ..previous })
    }

    pub(super) fn go_back_to(&mut self, previous: Configuration, context: &mut StepContext) {
        let voters = self.configuration().voters.clone();
        context.note(Note::ChangeGivenUp { voters, why: GivenUp::TakenBack });
        if let Role::Leader(leader) = &mut self.role {
            leader.changed_at = None;
        }
        self.append_configuration(previous, context);
    }

    /// Notes that learners stay learners: a new leader doesn't know whether they were to be promoted.
    pub(super) fn note_learners(&self, context: &mut StepContext) {
        let learners = &self.configuration().learners;
        if !learners.is_empty() {
            context.note(Note::LearnersStay { learners: learners.clone() });
        }
    }
}
