//! A run, the position in it, and all that the page knows about it.

use crate::base::selection::Selection;
use crate::features::branches::state::{Branches, StepScope};
use crate::features::chart::state::ChartState;
use crate::features::commands::console::issued::Listing;
use crate::features::commands::console::line::{LineContent, Position, Unrecorded};
use crate::features::commands::console::output::{Output, Slot};
use crate::features::commands::transcript::state::Transcript;
use crate::features::compare::state::RunComparison;
use crate::features::demo::state::Demo;
use crate::features::events::found::EventMatches;
use crate::features::events::state::EventList;
use crate::features::guide::state::Guide;
use crate::features::history::viewport::Viewport;
use crate::features::inside::state::Inside;
use crate::features::reads::Comparison;
use crate::features::real_servers::state::Tracking;
use crate::features::runs::state::TextHash;
use crate::features::script::state::{ScriptProgress, ScriptRunner};
use crate::features::stage::state::Stage;
use crate::features::why::state::OpenExplanation;
use crate::model::layout::Tool;
use crate::model::screen::Screen;
use crate::model::services::Services;
use crate::model::surface::Surface;
use crate::model::visitor::Visitor;
use crate::raft::{ServerId, Time};
use crate::recording::{Frame, Moment, Player};
use crate::sim::statement::Setup;
use crate::story::TriedActions;
use crate::timeline::caption::CaptionState;
use crate::timeline::job::Job;
use crate::timeline::last_statement::LastStatement;
use crate::timeline::lost::LostMark;
use crate::timeline::operation_log;
use crate::timeline::playback::{DEFAULT_SPEED, Playback, REAL_TIME};
use crate::timeline::segment::Segment;
use crate::timeline::throttled_frame::ThrottledFrame;
use std::rc::Rc;

/// A run with its playhead, its branches, and the state of the tools that look into it.
///
/// The methods that move the playhead, in `timeline/seek.rs`, keep `frame`, `now` and the captions in step with `player`.
#[derive(Clone)]
pub struct Run {
    pub name: String,
    /// The hash of the run as this tab last read or wrote it, which shows changes by another tab; `None` if the run was
    /// never saved.
    pub seen: Option<TextHash>,
    /// Why the latest save has failed; `None` if it hasn't.
    pub save_error: Option<String>,
    /// The run.
    pub player: Player,
    /// The cluster at the playhead. The `Rc` changes only when an event happens.
    pub frame: Rc<Frame>,
    /// A throttled copy of `frame` for text, tables and the history.
    pub throttled_frame: ThrottledFrame,
    /// The time shown, which moves from frame to frame while playing.
    pub now: Time,
    /// The latest time the run has reached. Seeking back does not reduce it.
    pub latest: Time,
    /// Whether and how fast time moves.
    pub playback: Playback,
    /// The caption.
    pub caption: CaptionState,
    /// What the console has printed in the open branch.
    pub output: Rc<Output>,
    /// Recently lost messages.
    pub lost: Rc<Vec<LostMark>>,
    /// The outcome of the latest statement, for `expect`.
    pub last_statement: LastStatement,
    pub selection: Option<Selection>,
    /// The visible page of the event list.
    pub event_list: Rc<EventList>,
    /// The events that match the list's filter.
    pub event_matches: EventMatches,
    /// The hovered or focused item.
    pub hovered: Option<Selection>,
    /// The open answer to "Why?", if there is one.
    pub explanation: Option<Rc<OpenExplanation>>,
    /// The steps of each client operation.
    pub operation_log: operation_log::SharedOperationLog,
    /// The latest comparison of the four read modes.
    pub read_comparison: Rc<Comparison>,
    /// What the History shows.
    pub viewport: Viewport,
    pub chart: ChartState,
    /// The run's branches and the undo stack.
    pub branches: Branches,
    /// Whether the message that is being applied has its undo step yet.
    pub step_scope: StepScope,
    /// Two runs that are compared.
    pub run_comparison: Option<Rc<RunComparison>>,
    /// Why two runs could not be compared.
    pub comparison_error: String,
    /// The part of the run that a lesson is playing.
    pub segment: Option<Segment>,
    /// The open script file.
    pub script: Option<Rc<ScriptRunner>>,
    pub script_progress: Rc<ScriptProgress>,
    /// Whether a script is running a batch. The views are refreshed after its last line.
    pub is_batching: bool,
    pub job: Option<Job>,
    /// Returns the real time in milliseconds, which ends a slice of the job. It stands still until the run is shown.
    pub stopwatch: fn() -> f64,
    /// Whether the run was opened from storage, and hasn't been replayed far enough to know if a statement is refused.
    pub is_unverified: bool,
    /// Whether the user has been warned that this version plays the run differently.
    pub told_of_origin: bool,
    /// Whether the user has been warned about the run's memory use.
    pub is_large: bool,
    pub guide: Guide,
    pub demo: Demo,
    pub stage: Stage,
    pub transcript: Transcript,
    pub inside: Inside,
    /// Whether the playhead keeps up with real servers.
    pub tracking: Tracking,
    /// Whether a lesson has set the run up.
    pub is_in_lesson: bool,
}

