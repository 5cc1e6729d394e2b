//! Faults that come and go by themselves: flapping links, a rolling restart and random faults.
//!
//! Each of them only says which links should be cut and which servers should be down. The schedule then runs ordinary
//! statements, one event each, until the cluster is like that. It mends only what it has broken itself, so its faults can
//! overlap each other, and those that are made by hand.

mod flap;
pub(super) mod options;
mod random;
mod rolling;
pub(super) mod state;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::cluster::Cluster;
use super::event::{EventId, Trigger};
use super::rng::{RandomStream, StreamPurpose};
use super::statement::{Ends, Party, Refused, Statement};
use crate::raft::{ServerId, Time};
use state::Direction;

pub use options::{FaultKinds, RandomFaults, Rhythm, RollingRestart};
pub use state::Schedule;

impl Schedule {
    fn new(seed: u64) -> Schedule {
        Schedule {
            flaps: BTreeMap::new(),
            rolling: None,
            random: None,
            stream: RandomStream::new(seed, StreamPurpose::Faults),
            cut: BTreeSet::new(),
            crashed: BTreeSet::new(),
            due: None,
            cause: EventId(0),
            acted_at: None,
        }
    }

    /// Returns the statements that switch off all faults that are on.
    pub fn list_stops(&self) -> Vec<Statement> {
        let flaps = (!self.flaps.is_empty()).then_some(Statement::FlapOff(None));
        let rolling = self.rolling.is_some().then_some(Statement::RollingRestart(None));
        let random = self.random.is_some().then_some(Statement::RandomFaults(None));
        [flaps, rolling, random].into_iter().flatten().collect()
    }

    /// Returns whether the schedule has broken or mended anything at this time or later.
    pub fn has_acted_since(&self, time: Time) -> bool {
        self.acted_at >= Some(time)
    }

    /// Returns whether the schedule has cut any link that is still cut.
    pub fn has_cuts(&self) -> bool {
        !self.cut.is_empty()
    }

    /// Returns when the schedule acts next, which may be in the past; `None` if it has nothing to do, or waits for the cluster.
    pub(super) fn next_at(&self, cluster: &Cluster) -> Option<Time> {
        if self.due.is_some() {
            return Some(cluster.now);
        }
        let flaps = self.flaps.values().map(|flap| flap.until);
        let random = self.random.as_ref().map(|random| random.until);
        let rolling = self.rolling.as_ref().and_then(|rolling| rolling.next_at(cluster));
        flaps.chain(random).chain(rolling).min()
    }

    /// Moves one fault whose time has come to its next phase.
    fn advance(&mut self, cluster: &Cluster) {
        let mut handover = None;
        if let Some(random) = self.random.as_mut().filter(|random| random.until <= cluster.now) {
            self.cause = random.started_by;
            random.advance(cluster, &self.crashed, &mut self.stream);
        } else if let Some(cause) = self.advance_flaps(cluster.now) {
            self.cause = cause;
        } else if let Some(rolling) = &mut self.rolling {
            self.cause = rolling.started_by;
            handover = rolling.advance(cluster);
            self.rolling.take_if(|rolling| rolling.is_over());
        }
        self.due = handover.or_else(|| self.find_step(cluster));
    }

    /// Returns the next statement that brings the cluster closer to what the faults want; `None` if it is there.
    fn find_step(&self, cluster: &Cluster) -> Option<Statement> {
        let snapshot = || self.random.as_ref()?.to_compact.first().copied().map(Statement::Snapshot);
        self.find_server_step(cluster).or_else(|| self.find_link_step(cluster)).or_else(snapshot)
    }

    fn find_server_step(&self, cluster: &Cluster) -> Option<Statement> {
        let mut wanted = self.random.as_ref().map(|random| random.down.clone()).unwrap_or_default();
        wanted.extend(self.rolling.as_ref().and_then(|rolling| rolling.down));
        if let Some(id) = self.crashed.difference(&wanted).next() {
            return Some(Statement::Start(*id));
        }
        wanted.into_iter().find(|id| cluster.require_up(*id).is_ok()).map(Statement::Kill)
    }

