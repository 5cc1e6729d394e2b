//! Statements about machines: crashes, restarts, disks, pauses and clocks.

use super::ActResult;
use crate::raft::configuration::Configuration;
use crate::raft::note::{ChangeRefusal, Note};
use crate::raft::rules::Rule;
use crate::raft::server::Durable;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::{Cluster, Due};
use crate::sim::event::EventDetail;
use crate::sim::settings::Share;
use crate::sim::statement::{DiskFault, Refused};

impl Cluster {
    pub(super) fn kill(&mut self, id: ServerId) -> ActResult {
        self.require_up(id)?;
        self.crash(id);
        Ok(())
    }

    pub(super) fn start(&mut self, id: ServerId) -> ActResult {
        let wiped_may_return = !self.rules.keep(Rule::NewDiskNewServer);
        match self.machines.get_mut(&id) {
            None => return Err(Refused::NoSuchServer(id)),
            Some(machine) if machine.host.is_some() => return Err(Refused::RunsAlready(id)),
            Some(machine) if machine.disk.wiped && !wiped_may_return => {
                self.emit(EventDetail::Server(id, Note::ChangeRefused { why: ChangeRefusal::DiskLost }));
                return self.check_server_refusal();
            }
            Some(machine) => machine.disk.wiped = false,
        }
        self.emit(EventDetail::Started { server: id });
        self.boot(id, true, None);
        Ok(())
    }

    pub(super) fn wipe(&mut self, id: ServerId) -> ActResult {
        let Some(machine) = self.machines.get_mut(&id) else { return Err(Refused::NoSuchServer(id)) };
        if machine.host.is_some() {
            return Err(Refused::WipeWhileRunning(id));
        }
        let prefix = &machine.disk.durable.log.prefix;
        let first =
            if prefix.index.0 == 0 { (*prefix.configuration).clone() } else { Configuration::default() };
        machine.disk.wipe(Durable::new(first));
        Ok(())
    }

    pub(super) fn pause(&mut self, id: ServerId) -> ActResult {
        self.require_running(id)?;
        if let Some(machine) = self.machines.get_mut(&id) {
            machine.paused = true;
        }
        self.emit(EventDetail::Stalled { server: id, paused: true });
        Ok(())
    }

    pub(super) fn resume(&mut self, id: ServerId) -> ActResult {
        let Some(machine) = self.machines.get_mut(&id).filter(|m| m.paused) else {
            return Err(Refused::NotPaused(id));
        };
        machine.paused = false;
        self.emit(EventDetail::Stalled { server: id, paused: false });
        self.read_inbox(id);
        self.compact_if_due(id);
        Ok(())
    }

    /// Takes an automatic snapshot if one is due. A paused process does so when it resumes.
    pub(super) fn compact_if_due(&mut self, id: ServerId) {
        if self.machines.get(&id).is_some_and(|machine| machine.is_running()) {
            self.with_host(id, |host, call| host.compact_if_due(call));
        }
    }

    pub(super) fn set_clock_rate(&mut self, id: ServerId, rate: Share) -> ActResult {
        let now = self.now;
        let Some(machine) = self.machines.get_mut(&id) else { return Err(Refused::NoSuchServer(id)) };
        machine.clock.set_rate(rate, now);
        self.set_timer(id);
        Ok(())
    }

    pub(super) fn set_write_time(&mut self, id: ServerId, own: Option<(Micros, Micros)>) -> ActResult {
        let Some(machine) = self.machines.get_mut(&id) else { return Err(Refused::NoSuchServer(id)) };
        machine.disk.own = own;
        machine.disk.set_fault(None);
        self.shorten_writes(id);
        self.read_inbox(id);
        Ok(())
    }

    pub(super) fn break_disk(&mut self, id: ServerId, fault: DiskFault) -> ActResult {
        let Some(machine) = self.machines.get_mut(&id) else { return Err(Refused::NoSuchServer(id)) };
        machine.disk.set_fault(Some(fault));
        let writes = !machine.disk.pending.is_empty();
        self.unqueue(Due::Written(id));
        self.await_write(id);
        match fault {
            DiskFault::Fails if writes => self.crash(id),
            // If the disk was full, its waiting writes can now continue.
            DiskFault::Blocks(..) => self.shorten_writes(id),
            DiskFault::Fails | DiskFault::Full | DiskFault::Forgets => {}
        }
        self.read_inbox(id);
        Ok(())
    }

    pub(super) fn shift_clock(&mut self, id: ServerId, by: Micros, back: bool) -> ActResult {
        let now = self.now;
        let Some(machine) = self.machines.get_mut(&id) else { return Err(Refused::NoSuchServer(id)) };
        // A clock stops at zero, so it may move by less than it was told to.
        let before = machine.clock.local_time(now);
        machine.clock.jump(by, back, now);
        let jump = machine.clock.local_time(now).0.wrapping_sub(before.0).cast_signed();
        machine.clock_jumps = machine.clock_jumps.saturating_add(jump);
        self.set_timer(id);
        Ok(())
    }

    pub(super) fn sync(&mut self, id: ServerId) -> ActResult {
        let waits = self.machines.get(&id).is_some_and(|m| !m.disk.pending.is_empty());
        if !waits {
            return Err(Refused::NoPendingWrite(id));
        }
        if self.machines.get(&id).is_some_and(|machine| !machine.disk.can_finish()) {
            return Err(Refused::DiskFull(id));
        }
        self.unqueue(Due::Written(id));
        self.finish_write(id);
        Ok(())
    }

    pub(super) fn snapshot(&mut self, id: ServerId) -> ActResult {
        self.require_running(id)?;
        self.with_host(id, |host, call| host.compact(call));
        self.check_server_refusal()
    }

    pub(in crate::sim) fn require_up(&self, id: ServerId) -> ActResult {
        match self.machines.get(&id) {
            None => Err(Refused::NoSuchServer(id)),
            Some(machine) if machine.host.is_none() => Err(Refused::Down(id)),
            Some(_) => Ok(()),
        }
    }

    pub(in crate::sim) fn require_running(&self, id: ServerId) -> ActResult {
        self.require_up(id)?;
        match self.machines.get(&id) {
            Some(machine) if machine.paused => Err(Refused::Paused(id)),
            Some(machine) if machine.disk.is_blocking() => Err(Refused::DiskBusy(id)),
            _ => Ok(()),
        }
    }
}
