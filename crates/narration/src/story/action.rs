//! Chooses the statements for the buttons under the ring, so that each button makes sense in any state of the
//! cluster. A button's hint promises only what is sure to happen.

use std::collections::BTreeSet;

use super::scene::Scene;
use super::writes::{latest_value, number_for_x, uncommitted_commands};
use crate::facts::prospects::{self, Doubt};
use crate::facts::{self, DiskState};
use crate::raft::ServerId;
use crate::raft::quorum::majority;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// Something that a newcomer can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Write x.
    Write,
    /// Crash the leader; if there are two, the one with the higher term.
    Crash,
    /// Cut the leader and one neighbour off from the others.
    Split,
    /// Start the servers that have crashed.
    Start,
    /// Heal all links.
    Heal,
}

/// The button for an action in the current state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    pub action: Action,
    /// The label, such as `Write x = 2`.
    pub title: String,
    /// What to look for: `Which side saves it?`
    pub hint: String,
    /// The statements to run. Empty if the action is unavailable, for example when there is no leader to
    /// crash.
    pub statements: Vec<Statement>,
}

/// Returns the three buttons. After a crash the second one restarts the server, and after a split the third
/// one heals the network.
pub fn offers(cluster: &Cluster) -> [Offer; 3] {
    let scene = Scene::of(cluster);
    let second = if scene.startable.is_empty() { Action::Crash } else { Action::Start };
    let third = if cluster.network.any_cut() { Action::Heal } else { Action::Split };
    [Action::Write, second, third].map(|action| build_offer(cluster, &scene, action))
}

/// Returns the button for one action.
pub fn offer(cluster: &Cluster, action: Action) -> Offer {
    build_offer(cluster, &Scene::of(cluster), action)
}

fn build_offer(cluster: &Cluster, scene: &Scene, action: Action) -> Offer {
    let (title, hint, statements) = match action {
        Action::Write => write_button(cluster, scene),
        Action::Crash => crash_button(cluster, scene),
        Action::Split => split_button(cluster, scene),
        Action::Start => start_button(cluster, scene),
        Action::Heal => (phrase!("story.heal"), phrase!("story.heal.hint"), vec![Statement::Heal(None)]),
    };
    Offer { action, title: title.to_string(), hint: hint.to_string(), statements }
}

type ButtonParts = (Phrase, Phrase, Vec<Statement>);

/// Builds the write button. In a split network the first write goes to the old leader, to show that it cannot
/// commit. Later writes go to the leader that can.
///
/// The write is addressed whenever a server leads. Otherwise its client would send it again after the healing, and it
/// would overwrite a newer value.
fn write_button(cluster: &Cluster, scene: &Scene) -> ButtonParts {
    let value = latest_value(cluster).saturating_add(1);
    let title = phrase!("story.write", value = value);
    let tries = |id: &ServerId| scene.is_split() && !has_open_write(cluster, *id);
    // The next write is for the larger side, even while that side is still choosing its leader.
    let awaits_election = scene.is_split()
        && scene.old_leader == scene.leader
        && scene.majority_side.is_some()
        && is_predictable(cluster)
        && !cluster.is_replay();
    let target = scene.old_leader.filter(tries).or(scene.leader.filter(|_| !awaits_election));
    let hint = match target {
        Some(target) if scene.is_split() => phrase!("story.write.split", s = target),
        Some(_) if scene.voters.len() == 1 => phrase!("story.write.alone"),
        Some(target) if scene.stuck_leader().is_none() && will_copy(cluster, target) => {
            phrase!("story.write.hint")
        }
        Some(_) => phrase!("story.uncertain"),
        None => phrase!("story.write.waits"),
    };
    // A real server chooses the client, and finds the leader on its side of the network.
    let client = if cluster.is_replay() { ClientId(1) } else { idle_client(cluster) };
    let at = target.filter(|_| scene.is_split() || !cluster.is_replay());
    let operation = Operation { command: write_x(value), at, how: ReadMode::AsSet, revision: None };
    (title, hint, vec![Statement::Ask { client, operation }])
}

