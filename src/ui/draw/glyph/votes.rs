//! Votes as `●○|○`: a pip for each voter, and a bar where the majority is reached.

use yew::prelude::*;

use crate::ui::draw::geometry::label::PIP_SPACING;
use crate::ui::draw::geometry::{Anchor, Label, Scale};
use crate::ui::draw::glyph::px;
use crate::ui::draw::glyph::server::label_width;
use crate::words::language::phrase;

/// The votes of a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Votes {
    /// The number of votes received.
    pub got: usize,
    /// The size of a majority.
    pub needed: usize,
    /// The number of voters.
    pub voters: usize,
    /// Whether these are pre-votes.
    pub pre: bool,
}

impl Votes {
    /// Returns `2 votes, needs 3`.
    pub(crate) fn describe(self) -> String {
        match self.pre {
            true => phrase!("label.prevotes", n = self.got, needed = self.needed).to_string(),
            false => phrase!("label.votes", n = self.got, needed = self.needed).to_string(),
        }
    }
}

/// Draws the pips next to a label. Beside a disc it adds the count in words.
pub fn pips(votes: Votes, label: Label, scale: Scale, word: &str) -> Html {
    let step = scale.font * PIP_SPACING;
    let row = step * votes.voters as f64;
    let (left, y) = match label.anchor {
        Anchor::Start => (label.at.x, label.at.y + label.line),
        Anchor::End => (label.at.x - row, label.at.y + label.line),
        Anchor::Middle if scale.beside => {
            (label.at.x + label_width(word, scale.font) / 2.0 + step, label.at.y)
        }
        Anchor::Middle => (label.at.x - row / 2.0, label.at.y + label.line),
    };
    let y = y - scale.font * 0.33;
    let bar = left + step * votes.needed as f64;
    let half = scale.font * 0.55;
    let pip = |i: usize| {
        let x = px(left + step * (i as f64 + 0.5));
        let class = if i < votes.got { "vote got" } else { "vote" };
        html! { <circle key={i} {class} cx={x} cy={px(y)} r={px(scale.font * 0.29)} /> }
    };
    html! {
        <g>
            <g>{ for (0..votes.voters).map(pip) }</g>
            <path class="ink-line" d={format!("M{} {}v{}", px(bar), px(y - half), px(half * 2.0))} stroke-width="2" />
            <g>{ if label.anchor == Anchor::Middle { Html::default() } else { vote_count_text(votes, label, scale) } }</g>
        </g>
    }
}

fn vote_count_text(votes: Votes, label: Label, scale: Scale) -> Html {
    html! {
        <text class="word" x={px(label.at.x)} y={px(label.at.y + label.line * 2.0)}
            font-size={px((scale.font * 0.85).max(12.0))} text-anchor={label.anchor.attribute()}>
            { votes.describe() }
        </text>
    }
}
