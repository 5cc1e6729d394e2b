//! Lists folders for tests. No test calls `read_dir` itself, which `tests/it/portability.rs` checks.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the paths in a folder, without hidden files such as the Finder's `.DS_Store` or an editor's swap file.
pub(crate) fn list_folder(folder: impl AsRef<Path>) -> impl Iterator<Item = PathBuf> {
    let is_hidden =
        |path: &PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.'));
    list_temporary_folder(folder).into_iter().filter(move |path| !is_hidden(path))
}

/// Returns all paths in a folder that the test itself has made. There, a hidden file comes from the tested program.
pub(crate) fn list_temporary_folder(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let folder = folder.as_ref();
    let entries = fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    entries.map(|entry| entry.expect("a folder that opens can be listed").path()).collect()
}
