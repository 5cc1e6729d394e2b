//! A replica's events as JavaScript sees them.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::Serialize;

use super::extended::{encode_packet, encode_record};
use super::failure::Failure;
use crate::replica::{Body, Event, NodeId, Notice, Packet, Record, Role, Status};

/// The size from which a record is divided. A string has at most 2²⁹ characters in V8, and a log may be larger.
const MAX_PIECE_BYTES: usize = 16 << 20;

/// The number of records that dividing has added since the start.
#[derive(Default)]
pub(super) struct Pieces(u64);

/// The role, the leader, the voters and the learners with their lags, the term, the commit index and the cluster.
type JsStatus = (u8, Option<NodeId>, Vec<JsMember>, Vec<JsMember>, f64, f64, Option<String>);
type JsMember = (NodeId, Option<f64>);

/// An event, as `{ name: [arguments] }`. Arrays cross faster than objects with named fields. `Handlers` in
/// `js/src/core.d.ts` names the arguments.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum JsEvent {
    Write(Vec<String>, bool, f64, Option<NodeId>, f64),
    Send(String, NodeId, u8, f64, bool, f64, bool),
    Apply(f64, String, Option<f64>),
    Restore(f64, String),
    SnapshotDue([(); 0]),
    Done([f64; 1]),
    Refused(f64, Failure),
    Status(JsStatus),
    Notice(String, &'static str),
}

impl JsEvent {
    pub fn new(event: Event, pieces: &mut Pieces) -> JsEvent {
        // JavaScript made these bytes from strings.
        let text = |bytes| String::from_utf8(bytes).unwrap_or_default();
        match event {
            Event::Write { record } => describe_write(record, pieces),
            Event::Send { to, packet } => describe_send(to, &packet),
            Event::Apply { index, data, ticket } => {
                JsEvent::Apply(index.0 as f64, text(data), ticket.map(|ticket| ticket as f64))
            }
            Event::Restore { index, data } => JsEvent::Restore(index.0 as f64, text(data)),
            Event::SnapshotDue => JsEvent::SnapshotDue([]),
            Event::Read { ticket } | Event::Changed { ticket } => JsEvent::Done([ticket as f64]),
            Event::Refused { ticket, reason } => JsEvent::Refused(ticket as f64, reason.into()),
            Event::Status(status) => JsEvent::Status(describe_status(&status)),
            Event::Notice(notice) => JsEvent::Notice(notice.to_string(), severity(&notice)),
        }
    }
}

/// Returns `log`, `warning`, or the reason of the error with which the node stops.
fn severity(notice: &Notice) -> &'static str {
    match notice {
        Notice::LostState(_)
        | Notice::WaitsForMajority { .. }
        | Notice::WaitsForEntries(_)
        | Notice::WaitsToBeAdded
        | Notice::WaitsForFounding
        | Notice::FollowerStuck { is_silent: true, .. } => "log",
        Notice::OtherHistory(_)
        | Notice::WaitsForInitialize
        | Notice::OtherFounders
        | Notice::SlowHeartbeat
        | Notice::WriteOverdue(_)
        | Notice::FollowerStuck { is_silent: false, .. }
        | Notice::LostEntries { .. }
        | Notice::Unanswered { .. }
        | Notice::WaitsToVote => "warning",
        Notice::Unreadable(_) => "damaged",
        Notice::Conflict(_) | Notice::SessionReused => "conflict",
    }
}

fn describe_write(mut record: Record, pieces: &mut Pieces) -> JsEvent {
    let (is_whole, changes) = (record.replaces_all(), &mut record.0);
    let (term, vote) = (changes.term.0, changes.vote.clone());
    let last = changes.first.previous().0 + changes.items.len() as u64;
    changes.serial.1 += pieces.0;
    let (mut texts, mut rest) = (Vec::new(), Some(record));
    while let Some(mut piece) = rest {
        rest = piece.split_off(MAX_PIECE_BYTES);
        pieces.0 += u64::from(rest.is_some());
        texts.push(BASE64_STANDARD.encode(encode_record(&piece)));
    }
    JsEvent::Write(texts, is_whole, term as f64, vote, last as f64)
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
        | Body::WishesReply(_)
        | Body::History { .. }
        | Body::Transfer { .. }
        | Body::TimeoutNow(_) => (3, true, 0),
    };
    let is_pre_vote = matches!(body, Body::PreVote(_) | Body::PreVoteReply(_));
    let text = BASE64_STANDARD.encode(encode_packet(packet));
    JsEvent::Send(text, to, kind, body.term().0 as f64, is_positive, matched as f64, is_pre_vote)
}

pub(super) fn describe_status(status: &Status) -> JsStatus {
    // The numbers of `RaftRole`.
    let role = match status.role() {
        Role::Candidate => 1,
        Role::Follower => 2,
        Role::Leader => 3,
    };
    let [voters, learners] = [status.voters(), status.learners()]
        .map(|ids| ids.iter().map(|id| (id.clone(), status.lag(id).map(|lag| lag as f64))).collect());
    let (term, committed) = (status.term().0 as f64, status.commit_index().0 as f64);
    (
        role,
        status.leader().cloned(),
        voters,
        learners,
        term,
        committed,
        status.cluster().map(|it| it.to_string()),
    )
}
