//! Creates the model when the page loads, and resets it when another run replaces the open one.

use std::rc::Rc;

use crate::activities::lesson;
use crate::lesson::view::View;
use crate::model::activity::{Activity, Move, PlaceId};
use crate::model::article::Article;
use crate::model::branches::Branches;
use crate::model::branches::StepScope;
use crate::model::caption::CaptionState;
use crate::model::console::ConsoleState;
use crate::model::demo::Demo;
use crate::model::event_list::found::EventMatches;
use crate::model::guide::Guide;
use crate::model::inside::Inside;
use crate::model::last_statement::LastStatement;
use crate::model::layout::Tool;
use crate::model::lecture::Lecture;
use crate::model::lesson::LessonState;
use crate::model::live::Tracking;
use crate::model::operation_log;
use crate::model::panes::Pane;
use crate::model::reads::Comparison;
use crate::model::runs::Runs;
use crate::model::screen::{Preferences, Screen};
use crate::model::sharing::Sharing;
use crate::model::stage::Stage;
use crate::model::storage::Request;
use crate::model::time::playback::{DEFAULT_SPEED, Playback};
use crate::model::time::throttled_frame::ThrottledFrame;
use crate::model::time::viewport::Viewport;
use crate::model::visit::Visit;
use crate::model::{Model, StartupInput};
use crate::recording::Player;
use crate::recording::link::locks::Locks;
use crate::shell::visit::address;
use crate::shell::visit::reload::{self, TabMemory};
use crate::sim::statement::{Refused, Setup};
use crate::story::TriedActions;
use crate::time::inside;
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
        model.playback.still = input.still;
        model.talk = Rc::new(ConsoleState::new(input.history));
        model.learning = Rc::new(LessonState::new(&input.progress));
        model.screen = Screen::new(input.look, input.dark_system);
        model.screen.embedded = input.embedded;
        model.runs.kept = input.runs;
        if memory.is_some_and(|memory| reload::restore(&mut model, memory)) {
            address::accept(&mut model, &input.fragment);
        } else {
            model.guide.idle_time = input.fragment.is_empty().then_some(0.0);
            model.guide.writes_example =
                model.runs.kept.is_empty() && !model.learning.review_state.is_returning;
            input.panes.iter().find_map(Pane::tool).into_iter().for_each(|tool| model.screen.open_tool(tool));
            let kept = std::mem::take(&mut model.runs.kept);
            runs::resume(&mut model, kept, input.left_open);
            if !input.returns && !model.branches.all.is_empty() {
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
        history::sync(&mut model, None);
        inside::sync(&mut model, None);
        model
    }

    fn show_requested_history(&mut self) {
        self.screen.open.set(Pane::History, true);
        // Act as if a lesson had already chosen the ring. The History then stays until the lesson chooses another view.
        if self.learning.link.is_some() {
            self.screen.lesson_view = Some(View::Ring);
        }
    }

    /// Creates a model with a fresh cluster, and with nothing that belongs to a visitor.
    pub fn blank() -> Model {
        let player = Player::new(Model::first_setup()).expect("a fresh cluster can always be had");
        let frame = player.frame();
        let mut model = Model {
            playback: Playback::new(&player, false),
            telling: CaptionState::default(),
            talk: Rc::default(),
            heard: LastStatement::default(),
            selection: None,
            listing: Rc::default(),
            found: EventMatches::default(),
            pointed: None,
            asked: None,
            lost: Rc::default(),
            trails: operation_log::SharedOperationLog::default(),
            comparison: Rc::new(Comparison { key: "x".into(), ..Comparison::default() }),
            searching: Rc::default(),
            palette: Rc::default(),
            viewport: Viewport::default(),
            branches: Branches::default(),
            beside: None,
            said_beside: String::new(),
            sharing: Sharing::default(),
            locks: Locks::default(),
            unknown_lock: None,
            learning: Rc::default(),
            drafts: None,
            stretch: None,
            stepping: None,
            script: Rc::default(),
            hurries: false,
            step_scope: StepScope::default(),
            notice: None,
            goal: None,
            is_large: false,
            told_of_origin: false,
            screen: Screen::new(Preferences::default(), false),
            runs: Runs::default(),
            errands: Vec::new(),
            visit: Visit::default(),
            guide: Guide::default(),
            lecture: Lecture::default(),
            pending: Rc::default(),
            demo: Demo::default(),
            is_blank: false,
            stage: Stage::default(),
            inside: Inside::default(),
            article: Article::default(),
            puzzles: None,
            round: None,
            live: None,
            stopwatch: || 0.0,
            last_key: None,
            transcript: Default::default(),
            now: player.now(),
            latest: player.now(),
            reading: ThrottledFrame::new(frame.clone()),
            frame,
            player,
        };
        model.telling.update(&model.frame, &[], true);
        model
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
        let bound = self.player.bound();
        let leaves_real_run = self.player.recording().is_real();
        self.player = player;
        if let Some(live) = &mut self.live {
            (live.tracking, live.highlight) = (Tracking::Off, None);
        }
        bound.into_iter().for_each(|bound| self.player.set_memory_limit(bound));
        lesson::on_run_replaced(self);
        let tried = TriedActions { latest: None, ..std::mem::take(&mut self.guide.tried) };
        self.guide = Guide { tried, awaits_search: self.guide.awaits_search, ..Guide::default() };
        // The answer was about the previous run.
        self.screen.close_if_open(Tool::Why);
        self.stage = Stage::default();
        self.inside.valid_at = None;
        self.inside.shown = None;
        self.branches.begin();
        self.demo.no_ending_after = None;
        self.stepping = None;
        self.script = Rc::default();
        (self.beside, self.notice, self.goal, self.is_large) = (None, None, None, false);
        self.frame = self.player.frame();
        self.playback.restart(&self.player);
        if leaves_real_run {
            self.playback.choose_speed(DEFAULT_SPEED);
        }
        self.telling = CaptionState::default();
        self.telling.update(&self.frame, &[], true);
        self.heard = LastStatement::default();
        Rc::make_mut(&mut self.talk).begin();
        self.selection = None;
        self.told_of_origin = false;
        self.found = EventMatches::default();
        self.pointed = None;
        self.asked = None;
        self.listing = Rc::default();
        self.lost = Rc::default();
        self.trails = operation_log::SharedOperationLog::default();
        Rc::make_mut(&mut self.comparison).tried.clear();
        // The next step of a lesson often continues the same run. Check the History's layout again instead of clearing
        // it, so that the picture doesn't jump.
        self.viewport.doubt();
        (self.now, self.latest) = (self.player.now(), self.player.now());
    }
}
