//! The list of marks as a tab stores it. It belongs to no place, so it outlasts any link that the tab opens.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::lesson::pasted::Source;

/// What the teacher has given and chosen. The marks are made from that again.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct StoredMarks {
    pub is_open: bool,
    pub text: Rc<str>,
    pub files: Vec<Rc<Source>>,
    pub homework: String,
    pub columns: Vec<String>,
    pub joined: Vec<String>,
    pub aliases: Vec<(String, String)>,
}
