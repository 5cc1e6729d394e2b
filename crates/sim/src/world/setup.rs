//! Generates a cluster's size and initial settings.

use super::Dice;
use crate::raft::Micros;
use crate::raft::options::{BackUp, Changes, Membership};
use crate::sim::settings::{Reads, Setting, Share};
use crate::sim::statement::Setup;

/// Draws a setup that includes the `fixed` settings.
pub(super) fn random_setup(dice: &mut Dice, fixed: &[Setting]) -> Setup {
    let (servers, seed) = (dice.pick(&[1, 2, 3, 3, 3, 4, 5, 5]), dice.throw(1 << 30));
    let drawn: Vec<Setting> = timing_settings(dice)
        .into_iter()
        .chain(protocol_settings(dice))
        .chain(clock_settings(dice))
        // Taken from the seed, so that no draw moves and every world keeps its other settings.
        .chain(seed.is_multiple_of(3).then_some(Setting::Changes(Changes::Book)))
        .chain(seed.is_multiple_of(4).then_some(Setting::BackUp(BackUp::Entry)))
        .collect();
    Setup { servers, seed, ..merge_settings(&drawn, fixed) }
}

/// Applies the fixed settings over the drawn ones. Leases need stickiness, so whichever of the two isn't fixed is
/// adjusted.
fn merge_settings(drawn: &[Setting], fixed: &[Setting]) -> Setup {
    let amends = [None, Some(Setting::Reads(Reads::Index)), Some(Setting::Stickiness(true))];
    let tries = amends.into_iter().filter_map(|amend| {
        let mut setup = Setup::default();
        let all: Vec<Setting> = drawn.iter().copied().chain(amend).chain(fixed.iter().copied()).collect();
        setup.settings.set_all(&all).is_ok().then_some(setup)
    });
    tries.into_iter().next().unwrap_or_default()
}

fn timing_settings(dice: &mut Dice) -> [Setting; 7] {
    let shortest = dice.pick(&[40, 100, 150, 150, 300]);
    let longest = shortest * dice.pick(&[15, 20, 20, 30]) / 10;
    let fsync = dice.pick(&[0, 3_000, 20_000]);
    let (loss, duplicate) = (dice.pick(&[0, 10]), dice.pick(&[0, 10]));
    [
        Setting::ElectionTimeout(Micros::millis(shortest), Micros::millis(longest)),
        Setting::Heartbeat(Micros::millis(shortest / dice.pick(&[2, 3, 3, 5]))),
        Setting::Loss(dice.percent(1 + loss)),
        Setting::Duplicate(dice.percent(1 + duplicate)),
        Setting::Latency(Micros(dice.throw(5_000)), Micros(5_000 + dice.throw(15_000))),
        Setting::Fsync(Micros(dice.throw(1 + fsync / 10)), Micros(fsync / 10 + dice.throw(1 + fsync))),
        Setting::ClientTimeout(Micros::millis(100 + dice.throw(900))),
    ]
}

fn protocol_settings(dice: &mut Dice) -> [Setting; 14] {
    [
        Setting::Prevote(dice.one_in(2)),
        Setting::Stickiness(dice.one_in(2)),
        Setting::Checkquorum(dice.one_in(2)),
        Setting::EarlySend(dice.one_in(2)),
        Setting::Noop(!dice.one_in(4)),
        Setting::MaxBatch(1 + dice.throw(5)),
        Setting::MaxInflight(1 + dice.throw(4)),
        Setting::SnapshotEvery(dice.pick(&[0, 0, 3, 10])),
        Setting::SnapshotChunk(dice.pick(&[0, 0, 7, 100])),
        Setting::MaxUncommitted(dice.pick(&[1000, 1000, 1, 3])),
        Setting::Revisions(dice.pick(&[1000, 1000, 2])),
        Setting::SessionTimeout(Micros::millis(dice.pick(&[0, 0, 300, 2_000]))),
        Setting::Membership(dice.pick(&[Membership::Single, Membership::Joint])),
        Setting::Reads(dice.pick(&[Reads::Index, Reads::Log, Reads::Lease])),
    ]
}

fn clock_settings(dice: &mut Dice) -> [Setting; 1] {
    [Setting::ClockDrift(dice.pick(&[Share(0), Share(0), Share(20_000), Share(200_000)]))]
}
