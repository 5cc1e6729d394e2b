//! What surrounds the servers: the dashed line and the verdicts of a split, and a speech bubble.

use std::rc::Rc;

use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::statement::Party;
use crate::story::sides::Side;
use crate::ui::draw::geometry::barrier::{self, Barrier, LinkState};
use crate::ui::draw::geometry::layout::{Layout, LayoutInput};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Lane, Plan, Size, TIMER_RADIUS};
use crate::ui::draw::glyph::link::LinkMark;
use crate::ui::draw::glyph::wall::{sign, wall};
use crate::ui::draw::glyph::{px, svg_translate};
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::model::screen::TextSize;
use crate::ui::view::ring::cards::{self, CardText};
use crate::words::language::phrase;

/// The layout of the stage and the sides that it shows.
#[derive(Clone, Debug)]
pub struct Scenery {
    /// Where everything is.
    pub layout: Rc<Layout>,
    /// The sides; empty unless the network is split.
    pub sides: Vec<Side>,
}

impl PartialEq for Scenery {
    fn eq(&self, other: &Scenery) -> bool {
        Rc::ptr_eq(&self.layout, &other.layout) && self.sides == other.sides
    }
}

impl Scenery {
    /// Returns whether there is a wall between two parties. Clients belong to no side.
    pub(crate) fn separates(&self, one: Party, other: Party) -> bool {
        let side = |party| {
            self.sides.iter().position(|side| side.servers.iter().any(|id| Party::from(*id) == party))
        };
        side(one).zip(side(other)).is_some_and(|(one, other)| one != other)
    }

    /// Describes the split for a screen reader; empty if there is none.
    pub(crate) fn describe(&self, quiz: bool) -> String {
        let describe = |side: &Side| {
            let names: Vec<String> = side.servers.iter().map(ServerId::to_string).collect();
            let verdict = if quiz { String::new() } else { format!(" {}: {}.", side.verdict, side.reason) };
            format!(" {}{verdict}", phrase!("side.members", servers = names.join(", ")))
        };
        self.sides.iter().map(describe).collect()
    }
}

/// Places the barriers of the cut links that no wall of a split crosses.
pub(super) fn place_barriers(plan: &Plan, links: &[LinkMark], scenery: Option<&Scenery>) -> Rc<[Barrier]> {
    let is_open = |link: &&LinkMark| scenery.is_none_or(|it| !it.separates(link.ends.0, link.ends.1));
    let states: Vec<LinkState> = links.iter().filter(is_open).map(|link| (link.ends, link.cut)).collect();
    if states.iter().all(|(_, cut)| *cut == (false, false)) {
        Rc::default()
    } else {
        barrier::place_once(plan, &states)
    }
}

/// Returns the scenery, and recomputes the layout only when `input`, the clients' `addressees`, their `texts` or the text
/// size change.
#[hook]
pub(crate) fn use_scenery(
    input: LayoutInput,
    addressees: Vec<Option<ServerId>>,
    texts: Vec<CardText>,
    text_size: TextSize,
    sides: &[Side],
) -> Scenery {
    let layout = use_memo((input, addressees, texts, text_size), |(input, addressees, texts, text_size)| {
        let mut layout = Layout::for_calls(input, addressees, text_size.scale());
        if !layout.cards.is_empty() {
            cards::resize(&mut layout, texts);
        }
        layout
    });
    Scenery { layout, sides: sides.to_vec() }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SplitProps {
    pub scenery: Scenery,
    pub has_verdicts: bool,
}

/// Draws the dashed line of a split, and the verdicts beside it.
#[component]
pub(crate) fn Split(SplitProps { scenery: Scenery { layout, sides }, has_verdicts }: &SplitProps) -> Html {
    let scale = layout.plan.scale;
    let signs =
        layout.verdict_boxes.iter().zip(sides).filter(|(rect, _)| *has_verdicts && rect.size.width > 0.0);
    html! {
        <g class="split-marks">
            <g class="walls">{ for layout.walls.iter().map(|piece| wall(*piece, scale.k)) }</g>
            <g>{ for signs.map(|(rect, side)| sign(*rect, scale, side.has_majority, side.verdict, &side.reason)) }</g>
        </g>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct BubbleProps {
    pub scenery: Scenery,
    pub server: ServerId,
    pub children: Html,
}

/// Draws a speech bubble that points at a server.
#[component]
pub(crate) fn Bubble(BubbleProps { scenery, server, children }: &BubbleProps) -> Html {
    let layout = &scenery.layout;
    let (at, scale) = (layout.plan.at((*server).into()).unwrap_or_default(), layout.plan.scale);
    let rect = layout.place_bubble(at);
    let node = use_node_ref();
    use_effect_with((node.clone(), rect, scale.font), |(node, rect, font)| {
        let lengths = [
            ("left", rect.center.x),
            ("top", rect.center.y),
            ("width", rect.size.width),
            ("min-height", rect.size.height),
            ("font-size", *font),
        ];
        for (property, length) in lengths {
            AnimatedStyle::of(node, property).inspect(|mark| mark.set(format!("{}px", px(length))));
        }
    });
    let inner = Size { width: rect.size.width - 26.0, height: rect.size.height - 26.0 };
    let root = Rect { size: inner, ..rect }.nearest(at);
    let length = root.distance(at) - scale.radius * TIMER_RADIUS - 5.0;
    let turned =
        format!("{} rotate({})", svg_translate(root), px(Lane::new(root, at, 0.0, 0.0, 0.0).degrees()));
    html! {
        <div class="speech" onpointerdown={|event: PointerEvent| event.stop_propagation()}>
            <svg class="hits" aria-hidden="true"><path class="ink" d={format!("M0-13L{} 0L0 13Z", px(length))} transform={turned} /></svg>
            <div class="bubble" ref={node}><div>{ children.clone() }</div></div>
        </div>
    }
}
