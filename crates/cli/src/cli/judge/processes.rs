//! Finds the files that the processes of one run wrote, and reads them as one log.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use crate::cli::file;
use crate::foreign::{join, run_of_process};
use crate::log_file::SNIFFED_BYTES;
use crate::script::error::escaped;

/// The files of one run.
pub(in crate::cli) struct Files {
    pub first: PathBuf,
    /// Those of its other processes.
    others: Vec<PathBuf>,
    /// Why the first can't be read, if that is known already.
    error: Option<String>,
}

/// Returns the folder and the name of a file's run, if the file is that of one process.
fn find_run(path: &Path) -> Option<(PathBuf, String)> {
    // A pipe can be read only once.
    let (file, mut head) = (path.is_file().then(|| File::open(path).ok())??, Vec::new());
    file.take(SNIFFED_BYTES as u64).read_to_end(&mut head).ok()?;
    let name = run_of_process(&head, file::decode)?;
    Some((path.with_file_name(".").canonicalize().ok()?, name))
}

/// Groups logs by their runs, in the order of each run's first file.
pub(super) fn group(logs: impl Iterator<Item = (PathBuf, Option<String>)>) -> Vec<Files> {
    let (mut runs, mut numbers) = (Vec::<Files>::new(), BTreeMap::new());
    for (path, error) in logs {
        let number = find_run(&path).map_or(runs.len(), |run| *numbers.entry(run).or_insert(runs.len()));
        match runs.get_mut(number) {
            Some(run) => run.others.push(path),
            None => runs.push(Files { first: path, others: Vec::new(), error }),
        }
    }
    runs
}

impl Files {
    /// Returns a log, with the files of the other processes beside it if it is that of one.
    pub(in crate::cli) fn around(path: &Path) -> Files {
        let is_other =
            |other: &PathBuf| other.extension() == path.extension() && other.file_name() != path.file_name();
        let others = find_run(path).and_then(|run| {
            let beside = run.0.read_dir().ok()?.flatten().map(|entry| entry.path()).filter(is_other);
            Some(beside.filter(|other| find_run(other).as_ref() == Some(&run)).collect())
        });
        Files { first: path.into(), others: others.unwrap_or_default(), error: None }
    }

    pub(super) fn name(&self) -> String {
        match self.others.len() {
            0 => self.first.display().to_string(),
            1 => format!("{} and 1 more file", self.first.display()),
            others => format!("{} and {others} more files", self.first.display()),
        }
    }

    pub(in crate::cli) fn read(&self, max_bytes: usize) -> Result<Vec<u8>, String> {
        if self.others.is_empty() {
            return self.error.clone().map_or_else(|| file::read_beyond(&self.first, max_bytes), Err);
        }
        let mut run = Vec::new();
        for path in [&self.first].into_iter().chain(&self.others) {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let added = file::read_beyond(path, max_bytes)
                .and_then(|bytes| join(&mut run, &name, bytes, max_bytes, file::decode));
            added.map_err(|why| format!("{} {why}", escaped(&name)))?;
        }
        Ok(run)
    }
}
