//! Which version of Raftarium this is. The page and `raftarium --version` show the same.

/// The version and the first digits of the commit, `0.2.0 (567b522ab)`, or `0.2.0 (development)` in a checkout.
pub const VERSION: &str = env!("RAFTARIUM_VERSION");

/// The commit's date, such as `2026-12-24`; empty if it isn't known.
pub const DATE: &str = env!("RAFTARIUM_DATE");
