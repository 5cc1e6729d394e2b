//! The life of a client's call: sending, retrying and closing.

use std::sync::Arc;

use super::client::{Client, Deadline, End, Reaction};
use super::cluster::Cluster;
use super::event::{EventDetail, Outcome};
use super::fate::is_unknown;
use super::observed::Freshness;
use super::packet::{Body, ClientRequest, Packet};
use super::statement::{ClientId, Operation, Party};
use crate::host::Answer;
use crate::raft::rules::Rule;
use crate::raft::{Micros, ServerId, Time};
use crate::store::{Command, Response};

/// The number of recent calls among which a new operation looks for an equal one to share memory with.
const MAX_COMPARED_CALLS: usize = 64;

/// How long a refused client waits with `quick-retry=on`. Without a pause it would flood a cluster that has no leader.
const QUICK_RETRY_PAUSE: Micros = Micros::millis(20);

impl Cluster {
    /// Returns a client, after creating it if necessary.
    pub(super) fn client(&mut self, id: ClientId) -> &mut Client {
        self.clients.get_or_create(id)
    }

    /// Starts an operation, or queues it if the client is busy.
    pub(super) fn call(&mut self, id: ClientId, operation: Operation) {
        let entered_at = self.entered_at();
        let client = self.client(id);
        // Every call is kept, and a load repeats most of its operations.
        let recent = client.closed.from(client.closed.len().saturating_sub(MAX_COMPARED_CALLS));
        let equal = recent.rev().map(|call| &call.operation).find(|earlier| ***earlier == operation).cloned();
        let operation = equal.unwrap_or_else(|| operation.into());
        if client.open.is_some() {
            client.waiting.push(operation);
            client.waiting_since.push(entered_at);
        } else {
            self.invoke(id, operation, entered_at);
        }
    }

    pub(super) fn invoke(&mut self, id: ClientId, operation: Arc<Operation>, entered_at: Time) {
        let answer_at_start =
            operation.command.reads_only().then(|| self.read_latest(&operation, self.highest_applied));
        let (now, event, reads) = (self.now, self.current.id, self.settings.reads);
        let Some(client) = self.clients.get_mut(&id) else { return };
        let command = operation.command.clone();
        let sequence = client.next_sequence;
        let asked = client.begin(operation, reads, now, event);
        if let Some(call) = &mut client.open {
            call.entered_at = entered_at;
            call.answer_at_start = answer_at_start.flatten().map(Arc::new);
            call.observed.applied_before = self.highest_applied;
        }
        self.emit(EventDetail::Invoked { client: id, sequence, command });
        self.ask(id, asked);
    }

    pub(super) fn ask(&mut self, id: ClientId, server: ServerId) {
        let order = self.allocate_order();
        let (now, since) = (self.now, self.current.id);
        let Some(client) = self.clients.get_mut(&id) else { return };
        let Some(call) = &mut client.open else { return };
        call.attempts += 1;
        call.asked = server;
        client.deadline =
            Some(Deadline { at: now + self.settings.client_timeout, since, queue_order: order });
        let (sequence, attempt) = (call.sequence, call.attempts);
        let request =
            ClientRequest { client_id: id, sequence_num: sequence, operation: call.operation.clone() };
        self.emit(EventDetail::Asked { client: id, sequence, server, attempt });
        self.send(id.into(), server.into(), Body::Request(request));
    }

    pub(super) fn deliver_to_client(&mut self, id: ClientId, packet: &Packet) {
        let Party::Server(by) = packet.from else { return };
        let reply = match &packet.body {
            Body::Reply(reply) => reply,
            Body::News(reply) => return self.on_watch_reply(id, by, reply),
            _ => return,
        };
        let servers = self.machines.len();
        let Some(client) = self.clients.get_mut(&id) else { return };
        if client.open.as_ref().is_none_or(|call| call.sequence != reply.sequence_num) {
            return;
        }
        if matches!(reply.answer, Answer::Done(_)) {
            client.believes = by;
        }
        let reaction = client.on_answer(&reply.answer, servers);
        let retries = client.open.as_ref().is_some_and(|call| call.operation.at.is_none());
        // A real client retries by itself, and the journals say when.
        let waits = self.is_replay() && retries && !matches!(reply.answer, Answer::Done(_));
        if reaction == Reaction::Wait && self.settings.quick_retry {
            self.schedule_quick_retry(id, by);
        }
        let reaction = if waits { Reaction::Wait } else { self.override_uncertain_refusal(id, reaction) };
        if !matches!(reaction, Reaction::Close(_)) {
            let (sequence, answer) = (reply.sequence_num, reply.answer.clone());
            self.emit(EventDetail::Told { client: id, sequence, by, answer });
        }
        self.react(id, reaction);
    }

