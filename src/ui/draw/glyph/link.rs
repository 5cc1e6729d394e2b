//! Draws a link as a thin line, which is dashed if the link is slow. A cut link has a bar across it. If only
//! one direction is cut, the line stays, and an arrow beside the line runs into the bar.

use yew::prelude::*;

use crate::sim::statement::{Ends, Party};
use crate::ui::draw::geometry::barrier::{self, BAR_WIDTH, Barrier};
use crate::ui::draw::geometry::{Lane, Plan};
use crate::ui::draw::glyph::{px, svg_translate_and_scale};
use crate::words::language::phrase;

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
    let is_cut = mark.cut.0 || mark.cut.1;
    let barrier = is_cut.then(|| barrier::place_all(plan, &[(mark.ends, mark.cut)]).pop()).flatten();
    link_with_barrier(mark, barrier.as_ref(), plan, selected)
}

/// Like [`link`], with a barrier that was placed among the other links.
pub(crate) fn link_with_barrier(
    mark: &LinkMark,
    barrier: Option<&Barrier>,
    plan: &Plan,
    selected: bool,
) -> Option<Html> {
    let cut = mark.cut.0 || mark.cut.1;
    let class = classes!(
        "link",
        cut.then_some("cut"),
        (mark.cut.0 && mark.cut.1).then_some("closed"),
        (mark.slow && !cut).then_some("slow"),
        selected.then_some("selected")
    );
    let key = mark.name();
    let d = plan.line(mark.ends.0, mark.ends.1)?.path(0.0, 1.0);
    Some(html! {
        <g key={key.clone()} {class}>
            <path class="line" d={d.clone()} stroke-dasharray={mark.dashes()} />
            <g class="bars">{ for barrier.map(|it| draw_barrier(mark, it)) }</g>
            <path class="reach" {d} data-link={key} />
        </g>
    })
}

/// Draws the bar that cuts a link, and for a one-way cut the arrow that runs into it. Where no bar has room, a
/// small cross takes its place.
fn draw_barrier(mark: &LinkMark, barrier: &Barrier) -> Html {
    let Barrier { approach, wall: piece, scale: k, .. } = *barrier;
    let stop = match piece {
        Some(piece) => html! { <path class="ink-line" d={piece.path()} stroke-width={px(BAR_WIDTH * k)} /> },
        None => {
            html! { <path class="blocked" d="M-5-5L5 5M-5 5L5-5" transform={svg_translate_and_scale(approach.end, k)} /> }
        }
    };
    if mark.cut.0 && mark.cut.1 {
        return stop;
    }
    let arrow = Lane::new(approach.start, approach.end, 0.0, 7.0 * k, 0.0);
    let head = format!("{} rotate({})", svg_translate_and_scale(arrow.end, k), px(arrow.degrees()));
    html! {
        <>
            <path class="blocked" d={arrow.path(0.0, 1.0)} stroke-dasharray="5 4" />
            <path class="blocked" d="M-8-5L0 0L-8 5" transform={head} />
            { stop }
        </>
    }
}
