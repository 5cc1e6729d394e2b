//! Finds the decision behind a message that refuses something. The message itself only says no.

use std::collections::VecDeque;

use crate::raft::Index;
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::{Answer, Body, Packet};
use crate::sim::statement::Party;

/// The number of events before a refusal that are searched for its decision.
const MAX_SEARCHED_EVENTS: usize = 20_000;

/// What is refused, and to whom. A server's note doesn't name the client that it turns away.
#[derive(Clone, Copy, PartialEq)]
enum Refused {
    Vote(Party),
    TrialVote(Party),
    Entries(Party),
    Snapshot(Party),
    Request,
}

/// Returns the event in which the sender of `packet` decided to refuse, and its note with the reason. Returns `None` if
/// the message is no refusal, was made by hand, or was decided before `events`.
///
/// A reply may wait for its sender's disk, so several decisions can come before the first reply is sent. The replies
/// then leave in the order of their decisions, unless a crash loses them.
pub fn find_refusal<'a>(events: &'a [Event], packet: &Packet) -> Option<(&'a Event, &'a EventDetail)> {
    let wanted = Some(classify_message(packet)?);
    let Party::Server(sender) = packet.from else { return None };
    let end = events.partition_point(|event| event.id <= packet.sent_in);
    let events = &events[end.saturating_sub(MAX_SEARCHED_EVENTS)..end];
    let mut original = packet.id;
    for news in events.iter().flat_map(|event| &event.news).rev() {
        if let EventDetail::Sent(sent) = news
            && sent.id == original
        {
            original = sent.copy_of.unwrap_or(original);
        }
    }
    let mut waiting = VecDeque::new();
    for event in events {
        for news in &event.news {
            match news {
                EventDetail::Crashed { server, .. } if *server == sender => waiting.clear(),
                EventDetail::Server(server, note)
                    if *server == sender && classify_note(event, note) == wanted =>
                {
                    waiting.push_back((event, news));
                }
                EventDetail::Sent(sent) if sent.id == original => return waiting.pop_front(),
                EventDetail::Sent(sent)
                    if sent.from == packet.from
                        && sent.copy_of.is_none()
                        && classify_message(sent) == wanted =>
                {
                    waiting.pop_front();
                }
                _ => {}
            }
        }
    }
    None
}

/// Returns the message that arrived in an event, or that the user delivered or otherwise handled in it.
pub fn find_handled_message(event: &Event) -> Option<&Packet> {
    if let Trigger::Arrival(packet) = &event.trigger { Some(packet) } else { event.handled.as_deref() }
}

fn classify_message(packet: &Packet) -> Option<Refused> {
    if let Body::Reply(reply) = &packet.body {
        return (!matches!(reply.answer, Answer::Done(_))).then_some(Refused::Request);
    }
    match packet.message()? {
        Message::RequestVoteReply(reply) if !reply.vote_granted => Some(Refused::Vote(packet.to)),
        Message::PreVoteReply(reply) if !reply.vote_granted => Some(Refused::TrialVote(packet.to)),
        Message::AppendEntriesReply(reply) if !reply.success => Some(Refused::Entries(packet.to)),
        Message::InstallSnapshotReply(reply) if reply.last_included_index == Some(Index(0)) => {
            Some(Refused::Snapshot(packet.to))
        }
        _ => None,
    }
}

fn classify_note(event: &Event, note: &Note) -> Option<Refused> {
    let request = find_handled_message(event).and_then(Packet::message);
    match *note {
        Note::VoteDenied { to, pre: false, .. } => Some(Refused::Vote(to.into())),
        Note::VoteDenied { to, pre: true, .. } => Some(Refused::TrialVote(to.into())),
        Note::Refused { leader, .. } => Some(Refused::Entries(leader.into())),
        Note::StaleIgnored { from, .. } if matches!(request, Some(Message::InstallSnapshot(_))) => {
            Some(Refused::Snapshot(from.into()))
        }
        Note::RequestRefused { .. } => Some(Refused::Request),
        _ => None,
    }
}
