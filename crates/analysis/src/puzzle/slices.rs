//! Lets a search run in short slices, so that the page can take keystrokes between them.
//!
//! A search is a future that waits for nothing: each poll runs it up to its next pause.

use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// The number of steps in a slice. They take a few milliseconds.
const SLICE_STEPS: usize = 200;

/// Ends the slice if this step is its last.
pub(super) async fn pause_after(step: usize) {
    let mut is_due = step % SLICE_STEPS == SLICE_STEPS - 1;
    std::future::poll_fn(|_| if std::mem::take(&mut is_due) { Poll::Pending } else { Poll::Ready(()) }).await;
}

/// Runs one slice of a search. Returns `None` if it needs another.
pub fn run_slice<T>(search: Pin<&mut impl Future<Output = T>>) -> Option<T> {
    let Poll::Ready(found) = search.poll(&mut Context::from_waker(Waker::noop())) else { return None };
    Some(found)
}

/// Runs a search to its end.
pub(super) fn finish<T>(search: impl Future<Output = T>) -> T {
    let mut search = pin!(search);
    loop {
        if let Some(found) = run_slice(search.as_mut()) {
            return found;
        }
    }
}
