//! Finds each server's answer to each candidate.

use super::counts::{Count, Subject};
use crate::raft::message::Message;
use crate::raft::note::{Denial, Note};
use crate::raft::{ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail};
use crate::sim::packet::{Body, Packet};
use crate::sim::statement::Ends;
use crate::words::language::{Phrase, phrase};

/// One server's answer to a candidate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ballot {
    pub voter: ServerId,
    pub candidate: ServerId,
    /// Whether it answers a pre-vote.
    pub is_pre: bool,
    /// Why the vote was refused; `None` for a yes.
    pub denial: Option<Denial>,
    pub delivery: Delivery,
    /// Whether the link carries something else by now. An arrow on the link would seem to belong to that.
    pub is_link_reused: bool,
    /// Whether the voter has moved on to a later term, or has given its vote to somebody else since.
    pub is_superseded: bool,
}

/// Whether an answer has reached the candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// The answer is in flight, or waits at a paused candidate.
    OnItsWay,
    Arrived,
    /// The network lost the answer.
    Lost,
}

impl Ballot {
    /// Describes the answer from the voter's side, such as `no: S5’s log was too short`.
    pub fn describe(&self) -> Phrase {
        let s = self.candidate;
        match self.denial {
            None if self.delivery == Delivery::Lost => phrase!("tally.yes.lost", s = s),
            None if self.is_pre => phrase!("tally.yes.pre", s = s),
            None => phrase!("tally.yes", s = s),
            Some(why) => self.describe_refusal(why),
        }
    }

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

/// Returns the answers in the elections of these counts, ordered by candidate and voter. An answer that hasn't left its
/// voter isn't among them.
pub(super) fn list(cluster: &Cluster, events: &[Event], elections: &[&Count]) -> Vec<Ballot> {
    let (mut ballots, unread) = read_events(events, elections);
    for count in elections {
        // The election may have begun before the oldest of `events`. The servers' state still shows who voted yes.
        let has_voted = |id: &ServerId| {
            let server = cluster.machines[id].host.as_ref().map(|host| &host.server);
            let vote = server.map(|server| (server.current_term, server.voted_for));
            is_counted(count, *id)
                || unread.contains(&count.server)
                    && cluster.machines[id].disk.pending.is_empty()
                    && count.subject == Subject::Votes
                    && vote == Some((count.term, Some(count.server)))
        };
        for voter in cluster.machines.keys().copied().filter(|id| *id != count.server && has_voted(id)) {
            add(&mut ballots, new_ballot(voter, count, None, Delivery::Arrived));
        }
        for ballot in ballots.iter_mut().filter(|ballot| ballot.candidate == count.server) {
            let voter =
                cluster.machines.get(&ballot.voter).and_then(|it| it.host.as_ref()).map(|host| &host.server);
            ballot.is_superseded = voter.is_some_and(|it| {
                it.current_term > count.term || !ballot.is_pre && it.voted_for != Some(count.server)
            });
            ballot.is_link_reused |=
                cluster.network.in_flight.values().any(|it| is_other_traffic(&it.packet, ballot));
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

/// Reads the answers from the events, back to the start of each election. Also returns the candidates whose elections
/// began before the first of these events.
fn read_events(events: &[Event], elections: &[&Count]) -> (Vec<Ballot>, Vec<ServerId>) {
    // The messages that were sent after the detail that is being read, the newest first.
    let mut later: Vec<&Packet> = Vec::new();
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
            EventDetail::Sent(packet) => {
                later.push(packet);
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
            let ballot = new_ballot(voter, count, denial, delivery);
            if let Some(sent) = later.iter().rposition(|packet| carries(packet, &ballot, term)) {
                let is_link_reused = later[..sent].iter().any(|packet| is_other_traffic(packet, &ballot));
                add(&mut ballots, Ballot { is_link_reused, ..ballot });
            }
        }
    }
    (ballots, open.iter().map(|count| count.server).collect())
}

/// Returns whether a message is this answer to a request of this term.
fn carries(packet: &Packet, ballot: &Ballot, term: Term) -> bool {
    let Some(Message::RequestVoteReply(reply) | Message::PreVoteReply(reply)) = packet.message() else {
        return false;
    };
    let agrees = if reply.vote_granted {
        ballot.denial.is_none() && reply.term == term
    } else {
        ballot.denial.is_some()
    };
    agrees && (packet.from, packet.to) == (ballot.voter.into(), ballot.candidate.into())
}

/// Returns whether a message uses the link of a ballot, and belongs to no election.
fn is_other_traffic(packet: &Packet, ballot: &Ballot) -> bool {
    let link = Ends { from: ballot.voter.into(), to: ballot.candidate.into(), both: true };
    link.cover(packet.from, packet.to) && !packet.kind().contains("Vote")
}

fn new_ballot(voter: ServerId, count: &Count, denial: Option<Denial>, delivery: Delivery) -> Ballot {
    Ballot {
        voter,
        candidate: count.server,
        is_pre: count.subject == Subject::PreVotes,
        denial,
        delivery,
        is_link_reused: false,
        is_superseded: false,
    }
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
    packets
        .any(|packet| is_answer(packet) && (packet.from, packet.to) == ((*voter).into(), (*candidate).into()))
}
