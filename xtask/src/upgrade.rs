//! Upgrades running clusters of the latest release: real servers, and nodes of the npm package.

use std::path::PathBuf;

use crate::command::{cargo, executable_name, root, run};
use crate::{Outcome, npm, sources};

/// The commit of the latest release.
const LATEST_RELEASE: &str = "1884b4c107061e99590bdaa5108b20ca5cf73062";

/// The folder for that release's sources.
const FOLDER: &str = "target/released";

/// Returns whether the latest release is in this repository's history. A copy of the project that began a new git
/// history has no release to upgrade from. A shallow clone can't tell, so the result is true for a shallow clone.
pub(crate) fn has_earlier_release() -> Outcome<bool> {
    Ok(sources::has_commit(LATEST_RELEASE)? || sources::is_shallow()?)
}

/// Extracts the latest release so that it can be built, and returns its folder.
fn extract_latest() -> Outcome<PathBuf> {
    if !sources::has_commit(LATEST_RELEASE)? {
        return Err(format!(
            "this clone lacks the release {LATEST_RELEASE}; `git fetch --unshallow` gets it"
        ));
    }
    let old = root().join(FOLDER).join(LATEST_RELEASE);
    sources::extract(LATEST_RELEASE, &old)?;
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
