//! The sentence about one event, in the selected wording and with what only the cluster's state can add to it.

use super::commands::cut_to;
use super::sides::sides;
use super::voters::describe_joint_event;
use crate::facts::{self, ChangeState, Majority, Reply};
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::raft::rules::Rule;
use crate::script::presets::{LIKE_ETCD, Preset};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{Party, Statement};
use crate::store::shown;
use crate::why::defeats;
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{self, Sentence, join_sentences};

/// The longest list of settings that fits into a sentence on the card.
const MAX_SETTINGS_CHARS: usize = 100;
/// The length to which a request is cut in the sentence about its end.
const MAX_REQUEST_CHARS: usize = 32;

/// Describes an event. `before` are the events before it, and `is_latest` says whether `cluster` is the state right
/// after the event, and not a later one.
pub fn describe_event(cluster: &Cluster, before: &[Event], event: &Event, is_latest: bool) -> Sentence {
    let (phrase, section) = words::caption_phrase(before, event);
    let is_unusual = cluster.network.any_cut() || !cluster.clients.is_empty();
    let phrase =
        is_unusual.then(|| describe_with_state(cluster, event, is_latest)).flatten().unwrap_or(phrase);
    let phrase = describe_switching_off(cluster, event).or_else(|| describe_setting(event)).unwrap_or(phrase);
    let Sentence { text, section } = describe_joint_event(cluster, event)
        .unwrap_or_else(|| Sentence { text: phrase.in_selected_words().to_string(), section });
    let candidate = defeats::answered_in(event).filter(|_| is_latest);
    match candidate.and_then(|id| defeats::describe_result(cluster, id, |rivals| Slot::list(rivals))) {
        Some(defeat) => Sentence { text: join_sentences([text, defeat.to_string()]), section: Some("§5.2") },
        None => Sentence { text, section },
    }
}

fn describe_with_state(cluster: &Cluster, event: &Event, is_latest: bool) -> Option<Phrase> {
    describe_split(cluster, event)
        .or_else(|| describe_ended_call(cluster, event))
        .or_else(|| describe_confirmation(cluster, event).filter(|_| is_latest))
}

/// Describes the end of a server whose removal was committed before, which is no crash.
fn describe_switching_off(cluster: &Cluster, event: &Event) -> Option<Phrase> {
    let Trigger::Act(statement) = &event.trigger else { return None };
    let Statement::Kill(id) = **statement else { return None };
    let removal = facts::latest_removal(cluster, id)?;
    (removal.state == ChangeState::Done && removal.updated_at <= event.at && facts::is_removed(cluster, id))
        .then(|| phrase!("crashed.removed", s = id))
}

/// Describes a change of one setting of *Network and size* without the script's syntax, and sums up a long list of settings.
fn describe_setting(event: &Event) -> Option<Phrase> {
    let Trigger::Act(statement) = &event.trigger else { return None };
    let Statement::Set(settings) = &**statement else { return None };
    let percent = |share: Share| share.0.is_multiple_of(10_000).then_some(u64::from(share.0 / 10_000));
    Some(match settings[..] {
        [Setting::Loss(share)] => phrase!("act.set.loss", percent = percent(share)?),
        [Setting::Duplicate(share)] => phrase!("act.set.duplicates", percent = percent(share)?),
        [Setting::Latency(_, longest)] => phrase!("act.set.latency", time = words::span(longest)),
        [] | [_] => return None,
        _ => return summarize_settings(settings),
    })
}

/// Names a preset, or counts settings that are too many to list. Returns `None` if they fit.
pub(super) fn summarize_settings(settings: &[Setting]) -> Option<Phrase> {
    let length: usize = settings.iter().map(|setting| setting.to_string().len() + ", ".len()).sum();
    (length > MAX_SETTINGS_CHARS).then(|| match Preset::with_settings(settings) {
        Some(preset) => phrase!("act.set.preset", name = preset.name()),
        None if settings == LIKE_ETCD => phrase!("act.set.etcd"),
        None => phrase!("act.set.many", n = settings.len()),
    })
}

