//! The close-up of one server: what came in, the checks that the server made, what changed, and what goes out.
//!
//! Nothing here decides anything. The checks and actions are recorded by the core, while a copy of the run plays the event again.

pub mod actions;
pub mod decisions;
pub mod logs;
pub mod memory;
pub mod messages;
pub mod questions;
pub mod rows;

use std::sync::Arc;

use crate::raft::ServerId;
use crate::raft::message::Message;
use crate::raft::observation::Check;
use crate::raft::server::Input;
use crate::recording::Player;
use crate::recording::observation::Observation;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::machine::Machine;
use crate::sim::packet::{Body, MessageId, Packet};
use crate::sim::statement::Party;
use actions::Action;
use memory::Memory;
use rows::Row;

/// One decision of one server.
#[derive(Clone, Debug)]
pub struct CloseUp {
    pub server: ServerId,
    /// `None` if the input hasn't arrived yet, or if the server has had none.
    pub event: Option<Event>,
    pub cause: Cause,
    pub rows: Vec<Row>,
    /// The changes made by inputs that have no rows, because a server that resumes may have thousands.
    pub later_actions: Vec<Action>,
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

    /// Returns what a message in flight would do if it arrived now; `None` if no such message goes to a server.
    pub fn of_flight(player: &Player, message: MessageId) -> Option<CloseUp> {
        Some(CloseUp { event: None, ..player.observe_delivery(message)?.into() })
    }

    /// Returns a server as it is now, without an input; `None` if it doesn't exist.
    pub fn at_rest(cluster: &Cluster, server: ServerId) -> Option<CloseUp> {
        let machine = cluster.machines.get(&server)?;
        Some(CloseUp {
            server,
            event: None,
            cause: Cause::Nothing,
            rows: Vec::new(),
            later_actions: Vec::new(),
            before: machine.clone(),
            after: machine.clone(),
        })
    }

    /// Returns all that the server did, in order.
    pub fn actions(&self) -> impl Iterator<Item = &Action> {
        self.rows.iter().flat_map(|row| &row.actions).chain(&self.later_actions)
    }

    /// Returns the server's memory after its first `count` rows; `None` if the server was down.
    pub fn memory_after(&self, count: usize) -> Option<Memory> {
        let mut memory = Memory::of(&self.before)?;
        for action in self.rows.iter().take(count).flat_map(|row| &row.actions) {
            memory.apply(action);
        }
        Some(memory)
    }

    /// Lets rule 3 decide a late message that brings nothing new, because that rule keeps the entries after the message's.
    fn account_for_kept_tail(&mut self) {
        let Some(at) = self.rows.iter().position(|row| row.decides && row.check == Check::EntriesAreNew)
        else {
            return;
        };
        let Cause::Message(packet) = &self.cause else { return };
        let Body::Server(Message::AppendEntries(request)) = &packet.body else { return };
        let end = request.prev_log_index.0.saturating_add(request.entries.len() as u64);
        if let [.., conflicts, new] = &mut self.rows[..=at]
            && conflicts.check == Check::NoConflict
            && end < self.after.log().last_index().0
        {
            conflicts.decides = true;
            new.decides = false;
        }
    }

    /// Removes the restarts of an election timer that doesn't run. If it runs and a server's message has not restarted it,
    /// says so.
    fn account_for_timer(&mut self, has_timers: bool) {
        let is_restart = |it: &Action| matches!(it, Action::RestartTimer(_));
        if !has_timers || self.after.election_due().is_none() {
            self.rows.iter_mut().for_each(|row| row.actions.retain(|it| !is_restart(it)));
        } else if self.before.election_due() == self.after.election_due()
            && !self.actions().any(is_restart)
            && let Some(row) = self.rows.iter_mut().find(|row| row.decides && row.message_kind.is_some())
        {
            row.actions.push(Action::KeepTimer);
        }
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
    fn from(Observation { server, event, steps, before, after, has_timers }: Observation) -> CloseUp {
        let leads = before.host.as_ref().is_some_and(|host| host.server.is_leader());
        let cause = match (decisions::arrival(&event).filter(|it| it.to == server.into()), steps.first()) {
            _ if before.host.is_some() && after.host.is_none() => Cause::Crash,
            _ if event.news.contains(&EventDetail::Started { server }) => Cause::Start,
            (Some(packet), _) => Cause::Message(packet.clone()),
            (None, Some((Input::Due, _))) if leads => Cause::Input(Input::HeartbeatTimeout),
            (None, Some((input, _))) => Cause::Input(input.clone()),
            (None, None) => Cause::Nothing,
        };
        let (rows, later_actions) = rows::list(steps, server);
        let mut close_up = CloseUp { server, event: Some(event), cause, rows, later_actions, before, after };
        close_up.account_for_kept_tail();
        close_up.account_for_timer(has_timers);
        close_up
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
        it.log.prefix.index,
        std::mem::discriminant(&it.role),
    ))
}
