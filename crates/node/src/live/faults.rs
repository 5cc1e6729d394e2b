//! The faults that people cause on purpose in a real cluster: cut links and slow disks.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::raft::{Micros, ServerId, Time};
use crate::sim::statement::{Ends, Party, Statement};

/// A change of the [`Faults`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// Unlike in the statement, a server that is in no group is alone. Journals and earlier releases read it that way.
    Partition(Vec<Vec<ServerId>>),
    /// Cuts or heals a link, in one direction or both.
    Link {
        from: ServerId,
        to: ServerId,
        /// Whether both directions of the link are affected.
        both: bool,
        cut: bool,
    },
    HealAll,
    /// Delays each write by a time in this range; `None` ends that.
    SlowDisk(ServerId, Option<(Micros, Micros)>),
}

impl Fault {
    /// Returns the statement that does the same in the simulator.
    pub fn statement(&self) -> Statement {
        match self.clone() {
            Fault::Partition(groups) => Statement::Partition(groups),
            Fault::Link { from, to, both, cut } => {
                let ends = Ends { from: Party::Server(from), to: Party::Server(to), both };
                if cut { Statement::Cut(ends) } else { Statement::Heal(Some(ends)) }
            }
            Fault::HealAll => Statement::Heal(None),
            Fault::SlowDisk(id, range) => Statement::Disk(id, range),
        }
    }
}

/// The faults in force. Servers pass them on to each other, even over cut links, and the newest win.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Faults {
    /// When they last changed. It comes first, so that the newer value is the greater one.
    pub changed_at: Time,
    /// The sender and the receiver of each cut link.
    pub cuts: BTreeSet<(ServerId, ServerId)>,
    pub slow_disks: BTreeMap<ServerId, (Micros, Micros)>,
}

impl Faults {
    /// Applies a change in a cluster of these servers.
    pub fn apply(&mut self, fault: &Fault, servers: &[ServerId], now: Time) {
        self.changed_at = now.max(self.changed_at + Micros(1));
        match *fault {
            Fault::Partition(ref groups) => {
                let links = servers.iter().flat_map(|from| servers.iter().map(move |to| (*from, *to)));
                let are_together = |from, to| groups.iter().any(|it| it.contains(&from) && it.contains(&to));
                self.cuts = links.filter(|(from, to)| from != to && !are_together(*from, *to)).collect();
            }
            Fault::Link { from, to, both, cut } => {
                for link in [(from, to)].into_iter().chain(both.then_some((to, from))) {
                    if cut {
                        self.cuts.insert(link)
                    } else {
                        self.cuts.remove(&link)
                    };
                }
            }
            Fault::HealAll => self.cuts.clear(),
            Fault::SlowDisk(id, Some(range)) => drop(self.slow_disks.insert(id, range)),
            Fault::SlowDisk(id, None) => drop(self.slow_disks.remove(&id)),
        }
    }

    /// Returns the changes that lead from `old` to these faults.
    pub(crate) fn changes_from(&self, old: &Faults) -> Vec<Fault> {
        let links = self.cuts.symmetric_difference(&old.cuts);
        let links = links.map(|&(from, to)| Fault::Link {
            from,
            to,
            both: false,
            cut: self.cuts.contains(&(from, to)),
        });
        let disks: BTreeSet<_> = self.slow_disks.keys().chain(old.slow_disks.keys()).collect();
        let disks = disks.into_iter().filter(|id| self.slow_disks.get(id) != old.slow_disks.get(id));
        links.chain(disks.map(|id| Fault::SlowDisk(*id, self.slow_disks.get(id).copied()))).collect()
    }
}
