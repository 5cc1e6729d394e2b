//! Checks today's code against earlier releases: their tests must compile, and their servers and nodes must be upgradable.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::command::{cargo, executable_name, root, run};
use crate::{Outcome, npm, sources};

/// The commits whose programs must keep working, oldest first. CONTRIBUTING.md states the promise.
const RELEASES: [&str; 10] = [
    "567b522948d2405c8bcac2afd0afd87d4ac91ed8",
    "8ce973d1d81ac1f26096b7efbc73c2343cd3aec6",
    "85a0f56616a4255085e1bed309e2d0a39489bf84",
    "d6ee057d0a3281baa6294eb2adbd34b1458c10f7",
    "4f07cb25901103159b87b79d8cebbed81dbbdc45",
    "56727aadf22cd5b6768f6902e8e7913b064f5874",
    "f4a55bbddd163092b89135335473099a783fcdb8",
    "f4dc7ca008626e169d4fdd43037319abccc3cf12",
    "ea424b4c42550258e6c5d728aac9b4a6a33f5d05",
    "616182f5396e67c5841e1ada2fd5927ecb7f3572",
];

/// The folders of a release's integration tests, each with a prefix that keeps their names apart. The top crate has all
/// dependencies that the command line's tests need.
const TEST_FOLDERS: [(&str, &str); 2] = [("tests", ""), ("crates/cli/tests", "cli-")];

/// The code that a release's test programs share.
const SHARED_CODE: [&str; 2] = ["tests/common", "fuzz/src"];

/// The program that uses the page's public state.
const PAGE_PROGRAM: &str = "tests/specimens/program-56727aad/main.rs";

/// The folder for the sources of each release, and for a copy of today's workspace.
const FOLDER: &str = "target/released";

/// Cargo's settings that keep an earlier release's procedural macros from being stripped. `Cargo.toml` says why.
const KEEP_MACROS: &str =
    "profile.dev.package.'*'.strip = 'none'\nprofile.release.build-override.strip = 'none'\n";

/// Type-checks the native integration tests of each release, an import of each of their public `ui` paths, and
/// [`PAGE_PROGRAM`]. They all become tests of one copy of today's workspace, so that cargo can check them in parallel.
pub(crate) fn check_tests() -> Outcome {
    let commits = list_available()?;
    let copy = root().join(FOLDER).join("today");
    sources::copy_workspace(&copy)?;
    let mut tests = declare_test("page-program", &format!("../../../{PAGE_PROGRAM}"));
    let mut known_sources = BTreeSet::new();
    let mut list_paths = cargo(&["run", "--locked", "--quiet", "--package", "paths", "--"]);
    list_paths.arg(copy.join("ui_paths.rs"));
    for commit in commits {
        let old = extract(commit)?;
        list_paths.arg(old.join("src"));
        for (folder, prefix) in TEST_FOLDERS.into_iter().filter(|(folder, _)| old.join(folder).is_dir()) {
            let found =
                find_tests(&old.join(folder)).map_err(|error| format!("{}: {error}", old.display()))?;
            for (name, file) in found {
                // A test that hasn't changed since an earlier release needs no second check.
                let own_code = [format!("{folder}/{name}"), format!("{folder}/{name}.rs")];
                let code = [&own_code[0], &own_code[1], SHARED_CODE[0], SHARED_CODE[1]];
                if known_sources.insert(sources::list_hashes(commit, &code)?) {
                    let name = format!("{}-{prefix}{name}", &commit[..8]);
                    tests += &declare_test(&name, &format!("../{commit}/{folder}/{file}"));
                }
            }
        }
    }
    run(&mut list_paths)?;
    tests += &declare_test("ui-paths", "ui_paths.rs");
    extend_manifest(&copy.join("Cargo.toml"), &tests)?;

    // Only the page's public items need the feature `app`. The tests get it too, so that the library is checked only once.
    let mut check = cargo(&["check", "--keep-going", "--features", "app", "--test", "released-*"]);
    run(check.args(["--target-dir", "../checked"]).current_dir(&copy))
}

