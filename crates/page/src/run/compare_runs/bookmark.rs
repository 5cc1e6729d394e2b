//! Keeps a comparison over a reload: what is compared, the stop, the view and a "what if".

use crate::model::Model;
use crate::model::compare_runs::{ComparisonBookmark, RunComparison};

/// Returns the comparison's bookmark. If the runs are on their way to a stop, the bookmark names that stop.
pub fn write(both: &RunComparison) -> ComparisonBookmark {
    let stop = both.leg.as_ref().map_or(&both.stop, |leg| &leg.stop);
    let what_if = both.what_if.as_ref().map(|it| (it.original.stop.clone(), it.actions.clone()));
    ComparisonBookmark { other: both.other.clone(), stop: stop.clone(), view: both.view, what_if }
}

/// Opens a comparison again, after the run and its branches have been reopened. If the other run doesn't exist, nothing
/// opens. If the stop doesn't exist, the comparison opens where a new one would.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn restore(model: &mut Model, bookmark: &ComparisonBookmark) {
    let Ok(Some(mut both)) = super::compare(model, bookmark.other.clone()) else { return };
    both.view = bookmark.view;
    if let Some((left_at, actions)) = &bookmark.what_if {
        both.arrive(left_at.clone());
        if !actions.iter().all(|action| both.repeat(action)) {
            both.resume();
        }
    }
    both.arrive(bookmark.stop.clone());
    super::show(model, both);
}
