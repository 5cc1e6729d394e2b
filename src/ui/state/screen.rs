//! Opens and closes panes, tabs and dialogs, and switches the theme.

use crate::sim::statement::{Ends, Party};
use crate::ui::base::selection::Selection;
use crate::ui::state::lesson;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, SideEffect};
use crate::ui::state::run::runs::autosave;
use crate::ui::state::types::panes::{Pane, Panes};
use crate::ui::state::types::press::Focus;
use crate::words::language::current;

pub use crate::ui::state::types::screen::{Dialog, Panel, Preferences, Rail, Screen, Theme};

impl Model {
    /// Returns the panes on the screen: those that were opened, and those that a selection or a lesson needs.
    pub(crate) fn panes(&self) -> Panes {
        let screen = &self.screen;
        let mut panes = screen.open;
        let inspects = self.asked.is_some()
            || match self.selection {
                Some(Selection::Message(_)) => true,
                Some(Selection::Server(_)) if self.has_paper_words() => true,
                selection => selection.is_some() && !screen.present && !self.has_menu(),
            };
        panes.set(
            Pane::Inspector,
            (panes.has(Pane::Inspector) || inspects) && !screen.folded && !screen.embedded,
        );
        panes.set(Pane::Console, panes.has(Pane::Console) && !screen.folded);
        panes
    }

    /// Returns whether the selected server or link has its menu open. In the dense layout, or with the inspector open,
    /// it is inspected instead.
    pub(crate) fn has_menu(&self) -> bool {
        let is_pressable = matches!(
            self.selection,
            Some(
                Selection::Server(_)
                    | Selection::Link(Ends { from: Party::Server(_), to: Party::Server(_), .. })
            )
        );
        let is_inspected =
            self.asked.is_some() || self.screen.open.has(Pane::Inspector) && !self.screen.folded;
        is_pressable && !is_inspected && !self.is_workbench() && !self.screen.embedded && !self.screen.parting
    }

    /// Returns whether the command line is on the stage. There is only one, and the console or a lesson may have it.
    pub(crate) fn has_stage_field(&self) -> bool {
        let has_console = self.panes().has(Pane::Console) && self.screen.rail == Rail::Console;
        !has_console && self.learning.link.is_none() && !self.screen.embedded
    }

    /// Returns whether the page uses the paper's words: by the switch, or in a lesson or challenge that isn't for
    /// beginners.
    pub(crate) fn has_paper_words(&self) -> bool {
        let learning = &self.learning;
        let is_first_challenge = learning.lesson.is_none()
            && learning.sheet.as_ref().is_some_and(|sheet| sheet.challenge.level == 1);
        let is_chosen_by_lesson =
            learning.link.is_some() && !is_first_challenge && !learning.is_lesson_for_beginners();
        self.screen.wants_paper_words || is_chosen_by_lesson && !self.screen.overrules_lessons
    }

    /// Selects the wording for everything that is drawn next, and rewords the caption if the wording has changed.
    pub(crate) fn select_words(&mut self) {
        if current::has_paper_words() == self.has_paper_words() {
            return;
        }
        current::select_paper_words(self.has_paper_words());
        if let Some(event) = self.telling.told.event.filter(|_| !self.telling.told.broken) {
            self.telling.show_event(event, self.player.events(), &self.frame);
            self.reading.told = self.telling.told.clone();
        }
    }

    /// Returns whether to use the dense layout, with smaller type: in a lesson, or with two or
    /// more panes open.
    pub(crate) fn is_workbench(&self) -> bool {
        self.learning.link.is_some()
            || (self.screen.open.iter().filter(|pane| *pane != Pane::History).count() > 1
                && !self.screen.present
                && !self.screen.embedded)
    }
}

/// Opens a pane, or closes it if it is open.
pub(crate) fn toggle(model: &mut Model, pane: Pane) {
    let opens = !model.panes().has(pane);
    match pane {
        Pane::Console if opens || model.screen.rail == Rail::Learn => {
            return model.screen.show_rail(Rail::Console);
        }
        Pane::Console if model.learning.link.is_some() => return model.screen.show_rail(Rail::Learn),
        Pane::History if opens && model.learning.link.is_none() => model.screen.panel = Panel::History,
        Pane::Inspector if opens => (model.screen.folded, model.screen.panel) = (false, Panel::Server),
        Pane::Console | Pane::History | Pane::Inspector | Pane::Legend => {}
    }
    match opens {
        true => model.screen.open.set(pane, true),
        false => close(model, pane),
    }
}

/// Closes a pane. Closing the inspector ends the selection, and closing the rail ends the lesson.
pub(crate) fn close(model: &mut Model, pane: Pane) {
    match pane {
        Pane::Inspector => (model.selection, model.asked) = (None, None),
        Pane::Console => {
            lesson::update(model, LessonMsg::Leave);
            model.screen.rail = Rail::Console;
        }
        Pane::History | Pane::Legend => {}
    }
    model.screen.open.set(pane, false);
}

/// Shows the logs or the lesson on a phone once the pane that was in their place is gone.
pub(crate) fn sync_panel(model: &mut Model) {
    let panes = model.panes();
    if model.screen.panel.pane().is_some_and(|pane| pane != Pane::History && !panes.has(pane)) {
        let is_learning = model.screen.rail == Rail::Learn && panes.has(Pane::Console);
        model.screen.panel = if is_learning { Panel::Learn } else { Panel::Logs };
    }
}

/// Shows all actions of the selection, or only the main ones. If neither a menu nor the bar under the ring has the
/// actions, the inspector has them, so it must not stay hidden.
pub(crate) fn expand_menu(model: &mut Model, expands: bool) {
    model.screen.expanded_menu = model.selection.filter(|_| expands);
    model.screen.folded &= model.has_menu() || model.screen.present || model.screen.embedded;
}

