//! What belongs to the visitor, and so stays the same from one activity to the next.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::features::commands::console::state::InputHistory;
use crate::features::lecture::state::OwnLecture;
use crate::features::lessons::course::Course;
use crate::features::platform::state::Platform;
use crate::features::result_codes::state::Marking;
use crate::features::runs::state::SavedRuns;
use crate::model::screen::{Preferences, TextSize};
use crate::recording::link::locks::Locks;

#[derive(Clone, Default)]
pub struct Visitor {
    pub preferences: Preferences,
    /// Whether the visitor has chosen the paper's words; `None` until they choose. It is saved between visits.
    pub wants_paper_words: Option<bool>,
    /// Whether the visitor has switched them off in a lesson that chose them.
    pub overrules_lessons: bool,
    /// The size of the text while presenting. It is saved between visits.
    pub text_size: TextSize,
    /// Whether the command field runs each line exactly as it is written.
    pub runs_lines_exactly: bool,
    /// The features that an assignment has locked.
    pub locks: Locks,
    pub input_history: InputHistory,
    pub course: Rc<Course>,
    pub platform: Platform,
    pub marking: Marking,
    pub saved_runs: SavedRuns,
    pub lecture: OwnLecture,
    /// The ids of the scenarios that were opened during this visit.
    pub seen_scenarios: BTreeSet<String>,
}
