//! Describes the current state of a subject in one sentence.

use super::Subject;
use super::clients::describe_refusal;
use super::entry::{self, EntryStatus, Verdict};
use crate::facts::{Connection, Effect, Freshness, Majority, Reply, Trace, WriteState};
use crate::raft::note::Note;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId};
use crate::sim::client::Client;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::machine::Machine;
use crate::sim::statement::Party;
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// Describes a subject. Returns `None` if it doesn't exist, and for events, which have captions.
pub(super) fn sentence(cluster: &Cluster, subject: Subject) -> Option<Phrase> {
    let server = |id: ServerId| Some(&cluster.machines.get(&id)?.host.as_ref()?.server);
    match subject {
        Subject::Event(_) => None,
        Subject::Role(id) => Some(describe_role(id, cluster.machines.get(&id)?)),
        Subject::Term(id) => Some(phrase!("is.term", s = id, term = server(id)?.current_term)),
        Subject::Vote(id) => Some(describe_vote(server(id)?)),
        Subject::Commit(id) => Some(match server(id)?.commit_index {
            Index(0) => phrase!("is.commit.nothing", s = id),
            index => phrase!("is.commit", s = id, index = index),
        }),
        Subject::Log(id) => {
            let last = server(id)?.log.last_index();
            Some(phrase!("is.log", s = id, index = last, term = server(id)?.log.last_term()))
        }
        Subject::Entry(id, index) => {
            Some(describe_entry(cluster, id, index, &entry::entry_status(cluster, id, index)?))
        }
        Subject::Message(id) => {
            let packet = &cluster.network.in_flight.get(&id)?.packet;
            Some(phrase!("is.message", message = words::message_label(packet)))
        }
        Subject::Link(from, to) => Some(describe_link(cluster, from, to)),
        Subject::Client(id) => Some(describe_client(cluster, cluster.clients.get(&id)?)),
    }
}

/// Names the cause of an event that no rule decided.
pub(super) fn describe_other_cause(cluster: &Cluster, event: &Event) -> Phrase {
    let lost = event.news.iter().any(|news| matches!(news, EventDetail::Lost(..)));
    match &event.trigger {
        Trigger::Act(statement) if statement.is_expiry() => phrase!("unruled.expiry"),
        Trigger::Timer(_)
            if event.notes().any(|(_, note)| matches!(note, Note::Appended { .. }))
                && event.cause.is_none() =>
        {
            phrase!("unruled.expiry")
        }
        Trigger::Act(_) if cluster.is_replay() => phrase!("unruled.real"),
        Trigger::Act(_) if event.user_statement().is_some() => phrase!("unruled.hand"),
        Trigger::Act(_) | Trigger::Schedule => phrase!("unruled.schedule"),
        _ if lost => phrase!("unruled.network"),
        Trigger::ClientTimer(_) | Trigger::Load(_) => phrase!("unruled.client"),
        _ => phrase!("unruled.round"),
    }
}

fn describe_role(id: ServerId, machine: &Machine) -> Phrase {
    let Some(host) = &machine.host else { return phrase!("is.down", s = id) };
    let server = &host.server;
    let term = server.current_term;
    let votes = Majority::of_votes(server).weakest();
    match &server.role {
        _ if machine.paused => phrase!("is.paused", s = id),
        Role::Leader(_) => phrase!("is.leader", s = id, term = term),
        Role::Candidate { .. } | Role::PreCandidate { .. } if server.configuration().is_joint() => {
            phrase!("is.candidate.joint", s = id)
        }
        Role::Candidate { .. } => {
            phrase!("is.candidate", s = id, term = term, votes = votes.count, needed = votes.needed())
        }
        Role::PreCandidate { .. } => {
            phrase!("is.precandidate", s = id, term = term, votes = votes.count, needed = votes.needed())
        }
        Role::Follower { .. } if server.is_learner() => phrase!("is.learner", s = id),
        Role::Follower { leader: Some(leader) } => {
            phrase!("is.follower", s = id, term = term, leader = *leader)
        }
        Role::Follower { leader: None } => phrase!("is.follower.nobody", s = id, term = term),
    }
}

fn describe_vote(server: &Server) -> Phrase {
    let (id, term) = (server.id, server.current_term);
    match server.voted_for {
        None => phrase!("is.vote.none", s = id, term = term),
        Some(own) if own == id => phrase!("is.vote.own", s = id, term = term),
        Some(to) => phrase!("is.vote", s = id, term = term, to = to),
    }
}

