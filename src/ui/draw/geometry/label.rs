//! The room that a server's label may take. It doesn't depend on the role, so that nothing moves during an election.

use std::ops::Range;

use crate::ui::draw::geometry::ellipse::MAX_LABEL_WIDTH_EM;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Anchor, Point, Scale, ServerPosition, Size, TIMER_RADIUS};

/// The width, in em, of each voter's mark in the row of marks that shows a candidate's votes.
const PIP_SPACING: f64 = 0.86;

/// The number of half ems by which a label may slide. Further away it wouldn't seem to belong to its server.
const MAX_SLIDE_STEPS: usize = 7;

/// Returns the box of the longest role and a candidate's votes, in a cluster of this many servers.
pub(super) fn label_box(ServerPosition { at, label }: &ServerPosition, scale: Scale, servers: usize) -> Rect {
    let word = scale.font * if scale.roles { MAX_LABEL_WIDTH_EM + 0.4 } else { 2.0 };
    let (right, below) = match label.anchor {
        _ if !(scale.roles && scale.beside) => (0.0, 0.0),
        Anchor::Middle => (scale.font * PIP_SPACING * (servers + 1) as f64, 0.0),
        Anchor::Start | Anchor::End => (0.0, 2.0 * label.line),
    };
    let x = at.x + label.at.x + word * (0.5 - label.anchor.share()) + right / 2.0;
    let y = at.y + label.at.y - scale.font * 0.3 + below / 2.0;
    Rect { center: Point { x, y }, size: Size { width: word + right, height: scale.font * 1.4 + below } }
}

/// Returns the box of the longest role alone.
pub(super) fn role_box(place: &ServerPosition, scale: Scale) -> Rect {
    label_box(place, Scale { beside: false, ..scale }, 0)
}

/// Slides each centred label sideways until it is clear of the other discs, or reaches the end of the `room`. In a split, the
/// servers of a side are so close that the label of one can lie on the next.
pub(super) fn move_off_discs(places: &mut [ServerPosition], scale: Scale, room: Range<f64>) {
    let (discs, servers): (Vec<Point>, _) = (places.iter().map(|place| place.at).collect(), places.len());
    for place in places.iter_mut().filter(|place| scale.roles && place.label.anchor == Anchor::Middle) {
        let (own, step) = (place.at, scale.font / 2.0);
        for _ in 0..MAX_SLIDE_STEPS {
            let label = label_box(place, scale, servers);
            let is_touched = |disc: &&Point| {
                **disc != own && label.circle_overlap(**disc, scale.radius * TIMER_RADIUS) > 0.0
            };
            let Some(disc) = discs.iter().find(is_touched) else { break };
            let shift = step.copysign(own.x - disc.x);
            if !room.contains(&(label.center.x + shift + (label.size.width / 2.0).copysign(shift))) {
                break;
            }
            place.label.at.x += shift;
        }
    }
}
