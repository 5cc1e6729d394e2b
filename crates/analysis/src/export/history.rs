//! Writes and reads the clients' history as JSON: each call, its time and its outcome.
//!
//! The file also holds the store's revisions and what watchers received, so checking it gives the same verdict as the
//! live run.

mod read;
mod values;
mod write;

pub use read::read;
#[doc(hidden)]
pub use read::read_within;
pub use write::write;

use crate::check::history::History;

/// The version of the format that is written.
const VERSION: u64 = 2;
/// The first version, which is only read. Its commands have the [old meanings](crate::script::meanings).
const OLD_VERSION: u64 = 1;

/// The JSON key of the version, which identifies the format.
pub const MARK: &str = "raftarium-history";

/// The history of one run.
#[derive(Clone, Debug)]
pub struct RunHistory {
    /// What the run is called, if it has a name.
    pub name: Option<String>,
    /// Its history.
    pub history: History,
    /// The violations found, oldest first.
    pub broken: Vec<String>,
}

#[cfg(test)]
mod tests;
