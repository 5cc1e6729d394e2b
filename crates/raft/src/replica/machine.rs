//! Passes committed entries to the caller's state machine, and takes and restores its snapshots.

use std::sync::Arc;

use super::content::{Header, Kind};
use super::disks::KnownDisk;
use super::encoding::encode;
use super::limits::MAX_SPARE_EFFECTS;
use super::peers::ME;
use super::sessions::Sessions;
use super::{Event, Notice, Refusal, Replica};
use crate::raft::effect::{RequestId, Snapshot};
use crate::raft::{Index, Input, Payload};

/// The size of the applied entries at which a snapshot is due, however few they are.
const MAX_LOG_BYTES: usize = 16 << 20;

/// The size of the applied entries from which a snapshot no longer waits for them to be as large as the last one.
const MAX_DEFERRED_BYTES: usize = 128 << 20;

/// What a snapshot holds before the caller's bytes. Its encoding is part of the format.
type SnapshotHeader = (Sessions, Vec<KnownDisk>);

/// An effect of the core that must keep its place among the applied entries.
pub(super) enum Task {
    /// `is_direct` is set for the entry of this node's oldest command of `propose_here`.
    Apply {
        index: Index,
        payload: Payload,
        is_direct: bool,
    },
    Restore(Arc<Snapshot>),
    Read(RequestId),
    /// Refuses the oldest command of `propose_here`.
    RefuseDirect,
}

/// What the replica knows of the state machine.
#[derive(Default)]
pub(super) struct Machine {
    /// The tasks for the next poll. They needn't wait for a write, because they are about committed entries.
    tasks: Vec<Task>,
    pub applied: Index,
    sessions: Sessions,
    /// Whether any command was applied.
    has_data: bool,
    commands_since_snapshot: u64,
    bytes_since_snapshot: usize,
    /// Whether the latest poll asked for a snapshot.
    is_snapshot_due: bool,
    /// Whether something committed couldn't be read. Going on would make this node's state differ from the others'.
    is_halted: bool,
}

impl Machine {
    /// Creates the state for a start, which begins by restoring the snapshot.
    pub fn new(snapshot: Option<Arc<Snapshot>>) -> Machine {
        Machine { tasks: snapshot.into_iter().map(Task::Restore).collect(), ..Machine::default() }
    }

    pub fn queue(&mut self, task: Task) {
        self.tasks.push(task);
    }

    pub fn has_tasks(&self) -> bool {
        !self.tasks.is_empty()
    }
}

impl Replica {
    /// Replaces the applied entries by the state machine's state.
    ///
    /// Call it after all events of a poll with [`Event::SnapshotDue`] are carried out, and before the next poll. At any
    /// other time it does nothing, because the state might belong to another index.
    pub fn snapshot(&mut self, state: &[u8]) {
        if !std::mem::take(&mut self.machine.is_snapshot_due) {
            return;
        }
        let mut disks = self.peers.known_disks();
        disks.retain(|known| known.is_in_log_up_to(self.machine.applied));
        let header: SnapshotHeader = (self.machine.sessions.clone(), disks);
        let mut data = Vec::new();
        encode(&header, &mut data);
        data.extend_from_slice(state);
        self.step(Input::CompactRoutinely { index: self.machine.applied, data: data.into() });
    }

