//! Detects changed files by polling their modification times. A thousand files take a few milliseconds.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, SystemTime};

const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// The modification time of each file.
type Times = BTreeMap<PathBuf, SystemTime>;

/// Watches files and folders.
pub struct Watcher<'a> {
    paths: &'a [PathBuf],
    seen: Times,
}

impl Watcher<'_> {
    pub fn new(paths: &[PathBuf]) -> Watcher<'_> {
        Watcher { paths, seen: read_times(paths) }
    }

    /// Waits until a file has been changed, added or removed since the previous call, and returns all such files.
    pub fn wait_for_changes(&mut self) -> BTreeSet<PathBuf> {
        loop {
            let now = read_times(self.paths);
            let changed = list_differences(&self.seen, &now);
            if !changed.is_empty() {
                self.seen = now;
                return changed;
            }
            thread::sleep(POLL_INTERVAL);
        }
    }
}

fn read_times(paths: &[PathBuf]) -> Times {
    let mut times = Times::new();
    for path in paths {
        add_times(path, &mut times);
    }
    times
}

fn add_times(path: &Path, times: &mut Times) {
    let Ok(about) = fs::metadata(path) else { return };
    if about.is_dir() {
        for entry in fs::read_dir(path).into_iter().flatten().flatten() {
            add_times(&entry.path(), times);
        }
    } else if let Ok(time) = about.modified() {
        times.insert(path.to_owned(), time);
    }
}

fn list_differences(before: &Times, after: &Times) -> BTreeSet<PathBuf> {
    let files = before.keys().chain(after.keys());
    files.filter(|file| before.get(*file) != after.get(*file)).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn added_removed_newer_and_older_files_are_changes() {
        let times = |files: [(&str, u64); 4]| {
            Times::from(
                files.map(|(name, at)| (name.into(), SystemTime::UNIX_EPOCH + Duration::from_secs(at))),
            )
        };
        let before = times([("same", 5), ("newer", 5), ("older", 5), ("removed", 5)]);
        let after = times([("same", 5), ("newer", 6), ("older", 4), ("added", 1)]);
        let expected = BTreeSet::from(["added", "newer", "older", "removed"].map(PathBuf::from));
        assert_eq!(list_differences(&before, &after), expected);
    }
}
