//! The whole state of the page, and how the shell lends its parts to other code.

use crate::model::activity::{Activity, Role};
use crate::model::article::Article;
use crate::model::console::{ConsoleState, InputHistory};
use crate::model::context::{Context, Request};
use crate::model::decide::Round;
use crate::model::lecture::Lecture;
use crate::model::lesson::LessonState;
use crate::model::lesson_preview::LessonPreview;
use crate::model::live::Live;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::page::Page;
use crate::model::palette::items::Palette;
use crate::model::panes::Panes;
use crate::model::puzzles::Puzzles;
use crate::model::run::Run;
use crate::model::runs::SavedRunInfo;
use crate::model::screen::TextSize;
use crate::model::screen::{Preferences, Screen};
use crate::model::search::SearchState;
use crate::model::services::Services;
use crate::model::sharing::Sharing;
use crate::model::storage;
use crate::model::storage::Pending;
use crate::model::surface::Surface;
use crate::model::visit::Place;
use crate::model::visit::Visit;
use crate::model::visitor::Visitor;
use crate::raft::ServerId;
use crate::recording::link::locks::Locks;
use crate::shell::requests;
use std::rc::Rc;

/// The state of the whole page. Only the shell can reach its fields.
///
/// Other code reads it through a [`Page`]. A handler gets its own activity and a [`Context`], through which it can request
/// the rest. The shell carries those requests out after the handler has returned, so the place never changes under a handler.
#[derive(Clone)]
pub struct Model {
    pub(crate) visitor: Visitor,
    pub(crate) surface: Surface,
    pub(crate) services: Services,
    pub(crate) place: Place,
    pub(crate) visit: Visit,
    /// What the browser has yet to do, in order.
    pub(crate) effects: Vec<Effect>,
    /// What the running handler has requested of the shell.
    pub(crate) requests: Vec<Request>,
    /// The key that was just pressed outside the command line; `None` once anything else was done.
    pub(crate) last_key: Option<LastKey>,
}

/// A key that may turn out to be part of a word.
#[derive(Clone)]
pub enum LastKey {
    /// The key ran a shortcut at page time `at`, in milliseconds. `before` allows undoing it.
    Shortcut { letter: String, at: f64, before: Box<Model> },
    /// It went to the command line, which may not have the focus yet.
    Typed { at: f64 },
}

/// The model's initial input: saved state, the URL and system preferences.
#[derive(Clone, Default)]
pub struct StartupInput {
    /// The user's preferences.
    pub look: Preferences,
    /// Whether the system uses a dark theme.
    pub dark_system: bool,
    /// The console's input history.
    pub history: Vec<String>,
    /// Whether the system prefers reduced motion.
    pub still: bool,
    /// The saved runs.
    pub runs: Vec<SavedRunInfo>,
    /// The serialized lesson progress.
    pub progress: String,
    /// The URL's fragment.
    pub fragment: String,
    /// Whether the URL asks for the embedded layout.
    pub embedded: bool,
    /// The run that was open when the page was left: its name and its text.
    pub left_open: Option<(String, String)>,
    /// Whether that run was open in this tab at the same URL, which means that the page was reloaded.
    pub returns: bool,
    /// The panes that were open.
    pub panes: Panes,
    /// Whether the URL, or else an earlier visit, has chosen the paper's words; `None` if neither has chosen any.
    pub wants_paper_words: Option<bool>,
    pub text_size: TextSize,
    /// The server whose close-up the URL asks for.
    pub close_up: Option<ServerId>,
    /// Whether the page has written its example during an earlier visit.
    pub has_seen_example: bool,
    /// The daily challenge that an earlier visit has chosen.
    pub daily_challenge: Option<String>,
    pub services: Services,
}

