//! Remembers what a later visit must not choose again: whether to write an example, and today's challenge.

use std::rc::Rc;

use crate::ui::browser::storage;
use crate::ui::state::model::Model;

const EXAMPLE_KEY: &str = "example";
const DAILY_KEY: &str = "daily";

/// Loads what earlier visits have stored.
pub(crate) fn load(model: &mut Model) {
    model.run.guide.writes_example &= storage::get(EXAMPLE_KEY).is_none();
    Rc::make_mut(&mut model.lesson).review_state.daily = storage::get(DAILY_KEY);
}

/// Stores what is new. If the storage is full, the next visit merely chooses again.
pub(crate) fn save(model: &mut Model) {
    if model.run.guide.has_only_auto_write
        && std::mem::take(&mut model.run.guide.writes_example)
        && !model.screen.embedded
    {
        storage::set(EXAMPLE_KEY, "true");
    }
    if model.lesson.review_state.is_daily_unsaved {
        let review_state = &mut Rc::make_mut(&mut model.lesson).review_state;
        review_state.is_daily_unsaved = false;
        storage::set(DAILY_KEY, review_state.daily.as_deref().unwrap_or_default());
    }
}
