//! Names and describes messages.

use super::language::{Phrase, Slot, phrase};
use super::{CitedPhrase, client};
use crate::raft::message::{
    AppendEntries, AppendEntriesReply, InstallSnapshot, Message, RequestVote, VoteReply,
};
use crate::raft::{Index, ServerId};
use crate::sim::packet::{Body, Packet};

/// Describes a message being sent: `S3 sends S1 a heartbeat.`
pub(super) fn describe_send(packet: &Packet) -> CitedPhrase {
    let (from, what) = (packet.from, verb_phrase(packet));
    let phrase = match packet.copy_of {
        None => phrase!("sent", from = from, what = what),
        Some(_) => phrase!("sent.copied", from = from, what = what),
    };
    phrase.citing(paper_section(packet))
}

/// Says in one sentence what a message carries. `entries` names those of an AppendEntries, and is empty otherwise.
pub fn describe_message(packet: &Packet, entries: Vec<String>) -> String {
    let what = match packet.message() {
        Some(Message::AppendEntries(m)) if !entries.is_empty() => {
            phrase!("says.copy", to = packet.to, what = Slot::List(entries), index = m.prev_log_index)
        }
        Some(_) | None => verb_phrase(packet),
    };
    phrase!("sent", from = packet.from, what = what).to_string()
}

/// Describes a message without naming its sender: `sends S1 a heartbeat`.
pub(super) fn verb_phrase(packet: &Packet) -> Phrase {
    let to = packet.to;
    match &packet.body {
        Body::Server(message) => raft_verb_phrase(message, to.into()),
        Body::Request(request) => phrase!("says.request", to = to, command = &request.operation.command),
        Body::Watch(request) => {
            phrase!("says.watch", to = to, watched = &request.watched, revision = request.after)
        }
        Body::News(reply) => {
            phrase!("says.news", to = to, report = client::describe_watch_report(&reply.report))
        }
        Body::Reply(reply) => phrase!("says.reply", to = to, answer = client::answer_phrase(&reply.answer)),
    }
}

fn raft_verb_phrase(message: &Message, to: Slot) -> Phrase {
    match message {
        Message::RequestVote(m) => phrase!("says.request_vote", to = to, term = m.term),
        Message::RequestVoteReply(VoteReply { vote_granted: true, term, .. }) => {
            phrase!("says.vote.granted", to = to, term = *term)
        }
        Message::RequestVoteReply(m) => phrase!("says.vote.denied", to = to, term = m.term),
        Message::PreVote(m) => phrase!("says.prevote", to = to, term = m.term),
        Message::PreVoteReply(VoteReply { vote_granted: true, term, .. }) => {
            phrase!("says.prevote.granted", to = to, term = *term)
        }
        Message::PreVoteReply(_) => phrase!("says.prevote.denied", to = to),
        Message::AppendEntries(m) if m.entries.is_empty() => phrase!("says.heartbeat", to = to),
        Message::AppendEntries(m) => phrase!(
            "says.append",
            to = to,
            entries = phrase!("count.entries", n = m.entries.len()),
            index = m.prev_log_index
        ),
        Message::AppendEntriesReply(m) => append_reply_phrase(m, to),
        Message::InstallSnapshot(m) => phrase!("says.snapshot", to = to, index = m.last_included_index),
        Message::InstallSnapshotReply(m) => phrase!("says.snapshot.reply", to = to, n = m.offset),
        Message::TimeoutNow(_) => phrase!("says.timeout_now", to = to),
        Message::ReadIndex(_) => phrase!("says.read_index", to = to),
        Message::ReadIndexReply(m) => phrase!("says.read_index.reply", to = to, index = m.index),
    }
}

fn append_reply_phrase(reply: &AppendEntriesReply, to: Slot) -> Phrase {
    match (reply.success, reply.prev_log_index) {
        (true, _) => phrase!("says.append.success", to = to, index = reply.match_index),
        (false, Index(0)) => phrase!("says.append.stale", to = to),
        (false, prev) => phrase!("says.append.failure", to = to, index = prev),
    }
}

fn paper_section(packet: &Packet) -> &'static str {
    let Some(message) = packet.message() else { return "§8" };
    match message {
        Message::RequestVote(_) | Message::RequestVoteReply(_) => "§5.2",
        Message::PreVote(_) | Message::PreVoteReply(_) => "D 9.6",
        Message::AppendEntries(m) if m.entries.is_empty() => "§5.2",
        Message::AppendEntries(_) | Message::AppendEntriesReply(_) => "§5.3",
        Message::InstallSnapshot(_) | Message::InstallSnapshotReply(_) => "§7",
        Message::TimeoutNow(_) => "D 3.10",
        Message::ReadIndex(_) | Message::ReadIndexReply(_) => "D 6.4",
    }
}

