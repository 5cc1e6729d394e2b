//! A replica's events as JavaScript sees them.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::Serialize;

use super::failure::Failure;
use crate::replica::{Body, Event, NodeId, Notice, Packet, Record, Role, Status};

/// An event, as `{ name: [arguments] }`. Arrays cross faster than objects with named fields. `Handlers` in
/// `js/src/core.d.ts` names the arguments.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum JsEvent {
    Write(String, bool, f64, Option<NodeId>, f64),
    Send(String, NodeId, u8, f64, bool, f64, bool),
    Apply(f64, String, Option<f64>),
    Restore(f64, String),
    SnapshotDue([(); 0]),
    Done([f64; 1]),
    Refused(f64, Failure),
    Status(u8, Option<NodeId>, Vec<NodeId>, Vec<NodeId>),
    Notice(String, bool),
}

impl From<Event> for JsEvent {
    fn from(event: Event) -> JsEvent {
        // JavaScript made these bytes from strings.
        let text = |bytes| String::from_utf8(bytes).unwrap_or_default();
        match event {
            Event::Write { record } => describe_write(&record),
            Event::Send { to, packet } => describe_send(to, &packet),
            Event::Apply { index, data, ticket } => {
                JsEvent::Apply(index.0 as f64, text(data), ticket.map(|ticket| ticket as f64))
            }
            Event::Restore { index, data } => JsEvent::Restore(index.0 as f64, text(data)),
            Event::SnapshotDue => JsEvent::SnapshotDue([]),
            Event::Read { ticket } | Event::Changed { ticket } => JsEvent::Done([ticket as f64]),
            Event::Refused { ticket, reason } => JsEvent::Refused(ticket as f64, reason.into()),
            Event::Status(status) => describe_status(&status),
            Event::Notice(notice) => {
                JsEvent::Notice(notice.to_string(), matches!(notice, Notice::Unreadable(_)))
            }
        }
    }
}

fn describe_write(record: &Record) -> JsEvent {
    let changes = &record.0;
    let last = changes.first.previous().0 + changes.items.len() as u64;
    let text = BASE64_STANDARD.encode(record.to_bytes());
    JsEvent::Write(text, record.replaces_all(), changes.term.0 as f64, changes.vote.clone(), last as f64)
}

/// Sorts a packet into raftq's four kinds of message: vote request, vote response, data, and every other.
fn describe_send(to: NodeId, packet: &Packet) -> JsEvent {
    let body = &packet.0.body;
    let (kind, is_positive, matched) = match body {
        Body::RequestVote(_) | Body::PreVote(_) => (0, false, 0),
        Body::RequestVoteReply(reply) | Body::PreVoteReply(reply) => (1, reply.vote_granted, 0),
        Body::AppendEntries(_) | Body::InstallSnapshot(_) => (2, false, 0),
        Body::AppendEntriesReply(reply) => (3, reply.success, reply.match_index.0),
        Body::InstallSnapshotReply(_)
        | Body::ReadIndex(_)
        | Body::ReadIndexReply(_)
        | Body::Hello
        | Body::HelloReply
        | Body::Commands(_)
        | Body::Wishes(_)
        | Body::WishesReply(_) => (3, true, 0),
    };
    let is_pre_vote = matches!(body, Body::PreVote(_) | Body::PreVoteReply(_));
    let text = BASE64_STANDARD.encode(packet.to_bytes());
    JsEvent::Send(text, to, kind, body.term().0 as f64, is_positive, matched as f64, is_pre_vote)
}

fn describe_status(status: &Status) -> JsEvent {
    // The numbers of `RaftRole`.
    let role = match status.role() {
        Role::Candidate => 1,
        Role::Follower => 2,
        Role::Leader => 3,
    };
    JsEvent::Status(role, status.leader().cloned(), status.voters().to_vec(), status.learners().to_vec())
}
