//! Finds the source files of our crates, for tests that read them.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the paths in a folder, without hidden files such as the Finder's `.DS_Store` or an editor's swap file. Returns
/// nothing if `folder` is no folder.
pub(crate) fn list_folder(folder: impl AsRef<Path>) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().map(Result::unwrap);
    entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with('.')).map(|entry| entry.path())
}

/// Returns the folder `src` of each crate.
pub(crate) fn source_folders() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let crates = list_folder(root.join("crates"));
    crates.chain([root.into()]).map(|folder| folder.join("src")).filter(|folder| folder.is_dir()).collect()
}

/// Returns the folder `src` that has a module, such as `ui/state`. Panics if none has it.
pub(crate) fn source_folder_of(module: &str) -> PathBuf {
    let found = source_folders().into_iter().find(|folder| folder.join(format!("{module}.rs")).is_file());
    found.unwrap_or_else(|| panic!("no crate has the module {module}"))
}

#[test]
fn hidden_files_are_not_listed() {
    let folder = tempfile::tempdir().unwrap();
    for name in [".DS_Store", "._a.rs", "a.rs"] {
        fs::write(folder.path().join(name), [0xff]).unwrap();
    }
    assert_eq!(Vec::from_iter(list_folder(folder.path())), [folder.path().join("a.rs")]);
}

#[test]
#[should_panic = "no crate has the module raft/gone"]
fn a_missing_module_does_not_count_as_empty() {
    source_folder_of("raft/gone");
}
