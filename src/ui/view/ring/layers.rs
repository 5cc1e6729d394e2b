//! The layers of the ring: links, servers, clients and timers.
//!
//! Each is a component, so that unchanged layers are skipped.

use std::rc::Rc;

use yew::prelude::*;

use crate::raft::{ServerId, Time};
use crate::sim::event::EventId;
use crate::sim::statement::{ClientId, Ends, Party};
use crate::ui::draw::geometry::layout::is_chip;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Plan, Point, Scale, ServerPosition, TIMER_RADIUS};
use crate::ui::draw::glyph::client::{ClientMark, card, chip, client};
use crate::ui::draw::glyph::link::{LinkMark, link, link_with_barrier};
use crate::ui::draw::glyph::server::{ServerMark, group_letter, named_disc};
use crate::ui::draw::glyph::timer::{dash_offset, moving_arc, track};
use crate::ui::draw::glyph::{px, svg_translate};
use crate::ui::draw::motion::{AnimatedStyles, DisplayTime, children, use_motion};
use crate::ui::view::ring::FreePlay;
use crate::ui::view::ring::groups::Groups;
use crate::ui::view::ring::scene::TimerMark;
use crate::ui::view::ring::scenery::{Scenery, place_barriers};
use crate::ui::view::ring::wording::name_client;

/// With more servers, links are thinner.
const MAX_SERVERS_WITH_BOLD_LINKS: usize = 7;
/// With more servers, the links would be a grey mesh. While none is cut, they are all left out: a few missing lines would
/// look like a split.
const MAX_SERVERS_WITH_IDLE_LINKS: usize = 9;

#[derive(Properties, PartialEq)]
pub struct LinksProps {
    pub links: Rc<Vec<LinkMark>>,
    pub plan: Rc<Plan>,
    pub selected: Option<Ends>,
    /// The layout of partition walls and client cards; `None` draws neither.
    #[prop_or_default]
    pub scenery: Option<Scenery>,
    /// Whether the links are left out while none is cut, however few they are.
    #[prop_or_default]
    pub omits_idle: bool,
}

/// Draws all links.
#[component]
pub fn Links(props: &LinksProps) -> Html {
    let chosen = |mark: &LinkMark| {
        props.selected.is_some_and(|s| s.cover(mark.ends.0, mark.ends.1) || s.cover(mark.ends.1, mark.ends.0))
    };
    let crowded = props.plan.servers.len() > MAX_SERVERS_WITH_BOLD_LINKS;
    let is_walled = |mark: &LinkMark| {
        props.scenery.as_ref().is_some_and(|scenery| scenery.separates(mark.ends.0, mark.ends.1))
    };
    let barriers = place_barriers(&props.plan, &props.links, props.scenery.as_ref());
    let draw = |mark: &LinkMark| match barriers.iter().find(|barrier| barrier.ends == mark.ends) {
        Some(barrier) => link_with_barrier(mark, Some(barrier), &props.plan, chosen(mark)),
        None => link(mark, &props.plan, chosen(mark)),
    };
    let links = |walled: bool| {
        props.links.iter().filter(|mark| is_walled(mark) == walled).filter_map(draw).collect::<Html>()
    };
    let between_servers =
        || props.links.iter().filter(|mark| matches!(mark.ends.0, Party::Server(_)) && !is_walled(mark));
    let cuts = between_servers().filter(|mark| mark.cut != (false, false)).count();
    let is_sparse = cuts > 0 && 3 * cuts >= between_servers().count();
    let is_mesh = props.plan.servers.len() > MAX_SERVERS_WITH_IDLE_LINKS;
    let class = classes!(
        "links",
        crowded.then_some("crowded"),
        (cuts == 0 && (is_mesh || props.omits_idle && !props.links.iter().any(is_walled))).then_some("idle"),
        (cuts > 0).then_some("partial"),
        is_sparse.then_some("sparse")
    );
    html! {
        <g {class}>
            <g class="walled">{ links(true) }</g>
            <g>{ links(false) }</g>
        </g>
    }
}

#[derive(Properties, PartialEq)]
pub struct ServersProps {
    pub servers: Rc<Vec<ServerMark>>,
    pub plan: Rc<Plan>,
    pub selected: Option<ServerId>,
    pub groups: Option<Groups>,
}

