//! Finds the event that brought a state about.

use super::Subject;
use crate::raft::note::Note;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::statement::{ClientId, Party, Statement};
use crate::words;

/// Returns the event that gave the subject its current state; `None` if it is not among `events`.
pub(super) fn deciding_event<'a>(
    cluster: &Cluster,
    events: &'a [Event],
    subject: Subject,
) -> Option<&'a Event> {
    match subject {
        Subject::Event(id) => super::chain::find(events, id),
        Subject::Role(server) => latest_role_change(cluster, events, server),
        Subject::Term(server) => latest_note(events, server, changes_the_term),
        Subject::Vote(server) => latest_note(events, server, is_a_vote),
        Subject::Commit(server) => latest_note(events, server, |note| matches!(note, Note::Committed { .. })),
        Subject::Log(server) => latest_note(events, server, changes_the_log),
        Subject::Entry(server, index) => entry_event(cluster, events, server, index),
        Subject::Message(id) => {
            let flight = cluster.network.in_flight.get(&id)?;
            super::chain::find(events, flight.packet.sent_in)
        }
        Subject::Link(from, to) => latest_link_change(events, from, to),
        Subject::Client(client) => {
            latest(events, |event| event.news.iter().any(|news| concerns_client(news, client)))
        }
    }
}

/// Returns the effect of an event that concerns the subject; `None` if the event's caption will do.
pub(super) fn relevant_detail(event: &Event, subject: Subject) -> Option<&EventDetail> {
    let noted = |server: ServerId, wanted: fn(&Note) -> bool| {
        event
            .news
            .iter()
            .rev()
            .find(|news| matches!(news, EventDetail::Server(id, note) if *id == server && wanted(note)))
    };
    let news = match subject {
        Subject::Role(server) => noted(server, changes_the_role),
        Subject::Term(server) => noted(server, changes_the_term),
        Subject::Vote(server) => noted(server, is_a_vote),
        Subject::Message(id) => {
            event.news.iter().find(|news| matches!(news, EventDetail::Sent(packet) if packet.id == id))
        }
        _ => None,
    };
    news.filter(|news| words::main_news(event) != Some(news))
}

/// Returns the latest statement that may have changed a link.
pub(super) fn latest_link_change(events: &[Event], from: Party, to: Party) -> Option<&Event> {
    latest(events, |event| concerns_link(event, from, to))
}

/// Returns a server's latest crash.
pub(super) fn latest_crash(events: &[Event], server: ServerId) -> Option<&Event> {
    latest(events, |event| {
        event.news.iter().any(|news| matches!(news, EventDetail::Crashed { server: id, .. } if *id == server))
    })
}

fn latest(events: &[Event], wanted: impl Fn(&Event) -> bool) -> Option<&Event> {
    events.iter().rev().find(|event| wanted(event))
}

pub(super) fn latest_note(
    events: &[Event],
    server: ServerId,
    wanted: impl Fn(&Note) -> bool,
) -> Option<&Event> {
    latest(events, |event| event.notes().any(|(id, note)| id == server && wanted(note)))
}

pub(super) fn changes_the_term(note: &Note) -> bool {
    matches!(note, Note::ElectionStarted { .. } | Note::TermAdopted { .. })
}

pub(super) fn is_a_vote(note: &Note) -> bool {
    matches!(note, Note::ElectionStarted { .. } | Note::VoteGranted { pre: false, .. })
}

pub(super) fn changes_the_role(note: &Note) -> bool {
    matches!(
        note,
        Note::Elected { .. }
            | Note::ElectionStarted { .. }
            | Note::PreVoteStarted { .. }
            | Note::SteppedDown { .. }
            | Note::Follows { .. }
            | Note::TermAdopted { .. }
    )
}

pub(super) fn changes_the_log(note: &Note) -> bool {
    matches!(
        note,
        Note::Appended { .. }
            | Note::TermBegun { .. }
            | Note::Accepted { stored: 1.., .. }
            | Note::Deleted { .. }
            | Note::Compacted { .. }
            | Note::SnapshotInstalled { .. }
    )
}

fn latest_role_change<'a>(cluster: &Cluster, events: &'a [Event], server: ServerId) -> Option<&'a Event> {
    let machine = cluster.machines.get(&server)?;
    if machine.host.is_none() {
        return latest_crash(events, server);
    }
    if machine.paused {
        return latest(events, |e| {
            e.news
                .iter()
                .any(|n| matches!(n, EventDetail::Stalled { server: id, paused: true } if *id == server))
        });
    }
    latest(events, |event| {
        event.news.iter().any(|news| match news {
            EventDetail::Started { server: id } => *id == server,
            EventDetail::Server(id, note) => *id == server && changes_the_role(note),
            _ => false,
        })
    })
}

/// Returns the event in which the server learned that the entry is committed. Falls back on the latest event that
/// involved the entry on that server.
fn entry_event<'a>(
    cluster: &Cluster,
    events: &'a [Event],
    server: ServerId,
    index: Index,
) -> Option<&'a Event> {
    let host = cluster.machines.get(&server)?.host.as_ref();
    if host.is_some_and(|host| index <= host.server.commit_index) {
        let since = events.iter().rposition(|event| {
            event.news.iter().any(|n| matches!(n, EventDetail::Started { server: id } if *id == server))
        });
        return events[since.unwrap_or(0)..].iter().find(|event| {
            event.notes().any(|(id, note)| {
                id == server && matches!(note, Note::Committed { index: to, .. } if *to >= index)
            })
        });
    }
    latest_note(events, server, |note| match note {
        Note::CommitHeldBack { index: held, .. } => *held == index,
        Note::Appended { index: at, .. } | Note::TermBegun { index: at } => *at == index,
        Note::Accepted { prev, last, stored: 1.., .. } => *prev < index && index <= *last,
        _ => false,
    })
}

fn concerns_link(event: &Event, from: Party, to: Party) -> bool {
    let Trigger::Act(statement) = &event.trigger else { return false };
    match &**statement {
        Statement::Partition(_) | Statement::Heal(None) => true,
        Statement::Cut(ends) | Statement::Heal(Some(ends)) | Statement::Link(ends, _) => {
            ends.cover(from, to) || ends.cover(to, from)
        }
        _ => false,
    }
}

fn concerns_client(news: &EventDetail, wanted: ClientId) -> bool {
    match news {
        EventDetail::Invoked { client, .. }
        | EventDetail::Asked { client, .. }
        | EventDetail::Told { client, .. }
        | EventDetail::Heard { client, .. }
        | EventDetail::Closed { client, .. } => *client == wanted,
        _ => false,
    }
}
