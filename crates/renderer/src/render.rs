//! Renders a course into files.

use super::hosting::Hosting;
use super::{fallback, languages, manual, sheets};
use crate::lesson::code::checksum;
use crate::lesson::course::{Course, Files};
use crate::lesson::json;

/// Renders all output files, keyed by name: the app's data, the plain pages, the fallback glossary and misconceptions
/// for lesson authors, the translations, and a manifest.
pub fn render(course: &Course, texts: &Files) -> Files {
    let own =
        |(path, text)| (String::from(path), texts.get(path).cloned().unwrap_or_else(|| String::from(text)));
    let lent = fallback::LISTS.into_iter().map(own);
    // The commands that build a site report a wrong address. A page that is only served here needs none.
    let hosting = Hosting::from_environment().unwrap_or_default();
    let mut pages = [sheets::render_pages(course), manual::render_pages(course, &hosting)].concat();
    for (_, html) in pages.iter_mut().filter(|(name, _)| name.ends_with(".html")) {
        *html = hosting.set_preview_picture(html);
    }
    let files: Vec<(String, String)> = json::files(course)
        .into_iter()
        .chain(pages)
        .chain(lent)
        .chain(languages::render(course, texts))
        .collect();
    let list = (MANIFEST_FILE.to_owned(), list_files(&files));
    files.into_iter().chain([list]).collect()
}

/// The list of the files that the page caches for offline reading.
pub const MANIFEST_FILE: &str = "files.txt";

/// Returns a line for each file with its name and checksum, so that the list changes when a file does. The manual's
/// folder is left out, because every first visit would download it.
fn list_files(files: &[(String, String)]) -> String {
    let cached = files.iter().filter(|(name, _)| !name.starts_with(manual::FOLDER));
    cached.map(|(name, text)| format!("{name} {:08x}\n", checksum(&[text.as_bytes()]))).collect()
}
