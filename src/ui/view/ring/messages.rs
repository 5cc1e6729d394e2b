//! Messages in flight and those that were just lost.
//!
//! A message's position follows from virtual time. Very many or very fast messages are drawn as dots
//! ([`crate::ui::view::ring::message_dots`]).

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::raft::{Micros, Time};
use crate::sim::packet::MessageId;
use crate::ui::draw::geometry::lane::{Lane, progress};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{MIN_TOUCH_SIZE, Plan, Point, ServerPosition, Size};
use crate::ui::draw::glyph::message::{
    EntryLabel, duplicate_outline, held_badge, hue_of, lost_cross, shape_for_wording, size_of, visible_text,
};
use crate::ui::draw::glyph::{css_translate, px, svg_translate_and_scale};
use crate::ui::draw::motion::{AnimatedStyles, Animation, DisplayTime, children, use_motion};
use crate::ui::state::time::lost::{self, LostMark, MAX_DETAILED_MESSAGES};
use crate::ui::view::ring::gesture::DraggedMessage;
use crate::ui::view::ring::message_dots::MessageDots;
use crate::ui::view::ring::scene::{FlightMark, TimerMark};
use crate::ui::view::ring::scenery::Scenery;
use crate::words;
use crate::words::language::phrase;

/// The length of a tail, as a fraction of the path.
const TAIL_FRACTION: f64 = 0.24;
/// The number of straight segments that animate a message along a curved link.
const CURVE_SEGMENTS: u32 = 16;
/// How many pixels of two messages may overlap. Their words are further from the edge.
const MAX_OVERLAP: f64 = 3.0;

#[derive(Properties, PartialEq)]
pub struct FlightsProps {
    pub flights: Rc<Vec<FlightMark>>,
    pub plan: Rc<Plan>,
    pub now: Time,
    /// Reduced motion: an arrow replaces the tail.
    pub still: bool,
    /// Messages that fly for less than this are dots.
    pub blink: Micros,
    pub selected: Option<MessageId>,
    /// Whether time runs. Tab skips messages then, because they vanish and would throw the focus back.
    #[prop_or_default]
    pub playing: bool,
    /// The message being dragged.
    pub carried: Option<DraggedMessage>,
    /// Timers whose arcs are drawn on the canvas. In real time that saves repainting the ring in every frame.
    #[prop_or_default]
    pub timers: Vec<TimerMark>,
    /// Whether the stage uses everyday words.
    #[prop_or_default]
    pub plain: bool,
    /// The words that the log has for changes of members.
    #[prop_or_default]
    pub labels: Vec<EntryLabel>,
}

/// Draws and animates the messages in flight.
#[component]
pub fn Flights(props: &FlightsProps) -> Html {
    let bodies = use_node_ref();
    let marks = use_mut_ref(<[AnimatedStyles; 3]>::default);
    let routes = routes(props);
    let node = bodies.clone();
    let side = 1.9 * props.plan.scale.radius;
    let disc = |place: &ServerPosition| Rect { center: place.at, size: Size { width: side, height: side } };
    let discs: Vec<Rect> = props.plan.servers.values().filter(|_| !props.plain).map(disc).collect();
    let drawn: Vec<Html> = routes.iter().map(|route| message_box(props, route)).collect();
    let arrows = routes.iter().filter(|route| route.drag_position.is_none() && route.reduced_motion);
    let arrows: Vec<Html> = arrows.map(|route| arrow(route, &props.plan)).collect();
    use_motion(DisplayTime { now: props.now, ..DisplayTime::default() }, move || {
        let [body, tail, whole] = &mut *marks.borrow_mut();
        body.sync(children(&node), "transform");
        whole.sync(children(&node), "--whole");
        let find = |body: Element| body.query_selector(".tail").ok().flatten();
        tail.sync(children(&node).filter_map(find), "transform");
        let marks = marks.clone();
        move |at: &DisplayTime| {
            let [body, tail, whole] = &*marks.borrow();
            whole.set(
                find_room(&routes, &discs, at).into_iter().map(|has_room| u8::from(has_room).to_string()),
            );
            let tailed = routes.iter().filter(|route| route.has_tail());
            if let Some(clock) = at.course {
                body.animate(clock, routes.iter().map(Route::flight_animation));
                tail.animate(clock, tailed.map(Route::tail_animation));
            } else {
                body.set(routes.iter().map(|route| css_translate(route.at(at))));
                tail.set(tailed.map(|route| tail_transform(&route.lane, route.progress(at))));
            }
        }
    });
    let crowd = (props.flights.len() > MAX_DETAILED_MESSAGES || props.blink > Micros(0)).then(|| {
        let flights: Vec<FlightMark> =
            props.flights.iter().filter(|mark| is_dot(props, mark)).cloned().collect();
        html! { <MessageDots {flights} timers={props.timers.clone()} plan={props.plan.clone()} now={props.now} /> }
    });
    html! {
        <>
            <svg class="air" aria-hidden="true"><g>{ for arrows }</g></svg>
            <div class="air" role="group" aria-label={phrase!("ring.messages").text()} data-flights={props.flights.len().to_string()}>
                <div class="messages" ref={bodies}>{ for drawn }</div>
                { for crowd }
            </div>
        </>
    }
}

