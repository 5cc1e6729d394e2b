//! Names the dropped and the delayed messages that a found run needs. Most messages that it leaves out play no part.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::CheckedCluster;
use crate::facts::running_server;
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::raft::{Index, Term};
use crate::sim::event::{Event, Trigger};
use crate::sim::packet::{Body, Packet};
use crate::sim::statement::{Party, Statement};
use crate::words::join_sentences;
use crate::words::language::{Slot, phrase};

/// Each step's event, and the state after it.
pub(super) type Played = [(Event, CheckedCluster)];

/// What the receiver of a dropped message misses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Missed {
    /// An entry that it doesn't get in another way before the harm, although it still plays a part.
    Entry(Index, Term),
    /// The news of a term. Without it, the receiver campaigns for that term too, or goes on leading an older one.
    Term(Term),
    /// The answer that a client waits for until it times out.
    Answer,
}

/// Returns sentences about dropped messages, by the step that sends them. The first `until_harm` steps do the harm.
pub(super) fn describe_drops(played: &Played, until_harm: usize) -> BTreeMap<usize, String> {
    let arrived: BTreeSet<_> =
        played.iter().filter_map(|(event, _)| find_arrival(event)).map(|it| it.id).collect();
    let mut named = BTreeSet::new();
    let mut sentences = BTreeMap::new();
    for (step, (event, _)) in played.iter().enumerate().take(until_harm - 1) {
        let mut receivers: BTreeMap<Missed, Vec<Party>> = BTreeMap::new();
        for packet in event.sent().filter(|packet| !arrived.contains(&packet.id)) {
            if let Some(missed) = find_missed(packet, &played[step..until_harm])
                && named.insert((missed, packet.to))
            {
                receivers.entry(missed).or_default().push(packet.to);
            }
        }
        let text = join_sentences(receivers.iter().map(|(missed, to)| match *missed {
            Missed::Entry(index, _) => {
                phrase!("found.dropped.entry", index = index, servers = Slot::list(to))
            }
            Missed::Term(term) => phrase!("found.dropped.term", term = term, servers = Slot::list(to)),
            Missed::Answer => phrase!("found.dropped.answer", c = Slot::list(to)),
        }));
        if !text.is_empty() {
            sentences.insert(step, text);
        }
    }
    sentences
}

/// Returns what a dropped message would have told; `None` if the run doesn't show that it is missed. `rest` begins with the
/// step that sends the message.
fn find_missed(packet: &Packet, rest: &Played) -> Option<Missed> {
    let Party::Server(to) = packet.to else {
        let times_out =
            rest.iter().any(|(event, _)| find_statement(event) == Some(&Statement::Timeout(packet.to)));
        return (times_out && matches!(packet.body, Body::Reply(_))).then_some(Missed::Answer);
    };
    let message = packet.message()?;
    let receiver = running_server(&rest[0].1.cluster, to)?;
    if let Message::AppendEntries(request) = message
        && let Some(entry) = request.entries.last()
    {
        let index = Index(request.prev_log_index.0 + request.entries.len() as u64);
        let mut logs = rest.iter().filter_map(|(_, after)| Some(after.cluster.machines.get(&to)?.log()));
        let gets_it = logs.any(|log| log.get(index) == Some(entry));
        let plays_part = rest.iter().any(|(event, _)| event.notes().any(|(id, _)| id == to));
        return (!gets_it && plays_part && receiver.current_term <= request.term)
            .then_some(Missed::Entry(index, entry.term));
    }
    let term = message.term();
    let acts_unaware = rest.iter().any(|(event, after)| {
        let is_outdated =
            running_server(&after.cluster, to).is_some_and(|it| it.is_leader() && it.current_term < term);
        let is_rival = |note: &Note| matches!(note, Note::ElectionStarted { term: own, .. } if *own == term);
        event.notes().any(|(id, note)| id == to && (is_outdated || is_rival(note)))
    });
    let announces_term = matches!(message, Message::RequestVote(_) | Message::AppendEntries(_));
    (announces_term && receiver.current_term < term && acts_unaware).then_some(Missed::Term(term))
}

/// Says that the message of a step is late; `None` unless a later message on its link has overtaken it, or a later term has
/// begun while it travelled.
pub(super) fn describe_delay(played: &Played, step: usize) -> Option<String> {
    let packet = find_arrival(&played[step].0)?;
    let term = packet.message()?.term();
    let overtakes =
        |other: &Packet| (other.from, other.to) == (packet.from, packet.to) && other.id > packet.id;
    let outdates = |note: &Note| matches!(note, Note::ElectionStarted { term: later, .. } if *later > term);
    let mut meanwhile =
        played[..step].iter().map(|(event, _)| event).filter(|event| event.id > packet.sent_in);
    let is_late = meanwhile
        .any(|it| find_arrival(it).is_some_and(overtakes) || it.notes().any(|(_, note)| outdates(note)));
    let is_delivery = matches!(find_statement(&played[step].0), Some(Statement::Deliver(_)));
    let sentence = match matches!(packet.message()?, Message::AppendEntries(it) if it.entries.is_empty()) {
        true => phrase!("found.held.empty", s = packet.from, to = packet.to),
        false => phrase!("found.held", s = packet.from, to = packet.to),
    };
    (is_late && is_delivery).then(|| sentence.to_string())
}

/// Returns the message that a step delivers or duplicates.
fn find_arrival(event: &Event) -> Option<&Packet> {
    event
        .handled
        .as_deref()
        .filter(|_| matches!(find_statement(event), Some(Statement::Deliver(_) | Statement::Duplicate(_))))
}

pub(super) fn find_statement(event: &Event) -> Option<&Statement> {
    if let Trigger::Act(statement) = &event.trigger { Some(statement) } else { None }
}
