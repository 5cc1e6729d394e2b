//! Explains why a server has no majority: cut links, crashes, pauses or stuck disks.

use std::collections::BTreeSet;
use std::iter::once;

use super::explanation::{Explanation, RootCause, Sentences};
use super::prospects;
use crate::raft::ServerId;
use crate::raft::quorum::majority;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::statement::{DiskFault, Statement};
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// The voters as seen from one server: those that are available, and the others grouped by reason.
struct Reachability {
    server: ServerId,
    voters: usize,
    /// Voters that can store and acknowledge entries, which may include the server itself.
    available: Vec<ServerId>,
    down: Vec<ServerId>,
    paused: Vec<ServerId>,
    /// Voters whose disks are stuck.
    disk_stuck: Vec<ServerId>,
    /// Voters that are cut off in both directions.
    disconnected: Vec<ServerId>,
    /// Voters that hear the server but cannot answer.
    cannot_reply: Vec<ServerId>,
    /// Voters that the server hears but cannot send to.
    cannot_receive: Vec<ServerId>,
}

impl Reachability {
    /// Groups the voters; `None` if no running server knows them. In a joint configuration, it picks the half
    /// that lacks a majority.
    fn of(cluster: &Cluster, server: ServerId) -> Option<Reachability> {
        let configuration = words::configuration(cluster)?;
        let halves = once(&configuration.voters).chain(&configuration.outgoing);
        halves
            .map(|voters| Reachability::of_voters(cluster, server, voters))
            .min_by_key(Reachability::has_majority)
    }

    fn of_voters(cluster: &Cluster, server: ServerId, voters: &BTreeSet<ServerId>) -> Reachability {
        let mut reach = Reachability {
            server,
            voters: voters.len(),
            available: Vec::new(),
            down: Vec::new(),
            paused: Vec::new(),
            disk_stuck: Vec::new(),
            disconnected: Vec::new(),
            cannot_reply: Vec::new(),
            cannot_receive: Vec::new(),
        };
        let cut = |from: ServerId, to: ServerId| from != to && cluster.network.is_cut(from.into(), to.into());
        for id in voters.iter().copied() {
            let Some(machine) = cluster.machines.get(&id) else { continue };
            let group = match (cut(server, id), cut(id, server)) {
                _ if machine.host.is_none() => &mut reach.down,
                _ if machine.paused => &mut reach.paused,
                (true, true) => &mut reach.disconnected,
                (true, false) => &mut reach.cannot_receive,
                (false, true) => &mut reach.cannot_reply,
                (false, false) if is_disk_stuck(cluster, machine) => &mut reach.disk_stuck,
                (false, false) => &mut reach.available,
            };
            group.push(id);
        }
        reach
    }

    fn has_majority(&self) -> bool {
        self.available.len() >= majority(self.voters)
    }

    /// Whether the others can't elect another leader, because too many of them hear this one.
    fn blocks_election(&self) -> bool {
        self.disconnected.len() + self.cannot_receive.len() < majority(self.voters)
    }

    fn is_cut_off(&self) -> bool {
        !(self.disconnected.is_empty() && self.cannot_reply.is_empty() && self.cannot_receive.is_empty())
    }

    /// Returns a phrase for each group of unavailable voters.
    fn causes(&self) -> Vec<Phrase> {
        let (s, n) = (self.server, Vec::len);
        let list = |servers: &[ServerId]| Slot::list(servers.iter().copied());
        let all = [
            (&self.disconnected, phrase!("cause.apart", s = s, others = list(&self.disconnected))),
            (&self.cannot_reply, phrase!("cause.unheard", s = s, others = list(&self.cannot_reply))),
            (&self.cannot_receive, phrase!("cause.deaf", s = s, others = list(&self.cannot_receive))),
            (&self.down, phrase!("cause.down", others = list(&self.down), n = n(&self.down))),
            (&self.paused, phrase!("cause.paused", others = list(&self.paused), n = n(&self.paused))),
            (
                &self.disk_stuck,
                phrase!("cause.disks", others = list(&self.disk_stuck), n = n(&self.disk_stuck)),
            ),
        ];
        all.into_iter().filter(|(servers, _)| !servers.is_empty()).map(|(_, cause)| cause).collect()
    }

