//! Says which version is compiled.
//!
//! In a checkout the version names the commit only if `RAFTARIUM_RELEASE` is set, as `cargo xtask build --release` does.
//! Otherwise every commit would recompile the library.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo names the package's folder"));
    let sources = package.ancestors().nth(2).expect("crates/version is two folders deep");
    let version = env::var("CARGO_PKG_VERSION").expect("cargo names the package's version");
    let (version, date) = match commit(sources) {
        Some((commit, date)) => (format!("{version} ({commit})"), date),
        None => (format!("{version} (development)"), String::new()),
    };
    println!("cargo::rustc-env=RAFTARIUM_VERSION={version}");
    println!("cargo::rustc-env=RAFTARIUM_DATE={date}");
}

/// Returns the first digits of the commit and its date, which is empty in a packed crate. `None` in a development build.
fn commit(sources: &Path) -> Option<(String, String)> {
    let short = |commit: &str| commit.get(..9).map(str::to_owned);
    if let Ok(packed) = fs::read_to_string(sources.join(".cargo_vcs_info.json")) {
        return Some((short(packed.split("\"sha1\": \"").nth(1)?)?, String::new()));
    }
    if !sources.join(".git").exists() {
        return None; // A repository further up isn't ours.
    }
    println!("cargo::rerun-if-env-changed=RAFTARIUM_RELEASE");
    if env::var_os("RAFTARIUM_RELEASE").is_none() && !is_installed_from_git(sources) {
        return None;
    }
    let git = |arguments: &[&str]| {
        let output = Command::new("git").arg("-C").arg(sources).args(arguments).output().ok()?;
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
    };
    // Grows with each commit and each change of branch.
    let log = sources.join(git(&["rev-parse", "--git-path", "logs/HEAD"])?);
    if log.is_file() {
        println!("cargo::rerun-if-changed={}", log.display());
    }
    let text = git(&["log", "-1", "--format=%H %cs"])?;
    let (commit, date) = text.split_once(' ')?;
    Some((short(commit)?, date.to_owned()))
}

/// Returns whether cargo has checked the sources out itself, which it marks with a file.
fn is_installed_from_git(sources: &Path) -> bool {
    sources.join(".cargo-ok").is_file()
}