fn describe_entry(cluster: &Cluster, id: ServerId, index: Index, standing: &EntryStatus) -> Phrase {
    let (leader, own_term) = match standing.leader {
        Some((leader, term)) => (leader, term == standing.term),
        None => (id, false),
    };
    let term = standing.term;
    let (needed, voters) = (standing.needed, standing.voters);
    let stored = Slot::list(&standing.stored);
    let knows =
        |id| cluster.machines[&id].host.as_ref().is_some_and(|host| host.server.commit_index >= index);
    let is_joint = words::configuration(cluster).is_some_and(|it| it.is_joint());
    match standing.verdict {
        Verdict::NotToldYet if !knows(leader) || !cluster.can_talk(leader, id) => {
            phrase!("is.entry.unaware", s = id, index = index)
        }
        Verdict::TooFew | Verdict::NotHeard(_) | Verdict::OlderTerm if is_joint => {
            phrase!("is.entry.joint", index = index)
        }
        Verdict::Committed => phrase!("is.entry.committed", s = id, index = index),
        Verdict::NotToldYet => phrase!("is.entry.not_told", s = id, index = index, leader = leader),
        Verdict::Conflicts(other) => {
            phrase!("is.entry.conflicts", s = id, index = index, leader = leader, term = term, other = other)
        }
        Verdict::NobodyLeads => phrase!("is.entry.nobody_leads", index = index),
        Verdict::TooFew if own_term => {
            phrase!("is.entry.too_few", index = index, stored = stored, needed = needed, voters = voters)
        }
        Verdict::TooFew => {
            phrase!("is.entry.too_few.old", index = index, stored = stored, needed = needed, voters = voters)
        }
        Verdict::OlderTerm => phrase!("is.entry.older", index = index, leader = leader, term = term),
        Verdict::NotHeard(known) => {
            phrase!("is.entry.not_heard", index = index, leader = leader, n = known, stored = stored)
        }
    }
}

fn describe_link(cluster: &Cluster, from: Party, to: Party) -> Phrase {
    match Connection::between(cluster, from, to) {
        Connection::Open => phrase!("is.link", from = from, to = to),
        Connection::Cut => phrase!("is.link.cut", from = from, to = to),
        Connection::OnlyReceives => phrase!("is.link.one_way", from = from, to = to),
        Connection::OnlySends => phrase!("is.link.one_way", from = to, to = from),
    }
}

fn describe_client(cluster: &Cluster, client: &Client) -> Phrase {
    let c = client.id;
    let Some(call) = client.latest() else { return phrase!("is.client.idle", c = c) };
    let (command, asked) = (&call.operation.command, call.asked);
    match Reply::of(call) {
        Reply::Awaited if call.attempts > 1 => {
            phrase!("is.client.again", c = c, command = command, asked = asked, attempts = call.attempts)
        }
        Reply::Awaited => phrase!("is.client.waits", c = c, command = command, asked = asked),
        Reply::Answered(response, Freshness::Old) => {
            phrase!("is.client.old", c = c, command = command, response = response)
        }
        Reply::Answered(response, _) => {
            phrase!("is.client.answered", c = c, command = command, response = response)
        }
        Reply::TimedOut(_) if command.reads_only() => {
            phrase!("closed.timed_out.read", c = c, request = command)
        }
        Reply::TimedOut(_) | Reply::ServerUnsure if !command.reads_only() => {
            let write = Trace::of(cluster, c, call);
            match write.state {
                WriteState::Saved
                    if matches!(write.effect(), Some(Effect::Unchanged(_) | Effect::Failed)) =>
                {
                    phrase!("is.client.unknown.unchanged", c = c, command = command)
                }
                WriteState::Pending => phrase!("is.client.unknown", c = c, command = command),
                WriteState::Saved => phrase!("is.client.unknown.saved", c = c, command = command),
                WriteState::Lost | WriteState::Refused => {
                    phrase!("is.client.unknown.lost", c = c, command = command)
                }
            }
        }
        Reply::NotLeader | Reply::Busy => {
            phrase!("is.client.refused.because", c = c, command = command, why = describe_refusal(call))
        }
        Reply::TimedOut(_) | Reply::ServerUnsure => {
            phrase!("is.client.refused", c = c, command = command)
        }
    }
}