impl Model {
    /// Returns all that a view may read.
    #[inline(never)] // Otherwise each caller would grow by all the fields.
    pub fn page(&self) -> Page<'_> {
        Page {
            visitor: &self.visitor,
            surface: &self.surface,
            services: &self.services,
            visit: &self.visit,
            lecture: &self.place.lecture,
            screen: &self.place.screen,
            activity: self.place.activity.borrow(),
        }
    }

    pub fn activity(&self) -> &Activity {
        &self.place.activity
    }

    pub(crate) fn set_presenting(&mut self, is_presenting: bool) {
        self.place.screen.set_presenting(&mut self.surface, is_presenting);
    }

    /// Asks the page to do something with the storage after its next render.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub(crate) fn request_storage(&mut self, request: storage::Request) {
        self.services.pending.requests.push(request);
    }

    /// Returns what the browser has to do, and forgets it.
    pub fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    #[inline(never)] // Otherwise each caller would grow by all the fields.
    fn split(&mut self) -> (&mut Activity, Context<'_>) {
        let cx = Context {
            visitor: &self.visitor,
            surface: &self.surface,
            services: &self.services,
            visit: &self.visit,
            lecture: &self.place.lecture,
            screen: &mut self.place.screen,
            effects: &mut self.effects,
            requests: &mut self.requests,
        };
        (&mut self.place.activity, cx)
    }

    /// Lends the activity to a handler, and then carries out the handler's requests.
    pub(crate) fn with_activity<T>(&mut self, handle: impl FnOnce(&mut Activity, &mut Context) -> T) -> T {
        let (activity, mut cx) = self.split();
        let result = handle(activity, &mut cx);
        requests::carry_out(self);
        result
    }

    pub(crate) fn with_context<T>(&mut self, handle: impl FnOnce(&mut Context) -> T) -> T {
        self.with_activity(|_, cx| handle(cx))
    }

    /// Lends the run to a handler. Returns `None`, and does nothing, if the activity has no run.
    pub fn try_with_run<T>(
        &mut self,
        handle: impl FnOnce(&mut Run, &mut Role, &mut Context) -> T,
    ) -> Option<T> {
        self.with_activity(|activity, cx| match activity {
            Activity::Run(run, role) => Some(handle(run, role, cx)),
            Activity::Loading(_) | Activity::Puzzle(_) | Activity::Practice(_) => None,
        })
    }

    pub fn with_run(&mut self, handle: impl FnOnce(&mut Run, &mut Role, &mut Context)) {
        self.try_with_run(handle);
    }

    /// Lends the open lesson to a handler; does nothing outside lessons. A lesson that is loading gets a new run, which it
    /// keeps only if the handler has put a step into it.
    pub(crate) fn with_lesson(&mut self, handle: impl FnOnce(&mut Rc<LessonState>, &mut Run, &mut Context)) {
        self.with_activity(|activity, cx| {
            let was_loading = activity.begin_lesson(cx);
            if let Activity::Run(run, Role::Lesson(lesson)) = activity {
                handle(lesson, run, cx);
                if was_loading && (lesson.trouble.is_some() || !lesson.is_loaded()) {
                    *activity = Activity::Loading(lesson.clone());
                }
            }
        });
    }
}

/// Lets tests reach what they know to be there.
#[cfg(test)]
impl Model {
    #[track_caller]
    pub(crate) fn run(&self) -> &Run {
        self.activity().run().expect("the activity has a run")
    }

    #[track_caller]
    pub(crate) fn run_mut(&mut self) -> &mut Run {
        self.place.activity.run_mut().expect("the activity has a run")
    }

    #[track_caller]
    pub(crate) fn run_page(&self) -> crate::model::page::RunPage<'_> {
        self.page().with_run().expect("the activity has a run")
    }

    #[track_caller]
    pub(crate) fn role(&self) -> &Role {
        self.run_page().role
    }

    #[track_caller]
    pub(crate) fn open_lesson(&self) -> &Rc<LessonState> {
        self.page().lesson().expect("a lesson is open")
    }

    #[track_caller]
    pub(crate) fn open_lesson_mut(&mut self) -> &mut LessonState {
        self.place.activity.lesson_mut().expect("a lesson is open")
    }
}
