//! An allocator that measures memory use per thread.

#![allow(dead_code, reason = "each test program uses only one measure")]

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

struct CountingAllocator;

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

thread_local! {
    /// The bytes that this thread has allocated minus those it has freed, and the peak of that number.
    static ALLOCATED: Cell<(isize, isize)> = const { Cell::new((0, 0)) };
    /// The bytes that this thread has ever allocated.
    static TOTAL: Cell<usize> = const { Cell::new(0) };
}

/// Returns the peak number of bytes that `work` allocates on this thread.
pub fn peak(work: impl FnOnce()) -> usize {
    let before = ALLOCATED.get().0;
    ALLOCATED.set((before, before));
    work();
    usize::try_from(ALLOCATED.get().1 - before).unwrap_or(0)
}

/// Returns the number of bytes that `work` allocates on this thread, including those that it frees again.
pub fn total(work: impl FnOnce()) -> usize {
    let before = TOTAL.get();
    work();
    TOTAL.get() - before
}

fn count(bytes: isize) {
    let (now, peak) = ALLOCATED.get();
    ALLOCATED.set((now + bytes, peak.max(now + bytes)));
}

// SAFETY: every call is passed on unchanged to the system allocator, and counting does not allocate.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(layout.size() as isize);
        TOTAL.set(TOTAL.get() + layout.size());
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        count(-(layout.size() as isize));
        unsafe { System.dealloc(block, layout) }
    }
}