/// Describes a cut link that lies between two sides of a split. A wall is drawn by cutting its links one by one.
fn describe_split(cluster: &Cluster, event: &Event) -> Option<Phrase> {
    let Trigger::Act(statement) = &event.trigger else { return None };
    let Statement::Cut(ends) = **statement else { return None };
    let groups: Vec<_> = sides(cluster).into_iter().map(|side| side.servers).collect();
    let side_of = |end: Party| groups.iter().position(|group| group.iter().any(|id| end == (*id).into()));
    (side_of(ends.from)? != side_of(ends.to)?)
        .then(|| phrase!("act.split", how = words::act(&Statement::Partition(groups)).text))
}

/// Describes how a client's request ends. The sentence names the request, because the picture may already show the
/// client's next one.
fn describe_ended_call(cluster: &Cluster, event: &Event) -> Option<Phrase> {
    let EventDetail::Closed { client, sequence, .. } = words::main_news(event)? else { return None };
    let call = cluster.clients.get(client)?.call(*sequence)?;
    let command = &call.operation.command;
    let c = *client;
    let request = cut_to(&shown::command(command), MAX_REQUEST_CHARS);
    Some(match Reply::of(call) {
        Reply::Awaited => return None,
        Reply::Answered(response, _) => {
            phrase!("closed.answered.request", c = c, request = request, response = response)
        }
        Reply::NotLeader => phrase!("closed.not_leader.request", c = c, request = request),
        Reply::Busy => phrase!("closed.busy.request", c = c, request = request),
        Reply::TimedOut(_) if command.reads_only() => {
            phrase!("closed.timed_out.read", c = c, request = request)
        }
        Reply::TimedOut(_) => phrase!("closed.timed_out", c = c, request = request),
        Reply::ServerUnsure if command.reads_only() => {
            phrase!("closed.unknown.read", c = c, request = request)
        }
        Reply::ServerUnsure => phrase!("closed.unknown.write", c = c, request = request),
    })
}

/// Describes an acknowledgement that counts for a waiting read, but doesn't complete its majority.
fn describe_confirmation(cluster: &Cluster, event: &Event) -> Option<Phrase> {
    let Trigger::Arrival(packet) = &event.trigger else { return None };
    let (Party::Server(from), Party::Server(s)) = (packet.from, packet.to) else { return None };
    let leader = facts::running_server(cluster, s)?;
    // The leader reports every answer to an earlier round, even if a read of that round still waits.
    let is_about_round = |news: &EventDetail| {
        matches!(news, EventDetail::Server(_, Note::AnswerIgnored { why: Rule::ReadAcksTheirOwnRound, .. }))
    };
    let counts = matches!(packet.message()?, Message::AppendEntriesReply(_))
        && event.news.iter().all(is_about_round)
        && leader.configuration().is_voter(from)
        && leader.has_confirmed_read(from)?;
    let missing = Majority::of_read(leader)?.missing();
    (counts && missing > 0).then(|| phrase!("read.counted", s = s, from = from, n = missing))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::play_lines;

    #[test]
    fn a_request_that_ends_without_an_answer_is_named() {
        let describe_end = |script: &str| {
            let player = play_lines(3, format!("timeout S1; settle; {script}").split("; "));
            let is_end =
                |event: &&Event| event.news.iter().any(|it| matches!(it, EventDetail::Closed { .. }));
            let event = player.events().iter().find(is_end).unwrap();
            describe_event(&player.checked().cluster, &[], event, false).text
        };
        assert_eq!(
            describe_end("SET x 1 @S2; settle"),
            "c1's SET x 1 was not carried out: the server it asked is not the leader."
        );
        assert_eq!(
            describe_end("kill S1; SET x 1 @S1; run 2s"),
            "c1 stops waiting, and doesn't know whether SET x 1 takes effect."
        );
        assert_eq!(
            describe_end("kill S1; GET x @S1; run 2s"),
            "c1 has stopped waiting for the answer to GET x."
        );
    }
}
