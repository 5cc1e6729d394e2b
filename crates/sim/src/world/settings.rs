//! Generates random values for every setting.

use super::Dice;
use super::kinds::SettingKind;
use crate::raft::Micros;
use crate::raft::options::{BackUp, Changes, Membership};
use crate::sim::settings::{Reads, Setting};

/// Draws a setting of any kind.
pub(super) fn any_setting(dice: &mut Dice) -> Setting {
    let kind = dice.pick(SettingKind::ALL);
    random_setting(dice, kind)
}

/// Draws a setting of this kind.
fn random_setting(dice: &mut Dice, kind: SettingKind) -> Setting {
    match kind {
        SettingKind::ElectionTimeout => {
            let shortest = dice.pick(&[40, 100, 150, 300, 1_000]);
            let longest = shortest * dice.pick(&[10, 15, 20, 30]) / 10;
            Setting::ElectionTimeout(Micros::millis(shortest), Micros::millis(longest))
        }
        SettingKind::Heartbeat => Setting::Heartbeat(Micros::millis(dice.pick(&[10, 20, 50, 100, 400]))),
        SettingKind::Latency => random_latency(dice),
        SettingKind::Loss => Setting::Loss(dice.percent(40)),
        SettingKind::Duplicate => Setting::Duplicate(dice.percent(40)),
        SettingKind::Fsync => Setting::Fsync(Micros(0), Micros(dice.throw(20_000))),
        SettingKind::ClockDrift => Setting::ClockDrift(dice.percent(20)),
        SettingKind::Timers => Setting::Timers(dice.one_in(2)),
        SettingKind::Prevote => Setting::Prevote(dice.one_in(2)),
        SettingKind::Stickiness => Setting::Stickiness(dice.one_in(2)),
        SettingKind::Checkquorum => Setting::Checkquorum(dice.one_in(2)),
        SettingKind::Reads => {
            Setting::Reads(dice.pick(&[Reads::Index, Reads::Lease, Reads::Lease, Reads::Log, Reads::Local]))
        }
        SettingKind::Sessions => Setting::Sessions(dice.one_in(2)),
        SettingKind::Membership => Setting::Membership(dice.pick(&[Membership::Single, Membership::Joint])),
        SettingKind::EarlySend => Setting::EarlySend(dice.one_in(2)),
        SettingKind::Noop => Setting::Noop(dice.one_in(2)),
        SettingKind::SnapshotEvery => Setting::SnapshotEvery(dice.pick(&[0, 1, 3, 10])),
        SettingKind::SnapshotChunk => Setting::SnapshotChunk(dice.pick(&[0, 1, 7, 100])),
        SettingKind::MaxBatch => Setting::MaxBatch(dice.pick(&[1, 2, 16])),
        SettingKind::MaxInflight => Setting::MaxInflight(dice.pick(&[1, 2, 8])),
        SettingKind::ClientTimeout => Setting::ClientTimeout(Micros::millis(50 + dice.throw(1_000))),
        SettingKind::MaxUncommitted => Setting::MaxUncommitted(dice.pick(&[1, 3, 1_000])),
        SettingKind::SessionTimeout => Setting::SessionTimeout(Micros::millis(dice.pick(&[0, 300, 2_000]))),
        SettingKind::Revisions => Setting::Revisions(dice.pick(&[1, 2, 1_000])),
        SettingKind::Changes => Setting::Changes(dice.pick(&[Changes::Careful, Changes::Book])),
        SettingKind::BackUp => Setting::BackUp(dice.pick(&[BackUp::Term, BackUp::Entry])),
        SettingKind::QuickRetry => Setting::QuickRetry(dice.one_in(2)),
        SettingKind::Expiry => Setting::Expiry(dice.one_in(2)),
    }
}

/// Generates a setting that can be overridden per link.
pub(super) fn link_setting(dice: &mut Dice) -> Setting {
    let kind = dice.pick(&[SettingKind::Latency, SettingKind::Loss, SettingKind::Duplicate]);
    random_setting(dice, kind)
}

fn random_latency(dice: &mut Dice) -> Setting {
    let (low, more) = (dice.throw(10_000), dice.throw(60_000));
    Setting::Latency(Micros(low), Micros(low + more))
}
