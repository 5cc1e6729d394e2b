//! Finds what a command has to wait for, and puts that into words.

use crate::facts::{self, ChangeGoal, prospects};
use crate::features::commands::order;
use crate::features::commands::queue::{is_change, settled_leader, target};
use crate::features::commands::state::Commands;
use crate::raft::membership::Change;
use crate::raft::note::ChangeRefusal;
use crate::raft::server::Server;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Operation, Statement};
use crate::store::{Command, shown};
use crate::story::Scene;
use crate::words::language::{Phrase, phrase};

/// The number of maximum election timeouts for which a `promote` waits for its learner, after the previous change. A
/// leader has as much patience with a server that it adds.
const MAX_CATCH_UP_TIMEOUTS: u64 = 10;

/// The number of characters of an earlier command that a reason repeats.
const MAX_COMMAND_LETTERS: usize = 20;

/// What a command waits for.
pub(super) enum Reason<'a> {
    /// A leader that takes it.
    Leader,
    /// An earlier request, which it could overtake.
    Request(&'a Command),
    /// A learner that lacks entries.
    Learner(ServerId),
}

/// Returns the server that takes the requests which name none; `None` while they have to wait for a leader.
pub(super) fn accepting_leader(commands: &Commands, cluster: &Cluster) -> Option<ServerId> {
    target(commands, cluster).filter(|id| !is_giving_way(cluster, *id))
}

/// Returns the server that a request would go to, given the [`accepting_leader`].
pub(super) fn find_destination(operation: &Operation, leader: Option<ServerId>) -> Option<ServerId> {
    operation.at.filter(|id| *id != ServerId::LEADER).or(leader)
}

/// Returns what a request or a change waits for, apart from other waiting commands; `None` if the cluster is ready for
/// it. `leader` is the [`accepting_leader`].
pub(super) fn find_reason<'a>(
    commands: &Commands,
    cluster: &'a Cluster,
    statement: &Statement,
    leader: Option<ServerId>,
) -> Option<Reason<'a>> {
    if let Statement::Ask { operation, .. } = statement {
        let Some(server) = find_destination(operation, leader) else { return Some(Reason::Leader) };
        return order::find_overtaken(commands, cluster, server, Some(&operation.command))
            .map(Reason::Request);
    }
    let Some(leader) = settled_leader(cluster) else {
        // Without a majority, the wait might never end, and the change would take effect when nobody expects it any more.
        let can_wait = Scene::of(cluster).majority_side.is_some();
        return (can_wait && !can_save_change(cluster, statement)).then_some(Reason::Leader);
    };
    match statement {
        Statement::Transfer { .. } => {
            order::find_overtaken(commands, cluster, leader.id, None).map(Reason::Request)
        }
        Statement::Promote { server, .. } if is_catching_up(cluster, leader, *server) => {
            Some(Reason::Learner(*server))
        }
        _ => None,
    }
}

/// Says why a command in the queue waits. Each sentence names the page, because no server knows of the command yet.
pub fn describe(commands: &Commands, cluster: &Cluster, statement: &Statement) -> Phrase {
    match find_reason(commands, cluster, statement, accepting_leader(commands, cluster)) {
        None => phrase!("result.waits.turn"),
        Some(Reason::Request(earlier)) => {
            phrase!(
                "result.waits.request",
                command = shown::cut(&shown::command(earlier), MAX_COMMAND_LETTERS)
            )
        }
        Some(Reason::Learner(id)) => phrase!("result.waits.catch_up", s = id),
        Some(Reason::Leader) => describe_missing_leader(cluster, is_change(statement)),
    }
}

fn describe_missing_leader(cluster: &Cluster, is_for_change: bool) -> Phrase {
    let scene = Scene::of(cluster);
    match scene.working_leader().and_then(|id| facts::running_server(cluster, id)) {
        Some(_) if !is_for_change => phrase!("result.waits.successor"),
        Some(leader) if prospects::is_at_rest(leader) => phrase!("result.waits.turn"),
        Some(_) => phrase!("result.waits.change"),
        None if facts::commits_alone(cluster) => phrase!("result.waits.successor"),
        None if scene.leader.is_some() => phrase!("result.waits.able_leader"),
        None => phrase!("result.waits.leader"),
    }
}

/// Returns whether a learner can't be promoted yet, but should soon have the entries that it lacks.
fn is_catching_up(cluster: &Cluster, leader: &Server, learner: ServerId) -> bool {
    let patience = Micros(MAX_CATCH_UP_TIMEOUTS * cluster.settings.server.election_timeout.1.0);
    matches!(leader.check_change(&Change::Promote(learner)), Err(ChangeRefusal::NotCaughtUp { .. }))
        && cluster.can_talk(leader.id, learner)
        && facts::recent_changes(cluster)
            .next()
            .is_some_and(|change| cluster.now < change.updated_at + patience)
}

/// Returns whether a statement is a change of members that the leader could save now, with no other change under way.
fn can_save_change(cluster: &Cluster, statement: &Statement) -> bool {
    let leader = cluster.leader().and_then(|id| facts::running_server(cluster, id));
    let goal = cluster.resolve_leader(statement).ok().and_then(|it| ChangeGoal::of(&it));
    let (Some(leader), Some(ChangeGoal::Members(change))) = (leader, goal) else { return false };
    prospects::is_at_rest(leader) && facts::can_save_change(cluster, leader, &change)
}

/// Returns whether a working leader is about to step down, so that a request should wait for its successor. With the
/// timers off, that might never end.
fn is_giving_way(cluster: &Cluster, id: ServerId) -> bool {
    let Some(server) = facts::running_server(cluster, id) else { return false };
    let steps_down = facts::leadership(cluster, id).is_some_and(|state| state.transfer.is_some())
        || !server.configuration().is_voter(id)
        || facts::rival(cluster, id).is_some();
    steps_down && cluster.settings.timers && facts::reaches_majority(cluster, id)
}
