//! Whether a server has sent what it is about to send. A message may wait for the sender's disk, for a receipt, or for
//! the next heartbeat.

use super::{Trace, log_of, running_server};
use crate::raft::message::{AppendEntries, Message};
use crate::raft::server::Effect;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;

/// How far a leader has come with an entry of its log that isn't committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sending {
    /// No other server can have it before the leader's disk has stored it.
    AwaitsDisk,
    /// No message carries it now, and no other server is known to have got it from this leader.
    Idle,
    Sent,
}

impl Sending {
    /// Returns how far `leader` has come with a write; `None` if its log lacks the write.
    pub fn of(cluster: &Cluster, leader: ServerId, write: &Trace) -> Option<Sending> {
        let server = running_server(cluster, leader)?;
        let index = write.index_on(leader)?;
        let term = server.log.term(index)?;
        let carries_it = |it: &AppendEntries| {
            it.prev_log_index < index && index.0 <= it.prev_log_index.0 + it.entries.len() as u64
        };
        let mut others = cluster.machines.iter().filter(|(id, _)| **id != leader);
        let has_arrived =
            term == server.current_term && others.any(|(_, it)| log_of(it).term(index) == Some(term));
        Some(if has_arrived || list_appends(cluster, leader).any(carries_it) {
            Sending::Sent
        } else if cluster.machines[&leader].disk.durable.log.term(index) != Some(term) {
            Sending::AwaitsDisk
        } else {
            Sending::Idle
        })
    }
}

/// Returns whether a message is under way in which a leader says that an index is committed.
pub fn is_announcing_commit(cluster: &Cluster, leader: ServerId, index: Index) -> bool {
    list_appends(cluster, leader).any(|append| append.leader_commit >= index)
}

/// Returns whether entries or a part of a snapshot are on their way from a leader to a server, or the server's receipt
/// for them is on its way back.
pub fn is_sending_log(cluster: &Cluster, leader: ServerId, id: ServerId) -> bool {
    let is_receipt = |message: &Message| match message {
        Message::AppendEntriesReply(reply) => reply.success && reply.match_index > reply.prev_log_index,
        other => matches!(other, Message::InstallSnapshotReply(_)),
    };
    let is_under_way = cluster.packets_under_way().any(|packet| match packet.message() {
        Some(Message::AppendEntries(append)) if append.entries.is_empty() => false,
        Some(Message::AppendEntries(_) | Message::InstallSnapshot(_)) => {
            packet.from == leader.into() && packet.to == id.into()
        }
        Some(reply) => packet.from == id.into() && packet.to == leader.into() && is_receipt(reply),
        None => false,
    });
    is_under_way || list_unsent(cluster, id).any(|(to, message)| to == leader && is_receipt(message))
}

/// Returns whether a candidate still waits for its disk, and so has asked nobody for a vote.
pub fn is_storing_own_vote(cluster: &Cluster, id: ServerId) -> bool {
    let stored_term = cluster.machines[&id].disk.durable.current_term;
    let is_request = |message: &Message| matches!(message, Message::RequestVote(_) | Message::PreVote(_));
    running_server(cluster, id).is_some_and(|server| stored_term < server.current_term)
        || list_unsent(cluster, id).any(|(_, message)| is_request(message))
}

/// Returns the messages that wait for a server's disk, each with its receiver.
fn list_unsent(cluster: &Cluster, id: ServerId) -> impl Iterator<Item = (ServerId, &Message)> {
    let held_back = cluster.machines[&id].host.iter().flat_map(|host| host.held_back());
    held_back
        .filter_map(|it| if let Effect::Send { to, message, .. } = it { Some((*to, message)) } else { None })
}

/// Returns a leader's AppendEntries of its current term that are under way.
fn list_appends(cluster: &Cluster, leader: ServerId) -> impl Iterator<Item = &AppendEntries> {
    let term = running_server(cluster, leader).map(|server| server.current_term);
    cluster.packets_under_way().filter_map(move |packet| match packet.message()? {
        Message::AppendEntries(append) if append.leader_id == leader && Some(append.term) == term => {
            Some(append)
        }
        _ => None,
    })
}
