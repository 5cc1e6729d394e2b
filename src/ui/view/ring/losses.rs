//! The messages that were just lost. They fade while the run plays, and stay in a paused picture.

use std::rc::Rc;

use yew::prelude::*;

use crate::raft::Time;
use crate::sim::packet::MessageId;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::resting::{Room, Traveller};
use crate::ui::draw::geometry::{Lane, Plan, Size, progress};
use crate::ui::draw::glyph::link::LinkMark;
use crate::ui::draw::glyph::message::{Form, hue_of, lost, lost_word_box};
use crate::ui::draw::glyph::{px, svg_translate_and_scale};
use crate::ui::state::timeline::lost::LostMark;
use crate::ui::view::ring::scenery::{Scenery, place_barriers};

/// The width and height of a lost message and of a lost heartbeat, at scale 1.
const MARK_SIZE: f64 = 24.0;
const QUIET_SIZE: f64 = 18.0;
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
    /// The boxes of the labels and of the messages in flight, while the picture stands still; `None` while it moves.
    #[prop_or_default]
    pub taken: Option<Vec<Rect>>,
}

/// Where a lost message is drawn.
#[derive(Clone)]
struct Spot {
    id: MessageId,
    /// The positions of the servers when the message was lost. The message is hidden once the servers have moved.
    plan: Rc<Plan>,
    form: Form,
    traveller: Traveller,
    /// Whether a partition wall or a cut link blocked the message when it was sent. The message then flies along its lane,
    /// which ends at that obstacle.
    is_stopped: bool,
    /// The box of the word "lost", or `None` if there is no room for the word.
    word: Option<Rect>,
    /// Whether no later message was lost on the same link. A picture that stands still shows only these.
    is_last: bool,
}

/// Draws the messages that were just lost.
#[component]
pub fn Losses(props: &LossesProps) -> Html {
    let cache = use_mut_ref(Vec::<Spot>::new);
    let drawn = match props.lost.is_empty() && cache.borrow().is_empty() {
        true => Html::default(),
        false => draw_all(props, &mut cache.borrow_mut()),
    };
    html! { <g class="losses" aria-hidden="true">{ drawn }</g> }
}

fn draw_all(props: &LossesProps, cache: &mut Vec<Spot>) -> Html {
    arrange(props, cache).iter().map(|(mark, spot)| draw(props, mark, spot)).collect()
}

/// Returns the lost messages that are shown, with their spots. In the `cache`, each message keeps its first spot until
/// the ring is resized, so that healing the network later doesn't replay its animation.
fn arrange<'a>(props: &'a LossesProps, cache: &mut Vec<Spot>) -> Vec<(&'a LostMark, Spot)> {
    let known = std::mem::take(cache);
    let mut shown = Vec::new();
    for (nth, mark) in props.lost.iter().enumerate() {
        let is_known = |spot: &&Spot| spot.id == mark.packet.id && spot.plan.size == props.plan.size;
        let first = known.iter().find(is_known).cloned();
        let Some(spot) = first.or_else(|| locate(props, mark)) else { continue };
        cache.push(spot.clone());
        let is_on_same_link =
            |it: &LostMark| (it.packet.from, it.packet.to) == (mark.packet.from, mark.packet.to);
        let is_last = !props.lost[nth + 1..].iter().any(is_on_same_link);
        if spot.plan.servers == props.plan.servers {
            shown.push((mark, Spot { is_last, ..spot }));
        }
    }
    if let (Some(scenery), Some(taken)) = (&props.scenery, &props.taken) {
        let mut spots: Vec<&mut Spot> =
            shown.iter_mut().map(|(_, spot)| spot).filter(|it| it.is_last).collect();
        let mut room = Room::new(&scenery.layout, taken);
        let places = room.seat(&spots.iter().map(|spot| spot.traveller).collect::<Vec<_>>());
        // One "lost" explains all the marks.
        let mut has_word = false;
        for (spot, place) in spots.iter_mut().zip(places) {
            spot.traveller.rect = place;
            spot.word =
                word_box(&props.plan, &spot.form, place).filter(|word| !has_word && room.take_if_free(*word));
            has_word |= spot.word.is_some();
        }
    }
    shown
}

