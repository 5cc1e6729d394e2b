//! Decides when a waiting command's turn has come, and where it goes. `commands` then runs it.
//!
//! Each request has a client of its own, and Raft promises no order among concurrent requests. So a request waits here
//! until no earlier one to the same server can take effect after it.
//!
//! The queue is the page's own: a statement is recorded only when it is run, so runs replay without it. Its commands
//! run only at the end of their branch.

pub mod state;

use crate::facts::{self, ChangeRequest, prospects};
use crate::features::commands::named_clients::NamedClients;
use crate::features::commands::order::own_clients;
use crate::features::commands::queue::state::{Waiting, WaitingId};
use crate::features::commands::state::Commands;
use crate::features::commands::waiting;
use crate::model::notice::Notice;
use crate::raft::server::Server;
use crate::raft::{ServerId, Time};
use crate::sim::client::Client;
use crate::sim::cluster::Cluster;
use crate::sim::packet::Body;
use crate::sim::statement::{ClientId, ReadMode, Statement};
use crate::store::Command;
use crate::story::Scene;
use crate::words::language::phrase;

/// The number of waiting commands that are looked at while a request is on its way. Searching all of a long paste after
/// every event would take quadratic time.
const MAX_SEARCHED_COMMANDS: usize = 100;

/// What the page has to do now.
pub(super) enum Due {
    Command(WaitingId),
    /// The removal of this server is saved.
    SwitchOff(ServerId),
}

/// Returns what is due next; `None` if nothing is. A server to switch off is returned only once.
pub(super) fn find_due(commands: &mut Commands, cluster: &Cluster) -> Option<Due> {
    if let Some(end) = commands.queue.reopened_at.take() {
        continue_removals(commands, cluster, end);
    }
    if let Some(server) = take_removed(&mut commands.queue.leaving, cluster)
        && !commands.queue.statements().any(|waiting| brings_back(waiting, server))
    {
        return Some(Due::SwitchOff(server));
    }
    find_due_command(commands, cluster).map(Due::Command)
}

/// Returns the first waiting command that is due.
fn find_due_command(commands: &Commands, cluster: &Cluster) -> Option<WaitingId> {
    commands.queue.commands().next()?;
    let leader = waiting::accepting_leader(commands, cluster);
    let mut blocked: Vec<Lane> = Vec::new();
    let mut flights = cluster.network.in_flight.values();
    let is_moving = flights.any(|flight| !flight.held && matches!(flight.packet.body, Body::Request(_)));
    let searched = if is_moving { MAX_SEARCHED_COMMANDS } else { usize::MAX };
    for Waiting { id, statement, .. } in commands.queue.commands().take(searched) {
        let lane = Lane::of(statement, leader);
        if !blocked.iter().any(|earlier| earlier.holds_up(lane)) {
            if waiting::find_reason(commands, cluster, statement, leader).is_none() {
                return Some(*id);
            }
            blocked.push(lane);
        }
    }
    None
}

/// The waiting commands that keep their order among each other.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lane {
    Changes,
    /// The requests to this server; `None` for those to a leader that is yet to be elected.
    Requests(Option<ServerId>),
}

impl Lane {
    fn of(statement: &Statement, leader: Option<ServerId>) -> Lane {
        let Statement::Ask { operation, .. } = statement else { return Lane::Changes };
        Lane::Requests(waiting::find_destination(operation, leader))
    }

    fn holds_up(self, later: Lane) -> bool {
        // Any server may turn out to be the next leader.
        self == later || self == Lane::Requests(None) && later != Lane::Changes
    }
}

/// Returns a running server whose removal is saved, and forgets those whose removal was given up.
fn take_removed(leaving: &mut Vec<ServerId>, cluster: &Cluster) -> Option<ServerId> {
    let is_over = |id: &mut ServerId| {
        facts::latest_removal(cluster, *id).is_none_or(|request| !request.state.is_open())
    };
    let is_up = |id: &ServerId| cluster.machines.get(id).is_some_and(|machine| machine.host.is_some());
    leaving.extract_if(.., is_over).find(|id| facts::is_removed(cluster, *id) && is_up(id))
}

/// Returns whether a statement makes a removed server a member again, so that the server must stay on.
fn brings_back(statement: &Statement, removed: ServerId) -> bool {
    matches!(statement, Statement::Add { server, .. } if *server == removed)
        || matches!(statement, Statement::Reconfigure { voters, .. } if voters.contains(&removed))
}

/// Takes care of the removals that were under way at `end`, when a reopened run was saved or shared.
fn continue_removals(commands: &mut Commands, cluster: &Cluster, end: Time) {
    let was_under_way = |request: &ChangeRequest| {
        request.asked_at <= end && (request.state.is_open() || request.updated_at > end)
    };
    let is_leaving = |id: &&ServerId| {
        !cluster.is_replay() && facts::latest_removal(cluster, **id).is_some_and(was_under_way)
    };
    commands.queue.leaving.extend(cluster.machines.keys().filter(is_leaving));
}

