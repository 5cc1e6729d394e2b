//! A rolling restart: each server in turn is stopped and started, as for an upgrade.
//!
//! The servers go in the order of their names, whoever leads. A healthy cluster keeps the rhythm exactly. Otherwise the
//! restart waits, as a careful operator would, so that it never takes the majority away.

use std::collections::BTreeSet;

use super::state::{Phase, Rolling};
use super::{RollingRestart, Schedule};
use crate::raft::server::Server;
use crate::raft::{Index, Micros, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Refused, Statement};

/// How long a leader stays up after it was asked to hand over, so that it can send its clients to its successor.
const DRAIN_TIME: Micros = Micros::millis(1_000);

impl Rolling {
    /// Returns when the phase ends; `None` while the cluster isn't ready for the next turn.
    pub fn next_at(&self, cluster: &Cluster) -> Option<Time> {
        match self.phase {
            Phase::Pause(previous) => self.is_ready(cluster, previous).then_some(self.until),
            Phase::HandOver(_) | Phase::Down(_) => Some(self.until),
        }
    }

    pub fn is_over(&self) -> bool {
        self.left.is_empty() && matches!(self.phase, Phase::Pause(_))
    }

    /// Goes to the next phase. Returns the `transfer` with which that begins, if any.
    pub fn advance(&mut self, cluster: &Cluster) -> Option<Statement> {
        match self.phase {
            Phase::Pause(_) => return self.begin_turn(cluster),
            Phase::HandOver(id) => self.stop(id, cluster.now),
            Phase::Down(id) => {
                self.down = None;
                self.phase = Phase::Pause(Some((id, cluster.highest_applied())));
                self.until = cluster.now + self.options.rhythm.up;
            }
        }
        None
    }

    fn begin_turn(&mut self, cluster: &Cluster) -> Option<Statement> {
        let next = self.find_next(cluster);
        self.left.retain(|id| next.is_some_and(|next| *id > next));
        let id = next?;
        let Some(successor) = self.choose_successor(cluster, id) else {
            self.stop(id, cluster.now);
            return None;
        };
        self.phase = Phase::HandOver(id);
        self.until = cluster.now + DRAIN_TIME;
        Some(Statement::Transfer { to: successor, at: Some(id) })
    }

    fn stop(&mut self, id: ServerId, now: Time) {
        self.down = Some(id);
        self.phase = Phase::Down(id);
        self.until = now + self.options.rhythm.down;
    }

    /// Returns the server whose turn comes next. One that is down anyway is left out.
    fn find_next(&self, cluster: &Cluster) -> Option<ServerId> {
        self.left.iter().copied().find(|id| cluster.require_up(*id).is_ok())
    }

    /// Returns the voter to which a server hands over; `None` if it doesn't. The best one has had its turn, and the next
    /// best has its turn last.
    fn choose_successor(&self, cluster: &Cluster, id: ServerId) -> Option<ServerId> {
        let leader = find_leader(cluster).filter(|leader| self.options.hands_over && leader.id == id)?;
        let voters = leader.configuration().voters.iter().copied();
        let reachable = voters.filter(|other| *other != id && cluster.can_talk(id, *other));
        reachable.max_by_key(|other| (!self.left.contains(other), *other))
    }

    /// Returns whether there is a leader, the previous server has caught up, and the cluster can spare the next one.
    fn is_ready(&self, cluster: &Cluster, previous: Option<(ServerId, Index)>) -> bool {
        let Some(next) = self.find_next(cluster) else { return true };
        let Some(leader) = find_leader(cluster) else { return false };
        let members = leader.configuration();
        let has_caught_up = |(id, index): (ServerId, Index)| {
            let server = cluster.machines.get(&id).and_then(|it| it.host.as_ref()).map(|it| &it.server);
            let is_back = |it: &Server| it.leader() == Some(leader.id) && it.commit_index >= index;
            !members.contains(id) || server.is_some_and(is_back)
        };
        let can_spare = |voters: &BTreeSet<ServerId>| {
            let others = voters.iter().filter(|id| **id != next);
            let working = others.clone().filter(|id| cluster.can_talk(leader.id, **id)).count();
            // One or two voters can't be restarted without an outage.
            working * 2 > voters.len() || working == others.count()
        };
        previous.is_none_or(has_caught_up)
            && can_spare(&members.voters)
            && members.outgoing.iter().all(can_spare)
    }
}

fn find_leader(cluster: &Cluster) -> Option<&Server> {
    Some(&cluster.machines.get(&cluster.leader()?)?.host.as_ref()?.server)
}

impl Schedule {
    /// Returns the options of the rolling restart; `None` unless one is under way.
    pub fn rolling_restart(&self) -> Option<RollingRestart> {
        self.rolling.as_ref().map(|rolling| rolling.options)
    }

    /// Returns whether a rolling restart is overdue with its next turn, because the cluster isn't healthy.
    pub fn is_restart_waiting(&self, cluster: &Cluster) -> bool {
        self.rolling.as_ref().is_some_and(|it| it.until <= cluster.now && it.next_at(cluster).is_none())
    }
}

impl Cluster {
    /// Starts or stops a rolling restart.
    pub(in crate::sim) fn set_rolling_restart(
        &mut self,
        options: Option<RollingRestart>,
    ) -> Result<(), Refused> {
        self.change_schedule(&|schedule, cluster| {
            match (&schedule.rolling, options) {
                (Some(_), Some(_)) => return Err(Refused::RollingRestartUnderWay),
                (None, None) => return Err(Refused::NoRollingRestart),
                (Some(_), None) | (None, Some(_)) => {}
            }
            schedule.rolling = options.map(|options| Rolling {
                options,
                started_by: cluster.current.id,
                left: cluster.machines.keys().copied().collect(),
                phase: Phase::Pause(None),
                until: cluster.now,
                down: None,
            });
            Ok(())
        })
    }
}
