//! Chooses the size of random runs and searches. `cargo xtask test` tries a few seeds, and `cargo xtask long-runs` all.

/// Returns whether the tests run at their full size. A test may assert that every rare case has occurred only if this
/// is true, because the few seeds of an ordinary run can miss a case.
///
/// # Panics
/// If the calling test isn't in `long_runs.txt`, because it would then never run at its full size.
pub fn is_long_run() -> bool {
    // A test's thread has the test's path as its name. Any other thread is "main" or has no name.
    if let Some(path) = std::thread::current().name().filter(|name| *name != "main") {
        let test = path.rsplit("::").next().unwrap_or(path);
        let is_listed = include_str!("long_runs.txt").lines().any(|line| line == test);
        assert!(is_listed, "{test} grows in the long runs, so add it to tests/common/long_runs.txt");
    }
    std::env::var_os("RAFTARIUM_LONG_RUNS").is_some()
}

/// Returns `quick` in an ordinary test run, and `full` in a long one.
pub fn sized<T>(quick: T, full: T) -> T {
    if is_long_run() { full } else { quick }
}
