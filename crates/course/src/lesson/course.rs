//! Assembles a course from a folder: lessons, challenges, glossary and misconceptions.

mod links;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::code::Code;
use super::hand_out::Included;
use super::markdown::{self, Section};
use super::parcel::OLD_MEANINGS_FILE;
use super::read::{self, Lesson, Sheet};
use super::verdict::find_edition;
use super::{Challenge, Fault, Passage};

/// The subfolder of `challenges/` for earlier editions: `earlier/NAME.1.md`.
const EARLIER_EDITIONS_FOLDER: &str = "earlier/";

/// The texts of a folder by relative path, with `/` as the separator.
pub type Files = BTreeMap<String, String>;

/// The parsed contents of a folder of lessons.
#[derive(Clone, Debug, Default)]
pub struct Course {
    /// The lessons, in the order in which they are taught.
    pub lessons: Vec<Lesson>,
    /// The challenges, by their level and name.
    pub challenges: Vec<Sheet>,
    /// Earlier editions of challenges. A result code is judged by the edition for which it was made.
    pub earlier_editions: Vec<Sheet>,
    pub glossary: Vec<Entry>,
    pub misconceptions: Vec<Entry>,
    /// The sections and rows of the page *Figure 2*.
    pub figure_2: Vec<Entry>,
    /// The glossary and misconception files that were missing from the folder and came from the built-in course.
    fallback_files: Vec<String>,
}

/// An entry of the glossary, or a misconception.
#[derive(Clone, Debug)]
pub struct Entry {
    /// Its name in links.
    pub id: String,
    pub title: Passage,
    pub prose: Passage,
}

impl Course {
    /// Parses a folder's files and reports errors in texts and links, without running any script. A missing glossary or
    /// list of misconceptions is taken from `fallback`.
    pub fn read(files: &Files, fallback: &Files) -> (Course, Vec<Fault>) {
        let (mut course, mut faults) = (Course::default(), Vec::new());
        for (path, text) in files {
            let file: Arc<str> = path.as_str().into();
            if let Some(id) = path.strip_suffix("/lesson.md").filter(|id| !id.contains('/')) {
                let (lesson, wrong) = read::lesson(id, &file, text, files);
                course.lessons.push(lesson);
                faults.extend(wrong);
            } else if let Some(id) =
                path.strip_prefix("challenges/").and_then(|name| name.strip_suffix(".md"))
            {
                let earlier = id.strip_prefix(EARLIER_EDITIONS_FOLDER).and_then(|name| name.split_once('.'));
                let name = earlier.map_or(id, |(name, _)| name);
                let (sheet, wrong) = read::challenge(name, &file, text, files);
                match earlier {
                    Some(_) => course.earlier_editions.extend(sheet),
                    None => course.challenges.extend(sheet),
                }
                faults.extend(wrong);
            } else if path.ends_with(".md") {
                let (page, wrong) = markdown::page(&file, text);
                faults.extend(wrong);
                match course.entries_for_file(path) {
                    Some(list) => *list = page.sections.iter().map(entry).collect(),
                    None => {
                        let message =
                            "expected NAME/lesson.md, challenges/NAME.md, glossary.md or misconceptions.md";
                        faults.push(Fault { file, line: 1, message: message.into() });
                    }
                }
            }
        }
        for (path, text) in fallback.iter().filter(|(path, _)| !files.contains_key(*path)) {
            let (page, _) = markdown::page(&path.as_str().into(), text);
            course.fallback_files.push(path.clone());
            course
                .entries_for_file(path)
                .into_iter()
                .for_each(|list| *list = page.sections.iter().map(entry).collect());
        }
        if files.contains_key(OLD_MEANINGS_FILE) {
            course.convert();
        }
        course.lessons.sort_by(|a, b| (a.position, &a.id).cmp(&(b.position, &b.id)));
        course.challenges.sort_by_key(|sheet| (sheet.challenge.level, sheet.challenge.id.clone()));
        faults.extend(course.check_links());
        faults.sort();
        (course, faults)
    }

    /// Finds the edition of a challenge for which a code was made.
    ///
    /// # Errors
    /// If there is no such challenge, or no such edition of it.
    pub fn challenge_of(&self, code: &Code) -> Result<&Challenge, String> {
        find_edition(self.editions(), code)
    }

    /// Returns the current and earlier editions of all challenges.
    pub fn editions(&self) -> impl Iterator<Item = &Challenge> {
        self.challenges.iter().chain(&self.earlier_editions).map(|sheet| &sheet.challenge)
    }

    /// Removes what isn't `included` from the lessons and from each edition of each challenge, so that nothing can render it.
    pub fn withhold(&mut self, included: Included) {
        for step in self.lessons.iter_mut().flat_map(|lesson| &mut lesson.steps) {
            included.withhold_notes(&mut step.notes);
        }
        for Sheet { task, notes, .. } in self.challenges.iter_mut().chain(&mut self.earlier_editions) {
            included.withhold_notes(notes);
            included.withhold_help(&mut task.hints, &mut task.solution.text, &mut task.outline);
        }
    }

    /// Returns the list that is stored in this file, if any.
    fn entries_for_file(&mut self, path: &str) -> Option<&mut Vec<Entry>> {
        match path {
            "glossary.md" => Some(&mut self.glossary),
            "figure-2.md" => Some(&mut self.figure_2),
            "misconceptions.md" => Some(&mut self.misconceptions),
            _ => None,
        }
    }
}

fn entry(section: &Section) -> Entry {
    Entry { id: section.id.clone(), title: section.title.clone(), prose: section.prose.clone() }
}
