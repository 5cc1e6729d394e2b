//! Limits how often the page asks for a mode. Code should ask for a behaviour, which `model/behaviour.rs` decides once.

use std::fs;
use std::path::Path;

use regex::Regex;

use crate::listing::list_folder;

/// The booleans that say in which mode the page is.
const MODES: &str = "is_presenting|is_embedded|is_small|is_blank|is_staged|is_away|is_asking|is_own|is_prepared|is_live|\
                     is_in_lesson|is_in_lecture|shows_puzzles|is_run_of_figure_2";

/// Lower this number when you remove a test of a mode. Don't raise it.
const MAX_MODE_TESTS: usize = 215;

/// Counts the reads of a field or method that `read` matches, outside the tests and the decisions of behaviour.
fn count_reads(path: &Path, read: &Regex) -> usize {
    let name = path.file_stem().unwrap().to_string_lossy();
    if name.ends_with("tests") || name == "behaviour" {
        return 0;
    }
    if path.is_dir() {
        return list_folder(path).map(|path| count_reads(&path, read)).sum();
    }
    let text = fs::read_to_string(path).unwrap();
    read.captures_iter(&text).filter(|found| found.name("assignment").is_none()).count()
}

#[test]
fn the_page_rarely_asks_for_a_mode() {
    let read = Regex::new(&format!(r"(\.|::)({MODES})\b(?<assignment> [|^&]?= )?")).unwrap();
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let count = count_reads(&root.join("crates/page/src"), &read) + count_reads(&root.join("src/ui"), &read);
    assert!(count <= MAX_MODE_TESTS, "the page asks for a mode {count} times; ask for a behaviour instead");
}
