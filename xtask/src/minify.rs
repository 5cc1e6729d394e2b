//! Minifies the scripts that a first visit of a release downloads.

use std::path::{Path, PathBuf};

use crate::command::{command, run};
use crate::{Outcome, tools};

/// The modules whose names are the same in every release.
const MODULES: [&str; 6] = ["boot.js", "start.js", "picture.js", "offline.js", "translation.js", "folder.js"];
/// How the name of wasm-bindgen's script begins. It ends with a hash.
const BINDINGS_PREFIX: &str = "app-";

/// Minifies the scripts in place. Without esbuild, they stay as they are.
pub(crate) fn minify_scripts(page: &Path) -> Outcome {
    let Some(esbuild) = tools::add_esbuild()? else { return Ok(()) };
    let minify = |files: &[PathBuf], options: &[&str]| {
        let mut minify = command(&esbuild);
        minify.args(["--minify", "--charset=utf8", "--allow-overwrite", "--log-level=warning"]);
        run(minify.args(options).args(files).arg(format!("--outdir={}", page.display())))
    };
    // Without a target, esbuild may shorten code with syntax that our oldest browsers lack.
    minify(&list_modules(page)?, &["--format=esm", "--target=es2022"])?;
    // This script also runs in browsers that are too old for the others.
    minify(&[page.join("guard.js")], &["--format=iife", "--target=es2017"])
}

fn list_modules(page: &Path) -> Outcome<Vec<PathBuf>> {
    let entries = page.read_dir().map_err(|error| format!("{}: {error}", page.display()))?;
    let mut modules = Vec::from(MODULES.map(|name| page.join(name)));
    for entry in entries.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.ends_with(".js") && name.starts_with(BINDINGS_PREFIX) {
            modules.push(entry.path());
        }
    }
    Ok(modules)
}
