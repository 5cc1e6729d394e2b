//! Copies sources out of the checkout and out of its history.

use std::fs;
use std::path::Path;

use crate::Outcome;
use crate::command::{command, output_of, root, run};

/// What cargo needs to load the workspace and to compile the command line, as git's pathspecs.
const WORKSPACE: &str = "Cargo.* LICENSE-* README.md build.rs crates docs/*.md examples/*.rs lessons src styles/*.css \
                         tests/journeys xtask";

/// Replaces a folder by a copy of the workspace, with its uncommitted changes and without the integration tests.
pub(crate) fn copy_workspace(to: &Path) -> Outcome {
    let mut list = command("git");
    list.args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
    let files = output_of(list.args(WORKSPACE.split(' '))).ok_or("this needs git, and a clone")?;
    let _ = fs::remove_dir_all(to);
    for file in files.split('\0').filter(|file| root().join(file).is_file()) {
        let copy = to.join(file);
        let folder = fs::create_dir_all(copy.parent().unwrap_or(to));
        folder
            .and_then(|()| fs::copy(root().join(file), copy))
            .map_err(|error| format!("{file}: {error}"))?;
    }
    Ok(())
}

/// Returns whether the clone has this commit. A shallow one has only the latest.
pub(crate) fn has_commit(commit: &str) -> bool {
    output_of(command("git").args(["cat-file", "-e", &format!("{commit}^{{commit}}")])).is_some()
}

/// Writes a commit's files that match git's pathspecs into a folder. They get the current time, so cargo sees a change.
pub(crate) fn extract(commit: &str, pathspecs: &[&str], to: &Path) -> Outcome {
    fs::create_dir_all(to).map_err(|error| format!("{}: {error}", to.display()))?;
    run(command("git").args(["archive", "--output"]).arg(to.join("commit.tar")).arg(commit).args(pathspecs))?;
    run(command("tar").args(["-xmf", "commit.tar"]).current_dir(to))
}
