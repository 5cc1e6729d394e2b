//! Sums up an event in one sentence, by choosing its most important effect.
//!
//! An event often has several effects: a reply arrives, an entry is committed and a client is answered. The
//! caption shows the one that matters most. A few pairs share a sentence, such as the deciding vote and the
//! won election.

use std::iter::once;

use super::language::{Phrase, Slot, phrase};
use super::{CitedPhrase, Sentence, act, client, describe_detail, message, note};
use crate::raft::ServerId;
use crate::raft::message::{AppendEntriesReply, Message, VoteReply};
use crate::raft::note::{CommittedBy, Note, Refusal, SteppedDown};
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::Packet;
use crate::sim::statement::{Party, Statement};

/// Minimum weight at which a caption shows the effect of a user's action instead of the action.
const MIN_EFFECT_WEIGHT: u8 = 45;

/// How much an event matters to a viewer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Weight {
    /// Routine: heartbeats, their replies, finished writes.
    Dull,
    /// Worth a caption.
    Telling,
    /// A turning point: an election begun or won, an entry committed, a conflict, a crash, a cut.
    Turning,
}

/// Rates an event by its most important effect.
pub fn weight(event: &Event) -> Weight {
    let highest = event.news.iter().map(weight_of_detail).max().unwrap_or(0);
    match &event.trigger {
        _ if highest >= 88 => Weight::Turning,
        Trigger::Act(statement) if is_turning_point(statement) => Weight::Turning,
        Trigger::Act(_) => Weight::Telling,
        _ if highest >= 40 => Weight::Telling,
        _ => Weight::Dull,
    }
}

fn is_turning_point(statement: &Statement) -> bool {
    matches!(
        statement,
        Statement::Partition(_)
            | Statement::Cut(_)
            | Statement::Heal(_)
            | Statement::Break(_)
            | Statement::Wipe(_)
    )
}

/// Sums up an event in one sentence, in the current language.
pub fn caption(event: &Event) -> Sentence {
    describe(event).render()
}

/// Like [`caption`], but returns the phrase and its section, so that the page can choose the wording. Consecutive cuts at
/// the same moment become one sentence, because one gesture can cut several links.
pub fn caption_phrase(before: &[Event], event: &Event) -> (Phrase, Option<&'static str>) {
    let CitedPhrase { phrase, section } = describe_after(before, event);
    (phrase, section)
}

/// Describes a refusal with its reason, given what [`crate::facts::find_refusal`] has found.
pub fn explain_refusal((event, news): (&Event, &EventDetail)) -> Phrase {
    describe_combined(event, news).unwrap_or_else(|| describe_detail(news)).phrase
}

fn describe_after(before: &[Event], event: &Event) -> CitedPhrase {
    let cut = |other: &Event| match &other.trigger {
        Trigger::Act(statement) if other.at == event.at => act::cut_link_label(statement),
        _ => None,
    };
    let mut links: Vec<String> = once(event).chain(before.iter().rev()).map_while(cut).collect();
    links.reverse();
    match links.len() {
        0 | 1 => describe(event),
        _ => phrase!("act.cut.many", links = Slot::list(links)).uncited(),
    }
}

/// Returns the event's most important effect, the first in a tie; `None` if it had no effects.
pub fn main_news(event: &Event) -> Option<&EventDetail> {
    event.news.iter().rev().max_by_key(|news| weight_of_detail(news))
}

fn describe(event: &Event) -> CitedPhrase {
    match (&event.trigger, main_news(event)) {
        // If a message delivered by hand doesn't get through, say that instead.
        (Trigger::Act(act), Some(news @ (EventDetail::Lost(..) | EventDetail::Queued(_))))
            if matches!(**act, Statement::Deliver(_)) =>
        {
            describe_detail(news)
        }
        (Trigger::Act(statement), Some(news)) if weight_of_detail(news) < MIN_EFFECT_WEIGHT => {
            describe_action(statement, event)
        }
        // The new servers start in the same event, but the request is what the user did.
        (Trigger::Act(statement), Some(EventDetail::Started { .. }))
            if matches!(**statement, Statement::Add { .. } | Statement::Reconfigure { .. }) =>
        {
            describe_action(statement, event)
        }
        (_, None) => describe_trigger(event),
        (_, Some(news)) => describe_combined(event, news).unwrap_or_else(|| describe_detail(news)),
    }
}

