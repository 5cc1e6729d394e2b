//! Reads the course's JSON files. Each function fails with a message if the text is not such a file.

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;

use crate::features::lessons::data::{Definitions, Index, IndexEntry};
use crate::features::lessons::link::Link;
use crate::lesson::Passage;
use crate::lesson::checklist::Checklist;
use crate::lesson::data::{ChallengeSummary, Contents, Definition, LessonSummary};
use crate::lesson::data::{Lesson, Sheet};
use crate::words::language::phrase;

/// Reads the list of all lessons and challenges.
pub fn index(text: &str) -> Result<Index, String> {
    let Contents { lessons, challenges } = parse(text)?;
    let lesson = |LessonSummary { id, title, minutes, for_builders, steps, .. }| {
        let steps = steps.into_iter().map(|step| step.id).collect();
        IndexEntry { id, title, weight: minutes, steps, for_builders, ..IndexEntry::default() }
    };
    let challenge = |ChallengeSummary { id, title, level, par, breaks_rule, lesson }| IndexEntry {
        id,
        title,
        weight: level.into(),
        par: par as u64,
        breaks_rule,
        lesson,
        ..IndexEntry::default()
    };
    Ok(Index {
        checklists: lessons.iter().map(Checklist::of).collect(),
        lessons: lessons.into_iter().map(lesson).collect(),
        challenges: challenges.into_iter().map(challenge).collect(),
    })
}

/// Reads the title of each step and challenge from the same list, by their addresses.
pub fn titles(text: &str) -> Result<BTreeMap<String, String>, String> {
    let Contents { lessons, challenges } = parse(text)?;
    let mut titles = BTreeMap::new();
    for lesson in lessons {
        for step in lesson.steps {
            titles.insert(Link::lesson(&lesson.id, Some(&step.id)).fragment(), step.title);
        }
    }
    for challenge in challenges {
        titles.insert(Link::challenge(&challenge.id).fragment(), challenge.title);
    }
    Ok(titles)
}

/// Reads a lesson, which must have a step.
pub fn lesson(text: &str) -> Result<Lesson, String> {
    let lesson: Lesson = parse(text)?;
    if lesson.steps.is_empty() { Err(phrase!("link.no_steps").text().into()) } else { Ok(lesson) }
}

/// Reads a challenge.
pub fn sheet(text: &str) -> Result<Sheet, String> {
    parse(text)
}

/// Reads the glossary or the misconceptions.
pub fn definitions(text: &str) -> Result<Definitions, String> {
    let entries: BTreeMap<String, Definition> = parse(text)?;
    Ok(entries.into_iter().map(|(id, Definition { title, html })| (id, (title, html))).collect())
}

/// Wraps a text whose position in its file is unknown.
pub(crate) fn passage(text: String) -> Passage {
    text.into()
}

pub fn parse<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_str(text).map_err(|error| phrase!("link.damaged", why = error.to_string()).to_string())
}
