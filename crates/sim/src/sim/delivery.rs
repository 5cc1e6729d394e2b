//! Sending and delivering messages.

use std::sync::Arc;

use super::cluster::{Cluster, Due};
use super::event::{EventDetail, Loss};
use super::machine::InboxItem;
use super::network::Flight;
use super::packet::{Body, ClientRequest, MessageId, Packet, WatchRequest};
use super::real;
use super::settings::{Reads, Settings};
use super::statement::{Party, ReadMode};
use crate::host::{Action, Answer, Host, HostContext, Poll, ReadPath};
use crate::raft::message::Message;
use crate::raft::rules::Rule;
use crate::raft::server::Input;
use crate::raft::{Micros, ServerId};
use crate::store::{Guarantee, Request};

impl Cluster {
    /// Sends a message: its link decides whether and when it arrives, and how often.
    pub(super) fn send(&mut self, from: Party, to: Party, body: Body) {
        let cut = self.network.is_cut(from, to);
        let fate = self.network.draw_delivery(from, to, &self.settings.link);
        let latency = match (&mut self.replay, &body) {
            (None, _) => fate.latency,
            (Some(replay), Body::Server(_)) => {
                replay.durations.messages.pop_front().flatten().unwrap_or(fate.latency)
            }
            (Some(_), _) => Micros(0),
        };
        let packet = self.packet(from, to, body, latency, None);
        self.emit(EventDetail::Sent(packet.clone()));
        if cut || fate.lost {
            self.emit(EventDetail::Lost(packet, if cut { Loss::Cut } else { Loss::Chance }));
            return;
        }
        let original = packet.clone();
        self.put_in_flight(packet);
        if let Some(latency) = fate.duplicate_latency {
            self.copy(&original, latency);
        }
    }

    /// Puts a copy of a message in flight, and returns its number.
    pub(super) fn copy(&mut self, original: &Packet, latency: Micros) -> MessageId {
        let body = original.body.clone();
        if let Body::Request(request) = &body {
            let open = self.clients.get_mut(&request.client_id).and_then(|client| client.open.as_mut());
            let call = open.filter(|call| call.sequence == request.sequence_num);
            call.into_iter().for_each(|call| call.was_duplicated = true);
        }
        let copy = self.packet(original.from, original.to, body, latency, Some(original.id));
        let id = copy.id;
        self.emit(EventDetail::Sent(copy.clone()));
        self.put_in_flight(copy);
        id
    }

    pub(super) fn packet(
        &mut self,
        from: Party,
        to: Party,
        body: Body,
        latency: Micros,
        copy_of: Option<MessageId>,
    ) -> Arc<Packet> {
        let id = self.next_message;
        self.next_message = MessageId(id.0 + 1);
        let (sent_at, arrives_at, sent_in) = (self.now, self.now + latency, self.current.id);
        Arc::new(Packet { id, from, to, body, sent_at, arrives_at, sent_in, copy_of })
    }

    fn put_in_flight(&mut self, packet: Arc<Packet>) {
        let held = self.network.is_held(&packet);
        let order = self.allocate_order();
        if !held {
            self.queue.insert((packet.arrives_at, order), Due::Arrival(packet.id));
        }
        self.network
            .in_flight
            .insert(packet.id, Flight { packet, held, extra_delay: Micros(0), queue_order: order });
    }

    /// Delivers a message. It is queued if the receiver is paused or blocked, and lost if the receiver is down.
    pub(super) fn arrive(&mut self, packet: &Arc<Packet>) {
        match packet.to {
            Party::Client(client) => self.deliver_to_client(client, packet),
            Party::Server(server) => match self.machines.get_mut(&server) {
                Some(machine) if machine.host.is_some() && !machine.is_responsive() => {
                    machine.inbox.push_back(InboxItem::Message(packet.clone()));
                    self.emit(EventDetail::Queued(packet.clone()));
                }
                Some(machine) if machine.host.is_some() => self.receive(server, packet),
                _ => self.emit(EventDetail::Lost(packet.clone(), Loss::ReceiverDown)),
            },
        }
    }

