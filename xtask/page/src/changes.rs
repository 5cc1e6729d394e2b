//! Detects changed files by polling their modification times. A few hundred files take a millisecond.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, SystemTime};

const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// Returns when something in these files and folders changed last.
pub fn latest_change(paths: &[PathBuf]) -> SystemTime {
    paths.iter().map(|path| latest_change_in(path)).max().unwrap_or(SystemTime::UNIX_EPOCH)
}

fn latest_change_in(path: &Path) -> SystemTime {
    let changed = fs::metadata(path).and_then(|about| about.modified()).unwrap_or(SystemTime::UNIX_EPOCH);
    let within = fs::read_dir(path).into_iter().flatten().flatten();
    within.map(|entry| latest_change_in(&entry.path())).chain([changed]).max().unwrap_or(changed)
}

/// Waits until something in these files and folders is newer than `seen`.
pub fn wait_for_change(paths: &[PathBuf], seen: SystemTime) {
    while latest_change(paths) <= seen {
        thread::sleep(POLL_INTERVAL);
    }
}
