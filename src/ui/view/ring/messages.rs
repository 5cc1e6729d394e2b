//! Messages in flight.
//!
//! A message's form is decided once, and its position follows from virtual time. Very many or very fast messages are
//! drawn as dots ([`crate::ui::view::ring::message_dots`]).

use std::cell::OnceCell;
use std::rc::Rc;

use yew::prelude::*;

use crate::raft::{Micros, ServerId, Time};
use crate::sim::packet::MessageId;
use crate::sim::statement::Party;
use crate::ui::draw::geometry::flight::{Flight, sidestep};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::resting::{MAX_RESTING, Room, Traveller};
use crate::ui::draw::geometry::{Lane, MIN_TOUCH_SIZE, Plan, Point, Size, TIMER_RADIUS};
use crate::ui::draw::glyph::message::{EntryLabel, Form, Shape, duplicate_outline, held_badge, hue_of};
use crate::ui::draw::glyph::{css_translate, px, svg_translate_and_scale};
use crate::ui::draw::motion::{AnimatedStyles, Animation, DisplayTime, children, use_motion};
use crate::ui::state::timeline::lost::{self, MAX_DETAILED_MESSAGES};
use crate::ui::view::ring::gesture::DraggedMessage;
use crate::ui::view::ring::message_dots::MessageDots;
use crate::ui::view::ring::scene::{FlightMark, TimerMark};
use crate::words;
use crate::words::language::phrase;

/// The length of the short tail that trails a message, as a fraction of the message's path.
const TAIL_FRACTION: f64 = 0.25;
/// The length of a tail's element before it is scaled, in pixels.
const TAIL_LENGTH: f64 = 100.0;
/// The number of straight segments that approximate the path of a message that curves or dodges another message.
const CURVE_SEGMENTS: u32 = 16;
/// With more messages in flight than this, refused votes are drawn faintly, so that the granted ones stand out.
const MAX_BOLD_REFUSALS: usize = 20;
/// In a picture that stands still, a message of a crashed server is drawn at least this far along its path.
const MIN_ORPHAN_PROGRESS: f64 = 0.5;

#[derive(Properties, PartialEq)]
pub struct FlightsProps {
    pub flights: Rc<Vec<FlightMark>>,
    pub plan: Rc<Plan>,
    pub now: Time,
    /// Reduced motion: an arrow replaces the tail.
    pub reduced_motion: bool,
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
    /// The words that the log has for changes of members.
    #[prop_or_default]
    pub labels: Vec<EntryLabel>,
    /// The box of each message that is drawn in full, while the picture stands still; empty while it moves.
    #[prop_or_default]
    pub resting_places: Vec<Rect>,
    /// The servers that are down. Nothing joins them to the messages that they sent before.
    #[prop_or_default]
    pub crashed: Vec<ServerId>,
    /// Whether heartbeats and their answers get no dots.
    #[prop_or_default]
    pub omits_heartbeats: bool,
}

impl FlightsProps {
    /// Returns a box for each message that is drawn in full, where it hides nothing in the `room`. Empty if there are too
    /// many messages.
    pub(super) fn find_resting_places(&self, mut room: Room) -> Vec<Rect> {
        if self.flights.len() > MAX_RESTING {
            return Vec::new();
        }
        let traffic = Traffic::of(self, &WordRoom::of(&self.plan));
        // The newest message is seated first, so that older messages on its link are ahead of it.
        let mut travellers = Vec::new();
        for (nth, (route, flight)) in traffic.routes.iter().zip(&traffic.flights).enumerate().rev() {
            let min = if route.is_orphan { MIN_ORPHAN_PROGRESS } else { 0.0 };
            let center = moved(
                route.lane.at(flight.progress(self.now).max(min)),
                sidestep(&traffic.flights, nth, self.now),
            );
            travellers.push(Traveller { lane: route.lane, rect: Rect { center, size: route.size } });
        }
        let mut places = room.seat(&travellers);
        places.reverse();
        places
    }
}

