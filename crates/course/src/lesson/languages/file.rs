//! Reads and updates one file of a translation: lines of `key = text`, each below a record of its English.

use std::collections::BTreeMap;
use std::mem::take;

use crate::lesson::{Fault, Passage};

/// Begins the line that records the English from which the next text was made.
const RECORD: &str = "#:";

/// A parsed file.
#[derive(Default)]
pub(super) struct TextFile {
    /// The comments at the top, up to the first empty line.
    header: String,
    pub entries: BTreeMap<String, Entry>,
    /// The comments below the last entry.
    footer: String,
}

/// One translated text.
#[derive(PartialEq)]
pub(super) struct Entry {
    comments: String,
    /// The English that it was made from, or `None` if the file doesn't say.
    pub english: Option<String>,
    pub text: Passage,
}

impl Entry {
    /// Returns whether it still waits for its translation. Without a record, an empty text is meant as such.
    pub fn is_blank(&self) -> bool {
        self.english.is_some() && self.text.text.is_empty()
    }
}

impl TextFile {
    /// Parses a file. It continues after an error, to report all errors at once.
    pub fn read(path: &str, text: &str) -> (TextFile, Vec<Fault>) {
        let (mut file, mut faults) = (TextFile::default(), Vec::new());
        let (mut comments, mut english) = (String::new(), None);
        for (line, number) in text.trim_start_matches('\u{feff}').lines().map(str::trim).zip(1..) {
            let passage = |text: &str| Passage { file: path.into(), line: number, text: text.trim().into() };
            if let Some(recorded) = line.strip_prefix(RECORD) {
                english = Some(recorded.trim().to_owned());
            } else if line.starts_with('#') {
                comments += &format!("{line}\n");
            } else if let Some((key, text)) = line.split_once(" =") {
                let entry =
                    Entry { comments: take(&mut comments), english: english.take(), text: passage(text) };
                if file.entries.insert(key.trim().into(), entry).is_some() {
                    faults.push(passage(line).fault(format!("{} is defined twice", key.trim())));
                }
            } else if !line.is_empty() {
                faults.push(passage(line).fault("expected: key = text"));
            } else if file.entries.is_empty() && file.header.is_empty() {
                file.header = take(&mut comments);
            }
        }
        file.footer = comments;
        (file, faults)
    }

    /// Writes the file with an entry for each key and English text. A translation that is stale or no longer used becomes
    /// a comment, and one without a record is taken as up to date.
    pub fn updated<'a>(mut self, texts: impl Iterator<Item = &'a (String, String)>) -> String {
        let mut paragraphs = vec![self.header];
        for (key, english) in texts {
            let (comments, text) = match self.entries.remove(key) {
                None => Default::default(),
                Some(entry) if entry.english.as_ref().is_none_or(|old| old == english) => {
                    (entry.comments, entry.text.text)
                }
                Some(entry) => (retire(key, &entry), String::new()),
            };
            paragraphs
                .push(format!("{comments}{RECORD} {english}\n{}\n", format!("{key} = {text}").trim_end()));
        }
        paragraphs.extend(self.entries.iter().map(|(key, entry)| retire(key, entry)).chain([self.footer]));
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        paragraphs.join("\n")
    }
}

/// Turns an entry into comments.
fn retire(key: &str, entry: &Entry) -> String {
    let Entry { comments, english, text } = entry;
    let english = english.as_ref().map(|english| format!("# was: {english}\n")).unwrap_or_default();
    if entry.is_blank() { comments.clone() } else { format!("{comments}{english}# {key} = {}\n", text.text) }
}
