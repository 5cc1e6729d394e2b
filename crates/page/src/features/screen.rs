//! Works out the layout, and opens and closes tools and menus.

pub mod dialogs;
pub mod layers;
pub mod panes;
pub mod preferences;

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::features::compare::state::RunComparison;
use crate::features::lessons;
use crate::features::lessons::state::LessonState;
use crate::features::puzzles::state::Mode;
use crate::features::story::notes;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::{Layout, LibraryTab, Narrator, Overlay, Picture, SurfaceKind, Tool};
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::page::{ActivityRef, Page};
use crate::model::run::Run;
use crate::model::screen::{Dialog, Screen};
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

impl<'a> Page<'a> {
    pub fn layout(&self) -> Layout {
        let surface = match (self.surface.is_embedded, self.surface.is_presenting) {
            (true, _) => SurfaceKind::Embedded,
            (false, true) => SurfaceKind::Presenting,
            (false, false) => SurfaceKind::Page,
        };
        let picture = match (self.shows_history(), self.screen.prefers_logs && !self.screen.parting) {
            _ if self.shows_puzzles() => Picture::Puzzle,
            _ if self.shows_chart() => Picture::Chart,
            (true, _) => Picture::History,
            (false, true) => Picture::Logs,
            (false, false) => Picture::Ring,
        };
        let tool = match self.activity {
            ActivityRef::Run(..) => self.screen.tool(),
            ActivityRef::Puzzle(open) => (matches!(open.mode(), Mode::Own { .. })
                && !self.surface.asks_class())
            .then_some(Tool::Editor),
            ActivityRef::Loading(_)
            | ActivityRef::Connecting
            | ActivityRef::Practice(_)
            | ActivityRef::Rule(_) => None,
        };
        Layout {
            surface,
            picture,
            narrator: self.narrator(surface, picture),
            tool,
            overlay: self.screen.overlay(),
        }
    }

    fn narrator(&self, surface: SurfaceKind, picture: Picture) -> Option<Narrator> {
        match self.activity {
            ActivityRef::Connecting => None,
            ActivityRef::Practice(_) | ActivityRef::Rule(_) => Some(Narrator::Case),
            ActivityRef::Puzzle(_) => Some(Narrator::Puzzle),
            ActivityRef::Loading(_) | ActivityRef::Run(_, Role::Lesson(_)) => Some(Narrator::Lesson),
            ActivityRef::Run(run, _) if run.script.is_some() => Some(Narrator::Script),
            ActivityRef::Run(..) if self.with_run().is_some_and(|page| notes::are_told(&page)) => {
                Some(Narrator::Notes)
            }
            ActivityRef::Run(..) => {
                (surface == SurfaceKind::Page && !picture.is_over_time()).then_some(Narrator::Card)
            }
        }
    }

    /// Returns the comparison that covers the page; `None` if none is open.
    pub fn comparison_shown(&self) -> Option<&'a RunComparison> {
        self.run()?
            .compare
            .shown()
            .map(|both| &**both)
            .filter(|_| self.screen.dialog == Some(Dialog::Comparison))
    }

    /// Returns whether the selected server, link, message or client has its menu open.
    pub fn has_menu(&self) -> bool {
        let is_pressable = !matches!(
            self.run().and_then(|run| run.selection),
            None | Some(Selection::Entry(..) | Selection::Event(_))
        );
        is_pressable && !self.screen.hides_menu && !self.screen.parting
    }

    /// Returns whether the page uses the paper's words: by the switch, in practice unless the switch was turned off, or in
    /// a lesson or challenge that isn't for beginners, or in a story that asks for them.
    pub fn has_paper_words(&self) -> bool {
        let is_for_experts = |open: &Rc<LessonState>| {
            let is_first_challenge =
                open.lesson().is_none() && open.sheet().is_some_and(|overlay| overlay.challenge.level == 1);
            !is_first_challenge && !open.is_lesson_for_beginners()
        };
        let is_chosen_by_lesson =
            self.lesson().is_some_and(is_for_experts) || lessons::subject::of(self).has_paper_words;
        let is_practice = self.practice().is_some()
            || self.rule_sheet().is_some()
            || self.role().is_some_and(Role::is_mistake)
            || self.is_run_of_figure_2()
            || matches!(self.screen.library_tab(), Some(LibraryTab::Practice | LibraryTab::Figure2(_)));
        self.visitor.wants_paper_words.unwrap_or(is_practice)
            || is_chosen_by_lesson && !self.visitor.overrules_lessons
    }
}

/// Closes the tool. Closing *Inside* or *Why?* also ends the selection that it was about.
pub(crate) fn close_tool(screen: &mut Screen, selection: &mut Option<Selection>) {
    if matches!(screen.tool(), Some(Tool::Inside | Tool::Why)) {
        *selection = None;
    }
    screen.close_tool();
}

/// Drops the state of a tool or menu that is no longer open. A run that *Why?* has paused goes on.
pub fn sync(run: &mut Run, screen: &mut Screen) {
    if screen.tool() != Some(Tool::Why) {
        run.explanation = None;
        run.selection.take_if(|it| matches!(it, Selection::Event(_)));
        run.timeline.playback_mut().lift(Pause::Why);
    }
    run.compare.sync(&mut run.timeline, screen);
    if run.log_editor.is_none() {
        screen.close_if_open(Tool::Editor);
    }
    if screen.expanded_menu != run.selection {
        screen.expanded_menu = None;
    }
}

/// Closes the selection's menu. *Inside* goes on showing the selection.
pub(crate) fn close_menu(screen: &mut Screen, selection: &mut Option<Selection>) {
    screen.hides_menu = true;
    if screen.tool() != Some(Tool::Inside) {
        *selection = None;
    }
}

/// Notes that the browser closed a dialog; another one may be open already.
pub(crate) fn on_dialog_closed(screen: &mut Screen, dialog: Dialog) {
    screen.dialog = screen.dialog.filter(|open| *open != dialog);
}

/// Says that a picture is on the clipboard: in the dialog that asked for the picture, or else in a notice.
pub(crate) fn report_copied_picture(screen: &mut Screen, name: &str) {
    let text = phrase!("picture.copied", name = name).to_string();
    if screen.overlay() == Some(Overlay::Share) {
        screen.status = text;
    } else {
        screen.notice = Some(Notice { text, offer: None });
    }
}

/// Focuses the command field. If the window has no room for the field, the browser layer opens *Commands*.
pub(crate) fn go_to_command(role: &Role, cx: &mut Context) {
    if !cx.surface.keeps_layout() || role.lesson().is_some() {
        cx.effects.push(Effect::FocusCommand);
    }
}

/// Opens the tool *Commands*, and focuses the command field.
pub(crate) fn go_to_console(role: &Role, cx: &mut Context) {
    cx.screen.open_tool(Tool::Commands);
    go_to_command(role, cx);
}

/// Resumes playback after a command, and uncovers the ring, so that the user can watch the result. If the user chose to
/// pause, playback stays paused.
pub(crate) fn watch_command(run: &mut Run, role: &Role, cx: &mut Context) {
    run.guide.keep_watching(&run.timeline);
    if role.behaviour(cx.surface).resumes_after_command() {
        run.timeline.playback_mut().resume();
        cx.screen.close_if_open(Tool::Why);
        close_menu(cx.screen, &mut run.selection);
    }
}
