//! Prepares the source files of lessons for students, by removing what only their teacher should read.
//!
//! A link holds source files, so the texts themselves are cut here. A site is rendered from a [`Course`], and the one file
//! holds [rendered](super::rendered) files. [`Included`] removes the same things from both.

use std::collections::BTreeSet;

use super::course::{Course, Files};
use super::markdown::{self, Block};
use super::outline::Outline;
use super::parcel::{OLD_MEANINGS_FILE, list_named_files, outline_path};
use super::read::split_key;

/// What a teacher has asked to give to students. The default is none of it.
///
/// A lesson's own tasks always keep their hints and solutions, because the next step begins with the solution.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Included {
    /// The speaker's notes.
    pub notes: bool,
    /// The challenges' hints.
    pub hints: bool,
    /// The challenges' solutions.
    pub solutions: bool,
}

impl Included {
    pub const ALL: Included = Included { notes: true, hints: true, solutions: true };

    /// Removes the speaker's notes of a step or a challenge, unless they are included.
    pub(super) fn withhold_notes<Notes: Default>(self, notes: &mut Notes) {
        if !self.notes {
            *notes = Notes::default();
        }
    }

    /// Removes a challenge's hints, and replaces its solution by an outline, unless they are included.
    pub(super) fn withhold_help<Hint>(
        self,
        hints: &mut Vec<Hint>,
        solution: &mut String,
        outline: &mut Option<Outline>,
    ) {
        if !self.hints {
            hints.clear();
        }
        if !self.solutions {
            let script = std::mem::take(solution);
            outline.get_or_insert_with(|| Outline::of(&script));
        }
    }

    /// Returns which of these things the files have.
    pub fn found_in(files: &Files) -> Included {
        let whole = prepare(files, Included::ALL);
        let differs = |included| prepare(files, included) != whole;
        Included {
            notes: differs(Included { notes: false, ..Included::ALL }),
            hints: differs(Included { hints: false, ..Included::ALL }),
            solutions: differs(Included { solutions: false, ..Included::ALL }),
        }
    }
}

/// Returns the files that students get. Any file that no lesson or challenge needs is left out too.
pub fn prepare(files: &Files, included: Included) -> Files {
    let mut prepared = Files::new();
    for (path, text) in files {
        let is_lesson = path.strip_suffix("/lesson.md").is_some_and(|id| !id.contains('/'));
        if is_lesson || is_challenge(path) || ["glossary.md", "misconceptions.md"].contains(&path.as_str()) {
            let text = cut_text(path, text, included);
            let scripts = list_named_files(path, &text).into_iter().filter(|it| !it.ends_with(".md"));
            for needed in scripts.chain([outline_path(path), OLD_MEANINGS_FILE.into()]) {
                prepared.extend(files.get(&needed).map(|text| (needed, text.clone())));
            }
            prepared.insert(path.clone(), text);
        }
    }
    if !included.solutions {
        let (mut course, _) = Course::read(files, &Files::new());
        course.withhold(included);
        for sheet in course.challenges.iter().chain(&course.earlier_editions) {
            prepared
                .insert(outline_path(&sheet.prose.file), serde_json::json!(sheet.task.outline).to_string());
        }
    }
    prepared
}

fn is_challenge(path: &str) -> bool {
    path.starts_with("challenges/") && path.ends_with(".md")
}

/// Returns a Markdown file without the lines that students don't get.
fn cut_text(path: &str, text: &str, included: Included) -> String {
    let (page, _) = markdown::page(&path.into(), text);
    let mut private_lines = BTreeSet::new();
    // A challenge's file that was opened as a lesson has its blocks before the first step.
    let intro = page.intro.blocks.iter().map(|block| (block, true));
    let steps = page.sections.iter().flat_map(|step| &step.blocks).map(|block| (block, is_challenge(path)));
    for (block, is_of_challenge) in intro.chain(steps) {
        match block.word.as_str() {
            "notes" if !included.notes => private_lines.extend(block.lines.clone()),
            "solution" if is_of_challenge && !included.solutions => private_lines.extend(block.lines.clone()),
            "do" if is_of_challenge && !included.hints => {
                private_lines.extend(list_hint_lines(block));
            }
            _ => {}
        }
    }
    let mut kept = String::new();
    for (line, number) in text.split_inclusive('\n').zip(1..) {
        if !private_lines.contains(&number) {
            kept += line;
        } else if line.trim_start().starts_with(['`', '~']) {
            // An empty line keeps the paragraphs around a block apart.
            kept.push('\n');
        }
    }
    kept
}

