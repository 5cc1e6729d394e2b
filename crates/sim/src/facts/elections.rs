//! How an election ended, whether anybody can win the next one, and how an old leader gives way to a new one.

use super::{are_majority, log_of, may_lead, reaches_majority, running_server, running_servers};
use crate::raft::log::Log;
use crate::raft::message::Message;
use crate::raft::server::{Effect, Role, Server};
use crate::raft::{ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::sim::packet::Packet;
use crate::sim::statement::DiskFault;

/// The state of one candidate's election or pre-vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Election {
    /// A request or an answer is still under way.
    Open,
    /// This other server has won the candidate's term.
    WonBy(ServerId),
    /// These candidates took votes from each other, and nobody won the term.
    Split(Vec<ServerId>),
    /// The candidate has too few votes, and a rival is not the reason.
    Lost,
}

/// Whether a new election can be won while the same servers are down and the same links are cut.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextElection {
    /// A server would win, or still may get the entries or votes that it lacks.
    Possible,
    /// Only these servers reach a majority, and the logs of that majority are more up to date than theirs (§5.4.1).
    LogsBehind(Vec<ServerId>),
    /// No server reaches a majority.
    NoMajority,
}

/// How a leader of an earlier term gives way to the current leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldLeader {
    /// It still believes that it leads, but the current leader's messages reach it.
    AboutToStepDown(ServerId),
    /// It has stepped down. `at` and `event` are those of that step or of the next leader's election, whichever came last.
    SteppedDown {
        server: ServerId,
        at: Time,
        event: EventId,
        /// Whether it still believed that it led when the next leader was elected.
        has_overlapped: bool,
    },
}

impl Election {
    /// Returns the state of a server's election; `None` unless the server is a running candidate.
    pub fn of(cluster: &Cluster, id: ServerId) -> Option<Election> {
        let server = candidate(cluster, id)?;
        Some(if has_lost(cluster, id) { classify_defeat(cluster, server) } else { Election::Open })
    }
}

fn classify_defeat(cluster: &Cluster, loser: &Server) -> Election {
    if is_pre(loser) {
        return Election::Lost;
    }
    if let Some(winner) = winner_of(cluster, loser.current_term) {
        return Election::WonBy(winner);
    }
    let is_rival = |other: &&Server| {
        other.current_term == loser.current_term && matches!(other.role, Role::Candidate { .. })
    };
    let rivals: Vec<&Server> = running_servers(cluster).filter(is_rival).collect();
    let is_split = rivals.len() > 1
        && rivals.iter().all(|rival| has_lost(cluster, rival.id))
        && rivals.iter().any(|rival| would_win(cluster, rival));
    if is_split { Election::Split(rivals.iter().map(|rival| rival.id).collect()) } else { Election::Lost }
}

/// Returns the server that won a term, even if it has crashed since; `None` if nobody is known to have won.
fn winner_of(cluster: &Cluster, term: Term) -> Option<ServerId> {
    let recorded = cluster.leaders.iter().find(|leader| leader.term == term);
    // A run of real servers can begin with a leader, whose election isn't in the record.
    let known_to_servers =
        || running_servers(cluster).filter(|server| server.current_term == term).find_map(Server::leader);
    recorded.map(|leader| leader.server).or_else(known_to_servers)
}

impl NextElection {
    pub fn of(cluster: &Cluster) -> NextElection {
        let contenders = || running_servers(cluster).filter(|server| may_lead(server));
        if contenders().any(|server| would_win(cluster, server)) {
            return NextElection::Possible;
        }
        let hubs: Vec<ServerId> =
            contenders().map(|server| server.id).filter(|id| reaches_majority(cluster, *id)).collect();
        if hubs.is_empty() {
            NextElection::NoMajority
        } else if may_logs_change(cluster, &hubs) {
            NextElection::Possible
        } else {
            NextElection::LogsBehind(hubs)
        }
    }
}

/// Returns the servers whose full disks keep everybody from being elected, because a vote counts only once it is stored.
/// Returns `None` if somebody leads or may yet win.
pub fn find_blocking_disks(cluster: &Cluster) -> Option<Vec<ServerId>> {
    let is_full = |id: &ServerId| cluster.machines[id].disk.fault == Some(DiskFault::Full);
    let full: Vec<ServerId> = cluster.machines.keys().copied().filter(is_full).collect();
    (!full.is_empty() && !may_elect_without(cluster, &full)).then_some(full)
}

fn may_elect_without(cluster: &Cluster, full: &[ServerId]) -> bool {
    let may_win = |server: &Server| {
        let has_voted = |id: ServerId| {
            let stored = cluster.machines.get(&id).map(|machine| &machine.disk.durable);
            matches!(server.role, Role::Candidate { .. })
                && stored.is_some_and(|it| {
                    it.current_term == server.current_term && it.voted_for == Some(server.id)
                })
        };
        let may_vote = |id: ServerId| has_voted(id) || !full.contains(&id) && cluster.can_talk(server.id, id);
        server.is_leader() || may_vote(server.id) && are_majority(server.configuration(), may_vote)
    };
    cluster.rules.are_modified()
        || super::prospects::has_open_change(cluster)
        || running_servers(cluster).any(may_win)
}

