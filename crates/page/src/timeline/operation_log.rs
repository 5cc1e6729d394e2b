//! A log of each client operation: which servers were asked, what they replied, and how stale the answering
//! server's state was.
//!
//! The log grows with the events and is truncated when the user seeks back.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::raft::log::Payload;
use crate::raft::{Index, ServerId, Time};
use crate::sim::event::{Event, EventDetail, EventId};
use crate::sim::packet::{Answer, Body, Packet};
use crate::sim::statement::{ClientId, Party};
use crate::store::{self, Response};

/// A client and a sequence number.
pub type Operation = (ClientId, u64);

/// The steps of a run's client operations.
#[derive(Clone, Debug, Default)]
pub struct OperationLog {
    steps: BTreeMap<Operation, Vec<Step>>,
    /// For each server, the entries it applied and the events in which it did.
    applied: BTreeMap<ServerId, Vec<(EventId, Index)>>,
    /// The entries that changed the store, with the event in which each was first applied.
    changes: BTreeMap<Index, EventId>,
    /// Whether earlier events are missing, which happens after a long seek.
    partial: bool,
    last_event: EventId,
}

const MAX_TRACKED_OPERATIONS: usize = 5_000;

/// The log as a component property, compared by pointer. It changes only with the frame, so a component that
/// also takes the frame re-renders when needed.
#[derive(Clone, Debug, Default)]
pub struct SharedOperationLog(pub Rc<RefCell<OperationLog>>);

/// A timeline's own log. A copy of it shares nothing, so that it stays in step with the copy of the player.
#[derive(Default)]
pub(super) struct OwnOperationLog(pub SharedOperationLog);

impl OwnOperationLog {
    pub(super) fn sync(&mut self, events: &[Event]) {
        self.0.0.borrow_mut().sync(events);
    }
}

impl Clone for OwnOperationLog {
    fn clone(&self) -> OwnOperationLog {
        OwnOperationLog(SharedOperationLog(Rc::new((*self.0.0).clone())))
    }
}

impl PartialEq for SharedOperationLog {
    fn eq(&self, other: &SharedOperationLog) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// One step of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub at: Time,
    pub event: EventId,
    pub what: OperationEvent,
}

/// The kinds of steps in an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OperationEvent {
    /// The client sent its request to a server.
    Asked { server: ServerId, attempt: u32 },
    /// A server replied without completing the operation, for example with a redirect.
    Told { by: ServerId, answer: Answer },
    /// A server sent the final answer. Its state lacked `behind` changes that other servers had applied.
    Served { by: ServerId, behind: usize },
}

impl OperationLog {
    /// Records new events, or drops the steps that were undone by seeking back.
    pub fn sync(&mut self, events: &[Event]) {
        let latest = events.last().map_or(EventId(0), |event| event.id);
        if latest < self.last_event {
            self.truncate_after(latest);
        }
        let known = events.partition_point(|event| event.id <= self.last_event);
        if known == 0 && events.first().is_some_and(|first| first.id.0 > self.last_event.0 + 1) {
            *self = OperationLog { partial: true, ..OperationLog::default() };
        }
        events[known..].iter().for_each(|event| self.record_event(event));
    }

    /// Returns an operation's steps so far.
    pub fn of(&self, operation: Operation) -> &[Step] {
        self.steps.get(&operation).map_or(&[], Vec::as_slice)
    }

    fn record_event(&mut self, event: &Event) {
        self.last_event = event.id;
        for detail in &event.news {
            match detail {
                EventDetail::Asked { client, sequence, server, attempt } => {
                    self.add(
                        (*client, *sequence),
                        event,
                        OperationEvent::Asked { server: *server, attempt: *attempt },
                    );
                }
                EventDetail::Told { client, sequence, by, answer } => {
                    self.add(
                        (*client, *sequence),
                        event,
                        OperationEvent::Told { by: *by, answer: answer.clone() },
                    );
                }
                EventDetail::Applied { server, index, payload, response, .. } => {
                    self.applied.entry(*server).or_default().push((event.id, *index));
                    if changes_store(payload, response.as_ref()) {
                        self.changes.entry(*index).or_insert(event.id);
                    }
                }
                EventDetail::Sent(packet) => self.record_reply(event, packet),
                _ => {}
            }
        }
    }