/// Returns whether a message is drawn as a dot.
fn is_dot(props: &FlightsProps, mark: &FlightMark) -> bool {
    lost::is_dot(&mark.packet, mark.held, props.flights.len(), props.blink)
}

/// A message and its path.
struct Route {
    mark: FlightMark,
    lane: Lane,
    /// Its position while it is dragged.
    drag_position: Option<Point>,
    reduced_motion: bool,
    shape: Html,
    /// The size of the shape on screen.
    size: Size,
    is_selected: bool,
}

/// Returns for each message whether it is drawn whole. One that would cover another is a dot until it has room, and so is
/// one under a disc, unless no other is whole. The selected one comes first, then those with words, and of these the oldest.
fn find_room(routes: &[Route], discs: &[Rect], at: &DisplayTime) -> Vec<bool> {
    let touch = |one: Rect, other: &Rect| {
        2.0 * ((one.center.x - other.center.x).abs() + MAX_OVERLAP) < one.size.width + other.size.width
            && 2.0 * ((one.center.y - other.center.y).abs() + MAX_OVERLAP)
                < one.size.height + other.size.height
    };
    let rect = |route: &Route| Rect { center: route.at(at), size: route.size };
    let is_covered = |route: &Route| discs.iter().any(|disc| touch(rect(route), disc));
    let mut order: Vec<(usize, &Route)> = routes.iter().enumerate().collect();
    order.sort_by_key(|(_, it)| (!it.is_selected, is_covered(it), it.size.width < 1.5 * it.size.height));
    let (mut has_room, mut taken) = (vec![false; routes.len()], Vec::<Rect>::new());
    for (nth, route) in order {
        if taken.is_empty() || !is_covered(route) && !taken.iter().any(|other| touch(rect(route), other)) {
            has_room[nth] = true;
            taken.push(rect(route));
        }
    }
    has_room
}

impl Route {
    /// Returns whether it has a tail.
    fn has_tail(&self) -> bool {
        self.drag_position.is_none() && !self.reduced_motion
    }

    /// Returns its progress. A message delivered by hand finishes its path while time is stopped.
    fn progress(&self, at: &DisplayTime) -> f64 {
        let packet = &self.mark.packet;
        let gone = progress(packet.sent_at, packet.arrives_at, at.now);
        let by_hand = at.travelling.filter(|(id, _)| *id == packet.id);
        by_hand.map_or(gone, |(_, share)| gone + (1.0 - gone) * share)
    }

    fn at(&self, at: &DisplayTime) -> Point {
        self.drag_position.unwrap_or_else(|| self.lane.at(self.progress(at)))
    }

    /// Returns the animation of the flight.
    fn flight_animation(&self) -> Animation {
        let at = |share| css_translate(self.lane.at(share));
        let beyond = Some(format!("{} scale(2)", at(1.0)));
        Animation { beyond, ..self.animation(1.0, at) }
    }

    /// Returns the animation of the tail, which grows at first and turns in a curve.
    fn tail_animation(&self) -> Animation {
        self.animation(if self.lane.is_straight() { TAIL_FRACTION } else { 1.0 }, |share| {
            tail_transform(&self.lane, share)
        })
    }

