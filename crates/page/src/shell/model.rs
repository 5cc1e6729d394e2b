//! The whole state of the page, and how the shell lends its parts to other code.

use crate::model::activity::Activity;
use crate::model::context::Request;

use crate::features::lessons::student::StudentId;
use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::panes::Panes;

use crate::features::runs::pending;
use crate::features::runs::state::SavedRunInfo;
use crate::model::screen::{Preferences, TextSize};
use crate::model::services::Services;
use crate::model::surface::Surface;
use crate::model::visit::{Place, Visit};
use crate::model::visitor::Visitor;
use crate::raft::ServerId;

/// The state of the whole page. Only the shell can reach its fields.
///
/// Other code reads it through a [`Page`]. A handler gets its own activity and a `Context`, through which it can request
/// the rest. The shell carries those requests out after the handler has returned, so the place never changes under a handler.
#[derive(Clone)]
pub struct Model {
    pub(super) visitor: Visitor,
    pub(super) surface: Surface,
    pub(super) services: Services,
    pub(super) place: Place,
    pub(super) visit: Visit,
    /// What the browser has yet to do, in order.
    pub(super) effects: Vec<Effect>,
    /// What the running handler has requested of the shell.
    pub(super) requests: Vec<Request>,
    /// The key that was just pressed outside the command line; `None` once anything else was done.
    pub(super) last_key: Option<LastKey>,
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
    pub preferences: Preferences,
    /// Whether the system uses a dark theme.
    pub dark_system: bool,
    /// The console's input history.
    pub history: Vec<String>,
    /// Whether the system prefers reduced motion.
    pub reduced_motion: bool,
    /// The saved runs.
    pub runs: Vec<SavedRunInfo>,
    /// The serialized lesson progress.
    pub progress: String,
    /// The student whose progress that is.
    pub student: StudentId,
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

    pub(super) fn set_presenting(&mut self, is_presenting: bool) {
        self.place.screen.set_presenting(&mut self.surface, is_presenting);
    }

    /// Asks the page to do something with the storage after its next render.
    pub(super) fn request_storage(&mut self, request: pending::Request) {
        self.services.pending.requests.push(request);
    }

    /// Returns what the browser has to do, and forgets it.
    pub fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }
}
