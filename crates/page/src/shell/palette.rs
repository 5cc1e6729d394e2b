//! Opens the palette, and keeps its items up to date.

use std::rc::Rc;

use crate::features::search::state::Palette;
use crate::model::screen::Dialog;
use crate::shell::course::{loading, opening};
use crate::shell::model::Model;
use crate::shell::settings;

/// Opens the palette with the actions that are available now.
pub fn open(model: &mut Model) {
    settings::open_dialog(model, Dialog::Palette);
    opening::request_index(model);
    loading::request_definitions(model, "glossary");
    model.place.screen.palette = Rc::new(Palette::of(&model.page(), ""));
}

/// Rebuilds the open palette's items, keeping its query.
pub(crate) fn rebuild(model: &mut Model) {
    if model.place.screen.dialog == Some(Dialog::Palette) {
        let palette = Palette::of(&model.page(), model.place.screen.palette.query());
        model.place.screen.palette = Rc::new(palette);
    }
}
