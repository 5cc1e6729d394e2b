//! The functions that Node.js calls and times.

mod growth;
mod seek;
mod simulator;

use std::cell::RefCell;

use raftarium_raft::raft::Time;
use raftarium_sim::check::CheckedCluster;
use raftarium_sim::recording::{Bound, Player};
use raftarium_sim::sim::cluster::Cluster;
use simulator::{LOADS, Simulate};

use crate::work::Work;

thread_local! {
    static PLAYER: RefCell<Option<Player>> = const { RefCell::new(None) };
    static ALONE: RefCell<Option<CheckedCluster>> = const { RefCell::new(None) };
}

/// Runs a number of events under a load, with or without the judge.
#[unsafe(no_mangle)]
pub extern "C" fn simulate(load: u32, judged: u32, events: u32) {
    let setup = simulator::setup();
    let (load, events) = (LOADS[load as usize], events.into());
    if judged > 0 {
        Simulate { world: CheckedCluster::new(&setup).expect("a good set-up"), events, load }.run();
    } else {
        Simulate { world: Cluster::new(&setup).expect("a good set-up"), events, load }.run();
    }
}

/// Adds items to a set or hash.
#[unsafe(no_mangle)]
pub extern "C" fn grow(command: u32, additions: u32) {
    growth::run(command as usize, additions.into());
}

/// Returns how much memory this module has taken, in bytes.
fn taken() -> usize {
    const PAGE: usize = 65_536;
    core::arch::wasm32::memory_size(0) * PAGE
}

/// Records a run and returns the number of keyframes.
#[unsafe(no_mangle)]
pub extern "C" fn record(seconds: u32, compacted: u32, heavy: u32) -> u32 {
    let player = seek::record(seconds.into(), compacted > 0, heavy > 0, Bound { taken, most: 62_000_000 });
    let copies = player.keyframe_count() as u32;
    PLAYER.set(Some(player));
    copies
}

/// Plays the same run without recording it.
#[unsafe(no_mangle)]
pub extern "C" fn alone(seconds: u32, compacted: u32, heavy: u32) {
    ALONE.set(Some(seek::alone(seconds.into(), compacted > 0, heavy > 0)));
}

/// Seeks to a time and builds its frame. Returns the number of events up to there.
#[unsafe(no_mangle)]
pub extern "C" fn go_to(milliseconds: u32) -> u32 {
    PLAYER.with_borrow_mut(|player| {
        let player = player.as_mut().expect("a recorded run");
        player.seek(Time(u64::from(milliseconds) * 1_000));
        player.frame().event.as_ref().map_or(0, |event| event.id.0 as u32)
    })
}
