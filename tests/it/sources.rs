//! Finds the source files of our crates, for tests that read them.

use std::path::{Path, PathBuf};

use crate::listing::list_folder;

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
#[should_panic = "no crate has the module raft/gone"]
fn a_missing_module_does_not_count_as_empty() {
    source_folder_of("raft/gone");
}
