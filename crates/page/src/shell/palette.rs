//! Opens the palette, and keeps its items up to date.

use std::rc::Rc;

use crate::features::lessons::course::loading;
use crate::features::search::state::Palette;
use crate::model::screen::Dialog;
use crate::shell::model::Model;
use crate::shell::settings;

/// Opens the palette with the actions that are available now.
pub fn open(model: &mut Model) {
    settings::open_dialog(model, Dialog::Palette);
    model.with_course(loading::request_index);
    model.with_course(|course, cx| loading::request_definitions(course, cx, "glossary"));
    model.place.screen.palette = Rc::new(Palette::of(&model.page(), ""));
}

/// Rebuilds the open palette's items, keeping its query.
pub(crate) fn rebuild(model: &mut Model) {
    if model.place.screen.dialog == Some(Dialog::Palette) {
        let palette = Palette::of(&model.page(), model.place.screen.palette.query());
        model.place.screen.palette = Rc::new(palette);
    }
}
