//! Decides how much of the page to build again after a change.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The folders of the stylesheets and of the English phrases, which the development page fetches as they are.
const COPIED_FOLDERS: [&str; 2] = ["styles", "crates/sim/src/words/languages"];

/// What a change requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rebuild {
    /// Writing the page with the programs of the last successful build, which takes a fraction of a second.
    Files,
    /// The same, so that the change shows at once, and then a whole build.
    FilesFirst,
    Everything,
}

/// Decides what to build after these files have changed in the checkout `root`.
///
/// `sources` is cargo's dep-info for the page's programs, which lists every file that they were compiled from, also those
/// of `include_str!`. It is `None` if the last build failed, because then any file may be the cause.
pub fn decide(changed: &BTreeSet<PathBuf>, root: &Path, sources: Option<&str>) -> Rebuild {
    let is_copied = |file: &PathBuf| COPIED_FOLDERS.iter().any(|folder| file.starts_with(root.join(folder)));
    if !changed.iter().all(is_copied) {
        return Rebuild::Everything;
    }
    match sources {
        Some(sources) if !changed.iter().any(|file| is_listed(file, sources)) => Rebuild::Files,
        _ => Rebuild::FilesFirst,
    }
}

/// Returns whether dep-info lists a file of this name. Folders are ignored, because its paths may contain `..`.
fn is_listed(file: &Path, sources: &str) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy().replace(' ', "\\ ");
    ['/', '\\'].iter().any(|separator| sources.contains(&format!("{separator}{name}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCES: &str =
        "/r/target/app.wasm: /r/src/ui.rs /r/src/ui/../../styles/dialogs.css /r/styles/my\\ own.css\n";

    fn decide_for(changed: &[&str], sources: Option<&str>) -> Rebuild {
        let root = Path::new("/r");
        decide(&changed.iter().map(|file| root.join(file)).collect(), root, sources)
    }

    #[test]
    fn stylesheets_alone_compile_nothing() {
        let changed = ["styles/logs.css", "styles/.logs.css.swp", "styles/fonts/inter.woff2"];
        assert_eq!(decide_for(&changed, Some(SOURCES)), Rebuild::Files);
    }

    #[test]
    fn a_label_is_compiled_only_into_a_page_that_includes_it() {
        let label = ["crates/sim/src/words/languages/english.txt"];
        assert_eq!(decide_for(&label, Some(SOURCES)), Rebuild::Files);
        let release = "/r/target/app.wasm: /r/crates/sim/src/words/language/../languages/english.txt\n";
        assert_eq!(decide_for(&label, Some(release)), Rebuild::FilesFirst);
    }

    #[test]
    fn any_other_file_builds_everything_even_beside_a_stylesheet() {
        for other in ["src/ui.rs", "src/new.rs", "index.html", "public/boot.js", "Cargo.toml"] {
            assert_eq!(decide_for(&[other], Some(SOURCES)), Rebuild::Everything, "{other}");
            assert_eq!(
                decide_for(&["styles/logs.css", other], Some(SOURCES)),
                Rebuild::Everything,
                "{other}"
            );
        }
    }

    #[test]
    fn a_stylesheet_that_rust_includes_is_shown_and_then_compiled() {
        for included in ["styles/dialogs.css", "styles/my own.css"] {
            assert_eq!(decide_for(&["styles/logs.css", included], Some(SOURCES)), Rebuild::FilesFirst);
        }
    }

    #[test]
    fn after_a_failed_build_every_change_compiles() {
        assert_eq!(decide_for(&["styles/logs.css"], None), Rebuild::FilesFirst);
        assert_eq!(decide_for(&["src/ui.rs"], None), Rebuild::Everything);
    }
}
