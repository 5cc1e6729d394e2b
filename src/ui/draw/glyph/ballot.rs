//! Draws a voter's answer to a candidate as a mark that stays on the screen: an arrow for a yes, and a cross with a
//! dotted line for a no.

use yew::prelude::*;

use crate::story::tallies::Delivery;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Lane, Size};
use crate::ui::draw::glyph::message::{lost_cross, refusal};
use crate::ui::draw::glyph::{px, svg_translate_and_scale};

/// The length of an arrow's head, and the radius of a refusal's cross, at scale 1.
const HEAD_LENGTH: f64 = 13.0;
const CROSS_RADIUS: f64 = 8.0;
/// The fraction of the way to the candidate that is drawn for a lost answer.
const LOST_SHARE: f64 = 0.6;

/// Draws an answer along a lane from the voter's edge to the candidate's edge. A refusal has a cross at the voter's
/// end.
pub fn ballot(lane: Lane, is_yes: bool, delivery: Delivery, k: f64) -> Html {
    let is_lost = delivery == Delivery::Lost;
    let cross = cross_box(lane, is_yes, delivery, k);
    let lane = if is_lost { lane.part(0.0, LOST_SHARE) } else { lane };
    let end = format!("{} rotate({})", svg_translate_and_scale(lane.end, k), px(lane.degrees_at(1.0)));
    let line = lane.trimmed(0.0, if is_yes && !is_lost { HEAD_LENGTH * k * 0.8 } else { 0.0 });
    html! {
        <>
            <path class="line" d={line.path(0.0, 1.0)} stroke-width={px(k * if is_yes { 3.0 } else { 1.8 })} />
            if is_lost {
                <g transform={svg_translate_and_scale(lane.end, k * 0.8)}>{ lost_cross() }</g>
            } else {
                <path class="head" d={if is_yes { "M-1 0L-13 5.5V-5.5Z" } else { "M-7-4L-1 0L-7 4" }} transform={end} />
            }
            if let Some(cross) = cross { <g transform={svg_translate_and_scale(cross.center, k * CROSS_RADIUS / 10.0)}>{ refusal() }</g> }
        </>
    }
}

/// Returns the box of a refusal's cross. `None` for a granted vote, and also while the refusal is in flight, because the
/// moving message is itself drawn as a cross.
pub(crate) fn cross_box(lane: Lane, is_yes: bool, delivery: Delivery, k: f64) -> Option<Rect> {
    let size = Size { width: 2.0 * CROSS_RADIUS * k, height: 2.0 * CROSS_RADIUS * k };
    let has_cross = !is_yes && delivery != Delivery::OnItsWay;
    has_cross.then(|| Rect { center: lane.trimmed(CROSS_RADIUS * k, 0.0).start, size })
}