/// Draws all servers, and their groups' letters while a partition is edited.
#[component]
pub fn Servers(props: &ServersProps) -> Html {
    let plan = &props.plan;
    let filling = use_context::<FreePlay>().map(|play| play.filling).unwrap_or_default();
    let one = |mark: &ServerMark| {
        let place = plan.servers.get(&mark.id)?;
        // The screen reader's name changes with every entry, but is not drawn.
        let (id, mark) = (mark.id, ServerMark { name: String::new(), ..*mark });
        let fill = filling.iter().find(|(server, _)| *server == id).map(|(_, percent)| *percent);
        Some(
            html! { <Disc key={id.0} {mark} {fill} place={*place} scale={plan.scale} selected={props.selected == Some(id)} /> },
        )
    };
    let letter = |mark: &ServerMark| {
        let (place, letter) = (plan.servers.get(&mark.id)?, props.groups.as_ref()?.letter(mark.id));
        Some(html! { <g key={mark.id.to_string()}>{ group_letter(*place, plan.scale, letter) }</g> })
    };
    html! {
        <g>
            <g>{ for props.servers.iter().filter_map(one) }</g>
            <g>{ for props.servers.iter().filter_map(letter) }</g>
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct DiscProps {
    mark: ServerMark,
    place: ServerPosition,
    scale: Scale,
    selected: bool,
    fill: Option<u64>,
}

/// Draws one server, and only when it has changed.
#[component]
fn Disc(props: &DiscProps) -> Html {
    named_disc(&props.mark, props.place.at, props.scale, props.selected, props.fill)
}

#[derive(Properties, PartialEq)]
pub struct ClientsProps {
    pub clients: Rc<Vec<ClientMark>>,
    pub plan: Rc<Plan>,
    pub selected: Option<ClientId>,
    /// The client whose answer breaks linearizability.
    #[prop_or_default]
    pub misled: Option<ClientId>,
    /// A card for each client; empty if they are drawn as tags.
    #[prop_or_default]
    pub cards: Vec<Rect>,
    /// Whether the stage uses everyday words.
    #[prop_or_default]
    pub plain: bool,
    /// Each client's answer in a few characters, for a card that has room for no more.
    #[prop_or_default]
    pub answers: Vec<String>,
}

/// Draws the clients.
#[component]
pub fn Clients(props: &ClientsProps) -> Html {
    let one = |(nth, mark): (usize, &ClientMark)| {
        let selected = props.selected == Some(mark.id);
        if let Some(rect) = props.cards.get(nth) {
            let title = name_client(mark, props.plain, props.clients.len());
            let class =
                classes!(selected.then_some("selected"), (props.misled == Some(mark.id)).then_some("misled"));
            if is_chip(*rect, props.plan.scale) {
                return Some(chip(mark, props.answers.get(nth).map_or("", String::as_str), *rect, class));
            }
            return Some(card(mark, &title, *rect, props.plan.scale, class));
        }
        let at = props.plan.clients.get(&mark.id)?;
        Some(client(mark, *at, &props.plan, selected))
    };
    html! { <g>{ for props.clients.iter().enumerate().filter(|(_, mark)| !mark.is_in_logs).filter_map(one) }</g> }
}

#[derive(Properties, PartialEq)]
pub struct TimersProps {
    pub timers: Rc<Vec<TimerMark>>,
    pub plan: Rc<Plan>,
    pub now: Time,
    /// Whether the arcs of running timers are left to the canvas of dots.
    #[prop_or_default]
    pub on_canvas: bool,
}

/// Draws and animates the election timers.
#[component]
pub fn Timers(props: &TimersProps) -> Html {
    let arcs_node = use_node_ref();
    let marks = use_mut_ref(AnimatedStyles::default);
    let plan = &props.plan;
    let mut timers: Vec<TimerMark> =
        props.timers.iter().filter(|mark| plan.servers.contains_key(&mark.server)).copied().collect();
    let rings = timers.iter().map(|mark| (mark.server, !mark.runs)).collect::<Vec<_>>();
    timers.retain(|mark| !(props.on_canvas && mark.runs));
    let drawn = html! { <TimerRings {rings} on_canvas={props.on_canvas} plan={plan.clone()} arcs_node={arcs_node.clone()} /> };
    use_motion(DisplayTime { now: props.now, ..DisplayTime::default() }, move || {
        marks.borrow_mut().sync(children(&arcs_node), "stroke-dashoffset");
        move |at: &DisplayTime| {
            let left = |mark: &TimerMark| mark.left(at.now);
            marks.borrow().set(timers.iter().map(|mark| dash_offset(left(mark), !mark.runs)));
        }
    });
    drawn
}

#[derive(Properties, PartialEq)]
struct TimerRingsProps {
    /// Each timer's server, and whether the timer is stopped.
    rings: Vec<(ServerId, bool)>,
    plan: Rc<Plan>,
    arcs_node: NodeRef,
    on_canvas: bool,
}

/// Draws the timers' elements, which don't change when a timer is reset.
#[component]
fn TimerRings(props: &TimerRingsProps) -> Html {
    let one = |(id, stale): &(ServerId, bool), draw: fn(Point, Scale, bool) -> Html| {
        html! { <key={id.0}>{ draw(props.plan.servers[id].at, props.plan.scale, *stale) }</> }
    };
    html! {
        <g class="timers">
            <g>{ for props.rings.iter().map(|dial| one(dial, track)) }</g>
            <g class="hands" ref={props.arcs_node.clone()}>{ for props.rings.iter().filter(|(_, stale)| *stale || !props.on_canvas).map(|dial| one(dial, moving_arc)) }</g>
        </g>
    }
}

#[derive(Properties, PartialEq)]
pub struct PulseProps {
    pub plan: Rc<Plan>,
    /// The server and the event. A new event restarts the animation.
    pub pulse: Option<(ServerId, EventId)>,
}

/// Draws a ring that widens once after an election or a commit.
#[component]
pub fn PulseRing(props: &PulseProps) -> Html {
    let place = props.pulse.and_then(|(id, event)| Some((props.plan.servers.get(&id)?.at, event)));
    let r = props.plan.scale.radius * TIMER_RADIUS;
    let ring = place.map(|(at, event)| {
        html! { <g key={event.0} transform={svg_translate(at)}><circle class="pulse" r={px(r)} /></g> }
    });
    html! { <g>{ for ring }</g> }
}