/// Draws and animates the messages in flight.
#[component]
pub fn Flights(props: &FlightsProps) -> Html {
    let (bodies, tails) = (use_node_ref(), use_node_ref());
    let marks = use_mut_ref(<[AnimatedStyles; 2]>::default);
    let room = use_memo(props.plan.clone(), |_| OnceCell::new());
    let traffic = match props.flights.is_empty() {
        true => Traffic::default(),
        false => Traffic::of(props, room.get_or_init(|| WordRoom::of(&props.plan))),
    };
    let drawn: Html = traffic.routes.iter().map(|route| message_box(props, route)).collect();
    let lines: Html =
        traffic.routes.iter().filter(|route| route.has_tail).map(|route| tail(route, &props.plan)).collect();
    let arrows = traffic
        .routes
        .iter()
        .filter(|route| props.reduced_motion && route.drag_position.is_none() && !route.is_orphan);
    let arrows: Html = arrows.map(|route| arrow(route, &props.plan)).collect();
    let nodes = (bodies.clone(), tails.clone());
    use_motion(DisplayTime { now: props.now, ..DisplayTime::default() }, move || {
        let [body, tail] = &mut *marks.borrow_mut();
        body.sync(children(&nodes.0), "transform");
        tail.sync(children(&nodes.1), "transform");
        let marks = marks.clone();
        move |at: &DisplayTime| traffic.position(&marks.borrow(), at)
    });
    let crowd = (props.flights.len() > MAX_DETAILED_MESSAGES || props.blink > Micros(0)).then(|| {
        let flights: Vec<FlightMark> =
            props.flights.iter().filter(|mark| is_dot(props, mark)).cloned().collect();
        html! { <MessageDots {flights} omits_heartbeats={props.omits_heartbeats} timers={props.timers.clone()} plan={props.plan.clone()} now={props.now} /> }
    });
    html! {
        <>
            <svg class="air" aria-hidden="true"><g>{ arrows }</g></svg>
            <div class="air tails" aria-hidden="true" ref={tails}>{ lines }</div>
            <div class="air" role="group" aria-label={phrase!("ring.messages").text()} data-flights={props.flights.len().to_string()}>
                <div class="messages" ref={bodies}>{ drawn }</div>
                { for crowd }
            </div>
        </>
    }
}

/// Returns whether a message is drawn as a dot.
fn is_dot(props: &FlightsProps, mark: &FlightMark) -> bool {
    lost::is_dot(&mark.packet, mark.held, props.flights.len(), props.blink)
}

/// How wide each server's messages may be.
struct WordRoom(Vec<(Party, f64)>);

impl WordRoom {
    fn of(plan: &Plan) -> WordRoom {
        WordRoom(plan.servers.keys().map(|id| ((*id).into(), plan.max_message_width((*id).into()))).collect())
    }

    /// Removes the words from a message's form unless they fit. Only a leader sends entries and snapshots, so these
    /// only have to fit on the sender's links. Any server may send the other messages, which must look the same
    /// everywhere, so they have to fit on every server's links.
    fn fit(&self, form: Form, sender: Party) -> Form {
        let is_leaders = matches!(form.shape, Shape::Entries { .. } | Shape::Snapshot);
        let widths = self.0.iter().filter(|(from, _)| !is_leaders || *from == sender);
        form.fitted(widths.map(|(_, width)| *width).fold(f64::MAX, f64::min))
    }
}

/// The messages that are drawn in full, not as dots. `routes[n]` and `flights[n]` describe the same message.
#[derive(Default)]
struct Traffic {
    routes: Vec<Route>,
    flights: Vec<Flight>,
    /// The boxes of the same messages in a picture that stands still at the time `rests_at`; empty in a moving picture.
    resting_places: Vec<Rect>,
    rests_at: Time,
}

