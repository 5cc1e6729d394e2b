//! What has just happened and needs explaining, although nothing is wrong: an old leader gives way, a request is
//! repeated, a key expires, a read gets an old value, or a message arrives late. Headline, card and *Why?* share these sentences.

use super::effects::describe_expiries;
use super::writes::{latest_write, recent_writes};
use crate::facts::{self, Freshness, OldLeader, Repeat, Reply, Trace};
use crate::raft::server::Server;
use crate::raft::{Micros, Time};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, Trigger};
use crate::sim::statement::Statement;
use crate::store::{Bytes, text};
use crate::story::commands::name_lost_briefly;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The number of heartbeats for which it is news that an old leader has stepped down, or that a key has expired.
const NEWS_IN_HEARTBEATS: u64 = 3;
/// The number of events after a release among which the released messages are looked for.
const MAX_EVENTS_AFTER_RELEASE: usize = 200;

/// Says that an old leader hasn't noticed its successor or has just stepped down, and which of its writes is discarded.
pub(super) fn describe_old_leader(cluster: &Cluster, leader: &Server) -> Option<Phrase> {
    let old_leader = OldLeader::of(cluster, leader)?;
    let writes = recent_writes(cluster);
    let s = match old_leader {
        OldLeader::AboutToStepDown(server) => server,
        OldLeader::SteppedDown { server, at, event, .. } => {
            let has_newer_request = writes.first().is_some_and(|(_, call)| call.invoked_in > event)
                || facts::recent_changes(cluster).any(|change| change.event > event);
            (is_news(cluster, at) && !has_newer_request).then_some(server)?
        }
    };
    let own = writes.iter().filter(|(_, call)| call.asked == s);
    let traces = own.map(|(client, call)| Trace::of(cluster, *client, call));
    let discarded: Vec<Trace> = traces.filter(|write| write.is_discarded_from(cluster, s)).collect();
    let OldLeader::SteppedDown { has_overlapped, .. } = old_leader else {
        return Some(match discarded.iter().find(|write| write.is_copied_to(s)) {
            Some(write) => phrase!(
                "story.unnoticed.doomed",
                s = leader.id,
                old = s,
                what = name_lost_briefly(&write.call.operation.command)
            ),
            None => phrase!("story.unnoticed", s = leader.id, old = s),
        });
    };
    let role = phrase!("story.gave_way", s = s);
    Some(match &discarded[..] {
        [] if !has_overlapped => return None,
        [] => phrase!("story.discards.nothing", role = role, s = leader.id),
        [write, ..] if write.is_copied_to(s) => {
            phrase!(
                "story.discards.later",
                role = role,
                what = name_lost_briefly(&write.call.operation.command)
            )
        }
        [write] => {
            phrase!("story.discards", role = role, what = name_lost_briefly(&write.call.operation.command))
        }
        [write, ..] => phrase!(
            "story.discards.several",
            role = role,
            what = name_lost_briefly(&write.call.operation.command)
        ),
    })
}

/// Says that the leader's last entry lets a key expire, or has just done so; `None` if that entry is about something else.
pub(super) fn describe_expiry(cluster: &Cluster, leader: &Server) -> Option<Phrase> {
    if let Some(key) = find_expiring_key(cluster, leader) {
        return Some(phrase!("result.overdue.expiring", key = text::name(&key)));
    }
    let expiry = facts::recent_expiries(cluster).next_back()?;
    (expiry.index == leader.log.last_index() && is_news(cluster, expiry.at))
        .then(|| describe_expiries(&[expiry]))
}

/// Returns a key that expires with the leader's last entry, until a server has applied that entry.
pub(super) fn find_expiring_key(cluster: &Cluster, leader: &Server) -> Option<Bytes> {
    let index = leader.log.last_index();
    let entry = leader.log.get(index).filter(|_| index > cluster.highest_applied())?;
    facts::find_expiring_keys(cluster, index, entry).map(|(key, _)| key)
}

fn is_news(cluster: &Cluster, happened_at: Time) -> bool {
    cluster.now < happened_at + Micros(NEWS_IN_HEARTBEATS * cluster.settings.server.heartbeat.0)
}

/// Returns the latest write, if the leader's last entry is a repeat of it.
pub(super) fn repeated_write<'a>(cluster: &'a Cluster, leader: &Server) -> Option<Trace<'a>> {
    let last = leader.log.last_index();
    latest_write(cluster).filter(|write| {
        write.repeat().is_some()
            && leader.log.get(last).is_some_and(|entry| facts::is_repeat(cluster, last, entry))
    })
}

/// Returns a sentence about a repeated write, and the reason; `None` if the write wasn't repeated.
pub(super) fn describe_repeat(write: &Trace) -> Option<(Phrase, Phrase)> {
    Some(match write.repeat()? {
        Repeat::Recognised => (phrase!("story.repeat", what = write.label()), phrase!("card.repeat.text")),
        Repeat::CarriedOut => {
            (phrase!("story.repeat.again", what = write.label()), phrase!("card.repeat.again.text"))
        }
    })
}

/// Says that a read was answered with an old value, or may have been; `None` for any other call.
pub(super) fn describe_old_value(call: &Call) -> Option<Phrase> {
    let Reply::Answered(_, freshness) = Reply::of(call) else { return None };
    match freshness {
        Freshness::Current => None,
        Freshness::MaybeOld => Some(phrase!("card.read.maybe_old", s = call.asked)),
        Freshness::Old => Some(phrase!("card.read.old", s = call.asked)),
    }
}

/// Returns the most important event in which a held message arrived because of the statement in `act`; `None` if that
/// statement released nothing, or nothing has arrived yet.
pub(super) fn late_arrival<'a>(events: &'a [Event], act: &'a Event) -> Option<&'a Event> {
    let Trigger::Act(statement) = &act.trigger else { return None };
    match **statement {
        Statement::Deliver(_) => {
            act.handled.as_ref().filter(|packet| packet.arrives_at < act.at).map(|_| act)
        }
        Statement::Release(_) => {
            let was_overdue = |event: &&Event| matches!(&event.trigger, Trigger::Arrival(it) if it.sent_in < act.id && it.arrives_at < act.at);
            let later = &events[events.partition_point(|event| event.id <= act.id)..];
            later
                .iter()
                .take(MAX_EVENTS_AFTER_RELEASE)
                .filter(was_overdue)
                .max_by_key(|event| words::weight(event))
        }
        _ => None,
    }
}
