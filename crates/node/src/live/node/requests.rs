//! A server's part in clients' requests, which come from its own gateway and from those of others.

use std::collections::BTreeSet;

use super::Node;
use crate::host::{Answer, ReadPath};
use crate::live::frame::FrameBody;
use crate::live::gateway::{Failure, Finished, RequestKey, owner};
use crate::live::journal::JournalEvent;
use crate::raft::{ServerId, Time};
use crate::sim::packet::ClientRequest;
use crate::store::{Error, Response};

/// A server with this many unfinished writes takes no requests, so that a stuck disk can't fill its memory.
const MAX_PENDING_WRITES: usize = 10_000;
/// The largest answer that fits into a frame, with room for the frames that wait beside it.
const MAX_FORWARDED_BYTES: usize = 30 << 20;
/// A larger answer to a read would hold up heartbeats. The server that asked reads its own store instead.
const MAX_FORWARDED_READ_BYTES: usize = 1 << 20;

/// A request that waits for this server's answer.
#[derive(Debug)]
pub(super) struct Asked {
    request: ClientRequest,
    /// When it first arrived.
    at: Time,
    gateways: BTreeSet<ServerId>,
}

impl Node {
    /// Refuses new requests, and gives up the open ones that take longer than `patience`.
    pub fn close_gateway(&mut self, why: Failure, patience: crate::raft::Micros) {
        self.gateway.close(why, self.current.at + patience);
    }

    /// Returns why new requests are refused, or `None` if they are taken.
    pub fn refusal(&self) -> Option<Failure> {
        self.gateway.refusal()
    }

    pub(super) fn run_gateway(&mut self, now: Time) {
        while let Some(finished) = self.gateway.give_up(now) {
            let event = if finished.result == Err(Failure::Unknown) {
                JournalEvent::GaveUp
            } else {
                JournalEvent::Refused
            };
            self.handle(event(finished.key.0, finished.key.1), now);
            self.finish(finished);
        }
        let server = &self.host().server;
        let (id, leader) = (server.id, server.leader().map(|id| (id, server.current_term)));
        for (to, request) in self.gateway.attempts(leader, now) {
            if to == id { self.serve(id, request, now) } else { self.send(to, FrameBody::Request(request)) }
        }
    }

    pub(super) fn serve(&mut self, gateway: ServerId, request: ClientRequest, now: Time) {
        let key = (request.client_id, request.sequence_num);
        // Two machines with one name would number their requests alike, and get each other's answers.
        if gateway != self.current.server && self.lacks_agreed_disk(gateway) {
            return self.reply(gateway, key, Answer::NotLeader(None));
        }
        // The other command's answer would be taken for this one's. Once that is settled, the store judges the retry.
        if owner(key.0).is_none()
            && self.host().is_serving_another(key.0.0, key.1, &request.operation.command)
        {
            if let Some(asked) = self.asked.get_mut(&key) {
                asked.gateways.remove(&gateway);
            }
            return match gateway == self.current.server {
                true => self.on_answer(key, Answer::Busy),
                false => self.reply(gateway, key, Answer::Busy),
            };
        }
        let new = || Asked { request: request.clone(), at: now, gateways: BTreeSet::new() };
        self.asked.entry(key).or_insert_with(new).gateways.insert(gateway);
        if self.writes_began.len() >= MAX_PENDING_WRITES {
            return self.answer(key, Answer::Busy);
        }
        self.handle(JournalEvent::Request(request), now);
    }

    pub(super) fn answer(&mut self, key: RequestKey, mut answer: Answer) {
        let Some(mut asked) = self.asked.remove(&key) else { return };
        if matches!(answer, Answer::Done(_)) && self.is_outdated(&asked) {
            answer = Answer::Busy;
        }
        let is_asked_here = asked.gateways.remove(&self.current.server);
        for gateway in &asked.gateways {
            let answer = self.refuse_large_answer(&asked.request, &answer).unwrap_or_else(|| answer.clone());
            self.reply(*gateway, key, answer);
        }
        if is_asked_here {
            self.on_answer(key, answer);
        }
    }

    /// Whether a read has bypassed the log although a key in it had expired. Its gateway then asks the leader.
    fn is_outdated(&self, Asked { request, at, .. }: &Asked) -> bool {
        let (store, operation) = (&self.host().store, &request.operation);
        let can_be_repeated = match request.read_path(self.settings.reads) {
            ReadPath::Follower => true,
            ReadPath::Leader => operation.at.is_none(),
            ReadPath::Log | ReadPath::Local => false,
        };
        can_be_repeated && store.disks().is_some() && store.is_outdated(&operation.command, at.0)
    }

    /// Returns the error to send in place of an answer, or `None` if the answer can be forwarded.
    fn refuse_large_answer(&self, request: &ClientRequest, answer: &Answer) -> Option<Answer> {
        let Answer::Done(response) = answer else { return None };
        let (size, is_read) = (response.size(), request.operation.command.reads_only());
        let can_read_itself = is_read && self.host().store.disks().is_some();
        (size > if can_read_itself { MAX_FORWARDED_READ_BYTES } else { MAX_FORWARDED_BYTES })
            .then(|| Answer::Done(Response::Error(Error::unforwarded(is_read, size, self.current.server))))
    }

    fn reply(&mut self, gateway: ServerId, (client, sequence): RequestKey, answer: Answer) {
        self.send(gateway, FrameBody::Answer { client, sequence, answer });
    }

    pub(super) fn on_answer(&mut self, key: RequestKey, answer: Answer) {
        if let Some(finished) = self.gateway.on_answer(key, answer, self.current.at) {
            self.finish(finished);
        }
    }

    fn finish(&mut self, Finished { mut tickets, result, .. }: Finished) {
        let last = tickets.pop();
        self.output.answers.extend(tickets.into_iter().map(|ticket| (ticket, result.clone())));
        self.output.answers.extend(last.map(|ticket| (ticket, result)));
    }
}
