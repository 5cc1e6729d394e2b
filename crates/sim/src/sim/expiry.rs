//! Lets a leader append the entry with which keys expire, and remembers which keys have expired.
//!
//! Keys expire in log time, which stands still while nobody writes. Unless `expiry` is off, a leader therefore has
//! one more timer, as a real server has.

use super::cluster::Cluster;
use super::event::Trigger;
use super::expired::{Expiry, MAX_NAMED_KEYS};
use super::machine::Machine;
use crate::host::{EXPIRY_INTERVAL, system_command};
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Time};
use crate::store::Bytes;
use crate::store::system::SystemCommand;

/// The number of the latest expiries that are remembered.
const MAX_KEPT_EXPIRIES: usize = 512;

impl Cluster {
    /// Returns the time and the leader of the next proposal, unless an event changes them first.
    pub(super) fn next_expiry(&self) -> Option<(Time, ServerId)> {
        self.machines.iter().filter_map(|(id, machine)| Some((find_proposal_time(machine)?, *id))).min()
    }

    pub(super) fn propose_expiry(&mut self, leader: ServerId) {
        self.begin_event();
        self.with_host(leader, |host, call| host.propose(&SystemCommand::Expire.encode(), call));
        self.end_event(None, Trigger::Timer(leader));
    }

    /// Remembers the keys that have expired in a store, unless another store has applied that entry before.
    pub(super) fn observe_expiry(&mut self, index: Index, keys: &[Bytes], values: Vec<Option<Bytes>>) {
        if index <= self.highest_applied {
            return;
        }
        let named = keys.iter().take(MAX_NAMED_KEYS).cloned().collect();
        self.expiries.push(Expiry {
            index,
            at: self.now,
            event: self.current.id.0,
            keys: named,
            values,
            count: keys.len(),
            is_early: keys.iter().take(MAX_NAMED_KEYS).all(|key| self.is_expiry_early(key)),
        });
        if self.expiries.len() > MAX_KEPT_EXPIRIES {
            self.expiries.pop_front();
        }
    }
}

/// Returns the simulation time at which a server proposes the entry for its next deadline; `None` unless it leads, has a
/// deadline, and takes entries.
fn find_proposal_time(machine: &Machine) -> Option<Time> {
    let host = machine.host.as_ref().filter(|_| machine.is_responsive())?;
    let deadline = host.next_expiry()?;
    let server = &host.server;
    let is_handing_over = matches!(&server.role, Role::Leader(leader) if leader.transfer.is_some());
    let uncommitted = server.log.last_index().0.saturating_sub(server.commit_index.0);
    if is_handing_over || uncommitted >= server.options.max_uncommitted {
        return None;
    }
    let last = server.log.get(server.log.last_index());
    let previous = last.filter(|entry| system_command(&entry.payload) == Some(SystemCommand::Expire));
    let allowed = previous.map_or(Time(0), |entry| entry.stamp + EXPIRY_INTERVAL);
    Some(machine.clock.simulation_time(deadline.max(allowed)))
}
