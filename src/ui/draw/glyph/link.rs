//! Draws a link as a thin line, which is dashed if the link is slow. A cut link is drawn as a piece of wall. If only
//! one direction is cut, the line stays, and an arrow beside the line runs into the wall.

use yew::prelude::*;

use crate::sim::statement::{Ends, Party};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::wall::Wall;
use crate::ui::draw::geometry::{Lane, Plan, Size};
use crate::ui::draw::glyph::wall::wall;
use crate::ui::draw::glyph::{px, svg_translate_and_scale};
use crate::words::language::phrase;

/// How far to the right of its link a blocked direction is drawn, at scale 1.
pub(crate) const BLOCKED_OFFSET: f64 = 14.0;

/// The size of the bricks in a cut link's wall, relative to the bricks in the wall of a network split.
const BRICK_SCALE: f64 = 0.75;

/// The visible state of a link in both directions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkMark {
    /// Its two ends.
    pub ends: (Party, Party),
    /// Whether it is cut: from the first to the second, and back.
    pub cut: (bool, bool),
    /// Whether either way is slower than links usually are.
    pub slow: bool,
}

impl LinkMark {
    /// Returns its ends as a two-way link.
    pub fn both(&self) -> Ends {
        Ends { from: self.ends.0, to: self.ends.1, both: true }
    }

    /// Returns the value of `data-link`: `S1-S2`.
    pub fn name(&self) -> String {
        format!("{}-{}", self.ends.0, self.ends.1)
    }

    /// Returns its name for a screen reader: `Link S1 – S2, cut from S1 to S2`.
    pub fn accessible_name(&self) -> String {
        let (a, b) = self.ends;
        let state = match self.cut {
            (true, true) => phrase!("ring.link.cut"),
            (true, false) => phrase!("ring.link.one_way", from = a, to = b),
            (false, true) => phrase!("ring.link.one_way", from = b, to = a),
            (false, false) if self.slow => phrase!("ring.link.slow"),
            (false, false) => phrase!("ring.link.works"),
        };
        phrase!("ring.link", a = a, b = b, state = state).to_string()
    }

    fn dashes(&self) -> Option<&'static str> {
        match (self.cut.0 && self.cut.1, self.slow) {
            (true, _) => Some("1 7"),
            (false, true) => Some("12 6"),
            (false, false) => None,
        }
    }
}

/// Draws a link, and a wider invisible line as its touch target.
pub fn link(mark: &LinkMark, plan: &Plan, selected: bool) -> Option<Html> {
    let cut = mark.cut.0 || mark.cut.1;
    let class = classes!(
        "link",
        cut.then_some("cut"),
        (mark.slow && !cut).then_some("slow"),
        selected.then_some("selected")
    );
    let key = mark.name();
    let d = plan.link(mark.ends.0, mark.ends.1)?.path(0.0, 1.0);
    Some(html! {
        <g key={key.clone()} {class}>
            <path class="line" d={d.clone()} stroke-dasharray={mark.dashes()} />
            <g class="bars">{ for cut.then(|| barrier(plan, mark)).flatten() }</g>
            <path class="reach" {d} data-link={key} />
        </g>
    })
}

/// Returns the box of the piece of wall on a cut link.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn barrier_box(plan: &Plan, mark: &LinkMark) -> Option<Rect> {
    let (from, to) = if mark.cut.0 { mark.ends } else { (mark.ends.1, mark.ends.0) };
    let k = plan.scale.k.max(0.7);
    let center = plan.lane(from, to)?.beside(0.5, if mark.cut.0 == mark.cut.1 { 0.0 } else { 18.0 * k });
    Some(Rect { center, size: Size { width: 28.0 * k, height: 28.0 * k } })
}

/// Draws the piece of wall that cuts a link, and for a one-way cut the arrow that runs into it.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn barrier(plan: &Plan, mark: &LinkMark) -> Option<Html> {
    let (from, to) = if mark.cut.0 { mark.ends } else { (mark.ends.1, mark.ends.0) };
    let (lane, k) = (plan.lane(from, to)?, plan.scale.k.max(0.7));
    let beside = |share: f64, right: f64| lane.beside(share, right * k);
    if mark.cut.0 && mark.cut.1 {
        return Some(wall(Wall { from: beside(0.5, -17.0), to: beside(0.5, 17.0) }, k * BRICK_SCALE));
    }
    let (start, middle) = (beside(0.0, BLOCKED_OFFSET), beside(0.5, BLOCKED_OFFSET));
    let arrow = Lane::new(start, middle, 0.0, 7.0 * k, 0.0);
    let head = format!("{} rotate({})", svg_translate_and_scale(arrow.end, k), px(arrow.degrees()));
    Some(html! {
        <>
            <path class="blocked" d={arrow.path(0.0, 1.0)} stroke-dasharray="5 4" />
            <path class="blocked" d="M-8-5L0 0L-8 5" transform={head} />
            { wall(Wall { from: beside(0.5, 4.0), to: beside(0.5, 32.0) }, k * BRICK_SCALE) }
        </>
    })
}
