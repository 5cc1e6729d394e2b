//! What a tab stores over a reload, and in the entries of the browser's history.

use serde::{Deserialize, Serialize};

use super::TextHash;
use super::bookmark::Bookmark;
use super::exercises::StepBookmark;
use crate::story::turning::stops::Position;

/// The version of a [`StoredVisit`]. Version 1 had no number, and is a [`FirstBookmark`].
pub const VERSION: u32 = 4;
/// The last version whose waiting commands have the old meanings.
pub(crate) const VERSION_WITH_OLD_MEANINGS: u32 = 3;
/// The version in which each place had a copy of its saved run.
pub(crate) const VERSION_WITH_COPIES: u32 = 2;

#[derive(Serialize, Deserialize)]
pub struct StoredVisit {
    pub version: u32,
    pub locks: String,
    /// The name of the language that was shown; `None` from an earlier release.
    pub language: Option<String>,
    /// The places, oldest first. The last one was open, unless it was too large to store.
    pub places: Vec<Bookmark>,
    /// The runs that the storage has refused, each with its name.
    #[serde(default)]
    pub unsaved: Vec<(String, StoredUnsavedRun)>,
    /// The student whose work the places show.
    #[serde(default)]
    pub student: u32,
    /// The attempts at tasks: the student, whether the lesson isn't ours, the task's address, and the saved run.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub attempts: Vec<(u32, bool, String, String)>,
    /// The list of marks as JSON, which is a [`StoredMarks`](super::marks::StoredMarks); empty if there is none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub marks: String,
}

#[derive(Serialize, Deserialize)]
pub struct StoredUnsavedRun {
    pub text: String,
    pub replaces: Option<TextHash>,
}

/// Version 1 of what a tab stores.
#[derive(Deserialize)]
pub struct FirstBookmark {
    pub is_presenting: bool,
    /// The open situation's title. A situation has no address and isn't saved, so nothing else would bring it back.
    pub situation: Option<String>,
    /// The number of the run's statements, by which another run is noticed.
    pub statements: usize,
    pub position: Position,
    pub is_playing: bool,
    /// Whether the visitor had acted while the captions were shown.
    pub has_left_script: bool,
    /// The sentence about the event at this stop; `None` if the headline is shown.
    pub sentence: Option<String>,
    /// The stop within a lesson's step; `None` outside lessons and challenges.
    pub step: Option<StepBookmark>,
}

/// Identifies a place: one activity from the moment when it was opened. Opening a scenario twice makes two places.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PlaceId(pub u64);

/// What the page stores in an entry of the browser's history.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HistoryEntry {
    pub place: PlaceId,
    /// Whether the entry was added for a *cover*: a dialog, or a tool that takes the picture's room on a small screen.
    /// The place's ordinary entry comes before it.
    pub is_cover: bool,
    /// Whether that cover is a dialog over a tool, whose entry comes right before it.
    #[serde(default)]
    is_second_cover: bool,
    /// A number that grows along the history, and so tells Back from Forward. It is 0 in entries of earlier releases.
    #[serde(default)]
    pub position: u32,
}

impl HistoryEntry {
    /// Creates the entry of a place with none, one or two covers.
    pub fn new(place: PlaceId, covers: usize) -> HistoryEntry {
        HistoryEntry { place, is_cover: covers > 0, is_second_cover: covers > 1, position: 0 }
    }

    pub fn covers(self) -> usize {
        usize::from(self.is_cover) + usize::from(self.is_second_cover)
    }
}
