//! The part of a bookmark that opens a comparison of two runs again.

use serde::{Deserialize, Serialize};

use crate::raft::Time;
use crate::story::turning::stops::Position;

/// A comparison without its runs, which come from the open run and its branches.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ComparisonBookmark {
    pub other: StoredOtherRun,
    pub stop: StoredStop,
    pub view: StoredView,
    /// The stop at which a "what if" began, and its actions; `None` outside a "what if".
    pub what_if: Option<(StoredStop, Vec<StoredAction>)>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum StoredOtherRun {
    Branch(u32),
    Changed(String),
    Branches(u32, u32),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum StoredStop {
    Beginning,
    Caption(usize),
    Time { at: Time, sentences: [Option<String>; 2] },
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum StoredView {
    Rings,
    Histories,
    Results,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StoredAction {
    pub positions: [Position; 2],
    pub lines: [Vec<String>; 2],
}
