//! Opens the palette.

use std::rc::Rc;

use crate::features::lessons::course::loading;
use crate::features::screen::dialogs;
use crate::features::search::state::Palette;
use crate::model::screen::Dialog;
use crate::shell::model::Model;

/// Opens the palette with the actions that are available now.
pub fn open(model: &mut Model) {
    model.with_activity(|activity, cx| dialogs::open(activity, cx, Dialog::Palette));
    model.with_course(loading::request_index);
    model.with_course(|course, cx| loading::request_definitions(course, cx, "glossary"));
    model.place.screen.palette = Rc::new(Palette::of(&model.page(), ""));
}
