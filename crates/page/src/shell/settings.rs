//! Opens dialogs, and switches the presenter view and the choice of words.

use crate::features::lessons;
use crate::features::lessons::course::loading;
use crate::features::runs::autosave;
use crate::features::story::notes;
use crate::model::layout::{LibraryTab, Section, Tool};
use crate::model::msg::Effect;
use crate::model::screen::Dialog;
use crate::shell::model::Model;
use crate::words::language::current;

/// Opens a tab of the library.
pub fn open_library(model: &mut Model, library_tab: LibraryTab) {
    open_dialog(model, Dialog::Runs);
    model.place.screen.open_library(library_tab);
    model.with_course(loading::request_index);
    model.place.screen.shows_homework_form = false;
}

pub(crate) fn open_homework_form(model: &mut Model) {
    open_library(model, LibraryTab::Teaching);
    model.visitor.marking.close();
    model.place.screen.shows_homework_form = true;
}

/// Opens a dialog, or the tool that has its content. The palette has its own `open`, which also fills it.
pub(crate) fn open_dialog(model: &mut Model, dialog: Dialog) {
    // Clear the old status message, which would be misleading in a new dialog.
    model.place.screen.status.clear();
    model.place.screen.is_run_too_large =
        model.page().with_run().is_some_and(|page| !autosave::is_storable(&page));
    match dialog {
        Dialog::NewRun => model.place.screen.open_section(Section::NewRun),
        Dialog::Health => model.place.screen.open_section(Section::Health),
        Dialog::Branches => model.place.screen.open_tool(Tool::Branches),
        Dialog::Scenarios => model.place.screen.open_library(LibraryTab::Scenarios),
        Dialog::Keys
        | Dialog::Preferences
        | Dialog::Runs
        | Dialog::Palette
        | Dialog::Picture
        | Dialog::About
        | Dialog::Comparison
        | Dialog::Share
        | Dialog::Menu => {}
    }
    model.place.screen.dialog = Some(dialog);
}

/// Begins or ends the presentation.
pub(crate) fn toggle_presenting(model: &mut Model) {
    model.place.screen.dialog = None;
    model.with_run(|run, role, cx| {
        // The captions stay when the presentation ends, so that the stop stays too.
        if notes::are_told(&cx.page(run, role)) {
            notes::tell(role);
        }
        run.guide.extends_demo = false;
    });
    let presents = !model.surface.is_presenting;
    model.set_presenting(presents);
    model.visit.presented_from = presents.then_some(model.visit.place());
    model.effects.push(Effect::Paint);
}

/// Switches between the paper's words and everyday ones.
pub(crate) fn toggle_paper_words(model: &mut Model) {
    let wants = !model.page().has_paper_words();
    let is_chosen = model.page().lesson().is_some() || lessons::subject::of(&model.page()).has_paper_words;
    (model.visitor.wants_paper_words, model.visitor.overrules_lessons) = (Some(wants), !wants && is_chosen);
    model.place.screen.dialog = None;
    model.effects.push(Effect::SavePreferences);
}

/// Selects the wording for everything that is drawn next, and rewords the caption if the wording has changed.
pub fn select_words(model: &mut Model) {
    if current::has_paper_words() == model.page().has_paper_words() {
        return;
    }
    current::select_paper_words(model.page().has_paper_words());
    if let Some(run) = model.place.activity.run_mut() {
        run.timeline.rewrite_caption();
    }
}
