//! Random scenarios: settings, and weights for the kinds of step.
//!
//! Each scenario uses some steps often and others never (*swarm testing*), which finds more than using all of them.

use super::Task;
use super::moves::{KIND_COUNT, Kind, NEVER, Step, SyncPolicy, delivers_snapshot, is_fresh, possible_steps};
use super::run::SearchRun;
use super::workload::Workload;
use crate::check::CheckedCluster;
use crate::raft::Micros;
use crate::raft::options::Membership;
use crate::raft::rules::Rule;
use crate::sim::settings::{Reads, Setting};
use crate::sim::statement::Setup;
use crate::world::Dice;

/// The setup of a run and the probabilities of its steps.
#[derive(Clone, Debug)]
pub(super) struct Scenario {
    pub setup: Setup,
    /// How often each kind of step is taken.
    weights: [u64; KIND_COUNT],
    /// Probabilities in tenths: that a write finishes at once, that a fresh message is preferred, and that a client
    /// gets its answer.
    sync_chance: u64,
    fresh_message_chance: u64,
    answer_chance: u64,
    /// Whether snapshots mostly stay in flight while other messages pass them.
    delays_snapshots: bool,
    workload: Workload,
}

impl Scenario {
    /// Draws a scenario that suits the task.
    pub fn random(task: &Task, dice: &mut Dice) -> Scenario {
        let weights = random_weights(task, dice);
        Scenario::with_weights(weights, task, dice)
    }

    /// Returns a variant with one weight drawn again.
    pub(crate) fn mutate(&self, task: &Task, dice: &mut Dice) -> Scenario {
        let mut weights = self.weights;
        let kind = dice.pick(&Kind::ALL) as usize;
        weights[kind] = self::random_weights(task, dice)[kind];
        let mut scenario = Scenario::with_weights(weights, task, dice);
        if !dice.one_in(4) {
            scenario.setup = self.setup.clone();
        }
        scenario
    }

    /// Replaces the setup.
    pub(crate) fn with_setup(self, setup: &Setup) -> Scenario {
        Scenario { setup: setup.clone(), ..self }
    }

    fn with_weights(weights: [u64; KIND_COUNT], task: &Task, dice: &mut Dice) -> Scenario {
        let servers = task.servers.unwrap_or_else(|| dice.pick(&[3, 3, 3, 3, 4, 4, 5, 2]));
        let mut setup = Setup { servers, ..Setup::default() };
        setup.rules = task.rules();
        for setting in random_settings(&weights, task, dice) {
            let _ = setup.settings.set(setting);
        }
        let (syncs, fresh, answer_chance) =
            (dice.pick(&[3, 6, 9]), dice.pick(&[5, 8, 10]), dice.pick(&[0, 5, 10]));
        Scenario {
            setup,
            weights,
            sync_chance: syncs,
            fresh_message_chance: fresh,
            answer_chance,
            delays_snapshots: task.needs_late_snapshot(),
            workload: dice.pick(&Workload::ALL),
        }
    }

    /// Takes random steps until `stop` holds or the event limit is reached. Returns whether `stop` held.
    pub(crate) fn random_walk(
        &self,
        play: &mut SearchRun,
        dice: &mut Dice,
        max: usize,
        mut stop: impl FnMut(&SearchRun) -> bool,
    ) -> bool {
        for _ in 0..max * 4 {
            if play.length.events >= max {
                return false;
            }
            let Some(step) = self.random_step(play, dice) else { continue };
            let ends = dice.throw(10) < self.sync_chance;
            let syncs =
                if ends { SyncPolicy::All } else { dice.pick(&[SyncPolicy::None, SyncPolicy::First]) };
            play.execute_move(&step, syncs);
            if dice.throw(10) < self.answer_chance {
                play.answer_clients();
            }
            if stop(play) {
                return true;
            }
        }
        false
    }

    fn random_step(&self, play: &SearchRun, dice: &mut Dice) -> Option<Step> {
        let mut left = dice.throw(self.weights.iter().sum());
        let kind = Kind::ALL.into_iter().zip(self.weights).find(|(_, weight)| {
            let found = left < *weight;
            left = left.saturating_sub(*weight);
            found
        })?;
        let mut steps = possible_steps(play, kind.0, self.workload);
        if dice.throw(10) < self.fresh_message_chance {
            let cluster = &play.checked.cluster;
            steps.retain(|step| match step {
                Step::Exchange(id) | Step::Deliver(id) | Step::Duplicate(id) => {
                    cluster.network.in_flight.get(id).is_some_and(|flight| is_fresh(cluster, &flight.packet))
                }
                _ => true,
            });
        }
        if self.delays_snapshots && !dice.one_in(4) {
            steps.retain(|step| !delivers_snapshot(&play.checked.cluster, step));
        }
        if steps.is_empty() { None } else { Some(dice.pick(&steps)) }
    }

