//! A lesson that travels in a link: `#own-lesson=…` holds its source files.
//!
//! A link never holds rendered HTML. The page that opens it renders the Markdown, so a stranger's text stays text.

use super::course::Files;
use super::markdown::{self, Block};
use super::target::Target;
use crate::recording::link::packed::{Format, PackError};
use crate::words::language::phrase;

pub const MARK: &str = "#own-lesson=";
const FORMAT: Format = Format { mark: MARK, version: 2, max_bytes: 256 << 10 };
/// The same format, for scripts that have the [old meanings](crate::script::meanings).
const OLD_FORMAT: Format = Format { version: 1, ..FORMAT };
/// The same format, for a link with outlines. Earlier releases would drop those challenges without a word.
const FORMAT_WITH_OUTLINES: Format = Format { version: 3, ..FORMAT };
const OUTLINE_EXTENSION: &str = ".outline";

/// An empty file that marks the files from a link of version 1. It stays with them, so they are shared as version 1 again.
pub(super) const OLD_MEANINGS_FILE: &str = "old-meanings";

/// Returns the path of the [outline](super::outline) that takes the place of a challenge's withheld solution.
pub(super) fn outline_path(challenge_path: &str) -> String {
    format!("{challenge_path}{OUTLINE_EXTENSION}")
}

/// Returns the fragment that holds these files, or says that they are too large.
pub fn encode(files: &Files) -> Result<String, &'static str> {
    let mut files = files.clone();
    let format = if files.keys().any(|path| path.ends_with(OUTLINE_EXTENSION)) {
        FORMAT_WITH_OUTLINES
    } else if files.remove(OLD_MEANINGS_FILE).is_some() {
        OLD_FORMAT
    } else {
        FORMAT
    };
    format.pack(&serde_json::json!(files).to_string()).map_err(describe)
}

/// Returns the files of the link in a text, or why they can't be read. Returns `None` if it has no such link.
pub fn decode(text: &str) -> Option<Result<Files, &'static str>> {
    let read = |text: Vec<u8>| serde_json::from_slice::<Files>(&text).map_err(|_| PackError::Damaged);
    let files = match OLD_FORMAT.unpack(text)? {
        Err(PackError::Newer) => match FORMAT.unpack(text)? {
            Err(PackError::Newer) => FORMAT_WITH_OUTLINES.unpack(text)?.and_then(read),
            unpacked => unpacked.and_then(read),
        },
        old => old.and_then(read).map(|mut files| {
            files.insert(OLD_MEANINGS_FILE.into(), String::new());
            files
        }),
    };
    Some(files.map_err(describe))
}

fn describe(error: PackError) -> &'static str {
    match error {
        PackError::Damaged => phrase!("link.lesson.damaged").text(),
        PackError::Newer => phrase!("link.lesson.newer").text(),
        PackError::TooLarge => phrase!("link.lesson.too_large").text(),
    }
}

/// Returns the text of a lesson or a challenge as a folder with only that in it, or `None` if the text has no front matter with a title.
pub fn of_text(file_name: &str, text: &str) -> Option<Files> {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_lesson = lines.next()?.starts_with(['-', '—', '–'])
        && lines.any(|line| line.to_lowercase().starts_with("title"));
    let id = id_of(file_name.strip_suffix(".md").unwrap_or(file_name));
    is_lesson.then(|| place_challenges(Files::from([(format!("{id}/lesson.md"), text.into())])))
}

/// Moves each challenge that is at the top of a folder, or was taken for a lesson, to `challenges/`, with its scripts.
pub fn place_challenges(mut files: Files) -> Files {
    for (path, text) in files.clone() {
        let name = path.strip_suffix("/lesson.md").or(path.strip_suffix(".md"));
        let Some(name) = name.filter(|name| !name.contains('/')) else { continue };
        let (page, _) = markdown::page(&path.as_str().into(), &text);
        let has_key = |wanted: &str| page.head.iter().any(|(key, _)| key == wanted);
        let place = format!("challenges/{}.md", id_of(name));
        if has_key("minutes") || !(has_key("level") || has_key("par")) || files.contains_key(&place) {
            continue;
        }
        for (old, new) in list_named_files(&path, &text).iter().zip(list_named_files(&place, &text)) {
            if let Some(script) = files.get(old).cloned() {
                files.entry(new).or_insert(script);
            }
        }
        files.remove(&path);
        files.insert(place, text);
    }
    files
}

/// Turns the name of a file or folder into one that an address can hold.
pub fn id_of(name: &str) -> String {
    name.replace(|c: char| !c.is_ascii_alphanumeric() && c != '_', "-")
}

/// Returns the file at `path` with all that it needs: the challenges and scripts that it names, and the two lists.
pub fn select(files: &Files, path: &str) -> Files {
    let mut chosen = Files::new();
    let mut wanted = vec![path.to_owned()];
    while let Some(path) = wanted.pop() {
        let Some(text) = files.get(&path) else { continue };
        if chosen.insert(path.clone(), text.clone()).is_none() && path.ends_with(".md") {
            wanted.extend(list_named_files(&path, text));
            wanted.push(outline_path(&path));
        }
    }
    for list in ["glossary.md", "misconceptions.md", OLD_MEANINGS_FILE] {
        chosen.extend(files.get(list).map(|text| (list.to_owned(), text.clone())));
    }
    chosen
}

