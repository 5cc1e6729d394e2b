//! The preview of draft lessons.

use std::collections::BTreeMap;

/// A folder of draft lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonPreview {
    /// The folder's name.
    pub name: String,
    /// The file, line and message of each fault.
    pub faults: Vec<(String, u64, String)>,
    /// Why it cannot be read at all.
    pub error: Option<String>,
    /// The files that `lesson build` would write, by name.
    pub files: BTreeMap<String, String>,
    /// The source files, by path.
    pub texts: BTreeMap<String, String>,
    /// The fragment that holds a lesson that was handed out, without its speaker's notes; `None` for an author's folder.
    pub received_link: Option<String>,
    /// That fragment with the notes, which a reload opens.
    pub whole_link: String,
}

impl LessonPreview {
    /// Returns a rendered file by its name without the extension.
    pub fn file(&self, name: &str) -> Option<&String> {
        self.files.get(&format!("{name}.json"))
    }
}
