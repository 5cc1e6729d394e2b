//! What a handler gets besides its own activity.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::lecture::item::{Item, LectureEdit};
use crate::features::lecture::state::Lecture;
use crate::features::lessons::course::{Achievement, AttemptKey};
use crate::features::runs::pending;
use crate::features::runs::state::{ClosedRun, name_new_run};
use crate::model::action::Action;
use crate::model::activity::{Activity, Move, PlaceId, Role};
use crate::model::msg::Effect;
use crate::model::page::{ActivityRef, Page, RunPage};
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::model::services::Services;
use crate::model::surface::Surface;
use crate::model::visit::Visit;
use crate::model::visitor::Visitor;
use crate::sim::statement::Statement;

/// Lets a handler read its surroundings, and change the screen. Anything else it has to [request](Context::request).
pub struct Context<'a> {
    pub visitor: &'a Visitor,
    pub surface: &'a Surface,
    pub services: &'a Services,
    pub visit: &'a Visit,
    pub lecture: &'a Lecture,
    pub screen: &'a mut Screen,
    pub effects: &'a mut Vec<Effect>,
    pub(crate) requests: &'a mut Vec<Request>,
}

/// Something that only the shell can do. It happens after the handler has returned.
#[derive(Clone)]
pub enum Request {
    Go(Move),
    /// Goes to a new place with this activity.
    Open(Activity),
    /// Moves the open activity to a new place, and leaves this one, which it has just replaced, in the old place.
    SetAside(Activity),
    /// Acts as if the visitor had pressed a control.
    Act(Action),
    /// Goes to the neighbouring item of the lecture.
    PassOn(Direction),
    /// Makes the same change to the lecture that the storage has.
    EditLecture(LectureEdit),
    /// Lets an item come back at this position of the lecture if its deleted run does.
    KeepWithDeletedRun(usize, Item),
    /// Chooses the paper's words, or with `false` everyday ones.
    ChooseWords(bool),
    /// Saves the run if it is worth saving.
    Save,
    /// Saves a run that another has just replaced.
    SaveClosed(ClosedRun),
    Storage(pending::Request),
    /// Adds a line to those that the up arrow brings back.
    Remember(String),
    /// Sends a statement to the real servers.
    Order(Statement),
    EndPresenting,
    /// Keeps Redo from returning to the place that Undo has left.
    ForgetRedo,
    /// Loads this file of the course.
    Fetch(String),
    /// Loads the list of lessons, unless it is there.
    FetchIndex,
    /// Adds to the visitor's progress.
    Record(Achievement),
    /// Keeps the saved run of an attempt at a task, or with `None` forgets it.
    KeepAttempt(AttemptKey, Option<Rc<str>>),
    /// Puts the kept attempt into the task that has just loaded.
    ResumeAttempt,
}

impl Context<'_> {
    /// Runs a handler away from the page, as on a copy of a run. Nothing that it shows or requests happens.
    pub(crate) fn detached<T>(handle: impl FnOnce(&mut Context) -> T) -> T {
        handle(&mut Context {
            visitor: &Visitor::default(),
            surface: &Surface::default(),
            services: &Services::default(),
            visit: &Visit::new(PlaceId::default()),
            lecture: &Lecture::default(),
            screen: &mut Screen::default(),
            effects: &mut Vec::new(),
            requests: &mut Vec::new(),
        })
    }

    /// Returns a name for a new run that no run has, not even one that is still to be saved.
    pub(crate) fn name_new_run(&self, open: &Run) -> String {
        let is_closing = |name: &str| {
            self.requests.iter().any(|request| match request {
                Request::SaveClosed(run) => run.name == name,
                Request::SetAside(Activity::Run(run, _)) => run.name == name,
                _ => false,
            })
        };
        name_new_run(|name| name == open.name || self.visitor.saved_runs.has(name) || is_closing(name))
    }

    #[inline(never)] // Otherwise each caller would grow by the code that extends a list.
    pub fn request(&mut self, request: Request) {
        self.requests.push(request);
    }

    /// Saves the run although neither its recording nor its undo steps have changed. Those changes are saved anyway.
    pub fn save(&mut self) {
        if !matches!(self.requests.last(), Some(Request::Save)) {
            self.request(Request::Save);
        }
    }

    /// Hands a press over to the lecture. Returns `false` outside a lecture, where the activity decides what comes next.
    pub(crate) fn pass_on(&mut self, direction: Direction) -> bool {
        self.request(Request::PassOn(direction));
        self.lecture.is_on()
    }

    /// Returns what a view would read now, in any activity.
    pub(crate) fn page_of<'a>(&'a self, activity: &'a Activity) -> Page<'a> {
        let Context { visitor, surface, services, visit, lecture, .. } = *self;
        Page { visitor, surface, services, visit, lecture, screen: self.screen, activity: activity.borrow() }
    }

    /// Returns what a view would read now.
    #[inline(never)] // Otherwise each caller would grow by all the fields.
    pub fn page<'a>(&'a self, run: &'a Run, role: &'a Role) -> RunPage<'a> {
        let Context { visitor, surface, services, visit, lecture, .. } = *self;
        let activity = ActivityRef::Run(run, role);
        RunPage::new(
            run,
            role,
            Page { visitor, surface, services, visit, lecture, screen: self.screen, activity },
        )
    }
}
