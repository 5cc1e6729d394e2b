//! Explains why a server has no majority: cut links, crashes, pauses or stuck disks.

use std::collections::BTreeSet;

use super::explanation::{Explanation, RootCause, Sentences};
use crate::facts::{
    Connection, DiskState, Majority, NextElection, ProcessState, Turnout, VoterSet, are_majority,
    can_save_change, commits_alone, has_left, is_lost_for_good, is_removed, list_learners, may_lead,
    prospects, reaches_majority, running_server, running_servers, would_win,
};
use crate::raft::ServerId;
use crate::raft::membership::Change;
use crate::raft::quorum::majority;
use crate::raft::server::Server;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{DiskFault, Statement};
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// The voters as seen from one server: those that are available, and the others grouped by reason.
struct Reachability {
    server: ServerId,
    voters: usize,
    group: VoterSet,
    /// The members that have no vote.
    learners: Vec<ServerId>,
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

/// A kind of fault that keeps a voter from answering.
#[derive(Clone, Copy, PartialEq)]
enum Obstacle {
    Cut,
    Down,
    /// The voter is down, and can never start again.
    Wiped,
    Paused,
    Disk,
}

impl Obstacle {
    const ALL: [Obstacle; 5] =
        [Obstacle::Cut, Obstacle::Down, Obstacle::Wiped, Obstacle::Paused, Obstacle::Disk];

    /// Returns whether this kind of fault keeps `voter` from answering `hub`.
    fn affects(self, cluster: &Cluster, hub: ServerId, voter: ServerId) -> bool {
        let Some(machine) = cluster.machines.get(&voter) else { return false };
        match self {
            Obstacle::Cut => Connection::between(cluster, hub.into(), voter.into()) != Connection::Open,
            Obstacle::Down => machine.host.is_none() && !is_lost_for_good(cluster, voter),
            Obstacle::Wiped => machine.host.is_none() && is_lost_for_good(cluster, voter),
            Obstacle::Paused => ProcessState::of(machine) == ProcessState::Paused,
            Obstacle::Disk => DiskState::of(cluster, machine) == DiskState::Stuck,
        }
    }
}

/// Returns the kinds of fault that keep `server` from committing, or everybody if nobody else can either. A kind counts if
/// it does that alone, or if it is needed in a combination that does.
fn find_decisive_obstacles(cluster: &Cluster, server: &Server) -> Vec<Obstacle> {
    let members = server.configuration();
    // A set of kinds is a bit mask over `Obstacle::ALL`.
    let kinds = |set: usize| Obstacle::ALL.into_iter().filter(move |kind| set >> *kind as usize & 1 == 1);
    let stops = |set: usize, hub: ServerId| {
        let answers = |voter| !kinds(set).any(|kind| kind.affects(cluster, hub, voter));
        !are_majority(members, answers) || !answers(hub) && !cluster.settings.server.early_send
    };
    let everything = (1 << Obstacle::ALL.len()) - 1;
    let is_deaf = |id: ServerId| cluster.network.is_cut(server.id.into(), id.into());
    let mut hubs = Vec::from_iter(members.all_voters());
    if server.is_leader() && !are_majority(members, is_deaf)
        || !hubs.iter().all(|hub| stops(everything, *hub))
    {
        hubs = vec![server.id];
    }
    let stopping: Vec<usize> =
        (0..=everything).filter(|set| hubs.iter().all(|hub| stops(*set, *hub))).collect();
    let is_minimal = |set: &&usize| !stopping.iter().any(|other| other != *set && other & *set == *other);
    kinds(stopping.iter().filter(is_minimal).fold(0, |all, set| all | set)).collect()
}

impl Reachability {
    /// Groups a server's own voters; `None` if it is down. In a joint configuration, it picks the set that lacks a majority.
    fn of(cluster: &Cluster, server: ServerId) -> Option<Reachability> {
        let turnouts =
            Majority::in_reach(cluster, &cluster.machines.get(&server)?.host.as_ref()?.server).turnouts();
        turnouts
            .into_iter()
            .map(|it| Reachability::of_voters(cluster, server, it))
            .min_by_key(Reachability::has_majority)
    }