/// Returns the paths of the scripts that a lesson or challenge plays, and of the challenges that it has or links to.
pub fn list_named_files(path: &str, text: &str) -> Vec<String> {
    let (page, _) = markdown::page(&path.into(), text);
    let challenge_path = |id: &str| format!("challenges/{id}.md");
    let mut paths = Vec::new();
    for section in page.sections.iter().chain([&page.intro]) {
        let mut passages = vec![&section.prose];
        for block @ Block { word, argument, body, .. } in &section.blocks {
            match word.as_str() {
                "challenge" => paths.push(challenge_path(body.text.trim())),
                "show" | "reveal" | "solution" if !argument.is_empty() => paths.push(block.script_path()),
                _ => passages.push(body),
            }
        }
        for link in passages.into_iter().flat_map(markdown::links) {
            if let Target::Challenge(id) = Target::read(&link.target.text) {
                paths.push(challenge_path(id));
            }
        }
    }
    paths
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::markdown::{html, page};

    fn files(text: &str) -> Files {
        Files::from([("a/lesson.md".into(), text.into())])
    }

    #[test]
    fn a_link_survives_a_mail_and_says_when_it_is_cut() {
        for text in ["é", "éa", "éab"] {
            let link = encode(&files(text)).unwrap();
            let mail = format!("> See https://example.org/{}\n> {}\n> Bye", &link[..20], &link[20..]);
            for pasted in [format!("{link}&lesson=a"), mail] {
                assert_eq!(decode(&pasted), Some(Ok(files(text))));
            }
            for end in MARK.len()..link.len() - 2 {
                assert!(decode(&link[..end]).unwrap().unwrap_err().contains("cut short"), "{end}");
            }
        }
        assert_eq!(decode("#lesson=a"), None);
    }

    #[test]
    fn a_link_of_version_1_opens_and_is_shared_with_the_old_meanings() {
        let mut expected = files("é");
        expected.insert(OLD_MEANINGS_FILE.into(), String::new());
        let old = decode("#own-lesson=AXicq1ZK1M9JLS7Oz9PLTVGyUjq8UqkWAEpeB0o").unwrap().unwrap();
        assert_eq!(old, expected);
        assert_eq!(decode(&encode(&select(&old, "a/lesson.md")).unwrap()), Some(Ok(expected)));
    }

    #[test]
    fn too_much_text_is_refused_at_both_ends() {
        let large = files(&"a".repeat(FORMAT.max_bytes));
        assert!(encode(&large).unwrap_err().contains("256 KiB"));
        let generous = Format { max_bytes: 2 * FORMAT.max_bytes, ..FORMAT };
        let link = generous.pack(&serde_json::json!(large).to_string()).unwrap();
        assert!(decode(&link).unwrap().unwrap_err().contains("256 KiB"));
    }

    #[test]
    fn one_lesson_takes_only_what_it_needs() {
        let all = [
            ("a/lesson.md", "Before the exam, try [this](challenge:mine).\n\n```show long.raft\n```"),
            ("a/long.raft", ""),
            ("b/lesson.md", "exam"),
            ("challenges/exam.md", ""),
            ("challenges/mine.md", "```show start.raft\n```"),
            ("challenges/start.raft", ""),
        ];
        let chosen = select(&all.map(|(path, text)| (path.into(), text.into())).into(), "a/lesson.md");
        assert_eq!(Vec::from_iter(chosen.keys()), [all[0].0, all[1].0, all[4].0, all[5].0]);
    }

    #[test]
    fn a_challenge_is_known_by_its_front_matter_wherever_it_lies() {
        let challenge = "---\ntitle: Mine\nlevel: 1\npar: 1\n---\n```show start.raft\n```";
        let list_paths = |files: Files| Vec::from_iter(files.into_keys());
        assert_eq!(list_paths(of_text("my task.md", challenge).unwrap()), ["challenges/my-task.md"]);
        let lesson = "---\ntitle: Mine\nminutes: 5\nlevel: 1\n---";
        assert_eq!(list_paths(of_text("mine.md", lesson).unwrap()), ["mine/lesson.md"]);
        let folder = [("mine.md", challenge), ("start.raft", ""), ("glossary.md", "## Term")];
        let placed = place_challenges(folder.map(|(path, text)| (path.into(), text.into())).into());
        assert_eq!(
            list_paths(placed),
            ["challenges/mine.md", "challenges/start.raft", "glossary.md", "start.raft"]
        );
    }

    #[test]
    fn a_strangers_text_stays_text() {
        let check = |text: &str, expected: &str| {
            assert_eq!(html(text, &str::to_owned).trim(), format!("<p>{expected}</p>"))
        };
        for target in ["javascript:alert(1)", "data:text/html,a", "//example.org", "../kv/x", "#live"] {
            check(&format!("[a]({target})"), "a");
        }
        check("![a](https://example.org/a.png) <img src=a>", "a &lt;img src=a&gt;");
        check("[a](https://example.org \"(§5.2)\")", "<a href=\"https://example.org\">a</a>");
    }

    #[test]
    fn the_front_matter_takes_comments() {
        let check = |line: &str, expected: &str| {
            let (page, faults) = page(&"a".into(), &format!("---\n# mine\n{line}\n---\n"));
            assert_eq!((&*page.head[0].1.text, faults), (expected, Vec::new()));
        };
        check("minutes: 5 # about", "5");
        check("minutes: 5 #about", "5");
        check("title: Raft  # for now", "Raft");
        check("title: The # of servers", "The # of servers");
        check("title: Lesson #3, in C# too", "Lesson #3, in C# too");
        check("title: \"a # b\" # quoted", "a # b");
    }
}
