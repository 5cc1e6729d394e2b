//! The status of a client's request in the protocol's terms, for the list of clients, and the changes that a watch has seen.

use crate::facts::{Reply, WatchProgress};
use crate::sim::client::Call;
use crate::sim::watch::WatchEvent;
use crate::store::{Code, Command, KeyChange, Response, Value, shown};
use crate::story::answers::{describe_missing_result, describe_peculiarity};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The number of a watch's latest changes that are listed, and of the characters of each.
const MAX_LISTED_CHANGES: usize = 50;
const MAX_CHANGE_LETTERS: usize = 60;

/// Returns the answer and the details to show for a call, as far as its client knows them.
pub fn describe_call(call: &Call) -> (String, String) {
    match Reply::of(call) {
        Reply::Awaited => ("…".into(), describe_pending(call)),
        Reply::Answered(Response::Error(error), _) if call.is_unknown() => (
            error.code.to_string(),
            format!("{}.", words::describe_store_error(error, &call.operation.command)),
        ),
        Reply::Answered(Response::Error(error), _) if error.code == Code::CasFailed => {
            (error.code.to_string(), phrase!("unchanged.undone").to_string())
        }
        Reply::Answered(Response::Error(error), _) => {
            (error.code.to_string(), words::describe_store_error(error, &call.operation.command).to_string())
        }
        Reply::Answered(response, _) => {
            let took =
                call.end.as_ref().map_or_else(String::new, |end| words::span(end.at - call.invoked_at));
            let remark = describe_peculiarity(call).map_or_else(String::new, |remark| format!(" · {remark}"));
            (format_response(&call.operation.command, response), took + &remark)
        }
        Reply::NotLeader => {
            ("NOTLEADER".into(), phrase!("reply.refused", why = describe_missing_result(call)).to_string())
        }
        Reply::Busy => ("BUSY".into(), phrase!("reply.too_much").text().into()),
        Reply::TimedOut(_) | Reply::ServerUnsure => {
            (phrase!("tag.unknown").to_string(), describe_missing_result(call).to_string())
        }
    }
}

/// Says whether a watch goes on, and where it began.
pub(crate) fn describe_watch(watch: &WatchProgress) -> String {
    match watch.is_active {
        true => phrase!("watch.active", revision = watch.from).to_string(),
        false => phrase!("watch.ended", revision = watch.from).to_string(),
    }
}

/// Describes a watch's latest changes, oldest first. Earlier ones are only counted.
pub(crate) fn list_changes(watch: &WatchProgress) -> Vec<String> {
    let earlier = watch.events.len().saturating_sub(MAX_LISTED_CHANGES);
    let count = (earlier > 0).then(|| phrase!("watch.earlier", n = earlier));
    let listed = watch.events.from(earlier).map(|event| match &**event {
        WatchEvent::Change(change) => describe_change(change),
        WatchEvent::Missed { upto } => phrase!("watch.missed", revision = *upto),
    });
    count.into_iter().chain(listed).map(|phrase| phrase.to_string()).collect()
}

fn describe_change(change: &KeyChange) -> Phrase {
    let key = shown::key(&change.key, MAX_CHANGE_LETTERS, &[]);
    let value = match &change.value {
        None => return phrase!("watch.gone", key = key, revision = change.revision),
        Some(Value::String(value)) => value.clone(),
        Some(Value::Hash(fields)) => {
            let pairs = fields
                .iter()
                .take(MAX_CHANGE_LETTERS)
                .map(|(field, value)| [&field[..], " → ".as_bytes(), value].concat());
            pairs.collect::<Vec<_>>().join(&b", "[..])
        }
        Some(Value::Set(members)) => {
            members.iter().take(MAX_CHANGE_LETTERS).cloned().collect::<Vec<_>>().join(&b' ')
        }
    };
    let value = shown::value(&value, MAX_CHANGE_LETTERS);
    phrase!("watch.change", key = key, value = value, revision = change.revision)
}

/// Formats a response, labelling counts where that helps: `1 added`.
fn format_response(command: &Command, response: &Response) -> String {
    match (command, response) {
        (Command::HSet { .. } | Command::SSet { .. }, Response::Count(count)) => {
            phrase!("reply.added", n = count.to_string()).to_string()
        }
        (Command::HDel { .. } | Command::SDel { .. } | Command::Del { .. }, Response::Count(count)) => {
            phrase!("reply.removed", n = count.to_string()).to_string()
        }
        (Command::Watch { .. }, Response::Count(from)) => {
            phrase!("watch.active", revision = from.unsigned_abs()).to_string()
        }
        _ => shown::response(response),
    }
}

fn describe_pending(call: &Call) -> String {
    match call.attempts > 1 {
        true => phrase!("tag.asks.again", s = call.asked, n = call.attempts).to_string(),
        false => phrase!("tag.asks", s = call.asked).to_string(),
    }
}
