//! Measures the time that passes while no server runs, so that deadlines don't stand still.
//!
//! A running cluster keeps its own time and ignores the calendar, which is the system clock. Each server keeps one
//! [`Reading`] of both clocks in its folder, and each backup has one. A server compares its calendar only with its own
//! reading, so it doesn't matter if the machines' calendars differ. [`outage`](super::outage) decides whose calendar counts.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde::{Deserialize, Serialize};
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::event_loop::Handle;
use super::rename::rename;
use super::storage::sync_folders;
use super::{log, private};
use crate::live::codec;
use crate::raft::{Micros, Time};

/// The file holds one [block](codec).
pub(super) const READING_FILE: &str = "disk.clock";
const DRAFT_FILE: &str = "disk.clock.new";
/// A stored reading is replaced when it would be wrong by more than this.
const MAX_ERROR: Micros = Micros::millis(50);
const CHECK_INTERVAL: Duration = Duration::from_millis(100);
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

/// The cluster's time and the calendar at the same moment.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct Reading {
    pub time: Time,
    /// The time since 1970.
    calendar: Micros,
}

/// Returns the time since 1970 by this machine's calendar.
pub(super) fn now() -> Micros {
    Micros(SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_micros() as u64)
}

impl Reading {
    /// Reads the calendar. `time` is the cluster's time now.
    pub fn take(time: Time) -> Reading {
        Reading { time, calendar: now() }
    }

    /// Returns the cluster's time by the calendar. If the calendar was set back, that is the time of the reading.
    pub(crate) fn time_now(self) -> Time {
        self.time + Micros(now().0.saturating_sub(self.calendar.0))
    }

    /// Whether one of the two clocks has jumped between two readings.
    fn disagrees_with(self, other: Reading) -> bool {
        (self.time.0 + other.calendar.0).abs_diff(other.time.0 + self.calendar.0) > MAX_ERROR.0
    }

    /// Returns the reading in a server's folder. There is none before the server's first start with a release that
    /// writes one. A reading that can't be read is reported and ignored, because no data depends on it.
    pub fn load(folder: &Path) -> Option<Reading> {
        let file = folder.join(READING_FILE);
        let why = match fs::read(&file).map(|bytes| codec::decode(&mut &bytes[..])) {
            Ok(Ok(reading)) => return Some(reading),
            Err(error) if error.kind() == io::ErrorKind::NotFound => return None,
            Ok(Err(damage)) => damage.to_string(),
            Err(error) => error.to_string(),
        };
        log(format_args!(
            "{} can't be read: {why}. So it is unknown how long this server was down, and keys may expire late.",
            file.display()
        ));
        None
    }

    /// Replaces the reading in a server's folder, so that it survives a power cut.
    pub fn store(self, folder: &Path) -> io::Result<()> {
        let (draft_path, file) = (folder.join(DRAFT_FILE), folder.join(READING_FILE));
        let mut draft = private::create_file(&draft_path)?;
        draft.write_all(&codec::encode(&self))?;
        draft.sync_all()?;
        drop(draft);
        rename(&draft_path, &file)?;
        sync_folders(&file)
    }
}

/// The reading in a running server's folder. No data depends on it, so a failure to write it is only reported.
#[derive(Clone)]
pub(super) struct ReadingFile {
    folder: PathBuf,
    /// The latest reading that was loaded or stored.
    stored: Option<Reading>,
    state: FileState,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum FileState {
    FromEarlierStart,
    Written,
    Failed,
}

impl ReadingFile {
    pub fn load(folder: &Path) -> ReadingFile {
        ReadingFile {
            folder: folder.into(),
            stored: Reading::load(folder),
            state: FileState::FromEarlierStart,
        }
    }

    pub fn reading(&self) -> Option<Reading> {
        self.stored
    }

    fn differs_from(&self, reading: Reading) -> bool {
        self.stored.is_none_or(|stored| stored.disagrees_with(reading))
    }

    pub fn replace(&mut self, reading: Reading) {
        let Err(error) = reading.store(&self.folder) else {
            (self.stored, self.state) = (Some(reading), FileState::Written);
            return;
        };
        let file = self.folder.join(READING_FILE);
        if self.differs_from(reading) {
            // A wrong reading could make keys expire early, and a missing one can't.
            let _ = fs::remove_file(&file);
        }
        if std::mem::replace(&mut self.state, FileState::Failed) != FileState::Failed {
            log(format_args!(
                "{} can't be written: {error}. The server goes on and keeps trying. Until that succeeds, it may \
                 misjudge the length of an outage.",
                file.display()
            ));
        }
    }

    /// Replaces the reading whenever the calendar is set or the cluster's time is put forward. Otherwise the next start
    /// would count that jump as a part of the outage. Call it only when the node knows the time.
    pub async fn keep_current(mut self, node: &Handle) {
        loop {
            let reading = node.call(|node, uptime| Reading::take(node.time(uptime))).await;
            if self.state != FileState::Written || self.differs_from(reading) {
                let mut file = self.clone();
                let replaced = spawn_blocking(move || {
                    file.replace(reading);
                    file
                });
                self = replaced.await.unwrap_or(self);
            }
            sleep(if self.state == FileState::Failed { RETRY_INTERVAL } else { CHECK_INTERVAL }).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readings_disagree_if_either_clock_has_jumped_in_either_direction() {
        let reading =
            |time: u64, calendar| Reading { time: Time(time * 1000), calendar: Micros::millis(calendar) };
        let first = reading(1000, 50_000);
        assert!(!first.disagrees_with(reading(9000, 58_020)));
        for later in [reading(9000, 59_000), reading(9000, 57_000), reading(9000, 0), reading(9100, 58_000)] {
            assert!(first.disagrees_with(later), "{later:?}");
        }
    }
}
