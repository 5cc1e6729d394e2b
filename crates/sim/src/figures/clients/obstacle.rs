//! Finds what keeps a cluster from saving writes, and which event began that. Neither looks at a client.

use crate::facts;
use crate::raft::note::Note;
use crate::raft::quorum::Quorum;
use crate::raft::rules::Rule;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::statement::{DiskFault, Statement};

/// Why no write can be saved.
///
/// Slow links, slow or blocking disks, held messages and partial loss are no obstacles, because they only delay a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// No server reaches a majority, so no election can help.
    NoMajority,
    /// A majority could work together, but has no leader that has committed anything.
    NoLeader,
    /// The leader takes no writes while it hands over, and its successor hasn't committed anything yet.
    Handover,
    /// Disks that are full or fail keep the leader, or any majority, from storing an entry.
    Disks,
}

/// The event that began an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Onset {
    Crash(ServerId),
    Pause(ServerId),
    Cut,
    Disk(ServerId),
    /// This server began an election, or told another one of a higher term.
    HigherTerm(ServerId),
    /// This leader began to hand over.
    Handover(ServerId),
    /// This leader stepped down by itself.
    StepDown(ServerId),
    Members,
}

impl Obstacle {
    pub const ALL: [Obstacle; 4] =
        [Obstacle::NoMajority, Obstacle::NoLeader, Obstacle::Handover, Obstacle::Disks];

    /// Returns what keeps a cluster from saving a write now; `None` if nothing does. During an outage, `is_down`, a new
    /// leader counts only once a majority has answered it.
    pub(super) fn of(cluster: &Cluster, is_down: bool) -> Option<Obstacle> {
        let mut obstacle = None;
        // With one-way cuts or a rule off, the leader that can save may not be the one with the highest term.
        for server in facts::running_servers(cluster) {
            let Role::Leader(state) = &server.role else { continue };
            if !can_commit(cluster, server, true) {
                obstacle = obstacle.or(can_commit(cluster, server, false).then_some(Obstacle::Disks));
            } else if state.transfer.is_some() && !facts::is_rule_off(cluster, Rule::TransferStopsProposals) {
                obstacle = Some(Obstacle::Handover);
            } else if is_down && !is_established(cluster, server) {
                obstacle = Some(Obstacle::NoLeader);
            } else {
                return None;
            }
        }
        obstacle.or_else(|| Some(explain_vacancy(cluster)))
    }
}

/// Returns why no leader reaches a majority.
fn explain_vacancy(cluster: &Cluster) -> Obstacle {
    let mut obstacle = Obstacle::NoMajority;
    for server in facts::running_servers(cluster) {
        let is_reached = |id| facts::are_in_touch(cluster, server.id, id);
        if !is_quorum(cluster, server, &is_reached) {
            continue;
        }
        if is_quorum(cluster, server, &|id| is_reached(id) && can_store(cluster, id)) {
            return Obstacle::NoLeader;
        }
        obstacle = Obstacle::Disks;
    }
    obstacle
}

/// Returns whether a leader reaches a majority that accepts its term and, if `needs_disks` is set, can store its entries.
fn can_commit(cluster: &Cluster, leader: &Server, needs_disks: bool) -> bool {
    let stores = |id| !needs_disks || can_store(cluster, id);
    let acknowledges = |id| {
        facts::are_in_touch(cluster, leader.id, id)
            && facts::running_server(cluster, id).is_some_and(|it| it.current_term <= leader.current_term)
            && stores(id)
    };
    if facts::is_rule_off(cluster, Rule::MajorityCommits) {
        return stores(leader.id);
    }
    // Without early-send, a leader sends an entry only after it has written the entry itself. A failing disk crashes it.
    let sends_early = cluster.settings.server.early_send
        && cluster.machines[&leader.id].disk.fault != Some(DiskFault::Fails);
    (stores(leader.id) || sends_early) && is_quorum(cluster, leader, &acknowledges)
}

fn can_store(cluster: &Cluster, id: ServerId) -> bool {
    !matches!(cluster.machines[&id].disk.fault, Some(DiskFault::Full | DiskFault::Fails))
}

fn is_quorum(cluster: &Cluster, server: &Server, counts: &dyn Fn(ServerId) -> bool) -> bool {
    Quorum::new(server.configuration(), server.id, cluster.rules).reached(counts) == Some(true)
}

/// Returns whether a leader has committed an entry of its term. Without a no-op it has none until a client writes, so it
/// is then enough that a majority has accepted its log.
fn is_established(cluster: &Cluster, leader: &Server) -> bool {
    let term = Some(leader.current_term);
    let Role::Leader(state) = &leader.role else { return false };
    if cluster.settings.server.noop && leader.log.last_term() == leader.current_term {
        return leader.log.term(leader.commit_index) == term;
    }
    let has_inherited_nothing = leader.log.last_index() == Index(0) || leader.log.term(Index(1)) == term;
    let has_accepted =
        |id| id == leader.id || state.progress.get(&id).is_some_and(|it| it.match_index > Index(0));
    has_inherited_nothing || is_quorum(cluster, leader, &has_accepted)
}

impl Onset {
    /// Returns how an event would begin an outage; `None` if it has no effect that explains one.
    pub fn of(event: &Event) -> Option<Onset> {
        let effect = event.news.iter().find_map(|news| match *news {
            EventDetail::Crashed { server, .. } => Some(Onset::Crash(server)),
            EventDetail::Stalled { server, paused: true } => Some(Onset::Pause(server)),
            EventDetail::Server(id, Note::TransferStarted { .. }) => Some(Onset::Handover(id)),
            EventDetail::Server(_, Note::TermAdopted { from, .. }) => Some(Onset::HigherTerm(from)),
            EventDetail::Server(id, Note::ElectionStarted { .. }) => Some(Onset::HigherTerm(id)),
            EventDetail::Server(id, Note::SteppedDown { .. }) => Some(Onset::StepDown(id)),
            EventDetail::Server(_, Note::Configured { .. }) => Some(Onset::Members),
            _ => None,
        });
        let Trigger::Act(statement) = &event.trigger else { return effect };
        effect.or(match **statement {
            Statement::Cut(_) | Statement::Partition(_) | Statement::Link(..) => Some(Onset::Cut),
            Statement::DiskFault(id, _) => Some(Onset::Disk(id)),
            _ => None,
        })
    }
}