/// Opens a tab of the left rail.
pub(crate) fn open_rail(model: &mut Model, rail: Rail) {
    model.screen.dialog.take_if(|dialog| *dialog == Dialog::Menu);
    match rail {
        Rail::Learn => lesson::update(model, LessonMsg::Show),
        rail => model.screen.show_rail(rail),
    }
}

/// Shows another panel on a phone.
pub(crate) fn open_panel(model: &mut Model, panel: Panel) {
    let screen = &mut model.screen;
    let has_history = screen.open.has(Pane::History) && panel != Panel::Logs;
    (screen.panel, screen.open, screen.folded) = (panel, Panes::default(), false);
    screen.open.set(Pane::History, has_history);
    panel.pane().into_iter().for_each(|pane| screen.open.set(pane, true));
    if panel == Panel::Rail && screen.rail == Rail::Learn {
        screen.rail = Rail::Console;
    }
}

/// Opens a dialog. The palette has its own `open`, which also fills it.
pub(crate) fn open_dialog(model: &mut Model, dialog: Dialog) {
    // Clear the old status message, which would be misleading in a new dialog.
    model.runs.said.clear();
    model.runs.is_too_large = !autosave::is_storable(model);
    model.screen.dialog = Some(dialog);
}

/// Notes that the browser closed a dialog; another one may be open already.
pub(crate) fn on_dialog_closed(model: &mut Model, dialog: Dialog) {
    model.screen.dialog = model.screen.dialog.filter(|open| *open != dialog);
}

/// Shows why a picture wasn't saved: in the dialog that asked for the picture, or else in the headline.
pub(crate) fn report_unsaved_picture(model: &mut Model, why: &str) {
    let text = format!("The picture cannot be saved: {why}.");
    if model.screen.dialog == Some(Dialog::Picture) {
        model.runs.said = text;
    } else if model.screen.dialog == Some(Dialog::Share) {
        model.sharing.said = text;
    } else {
        model.telling.refuse(model.now, &text);
    }
}

/// Begins or ends the presentation.
pub(crate) fn toggle_presenting(model: &mut Model) {
    model.screen.set_presenting(!model.screen.present);
    model.errands.push(SideEffect::Paint);
}

/// Switches between the paper's words and everyday ones.
pub(crate) fn toggle_paper_words(model: &mut Model) {
    let wants = !model.has_paper_words();
    let screen = &mut model.screen;
    (screen.wants_paper_words, screen.overrules_lessons) = (wants, !wants && model.learning.link.is_some());
    screen.dialog = None;
    model.errands.push(SideEffect::KeepLook);
}

/// Makes a light page dark, and a dark one light.
pub(crate) fn change_theme(model: &mut Model) {
    let theme = if model.screen.is_dark() { Theme::Light } else { Theme::Dark };
    apply_preferences(model, Preferences { theme, ..model.screen.look });
}

/// Returns what a press of Escape does. Each press closes one thing: first a dialog, a field or a selection, then a pane,
/// and last the presenter view.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn message_for_escape(model: &Model, focus: Focus) -> Msg {
    let screen = &model.screen;
    let is_typing = focus == Focus::Text || model.stage.help.is_some() || model.stage.mistake.is_some();
    let has_selection = model.selection.is_some() || model.asked.is_some() || screen.parting;
    if screen.dialog.is_some() || is_typing || has_selection || screen.embedded {
        return Msg::Escape;
    }
    message_to_close_pane(model).unwrap_or(if screen.present { Msg::Present } else { Msg::Escape })
}

/// Returns the message that closes one pane; `None` if Escape may close none. The History is a view, like the ring, and
/// closing a lesson or a class's results would lose work.
fn message_to_close_pane(model: &Model) -> Option<Msg> {
    if model.shows_puzzles() {
        return None;
    }
    let panes = model.panes();
    let pane = [Pane::Legend, Pane::Inspector, Pane::Console].into_iter().find(|pane| panes.has(*pane))?;
    let learning = &model.learning;
    if pane != Pane::Console || learning.link.is_none() && learning.results.is_none() {
        Some(Msg::Close(pane))
    } else if model.screen.rail != Rail::Learn {
        Some(Msg::Rail(Rail::Learn))
    } else {
        learning.aside.is_some().then_some(Msg::Learn(LessonMsg::CloseAside))
    }
}

/// Closes the dialog, or ends grouping, or else clears the selection.
pub(crate) fn escape(model: &mut Model) {
    let screen = &mut model.screen;
    if screen.dialog.is_some() {
        screen.dialog = None;
    } else if screen.parting {
        screen.parting = false;
    } else {
        model.selection = None;
        model.asked = None;
        model.errands.push(SideEffect::LeaveLine);
    }
}

/// Applies and saves the user's preferences.
pub(crate) fn apply_preferences(model: &mut Model, look: Preferences) {
    model.screen.look = look;
    model.errands.extend([SideEffect::Paint, SideEffect::KeepLook]);
}

/// Focuses the command line, on the stage if it is there.
pub(crate) fn go_to_command(model: &mut Model) {
    if !model.has_stage_field() {
        return go_to_console(model);
    }
    model.screen.panel = Panel::Logs;
    model.errands.push(SideEffect::FocusCommand);
}

/// Opens the console, and focuses its command line.
pub(crate) fn go_to_console(model: &mut Model) {
    if model.screen.embedded {
        return;
    }
    // A lesson's task has its own command line, so stay in the lesson.
    let is_here =
        model.screen.rail == Rail::Learn && model.learning.task().is_some() && model.learning.is_staged();
    model.screen.show_rail(if is_here { Rail::Learn } else { Rail::Console });
    model.errands.push(SideEffect::FocusCommand);
}