    fn find_link_step(&self, cluster: &Cluster) -> Option<Statement> {
        let mut wanted = self.random.as_ref().map(|random| random.cut.clone()).unwrap_or_default();
        wanted.extend(self.flaps.iter().filter(|(_, flap)| flap.is_down).map(|(direction, _)| *direction));
        let present: BTreeSet<Direction> = cluster.network.cuts().collect();
        let to_heal = &self.cut - &wanted;
        let to_cut = &wanted - &present;
        // `heal` and `partition` replace all cuts, so they only serve where nothing else is cut.
        if !to_heal.is_empty() && to_heal == present && self.flaps.is_empty() {
            return Some(Statement::Heal(None));
        }
        if let Some(sides) = self.random.as_ref().and_then(|random| random.sides.as_ref())
            && present.is_empty()
            && to_cut == list_cuts_between(sides, cluster)
        {
            return Some(Statement::Partition(sides.clone()));
        }
        let heal = find_first_link(&to_heal).map(|ends| Statement::Heal(Some(ends)));
        heal.or_else(|| find_first_link(&to_cut).map(Statement::Cut))
    }

    /// Takes note of a statement that the schedule has run, or has tried in vain.
    fn record_step(&mut self, statement: &Statement, cluster: &Cluster) {
        match statement {
            Statement::Kill(id) => _ = self.crashed.insert(*id),
            Statement::Start(id) => _ = self.crashed.remove(id),
            Statement::Snapshot(id) => {
                self.random.iter_mut().for_each(|random| _ = random.to_compact.remove(id))
            }
            Statement::Cut(ends) => self.cut.extend(ends.directions()),
            Statement::Partition(_) => self.cut = cluster.network.cuts().collect(),
            _ => self.cut.retain(|(from, to)| cluster.network.is_cut(*from, *to)),
        }
    }

    /// Leaves to the user what a statement of theirs has broken or mended.
    fn yield_to(&mut self, statement: &Statement) {
        match *statement {
            Statement::Start(id) => {
                self.crashed.remove(&id);
                self.random.iter_mut().for_each(|random| _ = random.down.remove(&id));
                self.rolling.iter_mut().for_each(|rolling| _ = rolling.down.take_if(|down| *down == id));
            }
            Statement::Cut(ends) => self.cut.retain(|(from, to)| !ends.cover(*from, *to)),
            Statement::Partition(_) => {
                self.forget_cuts(&|it| matches!(it, (Party::Server(_), Party::Server(_))))
            }
            Statement::Heal(ends) => {
                self.forget_cuts(&|direction| is_among(ends, direction));
                self.flaps.retain(|direction, _| !is_among(ends, direction));
            }
            _ => {}
        }
    }

    fn forget_cuts(&mut self, is_meant: &dyn Fn(&Direction) -> bool) {
        self.cut.retain(|direction| !is_meant(direction));
        self.random.iter_mut().for_each(|random| random.cut.retain(|direction| !is_meant(direction)));
    }
}

/// Returns whether a direction belongs to a link. `None` stands for all links.
fn is_among(ends: Option<Ends>, (from, to): &Direction) -> bool {
    ends.is_none_or(|ends| ends.cover(*from, *to))
}

/// Returns the link of the first direction, in both directions if the set has both.
fn find_first_link(directions: &BTreeSet<Direction>) -> Option<Ends> {
    let &(from, to) = directions.first()?;
    Some(Ends { from, to, both: directions.contains(&(to, from)) })
}