    pub(super) fn receive(&mut self, server: ServerId, packet: &Packet) {
        match (&packet.body, packet.from) {
            (Body::Server(message), Party::Server(from)) => {
                self.deliver(server, from, message.clone());
            }
            (Body::Request(request), _) => {
                let log_end = |cluster: &Cluster| {
                    cluster.machines.get(&server).map(|it| (it.log().last_index(), it.log().last_term()))
                };
                let end_before = log_end(self);
                self.serve(server, request);
                if let Some((_, term)) = log_end(self).filter(|end| Some(*end) > end_before)
                    && let Some(call) = self.open_call_mut(request.client_id, request.sequence_num)
                {
                    call.observed.appended_in = term;
                }
            }
            (Body::Watch(request), _) => self.serve_watch(server, request),
            _ => {}
        }
    }

    pub(super) fn deliver(&mut self, to: ServerId, from: ServerId, message: Message) {
        self.with_host(to, |host, call| host.input(Input::Receive { from, message }, call));
    }

    fn serve(&mut self, server: ServerId, request: &ClientRequest) {
        if self.is_replay() {
            let settings = self.settings.clone();
            return self
                .with_host(server, |host, call| real::requests::serve(host, request, &settings, call));
        }
        let (path, request) = (self.read_path(request), request.for_store(&self.settings));
        if self.settings.expiry {
            return self.with_host(server, |host, call| serve_with_expiry(host, request, path, call));
        }
        self.with_host(server, |host, call| host.request(request, path, call));
    }

    fn serve_watch(&mut self, server: ServerId, request: &WatchRequest) {
        let WatchRequest { client_id, watch, after, watched } = request.clone();
        let poll = Poll { client: client_id.0, watch, after, watched };
        self.with_host(server, |host, call| host.watch(poll, call));
    }

    /// Chooses how a read is served. One that began as linearizable stays so after `set reads=local`.
    fn read_path(&self, request: &ClientRequest) -> ReadPath {
        let open = self.clients.get(&request.client_id).and_then(|client| client.open.as_ref());
        let promised = open.filter(|call| call.sequence == request.sequence_num).map(|call| call.read_mode);
        let reads = promised.filter(|_| self.settings.reads == Reads::Local).unwrap_or(self.settings.reads);
        request.read_path(reads)
    }

    /// Returns the guarantee for repeated requests.
    pub(super) fn guarantee(&self) -> Guarantee {
        if self.settings.sessions && self.rules.keep(Rule::SessionOnce) {
            Guarantee::ExactlyOnce
        } else {
            Guarantee::AtLeastOnce
        }
    }
}

/// Serves a request so that the log's time, which stands still between entries, doesn't outdate the answer.
///
/// As on a real server, a leader's read goes through the log if it asks for a time to live, or if a key is overdue. Its own
/// entry then advances the log's time. A local `TTL` goes by the server's clock.
fn serve_with_expiry(host: &mut Host, request: Request, path: ReadPath, call: &mut HostContext) {
    let now = call.now.0;
    let reads_time = request.command.reads_time();
    let needs_time = reads_time || host.store.next_deadline().is_some_and(|deadline| deadline <= now);
    match path {
        ReadPath::Leader | ReadPath::Follower if needs_time && host.server.is_leader() => {
            host.request(request, ReadPath::Log, call)
        }
        ReadPath::Local if reads_time && request.command.reads_only() && request.as_of.is_none() => {
            let answer = Answer::Done(host.store.read_with_clock(&request.command, now));
            call.actions.push(Action::Answer { client: request.client, sequence: request.sequence, answer });
        }
        ReadPath::Leader | ReadPath::Follower | ReadPath::Local | ReadPath::Log => {
            host.request(request, path, call)
        }
    }
}

impl ClientRequest {
    /// Chooses how the request is served if it is a read.
    pub fn read_path(&self, reads: Reads) -> ReadPath {
        match (self.operation.how, reads) {
            (ReadMode::Local, _) | (ReadMode::AsSet, Reads::Local) => ReadPath::Local,
            (ReadMode::Follower, _) => ReadPath::Follower,
            (ReadMode::AsSet, Reads::Log) => ReadPath::Log,
            (ReadMode::AsSet, Reads::Index | Reads::Lease) => ReadPath::Leader,
        }
    }

    /// Converts it to a request for the store, adding the settings that are recorded in the log entry.
    pub(super) fn for_store(&self, settings: &Settings) -> Request {
        Request {
            client: self.client_id.0,
            sequence: self.sequence_num,
            first_outstanding: self.sequence_num,
            session_timeout: settings.session_timeout.0,
            revisions: settings.revisions,
            as_of: self.operation.revision,
            command: self.operation.command.clone(),
        }
    }
}
