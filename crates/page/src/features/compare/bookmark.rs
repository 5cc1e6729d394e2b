//! Keeps a comparison over a reload: what is compared, the stop, the view and a "what if".

use crate::features::compare::state::RunComparison;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::stored::comparison::ComparisonBookmark;

/// Returns the comparison's bookmark. If the runs are on their way to a stop, the bookmark names that stop.
pub fn write(both: &RunComparison) -> ComparisonBookmark {
    let stop = both.leg.as_ref().map_or(&both.stop, |leg| &leg.stop);
    let what_if = both.what_if.as_ref().map(|what_if| {
        let actions = what_if.actions.iter().cloned().map(Into::into).collect();
        (what_if.original.stop.clone().into(), actions)
    });
    ComparisonBookmark {
        other: both.other.clone().into(),
        stop: stop.clone().into(),
        view: both.view.into(),
        what_if,
    }
}

/// Opens a comparison again, after the run and its branches have been reopened. If the other run doesn't exist, nothing
/// opens. If the stop doesn't exist, the comparison opens where a new one would.
pub fn restore(run: &mut Run, role: &Role, cx: &mut Context, bookmark: &ComparisonBookmark) {
    // A change that this release doesn't know opens nothing either.
    _ = super::begin(run, role, cx, bookmark.other.clone().into(), Some(bookmark.clone()));
}

/// Gives a new comparison the bookmark's view, "what if" and stop.
pub(super) fn go_to(both: &mut RunComparison, bookmark: &ComparisonBookmark) {
    both.view = bookmark.view.into();
    if let Some((left_at, actions)) = &bookmark.what_if {
        both.arrive(left_at.clone().into());
        if !actions.iter().all(|action| both.repeat(&action.clone().into())) {
            both.resume();
        }
    }
    both.arrive(bookmark.stop.clone().into());
}