/// Returns the numbers of the `hint:` lines in a `do` block.
fn list_hint_lines(block: &Block) -> impl Iterator<Item = usize> {
    let lines = block.body.text.lines().zip(block.body.line..);
    lines.filter(|(line, _)| split_key(line).is_some_and(|(key, _)| key == "hint")).map(|(_, number)| number)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::{json, parcel};

    const LESSON: &str = "---\ntitle: One\nminutes: 5\nquestion: Who leads?\n---\n## First\nBefore (§5.2).\n\
        ```Notes\nNOTE\n```\nAfter.\n```show start.raft\n```\n```do\nCrash it.\ngoal: S1 state=crashed\n\
        hint: Press S1.\n```\n```solution\nkill S1\n```\n## Second\n```challenge\ncrash\n```\n````notes\nNOTE\n````";
    const CHALLENGE: &str = "---\ntitle: Crash\nlevel: 1\npar: 1\n---\nCrash one (§5.2).\n```show\ncluster 3\n```\n\
        ```do\nThe last is down.\n Hint : HINT\ngoal: S3 state=crashed\nhint: HINT\n```\n\
        ```solution answer.raft\n```\n```notes\nNOTE\n```\n";

    fn list_files(line_end: &str) -> Files {
        let files = [
            ("a/lesson.md", LESSON),
            ("a/start.raft", "cluster 3\n"),
            ("challenges/crash.md", CHALLENGE),
            ("challenges/answer.raft", "note \"SOLUTION\"\nkill S3\n"),
        ];
        files.map(|(path, text)| (path.into(), text.replace('\n', line_end))).into()
    }

    fn find_secrets(files: &Files) -> [bool; 3] {
        ["NOTE", "HINT", "SOLUTION"].map(|secret| files.values().any(|text| text.contains(secret)))
    }

    #[test]
    fn students_get_only_what_the_teacher_has_asked_for() {
        for choice in 0..8 {
            let [notes, hints, solutions] = [1, 2, 4].map(|bit| choice & bit != 0);
            let mut files = list_files(if choice % 3 == 0 { "\r\n" } else { "\n" });
            for stray in ["a/answers.md", "a/draft.raft", "a/challenges/crash.md"] {
                files.insert(stray.into(), "NOTE HINT SOLUTION".into());
            }
            let prepared = prepare(&files, Included { notes, hints, solutions });
            assert_eq!(find_secrets(&prepared), [notes, hints, solutions]);
            assert_eq!(Included::found_in(&prepared), Included { notes, hints, solutions });
        }
    }

    #[test]
    fn a_link_plays_as_a_site_does_and_can_be_passed_on() {
        for has_old_meanings in [false, true] {
            let mut files = list_files("\n");
            files.extend(has_old_meanings.then(|| (OLD_MEANINGS_FILE.into(), String::new())));
            let (mut site, _) = Course::read(&files, &Files::new());
            site.withhold(Included::default());
            let link = parcel::encode(&prepare(&files, Included::default())).unwrap();
            let received = parcel::decode(&link).unwrap().unwrap();
            let (course, faults) = Course::read(&received, &Files::new());
            assert_eq!((json::files(&course), faults), (json::files(&site), Vec::new()));
            assert_eq!(parcel::select(&prepare(&received, Included::default()), "a/lesson.md"), received);
        }
    }

    #[test]
    fn a_challenge_that_was_opened_as_a_lesson_keeps_its_secrets_too() {
        let text = CHALLENGE.replace("solution answer.raft", "solution\nnote \"SOLUTION\"");
        let files = Files::from([("crash/lesson.md".into(), text)]);
        assert_eq!(find_secrets(&prepare(&files, Included::default())), [false; 3]);
    }
}
