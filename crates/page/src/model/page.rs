//! The state as views and sentences see it. They can read all of it, and change nothing.

use std::borrow::Cow;
use std::ops::Deref;
use std::rc::Rc;

use crate::examples::scenarios::Scenario;
use crate::features::be_a_server::state::Round;
use crate::features::lecture::item::Item;
use crate::features::lecture::state::Lecture;
use crate::features::lessons::state::LessonState;
use crate::features::puzzles::state::Puzzles;
use crate::features::write_the_rule::state::RuleSheet;
use crate::model::activity::{Role, Story};
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::model::services::Services;
use crate::model::surface::Surface;
use crate::model::visit::Visit;
use crate::model::visitor::Visitor;

/// The page in any activity. Code that needs a run takes a [`RunPage`].
#[derive(Clone, Copy)]
pub struct Page<'a> {
    pub visitor: &'a Visitor,
    pub surface: &'a Surface,
    pub services: &'a Services,
    pub visit: &'a Visit,
    pub lecture: &'a Lecture,
    pub screen: &'a Screen,
    pub activity: ActivityRef<'a>,
}

/// A borrowed [`Activity`](super::activity::Activity).
#[derive(Clone, Copy)]
pub enum ActivityRef<'a> {
    Run(&'a Run, &'a Role),
    Loading(&'a Rc<LessonState>),
    Connecting,
    Puzzle(&'a Rc<Puzzles>),
    Practice(&'a Rc<Round>),
    Rule(&'a Rc<RuleSheet>),
}

/// The page while its activity has a run.
#[derive(Clone, Copy)]
pub struct RunPage<'a> {
    pub run: &'a Run,
    pub role: &'a Role,
    page: Page<'a>,
}

impl<'a> RunPage<'a> {
    pub(super) fn new(run: &'a Run, role: &'a Role, page: Page<'a>) -> RunPage<'a> {
        RunPage { run, role, page }
    }
}

impl<'a> Deref for RunPage<'a> {
    type Target = Page<'a>;

    fn deref(&self) -> &Page<'a> {
        &self.page
    }
}

impl<'a> Page<'a> {
    /// Returns the page with its run; `None` if the activity has none.
    #[inline(never)] // Otherwise each caller would grow by all the fields.
    pub fn with_run(&self) -> Option<RunPage<'a>> {
        match self.activity {
            ActivityRef::Run(run, role) => Some(RunPage::new(run, role, *self)),
            ActivityRef::Loading(_)
            | ActivityRef::Connecting
            | ActivityRef::Puzzle(_)
            | ActivityRef::Practice(_)
            | ActivityRef::Rule(_) => None,
        }
    }

    pub fn run(&self) -> Option<&'a Run> {
        if let ActivityRef::Run(run, _) = self.activity { Some(run) } else { None }
    }

    pub fn role(&self) -> Option<&'a Role> {
        if let ActivityRef::Run(_, role) = self.activity { Some(role) } else { None }
    }

    /// Returns the open lesson or challenge, also while it loads.
    pub fn lesson(&self) -> Option<&'a Rc<LessonState>> {
        match self.activity {
            ActivityRef::Run(_, role) => role.lesson(),
            ActivityRef::Loading(lesson) => Some(lesson),
            ActivityRef::Connecting
            | ActivityRef::Puzzle(_)
            | ActivityRef::Practice(_)
            | ActivityRef::Rule(_) => None,
        }
    }

    /// Returns the open log puzzle, also while one of its runs is being watched.
    pub fn puzzles(&self) -> Option<&'a Rc<Puzzles>> {
        if let ActivityRef::Puzzle(open) = self.activity { Some(open) } else { self.lesson()?.puzzle() }
    }

    pub fn practice(&self) -> Option<&'a Rc<Round>> {
        if let ActivityRef::Practice(round) = self.activity { Some(round) } else { None }
    }

    pub fn rule_sheet(&self) -> Option<&'a Rc<RuleSheet>> {
        if let ActivityRef::Rule(sheet) = self.activity { Some(sheet) } else { None }
    }

    /// Returns whether a log puzzle, a case of *Be a server* or a rule to write is in sight.
    pub fn shows_puzzles(&self) -> bool {
        matches!(self.activity, ActivityRef::Puzzle(_) | ActivityRef::Practice(_) | ActivityRef::Rule(_))
    }

    /// Returns whether a clicker's keys count. They also bring a blank screen back outside the presenter view.
    pub(crate) fn takes_clicker_keys(&self) -> bool {
        self.surface.has_clicker() || self.screen.is_blank
    }

    pub fn is_dark(&self) -> bool {
        self.surface.is_dark(self.visitor.preferences.theme)
    }

    /// Returns the name of the open run; `None` if the activity has no run.
    pub fn run_name(&self) -> Option<&'a str> {
        self.run().map(|run| &*run.name)
    }

    /// Returns whether the open run plays.
    pub fn is_playing(&self) -> bool {
        self.run().is_some_and(|run| run.timeline.playback().playing)
    }

    pub fn is_own(&self) -> bool {
        self.role().is_some_and(Role::is_own)
    }

    pub fn is_asking(&self) -> bool {
        self.role().is_some_and(Role::is_asking)
    }

    pub fn is_staged(&self) -> bool {
        self.role().is_some_and(Role::is_staged)
    }

    pub fn is_away(&self) -> bool {
        self.role().is_some_and(Role::is_away)
    }

    /// Returns whether the run is a scenario or a situation as we wrote it. A "what if" is always on another branch.
    pub fn is_prepared(&self) -> bool {
        matches!(self.activity, ActivityRef::Run(run, role) if role.is_built_in_story() && run.branches.open == 0)
    }

    /// Returns whether the run shows what goes wrong without a rule of *Figure 2*, or with the learner's version
    /// of one.
    pub fn is_run_of_figure_2(&self) -> bool {
        matches!(self.role(), Some(Role::Story(Story::Demo)))
            && (self.visit.figure_2_row().is_some() || self.visit.shows_written_rule())
    }

    /// Returns the open scenario, unless the visitor is in a "what if".
    pub fn unmodified_scenario(&self) -> Option<&'static Scenario> {
        self.role()?.scenario().filter(|_| self.is_prepared())
    }

    /// Returns the items of the plan that is being given, or else the visitor's own.
    pub(crate) fn lecture_list(&self) -> Cow<'a, [Item]> {
        self.lecture.list(&self.visitor.lecture)
    }

    /// Returns the current item's position in that list; `None` outside a lecture.
    pub(crate) fn lecture_position(&self) -> Option<usize> {
        self.lecture.position(&self.visitor.lecture)
    }
}
