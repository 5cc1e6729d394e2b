//! Counts the items of shared maps that a test's thread writes, or reads in a pass over a map.
//!
//! Tests of other crates read the count too, so it exists in every build. No run depends on it.

use std::cell::Cell;

thread_local!(static ITEMS: Cell<u64> = const { Cell::new(0) });

pub(super) fn count() {
    ITEMS.set(ITEMS.get() + 1);
}

/// Returns the number of items that `job` touches.
pub fn of(job: impl FnOnce()) -> u64 {
    let before = ITEMS.get();
    job();
    ITEMS.get() - before
}
