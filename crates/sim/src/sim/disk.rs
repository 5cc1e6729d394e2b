//! A disk and its queue of pending writes, which a crash loses.

use std::collections::VecDeque;

use super::event::EventId;
use super::rng::RandomStream;
use super::statement::DiskFault;
use crate::raft::server::{Durable, Write, WriteId};
use crate::raft::{Micros, Time};

/// The completion time of a write to a full disk.
pub(super) const NEVER: Time = Time(u64::MAX);

/// One server's disk.
#[derive(Clone, Debug)]
pub struct Disk {
    /// The contents that survive a crash.
    pub durable: Durable,
    /// The pending writes, oldest first.
    pub pending: VecDeque<PendingWrite>,
    /// Whether it was wiped since its server last ran.
    pub wiped: bool,
    /// Its own range of write times, or `None` to use `fsync`.
    pub own: Option<(Micros, Micros)>,
    /// What is wrong with it; `None` if it works.
    pub fault: Option<DiskFault>,
    /// With [`DiskFault::Forgets`], the contents that a crash reverts to.
    contents_before_fault: Option<Durable>,
    pub(super) rng: RandomStream,
}

/// A write on its way to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingWrite {
    pub id: WriteId,
    pub write: Write,
    /// When it began.
    pub began: Time,
    /// When it will be done.
    pub done: Time,
    /// The event in which it began.
    pub began_in: EventId,
}

impl Disk {
    /// Creates a disk with these contents.
    pub fn new(durable: Durable, rng: RandomStream) -> Disk {
        Disk {
            durable,
            pending: VecDeque::new(),
            wiped: false,
            own: None,
            fault: None,
            contents_before_fault: None,
            rng,
        }
    }

    /// Begins a write and returns when it will finish. Writes finish in order; one that takes no time finishes at
    /// once.
    pub fn write(
        &mut self,
        id: WriteId,
        write: Write,
        fsync: (Micros, Micros),
        now: Time,
        event: EventId,
    ) -> Time {
        let before = self.pending.back().map_or(now, |w| w.done);
        let time = self.write_time(fsync);
        let done = before.max(now + self.rng.within(time));
        let done = if self.fault == Some(DiskFault::Full) { NEVER } else { done };
        if done <= now && self.pending.is_empty() {
            self.durable.write_owned(write);
        } else {
            self.pending.push_back(PendingWrite { id, write, began: now, done, began_in: event });
        }
        done
    }

    /// Begins a replayed write, with its recorded duration if known. It stays pending until a statement finishes it.
    pub(super) fn replay_write(
        &mut self,
        id: WriteId,
        write: Write,
        took: Option<Micros>,
        now: Time,
        event: EventId,
    ) -> Time {
        let done = now + took.or(self.own.map(|(_, longest)| longest)).unwrap_or(Micros::millis(1));
        self.pending.push_back(PendingWrite { id, write, began: now, done, began_in: event });
        done
    }

    /// Shortens pending writes to the longest time that a new write could take.
    pub(super) fn shorten_pending(&mut self, fsync: (Micros, Micros), now: Time) {
        if self.fault == Some(DiskFault::Full) {
            return;
        }
        let latest = now + self.write_time(fsync).1;
        self.pending.iter_mut().for_each(|write| write.done = write.done.min(latest));
    }

    /// Returns the range of times for a new write. `fsync` is the default.
    fn write_time(&self, fsync: (Micros, Micros)) -> (Micros, Micros) {
        match self.fault {
            Some(DiskFault::Blocks(low, high)) => (low, high),
            None | Some(DiskFault::Fails | DiskFault::Full | DiskFault::Forgets) => self.own.unwrap_or(fsync),
        }
    }

    /// Whether the server is blocked: the disk has the fault `blocks` and a write is pending.
    pub fn is_blocking(&self) -> bool {
        matches!(self.fault, Some(DiskFault::Blocks(..))) && !self.pending.is_empty()
    }

    /// Sets or clears the fault.
    pub(super) fn set_fault(&mut self, fault: Option<DiskFault>) {
        self.fault = fault;
        self.contents_before_fault = (fault == Some(DiskFault::Forgets)).then(|| self.durable.clone());
        if fault == Some(DiskFault::Full) {
            self.pending.iter_mut().for_each(|write| write.done = NEVER);
        }
    }

    /// Returns what the disk would hold after a crash. That is less than `durable` if the disk forgets.
    pub fn after_a_crash(&self) -> &Durable {
        self.contents_before_fault.as_ref().unwrap_or(&self.durable)
    }

    /// Drops what a crash loses, and returns the number of pending writes.
    pub(super) fn crash(&mut self) -> usize {
        if let Some(contents_before_fault) = &self.contents_before_fault {
            self.durable = contents_before_fault.clone();
        }
        std::mem::take(&mut self.pending).len()
    }

    /// Replaces all contents.
    pub(super) fn wipe(&mut self, new: Durable) {
        self.contents_before_fault = self.contents_before_fault.is_some().then(|| new.clone());
        (self.durable, self.wiped) = (new, true);
    }

    /// Whether the oldest write can be finished.
    pub(crate) fn can_finish(&self) -> bool {
        !self.pending.is_empty() && self.fault != Some(DiskFault::Full)
    }

    /// Finishes the oldest write.
    pub(crate) fn finish_first(&mut self) -> Option<PendingWrite> {
        let done = self.pending.pop_front()?;
        self.durable.write(&done.write);
        Some(done)
    }

    /// Returns whether a write deletes entries that are on the disk.
    pub(super) fn would_delete(&self, write: &Write) -> bool {
        write.entries.as_ref().is_some_and(|(from, _)| *from <= self.durable.log.last_index())
    }
}
