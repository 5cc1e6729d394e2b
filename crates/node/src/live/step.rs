//! Applies one record to a server. A running server and the reader of its journal both use this.

use super::journal::{Admin, Checkpoint, JournalEvent, Record};
use crate::host::{Action, HostContext};
use crate::raft::server::Input;
use crate::sim::real;
use crate::sim::saved::{Process, ServerState};
use crate::sim::settings::Settings;

impl Checkpoint {
    /// Moves on to the moment after a record, and returns what the server does in reaction.
    pub fn step(&mut self, record: &Record, settings: &Settings) -> Vec<Action> {
        let ServerState { disk, pending, process } = &mut self.state;
        if let JournalEvent::Started { written } = record.event {
            let kept = written.saturating_sub(self.written) as usize;
            pending.drain(..).take(kept).for_each(|(_, write)| disk.write(&write));
            *process = Some(Process::start(self.server, disk, settings, self.cluster.id, record.at));
        }
        (self.at, self.written) = (record.at, record.count_writes(self.written));
        let Some(Process { host, random }) = process else { return Vec::new() };
        let call = &mut HostContext { now: record.at, chance: random, actions: Vec::new() };
        match &record.event {
            JournalEvent::Timer => host.input(Input::Due, call),
            JournalEvent::Received(key, message) => {
                host.input(Input::Receive { from: key.from, message: message.clone() }, call);
            }
            JournalEvent::Written(_) => {
                if let Some((id, write)) = pending.pop_front() {
                    disk.write(&write);
                    host.synced(id, call);
                }
            }
            JournalEvent::Request(request) => real::requests::serve(host, request, settings, call),
            JournalEvent::Admin(Admin::Change(change)) => host.input(Input::Change(change.clone()), call),
            JournalEvent::Admin(Admin::Transfer(to)) => host.input(Input::Transfer { to: *to }, call),
            JournalEvent::Admin(Admin::Snapshot) => host.compact(call),
            JournalEvent::Compacted => host.compact_routinely(call),
            JournalEvent::Proposed(command) => host.propose(command, call),
            JournalEvent::Faults(_, faults) => self.faults = faults.clone(),
            JournalEvent::Skipped(by) => host.server.skip_time(*by),
            JournalEvent::Started { .. }
            | JournalEvent::GaveUp(..)
            | JournalEvent::Refused(..)
            | JournalEvent::Digest(_)
            | JournalEvent::Alive => {}
        }
        for action in &call.actions {
            if let Action::Write(id, write) = action {
                pending.push_back((*id, write.clone()));
            }
        }
        std::mem::take(&mut call.actions)
    }
}