/// A message and its path.
struct Route {
    mark: FlightMark,
    form: Form,
    size: Size,
    lane: Lane,
    /// Its position while it is dragged.
    drag_position: Option<Point>,
    has_tail: bool,
    /// Whether its sender has crashed since.
    is_orphan: bool,
    /// The point at the sender where a request's tail stays attached during the whole flight. `None` if the message
    /// only has a short tail that moves with it.
    root: Option<Point>,
}

impl Traffic {
    fn of(props: &FlightsProps, room: &WordRoom) -> Traffic {
        let (plan, k) = (&props.plan, props.plan.message_scale());
        let one = |mark: &FlightMark| {
            let packet = &mark.packet;
            let form = room.fit(Form::of(packet, &props.labels), packet.from);
            let size = Size { width: form.size().width * k, height: form.size().height * k };
            let lane = plan.flight_lane(packet.from, packet.to, size, form.is_request())?;
            let drag_position =
                props.carried.filter(|carried| carried.id == packet.id).map(|carried| carried.to);
            let is_between_servers = matches!((packet.from, packet.to), (Party::Server(_), Party::Server(_)));
            let is_joined = is_between_servers && form.is_request() && !form.is_quiet() && lane.is_straight();
            let root =
                plan.link(packet.from, packet.to)?.trimmed(plan.scale.radius * TIMER_RADIUS, 0.0).start;
            // Messages to or from a client, and replies to vote requests, need no tail: the client's line or the vote's
            // arrow already shows where they come from.
            let has_line = !is_between_servers || packet.kind().ends_with("VoteReply");
            let flight = Flight {
                lane,
                sent_at: packet.sent_at,
                arrives_at: packet.arrives_at,
                is_held: mark.held,
                size: (!form.is_quiet() && drag_position.is_none()).then_some(size),
            };
            let is_orphan = props.crashed.iter().any(|id| packet.from == (*id).into());
            let has_tail = drag_position.is_none() && !props.reduced_motion && !has_line && !is_orphan;
            Some((
                Route {
                    mark: mark.clone(),
                    form,
                    size,
                    lane,
                    drag_position,
                    has_tail,
                    is_orphan,
                    root: is_joined.then_some(root),
                },
                flight,
            ))
        };
        let (routes, flights) =
            props.flights.iter().filter(|mark| !is_dot(props, mark)).filter_map(one).unzip();
        Traffic { routes, flights, resting_places: props.resting_places.clone(), rests_at: props.now }
    }

    /// Returns how far a message is from the point at `share` of its lane. A message that has rested beside that point
    /// returns to its lane gradually, so it doesn't jump when it moves on.
    fn offset(&self, nth: usize, share: f64, now: Time) -> Point {
        let Some(place) = self.resting_places.get(nth) else { return sidestep(&self.flights, nth, now) };
        let flight = &self.flights[nth];
        let rested = flight.progress(self.rests_at);
        let left = if share <= rested { 1.0 } else { (1.0 - share) / (1.0 - rested) };
        let on_lane = flight.lane.at(rested);
        Point { x: (place.center.x - on_lane.x) * left, y: (place.center.y - on_lane.y) * left }
    }

    /// Moves the messages and their tails to their positions at `at`. If `at.course` is set, starts browser animations
    /// of their whole flights instead.
    fn position(&self, [bodies, tails]: &[AnimatedStyles; 2], at: &DisplayTime) {
        let all = 0..self.routes.len();
        if let Some(clock) = at.course {
            let (flights, lines): (Vec<_>, Vec<_>) = all.map(|nth| self.animations(nth)).unzip();
            bodies.animate(clock, flights.into_iter());
            tails.animate(clock, lines.into_iter().flatten());
            return;
        }
        let places: Vec<(f64, Point)> = all.map(|nth| self.place(nth, at)).collect();
        bodies.set(places.iter().map(|(_, place)| css_translate(*place)));
        let tailed = self.routes.iter().zip(&places).filter(|(route, _)| route.has_tail);
        tails.set(tailed.map(|(route, (share, place))| route.tail_transform(*share, *place)));
    }

