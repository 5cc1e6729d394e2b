//! Opens and closes tools and dialogs, and switches the theme.

pub mod panes;

use std::rc::Rc;

use crate::activities::lesson;
use crate::base::selection::Selection;
use crate::commands;
use crate::model::Model;
use crate::model::action::{Action, PageAction, TimeAction, ToolAction};
use crate::model::compare_runs::RunComparison;
use crate::model::layout::{Host, Layout, Narrator, Picture, Section, Sheet, Shelf, Tool};
use crate::model::lesson::LessonAction;
use crate::model::lesson::LessonState;
use crate::model::msg::Effect;
use crate::model::press::Focus;
use crate::model::puzzles::Mode;
use crate::model::run::Run;
use crate::model::runs::Runs;
use crate::model::screen::TextSize;
use crate::model::time::playback::Pause;
use crate::run::autosave;
use crate::time::notes;
use crate::words::language::{current, phrase};

use crate::model::screen::{Dialog, Preferences, Screen, Theme};

impl Model {
    pub fn layout(&self) -> Layout {
        let screen = &self.screen;
        let host = match (screen.embedded, screen.present) {
            (true, _) => Host::Embedded,
            (false, true) => Host::Presenting,
            (false, false) => Host::Page,
        };
        let sheet = screen.sheet();
        if self.practice.is_some() {
            return Layout {
                host,
                picture: Picture::Puzzle,
                narrator: Some(Narrator::Case),
                tool: None,
                sheet,
            };
        }
        if let Some(puzzles) = self.puzzles.as_ref().filter(|_| self.shows_puzzles()) {
            let tool = (matches!(puzzles.mode, Mode::Own { .. }) && !screen.present).then_some(Tool::Editor);
            return Layout { host, picture: Picture::Puzzle, narrator: Some(Narrator::Puzzle), tool, sheet };
        }
        let picture = match (self.shows_history(), screen.prefers_logs && !screen.parting) {
            (true, _) => Picture::History,
            (false, true) => Picture::Logs,
            (false, false) => Picture::Ring,
        };
        Layout { host, picture, narrator: self.narrator(host, picture), tool: screen.tool(), sheet }
    }

    fn narrator(&self, host: Host, picture: Picture) -> Option<Narrator> {
        if self.lesson.link.is_some() {
            Some(Narrator::Lesson)
        } else if self.run.script.is_some() {
            Some(Narrator::Script)
        } else if notes::are_told(self) {
            Some(Narrator::Notes)
        } else {
            (host == Host::Page && picture != Picture::History).then_some(Narrator::Card)
        }
    }

    /// Returns the comparison that covers the page; `None` if none is open.
    pub fn comparison_shown(&self) -> Option<&RunComparison> {
        self.run.run_comparison.as_deref().filter(|_| self.screen.dialog == Some(Dialog::Beside))
    }

    /// Returns whether the selected server, link, message or client has its menu open.
    pub fn has_menu(&self) -> bool {
        let is_pressable =
            !matches!(self.run.selection, None | Some(Selection::Entry(..) | Selection::Event(_)));
        is_pressable && !self.screen.hides_menu && !self.screen.parting
    }

    /// Returns whether the page uses the paper's words: by the switch, in practice unless the switch was turned off, or in
    /// a lesson or challenge that isn't for beginners, or in a story that asks for them.
    pub fn has_paper_words(&self) -> bool {
        let learning = &self.lesson;
        let is_first_challenge = learning.lesson.is_none()
            && learning.sheet.as_ref().is_some_and(|sheet| sheet.challenge.level == 1);
        let is_chosen_by_lesson =
            learning.link.is_some() && !is_first_challenge && !learning.is_lesson_for_beginners()
                || lesson::subject::of(self).has_paper_words;
        let is_practice = self.practice.is_some()
            || self.activity().is_mistake()
            || self.is_run_of_figure_2()
            || matches!(self.screen.shelf(), Some(Shelf::Practice | Shelf::Figure2(_)));
        self.screen.wants_paper_words.unwrap_or(is_practice)
            || is_chosen_by_lesson && !self.screen.overrules_lessons
    }

