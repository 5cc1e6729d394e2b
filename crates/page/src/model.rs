//! The model: the run, the playhead, and the state of the screen. The modules in this folder have each feature's data and
//! messages, and the later folders have the functions that change them.

pub mod action;
pub mod activity;
pub mod announcements;
pub mod article;
pub mod branches;
pub mod caption;
pub mod compare_runs;
pub mod console;
mod conversions;
pub mod decide;
pub mod demo;
pub mod editing;
pub mod event_list;
pub mod explain;
pub mod figure_2;
pub mod guide;
pub mod input;
pub mod inside;
pub mod keys;
pub mod last_statement;
pub mod layout;
pub mod lecture;
pub mod lesson;
pub mod lesson_preview;
pub mod live;
pub mod log_editor;
pub mod msg;
pub mod notice;
pub mod operation_log;
pub mod palette;
pub mod panes;
pub mod parameters;
pub mod picture;
pub mod place;
pub mod plan;
pub mod policy;
pub mod presenter;
pub mod press;
pub mod puzzles;
pub mod queue;
pub mod reads;
pub mod reply;
pub mod run;
pub mod runs;
pub mod screen;
pub mod script_runner;
pub mod search;
pub mod segment;
pub mod sharing;
pub mod stage;
pub mod stops;
pub mod storage;
pub mod tickets;
pub mod time;
pub mod transcript;
pub mod visit;

use std::rc::Rc;

use crate::model::article::Article;
use crate::model::console::{ConsoleState, InputHistory};
use crate::model::decide::Round;
use crate::model::lecture::Lecture;
use crate::model::lesson::LessonState;
use crate::model::lesson_preview::LessonPreview;
use crate::model::live::Live;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::palette::items::Palette;
use crate::model::panes::Panes;
use crate::model::puzzles::Puzzles;
use crate::model::run::Run;
use crate::model::runs::{Runs, SavedRunInfo};
use crate::model::screen::{Preferences, Screen};
use crate::model::search::SearchState;
use crate::model::sharing::Sharing;
use crate::model::storage::Pending;
use crate::model::visit::Visit;
use crate::recording::link::locks::Locks;

/// The state of the whole interface.
#[derive(Clone)]
pub struct Model {
    pub run: Run,
    /// The command field.
    pub field: Rc<ConsoleState>,
    pub input_history: InputHistory,
    /// The search for a run that breaks a rule.
    pub search: Rc<SearchState>,
    pub palette: Rc<Palette>,
    /// The state of the Share dialog.
    pub sharing: Sharing,
    /// The features that an assignment has locked.
    pub locks: Locks,
    /// A name among the locks of this place's link that is no lock.
    pub unknown_lock: Option<String>,
    /// Lessons and challenges.
    pub lesson: Rc<LessonState>,
    /// Draft lessons that are previewed instead of the course.
    pub drafts: Option<Rc<LessonPreview>>,
    pub notice: Option<Notice>,
    pub screen: Screen,
    /// The saved runs and the name of the open one.
    pub runs: Runs,
    /// Side effects for the browser layer to run, in order.
    pub effects: Vec<Effect>,
    /// What the visitor is doing, and where they have been.
    pub visit: Visit,
    pub lecture: Lecture,
    /// What has yet to reach the storage. Copies of the model share it.
    pub pending: Pending,
    /// Whether a clicker's key has blanked the presenter view.
    pub is_blank: bool,
    pub article: Article,
    /// The log puzzles; `None` unless they are open.
    pub puzzles: Option<Rc<Puzzles>>,
    /// The round of *Be a server*; `None` unless it is open.
    pub practice: Option<Rc<Round>>,
    /// Returns the page's time in milliseconds, to limit the work in one frame. It is constant in tests.
    pub stopwatch: fn() -> f64,
    /// The real cluster; `None` unless the page watches one.
    pub live: Option<Box<Live>>,
    /// The key that was just pressed outside the command line; `None` once anything else was done.
    pub last_key: Option<LastKey>,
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
#[derive(Clone, Debug, Default, PartialEq, Eq)]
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
}

impl Model {}
