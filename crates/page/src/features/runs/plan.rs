//! The parameters of a new run.

use crate::script::presets::{PRESETS, Preset};
use crate::sim::load::Load;
use crate::sim::settings::Settings;

/// The choices for a new cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub servers: u16,
    /// Number of clients that send requests automatically.
    pub clients: u16,
    pub seed: u64,
    /// Index into [`PRESETS`].
    pub preset: usize,
}

/// The cluster sizes that are offered.
pub const CLUSTER_SIZES: [u16; 6] = [1, 3, 5, 7, 9, 25];

impl Default for Plan {
    fn default() -> Plan {
        Plan { servers: 5, clients: 0, seed: 1, preset: 0 }
    }
}

impl Plan {
    /// Returns the script that creates the cluster.
    pub fn script(&self) -> String {
        let Plan { servers, clients, seed, preset } = self;
        let set = PRESETS.get(*preset).map_or("", |preset| preset.set);
        let mut script = format!("cluster {servers}\nseed {seed}\n{set}\n");
        if *clients > 0 {
            let mut settings = Settings::default();
            _ = settings.set_all(&PRESETS.get(*preset).map(Preset::settings).unwrap_or_default());
            let rate = Load::sustainable(settings.link.latency.1, settings.fsync.1).rate;
            // A client that began before the first election would miss its first turns.
            script += "run until leader within 60s\n";
            script.extend((1..=*clients).map(|client| format!("load c{client} rate={rate}/s\n")));
        }
        script
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Script;
    use crate::script::run::{NoObserver, run};
    use crate::sim::setup::MAX_SERVERS;

    #[test]
    fn every_plan_produces_a_script_that_runs() {
        for (servers, clients, preset) in [(1, 0, 0), (3, 1, 1), (25, 5, 2), (MAX_SERVERS, 3, 3)] {
            let plan = Plan { servers, clients, seed: 7, preset };
            let script = Script::parse(&(plan.script() + "run 10ms\nexpect safe\n")).expect("it can be read");
            let report = run(&script, &mut NoObserver);
            assert!(report.is_fine() && report.passed == 1, "{plan:?}: {:?}", report.failures);
        }
    }
}