    /// Returns an animation of `value` up to the fraction `to` of the path.
    fn animation(&self, to: f64, value: impl Fn(f64) -> String) -> Animation {
        let (sent_at, arrives_at) = (self.mark.packet.sent_at, self.mark.packet.arrives_at);
        let end = sent_at + Micros(((arrives_at - sent_at).0 as f64 * to) as u64);
        let steps = if self.lane.is_straight() { 1 } else { CURVE_SEGMENTS };
        let values = (0..=steps).map(|step| value(to * f64::from(step) / f64::from(steps)));
        Animation { times: (sent_at, end), values: values.collect(), beyond: None, leaps: None, again: false }
    }
}

/// Returns the tail's transform. On a straight path it stops changing once the tail has its full length.
fn tail_transform(lane: &Lane, share: f64) -> String {
    let turned = px(lane.degrees_at((share - TAIL_FRACTION / 2.0).max(0.0)));
    format!("rotate({turned}deg) scaleX({})", px((share / TAIL_FRACTION).clamp(0.02, 1.0)))
}

fn routes(props: &FlightsProps) -> Vec<Route> {
    let route = |mark: &FlightMark| {
        let lane = props.plan.lane(mark.packet.from, mark.packet.to)?;
        let carried = props.carried.filter(|carried| carried.id == mark.packet.id).map(|carried| carried.to);
        let shape = shape_for_wording(&mark.packet, props.plain, &props.labels);
        let (Size { width, height }, k) = (size_of(&shape), message_scale(&props.plan));
        // The paper's names are long. They start further out, so that their sender doesn't cover them.
        let reach = k * (width * lane.along.x.abs() + height * lane.along.y.abs()) / 2.0;
        let lane = if props.plain { lane } else { lane.starting_later(reach - 12.0 * k) };
        Some(Route {
            mark: mark.clone(),
            lane,
            drag_position: carried,
            reduced_motion: props.still,
            shape,
            size: Size { width: width * k, height: height * k },
            is_selected: carried.is_some() || props.selected == Some(mark.packet.id),
        })
    };
    props.flights.iter().filter(|mark| !is_dot(props, mark)).filter_map(route).collect()
}

/// Draws a message in its own movable box.
fn message_box(props: &FlightsProps, route: &Route) -> Html {
    let Route { mark, lane, drag_position: carried, shape, .. } = route;
    let packet = &mark.packet;
    let name = AttrValue::from(words::message_label(packet));
    // Voice control finds a button by the words that it shows.
    let label = match visible_text(shape).trim_end() {
        "" => name.to_string(),
        shown => format!("{name}: {shown}"),
    };
    let selected = props.selected == Some(packet.id);
    let class =
        classes!("message", hue_of(packet), selected.then_some("selected"), carried.map(|_| "carried"));
    let middle = Point { x: MIN_TOUCH_SIZE / 2.0, y: MIN_TOUCH_SIZE / 2.0 };
    let k = message_scale(&props.plan);
    // Moving an HTML box costs half as much as moving an SVG group.
    html! {
        <div key={packet.id.0} {class} data-message={packet.id.to_string()} data-kind={packet.kind()}
            data-from={packet.from.to_string()} data-to={packet.to.to_string()} role="button" tabindex={if props.playing { "-1" } else { "0" }}
            aria-label={label}>
            { if route.has_tail() { tail(lane, middle, &props.plan) } else { Html::default() } }
            <svg>
                <title>{ name }</title>
                <g transform={svg_translate_and_scale(middle, k)}>
                    <circle class="reach" r={px(MIN_TOUCH_SIZE / 2.0 / k)} />
                    <circle class="filled shrunk" r="4.5" />
                    <g class="whole">{ shape.clone() }</g>
                    { if packet.copy_of.is_some() { duplicate_outline() } else { Html::default() } }
                    { if mark.held { held_badge() } else { Html::default() } }
                </g>
            </svg>
        </div>
    }
}

/// Returns the scale of messages, which keeps their text readable when discs shrink.
fn message_scale(plan: &Plan) -> f64 {
    (plan.scale.font / 14.5).min(plan.scale.k * 1.2).max(0.93)
}

/// Draws a message's tail, pointing left; the caller rotates it.
fn tail(lane: &Lane, from: Point, plan: &Plan) -> Html {
    let long = TAIL_FRACTION * lane.start.distance(lane.end);
    let d = format!("M{} {}h{}", px(from.x), px(from.y), px(-long));
    html! {
        <svg class="tail" aria-hidden="true"><path {d} stroke-width={px(4.2 * plan.scale.k)} /></svg>
    }
}

