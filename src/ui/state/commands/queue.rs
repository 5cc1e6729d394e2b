//! Decides when a waiting command's turn has come, and where it goes. `commands` then runs it.
//!
//! Each request has a client of its own, and Raft promises no order among concurrent requests. So a request waits here
//! until no earlier one can take effect after it.
//!
//! The queue is the page's own: a statement is recorded only when it is run, so runs replay without it.

use crate::facts::{self, ChangeGoal, ChangeRequest, prospects};
use crate::raft::server::Server;
use crate::raft::{ServerId, Time};
use crate::script::{self, Line};
use crate::sim::client::Client;
use crate::sim::cluster::Cluster;
use crate::sim::packet::Body;
use crate::sim::statement::{ClientId, ReadMode, Statement};
use crate::store::Command;
use crate::story::Scene;
use crate::ui::state::model::stage::Stage;
use crate::words::language::phrase;

/// Removes and returns the next statement that is due: a waiting command, or the `kill` of a server whose removal is
/// saved. `None` if there is none.
pub(crate) fn take_due(stage: &mut Stage, cluster: &Cluster) -> Option<Statement> {
    if let Some(end) = stage.reopened_at.take() {
        continue_removals(stage, cluster, end);
    }
    if let Some(server) = take_removed(&mut stage.leaving, cluster) {
        return Some(Statement::Kill(server));
    }
    // Requests and changes each keep their order, so only the first of each kind can be due.
    let firsts = [stage.queue.iter().position(is_request), stage.queue.iter().position(is_change)];
    let due = firsts.into_iter().flatten().filter(|nth| is_ready(stage, cluster, &stage.queue[*nth])).min();
    let due = due.or_else(|| stage.queue.iter().position(|waiting| restores_majority(cluster, waiting)));
    due.map(|nth| stage.queue.remove(nth))
}

/// Returns a running server whose removal is saved, and forgets those whose removal was given up.
fn take_removed(leaving: &mut Vec<ServerId>, cluster: &Cluster) -> Option<ServerId> {
    let is_over = |id: &mut ServerId| {
        facts::latest_removal(cluster, *id).is_none_or(|request| !request.state.is_open())
    };
    let is_up = |id: &ServerId| cluster.machines.get(id).is_some_and(|machine| machine.host.is_some());
    leaving.extract_if(.., is_over).find(|id| facts::is_removed(cluster, *id) && is_up(id))
}

/// Takes care of the removals that were under way at `end`, when a reopened run was saved or shared.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn continue_removals(stage: &mut Stage, cluster: &Cluster, end: Time) {
    let was_under_way = |request: &ChangeRequest| {
        request.asked_at <= end && (request.state.is_open() || request.updated_at > end)
    };
    let is_leaving = |id: &&ServerId| {
        !cluster.is_replay() && facts::latest_removal(cluster, **id).is_some_and(was_under_way)
    };
    stage.leaving.extend(cluster.machines.keys().filter(is_leaving));
}

/// Returns whether a new statement can be run now, instead of joining the queue.
pub(crate) fn is_due(stage: &Stage, cluster: &Cluster, statement: &Statement) -> bool {
    let is_behind_others = is_request(statement) && stage.queue.iter().any(is_request)
        || is_change(statement) && stage.queue.iter().any(is_change);
    !is_behind_others && is_ready(stage, cluster, statement) || restores_majority(cluster, statement)
}

/// Returns whether the cluster is ready for a statement.
fn is_ready(stage: &Stage, cluster: &Cluster, statement: &Statement) -> bool {
    match statement {
        Statement::Ask { operation, .. } if is_request(statement) => {
            let needs_leader = operation.at.is_none() && operation.how == ReadMode::AsSet;
            let server = operation.at.or_else(|| target(stage, cluster));
            let is_accepted = server.is_some_and(|id| !is_giving_way(cluster, id));
            (!needs_leader || is_accepted) && !could_overtake(cluster, server, Some(&operation.command))
        }
        // A leader that hands over refuses new requests, and drops those that it hasn't answered.
        Statement::Transfer { at: None, .. } => {
            settled_leader(cluster).is_some_and(|leader| !could_overtake(cluster, Some(leader.id), None))
        }
        other => !is_change(other) || settled_leader(cluster).is_some() || can_save_change(cluster, other),
    }
}

/// Returns whether a statement is a change of members that the leader could save now, with no other change under way.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn can_save_change(cluster: &Cluster, statement: &Statement) -> bool {
    let leader = cluster.leader().and_then(|id| facts::running_server(cluster, id));
    let goal = cluster.resolve_leader(statement).ok().and_then(|it| ChangeGoal::of(&it));
    let (Some(leader), Some(ChangeGoal::Members(change))) = (leader, goal) else { return false };
    prospects::is_at_rest(leader) && facts::can_save_change(cluster, leader, &change)
}

