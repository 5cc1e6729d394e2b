//! The messages that were just lost. They fade while the run plays, and stay in a paused picture.

use std::rc::Rc;

use yew::prelude::*;

use crate::raft::Time;
use crate::sim::packet::{MessageId, Packet};
use crate::ui::draw::geometry::{Lane, Plan, Point, Size, progress};
use crate::ui::draw::glyph::link::{BLOCKED_OFFSET, LinkMark};
use crate::ui::draw::glyph::message::{EntryLabel, Form, hue_of, lost};
use crate::ui::draw::glyph::{px, svg_translate_and_scale};
use crate::ui::state::time::lost::LostMark;
use crate::ui::view::ring::scenery::Scenery;

/// The size of a lost message together with the word "lost", at scale 1.
const SIZE: Size = Size { width: 30.0, height: 30.0 };
/// In a cluster with more servers than this, there is no room for the word "lost".
const MAX_WORDED_SERVERS: usize = 5;

#[derive(Properties, PartialEq)]
pub struct LossesProps {
    pub lost: Rc<Vec<LostMark>>,
    pub plan: Rc<Plan>,
    /// The time of the latest event. With reduced motion its losses stay visible until the next one.
    pub latest: Option<Time>,
    /// The layout of partition walls and client cards; `None` draws neither.
    #[prop_or_default]
    pub scenery: Option<Scenery>,
    /// The links, so that a message can stop at a cut.
    #[prop_or_default]
    pub links: Rc<Vec<LinkMark>>,
    /// Has no effect; a lost message has no words of its own.
    #[prop_or_default]
    pub plain: bool,
    /// Has no effect, like `plain`.
    #[prop_or_default]
    pub labels: Vec<EntryLabel>,
}

/// Draws the messages that were just lost.
#[component]
pub fn Losses(props: &LossesProps) -> Html {
    // Each lost message keeps its first drawing, so that healing the network later doesn't replay its animation. The
    // drawing is hidden once the servers have moved.
    let cache = use_mut_ref(Vec::<(MessageId, Rc<Plan>, Html)>::new);
    let known = cache.take();
    let draw = |(nth, mark): (usize, &LostMark)| {
        let (id, ends) = (mark.packet.id, |packet: &Packet| (packet.from, packet.to));
        let first = known.iter().find(|(known, ..)| *known == id).cloned();
        let first =
            first.or_else(|| Some((id, props.plan.clone(), lost_message(props, &props.links, mark)?)))?;
        cache.borrow_mut().push(first.clone());
        let (_, plan, drawing) = first;
        // Several losses on one link would lie on top of each other, so the last one gets a class for the stylesheet.
        let is_last = props.lost[nth + 1..].iter().all(|later| ends(&later.packet) != ends(&mark.packet));
        let class = classes!(
            hue_of(&mark.packet),
            is_last.then_some("last"),
            (props.latest == Some(mark.at)).then_some("latest")
        );
        (plan.servers == props.plan.servers).then(|| html! { <g key={id.0} {class}>{ drawing }</g> })
    };
    html! { <g class="losses" aria-hidden="true">{ for props.lost.iter().enumerate().filter_map(draw) }</g> }
}

/// Draws a message where it was lost. If a partition wall or a cut link blocked the message when it was sent, the
/// message instead flies up to that obstacle and stops there.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn lost_message(props: &LossesProps, links: &[LinkMark], LostMark { packet, at }: &LostMark) -> Option<Html> {
    let (plan, k, form) = (&props.plan, props.plan.message_scale(), Form::of(packet, &[], &[]));
    let size = Size { width: SIZE.width * k, height: SIZE.height * k };
    let lane = plan.flight_lane(packet.from, packet.to, size, form.is_request())?;
    let start = lane.at(progress(packet.sent_at, packet.arrives_at, *at));
    let word = Point { y: start.y + size.height, ..start };
    let is_clear = plan.servers.values().all(|disc| disc.at.distance(word) > plan.scale.radius + size.height);
    let shape = lost(&form, is_clear && plan.servers.len() <= MAX_WORDED_SERVERS);
    let rest = plan.lane(packet.from, packet.to)?;
    let split = props.scenery.iter().filter(|scenery| scenery.separates(packet.from, packet.to));
    let walls = split
        .flat_map(|scenery| &scenery.layout.walls)
        .filter_map(|wall| wall.crossing(rest.start, rest.end));
    let at_cut = || {
        let link = links.iter().find(|link| link.both().cover(packet.from, packet.to))?;
        let is_cut = if link.ends.0 == packet.from { link.cut.0 } else { link.cut.1 };
        let aside = if link.cut.0 == link.cut.1 { 0.0 } else { BLOCKED_OFFSET * plan.scale.k };
        is_cut.then(|| (rest.beside(0.0, aside), rest.beside(0.5, aside)))
    };
    let at_wall = walls.reduce(f64::min).map(|share| (rest.start, rest.start.toward(rest.end, share)));
    let Some((from, obstacle)) = at_wall.or_else(at_cut).filter(|_| *at == packet.sent_at) else {
        return Some(html! { <g class="lost" transform={svg_translate_and_scale(start, k)}>{ shape }</g> });
    };
    let flight = Lane::new(from, obstacle, 0.0, 26.0 * k, 0.0);
    // The stylesheet moves it 100 units along x. The outer transform maps those to the flight; the inner one undoes that.
    let (stretch, degrees) = ((from.distance(flight.end) / 100.0).max(0.1), flight.degrees());
    Some(html! {
        <g transform={format!("{} rotate({})", svg_translate_and_scale(flight.end, stretch), px(degrees))}>
            <g class="lost stopped"><g transform={format!("rotate({}) scale({})", px(-degrees), px(k / stretch))}>{ shape }</g></g>
        </g>
    })
}