/// Draws a message's path as an arrow, for reduced motion.
fn arrow(Route { mark, lane, .. }: &Route, plan: &Plan) -> Html {
    let head = format!(
        "translate({} {}) rotate({}) scale({})",
        px(lane.end.x),
        px(lane.end.y),
        px(lane.degrees()),
        px(plan.scale.k)
    );
    html! {
        <g key={mark.packet.id.0} class={classes!(hue_of(&mark.packet))}>
            <path class="tail" d={lane.path(0.0, 1.0)} stroke-width={px(2.0 * plan.scale.k)} />
            <path class="tail" d="M-8-5L0 0L-8 5" stroke-width="2" transform={head} />
        </g>
    }
}

#[derive(Properties, PartialEq)]
pub struct LossesProps {
    pub lost: Rc<Vec<LostMark>>,
    pub plan: Rc<Plan>,
    /// The time of the latest event. With reduced motion its losses stay visible until the next one.
    pub latest: Option<Time>,
    /// The layout of partition walls and client cards; `None` draws neither.
    #[prop_or_default]
    pub scenery: Option<Scenery>,
    /// Whether the stage uses everyday words.
    #[prop_or_default]
    pub plain: bool,
    /// The words that the log has for changes of members.
    #[prop_or_default]
    pub labels: Vec<EntryLabel>,
}

/// Draws the messages that were just lost. The stylesheet fades them out.
#[component]
pub fn Losses(props: &LossesProps) -> Html {
    // Each keeps its first drawing, so that a later split or heal doesn't replay its animation.
    let cache = use_mut_ref(Vec::<(MessageId, Html)>::new);
    let known = cache.take();
    let draw = |mark: &LostMark| {
        let id = mark.packet.id;
        let drawing = known.iter().find(|(known, _)| *known == id).map(|(_, drawing)| drawing.clone());
        let drawing = drawing.or_else(|| lost_message(props, mark))?;
        cache.borrow_mut().push((id, drawing.clone()));
        let class = classes!(hue_of(&mark.packet), (props.latest == Some(mark.at)).then_some("latest"));
        Some(html! { <g key={id.0} {class}>{ drawing }</g> })
    };
    html! { <g class="losses" aria-hidden="true">{ for props.lost.iter().filter_map(draw) }</g> }
}

/// Draws a message that bursts where it was lost, or that flies on to the wall ahead and stops there.
fn lost_message(props: &LossesProps, LostMark { packet, at }: &LostMark) -> Option<Html> {
    let lane = props.plan.lane(packet.from, packet.to)?;
    let (shape, k) = (shape_for_wording(packet, props.plain, &props.labels), message_scale(&props.plan));
    let share = progress(packet.sent_at, packet.arrives_at, *at);
    let start = lane.at(share);
    let split = props.scenery.iter().filter(|scenery| scenery.separates(packet.from, packet.to));
    let crossings =
        split.flat_map(|scenery| &scenery.layout.walls).filter_map(|wall| wall.crossing(start, lane.end));
    let Some(crossing) = crossings.reduce(f64::min) else {
        // A message that is lost as it leaves is drawn clear of its sender.
        return Some(
            html! { <g class="lost" transform={svg_translate_and_scale(lane.at(share.max(0.06)), k)}>{ shape }{ lost_cross() }</g> },
        );
    };
    let flight = Lane::new(start, start.toward(lane.end, crossing), 0.0, 24.0 * k, 0.0);
    // The stylesheet moves it 100 units along x. The outer transform maps those to the flight; the inner one undoes that.
    let (stretch, degrees) = ((start.distance(flight.end) / 100.0).max(0.1), flight.degrees());
    Some(html! {
        <g transform={format!("{} rotate({})", svg_translate_and_scale(flight.end, stretch), px(degrees))}>
            <g class="lost stopped"><g transform={format!("rotate({}) scale({})", px(-degrees), px(k / stretch))}>{ shape }</g></g>
        </g>
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_length_tail_is_not_updated() {
        let lane = Lane::new(Point { x: 0.0, y: 0.0 }, Point { x: 100.0, y: 0.0 }, 0.0, 0.0, 0.0);
        let check = |share, text| assert_eq!(tail_transform(&lane, share), text);
        check(0.0, "rotate(0deg) scaleX(0.02)");
        check(0.12, "rotate(0deg) scaleX(0.5)");
        check(0.24, "rotate(0deg) scaleX(1)");
        check(0.8, "rotate(0deg) scaleX(1)");
    }
}
