//! Finds the changes of members and the handovers that leaders have accepted.

use super::{ChangeGoal, ChangeRequest};
use crate::raft::ServerId;
use crate::raft::membership::Change;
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
