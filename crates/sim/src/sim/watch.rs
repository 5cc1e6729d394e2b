//! The client's side of watches: it keeps asking for the changes after the last revision it knows.
//!
//! Naming the revision makes every change arrive once and in order, despite crashes and new leaders. Answers for
//! another revision are late or duplicates, and are ignored. After a timeout the client asks the next server; any
//! server can answer.

use std::sync::Arc;

use super::client::Deadline;
use super::cluster::Cluster;
use super::event::EventDetail;
use super::packet::{Body, WatchReply, WatchRequest};
use super::statement::ClientId;
use crate::raft::ServerId;
use crate::raft::chunked_vec::ChunkedVec;
use crate::store::{KeyChange, WatchTarget};

/// A client's watch on a key or prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Watch {
    /// Its number among the client's watches, from 1.
    pub number: u64,
    /// What is watched.
    pub watched: WatchTarget,
    /// The last revision that it knows.
    pub after: u64,
    /// The server asked last.
    pub asked: ServerId,
    /// When it stops waiting for that server.
    pub deadline: Deadline,
}

/// An event that a watch received.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WatchEvent {
    Change(KeyChange),
    /// The changes up to this revision were compacted and can't be delivered.
    Missed {
        upto: u64,
    },
}

/// What one watch has received. It is kept after the watch has ended.
#[derive(Clone, Debug)]
pub(crate) struct WatchLog {
    /// The sequence number of the call that began the watch.
    pub sequence: u64,
    pub events: ChunkedVec<Arc<WatchEvent>>,
}

impl Cluster {
    /// Starts a watch after a revision, replacing any watch on the same keys.
    pub(super) fn begin_watch(&mut self, id: ClientId, watched: WatchTarget, after: u64) {
        let deadline = Deadline { at: self.now, since: self.current.id, queue_order: 0 };
        let Some(client) = self.clients.get_mut(&id) else { return };
        client.watches.retain(|watch| watch.watched != watched);
        client.next_watch += 1;
        let sequence = client.closed.last().map_or(0, |call| call.sequence);
        client.watch_logs.push(WatchLog { sequence, events: ChunkedVec::default() });
        let (number, asked) = (client.next_watch, client.believes);
        client.watches.push(Watch { number, watched, after, asked, deadline });
        self.poll_watch(id, number, asked);
    }

    fn poll_watch(&mut self, id: ClientId, number: u64, server: ServerId) {
        let order = self.allocate_order();
        let (at, since) = (self.now + self.settings.client_timeout, self.current.id);
        let Some(watch) = self.watch(id, number) else { return };
        watch.asked = server;
        watch.deadline = Deadline { at, since, queue_order: order };
        let (after, watched) = (watch.after, watch.watched.clone());
        self.send(
            id.into(),
            server.into(),
            Body::Watch(WatchRequest { client_id: id, watch: number, after, watched }),
        );
    }

    /// Handles the answer to a watch and asks again.
    pub(super) fn on_watch_reply(&mut self, id: ClientId, by: ServerId, reply: &WatchReply) {
        let Some(watch) = self.watch(id, reply.watch) else { return };
        if watch.after != reply.report.after {
            return;
        }
        watch.after = reply.report.upto;
        let missed = reply.report.missed.map(|upto| WatchEvent::Missed { upto });
        let reported = reply.report.told.iter().cloned().map(WatchEvent::Change);
        for heard in missed.into_iter().chain(reported).map(Arc::new) {
            if let Some(client) = self.clients.get_mut(&id) {
                client.heard.push(heard.clone());
                let log = client.watch_logs.get_mut(reply.watch as usize - 1);
                log.into_iter().for_each(|log| log.events.push(heard.clone()));
            }
            self.emit(EventDetail::Heard { client: id, watch: reply.watch, heard });
        }
        self.poll_watch(id, reply.watch, by);
    }

    /// Asks the next server after a timeout.
    pub(super) fn watch_timed_out(&mut self, id: ClientId, number: u64) {
        let Some(asked) = self.watch(id, number).map(|watch| watch.asked) else { return };
        let ids = || self.machines.keys().copied();
        let next = ids().find(|id| *id > asked).or(ids().next());
        if let Some(server) = next {
            self.poll_watch(id, number, server);
        }
    }

    fn watch(&mut self, id: ClientId, number: u64) -> Option<&mut Watch> {
        self.clients.get_mut(&id)?.watches.iter_mut().find(|watch| watch.number == number)
    }
}
