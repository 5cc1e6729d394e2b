//! Outlines the groups of voters in the ring, each with a sign that names it and counts towards its majority.

use yew::prelude::*;

use crate::story::voters::VoterGroup;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{MIN_LAPTOP_WIDTH, Point, TIMER_RADIUS, wall};
use crate::ui::draw::glyph::server::label_width;
use crate::ui::draw::glyph::{px, svg_translate};
use crate::ui::view::ring::scenery::Scenery;

/// The dashes of the outlines, oldest first.
const DASHES: [Option<&str>; 3] = [Some("9 6"), None, Some("2 6")];

#[derive(Properties, PartialEq)]
struct Props {
    pub groups: Vec<VoterGroup>,
    pub scenery: Scenery,
    /// Whether a lesson's question is open, which a count might answer.
    pub quiz: bool,
    pub has_signs: bool,
}

/// Draws the groups in a layer of their own.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn layer(groups: Vec<VoterGroup>, scenery: &Scenery, quiz: bool, has_signs: bool) -> Html {
    html! {
        <svg class="air" role="img" aria-label={describe_voters(&groups, quiz)}>
            <Voters {groups} scenery={scenery.clone()} {quiz} {has_signs} />
        </svg>
    }
}

/// Lists the signs below the ring.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn signs_below(groups: &[VoterGroup], quiz: bool) -> Html {
    let sign = |it: &VoterGroup| html! { <p><b>{ &it.title }</b><span>{ count_of(it, quiz) }</span></p> };
    html! { <div class="voter-signs" aria-hidden="true">{ for groups.iter().map(sign) }</div> }
}

/// Returns whether the signs fit into the ring. In type for a projector they never do.
pub(super) fn has_room_for_signs(scenery: &Scenery, is_presented: bool) -> bool {
    !is_presented && scenery.layout.plan.size.width >= MIN_LAPTOP_WIDTH
}

fn count_of(group: &VoterGroup, quiz: bool) -> &str {
    if quiz { &group.majority } else { &group.count }
}

#[component]
fn Voters(Props { groups, scenery, quiz, has_signs }: &Props) -> Html {
    let plan = &scenery.layout.plan;
    let corners_of = |group: &VoterGroup| {
        let mut corners: Vec<Point> = group.servers.iter().filter_map(|id| plan.at((*id).into())).collect();
        let centre = wall::centre(&corners);
        let angle = |at: &Point| (at.y - centre.y).atan2(at.x - centre.x);
        corners.sort_by(|one, other| angle(one).total_cmp(&angle(other)));
        corners
    };
    let corners: Vec<Vec<Point>> = groups.iter().map(corners_of).collect();
    let widths = groups.iter().map(|it| label_width(count_of(it, *quiz), plan.scale.font * 0.9));
    let signs = use_memo(
        (scenery.clone(), corners.clone(), widths.fold(0.0, f64::max), *has_signs),
        |(scenery, corners, width, has_signs)| {
            has_signs.then(|| scenery.layout.place_signs_of_voters(corners, *width))
        },
    );
    let group = |(nth, group): (usize, &VoterGroup)| {
        let distance = plan.scale.radius * TIMER_RADIUS + (4.0 + 5.0 * nth as f64) * plan.scale.k;
        html! {
            <g class="voters" stroke-dasharray={DASHES[nth]} data-voters={group.title.clone()}>
                <path d={outline(&corners[nth], distance)} />
                if let Some(signs) = &*signs { { sign(signs[nth], &group.title, count_of(group, *quiz)) } }
            </g>
        }
    };
    html! { <g>{ for groups.iter().enumerate().map(group) }</g> }
}

/// Returns the path that runs around a convex polygon at a distance. Its corners are in clockwise order.
fn outline(corners: &[Point], distance: f64) -> String {
    let radius = px(distance);
    let arc_to = |at: Point| format!("A{radius} {radius} 0 0 1 {} {}", px(at.x), px(at.y));
    let beside = |at: Point, (from, to): (Point, Point)| {
        let length = from.distance(to).max(1.0);
        Point { x: at.x + (to.y - from.y) * distance / length, y: at.y - (to.x - from.x) * distance / length }
    };
    if let [Point { x, y }] = *corners {
        let [left, right] = [x - distance, x + distance].map(|x| Point { x, y });
        return format!("M{} {}{}{}", px(left.x), px(y), arc_to(right), arc_to(left));
    }
    let edge = |nth: usize| (corners[nth % corners.len()], corners[(nth + 1) % corners.len()]);
    let piece = |nth: usize| {
        let (start, end) = (beside(edge(nth).0, edge(nth)), beside(edge(nth).1, edge(nth)));
        let begin = if nth == 0 { format!("M{} {}", px(start.x), px(start.y)) } else { String::new() };
        format!("{begin}L{} {}{}", px(end.x), px(end.y), arc_to(beside(edge(nth).1, edge(nth + 1))))
    };
    (0..corners.len()).map(piece).collect()
}

/// Draws two lines in a frame with the dashes of their group.
fn sign(rect: Rect, title: &str, count: &str) -> Html {
    let (width, height) = (rect.size.width, rect.size.height);
    let (x, font) = (px(width / 2.0), (height / 2.9).max(12.0));
    html! {
        <g transform={svg_translate(rect.corner())} text-anchor="middle">
            <rect width={px(width)} height={px(height)} rx="8" />
            <text class="id" x={x.clone()} y={px(height / 2.0 - font * 0.2)} font-size={px(font)}>{ title }</text>
            <text class="word" {x} y={px(height / 2.0 + font * 0.9)} font-size={px((font * 0.9).max(12.0))}>{ count }</text>
        </g>
    }
}

/// Describes the groups for a screen reader.
fn describe_voters(groups: &[VoterGroup], quiz: bool) -> String {
    groups.iter().map(|it| format!("{}, {}. ", it.title, count_of(it, quiz))).collect()
}
