//! Finds the events in which a server decides something. A heartbeat that changes nothing is no decision, unless
//! the user has delivered it.

use std::sync::Arc;

use crate::raft::ServerId;
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::recording::Player;
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::packet::{Body, MessageId, Packet};
use crate::sim::statement::{Party, Statement};

/// The number of events that are played ahead in search of a decision or an arrival.
const MAX_LOOKAHEAD: u64 = 5_000;
/// The number of earlier events among which a heartbeat's reply looks for the read that it confirms.
const MAX_READ_AGE: usize = 120;

/// Returns the message that ends its flight in an event, on schedule or by a statement.
pub(super) fn arrival(event: &Event) -> Option<&Arc<Packet>> {
    if let Trigger::Arrival(packet) = &event.trigger {
        return Some(packet);
    }
    event
        .handled
        .as_ref()
        .filter(|_| matches!(&event.trigger, Trigger::Act(it) if matches!(**it, Statement::Deliver(_))))
}

fn as_server(party: Party) -> Option<ServerId> {
    if let Party::Server(id) = party { Some(id) } else { None }
}

/// Returns the server that handles an input, crashes or starts in an event.
pub fn find_actor(event: &Event) -> Option<ServerId> {
    if let Some(packet) = arrival(event) {
        let is_unread = |it: &EventDetail| matches!(it, EventDetail::Lost(other, _) | EventDetail::Queued(other) if other.id == packet.id);
        return as_server(packet.to).filter(|_| !event.news.iter().any(is_unread));
    }
    if let Trigger::Timer(id) = event.trigger {
        return Some(id);
    }
    // `add S4` also starts S4, but the decision is the leader's.
    if let Some((id, _)) = event.notes().next() {
        return Some(id);
    }
    event.news.iter().find_map(|detail| match detail {
        EventDetail::WriteEnded { server }
        | EventDetail::Crashed { server, .. }
        | EventDetail::Started { server } => Some(*server),
        _ => None,
    })
}

/// Returns the server that decides something in the last of these events.
pub(crate) fn find_decider(events: &[Event]) -> Option<ServerId> {
    let (event, earlier) = events.split_last()?;
    let server = find_actor(event)?;
    let is_delivered = matches!(event.trigger, Trigger::Act(_));
    let is_decision = event.news.iter().any(is_news)
        || arrival(event)
            .is_some_and(|packet| is_delivered || !is_heartbeat(packet) || confirms_read(earlier, packet));
    is_decision.then_some(server)
}

fn is_news(detail: &EventDetail) -> bool {
    match detail {
        // A heartbeat or its reply repeats these notes.
        EventDetail::Server(_, note) => !matches!(
            note,
            Note::Accepted { stored: 0, .. }
                | Note::PrefixCovered { .. }
                | Note::CommitCapped { .. }
                | Note::AnswerIgnored { .. }
                | Note::CommitHeldBack { .. }
                | Note::TransferWaits { .. }
        ),
        // A server that needs a snapshot gets its pieces in place of heartbeats.
        EventDetail::Sent(packet) => {
            !is_heartbeat(packet) && !matches!(packet.message(), Some(Message::InstallSnapshot(_)))
        }
        other => !matches!(other, EventDetail::Lost(..)),
    }
}

/// Returns whether a message only keeps in touch. A watch does that too, by asking again and again.
fn is_heartbeat(packet: &Packet) -> bool {
    match &packet.body {
        Body::Server(Message::AppendEntries(it)) => it.entries.is_empty(),
        Body::Server(Message::AppendEntriesReply(it)) => it.success && it.match_index == it.prev_log_index,
        Body::Watch(_) | Body::News(_) => true,
        Body::Server(_) | Body::Request(_) | Body::Reply(_) => false,
    }
}

