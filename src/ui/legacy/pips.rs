//! A candidate's votes at a fixed place, without the voters' names.

use yew::prelude::*;

use crate::ui::draw::geometry::{Label, Point, Scale};
use crate::ui::draw::glyph::count::{CountMark, Detail};
use crate::ui::draw::glyph::svg_translate;
use crate::ui::draw::glyph::votes::Votes;

/// Draws the votes in the line after a label.
pub fn pips(Votes { got, needed, voters, pre }: Votes, label: Label, scale: Scale, _word: &str) -> Html {
    let (got, voters) = (vec![String::new(); got], voters.max(needed));
    let count = CountMark {
        got,
        needed,
        voters,
        refused: 0,
        lead: "",
        group: None,
        is_pre: pre,
        detail: Detail::Dots,
    };
    let x = label.at.x - count.size(scale.font).width * label.anchor.share();
    html! { <g transform={svg_translate(Point { x, y: label.at.y + label.line - scale.font * 0.33 })}>{ count.draw(scale.font) }</g> }
}
