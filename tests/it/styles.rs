//! Rules for the stylesheets.

use std::fs;

/// Such a selector makes Chromium restyle every element below it whenever one is added, which doubles a frame's cost.
#[test]
fn no_universal_selector_depends_on_has() {
    let entries = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/styles")).unwrap();
    for file in entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_file()) {
        for line in fs::read_to_string(file).unwrap().lines() {
            let after_has = line.split_once(":has(").and_then(|(_, rest)| rest.split('{').next());
            assert!(!after_has.is_some_and(|selector| selector.contains(" *")), "{line}");
        }
    }
}
