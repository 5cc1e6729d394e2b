//! Copies sources out of the checkout and out of its history.

use std::fs;
use std::path::Path;

use crate::Outcome;
use crate::command::{command, root, run};

/// What cargo needs to load the workspace and to compile the command line, as git's pathspecs.
const WORKSPACE: &str = "Cargo.* LICENSE-* README.md build.rs crates docs/*.md examples/*.rs lessons src styles/*.css \
                         tests/journeys tests/scripts/rules xtask";

/// Replaces a folder by a copy of the workspace, with its uncommitted changes and without the integration tests.
pub(crate) fn copy_workspace(to: &Path) -> Outcome {
    let mut list = vec!["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
    list.extend(WORKSPACE.split(' '));
    let files = ask_git(&list)?;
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

/// Returns whether the clone has this commit. A shallow clone has only the latest commit.
pub(crate) fn has_commit(commit: &str) -> Outcome<bool> {
    // Unlike `cat-file`, this command also succeeds if the commit is missing. So a failure means that git can't work in
    // this folder at all.
    let found = ask_git(&["rev-list", "--no-walk", "--ignore-missing", commit])?;
    Ok(!found.trim().is_empty())
}

/// Returns whether the clone lacks the older part of the history.
pub(crate) fn is_shallow() -> Outcome<bool> {
    Ok(ask_git(&["rev-parse", "--is-shallow-repository"])?.trim() == "true")
}

/// Returns git's output, or an error with git's own message.
fn ask_git(arguments: &[&str]) -> Outcome<String> {
    let output =
        command("git").args(arguments).output().map_err(|error| format!("this needs git: {error}"))?;
    match output.status.success() {
        true => Ok(String::from_utf8_lossy(&output.stdout).into_owned()),
        false => {
            Err(format!("`git {}` failed: {}", arguments[0], String::from_utf8_lossy(&output.stderr).trim()))
        }
    }
}

/// Writes a commit's files into a folder. They get the current time, so cargo sees a change.
pub(crate) fn extract(commit: &str, to: &Path) -> Outcome {
    fs::create_dir_all(to).map_err(|error| format!("{}: {error}", to.display()))?;
    run(command("git").args(["archive", "--output"]).arg(to.join("commit.tar")).arg(commit))?;
    run(command("tar").args(["-xmf", "commit.tar"]).current_dir(to))
}
