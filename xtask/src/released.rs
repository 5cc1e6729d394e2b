//! Checks today's code against earlier releases: their tests must compile, and their servers and nodes must be upgradable.

use std::fs;
use std::path::{Path, PathBuf};

use crate::command::{cargo, executable_name, root, run};
use crate::{Outcome, npm, sources};

/// The commits whose programs must keep working, oldest first. CONTRIBUTING.md states the promise.
const RELEASES: [&str; 5] = [
    "567b522948d2405c8bcac2afd0afd87d4ac91ed8",
    "8ce973d1d81ac1f26096b7efbc73c2343cd3aec6",
    "85a0f56616a4255085e1bed309e2d0a39489bf84",
    "d6ee057d0a3281baa6294eb2adbd34b1458c10f7",
    "4f07cb25901103159b87b79d8cebbed81dbbdc45",
];

/// A release's integration tests, as git's pathspecs.
const TESTS: [&str; 3] = ["tests", ":!tests/journeys", "fuzz/src"];
/// The other files that a release's tests include. `EARLY_INCLUDES` is for the first three releases, and
/// `LATER_INCLUDES` for the later ones.
const EARLY_INCLUDES: &[&str] = &["src/words/languages/english.txt"];
const LATER_INCLUDES: &[&str] = &["index.html", "public/language.js"];

/// The folder for copies of the sources. Their builds stay out of `target/` itself, because cargo would take a copy and
/// the checkout for one package.
const FOLDER: &str = "target/released";

/// Type-checks the native integration tests of each release, and an import of each of its public `ui` paths, in a copy of
/// today's workspace.
pub(crate) fn check_tests() -> Outcome {
    let copy = root().join(FOLDER).join("today");
    for (nth, commit) in list_available()?.into_iter().enumerate() {
        println!("xtask: The tests of {commit}");
        match nth {
            0 => sources::copy_workspace(&copy)?,
            _ => remove_tests(&copy).map_err(|error| format!("{}: {error}", copy.display()))?,
        }
        let included = if RELEASES[..3].contains(&commit) { EARLY_INCLUDES } else { LATER_INCLUDES };
        sources::extract(commit, &[&TESTS, included].concat(), &copy)?;
        write_ui_imports(commit, &copy.join("tests/ui_paths.rs"))?;
        // Only the imports need the feature `app`. The tests get it too, so that the library is checked only once.
        let mut check = cargo(&["check", "--locked", "--features", "app", "--test", "*"]);
        run(check.args(["--target-dir", "../checked"]).current_dir(&copy))?;
    }
    Ok(())
}

/// Writes a Rust file that imports every public `ui` path of a release. `xtask/paths` finds them in its sources.
fn write_ui_imports(commit: &str, file: &Path) -> Outcome {
    let old = root().join(FOLDER).join(commit);
    sources::extract(commit, &["src/ui.rs", "src/ui"], &old)?;
    run(cargo(&["run", "--locked", "--quiet", "--package", "paths", "--"]).arg(old.join("src")).arg(file))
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

/// Empties a copy's `tests/`, except for the journeys, which are a member of the workspace.
fn remove_tests(copy: &Path) -> std::io::Result<()> {
    for entry in fs::read_dir(copy.join("tests"))? {
        match entry?.path() {
            path if path.ends_with("journeys") => {}
            path if path.is_dir() => fs::remove_dir_all(path)?,
            path => fs::remove_file(path)?,
        }
    }
    Ok(())
}

/// Returns whether the latest release is in this repository's history. A copy of the project that began a new git
/// history has no release to upgrade from. A shallow clone can't tell, so the result is true for a shallow clone.
pub(crate) fn has_earlier_release() -> Outcome<bool> {
    let [.., latest] = RELEASES;
    Ok(sources::has_commit(latest)? || sources::is_shallow()?)
}

/// Extracts the latest release, and returns its folder.
fn extract_latest() -> Outcome<PathBuf> {
    let [.., latest] = RELEASES;
    if !sources::has_commit(latest)? {
        return Err(format!("this clone lacks the release {latest}; `git fetch --unshallow` gets it"));
    }
    let old = root().join(FOLDER).join(latest);
    sources::extract(latest, &["."], &old)?;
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
