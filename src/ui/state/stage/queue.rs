//! Runs the stage's statements, each when its turn has come.
//!
//! The queue is the page's own: a statement is recorded only when it is run, so runs replay without it.

use crate::facts::{self, ChangeRequest, prospects};
use crate::raft::server::Server;
use crate::raft::{ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::packet::Body;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::story::{self, Scene};
use crate::ui::state::guide;
use crate::ui::state::model::Model;
use crate::ui::state::statements::apply_from_ui;

/// The number of servers from which adding one has to be typed.
const MAX_SEATED_SERVERS: usize = 9;

/// Runs a statement now, or queues it. A request whose line names its client is run as it is.
pub(super) fn enter(model: &mut Model, statement: Statement, names_client: bool) {
    // Real servers choose the client and find the leader themselves, and their orders have a queue of their own.
    if names_client || model.frame.cluster.is_replay() {
        apply_from_ui(model, statement);
    } else if is_due(model, &statement, &model.stage.queue) {
        run(model, statement);
    } else if !(is_change(&statement) && model.stage.queue.contains(&statement)) {
        model.stage.queue.push(statement);
    }
    guide::resume(model);
}

/// Runs the next queued statement that is due, and switches off removed servers. Does nothing while the playhead is in
/// the past, where a statement would start a new branch, except in a prepared scenario or situation.
pub(crate) fn run_due(model: &mut Model) {
    let is_idle =
        model.stage.queue.is_empty() && model.stage.leaving.is_empty() && model.stage.reopened_at.is_none();
    if is_idle || model.now < model.latest && !model.guide.is_prepared() || model.goal.is_some() {
        return;
    }
    if let Some(end) = model.stage.reopened_at.take() {
        continue_removals(model, end);
    }
    let has_run = switch_off_removed(model) | run_queued(model);
    if has_run {
        guide::keep_watching(model);
    }
}

fn run_queued(model: &mut Model) -> bool {
    let queue = &model.stage.queue;
    let due = (0..queue.len()).find(|nth| is_due(model, &queue[*nth], &queue[..*nth]));
    let statement = due.map(|nth| model.stage.queue.remove(nth));
    statement.map(|statement| run(model, statement)).is_some()
}

/// Switches off a server whose removal is saved, and forgets those whose removal was given up.
fn switch_off_removed(model: &mut Model) -> bool {
    let cluster = &model.frame.cluster;
    let is_over = |id: &mut ServerId| {
        facts::latest_removal(cluster, *id).is_none_or(|request| !request.state.is_open())
    };
    let over: Vec<ServerId> = model.stage.leaving.extract_if(.., is_over).collect();
    let is_up = |id: &ServerId| cluster.machines.get(id).is_some_and(|machine| machine.host.is_some());
    let removed: Vec<ServerId> =
        over.into_iter().filter(|id| facts::is_removed(cluster, *id) && is_up(id)).collect();
    removed.iter().for_each(|id| apply_from_ui(model, Statement::Kill(*id)));
    !removed.is_empty()
}

/// Takes care of the removals that were under way at `end`, when a reopened run was saved or shared.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn continue_removals(model: &mut Model, end: Time) {
    let cluster = &model.frame.cluster;
    let was_under_way = |request: &ChangeRequest| {
        request.asked_at <= end && (request.state.is_open() || request.updated_at > end)
    };
    let is_leaving = |id: &&ServerId| {
        !cluster.is_replay() && facts::latest_removal(cluster, **id).is_some_and(was_under_way)
    };
    model.stage.leaving.extend(cluster.machines.keys().filter(is_leaving));
}

fn run(model: &mut Model, mut statement: Statement) {
    if let Statement::Ask { client, operation } = &mut statement {
        *client = story::idle_client(&model.frame.cluster);
        // A client never repeats a request that names its server.
        if operation.how == ReadMode::AsSet {
            operation.at = operation.at.or(target(model));
        }
    }
    let mut leaving = None;
    if let Statement::Remove { server, .. } = &mut statement {
        *server = model.frame.cluster.leader().filter(|_| *server == ServerId::LEADER).unwrap_or(*server);
        leaving = Some(*server);
    }
    apply_from_ui(model, statement);
    model.stage.leaving.extend(leaving.filter(|_| model.heard.refused.is_none()));
}

