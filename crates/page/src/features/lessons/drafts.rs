//! The preview of draft lessons.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::features::lessons::data;
use crate::features::lessons::link::Link;
use crate::lesson::course::Files;
use crate::lesson::hand_out::{self, Included};
use crate::lesson::parcel;
use crate::words::language::phrase;

/// A folder of draft lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonPreview {
    /// The folder's name.
    pub(super) name: String,
    /// The file, line and message of each fault.
    pub(super) faults: Vec<(String, u64, String)>,
    /// Why it cannot be read at all.
    pub(super) error: Option<String>,
    /// The files that `lesson build` would write, by name.
    pub(super) files: BTreeMap<String, String>,
    /// The source files, by path.
    pub(super) texts: BTreeMap<String, String>,
    /// The fragment that holds a lesson that was handed out, without its speaker's notes; `None` for an author's folder.
    pub(super) received_link: Option<String>,
    /// That fragment with the notes, which a reload opens.
    pub(super) whole_link: String,
    /// Whether the texts were opened from a folder or a Markdown file, and so most likely by their author.
    pub(super) is_from_author: bool,
}

/// What the worker has made of the drafts.
pub(crate) enum Verdict {
    /// They can't be opened, for this reason.
    Refused(String),
    /// The worker has failed.
    Unchecked,
    /// Their files are ready. The first time, this has the link to their lesson or challenge if there is only one.
    Rendered(Option<Link>),
}

impl LessonPreview {
    /// Returns a rendered file by its name without the extension.
    pub fn file(&self, name: &str) -> Option<&String> {
        self.files.get(&format!("{name}.json"))
    }

    /// Creates the preview of a lesson that was handed out.
    ///
    /// # Errors
    /// If it is too large.
    pub(crate) fn of_received(texts: Files, is_from_author: bool) -> Result<LessonPreview, &'static str> {
        let whole_link = parcel::encode(&texts)?;
        // A teacher may give students the address that the browser shows.
        let without_notes = hand_out::prepare(&texts, Included { notes: false, ..Included::ALL });
        let received_link = Some(parcel::encode(&without_notes)?);
        Ok(LessonPreview { texts, received_link, whole_link, is_from_author, ..LessonPreview::default() })
    }

    pub(crate) fn has_received(&self, texts: &Files) -> bool {
        self.received_link.is_some() && self.texts == *texts
    }

    /// Takes the browser's report about an author's folder. Returns the request for the worker; `None` if it has no files.
    pub(crate) fn read_folder(&mut self, report: &str) -> Option<String> {
        let value: Value = serde_json::from_str(report).unwrap_or_default();
        self.name = value["name"].as_str().unwrap_or("lessons").to_string();
        self.received_link = None;
        self.is_from_author = true;
        self.error = match value["damaged"].as_str().zip(value["line"].as_u64()) {
            Some((path, line)) => Some(phrase!("open.not_utf8", name = path, n = line).to_string()),
            None => value["error"].as_str().map(String::from),
        };
        self.texts = parcel::place_challenges(Files::deserialize(&value["texts"]).ok()?);
        Some(json!([self.texts, value["lent"]]).to_string())
    }

    /// Takes the worker's report, which is `None` if the worker has failed.
    pub(crate) fn read_verdict(&mut self, report: Option<&str>) -> Verdict {
        let value: Value = report.and_then(|report| serde_json::from_str(report).ok()).unwrap_or_default();
        if let Some(why) = value["refusal"].as_str() {
            return Verdict::Refused(phrase!("open.lesson", why = why.to_string()).to_string());
        }
        if !value.is_object() {
            self.error = Some("the lesson checker could not be loaded".into());
            return Verdict::Unchecked;
        }
        let is_first = self.files.is_empty();
        let text = |value: &Value| value.as_str().unwrap_or_default().to_string();
        let fault = |fault: &Value| (text(&fault[0]), fault[1].as_u64().unwrap_or(1), text(&fault[2]));
        self.faults = value["faults"].as_array().into_iter().flatten().map(fault).collect();
        self.files = value["files"]
            .as_object()
            .into_iter()
            .flatten()
            .map(|(name, file)| (name.clone(), text(file)))
            .collect();
        if self.received_link.is_some() {
            // It was checked without our lists, which it falls back on.
            let lacking = ["glossary", "misconceptions"]
                .into_iter()
                .filter(|list| !self.texts.contains_key(&format!("{list}.md")));
            lacking.for_each(|list| drop(self.files.remove(&format!("{list}.json"))));
        }
        Verdict::Rendered(self.find_only_item().filter(|_| is_first))
    }

    /// Returns the link to the only lesson, or without any lesson to the only challenge.
    fn find_only_item(&self) -> Option<Link> {
        let index = data::index(self.file("index")?).ok()?;
        match (&index.lessons[..], &index.challenges[..]) {
            ([lesson], _) => Some(Link::lesson(&lesson.id, None)),
            ([], [challenge]) => Some(Link::challenge(&challenge.id)),
            _ => None,
        }
    }

    /// Returns the rendered files, or says why they aren't ready for a class.
    pub(crate) fn files_to_hand_out(&self) -> Result<&Files, String> {
        if let Some((file, line, _)) = self.faults.first().filter(|_| self.is_from_author) {
            return Err(phrase!("handout.faults", name = file.as_str(), n = *line).to_string());
        }
        match &self.error {
            Some(why) => Err(phrase!("course.unreadable", why = why.as_str()).to_string()),
            None if self.files.is_empty() => Err(phrase!("handout.unchecked").to_string()),
            None => Ok(&self.files),
        }
    }

    /// Returns the link that holds a lesson or a challenge, or why there is none, and what `included` could add to it.
    /// Returns `None` if the lesson is ours.
    pub(crate) fn link_to_share(
        &self,
        link: &Link,
        included: Included,
    ) -> Option<(Result<String, &'static str>, Included)> {
        let path = link
            .to_challenge()
            .map_or(format!("{}/lesson.md", link.file), |id| format!("challenges/{id}.md"));
        self.texts.get(&path)?;
        let texts = parcel::select(&self.texts, &path);
        // The notes may link to a challenge that the lesson itself doesn't need.
        let prepared = parcel::select(&hand_out::prepare(&texts, included), &path);
        Some((
            parcel::encode(&prepared).map(|fragment| link.append_to(&fragment)),
            Included::found_in(&texts),
        ))
    }

    pub fn is_from_author(&self) -> bool {
        self.is_from_author
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn faults(&self) -> &[(String, u64, String)] {
        &self.faults
    }

    pub fn error(&self) -> Option<&String> {
        self.error.as_ref()
    }

    pub fn files(&self) -> &BTreeMap<String, String> {
        &self.files
    }

    pub fn received_link(&self) -> Option<&String> {
        self.received_link.as_ref()
    }

    pub fn whole_link(&self) -> &str {
        &self.whole_link
    }
}