    /// Returns a message's progress and position. A message delivered by hand finishes its path while time is stopped.
    fn place(&self, nth: usize, at: &DisplayTime) -> (f64, Point) {
        let (route, gone) = (&self.routes[nth], self.flights[nth].progress(at.now));
        let by_hand = at.travelling.filter(|(id, _)| *id == route.mark.packet.id);
        let share = by_hand.map_or(gone, |(_, share)| gone + (1.0 - gone) * share);
        (
            share,
            route
                .drag_position
                .unwrap_or_else(|| moved(route.lane.at(share), self.offset(nth, share, at.now))),
        )
    }

    /// Returns the animations of a message's flight and of its tail.
    fn animations(&self, nth: usize) -> (Animation, Option<Animation>) {
        let (route, Flight { sent_at, arrives_at, .. }) = (&self.routes[nth], self.flights[nth]);
        let share = |step: u32| f64::from(step) / f64::from(CURVE_SEGMENTS);
        let aside = |step| {
            self.offset(
                nth,
                share(step),
                sent_at + Micros(((arrives_at - sent_at).0 as f64 * share(step)) as u64),
            )
        };
        let steps: Vec<Point> = (0..=CURVE_SEGMENTS).map(aside).collect();
        let is_straight = route.lane.is_straight() && steps.iter().all(|step| *step == Point::default());
        let place = |step: u32| moved(route.lane.at(share(step)), steps[step as usize]);
        // A straight path needs few keyframes: a message needs only its two ends, and a tail also needs the moment at
        // which it reaches its full length. `stride` is the fraction of the path between two keyframes.
        let animation = |stride: f64, value: &dyn Fn(u32) -> String| {
            let stride = if is_straight { (stride * f64::from(CURVE_SEGMENTS)) as usize } else { 1 };
            let values = (0..=CURVE_SEGMENTS).step_by(stride).map(value).collect();
            Animation { times: (sent_at, arrives_at), values, beyond: None, leaps: None, again: false }
        };
        let beyond = Some(format!("{} scale(2)", css_translate(route.lane.end)));
        let tail = || animation(TAIL_FRACTION, &|step| route.tail_transform(share(step), place(step)));
        (
            Animation { beyond, ..animation(1.0, &|step| css_translate(place(step))) },
            route.has_tail.then(tail),
        )
    }
}

fn moved(point: Point, by: Point) -> Point {
    Point { x: point.x + by.x, y: point.y + by.y }
}

impl Route {
    /// Returns the transform that stretches the tail from its root to the message at `tip`.
    fn tail_transform(&self, share: f64, tip: Point) -> String {
        let root = self.root.unwrap_or_else(|| self.lane.at((share - TAIL_FRACTION).max(0.0)));
        let (x, y, along) = (tip.x - root.x, tip.y - root.y, self.lane.along);
        // The tail's angle is measured from the lane's direction, so that it doesn't jump by 360° between two
        // keyframes.
        let turn =
            if x.hypot(y) < 1.0 { 0.0 } else { (along.x * y - along.y * x).atan2(along.x * x + along.y * y) };
        let stretch = (x.hypot(y) / TAIL_LENGTH).max(0.01);
        format!(
            "{} rotate({}deg) scaleX({})",
            css_translate(root),
            px(self.lane.degrees() + turn.to_degrees()),
            px(stretch)
        )
    }
}

