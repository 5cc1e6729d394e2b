//! Keeps the speed of the machine out of the verdicts.
//!
//! - A test never assumes that something has happened by now. It waits with [`eventually`].
//! - A request that was not done is sent again, as a client would send it.
//! - The servers have time limits of their own, such as four seconds for a Redis command. If one runs out, the test can't
//!   know what was done, so it starts over with new servers. Any other failure ends the test at once.

use std::fmt::Debug;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::time::{Duration, Instant};

/// Only ends tests that hang.
pub const MAX_WAIT: Duration = Duration::from_secs(300);
/// The shortest time after which a server gives a request up. The cache port can't say that this is why a request failed.
pub const MIN_REQUEST_TIME: Duration = Duration::from_secs(5);
/// How long a server that has refused a request waits for the next bytes of it, before it resets the connection.
pub const MAX_CLOSING_SILENCE: Duration = Duration::from_secs(1);
const MIN_POLL_INTERVAL: Duration = Duration::from_millis(10);
const MAX_POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Parts of the answers with which a server or a client gives up waiting.
const GIVING_UP: [&str; 11] = [
    "can't reach a leader",
    "didn't answer (timeout",
    "didn't answer an earlier command",
    "has no leader, or hasn't caught up",
    "it has begun, but hasn't ended yet",
    "no leader answered in time",
    "no leader confirmed the write in time",
    "no server is running",
    "the request took too long",
    "there is no leader now",
    "Waiting for all servers to save their disks",
];

/// The result of one look at something that a test waits for.
pub trait Attempt {
    type Value;

    /// Returns the value, or what was found instead.
    fn into_result(self) -> Result<Self::Value, String>;
}

impl Attempt for bool {
    type Value = ();

    fn into_result(self) -> Result<(), String> {
        self.then_some(()).ok_or_else(|| "false".into())
    }
}

impl<T> Attempt for Option<T> {
    type Value = T;

    fn into_result(self) -> Result<T, String> {
        self.ok_or_else(|| "nothing".into())
    }
}

impl<T, E: Debug> Attempt for Result<T, E> {
    type Value = T;

    fn into_result(self) -> Result<T, String> {
        self.map_err(|error| format!("{error:?}"))
    }
}

/// Repeats an attempt until it succeeds. `what` completes the sentence "Gave up waiting for …".
#[track_caller]
pub fn eventually<A: Attempt>(what: &str, attempt: impl FnMut() -> A) -> A::Value {
    poll(MAX_WAIT, what, attempt)
}

#[track_caller]
fn poll<A: Attempt>(limit: Duration, what: &str, mut attempt: impl FnMut() -> A) -> A::Value {
    let began = Instant::now();
    loop {
        // The last attempt begins after the limit, so that a pause of this process can't use the time up.
        let is_last = began.elapsed() >= limit;
        match attempt().into_result() {
            Ok(value) => return value,
            Err(found) => {
                assert!(!is_last, "Gave up waiting for {what} after {limit:?}. Last found: {found}")
            }
        }
        // The longer it takes, the more the servers need the processor themselves.
        std::thread::sleep((began.elapsed() / 8).clamp(MIN_POLL_INTERVAL, MAX_POLL_INTERVAL));
    }
}

/// The payload with which a test unwinds to start over, and the reason.
struct StartOver(String);

/// Runs a test, and runs it again whenever it starts over.
#[track_caller]
pub fn repeat_while_too_slow(test: impl Fn()) {
    eventually("a run of the test that needn't start over", || {
        catch_unwind(AssertUnwindSafe(&test)).map_err(|payload| match payload.downcast::<StartOver>() {
            Ok(reason) => reason.0,
            Err(failure) => resume_unwind(failure),
        })
    });
}

/// Starts the test over unless a premise holds that only a slow machine breaks. Call it on the test's own thread.
pub fn assume(holds: bool, premise: &str) {
    if !holds {
        eprintln!("The test starts over, because it assumes that {premise}");
        resume_unwind(Box::new(StartOver(format!("a run in which it wasn't true that {premise}"))));
    }
}

/// Starts the test over if an answer says that a time limit has run out.
pub fn assume_in_time(answer: &str) {
    if let Some(part) = GIVING_UP.iter().find(|part| answer.contains(**part)) {
        assume(false, &format!("no answer says {part:?}"));
    }
}

/// Runs checks that hold only within a time limit of the server. If they fail after that time, the test starts over.
pub fn within<T>(limit: Duration, checks: impl FnOnce() -> T) -> T {
    let began = Instant::now();
    catch_unwind(AssertUnwindSafe(checks)).unwrap_or_else(|failure| {
        assume(began.elapsed() < limit, &format!("checks that fail take less than {limit:?}"));
        resume_unwind(failure)
    })
}

mod tests {
    use std::cell::Cell;

    use super::*;

    #[test]
    #[should_panic(expected = "Gave up waiting for a leader after 0ns. Last found: 503")]
    fn a_wait_that_gives_up_says_what_it_waited_for() {
        poll(Duration::ZERO, "a leader", || Err::<(), _>(503));
    }

    #[test]
    #[should_panic(expected = "run 3 fails")]
    fn a_test_starts_over_only_after_a_time_limit() {
        let runs = Cell::new(0);
        repeat_while_too_slow(|| match runs.replace(runs.get() + 1) {
            0 => assume_in_time("-ERR not done: no leader answered in time"),
            1 => within(Duration::ZERO, || panic!("run 1 fails")),
            2 => assume(false, "S1 leads"),
            run => within(Duration::MAX, || {
                assume_in_time("-ERR not done: this server is stopping");
                panic!("run {run} fails")
            }),
        });
    }
}
