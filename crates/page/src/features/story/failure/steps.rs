//! Describes one step of a found run: its event, and the reason for it if the run bears that reason out.

use super::network::Played;
use super::reasons;
use crate::facts::SavedEntries;
use crate::raft::configuration::Configuration;
use crate::raft::log::Payload;
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Outcome, Trigger};
use crate::sim::statement::{Party, Statement};
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{self, join_sentences};

/// Describes the last of the played steps; empty if it changes nothing that the story needs. The reason for the decisive
/// step is the mistake, so that step gets no other.
pub(super) fn describe_step(played: &Played, is_decisive: bool) -> String {
    let Some((event, after)) = played.last() else { return String::new() };
    let after = &after.cluster;
    let has = |is_wanted: fn(&Note) -> bool| event.notes().any(|(_, note)| is_wanted(note));
    let effects = event.news.iter().filter_map(|detail| match detail {
        EventDetail::Server(_, Note::ElectionStarted { .. })
            if has(|it| matches!(it, Note::Elected { .. })) =>
        {
            None
        }
        EventDetail::Server(_, Note::Accepted { .. })
            if !is_decisive && has(|it| matches!(it, Note::Deleted { .. })) =>
        {
            None
        }
        // A follower's commit belongs to the mistake only if it is wrong.
        EventDetail::Server(id, Note::Committed { index, by: CommittedBy::Leader(_) })
            if !is_decisive || SavedEntries::of(after).is_saved_in(after.machines[id].log(), *index) =>
        {
            None
        }
        EventDetail::Server(
            _,
            Note::Compacted { .. } | Note::SnapshotInstalled { .. } | Note::TransferStarted { .. },
        )
        | EventDetail::Closed { outcome: Outcome::Answered(_), .. } => Some(words::sentence(detail).text),
        EventDetail::Server(server, note) => match reasons::explain(*server, note, played) {
            Some(sentence) if !is_decisive => Some(sentence.to_string()),
            Some(_) | None => describe_note(*server, note, after),
        },
        _ => None,
    });
    join_sentences(describe_statement(event).into_iter().chain(effects))
}

/// Names the entries that arrive or leave in an event; `None` if there are none.
pub(super) fn describe_sending(event: &Event) -> Option<String> {
    event.handled.iter().chain(event.sent()).find_map(|packet| {
        let Some(Message::AppendEntries(request)) = packet.message() else { return None };
        let index = request.prev_log_index.0 + request.entries.len() as u64;
        let sending = phrase!("found.sends", s = packet.from, index = index, to = packet.to);
        (!request.entries.is_empty()).then(|| sending.to_string())
    })
}

pub(super) fn describe_statement(event: &Event) -> Option<String> {
    let Trigger::Act(statement) = &event.trigger else { return None };
    let phrase = match &**statement {
        Statement::Kill(server) => phrase!("found.crashes", s = *server),
        Statement::Start(server) => phrase!("found.restarts", s = *server),
        Statement::Duplicate(_) => phrase!("found.duplicate", s = event.handled.as_ref()?.from),
        Statement::Timeout(client @ Party::Client(_)) if event.sent().next().is_some() => {
            phrase!("found.retries", c = *client)
        }
        Statement::Ask { .. } | Statement::Wipe(_) => return Some(words::act(statement).text),
        _ => return None,
    };
    Some(phrase.to_string())
}

/// Describes a note without its reason. The usual sentences give reasons, such as "a majority holds it", which may be false while
/// a rule is off.
fn describe_note(s: ServerId, note: &Note, after: &Cluster) -> Option<String> {
    let phrase = match *note {
        Note::ElectionStarted { term, .. } => phrase!("found.campaigns", s = s, term = term),
        Note::VoteGranted { to, term, pre: false } if to != s => {
            phrase!("vote.granted", s = s, to = to, term = term)
        }
        Note::Elected { term } => phrase!("found.elected", s = s, term = term),
        Note::Appended { index, .. } => match &after.machines.get(&s)?.log().get(index)?.payload {
            Payload::Noop => phrase!("found.appends.empty", index = index),
            payload @ Payload::Command(_) => {
                phrase!("found.appends", s = s, index = index, what = words::payload(payload))
            }
            Payload::Configuration(members) => describe_members(s, index, members),
        },
        Note::Accepted { leader, last, end, stored: 1.., .. } if end < last => {
            phrase!("found.copies.misplaced", s = s, leader = leader, index = last, place = end)
        }
        Note::Accepted { leader, last, stored: 1.., .. } => {
            phrase!("found.copies", s = s, leader = leader, index = last)
        }
        Note::Deleted { from, .. } => phrase!("found.deletes", s = s, index = from),
        Note::Committed { index, by: CommittedBy::Majority | CommittedBy::Leader(_) } => {
            phrase!("found.commits", s = s, index = index)
        }
        _ => return None,
    };
    Some(phrase.to_string())
}

fn describe_members(s: ServerId, index: Index, members: &Configuration) -> Phrase {
    let voters = Slot::list(&members.voters);
    if members.is_joint() {
        phrase!("found.appends.joint", s = s, index = index, voters = voters)
    } else if members.learners.is_empty() {
        phrase!("found.appends.voters", s = s, index = index, voters = voters)
    } else {
        let learners = Slot::list(&members.learners);
        phrase!("found.appends.learners", s = s, index = index, voters = voters, learners = learners)
    }
}