    fn root_cause(&self) -> RootCause {
        match self {
            _ if self.is_cut_off() => RootCause::Cut,
            Reachability { down, .. } if !down.is_empty() => RootCause::Down(down.clone()),
            Reachability { paused, .. } if !paused.is_empty() => RootCause::Paused(paused.clone()),
            Reachability { disk_stuck: disks, .. } => RootCause::Disks(disks.clone()),
        }
    }

    /// Returns the advice, and the statements that carry it out.
    fn remedy(&self, cluster: &Cluster) -> (Vec<Phrase>, Vec<Statement>) {
        let (mut advice, mut remedy) = (Vec::new(), Vec::new());
        if self.is_cut_off() {
            advice.push(phrase!("helps.heal"));
            remedy.push(Statement::Heal(None));
        }
        let (restart, statements) = restart(cluster, &self.down);
        advice.extend(restart);
        remedy.extend(statements);
        if !self.paused.is_empty() {
            advice.push(phrase!("helps.resume", servers = Slot::list(&self.paused)));
            remedy.extend(self.paused.iter().map(|id| Statement::Resume(*id)));
        }
        if !self.disk_stuck.is_empty() {
            advice.push(phrase!("helps.disks", servers = Slot::list(&self.disk_stuck)));
            remedy.extend(self.disk_stuck.iter().map(|id| Statement::Disk(*id, None)));
        }
        (advice, remedy)
    }
}

/// Returns the advice and the statements that bring the crashed servers in `down` back.
///
/// A server whose disk was wiped gets only advice, because it can't start again while `Rule::NewDiskNewServer` is on. A
/// failing disk is repaired before its server starts, or the server would crash again.
fn restart(cluster: &Cluster, down: &[ServerId]) -> (Vec<Phrase>, Vec<Statement>) {
    let disk = |id: &ServerId| &cluster.machines[id].disk;
    let (wiped, others): (Vec<ServerId>, Vec<ServerId>) = down
        .iter()
        .partition(|id| disk(id).wiped && cluster.rules.broken().all(|rule| rule != Rule::NewDiskNewServer));
    let failing: Vec<ServerId> =
        others.iter().copied().filter(|id| disk(id).fault == Some(DiskFault::Fails)).collect();
    let advice = [
        (&failing, phrase!("helps.disks", servers = Slot::list(&failing))),
        (&others, phrase!("helps.start", servers = Slot::list(&others))),
        (&wiped, phrase!("helps.wiped", servers = Slot::list(&wiped), n = wiped.len())),
    ];
    let advice =
        advice.into_iter().filter(|(servers, _)| !servers.is_empty()).map(|(_, help)| help).collect();
    let repairs = failing.iter().map(|id| Statement::Disk(*id, None));
    (advice, repairs.chain(others.iter().map(|id| Statement::Start(*id))).collect())
}

/// Returns whether a server's oldest pending write takes at least the shortest election timeout. Only a disk with a
/// fault or with its own write times counts, not one that follows the common setting `fsync`.
pub(super) fn is_disk_stuck(cluster: &Cluster, machine: &Machine) -> bool {
    let (timeout, disk) = (cluster.settings.server.election_timeout.0, &machine.disk);
    (disk.own.is_some() || disk.fault.is_some())
        && disk.pending.front().is_some_and(|write| write.done.0 - write.began.0 >= timeout.0)
}