    /// Selects the wording for everything that is drawn next, and rewords the caption if the wording has changed.
    pub fn select_words(&mut self) {
        if current::has_paper_words() == self.has_paper_words() {
            return;
        }
        current::select_paper_words(self.has_paper_words());
        if let Some(event) = self.run.caption.told.event {
            match self
                .run
                .frame
                .violations
                .iter()
                .find(|it| it.event == event && self.run.caption.told.broken)
            {
                Some(violation) => {
                    self.run.caption.show_violation(violation, self.run.player.events(), &self.run.frame)
                }
                None => self.run.caption.show_event(event, self.run.player.events(), &self.run.frame),
            }
            self.run.throttled_frame.told = self.run.caption.told.clone();
        }
    }
}

/// Closes the tool. Closing *Inside* or *Why?* also ends the selection that it was about.
pub fn close_tool(screen: &mut Screen, selection: &mut Option<Selection>) {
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
        run.playback.lift(Pause::Why);
    }
    if run.stage.log_editor.is_none() {
        screen.close_if_open(Tool::Editor);
    }
    if screen.expanded_menu != run.selection {
        screen.expanded_menu = None;
    }
}

/// Closes the selection's menu. *Inside* goes on showing the selection.
pub fn close_menu(screen: &mut Screen, selection: &mut Option<Selection>) {
    screen.hides_menu = true;
    if screen.tool() != Some(Tool::Inside) {
        *selection = None;
    }
}

/// Opens a tab of the library.
pub fn open_library(model: &mut Model, shelf: Shelf) {
    open_dialog(model, Dialog::Runs);
    model.screen.open_library(shelf);
    lesson::opening::request_index(model);
    Rc::make_mut(&mut model.lesson).shows_homework_form = false;
}

pub fn open_homework_form(model: &mut Model) {
    open_library(model, Shelf::Teaching);
    let learning = Rc::make_mut(&mut model.lesson);
    learning.close_results();
    learning.shows_homework_form = true;
}

/// Opens a dialog, or the tool that has its content. The palette has its own `open`, which also fills it.
pub fn open_dialog(model: &mut Model, dialog: Dialog) {
    // Clear the old status message, which would be misleading in a new dialog.
    model.runs.said.clear();
    model.runs.is_too_large = !autosave::is_storable(model);
    match dialog {
        Dialog::NewRun => model.screen.open_section(Section::NewRun),
        Dialog::Health => model.screen.open_section(Section::Health),
        Dialog::Branches => model.screen.open_tool(Tool::Branches),
        Dialog::Scenarios => model.screen.open_library(Shelf::Scenarios),
        Dialog::Keys
        | Dialog::Look
        | Dialog::Runs
        | Dialog::Palette
        | Dialog::Picture
        | Dialog::About
        | Dialog::Beside
        | Dialog::Share
        | Dialog::Menu => {}
    }
    model.screen.dialog = Some(dialog);
}

/// Notes that the browser closed a dialog; another one may be open already.
pub fn on_dialog_closed(screen: &mut Screen, dialog: Dialog) {
    screen.dialog = screen.dialog.filter(|open| *open != dialog);
}

/// Shows why a picture wasn't saved: in the dialog that asked for the picture, or else in the headline.
pub fn report_unsaved_picture(run: &mut Run, runs: &mut Runs, screen: &Screen, why: &str) {
    let text = phrase!("picture.failed", why = why).to_string();
    if screen.sheet() == Some(Sheet::Share) {
        runs.said = text;
    } else {
        run.caption.refuse(run.now, &text);
    }
}

/// Begins or ends the presentation.
pub fn toggle_presenting(model: &mut Model) {
    model.screen.dialog = None;
    // The captions stay when the presentation ends, so that the stop stays too.
    if notes::are_told(model) {
        notes::tell(model);
    }
    model.run.guide.extends_demo = false;
    model.screen.set_presenting(!model.screen.present);
    model.effects.push(Effect::Paint);
}

