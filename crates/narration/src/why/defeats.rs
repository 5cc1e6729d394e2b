//! Explains an election that a candidate didn't win, and votes that were refused.

use crate::facts::{Election, NextElection, running_server};
use crate::raft::ServerId;
use crate::raft::message::Message;
use crate::raft::note::{Denial, Note};
use crate::raft::server::Role;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::statement::Party;
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// The number of refused votes that are explained together.
const MAX_EXPLAINED_REFUSALS: usize = 3;

/// Returns the server that received a reply to RequestVote or PreVote in this event; `None` for any other event.
pub(crate) fn answered_in(event: &Event) -> Option<ServerId> {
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

/// Says how a candidate's election has ended; `None` if it hasn't, or if the server is no candidate. `name` lists the
/// rivals of a split vote.
pub(crate) fn describe_result(
    cluster: &Cluster,
    s: ServerId,
    name: fn(&[ServerId]) -> Slot,
) -> Option<Phrase> {
    Some(match Election::of(cluster, s)? {
        Election::Open => return None,
        Election::WonBy(winner) => phrase!("story.votes.won_by", s = s, winner = winner),
        Election::Split(rivals) => phrase!("story.votes.split", servers = name(&rivals)),
        Election::Lost => phrase!("story.votes.lost", s = s),
    })
}

/// Returns the sentences that say why the candidate `s` has lost its election, and a sentence that says what happens
/// next. Returns `None` unless `s` is a candidate that has lost.
pub(crate) fn explain(cluster: &Cluster, events: &[Event], s: ServerId) -> Option<(Vec<Phrase>, Phrase)> {
    let result = describe_result(cluster, s, |rivals| Slot::list(rivals))?;
    let server = running_server(cluster, s)?;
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
    let next = match Election::of(cluster, s)? {
        Election::Split(_) => phrase!("defeat.split"),
        _ if NextElection::of(cluster) != NextElection::Possible => phrase!("defeat.hopeless"),
        Election::Open | Election::WonBy(_) | Election::Lost => phrase!("defeat.next"),
    };
    Some(([result].into_iter().chain(reasons).collect(), next))
}

/// Describes the latest refused votes in these events, and the rules that caused them; `None` if no vote was refused.
pub(crate) fn describe_refusals(events: &[Event]) -> Option<(Vec<Phrase>, Vec<Phrase>)> {
    let mut pairs = Vec::new();
    let mut refusals = Vec::new();
    let mut rules = Vec::new();
    for (event, news) in events.iter().rev().flat_map(|event| event.news.iter().map(move |it| (event, it))) {
        let EventDetail::Server(voter, Note::VoteDenied { to, why, .. }) = news else { continue };
        if pairs.contains(&(voter, to)) || pairs.len() == MAX_EXPLAINED_REFUSALS {
            continue;
        }
        pairs.push((voter, to));
        refusals.insert(0, words::explain_refusal((event, news)).in_selected_words());
        let rule = match why {
            Denial::AlreadyVoted(_) => phrase!("refusal.one_vote"),
            Denial::OlderLastTerm { .. } | Denial::ShorterLog { .. } => phrase!("refusal.log"),
            Denial::StaleTerm => phrase!("refusal.term"),
            Denial::LeaderNear => phrase!("refusal.leader"),
        };
        if !rules.contains(&rule) {
            rules.insert(0, rule);
        }
    }
    (!refusals.is_empty()).then_some((refusals, rules))
}
