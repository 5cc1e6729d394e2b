//! Generates the statements that start and stop faults that come and go. Their periods are short, as random runs are.

use super::Dice;
use crate::raft::Micros;
use crate::sim::cluster::Cluster;
use crate::sim::schedule::{FaultKinds, RandomFaults, Rhythm, RollingRestart, Schedule};
use crate::sim::statement::{Ends, Statement};

pub(super) fn change_flap(dice: &mut Dice, ends: Ends) -> Statement {
    if dice.one_in(3) {
        return Statement::FlapOff(dice.one_in(2).then_some(ends));
    }
    Statement::Flap(ends, random_rhythm(dice))
}

pub(super) fn change_rolling_restart(dice: &mut Dice, cluster: &Cluster) -> Statement {
    let restart = RollingRestart { rhythm: random_rhythm(dice), hands_over: dice.one_in(2) };
    let is_under_way = cluster.schedule().and_then(Schedule::rolling_restart).is_some();
    Statement::RollingRestart((!is_under_way || dice.one_in(2)).then_some(restart))
}

pub(super) fn change_random_faults(dice: &mut Dice) -> Statement {
    let kinds = dice.pick(&[FaultKinds::Crashes, FaultKinds::Splits, FaultKinds::Both]);
    let faults = RandomFaults { kinds, every: random_period(dice) };
    Statement::RandomFaults((!dice.one_in(3)).then_some(faults))
}

fn random_rhythm(dice: &mut Dice) -> Rhythm {
    Rhythm { down: random_period(dice), up: random_period(dice) }
}

fn random_period(dice: &mut Dice) -> Micros {
    Micros::millis(10 + dice.throw(800))
}