/// Returns whether entries may still reach one of the `hubs` or their neighbours: from a leader, from a message that is
/// under way, or from a candidate that wins with votes that it has already been given.
fn may_logs_change(cluster: &Cluster, hubs: &[ServerId]) -> bool {
    let is_near = |id: ServerId| hubs.iter().any(|hub| cluster.can_talk(*hub, id));
    let near: Vec<ServerId> = cluster.machines.keys().copied().filter(|id| is_near(*id)).collect();
    let has_entries =
        |message: &Message| matches!(message, Message::AppendEntries(_) | Message::InstallSnapshot(_));
    let may_send = |server: &Server| {
        let mut held_back = cluster.machines[&server.id].host.iter().flat_map(|host| host.held_back());
        let is_sending =
            held_back.any(|it| matches!(it, Effect::Send { message, .. } if has_entries(message)));
        (is_sending || server.is_leader() || may_win_this_term(cluster, server))
            && near.iter().any(|id| !cluster.network.is_cut(server.id.into(), (*id).into()))
    };
    let brings_entries = |packet: &Packet| {
        packet.message().is_some_and(has_entries) && near.iter().any(|id| packet.to == (*id).into())
    };
    running_servers(cluster).any(may_send) || cluster.packets_under_way().any(brings_entries)
}

/// Returns whether a candidate has a majority if the votes of servers that it no longer reaches are counted too.
fn may_win_this_term(cluster: &Cluster, server: &Server) -> bool {
    let Role::Candidate { votes } = &server.role else { return false };
    let is_vote_under_way = |id: ServerId| {
        cluster.packets_under_way().any(|packet| {
            let is_granted =
                matches!(packet.message(), Some(Message::RequestVoteReply(it)) if it.vote_granted);
            is_granted && packet.from == id.into() && packet.to == server.id.into()
        })
    };
    are_majority(server.configuration(), |id| {
        votes.contains(&id) || would_vote(cluster, id, server) || is_vote_under_way(id)
    })
}

impl OldLeader {
    /// Returns the earlier leader that is giving way to `leader`, or did so last; `None` if there is none.
    pub fn of(cluster: &Cluster, leader: &Server) -> Option<OldLeader> {
        let is_reached = |old: &&Server| {
            old.is_leader()
                && old.current_term < leader.current_term
                && leader.configuration().contains(old.id)
                && !cluster.network.is_cut(leader.id.into(), old.id.into())
        };
        if let Some(old) = running_servers(cluster).find(is_reached) {
            return Some(OldLeader::AboutToStepDown(old.id));
        }
        let earlier = cluster.leaders.windows(2).filter_map(|pair| {
            let (stepped_down, succeeded) = (pair[0].stepped_down?, pair[1].elected);
            Some((stepped_down.max(succeeded), stepped_down > succeeded, pair[0].server))
        });
        let ((at, event), has_overlapped, server) = earlier.max()?;
        running_server(cluster, server).filter(|old| !old.is_leader())?;
        Some(OldLeader::SteppedDown { server, at, event: EventId(event), has_overlapped })
    }
}

/// Returns whether a server reaches a majority whose logs are no newer than its own (§5.4.1).
pub fn would_win(cluster: &Cluster, candidate: &Server) -> bool {
    are_majority(candidate.configuration(), |id| would_vote(cluster, id, candidate))
}

/// Returns whether some voter would win even if the present leaders got more writes, and so refused their votes.
pub fn has_sure_winner(cluster: &Cluster) -> bool {
    let leads = |id| running_server(cluster, id).is_some_and(Server::is_leader);
    running_servers(cluster).filter(|it| it.configuration().is_voter(it.id)).any(|candidate| {
        are_majority(candidate.configuration(), |id| {
            (id == candidate.id || !leads(id)) && would_vote(cluster, id, candidate)
        })
    })
}

/// Returns whether another voter would win an election without the vote of `leader`.
pub fn has_successor(cluster: &Cluster, leader: ServerId) -> bool {
    let mut others =
        running_servers(cluster).filter(|it| it.id != leader && it.configuration().is_voter(it.id));
    others.any(|it| are_majority(it.configuration(), |id| id != leader && would_vote(cluster, id, it)))
}

/// Returns whether no other server reaches a majority without `leader`, by any running server's configuration.
pub fn is_indispensable(cluster: &Cluster, leader: ServerId) -> bool {
    let others = || running_servers(cluster).filter(|it| it.id != leader);
    !others().any(|hub| {
        others().any(|it| are_majority(it.configuration(), |id| id != leader && cluster.can_talk(hub.id, id)))
    })
}

fn would_vote(cluster: &Cluster, voter: ServerId, candidate: &Server) -> bool {
    let freshness = |log: &Log| (log.last_term(), log.last_index());
    cluster.can_talk(candidate.id, voter)
        && freshness(log_of(&cluster.machines[&voter])) <= freshness(&candidate.log)
}

fn candidate(cluster: &Cluster, id: ServerId) -> Option<&Server> {
    running_server(cluster, id).filter(|server| server.votes().is_some())
}

/// Returns whether a server is a candidate with too few votes, and no request or answer of its election is under way.
fn has_lost(cluster: &Cluster, id: ServerId) -> bool {
    let Some(server) = candidate(cluster, id) else { return false };
    let is_of_election = |packet: &Packet| match packet.message() {
        Some(Message::RequestVote(_) | Message::PreVote(_)) => packet.from == id.into(),
        Some(Message::RequestVoteReply(_) | Message::PreVoteReply(_)) => packet.to == id.into(),
        Some(_) | None => false,
    };
    // A server sends a vote request or an answer only after its term and its vote are on its disk. So a server that is
    // writing to its disk may still send one, and so may a paused server with input waiting.
    let mut busy = cluster
        .machines
        .values()
        .filter(|it| !it.disk.pending.is_empty() || it.paused && !it.inbox.is_empty());
    let may_answer = |voter: &Server| voter.current_term >= server.current_term || is_pre(server);
    !cluster.packets_under_way().any(is_of_election)
        && !busy.any(|machine| machine.host.as_ref().is_some_and(|host| may_answer(&host.server)))
}

fn is_pre(candidate: &Server) -> bool {
    matches!(candidate.role, Role::PreCandidate { .. })
}
