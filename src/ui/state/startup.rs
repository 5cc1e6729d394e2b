//! Creates the model when the page loads, and resets it when another run opens.

use std::rc::Rc;

use crate::lesson::view::View;
use crate::recording::Player;
use crate::recording::link::locks::Locks;
use crate::sim::statement::{Refused, Setup};
use crate::ui::state::caption::CaptionState;
use crate::ui::state::console::state::ConsoleState;
use crate::ui::state::find::event_list::found::EventMatches;
use crate::ui::state::find::operation_log;
use crate::ui::state::find::reads::Comparison;
use crate::ui::state::model::{Model, StartupInput};
use crate::ui::state::run::{runs, sharing};
use crate::ui::state::screen::panes;
use crate::ui::state::time::playback::Playback;
use crate::ui::state::time::throttled_frame::ThrottledFrame;
use crate::ui::state::time::vertical::VerticalHistory;
use crate::ui::state::time::viewport::Viewport;
use crate::ui::state::time::window::Window;
use crate::ui::state::types::article::Article;
use crate::ui::state::types::branches::Branches;
use crate::ui::state::types::guide::Guide;
use crate::ui::state::types::inside::Inside;
use crate::ui::state::types::last_statement::LastStatement;
use crate::ui::state::types::layout::Tool;
use crate::ui::state::types::lesson::LessonState;
use crate::ui::state::types::live::Tracking;
use crate::ui::state::types::panes::Pane;
use crate::ui::state::types::playlist::Playlist;
use crate::ui::state::types::runs::Runs;
use crate::ui::state::types::screen::Screen;
use crate::ui::state::types::sharing::Sharing;
use crate::ui::state::types::stage::Stage;
use crate::ui::state::{guide, history, inside, lesson, navigation};

impl Model {
    /// Creates the model. It opens the run in the URL or the last saved one, or else a new cluster of five
    /// servers.
    pub fn new(remembered: StartupInput) -> Model {
        let player = Player::new(Model::first_setup()).expect("a fresh cluster can always be had");
        let frame = player.frame();
        let mut model = Model {
            playback: Playback::new(&player, remembered.still),
            telling: CaptionState::default(),
            talk: Rc::new(ConsoleState::new(remembered.history)),
            heard: LastStatement::default(),
            selection: None,
            listing: Rc::default(),
            found: EventMatches::default(),
            pointed: None,
            asked: None,
            is_paused_by_explanation: false,
            lost: Rc::default(),
            trails: operation_log::SharedOperationLog::default(),
            comparison: Rc::new(Comparison { key: "x".into(), ..Comparison::default() }),
            searching: Rc::default(),
            palette: Rc::default(),
            viewport: Viewport::default(),
            window: Window::default(),
            upright: VerticalHistory::default(),
            branches: Branches::default(),
            beside: None,
            said_beside: String::new(),
            sharing: Sharing::default(),
            locks: Locks::default(),
            learning: Rc::new(LessonState::new(&remembered.progress)),
            drafts: None,
            stretch: None,
            stepping: None,
            hurries: false,
            notice: None,
            goal: None,
            hand_moved: false,
            is_large: false,
            told_of_origin: false,
            screen: Screen::new(remembered.look, remembered.dark_system),
            runs: Runs::default(),
            errands: Vec::new(),
            guide: Guide { idle_time: remembered.fragment.is_empty().then_some(0.0), ..Guide::default() },
            playlist: Playlist::default(),
            is_blank: false,
            stage: Stage::default(),
            inside: Inside::default(),
            article: Article::default(),
            puzzles: None,
            live: None,
            stopwatch: || 0.0,
            last_key: None,
            now: player.now(),
            latest: player.now(),
            reading: ThrottledFrame::new(frame.clone()),
            frame,
            player,
        };
        model.screen.embedded = remembered.embedded;
        model.screen.open = remembered.panes;
        panes::read_fields(&mut model);
        model.telling.update(&model.frame, &[], true);
        runs::resume(&mut model, remembered.runs, remembered.left_open);
        match remembered.returns {
            true => sharing::reopen_after_reload(&mut model, &remembered.fragment),
            false if remembered.fragment.is_empty() => {}
            false => sharing::open(&mut model, &remembered.fragment),
        }
        navigation::remember_address(&mut model, &remembered.fragment);
        model.branches.clear_undo_stack();
        // If the URL asks for the History, act as if the lesson had already chosen the ring. The History then stays
        // open until the lesson chooses a different view.
        if remembered.panes.has(Pane::History) && model.learning.link.is_some() {
            model.screen.lesson_view = Some(View::Ring);
        }
        history::sync(&mut model, None);
        inside::sync(&mut model, None);
        panes::write_fields(&mut model);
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
        let bound = self.player.bound();
        let leaves_real_run = self.player.recording().is_real();
        self.player = player;
        if let Some(live) = &mut self.live {
            (live.tracking, live.highlight) = (Tracking::Off, None);
        }
        bound.into_iter().for_each(|bound| self.player.set_memory_limit(bound));
        lesson::on_run_replaced(self);
        guide::reset(self);
        // The answer was about the previous run.
        self.screen.close_if_open(Tool::Why);
        self.is_paused_by_explanation = false;
        self.stage = Stage::default();
        self.playlist.recorded_until = None;
        self.inside.valid_at = None;
        self.inside.shown = None;
        self.branches.begin();
        self.stepping = None;
        (self.beside, self.notice, self.goal, self.is_large) = (None, None, None, false);
        self.frame = self.player.frame();
        let Playback { stop, is_pause_chosen, .. } = self.playback;
        self.playback = Playback::new(&self.player, self.playback.still);
        if is_pause_chosen {
            self.playback.choose_pause();
        }
        if !leaves_real_run {
            self.playback.stop = stop;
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