/// Returns whether a statement is a change that gives the leader its majority back. Such a change goes before the
/// others, which may be waiting for that very majority.
fn restores_majority(cluster: &Cluster, statement: &Statement) -> bool {
    is_change(statement)
        && cluster.leader().is_some_and(|leader| !facts::reaches_majority(cluster, leader))
        && can_save_change(cluster, statement)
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

/// Returns whether a statement is a request that keeps its order: a write, or a read that leaves its server and its
/// mode to the page.
fn is_request(statement: &Statement) -> bool {
    let Statement::Ask { operation, .. } = statement else { return false };
    !operation.command.reads_only() || operation.at.is_none() && operation.how == ReadMode::AsSet
}

/// Returns the clients that send the user's requests, and no automatic load.
fn own_clients(cluster: &Cluster) -> impl Iterator<Item = &Client> {
    cluster.clients.values().filter(|client| !cluster.loads.contains_key(&client.id))
}

/// Returns the client that has the user's watches, if `command` begins or ends one. `UNWATCH` only ends its own client's.
pub(crate) fn watcher(cluster: &Cluster, command: &Command) -> Option<ClientId> {
    let client =
        own_clients(cluster).find(|client| !client.watches.is_empty() || is_starting_watch(client))?;
    matches!(command, Command::Watch { .. } | Command::Unwatch).then_some(client.id)
}

fn is_starting_watch(client: &Client) -> bool {
    client.open.as_ref().is_some_and(|call| matches!(call.operation.command, Command::Watch { .. }))
}

/// Returns whether one of the user's requests still waits in the queue, or for its answer.
pub(crate) fn has_open_request(stage: &Stage, cluster: &Cluster) -> bool {
    stage.queue.iter().any(is_request) || own_clients(cluster).any(|client| client.open.is_some())
}

/// Returns whether `later`, sent to `server` now, could take effect before one of the user's earlier requests, in a way
/// that changes an answer. `later` is `None` for a handover, which must overtake no request at all.
///
/// A request that is stuck doesn't count: it is at another server or at a leader without a majority, or messages are held.
fn could_overtake(cluster: &Cluster, server: Option<ServerId>, later: Option<&Command>) -> bool {
    let is_read = later.map(Command::reads_only);
    let conflicts = |earlier: &Command| !(earlier.reads_only() && is_read == Some(true));
    let is_in_flight = |id: ClientId| {
        let mut flights = cluster.network.in_flight.values().filter(|flight| !flight.held);
        flights.any(|it| it.packet.from == id.into() && matches!(it.packet.body, Body::Request(_)))
    };
    let is_being_served = |client: &Client| {
        server
            .is_some_and(|id| facts::is_serving(cluster, id, client) && facts::reaches_majority(cluster, id))
            && !cluster.network.holds_any()
    };
    own_clients(cluster).any(|client| {
        let is_undecided = client.open.as_ref().is_some_and(|call| {
            let is_write = !call.operation.command.reads_only();
            // A write that names no server tries one after the other, until it has its answer. The log keeps two writes
            // in order once the first has arrived, but a read is served beside the log.
            conflicts(&call.operation.command)
                && (is_write && call.operation.at.is_none()
                    || is_in_flight(client.id)
                    || !(is_write && is_read == Some(false)) && is_being_served(client))
        });
        is_undecided
            || is_starting_watch(client)
            || client.waiting.iter().any(|operation| conflicts(&operation.command))
    })
}

/// Returns whether a statement asks the leader, whichever it is, to change the members or to hand over.
pub(crate) fn is_change(statement: &Statement) -> bool {
    matches!(
        statement,
        Statement::Add { at: None, .. }
            | Statement::Remove { at: None, .. }
            | Statement::Promote { at: None, .. }
            | Statement::Demote { at: None, .. }
            | Statement::Reconfigure { at: None, .. }
            | Statement::Transfer { at: None, .. }
    )
}

/// Returns the leader if it can save and has no change under way, so that it would take another.
pub(crate) fn settled_leader(cluster: &Cluster) -> Option<&Server> {
    let server = &cluster.machines.get(&Scene::of(cluster).working_leader()?)?.host.as_ref()?.server;
    let awaits_own_commit = server.log.last_term() == server.current_term
        && server.log.term(server.commit_index) != Some(server.current_term);
    (prospects::is_at_rest(server) && !awaits_own_commit).then_some(server)
}

/// Returns the server that a command is sent to; `None` while it has to wait for an election. If none can be won, a
/// leader that can't save still takes it.
pub(crate) fn target(stage: &Stage, cluster: &Cluster) -> Option<ServerId> {
    let scene = Scene::of(cluster);
    let chosen = stage.target.filter(|id| scene.old_leader == Some(*id));
    let is_electing = scene
        .majority_side
        .as_ref()
        .is_some_and(|side| scene.leader.is_none_or(|leader| !side.contains(&leader)));
    chosen.or(scene.working_leader()).or(scene.leader.filter(|_| !is_electing))
}

/// Returns the leader that commands could go to instead; `None` unless there are two.
pub(crate) fn other_target(stage: &Stage, cluster: &Cluster) -> Option<ServerId> {
    let scene = Scene::of(cluster);
    let leaders = [scene.working_leader()?, scene.old_leader?];
    leaders.into_iter().find(|id| Some(*id) != target(stage, cluster) && !cluster.is_replay())
}

/// Takes a command out of the queue. Of several equal ones it takes the newest, whose answer is shown first.
pub(crate) fn cancel(stage: &mut Stage, statement: &Statement) {
    if let Some(nth) = stage.queue.iter().rposition(|waiting| waiting == statement) {
        stage.queue.remove(nth);
    }
}

/// Says that the waiting commands aren't in the recording yet; `None` if no command waits.
pub(crate) fn describe_unrecorded(stage: &Stage) -> Option<String> {
    (!stage.queue.is_empty()).then(|| phrase!("result.unrecorded", n = stage.queue.len()).to_string())
}

/// Returns the waiting commands as lines for [`restore_waiting`], oldest first.
pub(crate) fn write_waiting(stage: &Stage) -> Vec<String> {
    stage.queue.iter().map(Statement::to_string).collect()
}

/// Lets the commands of [`write_waiting`] wait again, after their run has been reopened. Ignores damaged lines.
pub(crate) fn restore_waiting(stage: &mut Stage, lines: &[String]) {
    let read = |line: &String| match script::parse_line(line) {
        Ok(Some(Line::Act(statement))) if is_request(&statement) || is_change(&statement) => Some(statement),
        _ => None,
    };
    stage.queue = lines.iter().filter_map(read).collect();
}
