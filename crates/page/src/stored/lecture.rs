//! The JSON of a lecture, which `docs/formats.md` describes. An item is stored as a line: a run's name, or a tab
//! character and [`ItemFields`].

use serde::{Deserialize, Serialize};

use crate::raft::Time;

/// A lecture in a link or a file.
#[derive(Serialize, Deserialize)]
pub struct StoredLecture {
    /// The line of each item.
    pub items: Vec<String>,
    /// The name and text of each run.
    pub runs: Vec<[String; 2]>,
    pub paper_words: Option<bool>,
}

/// An item as JSON. It has either `run` or `address`.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ItemFields {
    #[serde(skip_serializing_if = "String::is_empty")]
    pub run: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub address: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub change: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub note: String,
}

/// The current item, in a bookmark.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StoredCursor {
    pub plan: Option<u8>,
    /// The item's line.
    pub item: String,
    pub recorded_until: Option<Time>,
}
