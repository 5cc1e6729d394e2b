//! Lets long work run in short slices, so that the page can take keystrokes between them.
//!
//! Such work is a future that waits for nothing: each poll runs it up to its next pause.

use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// The number of small steps in a slice, such as the events of a run. They take a few milliseconds.
pub const SLICE_STEPS: usize = 200;

/// Ends the slice.
pub fn pause() -> impl Future<Output = ()> {
    pause_after(SLICE_STEPS - 1)
}

/// Ends the slice if this step is its last.
pub fn pause_after(step: usize) -> impl Future<Output = ()> {
    let mut is_due = step % SLICE_STEPS == SLICE_STEPS - 1;
    std::future::poll_fn(move |_| if std::mem::take(&mut is_due) { Poll::Pending } else { Poll::Ready(()) })
}

/// Runs one slice of the work. Returns `None` if it needs another.
pub fn run_slice<T>(work: Pin<&mut (impl Future<Output = T> + ?Sized)>) -> Option<T> {
    let Poll::Ready(outcome) = work.poll(&mut Context::from_waker(Waker::noop())) else { return None };
    Some(outcome)
}

/// Runs the work to its end.
pub fn finish<T>(work: impl Future<Output = T>) -> T {
    finish_and_count(work).0
}

/// Works like [`finish`], and also returns the number of slices.
pub fn finish_and_count<T>(work: impl Future<Output = T>) -> (T, usize) {
    let mut work = pin!(work);
    let mut slices = 1;
    loop {
        if let Some(outcome) = run_slice(work.as_mut()) {
            return (outcome, slices);
        }
        slices += 1;
    }
}
