//! Finds the changes of members and the handovers that leaders have accepted, and judges whether they can succeed.

use super::{ChangeFailure, ChangeGoal, ChangeObstacle, ChangeRequest, ChangeState, are_majority};
use crate::raft::ServerId;
use crate::raft::configuration::Configuration;
use crate::raft::membership::Change;
use crate::raft::options::Membership;
use crate::raft::rules::Rule;
use crate::raft::server::Server;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;

impl ChangeGoal {
    /// Returns what a statement asks a leader for; `None` if it is neither a change of members nor a handover.
    pub fn of(statement: &Statement) -> Option<ChangeGoal> {
        Some(ChangeGoal::Members(match *statement {
            Statement::Add { server, learner, .. } => Change::Add { server, learner },
            Statement::Promote { server, .. } => Change::Promote(server),
            Statement::Demote { server, .. } => Change::Demote(server),
            Statement::Remove { server, .. } => Change::Remove(server),
            Statement::Reconfigure { ref voters, .. } => {
                Change::Reconfigure(voters.iter().copied().collect())
            }
            Statement::Transfer { to, .. } => return Some(ChangeGoal::Handover(to)),
            _ => return None,
        }))
    }

    /// Returns the statement that asks the current leader for this.
    pub fn statement(&self) -> Statement {
        let at = None;
        match *self {
            ChangeGoal::Members(Change::Add { server, learner }) => Statement::Add { server, learner, at },
            ChangeGoal::Members(Change::Promote(server)) => Statement::Promote { server, at },
            ChangeGoal::Members(Change::Demote(server)) => Statement::Demote { server, at },
            ChangeGoal::Members(Change::Remove(server)) => Statement::Remove { server, at },
            ChangeGoal::Members(Change::Reconfigure(ref voters)) => {
                Statement::Reconfigure { voters: voters.iter().copied().collect(), at }
            }
            ChangeGoal::Handover(to) => Statement::Transfer { to, at },
        }
    }
}

/// Returns the latest changes, newest first.
pub fn recent_changes(cluster: &Cluster) -> impl Iterator<Item = &ChangeRequest> {
    cluster.change_requests().iter().rev()
}

/// Returns the change that a leader accepted in this event; `None` if there is none, or it is no longer remembered.
pub fn change_in(cluster: &Cluster, event: EventId) -> Option<&ChangeRequest> {
    recent_changes(cluster).find(|request| request.event == event)
}

/// Returns the latest request to remove this server; `None` if none is remembered.
pub fn latest_removal(cluster: &Cluster, id: ServerId) -> Option<&ChangeRequest> {
    recent_changes(cluster).find(|request| request.goal == ChangeGoal::Members(Change::Remove(id)))
}

/// Returns whether a leader would accept a change of members now, and reaches enough servers to save it.
pub fn can_save_change(cluster: &Cluster, leader: &Server, change: &Change) -> bool {
    leader.check_change(change).is_ok() && has_majority_for(cluster, leader, change)
}

/// Returns whether a leader reaches the majorities that a change of members needs.
///
/// A configuration counts as soon as it is in the log (D 4.1), so the new voters decide. A leader that reaches two of four
/// voters can therefore remove a third. The old voters are needed too in a joint change, and for the entry that makes a
/// new server a learner first.
pub fn has_majority_for(cluster: &Cluster, leader: &Server, change: &Change) -> bool {
    let old = leader.configuration();
    let mut new = Configuration { outgoing: None, ..old.clone() };
    match change {
        Change::Add { learner: true, .. } => {}
        Change::Add { server, learner: false } | Change::Promote(server) => _ = new.voters.insert(*server),
        Change::Demote(server) | Change::Remove(server) => _ = new.voters.remove(server),
        Change::Reconfigure(voters) => new.voters.clone_from(voters),
    }
    let adds_learner = new.voters.iter().any(|id| !old.contains(*id))
        && cluster.rules.broken().all(|rule| rule != Rule::CatchUpFirst);
    let needs_old = adds_learner || cluster.settings.server.membership == Membership::Joint;
    // The change itself starts a server that doesn't exist yet.
    let answers = |id: ServerId| cluster.can_talk(leader.id, id) || !cluster.machines.contains_key(&id);
    are_majority(&new, answers) && (!needs_old || are_majority(old, answers))
}

impl ChangeObstacle {
    /// Returns what holds a change up now, or what would make a change that was too slow fail again. `None` for a change
    /// in any other state, and if its servers are in order.
    pub fn of(cluster: &Cluster, request: &ChangeRequest) -> Option<ChangeObstacle> {
        let is_learner = matches!(request.goal, ChangeGoal::Members(Change::Add { learner: true, .. }));
        let leader = match request.state {
            ChangeState::Preparing => request.leader,
            ChangeState::NotDone(ChangeFailure::TooSlow) => cluster.leader()?,
            // The entry that adds a learner is saved without that learner.
            ChangeState::Saving | ChangeState::Done if is_learner => cluster.leader()?,
            ChangeState::Saving | ChangeState::Undoing | ChangeState::Done | ChangeState::NotDone(_) => {
                return None;
            }
        };
        cluster.find_obstacle(&request.goal, leader)
    }

    /// Returns the statement that ends the obstacle; `None` if the server can't start, because its disk was wiped.
    pub fn remedy(self, cluster: &Cluster) -> Option<Statement> {
        match self {
            ChangeObstacle::Off(id) => (!cluster.machines[&id].disk.wiped).then_some(Statement::Start(id)),
            ChangeObstacle::Paused(id) => Some(Statement::Resume(id)),
            ChangeObstacle::Cut(_) => Some(Statement::Heal(None)),
        }
    }
}