/// Returns the directions that a `partition` into these sides cuts.
fn list_cuts_between(sides: &[Vec<ServerId>], cluster: &Cluster) -> BTreeSet<Direction> {
    let side_of = |id: &ServerId| sides.iter().position(|side| side.contains(id));
    let mut cuts = BTreeSet::new();
    for from in cluster.machines.keys() {
        let others = cluster.machines.keys().filter(|to| side_of(to) != side_of(from));
        cuts.extend(others.map(|to| (Party::from(*from), Party::from(*to))));
    }
    cuts
}

impl Cluster {
    /// Returns the faults that come and go; `None` if the run has never had any.
    pub fn schedule(&self) -> Option<&Schedule> {
        self.schedule.as_deref()
    }

    /// Returns whether any fault that comes and goes is on.
    pub fn has_scheduled_faults(&self) -> bool {
        self.schedule().is_some_and(|it| !it.flaps.is_empty() || it.rolling.is_some() || it.random.is_some())
    }

    /// Returns whether the next event is a step of the schedule, at the current time.
    pub fn is_schedule_due(&self) -> bool {
        !self.is_replay() && self.schedule().and_then(|it| it.next_at(self)).is_some_and(|at| at <= self.now)
    }

    /// Returns a copy in which the present faults last, and no others come.
    #[must_use]
    pub fn without_schedule(&self) -> Cluster {
        let mut copy = self.clone();
        copy.schedule = None;
        copy
    }

    /// Starts or stops a fault. `change` must leave the schedule as it is if it refuses.
    fn change_schedule(
        &mut self,
        change: &dyn Fn(&mut Schedule, &Cluster) -> Result<(), Refused>,
    ) -> Result<(), Refused> {
        let mut schedule = self.schedule().cloned().unwrap_or_else(|| Schedule::new(self.seed));
        change(&mut schedule, self)?;
        schedule.cause = self.current.id;
        self.schedule = Some(Arc::new(schedule));
        Ok(())
    }

    /// Brings the schedule up to date after a statement of the user.
    pub(super) fn reconcile_schedule(&mut self, statement: &Statement) {
        let Some(mut schedule) = self.schedule.take().map(Arc::unwrap_or_clone) else { return };
        schedule.yield_to(statement);
        schedule.due = schedule.find_step(self);
        self.schedule = Some(Arc::new(schedule));
    }

    /// Runs the schedule's next statement. If it has none, or that is refused, the event changes nothing.
    pub(super) fn run_schedule(&mut self) {
        let Some(mut schedule) = self.schedule.take().map(Arc::unwrap_or_clone) else { return };
        if schedule.due.is_none() {
            schedule.advance(self);
        }
        self.begin_event();
        let mut trigger = Trigger::Schedule;
        if let Some(statement) = schedule.due.take() {
            let result = self.perform(&statement);
            schedule.record_step(&statement, self);
            if result.is_ok() {
                trigger = Trigger::Act(Arc::new(statement));
                schedule.acted_at = Some(self.now);
            }
        }
        self.end_event(Some(schedule.cause), trigger);
        schedule.due = schedule.find_step(self);
        self.schedule = Some(Arc::new(schedule));
    }
}

impl Statement {
    /// Returns whether the statement starts a fault that comes and goes.
    pub fn starts_schedule(&self) -> bool {
        !self.list_scheduled_verbs().is_empty()
    }

    /// Returns the first words of the statements that this one makes the cluster run later.
    pub fn list_scheduled_verbs(&self) -> &'static [&'static str] {
        match self {
            Statement::Flap(..) => &["cut", "heal"],
            Statement::RollingRestart(Some(plan)) if plan.hands_over => &["kill", "start", "transfer"],
            Statement::RollingRestart(Some(_)) => &["kill", "start"],
            Statement::RandomFaults(Some(faults)) => match faults.kinds {
                FaultKinds::Crashes => &["kill", "start", "snapshot"],
                FaultKinds::Splits => &["partition", "cut", "heal", "snapshot"],
                FaultKinds::Both => &["kill", "start", "partition", "cut", "heal", "snapshot"],
            },
            _ => &[],
        }
    }
}
