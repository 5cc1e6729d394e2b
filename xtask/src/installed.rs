//! Packages the command line with the page, and tests installing it from the package and from git.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use crate::Outcome;
use crate::browser::Browser;
use crate::command::{cargo, command, root, run};
use crate::page;
use crate::tools;

/// The build folder for test installations. It is inside `target/`, so `cargo clean` removes it.
const TARGET_FOLDER: &str = "target/installed";

/// Builds the page and packs it with the command line. Returns the packed crate.
pub fn package() -> Outcome<PathBuf> {
    page::build_release_into(&root().join("dist"))?;
    pack()
}

/// Packages the crate with `dist/`. It is not compiled until `cargo install`.
fn pack() -> Outcome<PathBuf> {
    let mut pack = cargo(&["package", "--locked", "--package", "raftarium", "--no-verify", "--allow-dirty"]);
    run(pack.args(["--target-dir", TARGET_FOLDER]))?;
    let folder = root().join(TARGET_FOLDER).join("package");
    let name = format!("raftarium-{}.crate", version()?);
    println!("xtask: Packed {TARGET_FOLDER}/package/{name}");
    Ok(folder.join(name))
}

/// Installs the packed crate, and the last commit by its git URL, into empty folders. Each must show a simulated and a
/// real cluster in a browser.
pub fn test(browser: &Browser, page: &str) -> Outcome {
    tools::add_target()?;
    let dist = root().join("dist");
    let _ = fs::remove_dir_all(&dist);
    page::copy(&root().join(page), &dist)?;
    let packed = pack()?;

    let empty = env::temp_dir().join(format!("raftarium-installed-{}", std::process::id()));
    fs::create_dir_all(&empty).map_err(|error| format!("{}: {error}", empty.display()))?;
    let outcome = install_and_open(browser, &packed, &empty);
    let _ = fs::remove_dir_all(&empty);
    outcome
}

fn install_and_open(browser: &Browser, packed: &Path, empty: &Path) -> Outcome {
    run(command("tar").arg("-xzf").arg(packed).arg("-C").arg(empty))?;
    let unpacked = empty.join(packed.file_stem().unwrap_or_default());
    let url = format!("file://{}", root().display());
    let from_crate = install(&empty.join("from-crate"), &["--path", &unpacked.to_string_lossy()])?;
    let from_git = install(&empty.join("from-git"), &["--git", &url, "raftarium"])?;
    for program in [from_crate, from_git] {
        let mut journey =
            cargo(&["test", "--locked", "--package", "journeys", "--", "--ignored", "--test-threads", "1"]);
        journey.args(["installed::", "live::"]);
        browser.configure(
            journey.env("RAFTARIUM_INSTALLED", program).env("RAFTARIUM_PAGE", root().join("dist")),
        )?;
        run(&mut journey)?;
    }
    Ok(())
}

/// Installs the command line into a folder. Returns the program.
fn install(folder: &Path, from: &[&str]) -> Outcome<PathBuf> {
    let mut install = cargo(&["install", "--locked", "--debug", "--target-dir"]);
    install.arg(root().join(TARGET_FOLDER)).arg("--root").arg(folder).args(from);
    install.env("RAFTARIUM_PAGE_TARGET", root().join("target"));
    run(&mut install)?;
    Ok(folder.join("bin").join(format!("raftarium{}", env::consts::EXE_SUFFIX)))
}

/// Returns the version that `Cargo.toml` names.
fn version() -> Outcome<String> {
    let text =
        fs::read_to_string(root().join("Cargo.toml")).map_err(|error| format!("Cargo.toml: {error}"))?;
    let line = text.lines().find_map(|line| line.strip_prefix("version = \""));
    line.map(|version| version.trim_end_matches('"').to_owned())
        .ok_or_else(|| "Cargo.toml has no version".to_owned())
}