/// Whether the packet is an AppendEntries without entries.
pub(super) fn is_heartbeat(packet: &Packet) -> bool {
    matches!(packet.message(), Some(Message::AppendEntries(m)) if m.entries.is_empty())
}

/// Names a message by kind, sender and receiver: `RequestVote from S3 to S1`, `heartbeat from S3 to S1`.
pub(super) fn short_name(packet: &Packet) -> Phrase {
    let (from, to) = (packet.from, packet.to);
    match is_heartbeat(packet) {
        true => phrase!("between.heartbeat", from = from, to = to),
        false => phrase!("between", kind = packet.kind(), from = from, to = to),
    }
}

/// Labels a message for screen readers: `AppendEntries from S3 to S1, term 4, 1 entry, after index 5`.
pub fn message_label(packet: &Packet) -> String {
    let (kind, from, to, contents) = (packet.kind(), packet.from, packet.to, contents_phrase(packet));
    let phrase = match packet.copy_of {
        None => phrase!("named", kind = kind, from = from, to = to, contents = contents),
        Some(_) => phrase!("named.copy", kind = kind, from = from, to = to, contents = contents),
    };
    phrase.to_string()
}

/// Summarizes a message's fields: `term 4, 1 entry, after index 5`.
pub fn contents(packet: &Packet) -> String {
    contents_phrase(packet).to_string()
}

fn contents_phrase(packet: &Packet) -> Phrase {
    match &packet.body {
        Body::Server(message) => raft_contents(message),
        Body::Request(request) => phrase!("payload.command", command = &request.operation.command),
        Body::Reply(reply) => client::answer_phrase(&reply.answer),
        Body::Watch(request) => {
            phrase!("contents.watch", watched = &request.watched, revision = request.after)
        }
        Body::News(reply) => client::describe_watch_report(&reply.report),
    }
}

fn raft_contents(message: &Message) -> Phrase {
    let term = message.term();
    match message {
        Message::RequestVote(m) | Message::PreVote(m) => vote_request_contents(m),
        Message::RequestVoteReply(m) | Message::PreVoteReply(m) => match m.vote_granted {
            true => phrase!("contents.granted", term = term),
            false => phrase!("contents.denied", term = term),
        },
        Message::AppendEntries(m) => append_contents(m),
        Message::AppendEntriesReply(m) if m.success => {
            phrase!("contents.success", term = term, index = m.match_index)
        }
        Message::AppendEntriesReply(m) if m.prev_log_index == Index(0) => {
            phrase!("contents.stale", term = term)
        }
        Message::AppendEntriesReply(m) => phrase!("contents.failure", term = term, index = m.prev_log_index),
        Message::InstallSnapshot(m) => snapshot_contents(m),
        Message::InstallSnapshotReply(m) => phrase!("contents.held", term = term, n = m.offset),
        Message::ReadIndexReply(m) => phrase!("contents.read_index", term = term, index = m.index),
        Message::TimeoutNow(_) | Message::ReadIndex(_) => phrase!("contents.term", term = term),
    }
}

fn vote_request_contents(m: &RequestVote) -> Phrase {
    phrase!("contents.candidate", term = m.term, last = m.last_log_index, last_term = m.last_log_term)
}

fn append_contents(m: &AppendEntries) -> Phrase {
    match m.entries.len() {
        0 => phrase!("contents.heartbeat", term = m.term, index = m.prev_log_index),
        n => phrase!(
            "contents.entries",
            term = m.term,
            index = m.prev_log_index,
            entries = phrase!("count.entries", n = n)
        ),
    }
}

fn snapshot_contents(m: &InstallSnapshot) -> Phrase {
    let (term, index, bytes) = (m.term, m.last_included_index, m.data.len());
    match m.done {
        true => phrase!("contents.chunk.last", term = term, index = index, n = bytes, offset = m.offset),
        false => phrase!("contents.chunk", term = term, index = index, n = bytes, offset = m.offset),
    }
}

/// Describes a round of heartbeats: `S3 sends heartbeats to S1 and S2: it still leads.`
pub(super) fn describe_heartbeats(leader: ServerId, packets: &[&Packet]) -> CitedPhrase {
    let to = Slot::list(packets.iter().map(|packet| packet.to));
    phrase!("beat", leader = leader, to = to, n = packets.len()).citing("§5.2")
}
