//! Lists the files that a build copies beside `index.html`, so that `public/pack.js` can put them into the one file.
//!
//! They are those of its `copy-file` and `copy-dir` links, except the ones marked `data-only-on-site`.

use std::fs;
use std::path::Path;

use crate::markup::links;

/// The name of the list in the built page.
pub const LIST_FILE: &str = "copied-files.txt";

/// Returns a line for each file, with its path in the built page.
pub fn list(root: &Path, is_release: bool) -> Result<String, String> {
    let describe = |path: &Path, error: std::io::Error| format!("{}: {error}", path.display());
    let index = root.join("index.html");
    let html = fs::read_to_string(&index).map_err(|error| describe(&index, error))?;
    let mut lines = Vec::new();
    for link in links(&html) {
        let kind = link.attribute("rel")?;
        let is_left_out =
            link.has("data-only-on-site") || (is_release && link.has("data-only-in-development"));
        if is_left_out || !kind.starts_with("copy-") {
            continue;
        }
        let source = root.join(link.attribute("href")?);
        let name = source.file_name().unwrap_or_default().to_string_lossy();
        if kind == "copy-file" {
            lines.push(format!("{name}\n"));
            continue;
        }
        for entry in fs::read_dir(&source).map_err(|error| describe(&source, error))? {
            let inner = entry.map_err(|error| describe(&source, error))?.file_name();
            // Hosts and packed crates leave out hidden files, such as those of macOS's Finder.
            if !inner.to_string_lossy().starts_with('.') {
                lines.push(format!("{name}/{}\n", inner.to_string_lossy()));
            }
        }
    }
    lines.sort();
    Ok(lines.concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_has_what_a_build_copies_except_what_needs_a_site() {
        let [development, release] = [false, true].map(|is_release| list(crate::root(), is_release).unwrap());
        let has = |list: &str, path: &str| list.lines().any(|line| line == path);
        for path in ["boot.js", "pack.js", "cases.txt", "fonts/inter.woff2"] {
            assert!(has(&development, path) && has(&release, path), "{path}");
        }
        assert!(has(&development, "languages/english.txt") && !has(&release, "languages/english.txt"));
        assert!(!has(&release, "sw.js") && !release.contains("pictures/"), "{release}");
    }
}
