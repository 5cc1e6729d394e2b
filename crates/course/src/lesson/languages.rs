//! The translations in a course's folder `languages/`: checks them, renders them for the page, and prepares their files
//! for a translator. `docs/languages.md` describes the folder.

mod course;
mod file;
mod marks;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use self::course::{Group, Note};
use self::file::{Entry, TextFile};
use crate::lesson::course::{Course, Files};
use crate::lesson::data::FIGURE_2_FILE;
use crate::lesson::{Fault, json};
use crate::words::language::{Language, english_phrases, note_name, phrase};

/// The folder of the languages, in a course and in its rendered files.
pub const FOLDER: &str = "languages";

/// The name of the file with the phrases of the page.
const PHRASES: &str = "phrases";

/// One language of a course.
pub struct Translation {
    code: String,
    /// The texts that can be shown, by file name and key.
    texts: BTreeMap<(String, String), String>,
    /// The mistakes that a translator made.
    pub faults: Vec<Fault>,
    /// What needs translating. A change to the English adds only to these.
    pub remarks: Vec<Fault>,
    /// The number of texts that can be shown, and the files that don't exist yet.
    pub summary: String,
}

/// Reads every language among a course's files.
pub fn read(course: &Course, files: &Files) -> Vec<Translation> {
    let code_of =
        |path: &'_ String| Some(path.strip_prefix(FOLDER)?.strip_prefix('/')?.split_once('/')?.0.to_owned());
    let codes: BTreeSet<String> = files.keys().filter_map(code_of).collect();
    codes.iter().map(|code| Translation::read(code, course, files)).collect()
}

/// Returns the files that the page loads: the list of languages, and each one's phrases and lessons.
pub fn render(course: &Course, files: &Files) -> Vec<(String, String)> {
    let mut list = format!("en = {}\n", Language::english().render(&phrase!("language.name")));
    let mut rendered = vec![(format!("{FOLDER}/en/{FIGURE_2_FILE}"), json::figure_2(course))];
    for translation in read(course, files).iter().filter(|translation| is_code(&translation.code)) {
        let code = &translation.code;
        list += &format!("{code} = {}\n", translation.find(PHRASES, "language.name").unwrap_or(code));
        let own = translation.render(course).into_iter();
        rendered.extend(own.map(|(name, text)| (format!("{FOLDER}/{code}/{name}"), text)));
    }
    rendered.push((format!("{FOLDER}/index.txt"), list));
    rendered
}

/// Returns a language's files by path, each with a place for every text that needs translating. These are the files that
/// exist, the phrases and the titles, and those of `names`.
///
/// # Errors
/// If the code or a name is unknown, or a file has a line that can't be read.
pub fn prepare(course: &Course, files: &Files, code: &str, names: &[String]) -> Result<Files, String> {
    if !is_code(code) {
        return Err(code_error(code));
    }
    let sources = sources(course);
    if let Some(name) = names.iter().find(|name| !sources.contains_key(*name)) {
        let known: Vec<&str> = sources.keys().map(String::as_str).collect();
        return Err(format!("there is nothing called {name}: expected one of {}", known.join(", ")));
    }
    let mut prepared = Files::new();
    for (name, groups) in &sources {
        let path = path_of(code, name);
        if files.contains_key(&path) || names.contains(name) || [PHRASES, course::TITLES].contains(&&**name) {
            let (file, faults) = TextFile::read(&path, files.get(&path).map_or("", String::as_str));
            faults.first().map_or(Ok(()), |fault| Err(fault.to_string()))?;
            prepared.insert(path, file.updated(groups.iter().flat_map(|group| &group.texts)));
        }
    }
    Ok(prepared)
}

/// Returns whether a name is a language tag that browsers use, such as `es` or `pt-BR`, other than English.
fn is_code(code: &str) -> bool {
    let (primary, rest) = code.split_once('-').unwrap_or((code, ""));
    let is_primary = (2..=3).contains(&primary.len()) && primary.chars().all(|c| c.is_ascii_lowercase());
    is_primary && primary != "en" && rest.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
}

fn code_error(code: &str) -> String {
    format!("{code:?} is no language to translate into: expected a code such as de or pt-BR")
}

fn path_of(code: &str, name: &str) -> String {
    format!("{FOLDER}/{code}/{name}.txt")
}

/// Returns the English that each file of a language translates, by the file's name.
fn sources(course: &Course) -> BTreeMap<String, Vec<Group>> {
    let mut sources = course::english(course);
    let alone = |(key, english): (String, String)| Group { name: key.clone(), texts: vec![(key, english)] };
    sources.insert(PHRASES.into(), english_phrases().into_iter().map(alone).collect());
    sources
}

