//! Stacks the layers of the ring.
//!
//! The lowest is an image with a description for screen readers. Moving marks have their own SVG elements, because
//! the browser repaints an SVG as a whole.

use std::rc::Rc;

use yew::prelude::*;

use crate::raft::{Micros, ServerId, Time};
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;
use crate::store::shown;
use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::resting::Room;
use crate::ui::draw::geometry::{Lane, Plan, Point, Size};
use crate::ui::draw::glyph::link::LinkMark;
use crate::ui::draw::glyph::message::EntryLabel;
use crate::ui::draw::glyph::px;
use crate::ui::state::timeline::lost::LostMark;
use crate::ui::view::ring::gesture::DraggedMessage;
use crate::ui::view::ring::groups::Groups;
use crate::ui::view::ring::hints::Hints;
use crate::ui::view::ring::layers::{Clients, Links, PulseRing, Servers, Timers};
use crate::ui::view::ring::losses::Losses;
use crate::ui::view::ring::messages::{Flights, FlightsProps};
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::scenery::{Scenery, Split, place_barriers};
use crate::ui::view::ring::wording::Wording;
use crate::ui::view::ring::zones::{self, Zones};
use crate::words::count_letters;

/// The width and height that resting messages leave free for the bar on a cut link, at scale 1.
const BARRIER_SIZE: f64 = 28.0;

/// What the picture is drawn from.
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The marks to show.
    pub scene: Rc<Scene>,
    /// The positions of servers and clients.
    pub plan: Rc<Plan>,
    /// The time at the playhead.
    pub now: Time,
    /// The layout of partition walls and client cards; `None` draws neither.
    #[prop_or_default]
    pub scenery: Option<Scenery>,
    /// The clients that wait for an answer, each with the server it asked.
    #[prop_or_default]
    pub calls: Vec<(ClientId, ServerId)>,
    /// The client whose answer breaks linearizability.
    #[prop_or_default]
    pub misled: Option<ClientId>,
    /// Whether labels use everyday words or Raft's terminology.
    #[prop_or_default]
    pub wording: Wording,
    /// Whether the reader prefers reduced motion.
    #[prop_or_default]
    pub reduced_motion: bool,
    /// Messages whose latency is below this are drawn as plain dots.
    #[prop_or_default]
    pub blink: Micros,
    /// Whether time runs.
    #[prop_or_default]
    pub playing: bool,
    /// Whether the timers are on.
    #[prop_or_default]
    pub has_clock: bool,
    /// The selection.
    #[prop_or_default]
    pub selection: Option<Selection>,
    /// The messages that were just lost.
    #[prop_or_default]
    pub lost: Rc<Vec<LostMark>>,
    /// When the latest event happened.
    #[prop_or_default]
    pub latest: Option<Time>,
    /// Where something important just happened, and the event.
    #[prop_or_default]
    pub pulse: Option<(ServerId, EventId)>,
    /// The groups of a partition that is being made.
    #[prop_or_default]
    pub groups: Option<Groups>,
    /// The message being dragged.
    #[prop_or_default]
    pub carried: Option<DraggedMessage>,
    /// The drop zones for the dragged message.
    #[prop_or_default]
    pub zones: Rc<Zones>,
    /// The server being dragged, and its position.
    #[prop_or_default]
    pub pulled: Option<(ServerId, Point)>,
    /// A stroke that is being drawn.
    #[prop_or_default]
    pub stroke: Rc<Vec<Point>>,
    /// The pointer's position, and what releasing it would do.
    #[prop_or_default]
    pub hint: Option<(Point, String)>,
    /// The words that the log has for changes of members.
    #[prop_or_default]
    pub labels: Vec<EntryLabel>,
    /// Each client's answer in a few characters, for a card that has room for no more.
    #[prop_or_default]
    pub answers: Vec<String>,
    /// The boxes of the servers' labels and refusals, which clients' lines and resting messages must not cover.
    #[prop_or_default]
    pub label_boxes: Rc<Vec<Rect>>,
    /// Whether the links are left out while none is cut.
    #[prop_or_default]
    pub omits_idle_links: bool,
    /// Whether the scene leaves out heartbeats, so that the dots of later moments must too.
    #[prop_or_default]
    pub omits_heartbeats: bool,
    /// Whether a split has no words beside its line.
    #[prop_or_default]
    pub omits_verdicts: bool,
    /// Content between the servers and the messages.
    #[prop_or_default]
    pub children: Html,
}

