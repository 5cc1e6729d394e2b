//! Opens the library, and switches the presenter view and the choice of words.

use crate::features::lessons;
use crate::features::lessons::course::loading;
use crate::features::screen::dialogs;
use crate::features::story::notes;
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::model::screen::Dialog;
use crate::shell::model::Model;

/// Opens a tab of the library.
pub fn open_library(model: &mut Model, library_tab: LibraryTab) {
    model.with_activity(|activity, cx| dialogs::open(activity, cx, Dialog::Runs));
    model.place.screen.open_library(library_tab);
    model.with_course(loading::request_index);
    model.place.screen.shows_homework_form = false;
}

pub(crate) fn open_homework_form(model: &mut Model) {
    open_library(model, LibraryTab::Teaching);
    model.visitor.marking.close();
    model.place.screen.shows_homework_form = true;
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