/// Explains why a leader cannot commit; `None` if the server has a majority or is not a leader.
pub(super) fn explain_leader(cluster: &Cluster, id: ServerId) -> Option<Explanation> {
    let server = &cluster.machines.get(&id)?.host.as_ref().filter(|host| host.server.is_leader())?.server;
    let reach = Reachability::of(cluster, id).filter(|reach| !reach.has_majority())?;
    let newer = cluster.leader().filter(|other| *other != id);
    let newer = newer.filter(|other| {
        let host = cluster.machines.get(other).and_then(|machine| machine.host.as_ref());
        host.is_some_and(|host| host.server.current_term > server.current_term)
    });
    let mut follows = vec![phrase!(
        "follows.leader",
        s = id,
        needed = majority(reach.voters),
        voters = reach.voters,
        reached = reach.available.len()
    )];
    let is_leaving = !server.configuration().contains(id);
    follows.extend(is_leaving.then(|| phrase!("follows.leader.leaving", s = id)));
    follows.extend(newer.map(|leader| phrase!("follows.leader.other", leader = leader)));
    let is_deaf = !reach.cannot_reply.is_empty() && reach.blocks_election();
    if is_deaf && prospects::blocks_elections(cluster, id) {
        follows.push(phrase!("follows.leader.heard", s = id));
    }
    let (mut advice, remedy) = reach.remedy(cluster);
    if is_deaf && !cluster.settings.server.checkquorum && prospects::can_elect(cluster, &|other| other != id)
    {
        advice.push(phrase!("helps.checkquorum", s = id));
    }
    if let Some(leader) = newer.filter(|_| reach.is_cut_off() && words::is_member(cluster, id)) {
        advice.push(phrase!("helps.follows", s = id, leader = leader));
    }
    Some(
        Sentences { cause: reach.causes(), consequence: follows, advice }.explain(reach.root_cause(), remedy),
    )
}

/// Explains why the cluster cannot commit; `None` if some server has a majority and is or can become the
/// leader.
pub(super) fn explain_cluster(cluster: &Cluster) -> Option<Explanation> {
    let blocks_election =
        |id: &ServerId| Reachability::of(cluster, *id).is_some_and(|reach| reach.blocks_election());
    if let Some(explanation) =
        cluster.leader().filter(blocks_election).and_then(|id| explain_leader(cluster, id))
    {
        return Some(explanation);
    }
    let voters = words::configuration(cluster).map(|configuration| configuration.all_voters());
    let Some(voters) = voters else { return explain_all_down(cluster) };
    let running = |id: &ServerId| cluster.machines.get(id).is_some_and(Machine::is_running);
    let reaches: Option<Vec<Reachability>> = voters
        .into_iter()
        .filter(running)
        .map(|id| Reachability::of(cluster, id).filter(|reach| !reach.has_majority()))
        .collect();
    let leader = cluster.leader();
    let best =
        reaches?.into_iter().max_by_key(|reach| (reach.available.len(), Some(reach.server) == leader))?;
    if let Some(explanation) =
        leader.filter(|id| *id == best.server).and_then(|id| explain_leader(cluster, id))
    {
        return Some(explanation);
    }
    let (needed, reached) = (majority(best.voters), best.available.len());
    // Say that nobody can commit only if that is certain. A majority may return by itself: a slow disk finishes in the
    // end, and a change of members may be undone.
    let follows = vec![match prospects::is_hopeless(cluster, &|_| true) {
        true => phrase!("follows.nobody", needed = needed, voters = best.voters, reached = reached),
        false => phrase!("story.takes", needed = needed, voters = best.voters),
    }];
    let (advice, remedy) = best.remedy(cluster);
    Some(Sentences { cause: best.causes(), consequence: follows, advice }.explain(best.root_cause(), remedy))
}

/// Explains a cluster in which every server has crashed.
fn explain_all_down(cluster: &Cluster) -> Option<Explanation> {
    let (down, others): (Vec<_>, Vec<_>) =
        cluster.machines.iter().partition(|(_, machine)| machine.host.is_none());
    if !others.is_empty() || down.is_empty() {
        return None;
    }
    let ids: Vec<ServerId> = down.into_iter().map(|(id, _)| *id).collect();
    let (advice, remedy) = restart(cluster, &ids);
    let sentences = Sentences {
        cause: vec![phrase!("cause.down", others = Slot::list(&ids), n = ids.len())],
        consequence: vec![phrase!("follows.all_down")],
        advice,
    };
    Some(sentences.explain(RootCause::Down(ids), remedy))
}
