//! Explains why a client is still waiting for its answer.

use super::elections;
use super::explanation::{Explanation, RootCause, Sentences};
use super::majority::{explain_cluster, explain_leader};
use crate::facts::{Connection, DiskState, ProcessState};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::statement::{ClientId, Ends, Statement};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Explains why a client waits; `None` if it has no open request, or nothing is holding it up.
pub(super) fn explain(cluster: &Cluster, events: &[Event], id: ClientId) -> Option<Explanation> {
    let call = cluster.clients.get(&id)?.open.as_ref()?;
    let asked = call.asked;
    let leader = cluster.leader().filter(|leader| call.operation.at.is_none_or(|named| named == *leader));
    if let Some(explanation) = leader.and_then(|leader| explain_cut_from_leader(cluster, id, leader)) {
        return Some(explanation);
    }
    if let Some((root, cause)) = cause_of_silence(cluster, id, asked) {
        return Some(explain_silence(cluster, id, root, cause));
    }
    let leads = cluster.machines.get(&asked)?.host.as_ref()?.server.is_leader();
    if leads {
        return explain_leader(cluster, asked).or_else(|| explain_disk(cluster, asked));
    }
    explain_cluster(cluster)
        .or_else(|| explain_isolated_server(cluster, id, asked))
        .or_else(|| elections::explain(cluster, events))
}

/// Explains that no server can help a client whose link with the leader is cut; `None` if that link works.
fn explain_cut_from_leader(cluster: &Cluster, client: ClientId, leader: ServerId) -> Option<Explanation> {
    let link = match Connection::between(cluster, client.into(), leader.into()) {
        Connection::Open => return None,
        Connection::OnlySends => Ends { from: leader.into(), to: client.into(), both: true },
        Connection::OnlyReceives | Connection::Cut => {
            Ends { from: client.into(), to: leader.into(), both: true }
        }
    };
    let sentences = Sentences {
        cause: vec![phrase!("cause.client.cut", c = client, s = leader)],
        consequence: vec![phrase!("follows.sent_back", c = client, s = leader)],
        advice: vec![phrase!("helps.heal.link", leader = leader, s = client)],
    };
    Some(sentences.explain(RootCause::Cut, vec![Statement::Heal(Some(link))]))
}

/// Finds out why the server that was asked cannot answer, if it can't.
fn cause_of_silence(cluster: &Cluster, client: ClientId, asked: ServerId) -> Option<(RootCause, Phrase)> {
    Some(match ProcessState::of(cluster.machines.get(&asked)?) {
        ProcessState::Crashed => {
            (RootCause::Down(vec![asked]), phrase!("cause.asked.down", c = client, s = asked))
        }
        ProcessState::Paused => {
            (RootCause::Paused(vec![asked]), phrase!("cause.asked.paused", c = client, s = asked))
        }
        ProcessState::Blocked => {
            (RootCause::Disks(vec![asked]), phrase!("cause.asked.blocked", c = client, s = asked))
        }
        ProcessState::Running
            if Connection::between(cluster, client.into(), asked.into()) == Connection::Open =>
        {
            return None;
        }
        ProcessState::Running => (RootCause::Cut, phrase!("cause.asked.cut", c = client, s = asked)),
    })
}

/// Explains what the client will do about a server that doesn't answer.
fn explain_silence(cluster: &Cluster, client: ClientId, root: RootCause, cause: Phrase) -> Explanation {
    let open = cluster.clients.get(&client).and_then(|client| client.open.as_ref());
    let only_here = open.is_some_and(|call| call.operation.at.is_some());
    let deadline = cluster.clients.get(&client).and_then(|client| client.deadline);
    let follows = match deadline.filter(|_| cluster.settings.timers) {
        Some(deadline) if only_here => {
            phrase!("follows.gives_up", c = client, at = words::format_rounded_time(deadline.at))
        }
        Some(deadline) => {
            phrase!("follows.asks_next", c = client, at = words::format_rounded_time(deadline.at))
        }
        None => phrase!("follows.waits", c = client),
    };
    let helps = match only_here {
        true => phrase!("helps.ask_another"),
        false => phrase!("helps.timeout", c = client),
    };
    let remedy = if only_here { Vec::new() } else { vec![Statement::Timeout(client.into())] };
    Sentences { cause: vec![cause], consequence: vec![follows], advice: vec![helps] }.explain(root, remedy)
}

/// Explains a leader that is held up by its own disk.
pub(super) fn explain_disk(cluster: &Cluster, id: ServerId) -> Option<Explanation> {
    let machine = cluster.machines.get(&id)?;
    machine.host.as_ref().filter(|host| host.server.is_leader())?;
    if DiskState::of(cluster, machine) != DiskState::Stuck || cluster.settings.server.early_send {
        return None;
    }
    let sentences = Sentences {
        cause: vec![phrase!("cause.own_disk", s = id)],
        consequence: vec![phrase!("follows.own_disk", s = id)],
        advice: vec![phrase!("helps.disks", servers = id)],
    };
    Some(sentences.explain(RootCause::Disks(vec![id]), vec![Statement::Disk(id, None)]))
}

/// Explains that the server cannot redirect the client, because it is cut off from the leader.
fn explain_isolated_server(cluster: &Cluster, client: ClientId, asked: ServerId) -> Option<Explanation> {
    let leader = cluster.leader().filter(|leader| cluster.network.is_cut((*leader).into(), asked.into()))?;
    let sentences = Sentences {
        cause: vec![phrase!("cause.outsider", c = client, s = asked, leader = leader)],
        consequence: vec![phrase!("follows.outsider", s = asked)],
        advice: vec![phrase!("helps.heal")],
    };
    Some(sentences.explain(RootCause::Cut, vec![Statement::Heal(None)]))
}