/// Switches between the paper's words and everyday ones.
pub fn toggle_paper_words(model: &mut Model) {
    let wants = !model.has_paper_words();
    let is_chosen = model.lesson.link.is_some() || lesson::subject::of(model).has_paper_words;
    let screen = &mut model.screen;
    (screen.wants_paper_words, screen.overrules_lessons) = (Some(wants), !wants && is_chosen);
    screen.dialog = None;
    model.effects.push(Effect::SavePreferences);
}

/// Applies and saves the size of the presenter view's text. Does nothing in other views, where the change wouldn't show.
pub fn set_text_size(model: &mut Model, size: TextSize) {
    if model.screen.present {
        model.screen.text_size = size;
        model.effects.extend([Effect::Paint, Effect::SavePreferences]);
    }
}

/// Makes a light page dark, and a dark one light.
pub fn change_theme(screen: &mut Screen, errands: &mut Vec<Effect>) {
    let theme = if screen.is_dark() { Theme::Light } else { Theme::Dark };
    let look = Preferences { theme, ..screen.look };
    apply_preferences(screen, errands, look);
}

/// Returns what a press of Escape does. Each press closes one thing: first a dialog, a field or a menu, then the tool,
/// and last the presenter view. Escape never leaves a lesson, because that would lose work.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn message_for_escape(model: &Model, focus: Focus) -> Action {
    let screen = &model.screen;
    let is_typing = focus == Focus::Text || model.run.stage.mistake.is_some();
    if model.run.stage.skip.is_some() {
        Action::Time(TimeAction::StopSkip)
    } else if screen.sheet().is_some() || is_typing || model.has_menu() || screen.parting {
        Action::Escape
    } else if screen.tool().is_some() && !model.shows_puzzles() {
        Action::Tool(ToolAction::Close)
    } else if model.lesson.aside.is_some() && model.lesson.link.is_some() {
        Action::Lesson(LessonAction::CloseAside)
    } else if screen.present && !screen.embedded && model.run.selection.is_none() {
        Action::Page(PageAction::Present)
    } else {
        Action::Escape
    }
}

/// Closes the dialog, or ends grouping, or else clears the selection.
pub fn escape(screen: &mut Screen, selection: &mut Option<Selection>, errands: &mut Vec<Effect>) {
    if screen.sheet().is_some() {
        screen.dialog = None;
    } else if screen.parting {
        screen.parting = false;
    } else {
        screen.close_if_open(Tool::Why);
        close_menu(screen, selection);
        errands.push(Effect::LeaveLine);
    }
}

/// Applies and saves the user's preferences.
pub fn apply_preferences(screen: &mut Screen, errands: &mut Vec<Effect>, look: Preferences) {
    screen.look = look;
    errands.extend([Effect::Paint, Effect::SavePreferences]);
}

/// Focuses the command field. If the window has no room for the field, the browser layer opens *Commands*.
pub fn go_to_command(errands: &mut Vec<Effect>, screen: &Screen, learning: &LessonState) {
    if !screen.embedded || learning.link.is_some() {
        errands.push(Effect::FocusCommand);
    }
}

/// Opens the tool *Commands*, and focuses the command field.
pub fn go_to_console(screen: &mut Screen, errands: &mut Vec<Effect>, learning: &LessonState) {
    screen.open_tool(Tool::Commands);
    go_to_command(errands, screen, learning);
}

/// Resumes playback after a command, and uncovers the ring, so that the user can watch the result. If the user chose to
/// pause, playback stays paused.
pub fn watch_command(run: &mut Run, screen: &mut Screen) {
    commands::keep_watching(run);
    // A lesson controls playback itself, and counts every statement as an action.
    if !run.is_in_lesson {
        run.playback.resume();
        screen.close_if_open(Tool::Why);
        close_menu(screen, &mut run.selection);
    }
}
