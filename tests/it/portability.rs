//! Checks the code of all tests for two habits that work on Linux, and fail now and then on macOS.

use std::fs;
use std::path::{Path, PathBuf};

use crate::listing::{list_folder, list_temporary_folder};
use crate::sources::{find_test_files, list_test_modules};

/// What no test may contain, and what to use instead.
const FORBIDDEN: [(&str, &str); 3] = [
    ("read_dir", "tests/common/listing.rs, because any folder may have a .DS_Store"),
    ("CARGO_BIN_EXE_", "tests/common/program.rs, because cargo may be replacing that file"),
    ("debug/raftarium", "tests/common/program.rs, because cargo may be replacing that file"),
];

const EXEMPT_FILES: [&str; 3] =
    ["tests/common/listing.rs", "tests/common/program.rs", "tests/it/portability.rs"];

/// Returns the path and the text of each Rust file of the workspace. The paths are relative to `root`.
fn read_rust_files(root: &Path) -> Vec<(PathBuf, String)> {
    let mut files = Vec::new();
    let mut paths = Vec::from(["crates", "examples", "src", "tests", "xtask"].map(|name| root.join(name)));
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(list_folder(path));
        } else if path.extension().is_some_and(|end| end == "rs") {
            files.push((path.strip_prefix(root).unwrap().to_owned(), fs::read_to_string(&path).unwrap()));
        }
    }
    files
}

/// Returns a complaint for each forbidden text in a test. Tests are in a folder `tests`, or in a module under `cfg(test)`.
fn find_forbidden(files: &[(PathBuf, String)]) -> Vec<String> {
    let test_files = find_test_files(files);
    let mut complaints = Vec::new();
    for (path, text) in
        files.iter().filter(|(path, _)| !EXEMPT_FILES.map(Path::new).contains(&path.as_path()))
    {
        let is_test = path.iter().any(|part| part == "tests") || test_files.contains(path);
        let inline = list_test_modules(text).into_iter().filter(|(_, rest)| !rest.ends_with(';'));
        let start =
            if is_test { 0 } else { inline.map(|(position, _)| position).min().unwrap_or(text.len()) };
        for (forbidden, remedy) in FORBIDDEN {
            if text[start..].contains(forbidden) {
                complaints.push(format!("{}: instead of {forbidden}, use {remedy}", path.display()));
            }
        }
    }
    complaints
}

#[test]
fn no_test_lists_a_folder_or_finds_the_command_line_by_itself() {
    let complaints = find_forbidden(&read_rust_files(Path::new(env!("CARGO_MANIFEST_DIR"))));
    assert!(complaints.is_empty(), "\n{}", complaints.join("\n"));
}

#[test]
fn tests_are_found_in_every_place_and_the_product_is_left_alone() {
    let files = [
        ("src/lib.rs", "read_dir\n#[cfg(all(test, unix))]\n#[allow(unused)]\npub(crate) mod audit;"),
        ("src/audit.rs", "read_dir"),
        ("src/audit/inner.rs", "read_dir"),
        ("src/disk.rs", "read_dir\n#[cfg(test)]\nmod fixture;\n#[cfg(test)]\nmod tests {}"),
        ("src/disk/audit.rs", "read_dir"),
        ("src/disk/fixture.rs", "target/debug/raftarium"),
        ("src/inline.rs", "#[cfg(test)]\nmod tests {\n    read_dir\n}"),
        ("tests/a.rs", "CARGO_BIN_EXE_raftarium"),
    ];
    let complaints = find_forbidden(&files.map(|(path, text)| (path.into(), text.into())));
    let paths: Vec<&str> = complaints.iter().filter_map(|complaint| complaint.split(':').next()).collect();
    assert_eq!(
        paths,
        ["src/audit.rs", "src/audit/inner.rs", "src/disk/fixture.rs", "src/inline.rs", "tests/a.rs"]
    );
}

#[test]
fn hidden_files_are_listed_only_in_a_temporary_folder() {
    let folder = tempfile::tempdir().unwrap();
    for name in [".DS_Store", "._a.rs", "a.rs"] {
        fs::write(folder.path().join(name), [0xff]).unwrap();
    }
    assert_eq!(Vec::from_iter(list_folder(folder.path())), [folder.path().join("a.rs")]);
    assert_eq!(list_temporary_folder(folder.path()).len(), 3);
}