/// Draws one moment.
#[component]
pub fn Picture(props: &Props) -> Html {
    let Props { scene, plan, now, groups, pulse, carried, scenery, .. } = props;
    let Wording { plain, quiz } = props.wording;
    let split = scenery.as_ref().map(|scenery| scenery.describe(quiz)).unwrap_or_default();
    let cards = scenery.as_ref().map(|scenery| scenery.layout.cards.clone()).unwrap_or_default();
    let on_canvas = props.blink > Micros(0);
    let (flights, taken) = arrange_messages(props);
    let calls =
        props.calls.iter().filter_map(|(client, server)| plan.line((*client).into(), (*server).into()));
    let path_of = |line: Lane| match scenery {
        Some(scenery) => scenery.layout.path_around_texts(&line, &props.label_boxes),
        None => line.path(0.0, 1.0),
    };
    let calls: String = calls.map(path_of).collect();
    let (mut server, mut link, mut client) = (None, None, None);
    match props.selection {
        Some(Selection::Server(id) | Selection::Entry(id, _)) => server = Some(id),
        Some(Selection::Link(ends)) => link = Some(ends),
        Some(Selection::Client(id)) => client = Some(id),
        Some(Selection::Message(_) | Selection::Event(_)) | None => {}
    }
    html! {
        <>
            <svg class="picture" role="img" aria-label={scene.summary.clone() + &split}>
                <g>{ for scenery.clone().filter(|scenery| !scenery.sides.is_empty()).map(|scenery| html! { <Split {scenery} has_verdicts={!quiz && !props.omits_verdicts} /> }) }</g>
                <Links links={scene.links.clone()} plan={plan.clone()} selected={link} scenery={scenery.clone()} omits_idle={props.omits_idle_links} />
            </svg>
            <svg class="air" aria-hidden="true">
                <path class="call-line" d={calls} />
                <Timers {on_canvas} timers={scene.timers.clone()} plan={plan.clone()} now={*now} />
                <PulseRing plan={plan.clone()} pulse={*pulse} />
            </svg>
            <svg class="air" aria-hidden="true">
                <Clients clients={scene.clients.clone()} plan={plan.clone()} selected={client} misled={props.misled} {cards} {plain} answers={props.answers.clone()} />
            </svg>
            { props.children.clone() }
            <svg class="air" aria-hidden="true">{ carried.map(|carried| drop_zones(scene, &props.zones, carried)).unwrap_or_default() }</svg>
            <Flights ..flights />
            <svg class="air" aria-hidden="true">
                <Losses lost={props.lost.clone()} plan={plan.clone()} latest={props.latest} scenery={scenery.clone()} links={scene.links.clone()} {taken} />
            </svg>
            // Above the messages, so that none hides a server's name.
            <svg class="air glides" aria-hidden="true">
                <Servers servers={scene.servers.clone()} plan={plan.clone()} selected={server} groups={groups.clone()} />
            </svg>
            <svg class="air" aria-hidden="true">
                <Hints servers={scene.servers.clone()} plan={plan.clone()} />
                <path class="stroke" d={path(&props.stroke)} />
                <g>{ props.pulled.map(|(id, at)| ghost(id, at, plan)).unwrap_or_default() }</g>
                <g>{ props.hint.as_ref().map(|(at, text)| hint(*at, text, plan, carried.map(|_| &*props.zones))).unwrap_or_default() }</g>
            </svg>
        </>
    }
}

/// Returns the properties of the messages in flight. If the picture stands still, also returns the boxes that labels and
/// those messages take.
fn arrange_messages(props: &Props) -> (FlightsProps, Option<Vec<Rect>>) {
    let Props { scene, now, .. } = props;
    let mut flights = FlightsProps {
        flights: scene.flights.clone(),
        plan: props.plan.clone(),
        now: *now,
        reduced_motion: props.reduced_motion,
        blink: props.blink,
        selected: if let Some(Selection::Message(id)) = props.selection { Some(id) } else { None },
        playing: props.playing,
        carried: props.carried,
        timers: scene.timers.iter().filter(|mark| props.blink > Micros(0) && mark.runs).copied().collect(),
        labels: props.labels.clone(),
        resting_places: Vec::new(),
        crashed: scene.crashed_ids(),
        omits_heartbeats: props.omits_heartbeats,
    };
    // While the clock is off, a script plays without time passing, so its messages wait at their senders.
    let are_waiting = !props.has_clock && scene.flights.iter().all(|mark| mark.packet.sent_at == *now);
    let has_messages = !(scene.flights.is_empty() && props.lost.is_empty());
    let Some(scenery) = props.scenery.as_ref().filter(|_| has_messages && (are_waiting || !props.playing))
    else {
        return (flights, None);
    };
    let taken = seat_messages(&mut flights, scenery, &scene.links, &props.label_boxes);
    (flights, Some(taken))
}