    /// Moves a refused client's deadline forward. A late refusal from a server that it asked earlier changes nothing,
    /// because the server that it asked last may be about to answer.
    fn schedule_quick_retry(&mut self, id: ClientId, refused_by: ServerId) {
        let at = self.now + QUICK_RETRY_PAUSE;
        if let Some(Client { open: Some(call), deadline: Some(deadline), .. }) = self.clients.get_mut(&id)
            && call.asked == refused_by
            && at < deadline.at
        {
            deadline.at = at;
            deadline.since = self.current.id;
        }
    }

    /// Overrides a refusal if a copy of the request was applied or still can be. Neither the client nor the refusing
    /// server can know that.
    fn override_uncertain_refusal(&self, id: ClientId, reaction: Reaction) -> Reaction {
        let Reaction::Close(Outcome::NotLeader | Outcome::Busy) = reaction else { return reaction };
        let open = self.clients.get(&id).and_then(|client| client.open.as_ref());
        let write = open.filter(|call| !call.operation.command.reads_only());
        match write.filter(|_| self.may_happen(id)) {
            None => reaction,
            Some(call) if call.operation.at.is_some() => Reaction::Close(Outcome::Unknown),
            Some(_) => Reaction::Wait,
        }
    }

    /// Handles a client's timeout.
    pub(super) fn client_timed_out(&mut self, id: ClientId) {
        let is_replay = self.is_replay();
        if let Some(call) = self.clients.get_mut(&id).and_then(|client| client.open.as_mut()) {
            call.observed.has_timed_out = is_replay || call.operation.at.is_some();
        }
        if is_replay {
            return self.close(id, Outcome::Unknown);
        }
        let servers: Vec<ServerId> = self.machines.keys().copied().collect();
        let Some(client) = self.clients.get_mut(&id) else { return };
        let reaction = client.timed_out(servers.into_iter());
        self.react(id, reaction);
    }

    fn react(&mut self, id: ClientId, reaction: Reaction) {
        match reaction {
            Reaction::Wait => {}
            Reaction::Ask(server) => self.ask(id, server),
            Reaction::Close(outcome) => self.close(id, outcome),
        }
    }

    pub(super) fn close(&mut self, id: ClientId, outcome: Outcome) {
        let (at, event) = (self.now, self.current.id);
        let fails = outcome == Outcome::Unknown && !self.rules.keep(Rule::UnknownIsNotFailed);
        let outcome = if fails { Outcome::NotLeader } else { outcome };
        let Some(mut call) = self.clients.get_mut(&id).and_then(|client| client.open.take()) else { return };
        if call.observed.freshness == Freshness::MaybeOld {
            call.observed.freshness = self.compare_answer(&call, &outcome);
        }
        call.answer_at_start = None;
        let client = self.client(id);
        client.deadline = None;
        let (sequence, asked) = (call.sequence, call.asked);
        call.end = Some(End { at, event, outcome: outcome.clone() });
        let watches = match (&call.operation.command, &outcome) {
            (Command::Watch { watched }, Outcome::Answered(Response::Count(from))) => {
                Some((watched.clone(), *from as u64))
            }
            _ => None,
        };
        if (&call.operation.command, &outcome) == (&Command::Unwatch, &Outcome::Answered(Response::Ok)) {
            client.watches.clear();
        }
        let next = client.waiting.pop_front().zip(client.waiting_since.pop_front());
        client.closed.push(Arc::new(call));
        let unknown = is_unknown(&outcome);
        self.emit(EventDetail::Closed { client: id, sequence, asked, outcome });
        if unknown {
            self.track_unknown(id);
        }
        watches.into_iter().for_each(|(watched, from)| self.begin_watch(id, watched, from));
        if let Some((operation, entered_at)) = next {
            self.invoke(id, operation, entered_at);
        }
    }
}
