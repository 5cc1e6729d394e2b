//! The functions that Node.js calls and times.

use std::cell::RefCell;

use raftarium::check::CheckedCluster;
use raftarium::raft::Time;
use raftarium_narration::diagram::{Level, Sheet, Style};
use raftarium_sim::recording::{Bound, Player};
use raftarium_sim::sim::event::EventId;

use crate::rows::{Row, rows};
use crate::work::Work;
use crate::{growth, seek};

thread_local! {
    static PREPARED: RefCell<Option<Box<dyn Work>>> = const { RefCell::new(None) };
    static PLAYER: RefCell<Option<Player>> = const { RefCell::new(None) };
    static ALONE: RefCell<Option<CheckedCluster>> = const { RefCell::new(None) };
}

/// Returns the number of operations in a row.
#[unsafe(no_mangle)]
pub extern "C" fn things(row: u32) -> u32 {
    rows()[row as usize].count() as u32
}

/// Prepares a row, in place of the one before.
#[unsafe(no_mangle)]
pub extern "C" fn prepare(row: u32) {
    PREPARED.set(None);
    PREPARED.set(rows().get(row as usize).copied().map(Row::prepare));
}

/// Runs the prepared row.
#[unsafe(no_mangle)]
pub extern "C" fn run() {
    PREPARED.with_borrow_mut(|work| work.as_mut().expect("prepared work").run());
}

/// Adds items to a set or hash.
#[unsafe(no_mangle)]
pub extern "C" fn grow(layer: u32, command: u32, additions: u32) {
    growth::run(layer as usize, command as usize, additions.into());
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

/// Lays out what the History shows when it is opened at the player's moment. Returns the number of events laid out.
#[unsafe(no_mangle)]
pub extern "C" fn open_history() -> u32 {
    PLAYER.with_borrow(|player| {
        let player = player.as_ref().expect("a recorded run");
        let sheet = Sheet::open(player, Style::default(), player.timeline().last(), 900);
        (sheet.last_event().0 - sheet.first_event().0) as u32
    })
}

/// Lays out this many events from the start of the recorded run, with an arrow for each message. Returns the width.
#[unsafe(no_mangle)]
pub extern "C" fn lay_out(events: u32) -> i32 {
    PLAYER.with_borrow(|player| {
        let player = player.as_ref().expect("a recorded run");
        let mut sheet =
            Sheet::open(player, Style { level: Level::Messages, ..Style::default() }, EventId(0), 0);
        sheet.extend_to(player, EventId(events.into()));
        sheet.figure().width
    })
}