/// Ranks an effect by importance, up to 100.
fn weight_of_detail(news: &EventDetail) -> u8 {
    match news {
        EventDetail::Server(_, note) => weight_of_note(note),
        EventDetail::Crashed { .. } | EventDetail::Started { .. } | EventDetail::Stalled { .. } => 90,
        EventDetail::Closed { .. } => 85,
        EventDetail::Fate { .. } => 83,
        EventDetail::Told { .. } | EventDetail::Heard { .. } => 70,
        EventDetail::Expired { .. } => 52,
        EventDetail::Applied { repeated: true, .. } => 71,
        EventDetail::Applied { .. } => 50,
        // Routine, because a server that is down misses every heartbeat.
        EventDetail::Lost(packet, _) | EventDetail::Queued(packet) if message::is_heartbeat(packet) => 39,
        EventDetail::Lost(..) | EventDetail::Queued(_) => 44,
        EventDetail::Invoked { .. } => 42,
        EventDetail::Asked { .. } => 40,
        EventDetail::WriteEnded { .. } => 30,
        EventDetail::Sent(packet) if message::is_heartbeat(packet) => 19,
        EventDetail::Sent(_) => 20,
        EventDetail::WriteBegan { .. } => 10,
    }
}

fn weight_of_note(note: &Note) -> u8 {
    match note {
        Note::Elected { .. } => 100,
        Note::Committed { by: CommittedBy::Majority, .. } => 95,
        Note::SteppedDown { was: "leader", .. } | Note::Deleted { .. } | Note::CommitHeldBack { .. } => 92,
        Note::ElectionHeldBack { .. } => 90,
        Note::Refused { .. } | Note::SnapshotInstalled { .. } | Note::ConfigurationBack { .. } => 88,
        // Ranked high, because a user who has just crashed the leader is waiting to see it.
        Note::ElectionStarted { .. } | Note::PreVoteStarted { .. } => 88,
        Note::ElectionWithheld { .. } => 86,
        Note::CaughtUp { .. }
        | Note::CatchUpGivenUp { .. }
        | Note::ChangeGivenUp { .. }
        | Note::ChangeRefused { .. } => 84,
        Note::LearnersStay { .. } => 53,
        Note::TransferStarted { .. } | Note::TransferOrdered { .. } | Note::TransferGivenUp { .. } => 82,
        Note::LeaseGivenUp => 81,
        Note::TransferWaits { .. } | Note::Compacted { .. } | Note::SnapshotIgnored { .. } => 82,
        Note::Configured { .. } => 80,
        Note::SteppedDown { .. } => 78,
        Note::VoteDenied { .. } | Note::VoteGranted { .. } => 76,
        Note::VoteCounted { .. } | Note::VoteIgnored { .. } => 74,
        Note::RequestRefused { .. } => 72,
        Note::Accepted { stored, .. } if *stored > 0 => 69,
        // A server that returns learns the new term and an old commit index from the same heartbeat.
        Note::TermAdopted { .. } => 68,
        Note::Committed { .. } | Note::CommitCapped { .. } => 67,
        Note::Appended { .. } | Note::TermBegun { .. } => 64,
        Note::SnapshotNeeded { .. } | Note::BackedUp { .. } | Note::CatchUpRound { .. } => 62,
        Note::Matched { .. } | Note::StaleIgnored { .. } => 60,
        Note::ReadWaits { .. } => 58,
        Note::Follows { .. } => 56,
        Note::OwnEntriesKept { .. } => 52,
        // A late AppendEntries: it carries entries, but the follower's log already goes beyond the last of them.
        Note::Accepted { prev, last, end, .. } if prev < last && last < end => 46,
        Note::Accepted { .. } | Note::AnswerIgnored { .. } | Note::PrefixCovered { .. } => 25,
    }
}