/// Draws a message in its own movable box.
fn message_box(props: &FlightsProps, Route { mark, form, drag_position, .. }: &Route) -> Html {
    let packet = &mark.packet;
    let name = AttrValue::from(words::message_label(packet));
    // Voice control finds a button by the words that it shows.
    let label = if form.words.is_empty() { name.to_string() } else { format!("{name}: {}", form.words) };
    let class = classes!(
        "message",
        hue_of(packet),
        form.is_quiet().then_some("quiet"),
        (props.playing && !mark.held).then_some("passing"),
        (form.shape == Shape::No && props.flights.len() > MAX_BOLD_REFUSALS).then_some("faint"),
        (props.selected == Some(packet.id)).then_some("selected"),
        drag_position.map(|_| "carried")
    );
    let middle = Point { x: MIN_TOUCH_SIZE / 2.0, y: MIN_TOUCH_SIZE / 2.0 };
    let k = props.plan.message_scale();
    // Moving an HTML box costs half as much as moving an SVG group.
    html! {
        <div key={packet.id.0} {class} data-message={packet.id.to_string()} data-kind={packet.kind()}
            data-from={packet.from.to_string()} data-to={packet.to.to_string()} role="button" tabindex={if props.playing { "-1" } else { "0" }}
            aria-label={label}>
            <svg>
                <title>{ name }</title>
                <g transform={svg_translate_and_scale(middle, k)}>
                    <circle class="reach" r={px(MIN_TOUCH_SIZE / 2.0 / k)} />
                    <g class="form">{ form.draw() }</g>
                    { if packet.copy_of.is_some() { duplicate_outline() } else { Html::default() } }
                    { if mark.held { held_badge() } else { Html::default() } }
                </g>
            </svg>
        </div>
    }
}

/// Draws a message's tail, pointing right from its root; the caller turns and stretches it.
fn tail(Route { mark, root, .. }: &Route, plan: &Plan) -> Html {
    let width = plan.scale.k * if root.is_some() { 2.2 } else { 3.6 };
    html! {
        <svg key={mark.packet.id.0} class={classes!("tail", hue_of(&mark.packet), root.map(|_| "joined"))} width={px(TAIL_LENGTH)} height="8">
            <path d={format!("M0 4H{TAIL_LENGTH}")} stroke-width={px(width)} />
        </svg>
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;
    use crate::ui::view::ring::scene::Scene;

    fn traffic(lines: &str, size: Size) -> Traffic {
        let scene = Scene::of(
            &cluster(&format!("set timers=off fsync=0ms\ntimeout S1\nsettle\n{lines}")),
            &Scene::default(),
        );
        let plan = Rc::new(Plan::new(
            size,
            false,
            &(1..=9).map(ServerId).take(if size.width > 400.0 { 3 } else { 9 }).collect::<Vec<_>>(),
            &[],
        ));
        let props = yew::props!(FlightsProps {
            crashed: scene.crashed_ids(),
            flights: scene.flights,
            plan: plan.clone(),
            now: Time(0),
            reduced_motion: false,
            blink: Micros(0),
            selected: None::<MessageId>,
            carried: None::<DraggedMessage>,
        });
        Traffic::of(&props, &WordRoom::of(&plan))
    }

    fn forms(lines: &str, size: Size) -> Vec<Form> {
        traffic(lines, size).routes.into_iter().map(|route| route.form).collect()
    }

    #[test]
    fn messages_of_a_crashed_server_have_no_tail() {
        let marks = |lines: &str| {
            let traffic = traffic(lines, Size { width: 851.0, height: 385.0 });
            [0, 1].map(|nth| traffic.routes[nth].has_tail)
        };
        assert_eq!(marks("beat S1\nkill S1"), [false; 2]);
        assert_eq!(marks("beat S1\nkill S2"), [true; 2]);
    }

    #[test]
    fn equal_messages_look_equal_and_keep_their_shape_without_words() {
        let entry = Shape::Entries { term: Some(crate::raft::Term(1)), is_stack: false, is_noop: false };
        for (size, words) in
            [(Size { width: 851.0, height: 385.0 }, "x=1"), (Size { width: 390.0, height: 234.0 }, "#2")]
        {
            let sent = forms("SET x 1\ndeliver c1 -> S1", size);
            assert_eq!(
                Vec::from_iter(sent.iter().map(|form| (form.shape, &*form.words))),
                [(entry, words); 2]
            );
            assert_eq!(
                forms("beat S1", size),
                [Form::new(Shape::Heartbeat, ""), Form::new(Shape::Heartbeat, "")]
            );
        }
    }
}
