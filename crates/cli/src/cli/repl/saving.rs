//! Writes the files of `save`, which replaces only a run that this prompt has opened or saved.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};

use crate::cli::destination::Guard;
use crate::cli::{Repl, file};
use crate::recording::Origin;
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;

/// The files that a prompt has used.
pub struct Saver {
    /// The hash of each run that was opened or saved, by its path without symbolic links.
    known: BTreeMap<PathBuf, u64>,
    inputs: Vec<PathBuf>,
    is_forced: bool,
    is_private: bool,
}

impl Saver {
    pub fn new(arguments: &Repl) -> Saver {
        let inputs = arguments.secret_file.iter().cloned().chain(["-".into()]).collect();
        // The run of real servers has all their data.
        Saver {
            known: BTreeMap::new(),
            inputs,
            is_forced: arguments.force,
            is_private: arguments.connect.is_some(),
        }
    }

    /// Notes that a file was opened or saved, so that `save` may replace it until something else changes it.
    pub fn remember(&mut self, path: &Path) {
        if let Some((path, bytes)) = path.canonicalize().ok().zip(read(path)) {
            self.known.insert(path, hash(&bytes));
        }
    }

    /// Saves a run, and returns the file's name for a message.
    pub fn save(&mut self, name: &str, is_forced: bool, run: &str) -> Result<String, String> {
        if name.is_empty() {
            return Err("a file is expected: `save first.raft`".into());
        }
        let mut path = PathBuf::from(name);
        if path.extension().is_none() {
            path.set_extension("raft");
        }
        let mut guard = Guard::new(&self.inputs, is_forced || self.is_forced);
        let mut destination = guard.claim(&path, |path| self.check_earlier(path, run))?;
        destination.set_private(self.is_private);
        destination.write(run.as_bytes())?;
        self.remember(&path);
        Ok(escaped(&path.display().to_string()))
    }

    fn check_earlier(&self, path: &Path, run: &str) -> Result<(), String> {
        let old = read(path).unwrap_or_default();
        match self.known.get(path) {
            // The same input gives the same run, so it can be piped in again.
            _ if old == run.as_bytes() => Ok(()),
            // A script would lose its comments and expectations.
            _ if Origin::of_script(&file::decode(&old).0).is_none() => {
                Err("exists and is no saved run".into())
            }
            Some(known) if *known == hash(&old) => Ok(()),
            Some(_) => Err("has changed since this prompt used it".into()),
            None => Err("holds a run that this prompt hasn't opened or saved".into()),
        }
    }
}

/// Returns a file's content, or its beginning if it is too large to open. Returns `None` for a pipe.
fn read(path: &Path) -> Option<Vec<u8>> {
    path.is_file().then(|| file::read_beyond(path, MAX_SCRIPT_BYTES).ok())?
}

fn hash(bytes: &[u8]) -> u64 {
    let mut hasher = DefaultHasher::new();
    hasher.write(bytes);
    hasher.finish()
}