    /// Returns all possible next steps of the kinds that this scenario uses.
    pub fn all_steps(&self, play: &SearchRun) -> Vec<(Step, SyncPolicy)> {
        let kinds = Kind::ALL.into_iter().filter(|kind| self.weights[*kind as usize] > 0);
        let slow = self.setup.settings.fsync.1 > Micros(0);
        let syncs = if slow {
            &[SyncPolicy::All, SyncPolicy::First, SyncPolicy::None][..]
        } else {
            &[SyncPolicy::All]
        };
        let steps = kinds.flat_map(|kind| possible_steps(play, kind, self.workload));
        steps.flat_map(|step| syncs.iter().map(move |syncs| (step.clone(), *syncs))).collect()
    }

    /// Returns the run before its first event.
    pub(crate) fn initial_cluster(&self) -> Option<CheckedCluster> {
        CheckedCluster::new(&self.setup).ok()
    }
}

fn random_weights(task: &Task, dice: &mut Dice) -> [u64; KIND_COUNT] {
    let mut weights = [0; KIND_COUNT];
    for kind in Kind::ALL {
        weights[kind as usize] = match kind {
            Kind::ElectionTimeout if task.needs_late_snapshot() => dice.pick(&[1, 2]),
            Kind::ElectionTimeout => dice.pick(&[4, 6, 8]),
            Kind::Exchange => dice.pick(&[16, 24, 32]),
            Kind::ExchangeAll => dice.pick(&[0, 0, 8, 16]),
            Kind::Campaign => dice.pick(&[0, 0, 4, 8]),
            Kind::Deliver => dice.pick(&[0, 4, 8, 16]),
            // A wiped server can only return if this rule is broken.
            Kind::Wipe if task.rule != Some(Rule::NewDiskNewServer) => 0,
            Kind::Snapshot | Kind::Heartbeat | Kind::Write | Kind::Duplicate | Kind::Restart
                if task.needs_late_snapshot() =>
            {
                dice.pick(&[2, 4, 8])
            }
            Kind::Write | Kind::Read if task.clients_matter() => dice.pick(&[2, 4, 8]),
            Kind::Write if task.needs_only_writes() => dice.pick(&[4, 8]),
            Kind::MembershipChange | Kind::Read if task.needs_only_writes() => 0,
            Kind::Write => dice.pick(&[0, 2, 4]),
            // Time must pass for a lease to run out.
            Kind::Wait if task.needs_lease() => dice.pick(&[0, 1, 3]),
            _ => dice.pick(&[0, 0, 0, 1, 2, 4]),
        };
    }
    weights
}

fn random_settings(weights: &[u64; KIND_COUNT], task: &Task, dice: &mut Dice) -> Vec<Setting> {
    let now = Micros(0);
    let slow = dice.one_in(3);
    let fsync = if slow { NEVER } else { now };
    let mut all = vec![Setting::Timers(false), Setting::Fsync(fsync, fsync)];
    if weights[Kind::Wait as usize] > 0 {
        all.push(Setting::Latency(NEVER, NEVER));
    }
    let mut some = |sides, setting| {
        if dice.one_in(sides) {
            all.push(setting);
        }
    };
    some(if task.needs_only_writes() { 1 } else { 2 }, Setting::Noop(false));
    some(4, Setting::MaxBatch(1));
    some(4, Setting::MaxInflight(3));
    some(if slow { 2 } else { 20 }, Setting::EarlySend(true));
    some(8, Setting::Prevote(true));
    some(4, Setting::SnapshotChunk(7));
    some(
        if task.rule == Some(Rule::JointMajorities) { 1 } else { 4 },
        Setting::Membership(Membership::Joint),
    );
    some(if task.needs_lease() { 1 } else { 8 }, Setting::Stickiness(true));
    some(if task.needs_lease() { 1 } else { 16 }, Setting::Reads(Reads::Lease));
    if !task.needs_lease() {
        some(16, Setting::Reads(Reads::Log));
    }
    all
}
