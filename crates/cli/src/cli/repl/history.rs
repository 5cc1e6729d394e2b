//! Locates the file that holds the prompt's input history.

use std::env;
use std::path::{Path, PathBuf};

/// Returns the history file, or `None` if the environment names no folder for it.
pub fn file() -> Option<PathBuf> {
    let named = |name: &str| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let folder = named("XDG_STATE_HOME")
        .or_else(|| named("LOCALAPPDATA"))
        .or_else(|| named("HOME").map(|home| home.join(".local").join("state")))?;
    Some(folder.join("raftarium").join("history"))
}

/// Creates the file's folder if it is missing.
pub(crate) fn create_parent(file: &Path) -> std::io::Result<()> {
    file.parent().map_or(Ok(()), std::fs::create_dir_all)
}