/// Returns the setup of a new run: five servers with default settings.
pub(crate) fn first_setup() -> Setup {
    Setup { servers: 5, ..Setup::default() }
}

impl Run {
    /// Creates the run of the opening screen.
    pub fn fresh() -> Run {
        Run::new(Player::new(first_setup()).expect("the usual five servers are a valid cluster"))
    }

    /// Adapts a run that is about to be shown to its surroundings.
    pub fn fit(&mut self, visitor: &Visitor, surface: &Surface, services: &Services) {
        self.stopwatch = services.stopwatch;
        self.playback.reduced_motion = surface.reduces_motion;
        self.guide.tried.scenarios.clone_from(&visitor.seen_scenarios);
        surface.history_size.into_iter().for_each(|(width, height)| self.viewport.measure(width, height));
        services.memory_limit.into_iter().for_each(|limit| self.player.set_memory_limit(limit));
    }

    /// Creates a run whose playhead is where the player is.
    pub fn new(player: Player) -> Run {
        let frame = player.frame();
        let mut caption = CaptionState::default();
        caption.update(&frame, &[], true);
        Run {
            name: String::new(),
            seen: None,
            save_error: None,
            playback: Playback::new(&player, false),
            caption,
            output: Rc::default(),
            last_statement: LastStatement::default(),
            selection: None,
            event_list: Rc::default(),
            event_matches: EventMatches::default(),
            hovered: None,
            explanation: None,
            lost: Rc::default(),
            operation_log: operation_log::SharedOperationLog::default(),
            read_comparison: Rc::new(Comparison { key: "x".into(), ..Comparison::default() }),
            viewport: Viewport::default(),
            chart: ChartState::default(),
            branches: Branches::default(),
            run_comparison: None,
            comparison_error: String::new(),
            segment: None,
            script: None,
            script_progress: Rc::default(),
            is_batching: false,
            step_scope: StepScope::default(),
            job: None,
            stopwatch: || 0.0,
            is_unverified: false,
            is_large: false,
            told_of_origin: false,
            guide: Guide::default(),
            demo: Demo::default(),
            stage: Stage::default(),
            inside: Inside::default(),
            transcript: Transcript::default(),
            tracking: Tracking::Off,
            is_in_lesson: false,
            now: player.now(),
            latest: player.now(),
            throttled_frame: ThrottledFrame::new(frame.clone()),
            frame,
            player,
        }
    }