/// Describes a user's action. For a client's request, it names the server that is asked.
fn describe_action(statement: &Statement, event: &Event) -> CitedPhrase {
    let asked = event.news.iter().find_map(|news| match news {
        EventDetail::Asked { server, .. } => Some(*server),
        _ => None,
    });
    match (statement, asked) {
        (Statement::Ask { client: c, operation }, Some(server)) => {
            client::new_request(*c, server, &operation.command)
        }
        _ => act::describe(statement, event.handled.as_deref()),
    }
}

/// Describes an event that had no effects.
fn describe_trigger(event: &Event) -> CitedPhrase {
    match &event.trigger {
        Trigger::Act(statement) => describe_action(statement, event),
        Trigger::Arrival(packet) => describe_arrival(packet),
        Trigger::Written(s) => phrase!("write.ended", s = *s).citing("Figure 2"),
        Trigger::Timer(s) => phrase!("timer.nothing", s = *s).uncited(),
        Trigger::ClientTimer(c) => phrase!("client.waited", c = *c).uncited(),
        Trigger::Schedule => phrase!("schedule.idle").uncited(),
        Trigger::Load(c) => phrase!("load.waits", c = *c).uncited(),
    }
}

/// Describes the arrival of a message that had no effects.
fn describe_arrival(packet: &Packet) -> CitedPhrase {
    let (to, from) = (packet.to, packet.from);
    let phrase = match packet.message() {
        Some(Message::AppendEntriesReply(m)) if m.success && m.round > 0 => {
            phrase!("arrived.confirms", to = to, from = from)
        }
        Some(Message::AppendEntriesReply(m)) if m.success => {
            phrase!("arrived.success", to = to, from = from, index = m.match_index)
        }
        Some(Message::RequestVoteReply(m) | Message::PreVoteReply(m)) if m.vote_granted => {
            phrase!("arrived.vote", to = to, from = from)
        }
        Some(Message::RequestVoteReply(_) | Message::PreVoteReply(_)) => {
            phrase!("arrived.no_vote", to = to, from = from)
        }
        Some(Message::InstallSnapshotReply(m)) => {
            phrase!("arrived.snapshot", to = to, from = from, n = m.offset)
        }
        Some(Message::InstallSnapshot(m)) => {
            phrase!("arrived.chunk", to = to, from = from, n = m.data.len(), offset = m.offset)
        }
        _ if matches!(to, Party::Client(_)) => phrase!("arrived.client", to = to, from = from),
        _ => phrase!("arrived.nothing", message = message::short_name(packet)),
    };
    phrase.uncited()
}

/// Describes an effect together with related ones of the same event; `None` if there are none.
fn describe_combined(event: &Event, news: &EventDetail) -> Option<CitedPhrase> {
    match news {
        EventDetail::Server(server, Note::ElectionStarted { term, ordered: false })
            if event.arrival().is_some() =>
        {
            Some(phrase!("election.prevoted", s = *server, term = *term).citing("D 9.6"))
        }
        EventDetail::Server(server, Note::Elected { .. }) => describe_election(event, *server),
        EventDetail::Server(server, Note::SteppedDown { was, why: SteppedDown::HigherTerm }) => {
            describe_step_down(event, *server, was)
        }
        EventDetail::Server(server, Note::Refused { leader, prev, prev_term, why })
            if is_heartbeat(event) =>
        {
            let phrase = note::describe_rejected_append(*server, *leader, true, *prev, *prev_term, *why);
            Some(phrase.citing(if *why == Refusal::StaleTerm { "§5.1" } else { "§5.3" }))
        }
        EventDetail::Server(_, Note::AnswerIgnored { .. }) => describe_confirmed_read(event),
        EventDetail::WriteEnded { server } => Some(describe_finished_write(event, *server)),
        EventDetail::Sent(packet) => {
            describe_confirmed_read(event).or_else(|| describe_heartbeats(event, packet))
        }
        EventDetail::Asked { client, server, .. } if matches!(event.trigger, Trigger::ClientTimer(_)) => {
            Some(client::retry_after_timeout(*client, *server))
        }
        _ => None,
    }
}

