//! What a visitor can be doing, and the moves from one activity to another.

use crate::examples::Example;
use crate::examples::scenarios::Scenario;
use crate::features::be_a_server::state::Round;
use crate::features::lessons::state::LessonState;
use crate::features::puzzles::state::Puzzles;
use crate::features::write_the_rule::state::RuleSheet;
use crate::model::context::Context;
use crate::model::page::ActivityRef;
use crate::model::run::Run;
use std::rc::Rc;

pub use crate::stored::tab::{HistoryEntry, PlaceId};

/// What the visitor is doing, with all the data that this needs. Only one of the variants has a run.
#[derive(Clone)]
pub enum Activity {
    Run(Box<Run>, Role),
    /// A lesson or a challenge whose file hasn't arrived, or can't be played.
    Loading(Rc<LessonState>),
    /// Real servers whose recording hasn't arrived, or is still being replayed.
    Connecting,
    Puzzle(Rc<Puzzles>),
    /// *Be a server*.
    Practice(Rc<Round>),
    /// *Write the rule*.
    Rule(Rc<RuleSheet>),
}

/// What a run is for.
#[derive(Clone, Debug)]
pub enum Role {
    /// The visitor's own run, with or without a script.
    FreePlay,
    Story(Story),
    /// A lesson, a challenge, homework, or the run that shows a puzzle's answer.
    Lesson(Rc<LessonState>),
    /// What real servers do.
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
    /// Creates an activity with a new run of the usual five servers.
    pub fn fresh(role: Role) -> Activity {
        Activity::Run(Box::new(Run::fresh()), role)
    }

    pub fn borrow(&self) -> ActivityRef<'_> {
        match self {
            Activity::Run(run, role) => ActivityRef::Run(run, role),
            Activity::Loading(lesson) => ActivityRef::Loading(lesson),
            Activity::Connecting => ActivityRef::Connecting,
            Activity::Puzzle(puzzles) => ActivityRef::Puzzle(puzzles),
            Activity::Practice(round) => ActivityRef::Practice(round),
            Activity::Rule(sheet) => ActivityRef::Rule(sheet),
        }
    }

    pub fn run(&self) -> Option<&Run> {
        if let Activity::Run(run, _) = self { Some(run) } else { None }
    }

    pub(crate) fn run_mut(&mut self) -> Option<&mut Run> {
        if let Activity::Run(run, _) = self { Some(run) } else { None }
    }

    pub(crate) fn lesson_mut(&mut self) -> Option<&mut LessonState> {
        match self {
            Activity::Run(_, Role::Lesson(lesson)) | Activity::Loading(lesson) => Some(Rc::make_mut(lesson)),
            Activity::Run(_, Role::FreePlay | Role::Story(_) | Role::Live)
            | Activity::Connecting
            | Activity::Puzzle(_)
            | Activity::Practice(_)
            | Activity::Rule(_) => None,
        }
    }

    pub fn is_own(&self) -> bool {
        matches!(self, Activity::Run(_, role) if role.is_own())
    }

    pub(crate) fn is_connecting(&self) -> bool {
        matches!(self, Activity::Connecting)
    }

    /// Gives a lesson that is loading a run. Returns `false`, and does nothing, for any other activity.
    pub(crate) fn begin_lesson(&mut self, cx: &Context) -> bool {
        let Activity::Loading(lesson) = self else { return false };
        let mut run = Box::new(Run::fresh());
        run.fit(cx.visitor, cx.surface, cx.services);
        *self = Activity::Run(run, Role::Lesson(lesson.clone()));
        true
    }
}

impl Role {
    pub fn lesson(&self) -> Option<&Rc<LessonState>> {
        if let Role::Lesson(lesson) = self { Some(lesson) } else { None }
    }

    /// Returns whether the run belongs to a lesson's step or a challenge, and the learner hasn't taken it over.
    pub fn is_staged(&self) -> bool {
        self.lesson().is_some_and(|lesson| lesson.is_staged())
    }

    /// Returns whether the learner has taken over the run of a lesson's step.
    pub fn is_away(&self) -> bool {
        self.lesson().is_some_and(|lesson| lesson.at().away)
    }

    /// Returns whether a lesson's question is open, whose answer the page must not give away.
    pub fn is_asking(&self) -> bool {
        self.lesson().is_some_and(|lesson| lesson.is_asking())
    }

    /// Goes on with a story's run as free play, which shows no captions.
    pub(crate) fn end_story(&mut self) {
        if matches!(self, Role::Story(_)) {
            *self = Role::FreePlay;
        }
    }

    /// Returns whether the run is the visitor's own, rather than one that the page provides.
    pub fn is_own(&self) -> bool {
        matches!(self, Role::FreePlay | Role::Story(Story::Demo))
    }

    /// Returns whether the run is a scenario, a situation, the mistake in a case or a student's solution.
    pub fn is_built_in_story(&self) -> bool {
        matches!(
            self,
            Role::Story(Story::Scenario(_) | Story::Situation(_) | Story::Mistake(_) | Story::Solution)
        )
    }

    pub fn is_mistake(&self) -> bool {
        matches!(self, Role::Story(Story::Mistake(_)))
    }

    pub(crate) fn is_solution(&self) -> bool {
        matches!(self, Role::Story(Story::Solution))
    }

    pub fn scenario(&self) -> Option<&'static Scenario> {
        if let Role::Story(Story::Scenario(scenario)) = self { Some(scenario) } else { None }
    }
}

/// A move to a place that the visitor knows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Move {
    ///  Returns to the place from which the activity was opened.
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