    /// Asks for a snapshot if enough was applied. It waits until the log is as large as the last snapshot, so that
    /// snapshots of a growing state take linear time in all.
    pub(super) fn ask_for_snapshot(&mut self) {
        let (commands, bytes) = (self.machine.commands_since_snapshot, self.machine.bytes_since_snapshot);
        let last_size = self.server.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len());
        let is_enough = commands >= self.settings.snapshot_every || bytes >= MAX_LOG_BYTES;
        // While the log is applied again after a start, a later mark may have replaced one that the snapshot needs.
        let is_possible = commands > 0 && !self.machine.is_halted && self.machine.applied >= self.mark.index;
        self.machine.is_snapshot_due = is_enough && is_possible && bytes >= last_size.min(MAX_DEFERRED_BYTES);
        if self.machine.is_snapshot_due {
            (self.machine.commands_since_snapshot, self.machine.bytes_since_snapshot) = (0, 0);
            self.emit(Event::SnapshotDue);
        }
    }

    pub(super) fn run_state_machine(&mut self) {
        let mut tasks = std::mem::take(&mut self.machine.tasks);
        self.events.reserve(tasks.len());
        for task in tasks.drain(..) {
            match task {
                _ if self.machine.is_halted || self.is_stopped => {}
                Task::Apply { index, payload, is_direct } => {
                    self.machine.applied = index;
                    if let Payload::Command(command) = &payload {
                        self.apply(command, is_direct);
                    }
                }
                Task::Restore(snapshot) => self.restore(&snapshot),
                Task::Read(request) => self.finish_reads(request),
                Task::RefuseDirect => {
                    if let Some(ticket) = self.commands.finish_direct() {
                        self.refuse(ticket, Refusal::LeadershipLost);
                    }
                }
            }
        }
        // The list is kept for its memory.
        tasks.shrink_to(MAX_SPARE_EFFECTS);
        tasks.append(&mut self.machine.tasks);
        self.machine.tasks = tasks;
    }

    fn apply(&mut self, command: &[u8], is_direct: bool) {
        let Some((header, data)) = Header::split(command) else { return self.halt() };
        self.machine.bytes_since_snapshot += command.len();
        match header {
            Header::Direct => {
                let ticket = if is_direct { self.commands.finish_direct() } else { None };
                self.deliver(data, ticket);
            }
            Header::Numbered { node, session, number, kind } => {
                if !self.machine.sessions.advance(node, session, number) {
                    return;
                }
                let is_own = session == self.session && *node == *self.peers[ME].id;
                if is_own && kind != Kind::Cancelled && !self.commands.has_sent(data) {
                    return self.stop(Notice::SessionReused);
                }
                if session.storage == self.session.storage && !is_own {
                    self.renew_replaced_session();
                }
                let ticket = if is_own { self.commands.finish_up_to(number).flatten() } else { None };
                if kind == Kind::Command || kind == Kind::Initial && !self.machine.has_data {
                    self.deliver(data, ticket);
                }
            }
            Header::Disk { node, disk } => {
                self.accept_disk(&KnownDisk::new(node, disk, self.machine.applied))
            }
        }
    }

    fn deliver(&mut self, data: &[u8], ticket: Option<u64>) {
        self.machine.has_data = true;
        self.machine.commands_since_snapshot += 1;
        self.emit(Event::Apply { index: self.machine.applied, data: data.to_vec(), ticket });
    }

    fn restore(&mut self, Snapshot { prefix, data }: &Snapshot) {
        self.machine.applied = prefix.index;
        let Ok(((sessions, disks), state)) = postcard::take_from_bytes::<SnapshotHeader>(data) else {
            return self.halt();
        };
        // Only a state machine that has applied a command is asked for a snapshot.
        (self.machine.sessions, self.machine.has_data) = (sessions, true);
        (self.machine.commands_since_snapshot, self.machine.bytes_since_snapshot) = (0, 0);
        disks.iter().for_each(|known| self.accept_disk(known));
        self.emit(Event::Restore { index: prefix.index, data: state.to_vec() });
        let covered = self.machine.sessions.applied(&self.peers[ME].id, self.session);
        if covered > self.commands.last_sent() {
            return self.stop(Notice::SessionReused);
        }
        self.renew_replaced_session();
        while let Some(finished) = self.commands.finish_up_to(covered) {
            if let Some(ticket) = finished {
                self.refuse(ticket, Refusal::ResultLost);
            }
        }
    }

    /// Switches to a new session id if the cluster has already applied commands from a later session of this node.
    ///
    /// That happens when the node was started from an old copy of its storage, such as a backup. The cluster ignores
    /// the commands of an older session, so without a new id none of this node's commands would be applied.
    fn renew_replaced_session(&mut self) {
        if self.machine.sessions.is_replaced(&self.peers[ME].id, self.session) {
            self.session.storage = self.random.token();
            self.commands.renumber();
        }
    }

    fn halt(&mut self) {
        self.machine.is_halted = true;
        self.emit(Event::Notice(Notice::Unreadable(self.machine.applied)));
    }
}