/// Returns whether a leader has taken a write that isn't saved, or is about to get one.
fn has_open_write(cluster: &Cluster, server: ServerId) -> bool {
    let mut calls = cluster.clients.values().filter_map(|client| client.open.as_ref());
    // A leader that has just been elected may not know yet that the entries of earlier terms are saved.
    let term = facts::running_server(cluster, server).map(|server| server.current_term);
    uncommitted_commands(cluster, server).any(|(_, entry)| Some(entry.term) == term)
        || calls.any(|call| call.operation.at == Some(server) && !call.operation.command.reads_only())
}

/// Lets the write of a button count on from the writes to x that wait for their turn.
pub fn write_after<'a>(waiting: impl Iterator<Item = &'a Statement>, mut offer: Offer) -> Offer {
    let number = |statement: &Statement| match statement {
        Statement::Ask { operation, .. } => number_for_x(&operation.command),
        _ => None,
    };
    let last = waiting
        .filter_map(number)
        .chain(offer.statements.iter().filter_map(number))
        .reduce(|last, next| next.max(last.saturating_add(1)));
    if let (Some(value), [Statement::Ask { operation, .. }]) = (last, &mut offer.statements[..]) {
        operation.command = write_x(value);
        offer.title = phrase!("story.write", value = value).to_string();
    }
    offer
}

fn write_x(value: u64) -> Command {
    Command::Set { key: b"x".to_vec(), value: value.to_string().into_bytes(), ttl: None }
}

/// Sends the write of a button to the leader that the user has chosen, as long as there are two.
pub fn redirect_write(cluster: &Cluster, mut offer: Offer, chosen: Option<ServerId>) -> Offer {
    if let (Some(leader), [Statement::Ask { operation, .. }]) = (chosen, &mut offer.statements[..]) {
        let scene = Scene::of(cluster);
        if scene.old_leader.is_some() && [scene.old_leader, scene.working_leader()].contains(&chosen) {
            operation.at = chosen;
            offer.hint = phrase!("story.write.split", s = leader).to_string();
        }
    }
    offer
}

/// Returns the first client that has no open request and no automatic load.
pub fn idle_client(cluster: &Cluster) -> ClientId {
    let is_busy = |id: &ClientId| {
        let waits = cluster.clients.get(id).is_some_and(|client| client.open.is_some());
        waits || cluster.loads.contains_key(id)
    };
    (1..).map(ClientId).find(|id| !is_busy(id)).unwrap_or(ClientId(1))
}

/// Returns `to S5` for a write that goes to one side of a split network.
pub fn describe_side(cluster: &Cluster, write: &Offer) -> Option<Phrase> {
    let [Statement::Ask { operation, .. }] = &write.statements[..] else { return None };
    let target = operation.at.filter(|_| cluster.network.any_cut())?;
    Scene::of(cluster).is_split().then(|| phrase!("story.write.side", s = target))
}

/// Returns whether elections take their course by themselves, and depend only on which servers can talk to each other.
fn is_predictable(cluster: &Cluster) -> bool {
    (cluster.settings.timers || cluster.is_replay())
        && !cluster.rules.are_modified()
        && Doubt::of(cluster).is_none()
        && prospects::are_cuts_clean(cluster)
        && !prospects::has_open_change(cluster)
        && facts::disturber(cluster).is_none()
}

/// Returns whether a leader is sure to copy a new write to another server.
fn will_copy(cluster: &Cluster, leader: ServerId) -> bool {
    let hears = |id: ServerId| {
        id != leader && facts::is_member(cluster, id) && !cluster.network.is_cut(leader.into(), id.into())
    };
    Doubt::of(cluster).is_none()
        && facts::running_server(cluster, leader).is_some()
        && facts::running_servers(cluster).any(|server| hears(server.id))
}

