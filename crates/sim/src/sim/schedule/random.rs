//! Random faults: one crash or split after another, with a calm period after each.
//!
//! The times and the victims depend only on the seed and on the user's statements, and never on settings, leaders or
//! messages. So two runs that are compared meet the same faults. A fault, and the calm after it, each last a quarter to
//! three quarters of `every`.

use std::collections::BTreeSet;

use super::state::RandomRounds;
use super::{FaultKinds, RandomFaults, Schedule, list_cuts_between};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::rng::RandomStream;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::Refused;

/// One fault in this many leaves no majority.
const FAULTS_PER_OUTAGE: u64 = 6;
/// A server with more applied entries in its log takes a snapshot when a fault ends. A restart applies the whole log again,
/// so a long run would otherwise take quadratic time.
const MAX_APPLIED_ENTRIES: u64 = 500;

impl RandomRounds {
    /// Ends the present fault, or begins the next one. `crashed` has the servers that the schedule keeps down.
    pub fn advance(&mut self, cluster: &Cluster, crashed: &BTreeSet<ServerId>, stream: &mut RandomStream) {
        let quarter = self.options.every.0 / 4;
        self.until = cluster.now + stream.within((Micros(quarter), Micros(3 * quarter)));
        self.down.clear();
        self.sides = None;
        self.cut.clear();
        self.is_calm = !self.is_calm;
        if self.is_calm {
            let long = cluster.machines.iter().filter(|(_, machine)| has_long_log(machine));
            self.to_compact = long.map(|(id, _)| *id).collect();
        } else {
            self.draw_fault(cluster, crashed, stream);
        }
    }

    /// Always draws the same amount of numbers, so that the size of the cluster doesn't shift the later faults.
    fn draw_fault(&mut self, cluster: &Cluster, crashed: &BTreeSet<ServerId>, stream: &mut RandomStream) {
        let ranks: Vec<u64> = (0..=MAX_SERVERS).map(|_| stream.below(u64::MAX)).collect();
        // A server that the user keeps down, such as a removed one, would waste a fault.
        let is_candidate = |id: &ServerId| cluster.require_up(*id).is_ok() || crashed.contains(id);
        let (mut servers, absent): (Vec<ServerId>, Vec<ServerId>) =
            cluster.machines.keys().copied().partition(is_candidate);
        servers.sort_by_key(|id| ranks.get(usize::from(id.0)));
        let count = servers.len();
        let minority = 1 + stream.below((count as u64).saturating_sub(1) / 2) as usize;
        let is_outage = stream.below(FAULTS_PER_OUTAGE) == 0;
        let prefers_split = stream.below(2) == 0;
        let splits = match self.options.kinds {
            FaultKinds::Crashes => false,
            FaultKinds::Splits => true,
            FaultKinds::Both => prefers_split && count > 1,
        };
        if !splits {
            self.down.extend(servers.iter().take(if is_outage { count / 2 + 1 } else { minority }));
        } else if count > 1 {
            let mut sides: Vec<Vec<ServerId>> = match is_outage {
                true => servers.chunks(count / 2).map(<[ServerId]>::to_vec).collect(),
                false => vec![servers[..minority].to_vec(), servers[minority..].to_vec()],
            };
            sides.last_mut().into_iter().for_each(|side| side.extend(&absent));
            sides.iter_mut().for_each(|side| side.sort());
            sides.sort();
            self.cut = list_cuts_between(&sides, cluster);
            self.sides = Some(sides);
        }
    }
}

fn has_long_log(machine: &Machine) -> bool {
    let applied = machine.host.as_ref().map_or(0, |host| host.store.applied());
    applied > machine.log().prefix.index.0 + MAX_APPLIED_ENTRIES
}

impl Schedule {
    /// Returns the options of the random faults; `None` if they are off.
    pub fn random_faults(&self) -> Option<RandomFaults> {
        self.random.as_ref().map(|random| random.options)
    }
}

impl Cluster {
    /// Starts, replaces or stops random faults.
    pub(in crate::sim) fn set_random_faults(&mut self, options: Option<RandomFaults>) -> Result<(), Refused> {
        self.change_schedule(&|schedule, cluster| {
            if options.is_none() && schedule.random.is_none() {
                return Err(Refused::NoRandomFaults);
            }
            schedule.random = options.map(|options| RandomRounds {
                options,
                started_by: cluster.current.id,
                until: cluster.now + Micros(options.every.0 / 4),
                is_calm: true,
                down: BTreeSet::new(),
                sides: None,
                cut: BTreeSet::new(),
                to_compact: BTreeSet::new(),
            });
            Ok(())
        })
    }
}