    /// Goes on with another player in the same place. All starts afresh but the name, and what the visitor has chosen.
    pub fn replace(&mut self, player: Player, screen: &mut Screen) {
        let old = std::mem::replace(self, Run::new(player));
        let bound = old.player.bound();
        let leaves_real_run = old.player.recording().is_real();
        // The limit of memory reserves some, so the old player has to go first.
        drop(old.player);
        bound.into_iter().for_each(|bound| self.player.set_memory_limit(bound));
        self.stopwatch = old.stopwatch;
        self.name = old.name;
        self.seen = old.seen;
        self.save_error = old.save_error;
        self.playback = old.playback;
        self.playback.restart(&self.player);
        if leaves_real_run {
            self.playback.choose_speed(DEFAULT_SPEED);
        }
        self.guide.tried = TriedActions { latest: None, ..old.guide.tried };

        self.inside = Inside { valid_at: None, shown: None, ..old.inside };
        self.demo = Demo { no_ending_after: None, ..old.demo };
        Rc::make_mut(&mut self.read_comparison).key.clone_from(&old.read_comparison.key);
        self.branches = old.branches;
        self.branches.begin();
        self.output = old.output;
        self.transcript = old.transcript;
        self.clear_transcript();
        self.transcript.source = None;
        self.step_scope = old.step_scope;
        self.is_batching = old.is_batching;
        // The next step of a lesson often continues the same run. Check the History's layout again instead of clearing
        // it, so that the picture doesn't jump.
        self.viewport = old.viewport;
        self.viewport.doubt();
        // The answer and the notice were about the previous run.
        screen.close_if_open(Tool::Why);
        screen.notice = None;
    }

    /// Returns whether the page shows the present of real servers. Only then do statements go to them.
    pub fn is_live(&self) -> bool {
        self.tracking == Tracking::At(self.player.now())
            && self.playback.playing
            && self.playback.stop == REAL_TIME
            && self.player.checked().cluster.is_replay()
            && self.seek_goal().is_none()
    }

    /// Returns the target of an unfinished seek if it is within the known run. For a later target, the
    /// playhead moves with the player instead.
    pub(crate) fn dragged_to(&self) -> Option<Time> {
        self.seek_goal().filter(|goal| *goal <= self.player.timeline().until())
    }

    /// Returns the playhead's exact position, even if the player has not caught up with a drag yet.
    pub fn moment(&self) -> Moment {
        self.dragged_to().and(self.seek_target()).unwrap_or_else(|| self.player.moment())
    }

    /// Returns whether the playhead keeps up with real servers.
    pub fn tracks_real_time(&self) -> bool {
        self.tracking != Tracking::Off
    }

    /// Returns the selected server, or the owner of the selected entry.
    pub(crate) fn selected_server(&self) -> Option<ServerId> {
        if let Some(Selection::Server(id) | Selection::Entry(id, _)) = self.selection {
            Some(id)
        } else {
            None
        }
    }

    /// Returns whether there is a segment that has not ended yet.
    pub(crate) fn is_within_segment(&self) -> bool {
        self.segment.as_ref().is_some_and(|segment| !segment.is_over(&self.player))
    }

    /// Returns the open branch as *Commands* reads it.
    pub fn listing(&self) -> Listing<'_> {
        Listing::of(&self.player, &self.output, self.now)
    }

    pub(crate) fn output_mut(&mut self) -> &mut Output {
        Rc::make_mut(&mut self.output)
    }

    /// Adds a line to the transcript.
    pub fn print(&mut self, line: LineContent) {
        let position = self.position_in_output();
        self.output_mut().print(position, line);
    }

    fn position_in_output(&self) -> Position {
        Position { next_waiting: self.stage.queue.next_id(), ..Position::of(&self.player, self.now) }
    }

    /// Returns the place below all lines of the transcript.
    pub(crate) fn find_end_of_output(&self) -> Slot {
        self.output.find_end(self.position_in_output())
    }

    /// Adds a command to the transcript that has left no statement in the recording.
    pub(crate) fn list_command(&mut self, command: Unrecorded) {
        let slot = self.find_end_of_output();
        self.output_mut().add_command(slot, command);
    }

    /// Empties the transcript. The statements so far stay in the recording.
    pub(crate) fn clear_transcript(&mut self) {
        let recorded = self.player.recording().acts.len();
        self.output_mut().clear(recorded);
    }
}
