//! Creates the model when the page loads, and resets it when another run replaces the open one.

use std::rc::Rc;

use crate::activities::lesson;
use crate::lesson::view::View;
use crate::model::activity::{Activity, Move, PlaceId};
use crate::model::article::Article;
use crate::model::caption::CaptionState;
use crate::model::console::InputHistory;
use crate::model::event_list::found::EventMatches;
use crate::model::guide::Guide;
use crate::model::last_statement::LastStatement;
use crate::model::layout::Tool;
use crate::model::lecture::Lecture;
use crate::model::lesson::LessonState;
use crate::model::live::Tracking;
use crate::model::operation_log;
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::model::runs::Runs;
use crate::model::screen::{Preferences, Screen};
use crate::model::sharing::Sharing;
use crate::model::stage::Stage;
use crate::model::storage::Request;
use crate::model::time::playback::DEFAULT_SPEED;
use crate::model::visit::Visit;
use crate::model::{Model, StartupInput};
use crate::recording::Player;
use crate::recording::link::locks::Locks;
use crate::shell::visit::address;
use crate::shell::visit::reload::{self, TabMemory};
use crate::sim::statement::{Refused, Setup};
use crate::story::TriedActions;
use crate::time::{inside, origins};
use crate::tools::history;
use crate::tools::runs;

impl Model {
    /// Creates the model as the page loads. It opens the place that the tab remembers, or else the URL, or else the last
    /// saved run, or else a new cluster of five servers.
    ///
    /// The places of this visit get ids from `first_place` on.
    pub fn start(input: StartupInput, first_place: PlaceId, memory: Option<&TabMemory>) -> Model {
        let mut model = Model::blank();
        model.visit = Visit::new(first_place);
        model.run.playback.still = input.still;
        model.input_history.lines = input.history;
        model.lesson = Rc::new(LessonState::new(&input.progress));
        model.screen = Screen::new(input.look, input.dark_system);
        model.screen.embedded = input.embedded;
        model.runs.kept = input.runs;
        if memory.is_some_and(|memory| reload::restore(&mut model, memory)) {
            address::accept(&mut model, &input.fragment);
        } else {
            model.run.guide.idle_time = input.fragment.is_empty().then_some(0.0);
            model.run.guide.writes_example =
                model.runs.kept.is_empty() && !model.lesson.review_state.is_returning;
            input.panes.iter().find_map(Pane::tool).into_iter().for_each(|tool| model.screen.open_tool(tool));
            let kept = std::mem::take(&mut model.runs.kept);
            runs::resume(&mut model, kept, input.left_open);
            if !input.returns && !model.run.branches.all.is_empty() {
                runs::opening::leave_abandoned_what_if(&mut model);
            }
            if !input.fragment.is_empty() {
                address::open_first(&mut model, &input.fragment, input.returns);
            }
            memory.into_iter().for_each(|memory| reload::restore_first_version(&mut model, memory));
            if input.panes.has(Pane::History) {
                model.show_requested_history();
            }
        }
        if !model.screen.embedded && (memory.is_some() || !model.runs.kept.is_empty()) {
            model.request_storage(Request::Refresh);
        }
        origins::warn(&mut model.run, &mut model.notice, &mut model.effects);
        history::sync(&mut model, None);
        inside::sync(&mut model, None);
        model
    }

    fn show_requested_history(&mut self) {
        self.screen.open.set(Pane::History, true);
        // Act as if a lesson had already chosen the ring. The History then stays until the lesson chooses another view.
        if self.lesson.link.is_some() {
            self.screen.lesson_view = Some(View::Ring);
        }
    }

    /// Creates a model with a fresh cluster, and with nothing that belongs to a visitor.
    pub fn blank() -> Model {
        let player = Player::new(Model::first_setup()).expect("a fresh cluster can always be had");
        Model {
            run: Run::new(player),
            search: Rc::default(),
            palette: Rc::default(),
            field: Rc::default(),
            input_history: InputHistory::default(),
            sharing: Sharing::default(),
            locks: Locks::default(),
            unknown_lock: None,
            lesson: Rc::default(),
            drafts: None,
            notice: None,
            screen: Screen::new(Preferences::default(), false),
            runs: Runs::default(),
            effects: Vec::new(),
            visit: Visit::default(),
            lecture: Lecture::default(),
            pending: Default::default(),
            is_blank: false,
            article: Article::default(),
            puzzles: None,
            practice: None,
            live: None,
            stopwatch: || 0.0,
            last_key: None,
        }
    }

    /// Replaces the run with a new one.
    ///
    /// # Errors
    ///
    /// If the setup is invalid. The model is then unchanged.
    pub fn begin(&mut self, setup: Setup) -> Result<(), Refused> {
        self.begin_with(Player::new(setup)?);
        Ok(())
    }

    /// Replaces the run with `player`'s and resets everything that is derived from it.
    pub fn begin_with(&mut self, player: Player) {
        if matches!(self.activity(), Activity::Story(_) | Activity::Live) {
            self.go(Move::Become(Activity::FreePlay));
        }
        self.load_run(player);
    }

    /// Like [`Model::begin_with`], for a run that belongs to the open activity, such as the run of a lesson's next step.
    pub fn load_run(&mut self, player: Player) {
        let bound = self.run.player.bound();
        let leaves_real_run = self.run.player.recording().is_real();
        self.run.player = player;
        self.run.tracking = Tracking::Off;
        self.run.is_in_lesson = self.lesson.link.is_some();
        if let Some(live) = &mut self.live {
            live.highlight = None;
        }
        bound.into_iter().for_each(|bound| self.run.player.set_memory_limit(bound));
        lesson::on_run_replaced(self);
        let tried = TriedActions { latest: None, ..std::mem::take(&mut self.run.guide.tried) };
        self.run.guide = Guide { tried, ..Guide::default() };
        // The answer was about the previous run.
        self.screen.close_if_open(Tool::Why);
        self.run.stage = Stage::default();
        self.run.inside.valid_at = None;
        self.run.inside.shown = None;
        self.run.branches.begin();
        self.run.demo.no_ending_after = None;
        self.run.script = None;
        self.run.script_progress = Rc::default();
        (self.run.run_comparison, self.notice, self.run.goal, self.run.is_large) = (None, None, None, false);
        self.run.frame = self.run.player.frame();
        self.run.playback.restart(&self.run.player);
        if leaves_real_run {
            self.run.playback.choose_speed(DEFAULT_SPEED);
        }
        self.run.caption = CaptionState::default();
        self.run.caption.update(&self.run.frame, &[], true);
        self.run.last_statement = LastStatement::default();
        self.run.clear_transcript();
        self.run.transcript.source = None;
        self.run.selection = None;
        self.run.told_of_origin = false;
        self.run.event_matches = EventMatches::default();
        self.run.hovered = None;
        self.run.explanation = None;
        self.run.event_list = Rc::default();
        self.run.lost = Rc::default();
        self.run.operation_log = operation_log::SharedOperationLog::default();
        Rc::make_mut(&mut self.run.read_comparison).tried.clear();
        // The next step of a lesson often continues the same run. Check the History's layout again instead of clearing
        // it, so that the picture doesn't jump.
        self.run.viewport.doubt();
        (self.run.now, self.run.latest) = (self.run.player.now(), self.run.player.now());
    }
}