/// Returns whether a reply is its sender's first for the round of a read that still waits.
fn confirms_read(earlier: &[Event], packet: &Packet) -> bool {
    let round_of = |packet: &Packet| match packet.message() {
        Some(Message::AppendEntries(it)) => it.round,
        Some(Message::AppendEntriesReply(it)) => it.round,
        Some(_) | None => 0,
    };
    if round_of(packet) == 0 {
        return false;
    }
    let mut confirmed = 0;
    for event in earlier.iter().rev().take(MAX_READ_AGE).filter(|it| find_actor(it) == as_server(packet.to)) {
        if event.notes().any(|(_, note)| matches!(note, Note::ReadWaits { .. })) {
            return event.sent().any(|it| (confirmed + 1..=round_of(packet)).contains(&round_of(it)));
        }
        let answers =
            |it: &Arc<Packet>| matches!(it.body, Body::Reply(_) | Body::Server(Message::ReadIndexReply(_)));
        if event.notes().next().is_none() && event.sent().any(answers) {
            return false;
        }
        confirmed =
            confirmed.max(arrival(event).filter(|it| it.from == packet.from).map_or(0, |it| round_of(it)));
    }
    false
}

/// Returns the latest decision among the last `count` of these events. If `server` is given, only its decisions count.
pub fn find_latest(events: &[Event], count: usize, server: Option<ServerId>) -> Option<(EventId, ServerId)> {
    let is_wanted = |at: &usize| server.is_none() || find_actor(&events[*at]) == server;
    (0..events.len())
        .rev()
        .take(count)
        .filter(is_wanted)
        .find_map(|at| Some((events[at].id, find_decider(&events[..=at])?)))
}

/// Returns the event among the last `count` of these in which a server handled a message.
pub fn find_arrival(events: &[Event], count: usize, message: MessageId) -> Option<(EventId, ServerId)> {
    let event =
        events.iter().rev().take(count).find(|it| arrival(it).is_some_and(|packet| packet.id == message))?;
    Some((event.id, find_actor(event)?))
}

/// Returns a server's next decision after the playhead. The run itself doesn't move.
pub fn find_next(player: &Player, server: ServerId) -> Option<EventId> {
    let mut events = player.events()[player.events().len().saturating_sub(MAX_READ_AGE)..].to_vec();
    let now = events.last().map_or(EventId(0), |event| event.id);
    look_ahead(player, now, &mut |event| {
        events.push(event.clone());
        find_actor(event) == Some(server) && find_decider(&events).is_some()
    })
    .map(|event| event.id)
}

/// Returns the event after `since` in which a message arrives or is lost; `None` if the message stays in flight.
pub fn find_end(player: &Player, since: EventId, message: MessageId) -> Option<Event> {
    look_ahead(player, since, &mut |event| {
        let is_lost =
            event.news.iter().any(|it| matches!(it, EventDetail::Lost(packet, _) if packet.id == message));
        is_lost || arrival(event).is_some_and(|packet| packet.id == message)
    })
}

/// Returns the event after `since` in which a server sends a message that waits for its disk, or loses the message in a
/// crash; `None` if the message goes on waiting.
pub fn find_release(
    player: &Player,
    since: EventId,
    sender: ServerId,
    is_message: &dyn Fn(&Packet) -> bool,
) -> Option<Event> {
    look_ahead(player, since, &mut |event| {
        let crashes =
            |it: &EventDetail| matches!(it, EventDetail::Crashed { server, .. } if *server == sender);
        event.sent().any(|packet| is_message(packet)) || event.news.iter().any(crashes)
    })
}

fn look_ahead(player: &Player, since: EventId, is_wanted: &mut dyn FnMut(&Event) -> bool) -> Option<Event> {
    let mut found = None;
    player.replay_up_to(since).run(player, EventId(since.0 + MAX_LOOKAHEAD), &mut |event, _| {
        if found.is_none() && is_wanted(event) {
            found = Some(event.clone());
        }
        found.is_none()
    });
    found
}
