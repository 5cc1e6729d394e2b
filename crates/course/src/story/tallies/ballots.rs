//! Finds each server's answer to each candidate.

use super::counts::{Count, Subject};
use crate::raft::ServerId;
use crate::raft::message::Message;
use crate::raft::note::{Denial, Note};
use crate::raft::server::Effect;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail};
use crate::sim::packet::{Body, Packet};
use crate::words::language::{Phrase, phrase};

/// One server's answer to a candidate.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct Ballot {
    pub voter: ServerId,
    pub candidate: ServerId,
    /// Whether it answers a pre-vote.
    pub is_pre: bool,
    /// Why the vote was refused; `None` for a yes.
    pub denial: Option<Denial>,
    pub delivery: Delivery,
}

/// Whether an answer has reached the candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)] // internal
pub enum Delivery {
    /// The answer waits for the voter's disk write, is in flight, or waits at a paused candidate.
    OnItsWay,
    Arrived,
    /// The network lost the answer, or the voter crashed before sending it.
    Lost,
}

impl Ballot {
    /// Describes the answer from the voter's side, such as `no: S5’s log is too short`.
    pub fn describe(&self) -> Phrase {
        let s = self.candidate;
        match self.denial {
            None if self.delivery == Delivery::Lost => phrase!("tally.yes.lost", s = s),
            None if self.is_pre => phrase!("tally.yes.pre", s = s),
            None => phrase!("tally.yes", s = s),
            Some(why) => self.describe_refusal(why),
        }
    }

    #[inline(never)] // Keeps it out of the code that a first visit loads.
    fn describe_refusal(&self, why: Denial) -> Phrase {
        let s = self.candidate;
        match why {
            Denial::AlreadyVoted(other) if other == self.voter => phrase!("tally.no.own", s = s),
            Denial::AlreadyVoted(other) => phrase!("tally.no.voted", s = s, other = other),
            Denial::StaleTerm => phrase!("tally.no.term", s = s),
            Denial::OlderLastTerm { .. } => phrase!("tally.no.older", s = s),
            Denial::ShorterLog { .. } => phrase!("tally.no.shorter", s = s),
            Denial::LeaderNear => phrase!("tally.no.leader", s = s),
        }
    }
}

/// Returns the answers in the elections of these counts, ordered by candidate and voter.
#[inline(never)] // Keeps it out of the code that a first visit loads first.
pub(super) fn list(cluster: &Cluster, events: &[Event], elections: &[&Count]) -> Vec<Ballot> {
    let mut ballots = read_events(events, elections);
    for count in elections {
        // The election may have begun before the oldest of `events`. The servers' state still shows who voted yes.
        let has_voted = |id: &ServerId| {
            let server = cluster.machines[id].host.as_ref().map(|host| &host.server);
            let vote = server.map(|server| (server.current_term, server.voted_for));
            is_counted(count, *id)
                || count.subject == Subject::Votes && vote == Some((count.term, Some(count.server)))
        };
        for voter in cluster.machines.keys().copied().filter(|id| *id != count.server && has_voted(id)) {
            add(&mut ballots, new_ballot(voter, count, None, Delivery::Arrived));
        }
        for ballot in ballots.iter_mut().filter(|ballot| ballot.candidate == count.server) {
            if is_counted(count, ballot.voter) {
                ballot.delivery = Delivery::Arrived;
            } else if is_on_its_way(cluster, ballot) {
                ballot.delivery = Delivery::OnItsWay;
            } else if ballot.denial.is_none() && !count.is_reached && is_missed(count, ballot.voter) {
                let is_queued = cluster.machines[&count.server].paused;
                ballot.delivery = if is_queued { Delivery::OnItsWay } else { Delivery::Lost };
            }
        }
    }
    ballots
}

/// Reads the answers from the events, back to the start of each election.
fn read_events(events: &[Event], elections: &[&Count]) -> Vec<Ballot> {
    let (mut ballots, mut lost, mut open) = (Vec::new(), Vec::new(), elections.to_vec());
    for detail in events.iter().rev().flat_map(|event| event.news.iter().rev()) {
        let (voter, to, term, is_pre, denial) = match detail {
            _ if open.is_empty() => break,
            EventDetail::Server(id, Note::VoteGranted { to, term, pre }) => (*id, *to, *term, *pre, None),
            EventDetail::Server(id, Note::VoteDenied { to, term, pre, why }) => {
                (*id, *to, *term, *pre, Some(*why))
            }
            EventDetail::Server(id, Note::ElectionStarted { .. } | Note::PreVoteStarted { .. }) => {
                open.retain(|count| count.server != *id);
                continue;
            }
            EventDetail::Lost(packet, _) if is_answer(packet) => {
                lost.push((packet.from, packet.to));
                continue;
            }
            _ => continue,
        };
        // A pre-vote asks about the next term.
        let asked = |count: &Count| match count.subject == Subject::PreVotes {
            true => (count.server, count.term.next(), true),
            false => (count.server, count.term, false),
        };
        if let Some(count) = open.iter().find(|count| asked(count) == (to, term, is_pre)) {
            let delivery =
                if lost.contains(&(voter.into(), to.into())) { Delivery::Lost } else { Delivery::Arrived };
            add(&mut ballots, new_ballot(voter, count, denial, delivery));
        }
    }
    ballots
}

fn new_ballot(voter: ServerId, count: &Count, denial: Option<Denial>, delivery: Delivery) -> Ballot {
    Ballot { voter, candidate: count.server, is_pre: count.subject == Subject::PreVotes, denial, delivery }
}

/// Adds an answer, unless `ballots` already has this voter's answer to this candidate. A duplicated request is answered
/// twice, and in that case a yes replaces a no.
fn add(ballots: &mut Vec<Ballot>, new: Ballot) {
    match ballots.iter_mut().find(|known| (known.voter, known.candidate) == (new.voter, new.candidate)) {
        Some(known) if known.denial.is_some() && new.denial.is_none() => *known = new,
        Some(_) => {}
        None => ballots
            .insert(ballots.partition_point(|it| (it.candidate, it.voter) < (new.candidate, new.voter)), new),
    }
}

fn is_counted(count: &Count, voter: ServerId) -> bool {
    count.rows.iter().any(|row| row.got.contains(&voter))
}

/// Returns whether `voter` is in a set of voters that still lacks its majority. If so, a yes from `voter` would be in
/// the count, had it arrived.
fn is_missed(count: &Count, voter: ServerId) -> bool {
    count.rows.iter().any(|row| row.voters.contains(&voter) && row.got.len() < row.needed())
}

fn is_answer(packet: &Packet) -> bool {
    matches!(packet.body, Body::Server(Message::RequestVoteReply(_) | Message::PreVoteReply(_)))
}

fn is_on_its_way(cluster: &Cluster, Ballot { voter, candidate, .. }: &Ballot) -> bool {
    let mut packets = cluster.network.in_flight.values().map(|flight| &*flight.packet);
    let mut held_back = cluster.machines[voter].host.iter().flat_map(|host| host.held_back());
    packets
        .any(|packet| is_answer(packet) && (packet.from, packet.to) == ((*voter).into(), (*candidate).into()))
        || held_back.any(|effect| matches!(effect, Effect::Send { to, .. } if to == candidate))
}
