//! Changes a folder of rendered lessons, so that the page can hand out a course whose source files it doesn't have.
//!
//! Such a folder has the files that [`data`](super::data) lists, and each translation has the same files in
//! `languages/CODE/`, beside its `phrases.txt`.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

use super::course::Files;
use super::data::{ALL_CHALLENGES, FIGURE_2_FILE, Lesson, Part, Sheet};
use super::hand_out::Included;
use super::json::cues;
use super::languages::FOLDER;
use crate::slices::pause;
use crate::words::language::note_name;

const INDEX: &str = "index.json";
const PHRASES: &str = "phrases.txt";
const DEFINITIONS: [&str; 2] = ["glossary.json", "misconceptions.json"];

/// A rendered file that isn't what its name says.
#[derive(Debug, PartialEq, Eq)]
pub struct Damaged {
    pub path: String,
}

/// Returns whether [`add`] and [`withhold`] need the file at this path of the folder.
pub fn is_data(path: &str) -> bool {
    path.ends_with(".json") || path.starts_with(FOLDER)
}

/// Adds the lessons, challenges, words and languages of `own` to a course. They replace those of the same name. A language
/// shows in English what it lacks.
///
/// # Errors
/// If a file is damaged.
pub fn add(course: &mut Files, own: &Files) -> Result<(), Damaged> {
    let base = course.clone();
    for code in list_languages(own).difference(&list_languages(&base)) {
        add_language(course, own, code);
    }
    let translations = list_languages(course).into_iter().map(|code| format!("{FOLDER}/{code}/"));
    for folder in translations.chain([String::new()]) {
        for name in own.keys().filter(|path| !path.contains('/')) {
            let path = format!("{folder}{name}");
            let added = own.get(&path).unwrap_or(&own[name]);
            let merged = match (course.get(&path), base.get(name)) {
                (Some(old), Some(english)) if DEFINITIONS.contains(&name.as_str()) => {
                    // An entry that the teacher hasn't changed keeps the course's translation.
                    let english: Value = parse(name, english)?;
                    let own_english: Value = parse(name, &own[name])?;
                    let mut entries: Map<String, Value> = parse(&path, added)?;
                    entries.retain(|id, _| !base.contains_key(&path) || english[id] != own_english[id]);
                    let mut all: Map<String, Value> = parse(&path, old)?;
                    all.extend(entries);
                    Value::Object(all).to_string()
                }
                (Some(old), _) if name == INDEX => merge_contents(parse(&path, old)?, parse(&path, added)?),
                (Some(old), _) if is_list_of_editions(name) => {
                    // The course's editions stay, so that their result codes can still be checked.
                    let editions: [Vec<Value>; 2] = [parse(&path, added)?, parse(&path, old)?];
                    Value::Array(editions.concat()).to_string()
                }
                _ => added.clone(),
            };
            course.insert(path, merged);
        }
        let path = format!("{folder}{PHRASES}");
        if let Some(added) = own.get(&path) {
            let old = course.entry(path).or_default();
            *old = merge_phrases(old, added);
        }
    }
    Ok(())
}

/// Returns the codes of a folder's translations.
fn list_languages(files: &Files) -> BTreeSet<String> {
    let find_code =
        |path: &String| Some(path.strip_prefix(FOLDER)?.strip_suffix(PHRASES)?.trim_matches('/').to_owned());
    files.keys().filter_map(find_code).collect()
}

/// Begins a translation that only `own` has, as a copy of the course's English files.
fn add_language(course: &mut Files, own: &Files, code: &str) {
    let folder = format!("{FOLDER}/{code}/");
    for (path, text) in course.clone() {
        if !path.contains('/') {
            course.insert(format!("{folder}{path}"), text);
        } else if path == format!("{FOLDER}/en/{FIGURE_2_FILE}") {
            course.insert(format!("{folder}{FIGURE_2_FILE}"), text);
        }
    }
    course.insert(format!("{folder}{PHRASES}"), String::new());
    let list = format!("{FOLDER}/index.txt");
    let lines = own.get(&list).into_iter().flat_map(|text| text.split_inclusive('\n'));
    course.entry(list).or_default().extend(lines.filter(|line| read_key(line) == code));
}

