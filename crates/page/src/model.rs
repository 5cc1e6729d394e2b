//! The model: the run, the playhead, and the state of the screen. The modules in this folder have each feature's data and
//! messages, and the later folders have the functions that change them.

pub mod activity;
pub mod announcements;
pub mod article;
pub mod bookmark;
pub mod branches;
pub mod caption;
pub mod compare_runs;
pub mod console;
pub mod decide;
pub mod demo;
pub mod editing;
pub mod event_list;
pub mod explain;
pub mod figure_2;
pub mod guide;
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
pub mod presenter;
pub mod press;
pub mod puzzles;
pub mod queue;
pub mod reads;
pub mod runs;
pub mod screen;
pub mod script_runner;
pub mod search;
pub mod sharing;
pub mod stage;
pub mod stops;
pub mod storage;
pub mod stretch;
pub mod time;
pub mod transcript;
pub mod visit;

use std::cell::RefCell;
use std::rc::Rc;

use crate::base::selection::Selection;
use crate::model::article::Article;
use crate::model::branches::{Branches, StepScope};
use crate::model::caption::CaptionState;
use crate::model::compare_runs::RunComparison;
use crate::model::console::ConsoleState;
use crate::model::decide::Round;
use crate::model::demo::Demo;
use crate::model::event_list::EventList;
use crate::model::event_list::found::EventMatches;
use crate::model::explain::OpenExplanation;
use crate::model::guide::Guide;
use crate::model::inside::Inside;
use crate::model::last_statement::LastStatement;
use crate::model::lecture::Lecture;
use crate::model::lesson::LessonState;
use crate::model::lesson_preview::LessonPreview;
use crate::model::live::Live;
use crate::model::msg::SideEffect;
use crate::model::notice::Notice;
use crate::model::palette::items::Palette;
use crate::model::panes::Panes;
use crate::model::puzzles::Puzzles;
use crate::model::reads::Comparison;
use crate::model::runs::{Runs, SavedRunInfo};
use crate::model::screen::{Preferences, Screen};
use crate::model::script_runner::{ScriptProgress, ScriptRunner};
use crate::model::search::SearchState;
use crate::model::sharing::Sharing;
use crate::model::stage::Stage;
use crate::model::storage::Pending;
use crate::model::stretch::Stretch;
use crate::model::time::lost::LostMark;
use crate::model::time::playback::Playback;
use crate::model::time::throttled_frame::ThrottledFrame;
use crate::model::time::viewport::Viewport;
use crate::model::transcript::Transcript;
use crate::model::visit::Visit;
use crate::raft::{ServerId, Time};
use crate::recording::link::locks::Locks;
use crate::recording::{Bound, Frame, Moment, Player};