impl Translation {
    fn read(code: &str, course: &Course, files: &Files) -> Translation {
        let (texts, faults, remarks, summary) = Default::default();
        let mut translation = Translation { code: code.into(), texts, faults, remarks, summary };
        let sources = sources(course);
        let at_top = |path: &str, message: String| Fault { file: path.into(), line: 1, message };
        for (path, text) in files {
            let Some(name) = path.strip_prefix(&format!("{FOLDER}/{code}/")) else { continue };
            match name.strip_suffix(".txt").and_then(|name| sources.get_key_value(name)) {
                _ if !is_code(code) => translation.faults.push(at_top(path, code_error(code))),
                Some((name, groups)) => translation.read_file(name, path, text, groups),
                None => translation.remarks.push(at_top(path, "the course has nothing of this name".into())),
            }
        }
        let all: usize = sources.values().flatten().map(|group| group.texts.len()).sum();
        let absent = sources.keys().filter(|name| !files.contains_key(&path_of(code, name)));
        let absent: Vec<&str> = absent.map(String::as_str).collect();
        translation.summary = format!("{code}: {} of {all} texts are translated", translation.texts.len());
        if !absent.is_empty() {
            translation.summary += &format!("; not begun: {}", absent.join(", "));
        }
        translation
    }

    /// Takes the groups of a file that are whole and up to date, and reports the others.
    fn read_file(&mut self, name: &str, path: &str, text: &str, groups: &[Group]) {
        let (mut file, faults) = TextFile::read(path, text);
        self.faults.extend(faults);
        let mut missing = Vec::new();
        for group in groups {
            let entries: Vec<Option<Entry>> =
                group.texts.iter().map(|(key, _)| file.entries.remove(key)).collect();
            let entries: Vec<Option<&Entry>> =
                entries.iter().map(|it| it.as_ref().filter(|it| !it.is_blank())).collect();
            if entries.contains(&None) {
                missing.push(group.name.as_str());
            }
            let pairs = group.texts.iter().zip(entries).filter_map(|(text, entry)| Some((text, entry?)));
            let usable: Vec<_> =
                pairs.filter(|((key, english), entry)| self.accept(name, key, english, entry)).collect();
            if usable.len() == group.texts.len() {
                let keyed = |((key, _), entry): (&(String, String), &Entry)| {
                    ((name.into(), key.clone()), entry.text.text.clone())
                };
                self.texts.extend(usable.into_iter().map(keyed));
            }
        }
        let unknown =
            file.entries.iter().map(|(key, entry)| entry.text.fault(format!("English has no {key}")));
        self.remarks.extend(unknown);
        if !missing.is_empty() {
            let message = format!("not translated: {}", missing.join(", "));
            self.remarks.push(Fault { file: path.into(), line: 1, message });
        }
    }

    /// Returns whether an entry can be shown, and reports why if not.
    fn accept(&mut self, name: &str, key: &str, english: &str, entry: &Entry) -> bool {
        if entry.english.as_ref().is_some_and(|recorded| recorded != english) {
            self.remarks.push(entry.text.fault(format!("the English of {key} is now: {english}")));
            return false;
        }
        let checked = match name {
            PHRASES => Language::translation(&format!("{key} = {}", entry.text.text))
                .map(drop)
                .map_err(|error| error.message),
            _ => course::check_text(key, english, &entry.text.text),
        };
        // Without a record of its English, an entry may have been right when it was written.
        let reports = if entry.english.is_some() { &mut self.faults } else { &mut self.remarks };
        checked.map_err(|message| reports.push(entry.text.fault(message))).is_ok()
    }

    fn find(&self, name: &str, key: &str) -> Option<&str> {
        self.texts.get(&(name.into(), key.into())).map(String::as_str)
    }

    /// Returns the phrases, and the course's data with this language's words in it.
    fn render(&self, english: &Course) -> Vec<(String, String)> {
        let own = self.texts.iter().filter(|((name, _), _)| name == PHRASES);
        let mut phrases: String = own.map(|((_, key), text)| format!("{key} = {text}\n")).collect();
        let language = Language::translation(&phrases).unwrap_or_else(|_| Language::english().clone());
        let (course, notes) = course::translate(english, &|name, key| self.find(name, key));
        // The page finds a note by its English, because scripts exist only once. A brace would begin a slot.
        let notes = notes.iter().filter(|note| !note.text.contains('{'));
        let notes: BTreeMap<String, &String> =
            notes.map(|Note { english, text }| (note_name(english), text)).collect();
        phrases.extend(notes.iter().map(|(name, text)| format!("{name} = {text}\n")));
        let is_translated = |name: &str| self.texts.keys().any(|(own, _)| own == name);
        let pairs = json::files(&course).into_iter().zip(json::files(english));
        let notice = language.render(&phrase!("language.untranslated"));
        let marker = marks::Marker { language: &language, notice: &notice, is_translated: &is_translated };
        let files =
            pairs.map(|((name, own), (_, english))| (name.clone(), marker.mark(&name, &own, &english)));
        let figure_2 = marker.mark(FIGURE_2_FILE, &json::figure_2(&course), &json::figure_2(english));
        files.chain([(format!("{PHRASES}.txt"), phrases), (FIGURE_2_FILE.into(), figure_2)]).collect()
    }
}
