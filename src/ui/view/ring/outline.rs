//! The outlines around the old and the new voters of a joint change.

use yew::prelude::*;

use crate::story::voters::VoterGroup;
use crate::ui::draw::geometry::wall::centre;
use crate::ui::draw::geometry::{Plan, Point, TIMER_RADIUS};
use crate::ui::draw::glyph::px;

/// Draws an outline around each group. The servers must stand on one ring, so that no outline encloses another server.
pub(super) fn view(groups: &[VoterGroup], plan: &Plan) -> Html {
    let outline = |(nth, group): (usize, &VoterGroup)| {
        let corners: Vec<Point> = group.servers.iter().filter_map(|id| plan.at((*id).into())).collect();
        let margin = plan.scale.radius * TIMER_RADIUS + 3.0 * nth as f64;
        html! { <path class="voters" d={path_around(&corners, margin)} /> }
    };
    html! { <g>{ for groups.iter().enumerate().map(outline) }</g> }
}

/// Returns a path that keeps `margin` away from a convex polygon with these corners.
pub(super) fn path_around(corners: &[Point], margin: f64) -> String {
    // A single server gets the outline of a very short line.
    let corners = match corners {
        [only] => vec![*only, Point { x: only.x + 0.1, y: only.y }],
        _ => sort_clockwise(corners),
    };
    let edges = corners.iter().zip(corners.iter().cycle().skip(1));
    let mut path = String::new();
    for (nth, (from, to)) in edges.clone().chain(edges.take(1)).enumerate() {
        let scale = margin / from.distance(*to);
        let outside = |at: &Point| {
            format!("{} {}", px(at.x + (to.y - from.y) * scale), px(at.y - (to.x - from.x) * scale))
        };
        path += &if nth == 0 {
            format!("M{}", outside(to))
        } else {
            format!("A{0} {0} 0 0 1 {1}L{2}", px(margin), outside(from), outside(to))
        };
    }
    path
}

fn sort_clockwise(corners: &[Point]) -> Vec<Point> {
    let middle = centre(corners);
    let angle = |at: &Point| (at.y - middle.y).atan2(at.x - middle.x);
    let mut sorted: Vec<Point> = Vec::new();
    for corner in corners {
        sorted.insert(sorted.partition_point(|other| angle(other) < angle(corner)), *corner);
    }
    sorted
}
