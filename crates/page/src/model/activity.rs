//! What a visitor can be doing, and the moves from one activity to another.

use crate::examples::Example;
use crate::examples::scenarios::Scenario;

pub use crate::stored::tab::{HistoryEntry, PlaceId};

/// What the visitor is doing. The activity's own state, such as the open lesson, is in its feature's part of the model.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Activity {
    /// The visitor's own run, with or without a script.
    #[default]
    FreePlay,
    Story(Story),
    /// A lesson, a challenge, homework, or the run that shows a puzzle's answer.
    Course,
    Puzzles,
    /// *Be a server*.
    Decide,
    /// Real servers.
    Live,
}

/// A run whose captions the guide shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Story {
    Scenario(&'static Scenario),
    Situation(&'static Example),
    /// The wrong answer to the case of *Be a server* that has this number.
    Mistake(u32),
    /// A student's result code, opened from the list of marks.
    Solution,
    /// A run that the visitor has captioned, found with the search, or opened from a link or a file.
    Demo,
}

impl Activity {
    /// Returns whether the run is the visitor's own, rather than one that the page provides.
    pub fn is_own(self) -> bool {
        matches!(self, Activity::FreePlay | Activity::Story(Story::Demo))
    }

    /// Returns whether the activity is a scenario, a situation, the mistake in a case or a student's solution.
    pub fn is_built_in_story(self) -> bool {
        matches!(
            self,
            Activity::Story(Story::Scenario(_) | Story::Situation(_) | Story::Mistake(_) | Story::Solution)
        )
    }

    pub fn is_mistake(self) -> bool {
        matches!(self, Activity::Story(Story::Mistake(_)))
    }

    pub fn is_solution(self) -> bool {
        matches!(self, Activity::Story(Story::Solution))
    }

    pub fn scenario(self) -> Option<&'static Scenario> {
        if let Activity::Story(Story::Scenario(scenario)) = self { Some(scenario) } else { None }
    }
}

/// A change of what the visitor is doing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Move {
    /// Goes to a new place with a fresh cluster. The caller then loads the activity's run, lesson or puzzle.
    Open(Activity),
    /// Returns to the place from which the activity was opened.
    Leave,
    /// Like `Leave`, for an activity that has failed to open. The browser's Back button doesn't lead there again.
    Abandon,
    /// Returns to the visitor's latest own run, unless an own run is open.
    Home,
    /// Returns to a place that was left.
    Return(PlaceId),
    /// Takes back the opening of a run.
    Undo,
    /// Takes back the latest `Undo`.
    Redo,
    /// Stays at the same place, which is now another activity. For example, a scenario that gets a caption becomes a demo.
    Become(Activity),
}

/// A change that the browser layer makes to the browser's history. An address of `None` keeps the current address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryChange {
    Push(HistoryEntry, Option<String>),
    Replace(HistoryEntry, Option<String>),
    /// Goes one entry further back, because the entry that the visitor has reached shows nothing new.
    SkipBack,
    SkipForward,
}