fn describe_election(event: &Event, server: ServerId) -> Option<CitedPhrase> {
    let mut term = None;
    let mut count = None;
    for (_, note) in event.notes().filter(|(id, _)| *id == server) {
        match note {
            Note::Elected { term: won } => term = Some(*won),
            Note::VoteCounted { votes, needed, pre: false, .. } => count = Some((*votes, *needed)),
            _ => {}
        }
    }
    let (term, (votes, needed)) = (term?, count?);
    let phrase = match (votes < needed, needed) {
        (false, 1) => phrase!("elected.alone", s = server, term = term),
        (false, _) => phrase!("elected.votes", s = server, term = term, needed = needed),
        (true, _) => phrase!("elected.few", s = server, term = term, votes = votes, needed = needed),
    };
    Some(phrase.citing("§5.2"))
}

fn describe_step_down(event: &Event, server: ServerId, was: &str) -> Option<CitedPhrase> {
    let (term, from) = event.notes().find_map(|(id, note)| match note {
        Note::TermAdopted { term, from, .. } if id == server => Some((*term, *from)),
        _ => None,
    })?;
    Some(phrase!("deposed", s = server, term = term, from = from, was = note::role_name(was)).citing("§5.1"))
}

fn is_heartbeat(event: &Event) -> bool {
    match &event.trigger {
        Trigger::Arrival(packet) => message::is_heartbeat(packet),
        _ => false,
    }
}

/// Describes a finished write and the messages that were waiting for it.
fn describe_finished_write(event: &Event, server: ServerId) -> CitedPhrase {
    let sent: Vec<&Packet> =
        event.sent().map(|packet| &**packet).filter(|packet| packet.from == server.into()).collect();
    let phrase = match sent.as_slice() {
        [] => phrase!("write.ended", s = server),
        [only] => match only.message() {
            // The refusal was decided earlier. It only waited for the disk.
            Some(
                Message::RequestVoteReply(VoteReply { vote_granted: false, term, .. })
                | Message::AppendEntriesReply(AppendEntriesReply { success: false, term, .. }),
            ) => phrase!("write.ended.refuses", s = server, term = *term, to = only.to),
            _ => phrase!("write.ended.speaks", s = server, what = message::verb_phrase(only)),
        },
        [first, ..] => {
            let alike = sent.iter().filter(|packet| packet.kind() == first.kind());
            let mut receivers = Vec::new();
            for packet in alike {
                if !receivers.contains(&packet.to) {
                    receivers.push(packet.to);
                }
            }
            let to = Slot::list(receivers);
            phrase!("write.ended.speaks.many", s = server, kind = first.kind(), to = to)
        }
    };
    phrase.citing("Figure 2")
}

/// Describes a whole round of heartbeats; `None` if the event is not one.
fn describe_heartbeats(event: &Event, first: &Packet) -> Option<CitedPhrase> {
    let Trigger::Timer(leader) = event.trigger else { return None };
    let packets: Vec<&Packet> = event.sent().map(|packet| &**packet).collect();
    let beats = |packet: &&Packet| message::is_heartbeat(packet);
    (first.from == leader.into() && packets.iter().all(beats))
        .then(|| message::describe_heartbeats(leader, &packets))
}

/// Describes the acknowledgement after which a leader answers a read; `None` for any other event.
fn describe_confirmed_read(event: &Event) -> Option<CitedPhrase> {
    let Trigger::Arrival(packet) = &event.trigger else { return None };
    let Message::AppendEntriesReply(reply) = packet.message()? else { return None };
    let answer = event.sent().find(|sent| reply.round > 0 && matches!(sent.to, Party::Client(_)))?;
    Some(phrase!("read.confirmed", s = packet.to, from = packet.from, c = answer.to).citing("D 6.4"))
}
