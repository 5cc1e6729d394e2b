//! Explains why a client is still waiting for its answer, or was turned away.

use super::explanation::{Explanation, RootCause, Sentences};
use super::majority::{explain_cluster, explain_leader};
use super::{elections, stalls};
use crate::facts::{Connection, DiskState, ProcessState, Refusal, Reply, Trace, WriteState, running_server};
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::statement::{ClientId, Ends, Statement};
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// Explains why a client waits; `None` if it has no open request, or nothing is holding it up.
pub(super) fn explain(cluster: &Cluster, events: &[Event], id: ClientId) -> Option<Explanation> {
    let call = cluster.clients.get(&id)?.open.as_ref()?;
    let leads = running_server(cluster, call.asked).is_some_and(|server| server.is_leader());
    stalls::explain_as_cuts(cluster, &|cluster| explain_fault(cluster, id, call))
        .or_else(|| (!leads).then(|| elections::explain(cluster, events))?)
}

/// Explains the fault that holds a call up; `None` if there is none.
fn explain_fault(cluster: &Cluster, id: ClientId, call: &Call) -> Option<Explanation> {
    let asked = call.asked;
    let leader = cluster.leader().filter(|leader| call.operation.at.is_none_or(|named| named == *leader));
    if let Some(explanation) = leader.and_then(|leader| explain_cut_from_leader(cluster, id, leader)) {
        return Some(explanation);
    }
    if let Some((root, cause)) = cause_of_silence(cluster, id, asked) {
        return Some(explain_silence(cluster, id, call, root, cause));
    }
    let leads = cluster.machines.get(&asked)?.host.as_ref()?.server.is_leader();
    if leads {
        return explain_leader(cluster, asked).or_else(|| explain_disk(cluster, asked));
    }
    explain_cluster(cluster).or_else(|| explain_isolated_server(cluster, id, asked))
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

/// Explains what the client will do about a server that doesn't answer, and what has become of its write.
fn explain_silence(
    cluster: &Cluster,
    client: ClientId,
    call: &Call,
    root: RootCause,
    cause: Phrase,
) -> Explanation {
    let write = (!call.operation.command.reads_only()).then(|| Trace::of(cluster, client, call));
    let is_saved = write.as_ref().is_some_and(|write| write.state == WriteState::Saved);
    let may_count = is_saved || write.is_some() && cluster.can_commit_request(client, call.sequence);
    let mut consequence = Vec::from_iter(write.and_then(|write| describe_progress(cluster, &write)));
    consequence.push(describe_wait(cluster, client, call));
    let (advice, remedy) = match call.operation.at {
        Some(_) if is_saved => (vec![phrase!("helps.no_repeat")], Vec::new()),
        Some(_) if may_count => (vec![phrase!("helps.await_outcome")], Vec::new()),
        Some(_) => (vec![phrase!("helps.ask_another")], Vec::new()),
        None => {
            // A client's own retry has the same request number, which the servers recognise.
            let is_recognised =
                cluster.settings.sessions && cluster.rules.broken().all(|rule| rule != Rule::SessionOnce);
            let mut advice = vec![phrase!("helps.timeout", c = client)];
            advice.extend((may_count && !is_recognised).then(|| phrase!("helps.may_count_twice")));
            (advice, vec![Statement::Timeout(client.into())])
        }
    };
    Sentences { cause: vec![cause], consequence, advice }.explain(root, remedy)
}

/// Says how far a write has come without the server that was asked; `None` if no other server can complete it.
fn describe_progress(cluster: &Cluster, write: &Trace) -> Option<Phrase> {
    let what = write.label();
    let s = write.call.asked;
    if write.state == WriteState::Saved {
        return Some(phrase!("follows.saved.unanswered", what = what, s = s, c = write.client));
    }
    let mut others = write.holders();
    others.retain(|id| *id != s);
    if others.is_empty() || !cluster.can_commit_request(write.client, write.call.sequence) {
        return None;
    }
    match cluster.leader() {
        Some(leader) if others.contains(&leader) => {
            Some(phrase!("follows.inherited", leader = leader, what = what, s = s, c = write.client))
        }
        Some(_) | None => Some(phrase!("follows.copied", what = what, servers = Slot::list(others))),
    }
}

/// Says how long a client waits, and what it does then.
fn describe_wait(cluster: &Cluster, client: ClientId, call: &Call) -> Phrase {
    let deadline = cluster.clients[&client].deadline.filter(|_| cluster.settings.timers);
    match (deadline.map(|it| words::format_rounded_time(it.at)), call.operation.at) {
        (Some(at), Some(_)) => phrase!("follows.gives_up", c = client, at = at),
        (Some(at), None) => phrase!("follows.asks_next", c = client, at = at),
        (None, Some(_)) => phrase!("follows.waits.here", c = client, s = call.asked),
        (None, None) => phrase!("follows.waits", c = client),
    }
}

/// Says what the server answered when it refused a call.
pub(crate) fn describe_refusal(call: &Call) -> Phrase {
    let s = call.asked;
    match Refusal::of(call) {
        Some(Refusal::NamesLeader(leader)) => phrase!("result.turned_away.leader", s = s, leader = leader),
        Some(Refusal::KnowsNoLeader) => phrase!("result.turned_away.no_leader", s = s),
        Some(Refusal::HandsOver) => phrase!("result.turned_away.handover", s = s),
        None if Reply::of(call) == Reply::Busy => phrase!("result.busy", s = s),
        None => phrase!("result.turned_away", s = s),
    }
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