/// Returns whether a new statement can be run now, instead of joining the queue. `has_company` is false if it needn't
/// wait for the commands that are in the queue.
pub(super) fn is_due(
    commands: &Commands,
    cluster: &Cluster,
    statement: &Statement,
    has_company: bool,
) -> bool {
    if !is_request(statement) && !is_change(statement) {
        return true;
    }
    let leader = waiting::accepting_leader(commands, cluster);
    let lane = Lane::of(statement, leader);
    let is_behind_others =
        has_company && commands.queue.statements().any(|earlier| Lane::of(earlier, leader).holds_up(lane));
    !is_behind_others && waiting::find_reason(commands, cluster, statement, leader).is_none()
}

/// Returns whether a statement is a request that keeps its order: a write, or a read that leaves its server and its
/// mode to the page.
fn is_request(statement: &Statement) -> bool {
    let Statement::Ask { operation, .. } = statement else { return false };
    !operation.command.reads_only() || operation.at.is_none() && operation.how == ReadMode::AsSet
}

/// Returns the client that has the user's watches, if `command` begins or ends one. `UNWATCH` only ends its own client's.
pub(crate) fn watcher(cluster: &Cluster, named: &NamedClients, command: &Command) -> Option<ClientId> {
    let watchers =
        own_clients(cluster).filter(|client| !client.watches.is_empty() || is_starting_watch(client));
    // A second `UNWATCH` means the next client, even before the first has its answer.
    let is_served = |client: &Client| {
        *command == Command::Unwatch
            && client.open.as_ref().is_some_and(|call| call.operation.command == *command)
    };
    let id = watchers.min_by_key(|client| (is_served(client), named.contains(client.id)))?.id;
    // If only a named client watches, `UNWATCH` can mean no other.
    (matches!(command, Command::Watch { .. }) && !named.contains(id) || *command == Command::Unwatch)
        .then_some(id)
}

fn is_starting_watch(client: &Client) -> bool {
    client.open.as_ref().is_some_and(|call| matches!(call.operation.command, Command::Watch { .. }))
}

/// Returns whether one of the user's requests still waits in the queue, or for its answer.
pub(crate) fn has_open_request(commands: &Commands, cluster: &Cluster) -> bool {
    commands.queue.statements().any(is_request) || own_clients(cluster).any(|client| client.open.is_some())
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
/// leader that can't save still takes it. So does a leader that needs no majority.
pub fn target(commands: &Commands, cluster: &Cluster) -> Option<ServerId> {
    let scene = Scene::of(cluster);
    let chosen = commands.target.filter(|id| scene.old_leader == Some(*id));
    let is_electing = scene
        .majority_side
        .as_ref()
        .is_some_and(|side| scene.leader.is_none_or(|leader| !side.contains(&leader)));
    chosen
        .or(scene.working_leader())
        .or(scene.leader.filter(|_| !is_electing || facts::commits_alone(cluster)))
}

/// Returns the leader that commands could go to instead; `None` unless there are two.
pub fn other_target(commands: &Commands, cluster: &Cluster) -> Option<ServerId> {
    let scene = Scene::of(cluster);
    let leaders = [scene.working_leader()?, scene.old_leader?];
    leaders.into_iter().find(|id| Some(*id) != target(commands, cluster) && !cluster.is_replay())
}

/// Says that the waiting commands aren't in the recording yet; `None` if no command waits.
fn describe_unrecorded(commands: &Commands) -> Option<String> {
    (!commands.queue.is_empty()).then(|| phrase!("result.unrecorded", n = commands.queue.len()).to_string())
}

/// Returns [`describe_unrecorded`] as a notice.
pub(crate) fn warn_of_unrecorded(commands: &Commands) -> Option<Notice> {
    describe_unrecorded(commands).map(|text| Notice { text, offer: None })
}

/// Removes the notice if it is from [`warn_of_unrecorded`]. Programs build [`Notice`], so it can't get a field for its kind.
pub(crate) fn withdraw_warning(commands: &Commands, notice: &mut Option<Notice>) {
    let warning = describe_unrecorded(commands);
    notice.take_if(|notice| Some(&notice.text) == warning.as_ref());
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::CommandLine;

    #[test]
    fn only_the_warning_about_waiting_commands_is_withdrawn() {
        let mut commands = Commands::default();
        commands.queue.push(Statement::Heal(None), CommandLine::default(), Time(0));
        let other = Some(Notice { text: "Saved.".into(), offer: None });
        let mut notices = [warn_of_unrecorded(&commands), other.clone()];
        notices.iter_mut().for_each(|notice| withdraw_warning(&commands, notice));
        assert_eq!(notices, [None, other]);
    }
}
