//! Dragging across servers to pick them as the answer to a question.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::ui::draw::geometry::wall::Wall;
use crate::ui::draw::geometry::{Plan, Point};
use crate::ui::view::ring::touch::Touch;

/// Makes the stroke in progress pick the servers that it touches, instead of cutting links or moving a server.
pub(super) fn pick_with_stroke(touch: &mut Touch, plan: &Plan, pick: &Callback<ServerId>) {
    let servers = touch.grip.as_ref().map(|drag| touched_servers(drag.stroke(), plan)).unwrap_or_default();
    let pick_before = |next: &Callback<PointerEvent>| {
        let (servers, pick) = (servers.clone(), pick.clone());
        next.reform(move |event| {
            servers.iter().for_each(|id| pick.emit(*id));
            event
        })
    };
    (touch.moved, touch.up) = (pick_before(&touch.moved), pick_before(&touch.cancelled));
}

/// Returns the servers under a stroke, including those between two of its points.
fn touched_servers(stroke: &[Point], plan: &Plan) -> Vec<ServerId> {
    let is_touched = |at: Point| {
        stroke
            .windows(2)
            .any(|ends| Wall { from: ends[0], to: ends[1] }.distance(at) < plan.scale.hit_radius())
    };
    plan.servers.iter().filter(|(_, place)| is_touched(place.at)).map(|(id, _)| *id).collect()
}
