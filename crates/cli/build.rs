//! Lists the challenges that `raftarium verify` knows, so that a fork may add, rename or delete any.

use std::path::Path;
use std::{env, fs, io};

const FOLDER: &str = "../../lessons/challenges";

fn main() -> io::Result<()> {
    // Cargo takes a missing folder for one that always changes.
    let watched = if Path::new(FOLDER).is_dir() { FOLDER } else { "../../lessons" };
    println!("cargo::rerun-if-changed={watched}");
    let mut rows = Vec::new();
    for within in ["", "earlier/"] {
        for entry in fs::read_dir(Path::new(FOLDER).join(within)).into_iter().flatten() {
            let entry = entry?;
            if let Some(name) = entry.file_name().to_string_lossy().strip_suffix(".md")
                && !name.starts_with('.')
            {
                let name = format!("{within}{name}");
                rows.push(format!("({name:?}, {:?}),\n", fs::read_to_string(entry.path())?));
            }
        }
    }
    rows.sort();
    let out = env::var_os("OUT_DIR").expect("cargo names a folder to write to");
    fs::write(Path::new(&out).join("challenges.rs"), format!("&[{}]", rows.concat()))
}
