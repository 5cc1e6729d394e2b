//! The close-up of one server: what came in, the checks that the server made, what changed, and what goes out.
//!
//! Nothing here decides anything. The checks are recorded by the core, while a copy of the run plays the event again.

pub mod decisions;
pub mod messages;
pub mod questions;
pub mod rows;

use std::sync::Arc;

use crate::raft::ServerId;
use crate::raft::server::Input;
use crate::recording::Player;
use crate::recording::observation::Observation;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::machine::Machine;
use crate::sim::packet::Packet;
use crate::sim::statement::Party;
use rows::Row;

/// One decision of one server.
#[derive(Clone, Debug)]
pub struct CloseUp {
    pub server: ServerId,
    /// `None` if the input hasn't arrived yet, or if the server has had none.
    pub event: Option<Event>,
    pub cause: Cause,
    pub rows: Vec<Row>,
    pub before: Machine,
    pub after: Machine,
}

/// What came in.
#[derive(Clone, Debug)]
pub enum Cause {
    Nothing,
    Message(Arc<Packet>),
    /// A timer, a finished write or an operator's request.
    Input(Input),
    Crash,
    Start,
}

impl CloseUp {
    /// Returns what a server did, or will do, in an event; `None` if the event or the server doesn't exist.
    ///
    /// A write that finishes without further checks is shown together with the decision that began the write.
    pub fn of(player: &Player, event: EventId, server: ServerId) -> Option<CloseUp> {
        let own = CloseUp::from(player.observe(event, server)?);
        let ends_write = own.rows.is_empty() && matches!(own.cause, Cause::Input(Input::Synced(_)));
        let began_in = own.before.disk.pending.front().filter(|_| ends_write).map(|write| write.began_in);
        let beginning = began_in
            .and_then(|event| player.observe(event, server))
            .filter(|it| summarize(&it.after) == summarize(&own.before));
        Some(match beginning {
            Some(beginning) => CloseUp { event: own.event, after: own.after, ..beginning.into() },
            None => own,
        })
    }

    /// Returns a server as it is now, with the checks that a message in flight will meet.
    pub fn before_arrival(
        cluster: &Cluster,
        server: ServerId,
        packet: Option<&Arc<Packet>>,
    ) -> Option<CloseUp> {
        let machine = cluster.machines.get(&server)?;
        let cause = packet.cloned().map_or(Cause::Nothing, Cause::Message);
        let rows = packet.map(|it| rows::expect(it)).unwrap_or_default();
        Some(CloseUp { server, event: None, cause, rows, before: machine.clone(), after: machine.clone() })
    }

    /// Returns the messages that left the server, each with whether the network lost it at once.
    pub fn sent(&self) -> Vec<(&Packet, bool)> {
        let Some(event) = &self.event else { return Vec::new() };
        let is_lost = |packet: &Packet| {
            event.news.iter().any(|it| matches!(it, EventDetail::Lost(lost, _) if lost.id == packet.id))
        };
        let own = event.sent().filter(|it| it.from == Party::Server(self.server) && it.copy_of.is_none());
        own.map(|packet| (&**packet, is_lost(packet))).collect()
    }

    /// Returns whether the event is the end of a write.
    pub fn ends_write(&self) -> bool {
        self.event.as_ref().is_some_and(|it| matches!(it.trigger, Trigger::Written(_)))
    }

    /// Returns the number of rows up to the last check that was made.
    pub fn count_answers(&self) -> usize {
        self.rows.iter().rposition(|row| row.made.is_some()).map_or(0, |last| last + 1)
    }
}

impl From<Observation> for CloseUp {
    fn from(Observation { server, event, steps, before, after }: Observation) -> CloseUp {
        let leads = before.host.as_ref().is_some_and(|host| host.server.is_leader());
        let cause = match (decisions::arrival(&event).filter(|it| it.to == server.into()), steps.first()) {
            _ if before.host.is_some() && after.host.is_none() => Cause::Crash,
            _ if event.news.contains(&EventDetail::Started { server }) => Cause::Start,
            (Some(packet), _) => Cause::Message(packet.clone()),
            (None, Some((Input::Due, _))) if leads => Cause::Input(Input::HeartbeatTimeout),
            (None, Some((input, _))) => Cause::Input(input.clone()),
            (None, None) => Cause::Nothing,
        };
        CloseUp { server, event: Some(event), cause, rows: rows::list(steps), before, after }
    }
}

/// Returns enough of a server's memory to tell whether a decision has changed it.
fn summarize(machine: &Machine) -> Option<impl PartialEq> {
    let it = &machine.host.as_ref()?.server;
    Some((
        it.current_term,
        it.voted_for,
        it.log.last_index(),
        it.log.last_term(),
        it.commit_index,
        it.leader(),
    ))
}