/// Returns the name and the main file of each integration test in a folder, by cargo's rules.
fn find_tests(folder: &Path) -> io::Result<Vec<(String, String)>> {
    let mut tests = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?.file_name().to_string_lossy().into_owned();
        let (name, file) = match entry.strip_suffix(".rs") {
            Some(name) => (name, entry.clone()),
            None => (entry.as_str(), format!("{entry}/main.rs")),
        };
        if folder.join(&file).is_file() {
            tests.push((name.to_owned(), file));
        }
    }
    Ok(tests)
}

fn declare_test(name: &str, file: &str) -> String {
    format!("\n[[test]]\nname = \"released-{name}\"\npath = \"{file}\"\n")
}

/// Adds tests to the copy's manifest, and changes its version. `.ci/run` lints the checkout in the same build folder, where
/// cargo would otherwise take the crates of both for the same packages.
fn extend_manifest(file: &Path, tests: &str) -> Outcome {
    let manifest = fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let version = manifest.lines().find(|line| line.starts_with("version = "));
    let manifest = manifest.replacen(version.ok_or("Cargo.toml has no version")?, "version = \"0.0.0\"", 1);
    fs::write(file, manifest + tests).map_err(|error| format!("{}: {error}", file.display()))
}

/// Returns the releases whose commits are in this clone, and prints a line for each missing one.
fn list_available() -> Outcome<Vec<&'static str>> {
    let mut available = Vec::new();
    for commit in RELEASES {
        match sources::has_commit(commit)? {
            true => available.push(commit),
            false => println!("xtask: Left out: the tests of {commit}, which this clone lacks"),
        }
    }
    Ok(available)
}

/// Returns whether the latest release is in this repository's history. A copy of the project that began a new git
/// history has no release to upgrade from. A shallow clone can't tell, so the result is true for a shallow clone.
pub(crate) fn has_earlier_release() -> Outcome<bool> {
    let [.., latest] = RELEASES;
    Ok(sources::has_commit(latest)? || sources::is_shallow()?)
}

/// Extracts the latest release so that it can be built, and returns its folder.
fn extract_latest() -> Outcome<PathBuf> {
    let [.., latest] = RELEASES;
    if !sources::has_commit(latest)? {
        return Err(format!("this clone lacks the release {latest}; `git fetch --unshallow` gets it"));
    }
    let old = extract(latest)?;
    // Cargo also reads the settings of the folders above a workspace.
    let settings = root().join(FOLDER).join(".cargo");
    let written =
        fs::create_dir_all(&settings).and_then(|()| fs::write(settings.join("config.toml"), KEEP_MACROS));
    written.map_err(|error| format!("{}: {error}", settings.display()))?;
    Ok(old)
}

/// Extracts a release, and returns its folder.
fn extract(commit: &str) -> Outcome<PathBuf> {
    let old = root().join(FOLDER).join(commit);
    sources::extract(commit, &old)?;
    Ok(old)
}

/// Builds the latest release's npm package, and upgrades a running cluster of it.
pub(crate) fn test_library_upgrade() -> Outcome {
    let old = extract_latest()?;
    run(cargo(&["xtask", "npm"]).current_dir(&old))?;
    npm::test_upgrade(&old.join("target/npm/package/raftarium.js"))
}

/// Builds the latest release's program, and upgrades a running cluster of it.
pub(crate) fn test_upgrade() -> Outcome {
    let old = extract_latest()?;
    let mut build =
        cargo(&["build", "--locked", "--target-dir", "target", "--config=profile.dev.opt-level=0"]);
    run(build.current_dir(&old))?;
    let mut test = cargo(&["test", "--locked", "--test", "servers", "upgrade", "--", "--ignored"]);
    run(test.env("RAFTARIUM_OLD", old.join("target/debug").join(executable_name("raftarium"))))
}