    fn of_voters(
        cluster: &Cluster,
        server: ServerId,
        Turnout { group, voters, .. }: Turnout,
    ) -> Reachability {
        let mut reach = Reachability {
            server,
            voters: voters.len(),
            group,
            learners: list_learners(cluster),
            available: Vec::new(),
            down: Vec::new(),
            paused: Vec::new(),
            disk_stuck: Vec::new(),
            disconnected: Vec::new(),
            cannot_reply: Vec::new(),
            cannot_receive: Vec::new(),
        };
        for id in voters.iter().copied() {
            let Some(machine) = cluster.machines.get(&id) else { continue };
            let group =
                match (ProcessState::of(machine), Connection::between(cluster, server.into(), id.into())) {
                    (ProcessState::Crashed, _) => &mut reach.down,
                    (ProcessState::Paused, _) => &mut reach.paused,
                    (_, Connection::Cut) => &mut reach.disconnected,
                    (_, Connection::OnlyReceives) => &mut reach.cannot_receive,
                    (_, Connection::OnlySends) => &mut reach.cannot_reply,
                    (_, Connection::Open) if DiskState::of(cluster, machine) == DiskState::Stuck => {
                        &mut reach.disk_stuck
                    }
                    (_, Connection::Open) => &mut reach.available,
                };
            group.push(id);
        }
        reach
    }

