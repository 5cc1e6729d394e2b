//! Changes of membership: one server at a time, or through a joint configuration (§6, D 4).
//!
//! A configuration is an entry of the log and in force from the moment it is there, committed or
//! not; if it is cut off, the one before it is in force again. New servers get the log as learners
//! first, in rounds, so that they do not hold up commitment once they count (D 4.2.1).

use std::collections::BTreeSet;
use std::sync::Arc;

pub use super::catch_up::CatchUp;
use serde::{Deserialize, Serialize};

use super::configuration::Configuration;
use super::log::Payload;
use super::note::{ChangeRefusal, GivenUp, Note, SteppedDown};
use super::observation::{Check, Observer};
use super::options::Membership;
use super::progress::Progress;
use super::rules::Rule;
use super::server::{Role, Server};
use super::step_context::StepContext;
use super::{Index, ServerId, Time};

/// A requested membership change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// Adds a server as a learner. Unless `learner` is set, it becomes a voter once it has caught up.
    Add { server: ServerId, learner: bool },
    /// A learner becomes a voter.
    Promote(ServerId),
    /// A voter becomes a learner.
    Demote(ServerId),
    /// A voter or learner leaves.
    Remove(ServerId),
    /// Replaces the set of voters.
    Reconfigure(BTreeSet<ServerId>),
}

// Beginning a change.
impl Server {
    /// Checks whether [`Input::Change`](super::Input::Change) would be accepted now. It changes nothing.
    ///
    /// # Errors
    /// The reason that the server would give in [`Note::ChangeRefused`].
    pub fn check_change(&self, change: &Change) -> Result<(), ChangeRefusal> {
        if self.configuration_to_revert_to(change).is_some() {
            return Ok(());
        }
        let nobody = &mut Observer::default();
        self.may_change(change, nobody)?;
        self.wanted_voters(change, self.configuration(), nobody).map(drop)
    }

    /// Begins a change of membership, or notes why not.
    pub(super) fn change(&mut self, change: Change, context: &mut StepContext) {
        if let Err(why) = self.try_change(change, context) {
            context.note(Note::ChangeRefused { why });
        }
    }

    fn try_change(&mut self, change: Change, context: &mut StepContext) -> Result<(), ChangeRefusal> {
        if let Some(previous) = self.configuration_to_revert_to(&change) {
            context.check(Check::UndoesChange, true, []);
            self.go_back_to(previous, context);
            return Ok(());
        }
        self.may_change(&change, &mut context.observer)?;
        let old = self.configuration().clone();
        let voters = self.wanted_voters(&change, &old, &mut context.observer)?;
        let learners = wanted_learners(&change, &old, &voters);
        self.end_catch_up(GivenUp::Replaced, context);
        if voters == old.voters {
            self.change_to(voters, learners, self.options.membership, context);
            return Ok(());
        }
        let new: BTreeSet<ServerId> = voters.difference(&old.voters).copied().collect();
        let new = if self.catches_up_first() { new } else { BTreeSet::new() };
        if new.iter().any(|id| !old.learners.contains(id)) {
            let learners = old.learners.union(&new).copied().collect();
            self.append_configuration(Configuration { learners, ..old }, context);
        }
        // A learner that is promoted already holds all committed entries.
        let promotes = matches!(change, Change::Promote(_));
        let target = if promotes { self.commit_index } else { self.log.last_index() };
        self.begin_catch_up(new, (voters, learners), target, context);
        Ok(())
    }

    fn may_change(&self, change: &Change, observer: &mut Observer) -> Result<(), ChangeRefusal> {
        self.observe_leadership(observer);
        let Role::Leader(leader) = &self.role else { return Err(ChangeRefusal::NotLeader) };
        observer.check(Check::NoTransfer, leader.transfer.is_none(), []);
        if self.takes_nothing_new(leader) {
            return Err(ChangeRefusal::Transferring);
        }
        let ends_catch_up = |c: &CatchUp| matches!(change, Change::Remove(id) if c.servers.contains(id));
        let is_changing = self.is_changing(leader.catch_up.as_ref().is_some_and(|c| !ends_catch_up(c)));
        observer.check(Check::NoChangeUnderWay, !is_changing, []);
        if is_changing {
            return Err(ChangeRefusal::ChangePending);
        }
        let term = self.log.term(self.commit_index).unwrap_or_default();
        observer.check(
            Check::MayChangeInTerm,
            !self.awaits_own_commit(),
            [self.commit_index.0, term.0, self.current_term.0],
        );
        if self.awaits_own_commit() {
            return Err(ChangeRefusal::NothingCommitted);
        }
        Ok(())
    }

