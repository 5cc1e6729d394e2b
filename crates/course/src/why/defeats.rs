//! Explains an election that a candidate didn't win.

use crate::raft::message::Message;
use crate::raft::note::{Denial, Note};
use crate::raft::server::{Role, Server};
use crate::raft::{ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, Trigger};
use crate::sim::machine::InboxItem;
use crate::sim::packet::Packet;
use crate::sim::statement::Party;
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{self, Sentence, join_sentences};

fn candidate(cluster: &Cluster, id: ServerId) -> Option<&Server> {
    let server = &cluster.machines.get(&id).filter(|machine| machine.is_running())?.host.as_ref()?.server;
    server.votes().map(|_| server)
}

/// Returns whether a server is a candidate with too few votes, and no request or answer of its election is under way.
#[inline(never)] // Keeps it out of the code that a first visit loads first.
pub(crate) fn has_lost(cluster: &Cluster, id: ServerId) -> bool {
    let Some(server) = candidate(cluster, id) else { return false };
    let is_of_election = |packet: &Packet| match packet.message() {
        Some(Message::RequestVote(_) | Message::PreVote(_)) => packet.from == id.into(),
        Some(Message::RequestVoteReply(_) | Message::PreVoteReply(_)) => packet.to == id.into(),
        Some(_) | None => false,
    };
    let flying = cluster.network.in_flight.values().map(|flight| &flight.packet);
    let queued = cluster.machines.values().flat_map(|machine| &machine.inbox).filter_map(InboxItem::packet);
    // A server sends a vote request or an answer only after its term and its vote are on its disk. So a server that is
    // writing to its disk may still send one, and so may a paused server with input waiting.
    let mut busy = cluster
        .machines
        .values()
        .filter(|it| !it.disk.pending.is_empty() || it.paused && !it.inbox.is_empty());
    let may_answer = |voter: &Server| voter.current_term >= server.current_term || is_pre(server);
    !flying.chain(queued).any(|packet| is_of_election(packet))
        && !busy.any(|machine| machine.host.as_ref().is_some_and(|host| may_answer(&host.server)))
}

fn is_pre(candidate: &Server) -> bool {
    matches!(candidate.role, Role::PreCandidate { .. })
}

/// Returns the candidates of a split vote in `term`. The result is empty unless the term has at least two candidates
/// and all of them have lost.
pub(crate) fn split_by(cluster: &Cluster, term: Term) -> Vec<ServerId> {
    let stands =
        |id: &ServerId| candidate(cluster, *id).is_some_and(|it| it.current_term == term && !is_pre(it));
    let candidates: Vec<ServerId> = cluster.machines.keys().copied().filter(stands).collect();
    if candidates.len() > 1 && candidates.iter().all(|id| has_lost(cluster, *id)) {
        candidates
    } else {
        Vec::new()
    }
}

/// Returns the server that received a reply to RequestVote or PreVote in this event; `None` for any other event.
pub(super) fn answered_in(event: &Event) -> Option<ServerId> {
    let packet =
        if let Trigger::Arrival(packet) = &event.trigger { packet } else { event.handled.as_ref()? };
    match (packet.message()?, packet.to) {
        (Message::RequestVoteReply(_) | Message::PreVoteReply(_), Party::Server(id)) => Some(id),
        _ => None,
    }
}

/// Returns whether `event` is not in the future, and no election or pre-vote has begun between it and `cluster.now`.
pub(super) fn is_of_latest_election(cluster: &Cluster, events: &[Event], event: &Event) -> bool {
    let later =
        events[events.partition_point(|it| it.id <= event.id)..].iter().take_while(|it| it.at <= cluster.now);
    event.at <= cluster.now && !later.flat_map(Event::notes).any(|(_, note)| begins_election(note))
}

fn begins_election(note: &Note) -> bool {
    matches!(note, Note::ElectionStarted { .. } | Note::PreVoteStarted { .. })
}

/// Describes the arrival of the last answer in an election that is lost; `None` for any other event.
#[doc(hidden)] // internal
pub fn describe_defeat(cluster: &Cluster, event: &Event) -> Option<Sentence> {
    let id = answered_in(event).filter(|id| has_lost(cluster, *id))?;
    let text = join_sentences([
        words::caption(event).text,
        describe_result(cluster, candidate(cluster, id)?).to_string(),
    ]);
    Some(Sentence { text, section: Some("§5.2") })
}

fn describe_result(cluster: &Cluster, loser: &Server) -> Phrase {
    match &split_by(cluster, loser.current_term)[..] {
        rivals if rivals.contains(&loser.id) => phrase!("story.votes.split", servers = Slot::list(rivals)),
        _ => phrase!("story.votes.lost", s = loser.id),
    }
}

/// Returns the sentences that say why the candidate `s` has lost its election, and a sentence that says what happens
/// next. Returns `None` unless `s` is a candidate that has lost.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn explain(cluster: &Cluster, events: &[Event], s: ServerId) -> Option<(Vec<Phrase>, Phrase)> {
    let server = candidate(cluster, s).filter(|_| has_lost(cluster, s))?;
    let (Role::Candidate { votes } | Role::PreCandidate { votes }) = &server.role else { return None };
    let notes = events.iter().rev().filter(|event| event.at <= cluster.now).flat_map(Event::notes);
    let election = notes.take_while(|(id, note)| *id != s || !begins_election(note));
    let refusals: Vec<(ServerId, Denial)> = election
        .filter_map(|(voter, note)| match note {
            Note::VoteDenied { to, term, why, .. } if *to == s && *term >= server.current_term => {
                Some((voter, *why))
            }
            _ => None,
        })
        .collect();
    let (mut taken, mut newer, mut led, mut silent) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for voter in server.configuration().all_voters().into_iter().filter(|id| !votes.contains(id) && *id != s)
    {
        match refusals.iter().find(|(id, _)| *id == voter).map(|(_, why)| why) {
            Some(Denial::AlreadyVoted(_)) => taken.push(voter),
            Some(Denial::OlderLastTerm { .. } | Denial::ShorterLog { .. }) => newer.push(voter),
            Some(Denial::LeaderNear) => led.push(voter),
            Some(Denial::StaleTerm) | None => silent.push(voter),
        }
    }
    let reasons = [
        (&taken, phrase!("defeat.taken", voters = Slot::list(&taken), s = s)),
        (&newer, phrase!("defeat.newer", voters = Slot::list(&newer), n = newer.len(), s = s)),
        (&led, phrase!("defeat.led", voters = Slot::list(&led))),
        (&silent, phrase!("defeat.silent", voters = Slot::list(&silent), s = s)),
    ];
    let reasons = reasons.into_iter().filter(|(voters, _)| !voters.is_empty()).map(|(_, reason)| reason);
    let result = describe_result(cluster, server);
    let next = if split_by(cluster, server.current_term).contains(&s) {
        phrase!("defeat.split")
    } else {
        phrase!("defeat.next")
    };
    Some(([result].into_iter().chain(reasons).collect(), next))
}
