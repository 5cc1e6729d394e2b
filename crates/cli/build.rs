//! Lists the lessons and challenges that `raftarium verify` knows, so that a fork may add, rename or delete any.

use std::path::Path;
use std::{env, fs, io};

const FOLDER: &str = "../../lessons";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={FOLDER}");
    let mut lessons = Vec::new();
    for entry in fs::read_dir(FOLDER).into_iter().flatten() {
        let entry = entry?;
        let file = entry.path().join("lesson.md");
        if file.is_file() {
            lessons.push((entry.file_name().to_string_lossy().into_owned(), fs::read_to_string(file)?));
        }
    }
    let mut challenges = Vec::new();
    for within in ["", "earlier/"] {
        for entry in fs::read_dir(Path::new(FOLDER).join("challenges").join(within)).into_iter().flatten() {
            let entry = entry?;
            if let Some(name) = entry.file_name().to_string_lossy().strip_suffix(".md")
                && !name.starts_with('.')
            {
                challenges.push((format!("{within}{name}"), fs::read_to_string(entry.path())?));
            }
        }
    }
    write_list("lessons.rs", lessons)?;
    write_list("challenges.rs", challenges)
}

/// Writes names with their texts as a Rust expression.
fn write_list(file: &str, mut rows: Vec<(String, String)>) -> io::Result<()> {
    rows.sort();
    let out = env::var_os("OUT_DIR").expect("cargo names a folder to write to");
    fs::write(Path::new(&out).join(file), format!("&{rows:?}"))
}