    fn record_reply(&mut self, event: &Event, packet: &Packet) {
        let (Party::Server(by), Party::Client(client), Body::Reply(reply)) =
            (packet.from, packet.to, &packet.body)
        else {
            return;
        };
        if matches!(reply.answer, Answer::Done(_)) {
            let applied = |steps: &Vec<(EventId, Index)>| steps.last().map_or(Index(0), |(_, index)| *index);
            let own = self.applied.get(&by).map(applied);
            let first = own.or((!self.partial).then_some(Index(0)));
            let behind = first.map_or(0, |own| self.changes.range(Index(own.0 + 1)..).count());
            self.add((client, reply.sequence_num), event, OperationEvent::Served { by, behind });
        }
    }

    fn add(&mut self, operation: Operation, event: &Event, what: OperationEvent) {
        self.steps.entry(operation).or_default().push(Step { at: event.at, event: event.id, what });
        if self.steps.len() > MAX_TRACKED_OPERATIONS {
            self.steps.pop_first();
        }
    }

    fn truncate_after(&mut self, latest: EventId) {
        self.last_event = latest;
        for steps in self.steps.values_mut() {
            steps.retain(|step| step.event <= latest);
        }
        self.steps.retain(|_, steps| !steps.is_empty());
        for steps in self.applied.values_mut() {
            steps.retain(|(event, _)| *event <= latest);
        }
        self.changes.retain(|_, event| *event <= latest);
    }
}

/// Returns whether applying an entry changed the store's contents.
fn changes_store(payload: &Payload, response: Option<&Response>) -> bool {
    let Payload::Command(bytes) = payload else { return false };
    let had_no_effect = matches!(
        response,
        Some(Response::Error(_) | Response::Nil | Response::No | Response::Count(0)) | None
    );
    !had_no_effect && store::decode_command(bytes).is_ok_and(|(request, _)| !request.command.reads_only())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::Player;
    use crate::sim::statement::ClientId;
    use crate::sim::statement::Setup;

    fn run_line(player: &mut Player, operations: &mut OperationLog, line: &str) {
        crate::fixture::run_line(player, line);
        operations.sync(player.events());
    }

    /// Returns the number of changes that an operation's answer missed; `None` if it has no answer yet.
    fn missed_changes(log: &OperationLog, operation: Operation) -> Option<usize> {
        let mut steps = log.of(operation).iter().rev();
        steps.find_map(|step| {
            if let OperationEvent::Served { behind, .. } = step.what { Some(behind) } else { None }
        })
    }

    #[test]
    fn local_read_reports_the_changes_its_server_has_not_applied() {
        let (mut player, mut operations) = (Player::new(Setup::default()).unwrap(), OperationLog::default());
        let start = ["set timers=off", "timeout S1", "settle", "SET x 1", "settle", "beat S1", "settle"];
        for line in
            start.into_iter().chain(["cut S1 - S3", "SET x 2", "settle", "c2: GET x @S3 local", "settle"])
        {
            run_line(&mut player, &mut operations, line);
        }
        assert_eq!(missed_changes(&operations, (ClientId(2), 1)), Some(1));
        assert_eq!(missed_changes(&operations, (ClientId(1), 2)), Some(0));
        let asked = OperationEvent::Asked { server: ServerId(3), attempt: 1 };
        assert_eq!(operations.of((ClientId(2), 1))[0].what, asked);

        while player.checked().cluster.clients.contains_key(&ClientId(2)) {
            player.back();
        }
        operations.sync(player.events());
        assert_eq!(missed_changes(&operations, (ClientId(2), 1)), None);
        assert_eq!(missed_changes(&operations, (ClientId(1), 2)), Some(0));
    }
}
