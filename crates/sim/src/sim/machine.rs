//! A simulated machine: a process, a disk and a clock.

use std::collections::VecDeque;
use std::sync::Arc;

use super::clock::Clock;
use super::disk::Disk;
use super::event::EventId;
use super::packet::Packet;
use super::rng::{RandomStream, StreamPurpose};
use crate::host::Host;
use crate::raft::log::Log;
use crate::raft::server::{Durable, WriteId};
use crate::raft::{Micros, ServerId, Time};

/// One server's machine.
#[derive(Clone, Debug)]
pub struct Machine {
    /// The process, or `None` if the server is down.
    pub host: Option<Host>,
    /// Whether the process is paused.
    pub paused: bool,
    /// What survives a crash.
    pub disk: Disk,
    /// Its own clock.
    pub clock: Clock,
    /// The sum of its clock's jumps in microseconds; negative if they have put the clock back.
    pub clock_jumps: i64,
    /// Its next timer, or `None` if no timer is set.
    pub timer: Option<Timer>,
    /// What arrived while it was paused or waited for its disk, oldest first.
    pub inbox: VecDeque<InboxItem>,
    pub(super) rng: RandomStream,
}

/// When a server's next timer fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    /// The deadline, in simulation time.
    pub at: Time,
    /// The event in which it was set.
    pub since: EventId,
    pub(super) queue_order: u64,
}

/// An item in the inbox of a paused or blocked process.
#[derive(Clone, Debug)]
pub enum InboxItem {
    Message(Arc<Packet>),
    /// A finished write.
    Written(WriteId),
}

impl InboxItem {
    /// Returns the message, or `None` for a finished write.
    pub fn packet(&self) -> Option<&Arc<Packet>> {
        match self {
            InboxItem::Message(packet) => Some(packet),
            InboxItem::Written(_) => None,
        }
    }
}

impl Machine {
    pub(super) fn new(id: ServerId, seed: u64, durable: Durable) -> Machine {
        Machine {
            host: None,
            paused: false,
            disk: Disk::new(durable, RandomStream::new(seed, StreamPurpose::Disk(id))),
            clock: Clock::new(),
            clock_jumps: 0,
            timer: None,
            inbox: VecDeque::new(),
            rng: RandomStream::new(seed, StreamPurpose::Timer(id)),
        }
    }

    /// Returns the log in the server's memory or, after a crash, on its disk.
    pub fn log(&self) -> &Log {
        self.host.as_ref().map_or(&self.disk.durable.log, |host| &host.server.log)
    }

    /// Whether its process is up and not paused.
    pub fn is_running(&self) -> bool {
        self.host.is_some() && !self.paused
    }

    /// Whether the process can handle messages and timers now: it is running and not blocked by its disk.
    pub fn is_responsive(&self) -> bool {
        self.is_running() && !self.disk.is_blocking()
    }

    /// Returns the election timer's deadline in simulation time, and its full duration. Returns `None` for a leader,
    /// a learner or a crashed server.
    pub fn election_due(&self) -> Option<(Time, Micros)> {
        let server = &self.host.as_ref()?.server;
        server.next_deadline().filter(|_| !server.is_leader())?;
        Some((self.clock.simulation_time(server.election_deadline), server.election_timeout))
    }
}
