//! Traces an event back through its causes. Every event records the one that caused it.

use super::{Step, last_change, step};
use crate::facts::{find_handled_message, find_refusal};
use crate::raft::note::{CommittedBy, Denial, Note, Refusal};
use crate::raft::{Index, ServerId, Term};
use crate::sim::event::{Event, EventDetail, EventId, Loss, Trigger};
use crate::sim::statement::Party;
use crate::words::language::phrase;
use crate::words::{self, Weight};

/// Maximum number of events listed in a chain. Earlier ones are only counted.
const MAX_STEPS: usize = 7;

/// Finds an event by id in a sorted list.
pub fn find(events: &[Event], id: EventId) -> Option<&Event> {
    events.binary_search_by_key(&id, |event| event.id).ok().map(|position| &events[position])
}

/// Returns an event's chain of causes, oldest first and ending with the event, and the number of earlier
/// causes that are left out. Of a series of routine heartbeats, only the last is listed.
pub(super) fn cause_chain(events: &[Event], event: &Event) -> (Vec<Step>, usize) {
    let mut steps = vec![step(event)];
    let (mut earlier, mut last) = (0, event);
    while let Some(cause) = last.cause.and_then(|id| find(events, id)) {
        match is_routine_repeat(last, cause) {
            _ if steps.len() == MAX_STEPS => earlier += 1,
            true => {}
            false => steps.push(step(&without_losses(cause))),
        }
        last = cause;
    }
    steps.reverse();
    (steps, earlier)
}

/// Returns the event without its lost messages, which cannot have caused anything.
fn without_losses(event: &Event) -> Event {
    let news = event.news.iter().filter(|news| !matches!(news, EventDetail::Lost(..)));
    Event { news: news.cloned().collect(), ..event.clone() }
}

/// Whether both events are routine firings of the same server's timer.
fn is_routine_repeat(event: &Event, cause: &Event) -> bool {
    match (&event.trigger, &cause.trigger) {
        (Trigger::Timer(one), Trigger::Timer(other)) => {
            one == other && words::weight(event) == Weight::Dull && words::weight(cause) == Weight::Dull
        }
        _ => false,
    }
}

/// Returns the other events that contributed to this one: the votes of an election, the acknowledgements of
/// an entry, the ground for a refusal, or the fault that lost a message.
pub(super) fn contributing_events(events: &[Event], event: &Event) -> Vec<Step> {
    event
        .notes()
        .find_map(|(server, note)| match note {
            Note::Elected { term } => Some(votes(events, event, server, *term)),
            Note::Committed { index, by: CommittedBy::Majority } => {
                Some(acknowledgements(events, event, server, *index))
            }
            _ => None,
        })
        .unwrap_or_else(|| {
            ground_for_refusal(events, event).into_iter().chain(cause_of_loss(events, event)).collect()
        })
}

/// Returns the event that gave a server the term, the vote or the log because of which it refuses. The refusal is decided,
/// sent or received in `event`.
fn ground_for_refusal(events: &[Event], event: &Event) -> Option<Step> {
    let packets = find_handled_message(event).into_iter().chain(event.sent().map(|packet| &**packet));
    let own = event.news.iter().map(|news| (event, news));
    own.chain(packets.filter_map(|packet| find_refusal(events, packet))).find_map(|(decision, news)| {
        let EventDetail::Server(server, note) = news else { return None };
        let is_ground: fn(&Note) -> bool = match note {
            Note::VoteDenied { why: Denial::StaleTerm, .. }
            | Note::Refused { why: Refusal::StaleTerm, .. }
            | Note::StaleIgnored { .. } => last_change::changes_the_term,
            Note::VoteDenied { why: Denial::AlreadyVoted(_), .. } => last_change::is_a_vote,
            Note::VoteDenied { why: Denial::LeaderNear, .. } => last_change::changes_the_role,
            Note::VoteDenied { .. } | Note::Refused { .. } => last_change::changes_the_log,
            _ => return None,
        };
        let before = &events[..events.partition_point(|other| other.id < decision.id)];
        Some(step_for_note(last_change::latest_note(before, *server, is_ground)?, is_ground, *server))
    })
}

