//! Finds the source files of our crates, for tests that read them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::listing::list_folder;

/// Returns the folder `src` of each crate.
pub(crate) fn source_folders() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let crates = list_folder(root.join("crates"));
    crates.chain([root.into()]).map(|folder| folder.join("src")).filter(|folder| folder.is_dir()).collect()
}

/// Returns the folder `src` that has a module, such as `ui/view`. Panics if none has it.
pub(crate) fn source_folder_of(module: &str) -> PathBuf {
    let found = source_folders().into_iter().find(|folder| folder.join(format!("{module}.rs")).is_file());
    found.unwrap_or_else(|| panic!("no crate has the module {module}"))
}

/// Returns each module that a file declares under `cfg(test)`: its position, and its line from the name on, as in `tests;`.
pub(crate) fn list_test_modules(text: &str) -> Vec<(usize, &str)> {
    let mut modules = Vec::new();
    for (position, _) in text.match_indices("#[cfg(test)]").chain(text.match_indices("#[cfg(all(test")) {
        let item = text[position..].lines().find(|line| !line.trim_start().starts_with("#["));
        if let Some((_, rest)) = item.and_then(|line| line.split_once("mod ")) {
            modules.push((position, rest));
        }
    }
    modules
}

/// Returns the files that are in a module under `cfg(test)`. `files` has the path and the text of each.
pub(crate) fn find_test_files(files: &[(PathBuf, String)]) -> BTreeSet<PathBuf> {
    let mut test_modules = BTreeSet::new();
    for (path, text) in files {
        let is_root = path.ends_with("lib.rs") || path.ends_with("main.rs");
        let folder = if is_root { path.with_file_name("") } else { path.with_extension("") };
        for (_, rest) in list_test_modules(text) {
            test_modules.extend(rest.strip_suffix(';').map(|name| folder.join(name)));
        }
    }

    let is_test =
        |path: &PathBuf| path.with_extension("").ancestors().any(|outer| test_modules.contains(outer));
    files.iter().map(|(path, _)| path.clone()).filter(is_test).collect()
}

#[test]
#[should_panic = "no crate has the module raft/gone"]
fn a_missing_module_does_not_count_as_empty() {
    source_folder_of("raft/gone");
}
