//! The status of a client's request in the protocol's terms: `OK index 3 · 3 of 5 · 38 ms`. Programs read it from the
//! console's lines, and the list of clients shows it. `model::transcript::Answer` has the words of the field and of *Commands*.

use crate::facts::{self, Location, Replication, Reply, Trace, WatchProgress, WriteState};
use crate::raft::{ServerId, Time};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;
use crate::sim::watch::WatchEvent;
use crate::store::{Code, Command, KeyChange, Response, Value, shown};
use crate::story::answers::{Answer, describe_log_time, describe_missing_result, describe_peculiarity};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The number of a watch's latest changes that are listed, and of the characters of each.
const MAX_LISTED_CHANGES: usize = 50;
const MAX_CHANGE_LETTERS: usize = 60;

/// The displayed status of one request.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RequestStatus {
    /// The answer, or `…` while it is pending.
    pub answer: String,
    /// Details, such as the replication progress or the latency.
    pub more: String,
    /// The entry's last known replication state.
    replication: Option<ReplicationState>,
    /// The time of the answer and the replication state then. Kept even after seeking back before it.
    completion: Option<(Time, Option<ReplicationState>)>,
    /// Whether the displayed answer is final.
    is_final: bool,
    /// The event in which a change of members was asked for; `None` for a client's request, and once the run is closed.
    pub(super) change: Option<EventId>,
}

/// A command's log index and the voters that have stored it.
#[derive(Clone, Debug, PartialEq)]
pub struct ReplicationState(Replication);

/// Returns the sequence number of a client's latest operation, including queued ones.
pub fn latest_sequence(cluster: &Cluster, client: ClientId) -> Option<u64> {
    let client = cluster.clients.get(&client)?;
    let begun = client.latest()?.sequence;
    Some(begun + client.waiting.len() as u64)
}

impl RequestStatus {
    /// Returns the request's status in `cluster`, or `None` if it has not changed.
    pub fn changed_status(
        &self,
        cluster: &Cluster,
        client: ClientId,
        sequence: u64,
    ) -> Option<RequestStatus> {
        let call = cluster.clients.get(&client).and_then(|client| client.call(sequence));
        let end = call.and_then(|call| Some((call.end.as_ref()?.at, call)));
        let known = self.completion.as_ref().zip(end).filter(|((at, _), (end, _))| at == end);
        if self.is_final && known.is_some() {
            return None;
        }
        let replication = match known {
            Some(((_, replication), _)) => replication.clone(),
            None => call
                .and_then(|call| Trace::of(cluster, client, call).replication(cluster))
                .map(ReplicationState)
                .or_else(|| self.replication.clone().filter(|_| end.is_some())),
        };
        let watch = call.and_then(|call| WatchProgress::of(cluster, client, call));
        let (answer, more) = match call {
            _ if let Some(watch) = &watch => (describe_watch(watch), list_changes(watch).join(" · ")),
            Some(call) if call.is_unknown() => {
                let (answer, more) = describe_call(call, None);
                (
                    answer,
                    words::join_sentences([
                        more,
                        describe_fate(&Trace::of(cluster, client, call)).to_string(),
                    ]),
                )
            }
            Some(call) if call.end.is_none() && is_overruled(cluster, client, call) => {
                ("…".into(), phrase!("reply.overruled").to_string())
            }
            Some(call) => {
                let (answer, more) = describe_call(call, replication.as_ref());
                let remark = describe_log_time(cluster, call)
                    .filter(|_| matches!(Reply::of(call), Reply::Answered(..)));
                (answer, more + &remark.map(|it| format!(" · {it}")).unwrap_or_default())
            }
            None => ("…".into(), phrase!("reply.after_previous").text().into()),
        };
        let closed = end.map(|(at, _)| (at, replication.clone())).or_else(|| self.completion.clone());
        // An unknown outcome is not final, because the simulator may determine it later. A watch's changes depend on the
        // playhead.
        let is_final = end.is_some_and(|(_, call)| !call.is_unknown()) && watch.is_none();
        let new = RequestStatus { answer, more, replication, completion: closed, is_final, change: None };
        (new != *self).then_some(new)
    }

