//! Gives the command line the page that `raftarium open` shows.
//!
//! Where the page comes from depends on how the command line is compiled:
//!
//! | compiled from | the page |
//! |---|---|
//! | a packed crate | is in the crate's `dist/`, and becomes part of the program |
//! | a git URL (`cargo install --git`) | is made here, and becomes part of the program |
//! | a checkout | stays in `dist/`, where `cargo xtask build` and `cargo xtask serve` put it |

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

// Compiles this script again in a copied checkout; see `.cargo/config.toml`.
const _: Option<&str> = option_env!("RAFTARIUM_CHECKOUT");

const WASM: &str = "wasm32-unknown-unknown";

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let sources = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo names the package's folder"));
    if env::var_os("CARGO_FEATURE_CLI").is_some() {
        let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo names a folder to write to"));
        let page = page(&sources, &out).unwrap_or_else(|why| format!("Page::Missing({why:?})"));
        fs::write(out.join("page.rs"), page).expect("cargo's folder can be written to");
    }
}

/// Returns whether cargo has checked the sources out itself, which it marks with a file.
fn is_installed_from_git(sources: &Path) -> bool {
    sources.join(".cargo-ok").is_file()
}

/// The page as an expression of the type `Page` in `crates/cli/src/cli/open.rs`, or why there is none.
fn page(sources: &Path, out: &Path) -> Result<String, String> {
    let dist = sources.join("dist");
    let is_checkout = sources.join(".git").exists();
    if !is_checkout && sources.join(".cargo_vcs_info.json").is_file() {
        println!("cargo::rerun-if-changed={}", dist.display());
        return match dist.join("index.html").is_file() {
            true => carried(sources, &dist),
            false => Err("it was packed without the page".to_owned()),
        };
    }
    if is_checkout && is_installed_from_git(sources) {
        let page = out.join("page");
        make(sources, out, &page)?;
        return carried(sources, &page);
    }
    Ok(format!("Page::Folder({:?})", dist.display().to_string()))
}

/// Makes the page with `xtask/page`, in a target folder of its own, because cargo keeps the other one locked. A test that
/// installs often names one that stays, in `RAFTARIUM_PAGE_TARGET`.
fn make(sources: &Path, out: &Path, page: &Path) -> Result<(), String> {
    let rustc = env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    let library = Command::new(rustc).args(["--print", "target-libdir", "--target", WASM]).output();
    let library = library.map(|output| PathBuf::from(String::from_utf8_lossy(&output.stdout).trim()));
    if !library.is_ok_and(|folder| folder.is_dir()) {
        return Err(format!(
            "Rust couldn't compile for the browser when it was installed. Run `rustup target add {WASM}`, then install it \
             again with `--force`"
        ));
    }
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo
        .current_dir(sources)
        .args(["run", "--locked", "--package", "page", "--", "make", "--given", "--to"])
        .arg(page);
    if env::var("PROFILE").is_ok_and(|profile| profile == "release") {
        cargo.arg("--release");
    }
    let target = env::var_os("RAFTARIUM_PAGE_TARGET").map_or_else(|| out.join("page-target"), PathBuf::from);
    // What cargo says to this script isn't meant for the page: its own build script would make the page again, for ever.
    let is_ours = |name: &str| {
        ["CARGO_FEATURE_", "CARGO_CFG_", "CARGO_ENCODED_RUSTFLAGS"].iter().any(|ours| name.starts_with(ours))
    };
    env::vars_os().filter(|(name, _)| is_ours(&name.to_string_lossy())).for_each(|(name, _)| {
        cargo.env_remove(name);
    });
    cargo.env("CARGO_TARGET_DIR", target);
    let output = cargo.output().map_err(|error| format!("making it failed: {error}"))?;
    if output.status.success() {
        return Ok(());
    }
    let text = String::from_utf8_lossy(&output.stderr);
    let end: Vec<&str> = text.trim().lines().rev().take(20).collect();
    Err(format!(
        "making it failed when it was installed:\n{}",
        end.into_iter().rev().collect::<Vec<_>>().join("\n")
    ))
}

/// The page in a folder and the texts of the lessons, as parts of the program. The lessons' pages are rendered from these
/// texts when they are asked for.
fn carried(sources: &Path, page: &Path) -> Result<String, String> {
    let is_lesson = |name: &str| name.starts_with("lessons/");
    let files = listed(page, "include_bytes", |name| !is_lesson(name))?;
    let lessons = listed(&sources.join("lessons"), "include_str", |_| true)?;
    Ok(format!("Page::Carried {{ files: &[{files}], lessons: &[{lessons}] }}"))
}

/// Pairs of a file's path below the folder and what includes it.
fn listed(folder: &Path, include: &str, is_wanted: impl Fn(&str) -> bool) -> Result<String, String> {
    let mut names = Vec::new();
    add_below(folder, "", &mut names).map_err(|error| format!("{}: {error}", folder.display()))?;
    names.sort();
    let names = names.iter().filter(|name| is_wanted(name));
    let path = |name: &str| folder.join(name).display().to_string();
    Ok(names.map(|name| format!("({name:?}, {include}!({:?})),\n", path(name))).collect())
}

fn add_below(folder: &Path, before: &str, names: &mut Vec<String>) -> std::io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{before}{}", entry.file_name().to_string_lossy());
        match entry.path().is_dir() {
            true => add_below(&entry.path(), &format!("{name}/"), names)?,
            // macOS leaves this file in each folder that the Finder has shown.
            false if entry.file_name() == ".DS_Store" => {}
            false => names.push(name),
        }
    }
    Ok(())
}