/// The state of the whole interface.
#[derive(Clone)]
pub struct Model {
    /// The run.
    pub player: Player,
    /// The cluster at the playhead. The `Rc` changes only when an event happens.
    pub frame: Rc<Frame>,
    /// A throttled copy of `frame` for text, tables and the history.
    pub reading: ThrottledFrame,
    /// The time shown, which moves from frame to frame while playing.
    pub now: Time,
    /// The latest time the run has reached. Seeking back does not reduce it.
    pub latest: Time,
    /// Whether and how fast time moves.
    pub playback: Playback,
    /// The caption.
    pub telling: CaptionState,
    /// The console.
    pub talk: Rc<ConsoleState>,
    /// Recently lost messages.
    pub lost: Rc<Vec<LostMark>>,
    /// The outcome of the latest statement, for `expect`.
    pub heard: LastStatement,
    pub selection: Option<Selection>,
    /// The visible page of the event list.
    pub listing: Rc<EventList>,
    /// The events that match the list's filter.
    pub found: EventMatches,
    /// The hovered or focused item.
    pub pointed: Option<Selection>,
    /// The open answer to "Why?", if there is one.
    pub asked: Option<Rc<OpenExplanation>>,
    /// The steps of each client operation.
    pub trails: operation_log::SharedOperationLog,
    /// The latest comparison of the four read modes.
    pub comparison: Rc<Comparison>,
    /// The search for a run that breaks a rule.
    pub searching: Rc<SearchState>,
    pub palette: Rc<Palette>,
    /// What the History shows.
    pub viewport: Viewport,
    /// The run's branches and the undo stack.
    pub branches: Branches,
    /// Whether the message that is being applied has its undo step yet.
    pub step_scope: StepScope,
    /// Two runs that are compared.
    pub beside: Option<Rc<RunComparison>>,
    /// Why two runs could not be compared.
    pub said_beside: String,
    /// The state of the Share dialog.
    pub sharing: Sharing,
    /// The features that an assignment has locked.
    pub locks: Locks,
    /// A name among the locks of this place's link that is no lock.
    pub unknown_lock: Option<String>,
    /// Lessons and challenges.
    pub learning: Rc<LessonState>,
    /// Draft lessons that are previewed instead of the course.
    pub drafts: Option<Rc<LessonPreview>>,
    /// The part of the run that a lesson is playing.
    pub stretch: Option<Stretch>,
    /// The open script file.
    pub stepping: Option<Rc<ScriptRunner>>,
    pub script: Rc<ScriptProgress>,
    /// Whether a script is running a batch. The views are refreshed after its last line.
    pub hurries: bool,
    pub notice: Option<Notice>,
    /// The target of a seek that takes several frames.
    pub goal: Option<Time>,
    /// Whether the user has been warned that this version plays the run differently.
    pub told_of_origin: bool,
    /// Whether the user has been warned about the run's memory use.
    pub is_large: bool,
    pub screen: Screen,
    /// The saved runs and the name of the open one.
    pub runs: Runs,
    /// Side effects for the browser layer to run, in order.
    pub errands: Vec<SideEffect>,
    /// What the visitor is doing, and where they have been.
    pub visit: Visit,
    pub guide: Guide,
    pub lecture: Lecture,
    /// What has yet to reach the storage. Copies of the model share it.
    pub pending: Rc<RefCell<Pending>>,
    pub demo: Demo,
    /// Whether a clicker's key has blanked the presenter view.
    pub is_blank: bool,
    pub stage: Stage,
    pub transcript: Transcript,
    pub inside: Inside,
    pub article: Article,
    /// The log puzzles; `None` unless they are open.
    pub puzzles: Option<Rc<Puzzles>>,
    /// The round of *Be a server*; `None` unless it is open.
    pub round: Option<Rc<Round>>,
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

impl Model {
    /// Limits the player's memory use.
    pub fn set_memory_limit(&mut self, bound: Bound) {
        self.player.set_memory_limit(bound);
    }

    /// Returns the target of an unfinished seek if it is within the known run. For a later target, the
    /// playhead moves with the player instead.
    pub fn dragged_to(&self) -> Option<Time> {
        find_drag_target(self.goal, &self.player)
    }

    /// Returns the playhead's exact position, even if the player has not caught up with a drag yet.
    pub fn moment(&self) -> Moment {
        self.dragged_to().map_or_else(|| self.player.moment(), Moment::end_of)
    }

    /// Returns whether the open script is running its remaining lines.
    pub fn runs_script(&self) -> bool {
        self.stepping.as_ref().is_some_and(|stepping| stepping.goes)
    }

    /// Returns whether the visitor decides how the run goes on, and no lesson, article or script does.
    pub fn is_visitors_run(&self) -> bool {
        let has_lines_left = self.stepping.as_ref().is_some_and(|script| script.next().is_some());
        self.learning.link.is_none() && !self.screen.embedded && !has_lines_left
    }

    /// Returns the selected server, or the owner of the selected entry.
    pub fn selected_server(&self) -> Option<ServerId> {
        find_selected_server(self.selection)
    }
}

/// Returns the goal of an unfinished seek if it is within the known run.
pub fn find_drag_target(goal: Option<Time>, player: &Player) -> Option<Time> {
    goal.filter(|goal| *goal <= player.timeline().until())
}

/// Returns the selected server, or the owner of the selected entry.
pub fn find_selected_server(selection: Option<Selection>) -> Option<ServerId> {
    if let Some(Selection::Server(id) | Selection::Entry(id, _)) = selection { Some(id) } else { None }
}
