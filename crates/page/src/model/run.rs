//! A run, the position in it, and all that the page knows about it.

use crate::base::selection::Selection;
use crate::features::branches::state::Branches;
use crate::features::chart::state::ChartState;
use crate::features::commands::console::issued::Listing;
use crate::features::commands::console::line::LineContent;
use crate::features::commands::console::output::Output;
use crate::features::commands::state::Commands;
use crate::features::compare::state::Compare;
use crate::features::demo::state::Demo;
use crate::features::events::tool::Events;
use crate::features::guide::state::Guide;
use crate::features::history::viewport::Viewport;
use crate::features::inside::state::Inside;
use crate::features::log_editor::state::LogEditor;
use crate::features::reads::Comparison;
use crate::features::runs::state::TextHash;
use crate::features::runs::warnings::Warnings;
use crate::features::script::state::{ScriptProgress, ScriptRunner};
use crate::features::why::state::OpenExplanation;
use crate::model::layout::Tool;
use crate::model::screen::Screen;
use crate::model::services::Services;
use crate::model::surface::Surface;
use crate::model::visitor::Visitor;
use crate::recording::Player;
use crate::sim::statement::Setup;
use crate::story::TriedActions;
use crate::story::inside::CloseUp;
use crate::timeline::Timeline;
use std::rc::Rc;

/// A timeline, and the state of each feature that looks into it.
#[derive(Clone)]
pub struct Run {
    pub name: String,
    /// The hash of the run as this tab last read or wrote it, which shows changes by another tab; `None` if the run was
    /// never saved.
    pub seen: Option<TextHash>,
    /// Why the latest save has failed; `None` if it hasn't.
    pub save_error: Option<String>,
    pub timeline: Timeline,
    pub selection: Option<Selection>,
    pub events: Events,
    /// The hovered or focused item.
    pub hovered: Option<Selection>,
    /// The open answer to "Why?", if there is one.
    pub explanation: Option<Rc<OpenExplanation>>,
    /// The latest comparison of the four read modes.
    pub read_comparison: Rc<Comparison>,
    /// What the History shows.
    pub viewport: Viewport,
    pub chart: ChartState,
    /// The run's branches and the undo stack.
    pub branches: Branches,
    pub compare: Compare,
    /// The open script file.
    pub script: Option<Rc<ScriptRunner>>,
    pub script_progress: Rc<ScriptProgress>,
    pub warnings: Warnings,
    pub guide: Guide,
    pub demo: Demo,
    pub commands: Commands,
    /// The tool *Edit the logs*; `None` until it is opened.
    pub log_editor: Option<Rc<LogEditor>>,
    pub inside: Inside,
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
        self.timeline.fit(services.stopwatch, services.memory_limit);
        self.timeline.playback_mut().reduced_motion = surface.reduces_motion;
        self.guide.tried.scenarios.clone_from(&visitor.seen_scenarios);
        surface.history_size.into_iter().for_each(|(width, height)| self.viewport.measure(width, height));
    }

    /// Creates a run whose playhead is where the player is.
    pub fn new(player: Player) -> Run {
        Run {
            name: String::new(),
            seen: None,
            save_error: None,
            timeline: Timeline::new(player),
            selection: None,
            events: Events::default(),
            hovered: None,
            explanation: None,
            read_comparison: Rc::new(Comparison::of_key("x")),
            viewport: Viewport::default(),
            chart: ChartState::default(),
            branches: Branches::default(),
            compare: Compare::default(),
            script: None,
            script_progress: Rc::default(),
            warnings: Warnings::default(),
            guide: Guide::default(),
            demo: Demo::default(),
            commands: Commands::default(),
            inside: Inside::default(),
            log_editor: None,
        }
    }

    /// Goes on with another player in the same place. All starts afresh but the name, and what the visitor has chosen.
    pub fn replace(&mut self, player: Player, screen: &mut Screen) {
        let old = std::mem::replace(self, Run::new(player));
        self.timeline.succeed(old.timeline);
        self.name = old.name;
        self.seen = old.seen;
        self.save_error = old.save_error;
        self.guide.tried = TriedActions { latest: None, ..old.guide.tried };

        self.inside = old.inside.for_next_run();
        self.demo = old.demo;
        self.demo.restore_ending(None);
        self.read_comparison = Rc::new(Comparison::of_key(old.read_comparison.key()));
        self.branches = old.branches;
        self.branches.begin();
        self.commands.succeed(old.commands, &self.timeline);
        // The next step of a lesson often continues the same run. Check the History's layout again instead of clearing
        // it, so that the picture doesn't jump.
        self.viewport = old.viewport;
        self.viewport.doubt();
        // The answer and the notice were about the previous run.
        screen.close_if_open(Tool::Why);
        screen.notice = None;
    }

    /// Renames the run, also in its undo steps, and returns the old name.
    pub(crate) fn rename(&mut self, name: String) -> String {
        self.branches.renamed(&self.name, &name);
        std::mem::replace(&mut self.name, name)
    }

    /// Brings the features up to date with what has happened to the timeline. Returns whether there is something to save.
    ///
    /// The shell calls this after each handler.
    pub(crate) fn catch_up(&mut self) -> bool {
        let changes = self.timeline.take_changes();
        if changes.has_sought {
            // Something else is under the pointer now.
            self.hovered = None;
        }
        if changes.has_reached_stop {
            self.viewport.return_to_playhead();
        }
        if changes.has_new_frame {
            self.clear_stale_selection();
        }
        std::mem::take(&mut self.branches.has_new_step) || changes.is_edited
    }

    /// Clears the selection if its item no longer exists, such as a delivered message.
    pub(crate) fn clear_stale_selection(&mut self) {
        if self.selection.is_some_and(|thing| !thing.exists_in(self.timeline.frame(), self.timeline.player()))
        {
            self.explanation = None;
            self.selection = None;
        }
    }

    /// Returns the close-up that *Inside* shows; `None` if the tool is closed, or shows a link, an entry or a client.
    pub fn close_up(&self) -> Option<&Rc<CloseUp>> {
        self.inside.current(&self.timeline, self.selection)
    }

    /// Returns the open branch as *Commands* reads it.
    pub fn listing(&self) -> Listing<'_> {
        Listing::of(self.timeline.player(), self.commands.output(), self.timeline.now())
    }

    pub(crate) fn output_mut(&mut self) -> &mut Output {
        self.commands.output_mut()
    }

    /// Adds a line to the transcript.
    pub fn print(&mut self, line: LineContent) {
        self.commands.print(&self.timeline, line);
    }
}

impl AsMut<Timeline> for Run {
    fn as_mut(&mut self) -> &mut Timeline {
        &mut self.timeline
    }
}
