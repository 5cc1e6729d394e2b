//! Renders a course into files.

use super::hosting::Hosting;
use super::{fallback, manual, sheets};
use crate::lesson::code::checksum;
use crate::lesson::course::{Course, Files};
use crate::lesson::{json, languages};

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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::hand_out::Included;

    const NO_NOTES: Included = Included { notes: false, ..Included::ALL };
    const NO_HINTS: Included = Included { hints: false, ..Included::ALL };
    const NO_SOLUTIONS: Included = Included { solutions: false, ..Included::ALL };

    const LESSON: &str = "---\ntitle: One\nminutes: 5\nquestion: Who leads?\n---\n\n## First\n\nThe end (§5.2).\n\n\
        ```notes 60s\nWait for hands.\n```\n";
    const CHALLENGE: &str = "---\ntitle: Crash\nlevel: 1\npar: 1\n---\n\nCrash one (§5.2).\n\n```show\ncluster 3\n```\n\n\
        ```do\nThe last is down.\ngoal: S3 state=crashed\nhint: Press it.\n```\n\n\
        ```solution\nnote \"The trick\"\nkill S3\n```\n";
    const GERMAN_CHALLENGE: &str = "text.1 = Einer soll abstürzen (§5.2).\ndo.1 = Der letzte ist aus.\nhint.1 = Drücke ihn.\nnote.1 = Der Trick\n";

    /// Returns the names of the rendered files that have one of these texts, if only what is `included` is rendered.
    fn find_files(included: Included, wanted: &[&str]) -> Vec<String> {
        let texts = [
            ("a/lesson.md", LESSON),
            ("challenges/crash.md", CHALLENGE),
            ("challenges/earlier/crash.1.md", &CHALLENGE.replace("cluster 3", "cluster 4")),
            ("languages/de/a.txt", "first.speaker.1 = Warte auf Hände.\n"),
            ("languages/de/challenges/crash.txt", GERMAN_CHALLENGE),
        ];
        let texts: Files = texts.into_iter().map(|(path, text)| (path.into(), text.into())).collect();
        let (mut course, faults) = Course::read(&texts, &fallback::lists());
        assert_eq!(faults, []);
        course.withhold(included);
        let is_manual = |text: &str| text.contains("<div class=\"manual\">");
        let mut files = render(&course, &texts);
        files.retain(|_, text| !is_manual(text) && wanted.iter().any(|part| text.contains(part)));
        // *Figure 2* has scripts of ours.
        files.into_keys().filter(|name| !name.ends_with(crate::lesson::data::FIGURE_2_FILE)).collect()
    }

    #[test]
    fn no_file_has_a_withheld_solution_in_any_edition_or_language() {
        let solution = ["kill S3", "The trick", "Der Trick"];
        let published = find_files(NO_NOTES, &solution);
        for name in
            ["challenge-crash.json", "challenges.all.json", "challenges.html", "languages/de/phrases.txt"]
        {
            assert!(published.contains(&name.into()), "{name} in {published:?}");
        }
        assert_eq!(find_files(NO_SOLUTIONS, &solution), [""; 0]);
        let translated = find_files(NO_SOLUTIONS, &["Drücke ihn"]);
        assert!(translated.contains(&"languages/de/challenge-crash.json".into()), "{translated:?}");
    }

    #[test]
    fn no_file_has_a_withheld_hint_in_any_edition_or_language() {
        let hints = ["Press it", "Drücke ihn"];
        assert!(find_files(NO_SOLUTIONS, &hints).contains(&"challenges.html".into()));
        assert_eq!(find_files(NO_HINTS, &hints), [""; 0]);
        let translated = find_files(NO_HINTS, &["Der letzte ist aus"]);
        assert!(translated.contains(&"languages/de/challenge-crash.json".into()), "{translated:?}");
    }

    #[test]
    fn no_file_has_withheld_notes_in_any_language() {
        let notes = ["Wait for hands", "Warte auf Hände"];
        assert_eq!(find_files(NO_SOLUTIONS, &notes), ["a.json", "languages/de/a.json", "notes.html"]);
        assert_eq!(find_files(NO_NOTES, &notes), [""; 0]);
    }
}
