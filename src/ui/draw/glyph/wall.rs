//! Draws a split: a dashed line, and beside it whether each side can commit.

use yew::prelude::*;

use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::wall::Wall;
use crate::ui::draw::geometry::{Point, Scale};
use crate::ui::draw::glyph::{px, svg_translate};

impl Wall {
    /// Returns its SVG path data.
    pub(crate) fn path(self) -> String {
        format!("M{} {}L{} {}", px(self.from.x), px(self.from.y), px(self.to.x), px(self.to.y))
    }
}

/// Draws a dashed line, scaled by `k`.
pub fn wall(wall: Wall, k: f64) -> Html {
    let k = k.clamp(0.8, 1.4);
    html! { <path class="wall" d={wall.path()} stroke-width={px(1.9 * k)} stroke-dasharray={px(7.0 * k)} /> }
}

/// Draws a verdict, and its reason below if the box has two lines. A reason that is too wide loses the word at its end.
pub fn sign(rect: Rect, scale: Scale, is_good: bool, verdict: &str, reason: &str) -> Html {
    let size_for = |words: &str| (1.1 * rect.size.width / text_width(words, 1.0)).min(0.9 * scale.font);
    let numbers = reason.rfind(|it: char| it.is_ascii_digit()).map_or(reason, |last| &reason[..=last]);
    let reason = if size_for(reason) < 0.95 * scale.min_font() { numbers } else { reason };
    let has_reason = rect.size.height > 1.5 * scale.font;
    let font =
        size_for(verdict).min(size_for(if has_reason { reason } else { verdict })).max(scale.min_font());
    let y = rect.center.y + font * if has_reason { -0.25 } else { 0.35 };
    html! {
        <g class={classes!("sign", is_good.then_some("good"))} transform={svg_translate(Point { y, ..rect.center })} font-size={px(font)} text-anchor="middle">
            <text class="id">{ verdict.to_owned() }</text>
            if has_reason { <text class="word" y={px(1.2 * font)}>{ reason.to_owned() }</text> }
        </g>
    }
}