    /// Like [`RequestStatus::changed_status`], for a change of members or a handover.
    pub(super) fn changed_outcome(&self, cluster: &Cluster) -> Option<RequestStatus> {
        let Answer { result, detail, took, .. } =
            Answer::of_change(cluster, facts::change_in(cluster, self.change?)?);
        let answer = result.map_or_else(|| "…".into(), |result| result.to_string());
        let more = detail.map(|detail| detail.to_string()).or(took.map(words::span)).unwrap_or_default();
        (answer != self.answer || more != self.more).then(|| RequestStatus { answer, more, ..self.clone() })
    }

    /// Creates the status of the change that was asked for in this event.
    pub fn of_change(event: EventId) -> RequestStatus {
        RequestStatus { change: Some(event), ..RequestStatus::default() }
    }

    /// Discards an answer given after `now`, because the run was changed at that time.
    pub fn reopen(&mut self, now: Time) {
        self.completion.take_if(|(at, _)| *at > now);
    }
}

/// Returns the answer and the details to show for a call, as far as its client knows them.
pub fn describe_call(call: &Call, replication: Option<&ReplicationState>) -> (String, String) {
    let replication = replication.map(|state| &state.0);
    match Reply::of(call) {
        Reply::Awaited => ("…".into(), describe_pending(call, replication)),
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
            (
                format_response(&call.operation.command, response),
                describe_details(replication, &took) + &remark,
            )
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
pub fn describe_watch(watch: &WatchProgress) -> String {
    match watch.is_active {
        true => phrase!("watch.active", revision = watch.from).to_string(),
        false => phrase!("watch.ended", revision = watch.from).to_string(),
    }
}

/// Describes a watch's latest changes, oldest first. Earlier ones are only counted.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn list_changes(watch: &WatchProgress) -> Vec<String> {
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
            let pairs =
                fields.iter().take(MAX_CHANGE_LETTERS).map(|(field, value)| [&field[..], value].join(&b':'));
            pairs.collect::<Vec<_>>().join(&b' ')
        }
        Some(Value::Set(members)) => {
            members.iter().take(MAX_CHANGE_LETTERS).cloned().collect::<Vec<_>>().join(&b' ')
        }
    };
    let value = shown::value(&value, MAX_CHANGE_LETTERS);
    phrase!("watch.change", key = key, value = value, revision = change.revision)
}

/// Returns whether a write is only in entries that can never be saved.
fn is_overruled(cluster: &Cluster, client: ClientId, call: &Call) -> bool {
    !call.operation.command.reads_only()
        && matches!(Trace::of(cluster, client, call).location(cluster), Location::Overruled { .. })
}

/// Says what became of a write whose client doesn't know.
fn describe_fate(write: &Trace) -> Phrase {
    match (write.state, write.committed_at) {
        (WriteState::Saved, Some(index)) => phrase!("reply.happened", index = index),
        (WriteState::Pending | WriteState::Saved, _) => phrase!("reply.command_may"),
        (WriteState::Lost | WriteState::Refused, _) => phrase!("reply.can_no"),
    }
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

fn describe_details(replication: Option<&Replication>, took: &str) -> String {
    match replication {
        Some(replication) => phrase!(
            "reply.details",
            index = replication.index,
            n = replication.stored.len(),
            all = replication.voters,
            took = took
        )
        .to_string(),
        None => took.to_string(),
    }
}

fn describe_pending(call: &Call, replication: Option<&Replication>) -> String {
    let Some(replication) = replication.filter(|replication| !replication.stored.is_empty()) else {
        return match call.attempts > 1 {
            true => phrase!("tag.asks.again", s = call.asked, n = call.attempts).to_string(),
            false => phrase!("tag.asks", s = call.asked).to_string(),
        };
    };
    let on: Vec<String> = replication.stored.iter().map(ServerId::to_string).collect();
    match replication.missing {
        0 => phrase!("reply.on", servers = on.join(" ")).to_string(),
        1 => phrase!("reply.on.one_more", servers = on.join(" ")).to_string(),
        more => phrase!("reply.on.more", servers = on.join(" "), n = more).to_string(),
    }
}