/// Returns the cut or crash that made this event lose a message.
fn cause_of_loss(events: &[Event], event: &Event) -> Vec<Step> {
    let before = &events[..events.partition_point(|other| other.id < event.id)];
    let cause = event.news.iter().find_map(|news| match news {
        EventDetail::Lost(packet, Loss::Cut) => {
            last_change::latest_link_change(before, packet.from, packet.to)
        }
        EventDetail::Lost(packet, Loss::ReceiverDown) => match packet.to {
            Party::Server(id) => last_change::latest_crash(before, id),
            Party::Client(_) => None,
        },
        _ => None,
    });
    cause.map(step).into_iter().collect()
}

/// Returns the votes that elected a leader, including its own.
fn votes(events: &[Event], elected: &Event, server: ServerId, term: Term) -> Vec<Step> {
    let here = events.partition_point(|event| event.id <= elected.id);
    let mut votes = Vec::new();
    for event in events[..here].iter().rev() {
        let counts = |(id, note): (ServerId, &Note)| {
            id == server && matches!(note, Note::VoteCounted { pre: false, .. })
        };
        if event.notes().any(counts) {
            votes.push(step_for_note(event, |note| matches!(note, Note::VoteCounted { .. }), server));
        }
        let began = |(id, note): (ServerId, &Note)| {
            id == server && matches!(note, Note::ElectionStarted { term: of, .. } if *of == term)
        };
        if event.notes().any(began) {
            break;
        }
    }
    votes.reverse();
    votes
}

/// Returns each follower's latest acknowledgement that covers the entry, and the leader's own disk write.
fn acknowledgements(events: &[Event], committed: &Event, leader: ServerId, index: Index) -> Vec<Step> {
    let here = events.partition_point(|event| event.id <= committed.id);
    let (mut acknowledgers, mut copies): (Vec<ServerId>, Vec<Step>) = Default::default();
    for event in events[..here].iter().rev() {
        for (id, note) in event.notes().filter(|(id, _)| *id == leader) {
            if let Note::Matched { follower, index: upto } = *note
                && upto >= index
                && !acknowledgers.contains(&follower)
            {
                acknowledgers.push(follower);
                let is_from_follower =
                    |note: &Note| matches!(note, Note::Matched { follower: id, .. } if *id == follower);
                copies.push(step_for_note(event, is_from_follower, id));
            }
        }
        if finishes_write(events, event, leader, index) {
            let text = phrase!("matched.own", s = leader, index = index).to_string();
            copies.push(Step { text, ..step(event) });
        }
        if event.notes().any(|(id, note)| id == leader && matches!(note, Note::Elected { .. })) {
            break;
        }
    }
    copies.reverse();
    copies
}

/// Whether the leader finished writing the entry to its disk in this event.
fn finishes_write(events: &[Event], event: &Event, leader: ServerId, index: Index) -> bool {
    let appends = |(id, note): (ServerId, &Note)| {
        let at = match note {
            Note::Appended { index, .. } | Note::TermBegun { index } => *index,
            _ => return false,
        };
        id == leader && at == index
    };
    let began = event.cause.and_then(|id| find(events, id));
    event.trigger == Trigger::Written(leader) && began.is_some_and(|began| began.notes().any(appends))
}

/// Describes an event by the server's first matching note instead of its caption.
fn step_for_note(event: &Event, wanted: impl Fn(&Note) -> bool, server: ServerId) -> Step {
    let news = event
        .news
        .iter()
        .find(|news| matches!(news, EventDetail::Server(id, note) if *id == server && wanted(note)));
    match news {
        Some(news) => Step { text: words::sentence(news).text, ..step(event) },
        None => step(event),
    }
}
