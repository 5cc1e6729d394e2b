//! The table of result codes: a lecturer pastes what a class handed in, and each code is replayed.

use std::rc::Rc;

use crate::lesson::data::ALL_CHALLENGES;
use crate::lesson::pasted::{Class, Submission, read_class};
use crate::lesson::verdict::verify_code;
use crate::ui::state::activities::lesson::loading::{LoadState, fetch};
use crate::ui::state::activities::lesson::{opening, state_mut};
use crate::ui::state::model::Model;
use crate::ui::state::model::layout::Shelf;
use crate::ui::state::model::lesson::{LessonState, Results};

pub(crate) const VERIFY_FRAGMENT: &str = "#verify";
/// The whole table is redrawn after each batch, so a limit on the batches keeps the time linear.
const MAX_BATCHES: usize = 50;
const MIN_CODES_PER_BATCH: usize = 10;

/// Opens the table for a text, in place of any open lesson.
pub(crate) fn show(model: &mut Model, text: Option<String>) {
    if model.learning.results.is_none() {
        opening::leave(model);
    }
    opening::request_index(model);
    model.screen.open_library(Shelf::Teaching);
    let text = text.unwrap_or_default();
    let Class { mut submissions, skipped, unclear, doubtful } = read_class(&text);
    // As on the command line, a text without a code counts as one, so that it is refused with a reason.
    if submissions.is_empty() && !text.trim().is_empty() {
        submissions.push(Submission { label: String::new(), code: text.clone() });
    }
    state_mut(model).results =
        Some(Rc::new(Results { text, submissions, skipped, unclear, doubtful, verdicts: Vec::new() }));
    load_editions(model);
}

/// Requests the challenges if the table is open and lacks them.
pub(crate) fn load_editions(model: &mut Model) {
    if model.learning.results.is_some()
        && matches!(model.learning.editions, LoadState::Not | LoadState::Failed(_))
    {
        state_mut(model).editions = LoadState::Coming;
        fetch(model, ALL_CHALLENGES);
    }
}

/// Judges the next batch of codes.
pub(crate) fn judge_next(learning: &mut Rc<LessonState>) {
    let learning = Rc::make_mut(learning);
    let (Some(results), LoadState::Here(sheets)) = (&mut learning.results, &learning.editions) else {
        return;
    };
    let Results { submissions, verdicts, .. } = Rc::make_mut(results);
    let batch = submissions.len().div_ceil(MAX_BATCHES).max(MIN_CODES_PER_BATCH);
    for next in submissions.iter().skip(verdicts.len()).take(batch) {
        verdicts.push(Rc::new(verify_code(sheets.iter().map(|sheet| &sheet.challenge), &next.code)));
    }
}
