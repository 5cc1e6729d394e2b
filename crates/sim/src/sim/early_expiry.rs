//! Finds out whether a wrong clock has let a key expire before its time. It only observes the run.

use super::client::Call;
use super::cluster::Cluster;
use super::effect::Effect;
use super::machine::Machine;
use crate::raft::Micros;
use crate::store::{Command, Lifetime};

/// The number of each client's latest calls that are searched for a key's time to live.
const MAX_SEARCHED_CALLS: usize = 1_000;

impl Cluster {
    /// Returns whether a key that expires now has surely lived for less than the time that its client asked for.
    pub(super) fn is_expiry_early(&self, key: &[u8]) -> bool {
        if !self.machines.values().any(|machine| self.has_wrong_clock(machine)) {
            return false;
        }
        let calls = self.clients.values().flat_map(|client| {
            client.closed.iter().rev().take(MAX_SEARCHED_CALLS).map(|call| &**call).chain(&client.open)
        });
        let has_changed_data =
            |call: &&Call| matches!(call.observed.effect, Some(Effect::Done | Effect::Partial));
        let writes = calls.filter(has_changed_data).filter_map(|call| Some((call, find_ttl(call, key)?)));
        let Some((call, ttl)) = writes.max_by_key(|(call, _)| call.applied_at()) else { return false };
        // In a transaction that was done in part, the command with the time to live may be the one that did nothing.
        call.observed.effect == Some(Effect::Done) && self.now < call.invoked_at + ttl
    }

    fn has_wrong_clock(&self, machine: &Machine) -> bool {
        machine.clock_jumps != 0
            || machine.clock.rate.0.abs_diff(1_000_000) > self.settings.server.clock_drift
    }
}

/// Returns the time to live that a call gives a key; `None` if it gives the key none.
fn find_ttl(call: &Call, key: &[u8]) -> Option<Micros> {
    call.operation.command.parts().iter().rev().find_map(|part| match part {
        Command::Set { key: own, ttl: Some(ttl), .. }
        | Command::SetIf { key: own, ttl: Some(ttl), .. }
        | Command::SetIfValue { key: own, lifetime: Lifetime::Limited(ttl), .. }
        | Command::Expire { key: own, ttl } => (own == key).then_some(Micros(*ttl)),
        _ => None,
    })
}