/// Returns whether the crashed servers are sure to get the leader's entries once they are started.
fn will_catch_up(cluster: &Cluster, scene: &Scene) -> bool {
    let has_sound_disk = |id: &ServerId| DiskState::of(cluster, &cluster.machines[id]) == DiskState::Usual;
    let is_back =
        |id: ServerId| scene.startable.contains(&id) || facts::running_server(cluster, id).is_some();
    let has_majority = match facts::configuration(cluster) {
        Some(members) => facts::are_majority(members, is_back),
        None => scene.startable.len() >= scene.majority_size(),
    };
    // Without its empty entry, a new leader may commit nothing.
    is_predictable(cluster)
        && cluster.settings.server.noop
        && has_majority
        && !facts::has_cuts(cluster)
        && scene.startable.iter().all(has_sound_disk)
}

fn crash_button(cluster: &Cluster, scene: &Scene) -> ButtonParts {
    let title = phrase!("story.crash");
    let Some(leader) = scene.leader else {
        return (title, phrase!("story.crash.nobody"), Vec::new());
    };
    let stops_everything = facts::is_indispensable(cluster, leader)
        && !prospects::has_open_change(cluster)
        && !cluster.rules.are_modified();
    let hint = if stops_everything {
        phrase!("story.crash.stops")
    } else if is_predictable(cluster) && facts::has_successor(cluster, leader) {
        phrase!("story.crash.hint")
    } else {
        phrase!("story.uncertain")
    };
    (title, hint, vec![Statement::Kill(leader)])
}

/// Builds the split button, which separates the leader and one other server from the majority. That server is one that
/// doesn't run, if there is any, so that the majority can still elect a leader. Otherwise it is the leader's neighbour.
fn split_button(cluster: &Cluster, scene: &Scene) -> ButtonParts {
    let title = phrase!("story.split");
    let members = words::configuration(cluster);
    let old = members.and_then(|it| it.outgoing.as_ref());
    let old_minority = old.map_or(2, |old| old.len() - majority(old.len()));
    let minority = (scene.voters.len() - scene.majority_size()).min(old_minority).min(2);
    if minority == 0 {
        return (title, phrase!("story.split.two"), Vec::new());
    }
    // The servers that are left out would form a third side.
    let voters: BTreeSet<ServerId> =
        scene.voters.iter().chain(old.into_iter().flatten()).chain(&scene.leader).copied().collect();
    // Without a leader, prefer to isolate a server that was down, so that the others can elect a leader at once.
    let first = scene.leader.or(scene.down.first().copied());
    let position = voters.iter().position(|id| Some(*id) == first).unwrap_or(0);
    let mut small: Vec<ServerId> = voters.iter().cycle().skip(position).take(minority).copied().collect();
    if let [first, second] = &mut small[..]
        && let Some(stopped) = scene.down.iter().chain(&scene.paused).find(|id| **id != *first)
    {
        *second = *stopped;
    }
    let learners = members.into_iter().flat_map(|it| it.learners.difference(&voters));
    let large: Vec<ServerId> =
        voters.iter().chain(learners).filter(|id| !small.contains(id)).copied().collect();
    (title, phrase!("story.split.hint"), vec![Statement::Partition(vec![small, large])])
}

fn start_button(cluster: &Cluster, scene: &Scene) -> ButtonParts {
    let servers = &scene.startable;
    if servers.is_empty() {
        return (phrase!("story.start.nobody"), phrase!("story.start.nobody.hint"), Vec::new());
    }
    let title = phrase!("story.start", servers = name_or_count(servers));
    let hint = match will_catch_up(cluster, scene) {
        true => phrase!("story.start.hint", n = servers.len()),
        false => phrase!("story.uncertain"),
    };
    (title, hint, servers.iter().map(|id| Statement::Start(*id)).collect())
}

fn name_or_count(servers: &[ServerId]) -> Slot {
    if servers.len() > 2 { phrase!("count.servers", n = servers.len()).into() } else { Slot::list(servers) }
}
