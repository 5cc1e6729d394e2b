//! The hints in the ring at the end of the tour: press a server, and draw a split.

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::draw::geometry::{Anchor, Label, Plan, Point, ServerPosition, TIMER_RADIUS};
use crate::ui::draw::glyph::px;
use crate::ui::draw::glyph::server::{RoleMark, ServerMark};
use crate::ui::view::ring::FreePlay;
use crate::words::language::phrase;

/// Where the drawn wall crosses the links to a server's two neighbours, as a fraction of their length.
const WALL_SHARE: f64 = 0.42;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub servers: Rc<Vec<ServerMark>>,
    pub plan: Rc<Plan>,
}

/// Draws both hints, at two followers.
#[component]
pub(super) fn Hints(Props { servers, plan }: &Props) -> Html {
    let has_hints = use_context::<FreePlay>().is_some_and(|play| play.has_hints);
    let places: Vec<ServerPosition> = plan.servers.values().copied().collect();
    if !has_hints || !plan.scale.roles || places.len() != servers.len() {
        return html! { <g></g> };
    }
    let mut unlabelled = (0..places.len()).filter(|nth| servers[*nth].role == RoleMark::Follower);
    let press = unlabelled.next_back().map(|nth| {
        let (Point { x, y }, radius) = (places[nth].at, plan.scale.radius * TIMER_RADIUS + 5.0);
        html! { <><circle cx={px(x)} cy={px(y)} r={px(radius)} />{ words(places[nth], plan, phrase!("hint.press").text()) }</> }
    });
    let wall = unlabelled.find(|nth| *nth > 0).map(|nth| {
        let crossing = |other: usize| places[nth].at.toward(places[other % places.len()].at, WALL_SHARE);
        let (one, other) = (crossing(nth - 1), crossing(nth + 1));
        let (from, to) = (other.toward(one, 1.15), one.toward(other, 1.15));
        let d = format!("M{} {}L{} {}", px(from.x), px(from.y), px(to.x), px(to.y));
        // The words are on the line's inner side, where no server is.
        let middle = one.toward(other, 0.5);
        let at = places[nth]
            .at
            .toward(middle, 1.0 + 3.5 * plan.scale.font / places[nth].at.distance(middle).max(1.0));
        let label = Label { at: Point::default(), anchor: Anchor::Middle, line: 0.0 };
        html! { <><path {d} />{ words(ServerPosition { at, label }, plan, phrase!("hint.wall").text()) }</> }
    });
    html! { <g class="hints"><g>{ for press }</g><g>{ for wall }</g></g> }
}

fn words(ServerPosition { at, label }: ServerPosition, plan: &Plan, text: &'static str) -> Html {
    html! {
        <text class="id" x={px(at.x + label.at.x)} y={px(at.y + label.at.y)} font-size={px(plan.scale.font)}
            text-anchor={label.anchor.attribute()}>{ text }</text>
    }
}
