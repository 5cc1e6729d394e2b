//! Plays a lecture plan: *Next* and *Back* go through its steps only, whichever lessons they are in.

use crate::ui::state::activities::lesson::{opening, preview};
use crate::ui::state::model::Model;
use crate::ui::state::model::lesson::link::Link;
use crate::ui::state::model::msg::SideEffect;
use crate::ui::state::model::plan::Plan;

/// Presents a plan from its first stop, or from the step that the address names.
pub(crate) fn begin(model: &mut Model, plan: Plan, step: Option<Link>) {
    preview::close(model);
    let Some(link) = step.or(plan.stop(0)) else { return };
    if opening::open_with_route(model, link, Some(plan), Vec::new()) {
        model.screen.set_presenting(true);
        model.errands.push(SideEffect::Paint);
    }
}

/// Returns the stop after the open step, or `None` at the end.
pub(crate) fn next_stop(plan: Plan) -> Option<Link> {
    plan.stop(plan.position + 1)
}

/// Returns the stop before the open step, or the first one. After a detour, that is the stop where it began.
pub(crate) fn previous_stop(plan: Plan, open: Option<&Link>) -> Option<Link> {
    let is_at_stop = plan.stop(plan.position).as_ref() == open;
    plan.stop(plan.position.saturating_sub(usize::from(is_at_stop)))
}