    /// Lists the unavailable voters again, under each kind of fault that is to blame, and under no other.
    fn with_decisive_faults(self, cluster: &Cluster) -> Reachability {
        let Some(host) = &cluster.machines[&self.server].host else { return self };
        let decisive = find_decisive_obstacles(cluster, &host.server);
        if decisive.is_empty() {
            return self;
        }
        let groups = [
            &self.down,
            &self.paused,
            &self.disk_stuck,
            &self.disconnected,
            &self.cannot_reply,
            &self.cannot_receive,
        ];
        let unavailable: BTreeSet<ServerId> = groups.into_iter().flatten().copied().collect();
        let server = self.server;
        let list = |kinds: &[Obstacle]| {
            let is_blamed = |id: &ServerId| {
                kinds.iter().any(|it| decisive.contains(it) && it.affects(cluster, server, *id))
            };
            Vec::from_iter(unavailable.iter().copied().filter(is_blamed))
        };
        let list_cut = |how: Connection| {
            let mut cut = list(&[Obstacle::Cut]);
            cut.retain(|id| Connection::between(cluster, server.into(), (*id).into()) == how);
            cut
        };
        Reachability {
            down: list(&[Obstacle::Down, Obstacle::Wiped]),
            paused: list(&[Obstacle::Paused]),
            disk_stuck: list(&[Obstacle::Disk]),
            disconnected: list_cut(Connection::Cut),
            cannot_reply: list_cut(Connection::OnlySends),
            cannot_receive: list_cut(Connection::OnlyReceives),
            ..self
        }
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

    /// Says which of the two majorities of a joint change is missing; `None` if there is no such change.
    fn describe_joint(&self) -> Option<Phrase> {
        let needed = majority(self.voters);
        let n = self.available.len();
        match self.group {
            VoterSet::All => None,
            VoterSet::Old => Some(phrase!(
                "follows.joint.old",
                s = self.server,
                needed = needed,
                voters = self.voters,
                n = n
            )),
            VoterSet::New => Some(phrase!(
                "follows.joint.new",
                s = self.server,
                needed = needed,
                voters = self.voters,
                n = n
            )),
        }
    }

    /// Says that the learners are no way out; `None` if there are none.
    fn describe_learners(&self) -> Option<Phrase> {
        let n = self.learners.len();
        (n > 0).then(|| phrase!("follows.learners", servers = Slot::list(&self.learners), n = n))
    }

    /// Adds that removing the crashed servers is no way out, unless the others would be a majority. If too many of them
    /// can never start again, the only advice is a new cluster. Returns whether it has named a new cluster.
    fn describe_lasting_loss(
        &self,
        cluster: &Cluster,
        follows: &mut Vec<Phrase>,
        advice: &mut Vec<Phrase>,
        remedy: &mut Vec<Statement>,
    ) -> bool {
        let wiped = self.down.iter().filter(|id| is_lost_for_good(cluster, **id)).count();
        if self.voters - wiped < majority(self.voters) && (remedy.is_empty() || 2 * wiped > self.voters) {
            *advice = vec![phrase!("helps.new_cluster")];
            remedy.clear();
        } else if self.voters - self.down.len() < majority(self.voters) {
            follows.push(phrase!("follows.no_removal"));
        } else {
            return false;
        }
        true
    }

    /// Returns a change of members that gives the leader a majority again, and that it can save; `None` if there is none.
    fn find_way_out(&self, cluster: &Cluster, leader: &Server) -> Option<Change> {
        let removals = self.down.iter().map(|id| Change::Remove(*id));
        let promotions = self.learners.iter().map(|id| Change::Promote(*id));
        // `can_save_change` counts the servers in reach, whatever their disks do.
        let mut changes = removals.chain(promotions).filter(|_| self.disk_stuck.is_empty());
        changes.find(|change| can_save_change(cluster, leader, change))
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

/// Returns a change of members that gives the leader its majority back; `None` if it has one, or there is no such change.
pub(crate) fn find_way_out(cluster: &Cluster) -> Option<Change> {
    let leader = running_server(cluster, cluster.leader()?)?;
    Reachability::of(cluster, leader.id).filter(|reach| !reach.has_majority())?.find_way_out(cluster, leader)
}

/// Returns the advice and the statements that bring the crashed servers in `down` back.
///
/// A server whose disk was wiped is left out, because it can't start again while `Rule::NewDiskNewServer` is on. A
/// failing disk is repaired before its server starts, or the server would crash again.
fn restart(cluster: &Cluster, down: &[ServerId]) -> (Vec<Phrase>, Vec<Statement>) {
    let disk = |id: &ServerId| &cluster.machines[id].disk;
    let others: Vec<ServerId> = down.iter().copied().filter(|id| !is_lost_for_good(cluster, *id)).collect();
    let failing: Vec<ServerId> =
        others.iter().copied().filter(|id| disk(id).fault == Some(DiskFault::Fails)).collect();
    let advice = [
        (&failing, phrase!("helps.disks", servers = Slot::list(&failing))),
        (&others, phrase!("helps.start", servers = Slot::list(&others))),
    ];
    let advice =
        advice.into_iter().filter(|(servers, _)| !servers.is_empty()).map(|(_, help)| help).collect();
    let repairs = failing.iter().map(|id| Statement::Disk(*id, None));
    (advice, repairs.chain(others.iter().map(|id| Statement::Start(*id))).collect())
}

/// Names the crashed servers in `down` that can never start again; `None` if there are none.
pub(crate) fn describe_wiped(cluster: &Cluster, down: &[ServerId]) -> Option<Phrase> {
    let wiped: Vec<ServerId> = down.iter().copied().filter(|id| is_lost_for_good(cluster, *id)).collect();
    (!wiped.is_empty()).then(|| phrase!("helps.wiped", servers = Slot::list(&wiped), n = wiped.len()))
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
    if commits_alone(cluster) {
        let (advice, remedy) = reach.remedy(cluster);
        let consequence = vec![phrase!("follows.leader.alone", s = id)];
        return Some(
            Sentences { cause: reach.causes(), consequence, advice }.explain(reach.root_cause(), remedy),
        );
    }
    let (needed, voters, reached) = (majority(reach.voters), reach.voters, reach.available.len());
    let slow_disks =
        reach.disk_stuck.iter().filter(|id| cluster.machines[id].disk.fault != Some(DiskFault::Full));
    let is_only_slow = reached + slow_disks.count() >= needed;
    let mut follows = vec![reach.describe_joint().unwrap_or(match reach.learners.is_empty() {
        _ if is_only_slow => {
            phrase!("follows.leader.slow", needed = needed, voters = voters, reached = reached)
        }
        true => phrase!("follows.leader", s = id, needed = needed, voters = voters, reached = reached),
        false => {
            phrase!("follows.leader.learners", s = id, needed = needed, voters = voters, reached = reached)
        }
    })];
    let way_out = reach.find_way_out(cluster, server).filter(|_| newer.is_none());
    let may_promote = reach.learners.iter().any(|it| can_save_change(cluster, server, &Change::Promote(*it)));
    follows.extend(reach.describe_learners().filter(|_| newer.is_none() && !may_promote));
    follows.extend(Majority::of_read(server).map(|_| phrase!("follows.leader.read", s = id)));
    let is_leaving = !server.configuration().contains(id);
    follows.extend(is_leaving.then(|| phrase!("follows.leader.leaving", s = id)));
    follows.extend(newer.map(|leader| phrase!("follows.leader.other", leader = leader)));
    let has_other_voters = |other: &ServerId| {
        running_server(cluster, *other)
            .is_some_and(|it| it.configuration().voters != server.configuration().voters)
    };
    follows.extend(
        newer
            .filter(has_other_voters)
            .map(|leader| phrase!("follows.leader.voters", s = id, leader = leader)),
    );
    let is_deaf = !reach.cannot_reply.is_empty() && reach.blocks_election();
    if is_deaf && prospects::blocks_elections(cluster, id) {
        follows.push(phrase!("follows.leader.heard", s = id));
    } else {
        follows.extend(describe_loyal_servers(cluster, id).filter(|_| newer.is_none()));
    }
    // Servers that are only cut off or paused may return, and a removal may then succeed.
    let is_beyond_repair = reach.voters - reach.down.len() < majority(reach.voters - 1)
        || reach.available.len() + reach.down.len() == reach.voters;
    let reach = reach.with_decisive_faults(cluster);
    follows.extend(describe_wiped(cluster, &reach.down));
    let (mut advice, mut remedy) = reach.remedy(cluster);
    let mut advises_new_cluster = false;
    if way_out.is_some() {
        follows.push(phrase!("follows.way_out"));
    } else if is_beyond_repair && prospects::is_at_rest(server) && newer.is_none() {
        advises_new_cluster = reach.describe_lasting_loss(cluster, &mut follows, &mut advice, &mut remedy);
    }
    let sentences = Sentences { cause: reach.causes(), consequence: follows, advice };
    Some(Explanation { advises_new_cluster, ..sentences.explain(reach.root_cause(), remedy) })
}

/// Names the servers that could replace a leader without a majority, if they all still hear it, and the settings keep
/// the other servers from deposing it.
fn describe_loyal_servers(cluster: &Cluster, leader: ServerId) -> Option<Phrase> {
    let options = &cluster.settings.server;
    let could_win =
        running_servers(cluster).filter(|it| it.id != leader && may_lead(it) && would_win(cluster, it));
    let servers: Vec<ServerId> = could_win.map(|server| server.id).collect();
    let all_hear_it =
        !servers.is_empty() && servers.iter().all(|id| !cluster.network.is_cut(leader.into(), (*id).into()));
    (all_hear_it && !options.checkquorum && (options.prevote || options.stickiness)).then(|| {
        phrase!("follows.leader.loyal", servers = Slot::list(&servers), n = servers.len(), s = leader)
    })
}

/// Explains that nobody can be elected, because the only servers that reach a majority lack entries.
pub(super) fn explain_outdated_hubs(cluster: &Cluster) -> Option<Explanation> {
    let NextElection::LogsBehind(hubs) = NextElection::of(cluster) else { return None };
    let sentences = Sentences {
        cause: vec![phrase!("story.deadlock.means", servers = Slot::list(&hubs), n = hubs.len())],
        consequence: vec![phrase!("follows.deadlock")],
        advice: vec![phrase!("helps.heal")],
    };
    (cluster.network.any_cut() && !cluster.rules.are_modified())
        .then(|| sentences.explain(RootCause::Cut, vec![Statement::Heal(None)]))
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
    if words::configuration(cluster).is_none() {
        return explain_all_down(cluster);
    }
    let mut minorities = Vec::new();
    for server in
        running_servers(cluster).filter(|server| may_lead(server) && !is_removed(cluster, server.id))
    {
        let reach = Reachability::of(cluster, server.id)?;
        if !reach.has_majority() {
            minorities.push(reach);
        } else if reaches_majority(cluster, server.id) {
            let is_doubtful = cluster.network.any_cut() && !would_win(cluster, server);
            return is_doubtful.then(|| explain_outdated_hubs(cluster))?;
        }
    }
    if minorities.is_empty() {
        // Only learners run, so one of them speaks for the cluster.
        let learners = list_learners(cluster).into_iter().filter(|id| running_server(cluster, *id).is_some());
        minorities
            .extend(learners.filter_map(|id| Reachability::of(cluster, id)).filter(|it| !it.has_majority()));
    }
    let leader = cluster.leader();
    let best = minorities.into_iter().max_by_key(|reach| {
        let leads = Some(reach.server) == leader;
        // A count of one group of a joint change can't be compared with the other counts.
        (leads && reach.group != VoterSet::All, reach.available.len(), leads)
    })?;
    if let Some(explanation) =
        leader.filter(|id| *id == best.server).and_then(|id| explain_leader(cluster, id))
    {
        return Some(explanation);
    }
    let best = best.with_decisive_faults(cluster);
    let (needed, reached) = (majority(best.voters), best.available.len());
    // Say that nobody can commit only if that is certain. A majority may return by itself: a slow disk finishes in the
    // end, and a change of members may be undone.
    let is_hopeless = prospects::is_hopeless(cluster, &|_| true);
    let mut follows = vec![match best.describe_joint() {
        Some(joint) => joint,
        None if is_hopeless && !prospects::has_open_change(cluster) => match best.learners.is_empty() {
            true => phrase!("follows.nobody", needed = needed, voters = best.voters, reached = reached),
            false => {
                phrase!("follows.nobody.learners", needed = needed, voters = best.voters, reached = reached)
            }
        },
        None => phrase!(
            "follows.needs",
            s = best.server,
            needed = needed,
            voters = best.voters,
            reached = reached
        ),
    }];
    follows.extend(best.describe_learners());
    follows.extend(describe_wiped(cluster, &best.down));
    let (mut advice, mut remedy) = best.remedy(cluster);
    let advises_new_cluster =
        is_hopeless && best.describe_lasting_loss(cluster, &mut follows, &mut advice, &mut remedy);
    let sentences = Sentences { cause: best.causes(), consequence: follows, advice };
    Some(Explanation { advises_new_cluster, ..sentences.explain(best.root_cause(), remedy) })
}

/// Explains a cluster in which every server has crashed.
fn explain_all_down(cluster: &Cluster) -> Option<Explanation> {
    let (down, others): (Vec<_>, Vec<_>) =
        cluster.machines.iter().partition(|(_, machine)| machine.host.is_none());
    if !others.is_empty() || down.is_empty() {
        return None;
    }
    let ids: Vec<ServerId> =
        down.into_iter().map(|(id, _)| *id).filter(|id| !has_left(cluster, *id)).collect();
    let (advice, remedy) = restart(cluster, &ids);
    let sentences = Sentences {
        cause: vec![phrase!("cause.down", others = Slot::list(&ids), n = ids.len())],
        consequence: [phrase!("follows.all_down")].into_iter().chain(describe_wiped(cluster, &ids)).collect(),
        advice,
    };
    Some(sentences.explain(RootCause::Down(ids), remedy))
}
