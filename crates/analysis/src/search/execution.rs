//! Turns a move into statements and runs them.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::moves::{Step, SyncPolicy, in_flight, is_fresh};
use super::run::{SearchRun, SearchStep, is_request};
use crate::raft::ServerId;
use crate::sim::event::{Event, EventDetail};
use crate::sim::packet::{Body, MessageId, Packet, Pattern};
use crate::sim::statement::{Party, Statement};

/// Limits an exchange between two servers, which could be endless.
const MAX_EXCHANGED_MESSAGES: usize = 12;

impl SearchRun {
    /// Runs as much of a move as possible. Returns whether anything was done.
    pub(crate) fn execute_move(&mut self, step: &Step, syncs: SyncPolicy) -> bool {
        let before = self.steps.len();
        match step {
            Step::ElectionTimeout(id) => self.execute(Statement::Timeout((*id).into()), syncs),
            Step::Campaign(id, first) => self.campaign(*id, *first, syncs),
            Step::Exchange(id) => self.exchange(*id, syncs),
            Step::ExchangeAll(a, b) => self.exchange_between(*a, *b, syncs),
            Step::Deliver(id) => self.execute(Statement::Deliver(Pattern::Number(*id)), syncs),
            Step::Duplicate(id) => self.execute(Statement::Duplicate(Pattern::Number(*id)), syncs),
            Step::ClientRequest(client, operation) => {
                let sent =
                    self.execute(Statement::Ask { client: *client, operation: operation.clone() }, syncs);
                self.deliver_requests(&sent, syncs)
            }
            Step::ClientTimeout(client) => {
                let sent = self.execute(Statement::Timeout((*client).into()), syncs);
                self.deliver_requests(&sent, syncs)
            }
            Step::Restart(id) => {
                self.execute(Statement::Kill(*id), SyncPolicy::None);
                self.execute(Statement::Start(*id), syncs)
            }
            Step::Wipe(id) => {
                self.execute(Statement::Kill(*id), SyncPolicy::None);
                self.execute(Statement::Wipe(*id), SyncPolicy::None);
                self.execute(Statement::Start(*id), syncs)
            }
            Step::Execute(statement) => self.execute(statement.clone(), syncs),
            Step::Wait(span) => sent_packets(&self.apply_step(SearchStep::Pass(*span)).unwrap_or_default()),
        };
        self.steps.len() > before
    }

    /// Delivers all answers to clients.
    pub(crate) fn answer_clients(&mut self) {
        let reply = |packet: &&Arc<Packet>| matches!(packet.body, Body::Reply(_));
        loop {
            let next = in_flight(&self.checked.cluster).find(reply).map(|packet| packet.id);
            let Some(id) = next else { return };
            let sent = self.execute(Statement::Deliver(Pattern::Number(id)), SyncPolicy::All);
            self.deliver_requests(&sent, SyncPolicy::All);
        }
    }

    /// Runs a statement, finishes its writes as `syncs` says, and returns the messages sent.
    fn execute(&mut self, statement: Statement, syncs: SyncPolicy) -> Vec<Arc<Packet>> {
        let mut events = self.apply_step(SearchStep::Do(statement)).unwrap_or_default();
        let mut at = 0;
        while syncs != SyncPolicy::None && at < events.len() {
            for id in servers_with_new_writes(&events[at]) {
                events.extend(self.finish_writes(id, syncs));
            }
            at += 1;
        }
        sent_packets(&events)
    }

    fn finish_writes(&mut self, id: ServerId, syncs: SyncPolicy) -> Vec<Event> {
        let mut events = Vec::new();
        while let Ok(more) = self.apply_step(SearchStep::Do(Statement::Sync(id))) {
            events.extend(more);
            if syncs == SyncPolicy::First {
                break;
            }
        }
        events
    }

    fn exchange(&mut self, id: MessageId, syncs: SyncPolicy) -> Vec<Arc<Packet>> {
        let Some(flight) = self.checked.cluster.network.in_flight.get(&id) else { return Vec::new() };
        let (from, to) = (flight.packet.from, flight.packet.to);
        let sent = self.execute(Statement::Deliver(Pattern::Number(id)), syncs);
        let answers = sent.iter().filter(|p| (p.from, p.to) == (to, from) && !is_request(p));
        answers.for_each(|answer| drop(self.execute(Statement::Deliver(Pattern::Number(answer.id)), syncs)));
        sent
    }

    fn campaign(&mut self, id: ServerId, first: ServerId, syncs: SyncPolicy) -> Vec<Arc<Packet>> {
        self.execute(Statement::Timeout(id.into()), syncs);
        let others: Vec<ServerId> = self.checked.cluster.machines.keys().copied().collect();
        let (before, from) = others.split_at(others.iter().position(|other| *other == first).unwrap_or(0));
        for other in from.iter().chain(before) {
            for _ in 0..MAX_EXCHANGED_MESSAGES {
                let cluster = &self.checked.cluster;
                let points = cluster.machines[&id].host.as_ref().is_none_or(|host| host.server.is_leader());
                let ends = (id.into(), (*other).into());
                let asks = |p: &&Arc<Packet>| (p.from, p.to) == ends && is_request(p) && is_fresh(cluster, p);
                let Some(request) = in_flight(cluster).find(asks).map(|p| p.id).filter(|_| !points) else {
                    break;
                };
                self.exchange(request, syncs);
            }
        }
        Vec::new()
    }

    fn exchange_between(&mut self, a: ServerId, b: ServerId, syncs: SyncPolicy) -> Vec<Arc<Packet>> {
        let (a, b) = (Party::from(a), Party::from(b));
        for _ in 0..MAX_EXCHANGED_MESSAGES {
            let cluster = &self.checked.cluster;
            let theirs =
                |p: &&Arc<Packet>| [(a, b), (b, a)].contains(&(p.from, p.to)) && is_fresh(cluster, p);
            let Some(id) = in_flight(cluster).find(theirs).map(|packet| packet.id) else { break };
            self.execute(Statement::Deliver(Pattern::Number(id)), syncs);
        }
        Vec::new()
    }

    fn deliver_requests(&mut self, sent: &[Arc<Packet>], syncs: SyncPolicy) -> Vec<Arc<Packet>> {
        let requests = sent.iter().filter(|packet| matches!(packet.body, Body::Request(_)));
        requests.flat_map(|p| self.execute(Statement::Deliver(Pattern::Number(p.id)), syncs)).collect()
    }
}

/// Returns the servers that began a write in this event.
fn servers_with_new_writes(event: &Event) -> BTreeSet<ServerId> {
    let began = |news: &EventDetail| match news {
        EventDetail::WriteBegan { server, .. } => Some(*server),
        _ => None,
    };
    event.news.iter().filter_map(began).collect()
}

fn sent_packets(events: &[Event]) -> Vec<Arc<Packet>> {
    events.iter().flat_map(Event::sent).cloned().collect()
}
