//! Draws a partition: a brick wall, a shaded floor under each group, and a sign that says whether the group can commit.

use yew::prelude::*;

use crate::ui::draw::geometry::layout::sign_size;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::wall::{THICKNESS, Wall};
use crate::ui::draw::geometry::{Lane, Point, Scale};
use crate::ui::draw::glyph::{CHECK, CROSS, px, svg_translate, svg_translate_and_scale};

const HALF_BRICK: f64 = 12.0;

/// Draws a wall of two rows of bricks, scaled by `k`.
pub fn wall(Wall { from, to }: Wall, k: f64) -> Html {
    let (length, half) = (from.distance(to) / k, THICKNESS / 2.0);
    let joint = |nth: u32| {
        format!(
            "M{} 0v{}",
            px(f64::from(nth) * HALF_BRICK),
            px(if nth.is_multiple_of(2) { half } else { -half })
        )
    };
    let joints: String = (1..(length / HALF_BRICK).round() as u32).map(joint).collect();
    let degrees = Lane::new(from, to, 0.0, 0.0, 0.0).degrees();
    html! {
        <g transform={format!("{} rotate({})", svg_translate_and_scale(from, k), px(degrees))}>
            <g class="wall">
                <rect y={px(-half)} width={px(length)} height={px(THICKNESS)} rx="2" />
                <path d={format!("M0 0H{}{joints}", px(length))} />
            </g>
        </g>
    }
}

/// Draws a rounded area around the servers at `corners`.
pub fn floor(corners: &[Point], scale: Scale, shaded: bool) -> Html {
    let points: Vec<String> = corners.iter().map(|at| format!("{} {}", px(at.x), px(at.y))).collect();
    let (d, width) = (format!("M{}Z", points.join("L")), 2.0 * scale.floor_radius());
    html! {
        <g class={classes!("floor", shaded.then_some("shaded"))}>
            <path class="floor-rim" d={d.clone()} stroke-width={px(width)} />
            <path {d} stroke-width={px(width - 3.0)} />
        </g>
    }
}

/// Draws a tick or a cross, the verdict, and its reason below. In a narrow box the verdict takes two lines, and the
/// reason loses the word at the end that has no number.
pub fn sign(rect: Rect, scale: Scale, is_good: bool, verdict: &'static str, reason: &str) -> Html {
    let is_narrow = rect.size.width < 2.0 * rect.size.height;
    let is_one_line = rect.size.width > 4.0 * rect.size.height;
    let font = if is_narrow || is_one_line {
        scale.font
    } else {
        scale.font * rect.size.width / sign_size(scale).width
    };
    let mut large = font * if scale.beside { 1.28 } else { 1.08 };
    if !is_narrow {
        large = large.min(rect.size.width / (1.4 + text_width(verdict, 1.0))).max(12.0);
    }
    let (small, x) = ((font * 0.94).max(12.0), large * 1.4);
    let (first, second) =
        if is_narrow { verdict.rsplit_once(' ').unwrap_or(("", verdict)) } else { (verdict, "") };
    let shorter = match reason.ends_with(|last: char| last.is_ascii_digit()) {
        true => reason.split_once(' ').map(|(_, entry)| entry),
        false => reason.rfind(|it: char| it.is_ascii_digit()).map(|last| &reason[..=last]),
    };
    let reason = shorter.filter(|_| is_narrow).unwrap_or(reason);
    let (left, last) = if is_narrow { (2.0, 2.15 * large) } else { (x, large) };
    html! {
        <g class="sign" transform={svg_translate(rect.corner())}>
            <g transform={svg_translate_and_scale(Point { x: large * 0.58, y: large * 0.64 }, large / 21.0)}>
                <circle class="ink" r="11.5" />
                <path class="paper-line" d={if is_good { CHECK } else { CROSS }} stroke-width="2.3" />
            </g>
            <text class="id" x={px(x)} y={px(large)} font-size={px(large)}>{ first }</text>
            if is_narrow { <text class="id" x={px(left)} y={px(last)} font-size={px(large)}>{ second }</text> }
            if !is_one_line { <text class="word" x={px(left)} y={px(last + small * 1.3)} font-size={px(small)}>{ reason }</text> }
        </g>
    }
}