/// Returns a table of contents with the entries of both. New lessons come last, and challenges are sorted by level.
fn merge_contents(mut all: Map<String, Value>, added: Value) -> String {
    for (list, entries) in &mut all {
        let Some(entries) = entries.as_array_mut() else { continue };
        for entry in added[list].as_array().into_iter().flatten() {
            match entries.iter_mut().find(|old| old["id"] == entry["id"]) {
                Some(old) => *old = entry.clone(),
                None => entries.push(entry.clone()),
            }
        }
        entries.sort_by_key(|entry| entry["level"].as_u64());
    }
    // The mark of a site with its own course has to stay at the start.
    let is_own = all.remove("own").is_some();
    let text = Value::Object(all).to_string();
    if is_own { text.replacen('{', super::data::OWN_COURSE_START, 1) } else { text }
}

fn merge_phrases(old: &str, added: &str) -> String {
    let keys: BTreeSet<&str> = added.lines().map(read_key).collect();
    let kept = old.split_inclusive('\n').filter(|line| !keys.contains(read_key(line)));
    kept.chain([added]).collect()
}

fn read_key(line: &str) -> &str {
    line.split_once(" = ").map_or(line, |(key, _)| key)
}

fn is_list_of_editions(name: &str) -> bool {
    name.strip_suffix(".json") == Some(ALL_CHALLENGES)
}

/// Removes what isn't `included` from every language. The files become those of a course that has
/// [withheld](super::course::Course::withhold) the same. Each file is one [slice](crate::slices).
///
/// # Errors
/// If a file is damaged.
pub async fn withhold(course: &mut Files, included: Included) -> Result<(), Damaged> {
    let mut captions = Captions::default();
    for (path, text) in course.iter_mut().filter(|(path, _)| path.ends_with(".json")) {
        pause().await;
        let name = path.rsplit('/').next().unwrap_or_default();
        let file: Value = parse(path, text)?;
        let kept = if is_list_of_editions(name) {
            let mut editions: Vec<Sheet> = parse(path, text)?;
            editions.iter_mut().for_each(|sheet| withhold_from_challenge(sheet, included, &mut captions));
            json!(editions)
        } else if file["steps"].is_array() {
            let mut lesson: Lesson = parse(path, text)?;
            withhold_from_lesson(&mut lesson, included, &mut captions);
            json!(lesson)
        } else if file["do"]["goals"].is_array() {
            let mut sheet: Sheet = parse(path, text)?;
            withhold_from_challenge(&mut sheet, included, &mut captions);
            json!(sheet)
        } else {
            continue;
        };
        *text = kept.to_string();
    }
    for (_, phrases) in course.iter_mut().filter(|(path, _)| path.ends_with(PHRASES)) {
        pause().await;
        *phrases =
            phrases.split_inclusive('\n').filter(|line| !captions.is_withheld(read_key(line))).collect();
    }
    Ok(())
}

/// The keys of the scripts' captions, whose translations are among a language's phrases.
#[derive(Default)]
struct Captions {
    before: BTreeSet<String>,
    after: BTreeSet<String>,
}

impl Captions {
    fn list_keys(script: &str) -> Vec<String> {
        cues(&script.to_owned().into()).iter().map(|caption| note_name(caption)).collect()
    }

    fn keep(&mut self, script: &str) {
        self.after.extend(Captions::list_keys(script));
    }

    fn is_withheld(&self, key: &str) -> bool {
        self.before.contains(key) && !self.after.contains(key)
    }
}

fn withhold_from_challenge(sheet: &mut Sheet, included: Included, captions: &mut Captions) {
    let Sheet { challenge, task, .. } = sheet;
    captions.before.extend(Captions::list_keys(&task.solution));
    included.withhold_help(&mut task.hints, &mut task.solution, &mut task.outline);
    captions.keep(&task.solution);
    captions.keep(&challenge.start.text);
}

fn withhold_from_lesson(lesson: &mut Lesson, included: Included, captions: &mut Captions) {
    for step in &mut lesson.steps {
        included.withhold_notes(&mut step.notes);
        captions.keep(&step.show);
        match &step.part {
            Part::Ask(ask) => captions.keep(&ask.reveal),
            Part::Do(task) => captions.keep(&task.solution),
            Part::Read | Part::Challenge(_) => {}
        }
    }
}

fn parse<T: DeserializeOwned>(path: &str, text: &str) -> Result<T, Damaged> {
    serde_json::from_str(text).map_err(|_| Damaged { path: path.into() })
}
