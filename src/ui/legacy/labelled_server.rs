//! Draws a server together with its label, at a fixed place. The page doesn't use this, but places labels separately.

use yew::prelude::*;

use crate::ui::draw::geometry::{Scale, ServerPosition};
use crate::ui::draw::glyph::server::{RoleMark, ServerMark, named_disc};
use crate::ui::draw::glyph::{px, svg_translate};
use crate::ui::legacy::pips::pips;

/// Draws a server with its name, term and role.
pub fn server(
    mark: &ServerMark,
    ServerPosition { at, label }: ServerPosition,
    scale: Scale,
    selected: bool,
) -> Html {
    html! {
        <g key={mark.id.to_string()}>
            { named_disc(mark, at, scale, selected, None) }
            <g transform={svg_translate(at)}>
                <text class="id" x={px(label.at.x)} y={px(label.at.y)} font-size={px(scale.font)} text-anchor={label.anchor.attribute()}>{ mark.word }</text>
                if let RoleMark::Candidate(votes) = mark.role { { pips(votes, label, scale, mark.word) } }
            </g>
        </g>
    }
}
