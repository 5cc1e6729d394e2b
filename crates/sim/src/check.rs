//! The judge: checks Raft's invariants and the clients' answers during a run.
//!
//! After every event the [`InvariantChecker`] inspects the cluster and records what it sees, so it can check the whole
//! history. It reads the core's data but calls none of its logic: a bug in the core can't hide itself.
//!
//! The modules are listed in reading order: the invariants, the checker and its records, the checks for each group of
//! invariants, and linearizability.

mod finding;
pub mod invariants;

pub mod checker;

mod observation;

mod mirror;
mod records;
mod report;
mod saved;
mod sparse_table;

mod beliefs;
mod commits;
mod configurations;
mod elections;
mod logs;
mod monotonic;
mod refusals;
mod states;
mod well_formed;

pub mod changes;
pub mod history;
pub mod linearize;
pub mod model;
pub mod recorded;

pub use checker::InvariantChecker;
pub use finding::Finding;
pub use invariants::{Invariant, Violation};
pub use linearize::Verdict;

use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::impossible::SetupProblem;
use crate::sim::machine::Machine;
use crate::sim::network::Flight;
use crate::sim::statement::{Party, Refused, Setup, Statement};

/// The maximum number of messages that one `settle` delivers.
pub const MAX_SETTLE_STEPS: usize = 10_000;

/// A cluster whose invariants are checked after every event.
#[derive(Clone, Debug)]
pub struct CheckedCluster {
    pub cluster: Cluster,
    pub witness: InvariantChecker,
}

impl CheckedCluster {
    /// Sets up a run.
    ///
    /// # Errors
    /// If the setup is invalid or already breaks an invariant.
    pub fn new(setup: &Setup) -> Result<CheckedCluster, Refused> {
        let cluster = Cluster::new(setup)?.with_store_digests();
        let witness = InvariantChecker::new(setup, &cluster);
        match witness.violations().first().filter(|_| !cluster.is_replay()) {
            Some(violation) => {
                let id = violation.invariant.id();
                let finding = violation.finding.to_string();
                Err(Refused::BadSetup(SetupProblem::BrokenInvariant { id, finding }))
            }
            None => Ok(CheckedCluster { cluster, witness }),
        }
    }

    /// Runs a statement and returns its events. Only `settle` can have more than one.
    ///
    /// # Errors
    /// If the statement is refused, which changes nothing, or if a `settle` doesn't end.
    pub fn act(&mut self, statement: &Statement) -> Result<Vec<Event>, Refused> {
        let statement = &*self.cluster.resolve_leader(statement)?;
        if let Statement::Settle(among) = statement {
            return self.settle(among);
        }
        self.cluster.act(statement)?;
        Ok(self.check_events())
    }

    /// Like [`CheckedCluster::act`], for a statement that has waited so long for its turn. Only measured times differ.
    pub(crate) fn act_after(&mut self, statement: &Statement, waited: Micros) -> Result<Vec<Event>, Refused> {
        self.cluster.waited = waited;
        let events = self.act(statement);
        self.cluster.waited = Micros(0);
        events
    }

    /// Runs the next event. Returns `None` if nothing is scheduled.
    pub fn step(&mut self) -> Option<Event> {
        self.cluster.step();
        self.check_events().pop()
    }

    /// Makes equal data of different servers share memory. No value changes.
    pub(crate) fn share_memory(&mut self) {
        self.cluster.share_memory();
        self.witness.share_memory_with(&self.cluster);
    }

    /// Runs one event of a `settle`. Returns `None` once everything has settled.
    pub fn settle_once(&mut self, among: &[Party]) -> Option<Event> {
        self.cluster.settle_once(among);
        self.check_events().pop()
    }

    /// Whether a `settle` among these parties has nothing to do. An empty list means all parties.
    pub fn is_settled(&self, among: &[Party]) -> bool {
        let meant = |party: Party| among.is_empty() || among.contains(&party);
        let writes = |(id, machine): (&ServerId, &Machine)| meant((*id).into()) && machine.disk.can_finish();
        let flies = |flight: &Flight| !flight.held && meant(flight.packet.from) && meant(flight.packet.to);
        !self.cluster.machines.iter().any(writes) && !self.cluster.network.in_flight.values().any(flies)
    }

    fn settle(&mut self, among: &[Party]) -> Result<Vec<Event>, Refused> {
        let (mut events, mut messages) = (Vec::new(), 0);
        while let Some(event) = self.settle_once(among) {
            messages += usize::from(event.arrival().is_some());
            events.push(event);
            if messages > MAX_SETTLE_STEPS {
                return Err(Refused::NotSettled);
            }
        }
        Ok(events)
    }

    fn check_events(&mut self) -> Vec<Event> {
        let events = self.cluster.take_events();
        for event in &events {
            self.witness.check(&self.cluster, event);
        }
        events
    }
}

#[cfg(test)]
mod faults;
#[cfg(test)]
mod growth;
#[cfg(test)]
mod naive;

#[cfg(test)]
mod tests;