    /// Whether the leader must still commit an entry of its own term before it appends a configuration.
    pub(super) fn awaits_own_commit(&self) -> bool {
        self.log.term(self.commit_index) != Some(self.current_term)
            && self.rules.keep(Rule::ChangeAfterOwnCommit)
    }

    /// Whether a change is in progress, which blocks new ones: the latest configuration is uncommitted or joint.
    /// `waits` is set if a change has begun but isn't in the log yet.
    pub(super) fn is_changing(&self, waits: bool) -> bool {
        let pending = self.configuration_index() > self.commit_index || self.configuration().is_joint();
        (pending || waits) && self.rules.keep(Rule::OneChangeAtATime)
    }

    fn wanted_voters(
        &self,
        change: &Change,
        old: &Configuration,
        observer: &mut Observer,
    ) -> Result<BTreeSet<ServerId>, ChangeRefusal> {
        let mut voters = old.voters.clone();
        let changes = match change {
            Change::Add { server, learner: true } => !old.contains(*server),
            Change::Add { server, learner: false } => voters.insert(*server),
            Change::Promote(server) => {
                self.may_promote(*server, old, observer)?;
                voters.insert(*server)
            }
            Change::Demote(server) => voters.remove(server),
            Change::Remove(server) => voters.remove(server) || old.learners.contains(server),
            Change::Reconfigure(wanted) => {
                voters.clone_from(wanted);
                *wanted != old.voters
            }
        };
        observer.check(Check::ChangesSomething, changes, []);
        if !changes {
            return Err(ChangeRefusal::NothingChanges);
        }
        observer.check(Check::LeavesAVoter, !voters.is_empty(), [voters.len() as u64]);
        if voters.is_empty() {
            return Err(ChangeRefusal::NoVoterLeft);
        }
        let changed = voters.symmetric_difference(&old.voters).count();
        let single = self.options.membership == Membership::Single;
        if single {
            observer.check(Check::ChangesOneVoter, changed <= 1, [changed as u64]);
        }
        if changed > 1 && single && self.rules.keep(Rule::OneServerAtATime) {
            return Err(ChangeRefusal::MoreThanOne);
        }
        Ok(voters)
    }

    /// Whether new servers must catch up before they vote (D 4.2.1).
    pub(super) fn catches_up_first(&self) -> bool {
        self.rules.keep(Rule::CatchUpFirst)
    }

    /// A learner may be promoted once it holds all that is committed.
    fn may_promote(
        &self,
        server: ServerId,
        old: &Configuration,
        observer: &mut Observer,
    ) -> Result<(), ChangeRefusal> {
        observer.check(Check::IsLearner, old.learners.contains(&server), [server.0.into()]);
        if old.voters.contains(&server) {
            return Err(ChangeRefusal::NothingChanges);
        }
        if !old.learners.contains(&server) {
            return Err(ChangeRefusal::NoTarget { server });
        }
        let matched = self.progress(server).map(|p| p.match_index);
        let holds = matched.is_some_and(|matched| matched >= self.commit_index);
        observer.check(Check::LearnerIsCaughtUp, holds, [matched.unwrap_or_default().0, self.commit_index.0]);
        if holds || !self.catches_up_first() { Ok(()) } else { Err(ChangeRefusal::NotCaughtUp { server }) }
    }