/// Returns the spot at which a message was lost, or `None` if its sender or its receiver isn't drawn.
fn locate(props: &LossesProps, mark: &LostMark) -> Option<Spot> {
    let LostMark { packet, at } = mark;
    let plan = props.plan.clone();
    let form = Form::of(packet, &[]);
    let side = plan.message_scale() * if form.is_quiet() { QUIET_SIZE } else { MARK_SIZE };
    let size = Size { width: side, height: side };
    let blocked = find_way_to_obstacle(props, mark).filter(|_| *at == packet.sent_at);
    let lane = blocked.or(plan.flight_lane(packet.from, packet.to, size, form.is_request()))?;
    let share = if blocked.is_some() { 1.0 } else { progress(packet.sent_at, packet.arrives_at, *at) };
    let rect = Rect { center: lane.at(share), size };
    let is_free = |word: &Rect| props.scenery.iter().all(|it| Room::new(&it.layout, &[]).take_if_free(*word));
    let word = word_box(&plan, &form, rect).filter(is_free);
    let traveller = Traveller { lane, rect };
    Some(Spot { id: packet.id, plan, form, traveller, is_stopped: blocked.is_some(), word, is_last: true })
}

/// Returns the lane from a message's sender up to the partition wall or the cut on its link; `None` if the link works.
fn find_way_to_obstacle(props: &LossesProps, LostMark { packet, .. }: &LostMark) -> Option<Lane> {
    let plan = &props.plan;
    let rest = plan.lane(packet.from, packet.to)?;
    let split = props.scenery.iter().filter(|scenery| scenery.separates(packet.from, packet.to));
    let walls = split
        .flat_map(|scenery| &scenery.layout.walls)
        .filter_map(|wall| wall.crossing(rest.start, rest.end));
    let at_cut = || {
        let link = props.links.iter().find(|link| link.both().cover(packet.from, packet.to))?;
        let is_cut = if link.ends.0 == packet.from { link.cut.0 } else { link.cut.1 };
        let barriers = is_cut.then(|| place_barriers(plan, &props.links, props.scenery.as_ref()))?;
        let approach = barriers.iter().find(|barrier| barrier.ends == link.ends)?.approach;
        // A link that is cut in both directions has one barrier, which messages approach from both ends.
        Some((if link.cut.0 == link.cut.1 { rest.start } else { approach.start }, approach.end))
    };
    let at_wall = walls.reduce(f64::min).map(|share| (rest.start, rest.start.toward(rest.end, share)));
    let (from, obstacle) = at_wall.or_else(at_cut)?;
    Some(Lane::new(from, obstacle, 0.0, 26.0 * plan.message_scale(), 0.0))
}

/// Returns the box of the word "lost" under a message at `place`, or `None` if the message gets no word.
fn word_box(plan: &Plan, form: &Form, place: Rect) -> Option<Rect> {
    let has_word = !form.is_quiet() && plan.servers.len() <= MAX_WORDED_SERVERS;
    has_word.then(|| lost_word_box(place.center, plan.message_scale()))
}

fn draw(props: &LossesProps, mark: &LostMark, spot: &Spot) -> Html {
    let Traveller { lane, rect } = spot.traveller;
    let k = props.plan.message_scale();
    let shape = lost(&spot.form, spot.word.is_some());
    // The stylesheet moves a stopped message 100 units along x. The outer transform maps those to its lane; the inner one
    // undoes that.
    let stretch = (lane.start.distance(lane.end) / 100.0).max(0.1);
    let degrees = lane.degrees();
    let class = classes!(
        hue_of(&mark.packet),
        spot.is_last.then_some("last"),
        (props.latest == Some(mark.at)).then_some("latest")
    );
    html! {
        <g key={spot.id.0} {class}>
            if spot.is_stopped {
                <g transform={format!("{} rotate({})", svg_translate_and_scale(rect.center, stretch), px(degrees))}>
                    <g class="lost stopped"><g transform={format!("rotate({}) scale({})", px(-degrees), px(k / stretch))}>{ shape }</g></g>
                </g>
            } else {
                <g class="lost" transform={svg_translate_and_scale(rect.center, k)}>{ shape }</g>
            }
        </g>
    }
}
