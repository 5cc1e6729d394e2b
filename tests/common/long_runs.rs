//! Chooses the size of random runs and searches. `cargo xtask test` tries a few seeds, and `cargo xtask long-runs` all.

/// Returns whether the tests run at their full size. A test may assert that every rare case has occurred only if this
/// is true, because the few seeds of an ordinary run can miss a case.
pub fn is_long_run() -> bool {
    std::env::var_os("RAFTARIUM_LONG_RUNS").is_some()
}

/// Returns `quick` in an ordinary test run, and `full` in a long one.
pub fn sized<T>(quick: T, full: T) -> T {
    if is_long_run() { full } else { quick }
}
