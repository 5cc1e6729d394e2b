//! Describes clients' requests and answers, and the entries that stores apply.

use super::CitedPhrase;
use super::language::{Phrase, Slot, phrase};
use crate::host::system_command;
use crate::raft::log::Payload;
use crate::raft::{Index, ServerId};
use crate::sim::event::Outcome;
use crate::sim::fate::Fate;
use crate::sim::packet::Answer;
use crate::sim::statement::ClientId;
use crate::sim::watch::WatchEvent;
use crate::store::system::SystemCommand;
use crate::store::{self, Bytes, Command, KeyChange, Report, Response};

/// Describes an entry's payload: `SET x 1`, `a no-op`, `the configuration of S1, S2 and S3`.
pub fn payload(payload: &Payload) -> String {
    payload_phrase(payload).to_string()
}

/// Returns the short label of an entry that a real server wrote by itself, or `None` for any other entry.
pub fn system_label(payload: &Payload) -> Option<String> {
    let label = match system_command(payload)? {
        SystemCommand::Disks(_) | SystemCommand::BeginFormat3(_) => phrase!("entry.disks"),
        SystemCommand::Expire => phrase!("entry.expire"),
    };
    Some(label.to_string())
}

fn payload_phrase(payload: &Payload) -> Phrase {
    match payload {
        Payload::Noop => phrase!("payload.noop"),
        Payload::Configuration(configuration) => {
            phrase!("payload.configuration", members = Slot::list(configuration.members()))
        }
        Payload::Command(bytes) => match store::decode_command(bytes) {
            Ok((request, _)) => phrase!("payload.command", command = &request.command),
            Err(_) => match system_command(payload) {
                Some(SystemCommand::Disks(disks) | SystemCommand::BeginFormat3(disks)) => {
                    phrase!("payload.disks", servers = Slot::list(disks.into_keys().map(ServerId)))
                }
                Some(SystemCommand::Expire) => phrase!("payload.expire"),
                None => phrase!("payload.unreadable"),
            },
        },
    }
}

/// Describes a server applying an entry.
pub(super) fn describe_applied_entry(
    s: ServerId,
    index: Index,
    what: &Payload,
    response: Option<&Response>,
    repeated: bool,
) -> CitedPhrase {
    let what = payload_phrase(what);
    let phrase = match response {
        Some(response) if repeated => {
            phrase!("applied.again", s = s, what = what, index = index, response = response)
        }
        Some(response) => phrase!("applied.command", s = s, what = what, index = index, response = response),
        None => phrase!("applied", s = s, what = what, index = index),
    };
    phrase.citing(if repeated { "§8" } else { "§5.3" })
}

/// Describes the keys that expired at an entry.
pub(super) fn describe_expired_keys(s: ServerId, index: Index, keys: &[Bytes]) -> CitedPhrase {
    let names: Vec<String> = keys.iter().map(|key| store::text::name(key)).collect();
    phrase!("expired", s = s, index = index, n = names.len(), names = Slot::List(names)).uncited()
}

/// Describes a client sending or resending a request.
pub(super) fn request_sent(client: ClientId, server: ServerId, attempt: u32) -> CitedPhrase {
    let phrase = match attempt {
        0 | 1 => phrase!("asked", c = client, server = server),
        attempt => phrase!("asked.again", c = client, server = server, attempt = attempt),
    };
    phrase.citing("§8")
}

/// Describes a server's reply to a client, such as a redirect.
pub(super) fn reply_received(client: ClientId, by: ServerId, answer: &Answer) -> CitedPhrase {
    phrase!("told", by = by, c = client, answer = answer_phrase(answer)).citing("§8")
}

/// Describes how a client's operation ended.
pub(super) fn call_ended(client: ClientId, outcome: &Outcome) -> CitedPhrase {
    let phrase = match outcome {
        Outcome::Answered(response) => phrase!("closed.answered", c = client, response = response),
        Outcome::NotLeader => phrase!("closed.not_leader", c = client),
        Outcome::Busy => phrase!("closed.busy", c = client),
        Outcome::Unknown => phrase!("closed.unknown", c = client),
    };
    phrase.citing("§8")
}

/// Describes what really happened to a write whose outcome its client never learned.
pub(super) fn describe_actual_outcome(client: ClientId, command: &Command, fate: Fate) -> CitedPhrase {
    let phrase = match fate {
        Fate::Happened(index) => phrase!("fate.happened", c = client, command = command, index = index),
        Fate::CannotHappen => phrase!("fate.cannot", c = client, command = command),
    };
    phrase.uncited()
}

/// Describes a notification to a watching client.
pub(super) fn watch_notified(client: ClientId, event: &WatchEvent) -> CitedPhrase {
    let phrase = match event {
        WatchEvent::Change(KeyChange { revision, key, value: None }) => {
            phrase!("heard.gone", c = client, key = store::text::name(key), revision = *revision)
        }
        WatchEvent::Change(change) => {
            phrase!("heard.change", c = client, what = change, revision = change.revision)
        }
        WatchEvent::Missed { upto } => phrase!("heard.missed", c = client, revision = *upto),
    };
    phrase.uncited()
}

/// Describes the changes in a watch's report.
pub(super) fn describe_watch_report(report: &Report) -> Phrase {
    let changes: Vec<String> = report.told.iter().map(KeyChange::to_string).collect();
    let changes = (!changes.is_empty()).then(|| changes.join(" "));
    match (report.missed, changes) {
        (None, None) => phrase!("report.nothing", revision = report.upto),
        (None, Some(changes)) => phrase!("report.told", told = changes),
        (Some(upto), None) => phrase!("report.missed", revision = upto),
        (Some(upto), Some(changes)) => phrase!("report.missed.told", revision = upto, told = changes),
    }
}

/// Returns a server's answer to a client as text.
pub fn answer(answer: &Answer) -> String {
    answer_phrase(answer).to_string()
}

pub(super) fn answer_phrase(answer: &Answer) -> Phrase {
    match answer {
        Answer::Done(response) => phrase!("answer.done", response = response),
        Answer::NotLeader(Some(leader)) => phrase!("answer.not_leader", leader = *leader),
        Answer::NotLeader(None) => phrase!("answer.no_leader"),
        Answer::LeadershipLost(_) => phrase!("answer.leadership_lost"),
        Answer::Busy => phrase!("answer.busy"),
    }
}

/// Describes a client retrying after a timeout.
pub(super) fn retry_after_timeout(client: ClientId, server: ServerId) -> CitedPhrase {
    phrase!("asked.timeout", c = client, server = server).citing("§8")
}

/// Describes a new request and its server: `c1 asks S1: SET x 1.`
pub(super) fn new_request(client: ClientId, server: ServerId, command: &Command) -> CitedPhrase {
    phrase!("asked.for", c = client, server = server, command = command).citing("§8")
}

/// Describes a client starting an operation.
pub(super) fn describe_invocation(client: ClientId, command: &Command) -> CitedPhrase {
    phrase!("invoked", c = client, command = command).uncited()
}