/// Gives the messages their resting places, and returns those places together with the `labels` and the cuts of `links`.
fn seat_messages(
    flights: &mut FlightsProps,
    scenery: &Scenery,
    links: &[LinkMark],
    labels: &[Rect],
) -> Vec<Rect> {
    let mut taken = labels.to_vec();
    for barrier in place_barriers(&scenery.layout.plan, links, Some(scenery)).iter() {
        let side = BARRIER_SIZE * barrier.scale;
        taken.push(Rect { center: barrier.approach.end, size: Size { width: side, height: side } });
    }
    flights.resting_places = flights.find_resting_places(Room::new(&scenery.layout, &taken));
    taken.extend(&flights.resting_places);
    taken
}

/// Draws the drop zones.
fn drop_zones(scene: &Scene, zones: &Zones, carried: DraggedMessage) -> Html {
    let held = scene.flights.iter().any(|mark| mark.packet.id == carried.id && mark.held);
    zones::view(zones, carried.to, held)
}

/// Draws the outline that follows the pointer while a server is dragged.
fn ghost(id: ServerId, at: Point, plan: &Plan) -> Html {
    let font = plan.scale.font;
    html! {
        <g class="ghost">
            <circle cx={px(at.x)} cy={px(at.y)} r={px(plan.scale.radius)} />
            <text x={px(at.x)} y={px(at.y + font * 0.35)} font-size={px(font)} text-anchor="middle">{ id.to_string() }</text>
        </g>
    }
}

/// The width of a letter and the height of a line, in em.
const CHAR_WIDTH_EM: f64 = 0.56;
const LINE_HEIGHT_EM: f64 = 1.3;

/// Draws a hint near the pointer or at an edge, wherever it covers the fewest servers and drop zones.
fn hint(at: Point, text: &str, plan: &Plan, zones: Option<&Zones>) -> Html {
    let font = plan.scale.font;
    let room = ((plan.size.width - 16.0) / (font * CHAR_WIDTH_EM)).max(8.0) as usize;
    let lines = shown::wrap(text, &|line| count_letters(line) <= room);
    let longest = lines.iter().map(|line| count_letters(line)).max().unwrap_or_default();
    let half = longest as f64 * font * CHAR_WIDTH_EM / 2.0 + 8.0;
    let x = at.x.clamp(half.min(plan.size.width / 2.0), (plan.size.width - half).max(plan.size.width / 2.0));
    let height = lines.len() as f64 * font * LINE_HEIGHT_EM;
    let (tall, last) = (height + font * 0.7, plan.size.height - height);
    let ends = [at.y - 30.0 - height + font, at.y + 44.0, font * LINE_HEIGHT_EM + 4.0, last];
    let covered = |top: f64| {
        let (left, upper) = (x - half, top - font * LINE_HEIGHT_EM);
        let covers = |disc: Point| {
            let beside =
                Point { x: disc.x.clamp(left, left + 2.0 * half), y: disc.y.clamp(upper, upper + tall) };
            (disc.x - beside.x).hypot(disc.y - beside.y) < plan.scale.radius
        };
        let corners = (Point { x: left, y: upper }, Point { x: left + 2.0 * half, y: upper + tall });
        let hidden = zones.is_some_and(|zones| zones.overlap(corners));
        plan.servers.values().filter(|place| covers(place.at)).count() + usize::from(hidden)
    };
    let fits = |top: &f64| *top >= font * LINE_HEIGHT_EM && *top <= last;
    let top = ends.into_iter().filter(fits).min_by_key(|top| covered(*top)).unwrap_or(font * LINE_HEIGHT_EM);
    let line = |(nth, line): (usize, &String)| {
        html! { <tspan key={nth} x={px(x)} y={px(top + nth as f64 * font * LINE_HEIGHT_EM)}>{ line }</tspan> }
    };
    html! {
        <g class="hint" aria-hidden="true">
            <rect x={px(x - half)} y={px(top - font * LINE_HEIGHT_EM)} width={px(2.0 * half)} height={px(height + font * 0.7)} rx="7" />
            <text font-size={px(font)} text-anchor="middle">{ for lines.iter().enumerate().map(line) }</text>
        </g>
    }
}

fn path(stroke: &[Point]) -> String {
    let step =
        |(i, at): (usize, &Point)| format!("{}{} {}", if i == 0 { 'M' } else { 'L' }, px(at.x), px(at.y));
    stroke.iter().enumerate().map(step).collect()
}
