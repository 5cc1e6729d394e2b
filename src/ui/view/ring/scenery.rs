//! What surrounds the servers: the walls, floors and verdicts of a split, and a speech bubble.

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
use crate::ui::draw::glyph::wall::{floor, sign, wall};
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
    /// The previous layout, if a split, a heal or a change of servers replaced it. Only such a change is animated.
    pub previous: Option<Rc<Layout>>,
    /// The number of such animated changes of layout so far. It is used as a Yew key, so each change restarts the
    /// animations.
    pub generation: u32,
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
    let cache = use_mut_ref(|| None::<(LayoutInput, _, Scenery)>);
    let details = (addressees, texts, text_size);
    let sides = sides.to_vec();
    let layout = || {
        let mut layout = Layout::for_calls(&input, &details.0, text_size.scale());
        if !layout.cards.is_empty() {
            cards::enlarge(&mut layout, &details.1);
        }
        Rc::new(layout)
    };
    let scenery = match cache.take() {
        Some((old, known, scenery)) if old == input && details == known => Scenery { sides, ..scenery },
        Some((old, _, scenery)) if old.groups != input.groups => Scenery {
            layout: layout(),
            previous: Some(scenery.layout),
            generation: scenery.generation + 1,
            sides,
        },
        Some((old, _, scenery))
            if old.servers != input.servers && old.size == input.size && old.groups.is_empty() =>
        {
            Scenery {
                layout: layout(),
                previous: Some(scenery.layout),
                generation: scenery.generation + 1,
                sides,
            }
        }
        Some((_, _, scenery)) => Scenery { layout: layout(), previous: None, sides, ..scenery },
        None => Scenery { layout: layout(), previous: None, generation: 0, sides },
    };
    cache.replace(Some((input, details, scenery.clone())));
    scenery
}

#[derive(Properties, PartialEq)]
pub(crate) struct SplitProps {
    pub scenery: Scenery,
    pub quiz: bool,
}

/// Draws floors, walls and verdicts, and the previous walls while they are taken down.
#[component]
pub(crate) fn Split(SplitProps { scenery, quiz }: &SplitProps) -> Html {
    let Scenery { layout, previous, generation, sides } = scenery;
    let scale = layout.plan.scale;
    let walls = |layout: &Layout| {
        layout.walls.iter().map(|piece| wall(*piece, layout.plan.scale.k)).collect::<Html>()
    };
    let floors = layout
        .floors
        .iter()
        .zip(sides)
        .map(|(corners, side)| floor(corners, scale, !quiz && !side.has_majority));
    let signs = layout.verdict_boxes.iter().zip(sides).filter(|(rect, _)| !quiz && rect.size.width > 0.0);
    html! {
        <g key={*generation}>
            <g class="demolished">{ for previous.as_deref().map(walls) }</g>
            <g>{ for floors }</g>
            <g class="walls">{ walls(layout) }</g>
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
