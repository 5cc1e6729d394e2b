//! A link: a thin line, dashed if slow, dotted with a cross if cut.

use yew::prelude::*;

use crate::sim::statement::{Ends, Party};
use crate::ui::draw::geometry::{Plan, Point};
use crate::ui::draw::glyph::px;
use crate::words::language::phrase;

pub(crate) const CUT_CROSS: &str = "M-7-7L7 7M7-7L-7 7";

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
        match (self.cut.0 || self.cut.1, self.slow) {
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
            <g>{ if mark.cut.0 { cut_bars(plan, mark, true) } else { Html::default() } }</g>
            <g>{ if mark.cut.1 { cut_bars(plan, mark, false) } else { Html::default() } }</g>
            <path class="reach" {d} data-link={key} />
        </g>
    })
}

/// Draws a cross near the sender of a cut direction.
fn cut_bars(plan: &Plan, mark: &LinkMark, onward: bool) -> Html {
    let (from, to) = if onward { mark.ends } else { (mark.ends.1, mark.ends.0) };
    let Some(lane) = plan.lane(from, to) else { return Html::default() };
    let k = plan.scale.k;
    let place = lane.at(0.12);
    let back = if mark.cut.0 && mark.cut.1 { 12.0 * k } else { 1.5 * k };
    let at = Point { x: place.x + lane.along.y * back, y: place.y - lane.along.x * back };
    let turned =
        format!("translate({} {}) rotate({}) scale({})", px(at.x), px(at.y), px(lane.degrees()), px(k));
    html! { <path class="bars" d={CUT_CROSS} stroke-width="2.4" transform={turned} /> }
}