    /// Appends the entry that makes these the voters: at once, or through a joint configuration.
    pub(super) fn change_to(
        &mut self,
        voters: BTreeSet<ServerId>,
        learners: BTreeSet<ServerId>,
        membership: Membership,
        context: &mut StepContext,
    ) {
        let old = self.configuration();
        let joint = membership == Membership::Joint && voters != old.voters;
        let outgoing = joint.then(|| old.voters.clone());
        if let Role::Leader(leader) = &mut self.role {
            leader.changed_at = Some(context.now);
        }
        self.append_configuration(Configuration { voters, outgoing, learners }, context);
    }

    pub(super) fn append_configuration(&mut self, configuration: Configuration, context: &mut StepContext) {
        self.append(Payload::Configuration(Arc::new(configuration)), context);
        self.replicate_to_all(context);
    }
}

pub(super) fn wanted_learners(
    change: &Change,
    old: &Configuration,
    voters: &BTreeSet<ServerId>,
) -> BTreeSet<ServerId> {
    let mut learners = old.learners.clone();
    match change {
        Change::Add { server, learner: true } | Change::Demote(server) => drop(learners.insert(*server)),
        Change::Remove(server) => drop(learners.remove(server)),
        _ => {}
    }
    learners.difference(voters).copied().collect()
}

// A configuration in the log.
impl Server {
    /// If the entry at `index` is a configuration it is in force from now on.
    #[inline]
    pub(super) fn configuration_appended(&mut self, index: Index, context: &mut StepContext) {
        if let Some(Payload::Configuration(new)) = self.log.get(index).map(|e| &e.payload) {
            self.adopt_configuration(index, new.clone(), context);
        }
    }

    #[cold]
    fn adopt_configuration(
        &mut self,
        index: Index,
        configuration: Arc<Configuration>,
        context: &mut StepContext,
    ) {
        self.configuration = (index, configuration.clone());
        context.note(Note::Configured { index, configuration });
        self.refresh_progress(index, context);
    }

    /// Reverts to the latest configuration before `index`, after the entries from there on were deleted.
    pub(super) fn configuration_goes_back(&mut self, index: Index, context: &mut StepContext) {
        if self.configuration.0 < index || !self.rules.keep(Rule::ConfigurationGoesBack) {
            return;
        }
        let (index, configuration) = self.log.configuration_at(self.log.last_index());
        let configuration = configuration.clone();
        self.configuration = (index, configuration.clone());
        context.note(Note::ConfigurationBack { index, configuration });
        self.refresh_progress(self.log.last_index().next(), context);
    }

    /// Makes the leader track exactly the members of its configuration. New ones start at index `next`.
    pub(super) fn refresh_progress(&mut self, next: Index, context: &mut StepContext) {
        let members = self.configuration().members();
        let own = self.id;
        let Role::Leader(leader) = &mut self.role else { return };
        leader.progress.retain(|id, _| members.contains(id));
        for id in members.into_iter().filter(|id| *id != own) {
            leader.progress.entry(id).or_insert_with(|| Progress::new(next, context.now));
        }
        if leader.transfer.is_some_and(|t| !leader.progress.contains_key(&t.to)) {
            leader.transfer = None;
        }
    }

    /// Makes a leader forget what a follower has confirmed, because that follower has lost its disk. Otherwise it would
    /// ignore every refusal below the confirmed index.
    pub(crate) fn forget_progress(&mut self, id: ServerId, now: Time) {
        let next = self.log.last_index().next();
        if let Some(progress) = self.progress_mut(id) {
            *progress = Progress::new(next, now);
        }
    }

    /// Handles the commit of the latest configuration. A leader that is no longer a voter steps down; otherwise it
    /// continues any change in progress.
    pub(super) fn configuration_committed(&mut self, context: &mut StepContext) {
        if self.configuration_index() > self.commit_index || !self.is_leader() {
            return;
        }
        if !self.configuration().is_voter(self.id) && self.rules.keep(Rule::RemovedLeaderLeaves) {
            self.become_follower(None, SteppedDown::Removed, context);
            return;
        }
        let is_joint = self.configuration().is_joint();
        if let Role::Leader(leader) = &mut self.role {
            // A change that is done is never taken back, even if a later one takes long.
            leader.changed_at = leader.changed_at.filter(|_| is_joint);
        }
        self.continue_change(context);
        self.ask_for_answers(context);
    }
}
