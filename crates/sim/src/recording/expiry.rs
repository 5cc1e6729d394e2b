//! Records the entries with which leaders let keys expire, while a run grows beyond its end.
//!
//! The simulator never proposes such an entry, so a recording plays alike with and without this module. The proposal is
//! an ordinary recorded statement. The player adds it, so that no way of letting time pass can miss a deadline.

use super::{Player, Timed};
use crate::host::{EXPIRY_INTERVAL, Host, system_command};
use crate::raft::server::Role;
use crate::raft::{Micros, ServerId, Time};
use crate::sim::machine::Machine;
use crate::sim::statement::Statement;
use crate::store::system::SystemCommand;

impl Player {
    /// Lets keys expire by themselves after `end`, the latest time that the run has reached. `None` switches that off, and
    /// so does switching to another recording.
    #[doc(hidden)] // internal
    pub fn expire_keys_after(&mut self, end: Option<Time>) {
        self.expires_keys_after = end;
    }

    /// Returns whether the recording ends with a proposal that was added since [`Player::expire_keys_after`].
    #[doc(hidden)] // internal
    pub fn has_new_expiry(&self) -> bool {
        let last = self.recording.acts.last().zip(self.expires_keys_after);
        last.is_some_and(|(act, end)| act.at > end && act.statement.is_expiry())
    }

    /// Returns whether keys expire by themselves beyond the run's end. A leader needs its timers for that.
    #[doc(hidden)] // internal
    pub fn expires_keys(&self) -> bool {
        let cluster = &self.checked.cluster;
        self.expires_keys_after.is_some() && cluster.settings.timers && !cluster.is_replay()
    }

    /// Returns the time and the leader of the next proposal, unless an event changes them first.
    pub(super) fn next_expiry(&self) -> Option<(Time, ServerId)> {
        if !self.expires_keys() || self.executed_statements < self.recording.acts.len() {
            return None;
        }
        // A proposal is the first event of its microsecond.
        let earliest = self.expires_keys_after?.max(self.now()) + Micros(1);
        let plan = |(id, machine): (&ServerId, &Machine)| {
            let host = machine.host.as_ref()?;
            let at = find_proposal_time(machine, host, host.next_expiry()?)?;
            Some((at.max(earliest), *id))
        };
        self.checked.cluster.machines.iter().filter_map(plan).min()
    }

    /// Adds the next proposal to the recording, if no event comes before it.
    pub(super) fn record_due_expiry(&mut self) {
        if let Some((at, leader)) = self.next_expiry()
            && self.checked.cluster.next_at().is_none_or(|next| at <= next)
        {
            self.discard_future();
            self.recording.acts.push(Timed { at, nth: 0, statement: Statement::expiry(leader) });
        }
    }
}

/// Returns the simulation time at which a leader proposes the entry for a deadline; `None` while it takes no entries.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn find_proposal_time(machine: &Machine, host: &Host, deadline: Time) -> Option<Time> {
    let server = &host.server;
    let is_handing_over = matches!(&server.role, Role::Leader(leader) if leader.transfer.is_some());
    let uncommitted = server.log.last_index().0.saturating_sub(server.commit_index.0);
    let is_full = uncommitted >= server.options.max_uncommitted;
    if machine.paused || machine.disk.is_blocking() || is_handing_over || is_full {
        return None;
    }
    let last = server.log.get(server.log.last_index());
    let previous = last.filter(|entry| system_command(&entry.payload) == Some(SystemCommand::Expire));
    let allowed = previous.map_or(Time(0), |entry| entry.stamp + EXPIRY_INTERVAL);
    Some(machine.clock.simulation_time(deadline.max(allowed)))
}
