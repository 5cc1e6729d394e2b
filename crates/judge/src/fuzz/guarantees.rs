//! Tracks which of Raft's guarantees still apply in a run.
//!
//! Most statements keep all guarantees. After a disabled rule, a forged message or a disk that loses confirmed writes,
//! Raft is allowed to lose data. The unaffected invariants are still checked.

use std::collections::BTreeSet;

use crate::check::Violation;
use crate::check::invariants::Invariant;
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Reads, Settings};
use crate::sim::statement::{DiskFault, Statement};

/// The guarantees that no longer apply in a run.
#[derive(Clone, Debug, Default)]
pub(super) struct WaivedGuarantees {
    invariants: BTreeSet<Invariant>,
    /// Whether a healthy majority may get stuck.
    pub progress: bool,
    /// Whether a clock has jumped.
    has_clock_jumped: bool,
}

/// The invariants that still hold after a hand-made message.
const KEPT_AFTER_FORGERY: [Invariant; 1] = [Invariant::Monotonic];

/// The invariants that still hold after a disk lost confirmed writes. `well-formed` is not one of them: a follower may
/// have to delete committed entries that the leader's disk lost.
const KEPT_AFTER_LOST_WRITES: [Invariant; 1] = [Invariant::LeaderAppendOnly];

/// The invariants that depend on clocks when reads use leases.
const CLOCK_DEPENDENT_INVARIANTS: [Invariant; 2] = [Invariant::LoneLease, Invariant::Linearizability];

impl WaivedGuarantees {
    /// Waives the guarantees that no longer hold after this statement.
    pub fn record_statement(&mut self, statement: &Statement, cluster: &Cluster) {
        match statement {
            Statement::Break(_) => self.waive_all_except(&[]),
            Statement::Send(_) => self.waive_all_except(&KEPT_AFTER_FORGERY),
            Statement::DiskFault(_, DiskFault::Forgets) => self.waive_all_except(&KEPT_AFTER_LOST_WRITES),
            Statement::Clock(..) => self.waive_for_clocks(cluster),
            Statement::ClockJump { back, .. } => {
                self.has_clock_jumped = true;
                // Until its clock has caught up, the server thinks it has just heard the leader and refuses to vote.
                self.progress |= back;
                self.waive_for_clocks(cluster);
            }
            Statement::Set(_) => {
                self.waive_for_settings(&cluster.settings);
                self.waive_for_clocks(cluster);
            }
            Statement::DiskFault(_, DiskFault::Fails | DiskFault::Full | DiskFault::Blocks(..))
            | Statement::Mend(_)
            | Statement::Kill(_)
            | Statement::Start(_)
            | Statement::Wipe(_)
            | Statement::Pause(_)
            | Statement::Resume(_)
            | Statement::Disk(..)
            | Statement::Partition(_)
            | Statement::Cut(_)
            | Statement::Heal(_)
            | Statement::Link(..)
            | Statement::Flap(..)
            | Statement::FlapOff(_)
            | Statement::RollingRestart(_)
            | Statement::RandomFaults(_)
            | Statement::Timeout(_)
            | Statement::Beat(_)
            | Statement::Sync(_)
            | Statement::Transfer { .. }
            | Statement::Add { .. }
            | Statement::Promote { .. }
            | Statement::Demote { .. }
            | Statement::Real(_)
            | Statement::Remove { .. }
            | Statement::Reconfigure { .. }
            | Statement::Snapshot(_)
            | Statement::Hold(_)
            | Statement::Release(_)
            | Statement::Drop(_)
            | Statement::Deliver(_)
            | Statement::Delay(..)
            | Statement::Duplicate(_)
            | Statement::Ask { .. }
            | Statement::Load { .. }
            | Statement::Settle(_)
            | Statement::Note(_) => {}
        }
    }

    /// Returns the first violation of a guarantee that still applies.
    pub(crate) fn first_unwaived_violation<'a>(&self, violations: &'a [Violation]) -> Option<&'a Violation> {
        violations.iter().find(|violation| !self.invariants.contains(&violation.invariant))
    }

    /// Waives the lease guarantees if a clock has jumped or drifts more than `clock-drift`.
    fn waive_for_clocks(&mut self, cluster: &Cluster) {
        let server = &cluster.settings.server;
        let mut rates = cluster.machines.values().map(|machine| machine.clock.rate.0);
        let differ = rates.any(|rate| rate.abs_diff(1_000_000) > server.clock_drift);
        if server.lease && (differ || self.has_clock_jumped) {
            self.invariants.extend(CLOCK_DEPENDENT_INVARIANTS);
        }
    }

    /// Waives linearizability if the settings allow stale reads or repeated writes.
    pub(crate) fn waive_for_settings(&mut self, settings: &Settings) {
        if settings.reads == Reads::Local || !settings.sessions {
            self.invariants.insert(Invariant::Linearizability);
        }
    }

    fn waive_all_except(&mut self, kept: &[Invariant]) {
        self.invariants.extend(Invariant::ALL.into_iter().filter(|invariant| !kept.contains(invariant)));
        self.progress = true;
    }
}
