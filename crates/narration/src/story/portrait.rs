//! Describes one server in plain language.

use super::insight::Reason;
use super::scene::Scene;
use crate::facts::{Majority, running_servers};
use crate::raft::ServerId;
use crate::raft::server::Role;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::why::{self, Subject};
use crate::words::language::phrase;

/// What a newcomer wants to know about a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerDescription {
    /// The server.
    pub server: ServerId,
    /// What it is doing.
    pub text: String,
    /// Why the server cannot commit although it is a leader; otherwise `None`.
    pub commit_problem: Option<Reason>,
}

/// Describes a server.
pub fn portrait(cluster: &Cluster, events: &[Event], id: ServerId) -> ServerDescription {
    let scene = Scene::of(cluster);
    let running = running_servers(cluster).find(|server| server.id == id);
    let is_stuck = running.is_some_and(|server| server.is_leader()) && scene.working_leader() != Some(id);
    let text = match running.map(|server| &server.role) {
        None if cluster.machines.get(&id).is_some_and(|machine| machine.paused) => phrase!("portrait.paused"),
        None if cluster.machines.get(&id).is_some_and(|it| it.disk.wiped) => {
            phrase!("inspector.server_wiped")
        }
        None => phrase!("portrait.crashed"),
        Some(Role::Leader { .. }) if is_stuck => phrase!("portrait.old_leader"),
        Some(Role::Leader { .. }) => phrase!("portrait.leader"),
        Some(Role::Candidate { .. } | Role::PreCandidate { .. }) => match running.map(Majority::of_votes) {
            Some(Majority::Single(votes)) => phrase!("portrait.candidate", needed = votes.needed()),
            Some(Majority::Joint { .. }) | None => phrase!("portrait.candidate.joint"),
        },
        Some(Role::Follower { .. }) if !scene.voters.contains(&id) => phrase!("portrait.no_vote"),
        Some(Role::Follower { leader: Some(leader) }) => phrase!("portrait.follower", s = *leader),
        Some(Role::Follower { leader: None }) => phrase!("portrait.waits"),
    };
    let trouble = is_stuck.then(|| why::why(cluster, events, Subject::Role(id))?.explanation).flatten();
    ServerDescription { server: id, text: text.to_string(), commit_problem: trouble.map(Reason::from) }
}