/// Returns whether a statement can be run now, with these waiting before it.
fn is_due(model: &Model, statement: &Statement, before: &[Statement]) -> bool {
    match statement {
        Statement::Ask { operation, .. } if operation.at.is_none() && operation.how == ReadMode::AsSet => {
            target(model).is_some() && before.iter().all(is_change) && !could_overtake(&model.frame.cluster)
        }
        Statement::Ask { operation, .. } if !operation.command.reads_only() => {
            !before.iter().any(|it| matches!(it, Statement::Ask { .. }))
                && !could_overtake(&model.frame.cluster)
        }
        change if is_change(change) => {
            settled_leader(&model.frame.cluster).is_some() && !before.iter().any(is_change)
        }
        _ => true,
    }
}

/// Returns whether a request sent now could reach a log before one of the user's earlier writes.
fn could_overtake(cluster: &Cluster) -> bool {
    let is_in_flight = |id: ClientId| {
        let mut flights = cluster.network.in_flight.values().filter(|flight| !flight.held);
        flights.any(|it| it.packet.from == id.into() && matches!(it.packet.body, Body::Request(_)))
    };
    let mut clients = cluster.clients.values().filter(|client| !cluster.loads.contains_key(&client.id));
    clients.any(|client| {
        let write = client.open.as_ref().filter(|call| !call.operation.command.reads_only());
        // A request that names no server tries one after the other, until it has its answer.
        write.is_some_and(|call| call.operation.at.is_none() || is_in_flight(client.id))
    })
}

/// Queues the write of a button if it could overtake an earlier one, or if a leader is still to be elected.
/// Returns whether it did.
pub(crate) fn defer_write(model: &mut Model, write: &Statement) -> bool {
    let (Statement::Ask { client, operation }, cluster) = (write, &model.frame.cluster) else { return false };
    let is_behind_others = model.stage.queue.iter().any(|it| matches!(it, Statement::Ask { .. }));
    let is_on_stage = model.learning.link.is_none() && !cluster.is_replay() && model.now >= model.latest;
    let awaits_election = operation.at.is_none() && Scene::of(cluster).majority_side.is_some();
    if !(is_on_stage && (is_behind_others || awaits_election || could_overtake(cluster))) {
        return false;
    }
    // The leader may change meanwhile. In a split, the button has chosen a side.
    let at = operation.at.filter(|_| Scene::of(cluster).is_split());
    model
        .stage
        .queue
        .push(Statement::Ask { client: *client, operation: Operation { at, ..operation.clone() } });
    true
}

/// Returns whether a statement asks the leader, whichever it is, to change the members or to hand over.
pub(super) fn is_change(statement: &Statement) -> bool {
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
pub(crate) fn target(model: &Model) -> Option<ServerId> {
    let scene = Scene::of(&model.frame.cluster);
    let chosen = model.stage.target.filter(|id| scene.old_leader == Some(*id));
    let is_electing = scene
        .majority_side
        .as_ref()
        .is_some_and(|side| scene.leader.is_none_or(|leader| !side.contains(&leader)));
    chosen.or(scene.working_leader()).or(scene.leader.filter(|_| !is_electing))
}

/// Returns the leader that commands could go to instead; `None` unless there are two.
pub(crate) fn other_target(model: &Model) -> Option<ServerId> {
    let scene = Scene::of(&model.frame.cluster);
    let leaders = [scene.working_leader()?, scene.old_leader?];
    leaders.into_iter().find(|id| Some(*id) != target(model) && !model.frame.cluster.is_replay())
}

/// Returns the servers that wait to be added, in order.
pub(crate) fn waiting_servers(model: &Model) -> impl Iterator<Item = ServerId> {
    model.stage.queue.iter().filter_map(|statement| match statement {
        Statement::Add { server, .. } => Some(*server),
        _ => None,
    })
}

/// Returns the server that the seat adds; `None` if there is no room for one.
pub(crate) fn next_server(model: &Model) -> Option<ServerId> {
    let next = unused_server(model);
    let all = model.frame.cluster.machines.keys().copied().chain(waiting_servers(model));
    let drawn = all.count() - super::cleared_servers(model).len();
    (drawn < MAX_SEATED_SERVERS && next.0 <= MAX_SERVERS).then_some(next)
}

/// Returns the id after those of all servers that exist or wait in line.
pub(crate) fn unused_server(model: &Model) -> ServerId {
    let all = model.frame.cluster.machines.keys().copied().chain(waiting_servers(model));
    ServerId(all.max().map_or(1, |last| last.0 + 1))
}
