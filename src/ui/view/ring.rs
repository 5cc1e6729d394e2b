//! The ring: servers, links and messages, and the gestures that change them.
//!
//! A [`Scene`] is built when the frame changes; in between only positions are updated. Every gesture ends in a
//! statement or a selection.
//!
//! What the ring says is decided once for each event, by code that needs no browser:
//!
//! 1. `story::tallies` reads the votes and the counts from the latest events.
//! 2. `ring/labels.rs` chooses the words beside each server, in several versions from long to short.
//! 3. `draw/geometry/placement.rs` gives each label the longest version that fits.
//!
//! A message gets its shape and its path when it is sent, and keeps both while it is in flight.

pub mod bar;
pub mod buttons;
mod cards;
mod emphasis;
pub mod gesture;
mod glide;
pub mod groups;
pub(crate) mod handlers;
mod hints;
pub(crate) mod labels;
pub mod layers;
mod losses;
pub mod menu;
pub mod message_dots;
pub(crate) mod message_drag;
pub mod messages;
mod outline;
pub mod picture;
pub(crate) mod regions;
mod removed;
pub mod scene;
pub mod scenery;
pub(crate) mod standing;
pub mod stroke;
mod sweep;
pub mod touch;
pub mod wording;
pub mod zones;

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::check::Invariant;
use crate::facts::{Activity, Regions, has_left, list_activities};
use crate::raft::note::{CommittedBy, Note};
use crate::raft::{Micros, ServerId, Time};
use crate::recording::Frame;
use crate::sim::event::{Event as Happened, EventId};
use crate::sim::statement::{ClientId, Statement};
use crate::story::log::label_changes;
use crate::story::sides::{Side, sides};
use crate::story::tallies::{Delivery, Tallies};
use crate::story::voters::voter_groups;
use crate::ui::base::emphasis::Emphasis;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::layout::LayoutInput;
use crate::ui::draw::geometry::{Size, Venue};
use crate::ui::draw::glyph::client::ClientMark;
use crate::ui::draw::glyph::server::ServerMark;
use crate::ui::draw::measure::use_size;
use crate::ui::state::features::commands::action::UserAction;
use crate::ui::state::features::lessons::requests::UpcomingRequest;
use crate::ui::state::features::stage::set_button::NextSetCommand;
use crate::ui::state::model::screen::TextSize;
use crate::ui::state::timeline::lost::LostMark;
use crate::ui::view::ring::bar::bar;
use crate::ui::view::ring::buttons::Buttons;
use crate::ui::view::ring::cards::CardText;
use crate::ui::view::ring::emphasis::Demand;
use crate::ui::view::ring::gesture::Gesture;
use crate::ui::view::ring::glide::use_glide;
use crate::ui::view::ring::groups::Groups;
use crate::ui::view::ring::handlers::{bar_action, on_click, on_double_click, on_key_down};
use crate::ui::view::ring::labels::{Facts, Readings};
use crate::ui::view::ring::picture::Picture;
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::scenery::{Bubble, Scenery, use_scenery};
use crate::ui::view::ring::standing::{shown_tallies, use_standing_marks};
use crate::ui::view::ring::touch::{OwnedStage, use_touch};
use crate::ui::view::ring::wording::{Wording, abbreviate_answer};

/// What the ring is drawn from.
#[derive(Properties)]
pub struct Props {
    /// The current frame. It changes only with an event.
    pub frame: Rc<Frame>,
    /// The time at the playhead.
    pub now: Time,
    /// The selection.
    pub selection: Option<Selection>,
    /// The messages that were just lost.
    #[prop_or_default]
    pub lost: Rc<Vec<LostMark>>,
    /// Whether the reader prefers reduced motion.
    #[prop_or_default]
    pub reduced_motion: bool,
    /// Messages that fly for less than this are dots.
    #[prop_or_default]
    pub blink: Micros,
    /// Whether to use everyday words, and Raft's only where they help.
    #[prop_or_default]
    pub plain: bool,
    /// Whether a lesson's question is open, so that no verdict may give the answer away.
    #[prop_or_default]
    pub quiz: bool,
    /// What to show in a bubble beside a server.
    #[prop_or_default]
    pub suggestion: Option<(ServerId, Html)>,
    /// Whether time runs.
    #[prop_or_default]
    pub playing: bool,
    /// The requests that a lesson's text speaks of before they are sent.
    #[prop_or_default]
    pub upcoming: Vec<UpcomingRequest>,
    /// The servers picked as an answer, or `None` if no question asks for servers.
    #[prop_or_default]
    pub picked: Option<Vec<ServerId>>,
    /// The servers that answer an open question when they are pressed.
    #[prop_or_default]
    pub options: Vec<ServerId>,
    /// Adds a server to that answer.
    #[prop_or_default]
    pub pick: Callback<ServerId>,
    /// Whether it is shown on a projector.
    #[prop_or_default]
    pub present: bool,
    /// Whether servers are being put into groups.
    #[prop_or_default]
    pub parting: bool,
    /// Sets or clears the selection.
    pub select: Callback<Option<Selection>>,
    /// Runs the statement of a gesture.
    pub say: Callback<Statement>,
    /// Starts or stops editing a partition.
    #[prop_or_default]
    pub part: Callback<bool>,
    /// Reports that a message was picked up or released.
    #[prop_or_default]
    pub on_drag: Callback<bool>,
    /// The command of the button that sets x.
    #[prop_or(NextSetCommand::FIRST)]
    pub next_set: NextSetCommand,
    /// Runs the action of a button in the stage bar.
    #[prop_or_default]
    pub deed: Callback<UserAction>,
    /// The votes and counts to show. If this is `None`, they are computed from the frame's cluster and event, without
    /// any earlier events.
    #[prop_or_default]
    pub tallies: Option<Rc<Tallies>>,
    /// What the caption points at, and what the rest of the picture shows.
    #[prop_or_default]
    pub emphasis: Emphasis,
    /// Whether it is drawn only to be saved, so that servers take their places at once.
    #[prop_or_default]
    pub is_captured: bool,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let same_frame = Rc::ptr_eq(&self.frame, &other.frame) && Rc::ptr_eq(&self.lost, &other.lost);
        let same_look = self.now == other.now
            && self.selection == other.selection
            && self.reduced_motion == other.reduced_motion;
        let same_mode = (self.present, self.parting, self.next_set)
            == (other.present, other.parting, other.next_set)
            && (self.blink, self.plain, self.quiz) == (other.blink, other.plain, other.quiz)
            && (&self.suggestion, &self.emphasis) == (&other.suggestion, &other.emphasis)
            && (self.playing, &self.upcoming, &self.picked, &self.options)
                == (other.playing, &other.upcoming, &other.picked, &other.options);
        let same_ends = self.select == other.select && self.say == other.say && self.part == other.part;
        same_frame && same_look && same_mode && same_ends
    }
}

/// How the ring differs in free play, in lessons and in comparisons. It is a context, so that the ring also works without one.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct FreePlay {
    /// Whether only waiting clients are drawn, because the answers are under the field.
    pub omits_idle_clients: bool,
    /// Whether a client that only waits is left out, so that a comparison's logs have the room and the attention.
    pub omits_waiting_clients: bool,
    /// Whether a client without an answer only "gave up", whatever became of its request.
    pub hides_fates: bool,
    /// Whether to show what can be pressed and dragged.
    pub has_hints: bool,
    /// The new servers that lack a part of the log, each with the percentage that it has.
    pub filling: Vec<(ServerId, u64)>,
    /// The values that a lesson's step shows beside the servers; `None` outside a lesson.
    pub readings: Option<Readings>,
    /// The size of the labels while presenting.
    pub text_size: TextSize,
    /// Whether the window is as small as a phone's, where even a slide has no room for large type.
    pub is_small: bool,
}

/// Draws the ring.
#[component]
pub fn Ring(props: &Props) -> Html {
    let size = use_state(Size::default);
    let measured = size.setter();
    let field = use_size(Callback::from(move |(width, height)| measured.set(Size { width, height })));
    let wording = Wording { plain: props.plain, quiz: props.quiz };
    let pointed = use_state_eq(|| None::<ServerId>);
    let demand = Demand { emphasis: props.emphasis.clone(), selection: props.selection, pointed: *pointed };
    let (scene, removed) = (*use_scene(props, wording, &demand)).clone();
    let Emphasis { is_slide, shows_logs, .. } = props.emphasis;
    let regions = use_memo(Moment(props.frame.clone()), |moment| Regions::of(&moment.cluster));
    let regions = (*regions).as_ref();
    let has_clients = !scene.clients.is_empty();
    let texts = if has_clients {
        CardText::list(&props.frame.cluster, &scene, props.plain, shows_logs)
    } else {
        Vec::new()
    };
    let scenery = use_layout(props, &scene, regions, &texts, *size);
    let scene = if texts.is_empty() { scene } else { cards::fill(&scene, &scenery.layout, &texts) };
    let plan = scenery.layout.plan.clone();
    use_glide(&field, &plan, !props.is_captured, is_slide);
    let bubble =
        props.suggestion.clone().filter(|(server, _)| size.width > 0.0 && plan.servers.contains_key(server));
    // At real-time speed, pulses, the lines of clients' open requests and the names of messages would only flicker.
    // They are drawn only in slow motion.
    let is_slow = props.blink == Micros(0);
    let tallies = shown_tallies(props, !is_slow);
    let bubble_at = bubble.as_ref().and_then(|(server, _)| plan.at((*server).into()));
    let voters = voter_groups(&props.frame.cluster);
    let mut activities = list_activities(&props.frame.cluster, props.now, !props.playing);
    activities.retain(|(_, it)| !(props.quiz && matches!(it, Activity::AwaitsDisk { .. })));
    let readings = use_context::<FreePlay>().and_then(|play| play.readings);
    let facts = Facts {
        readings: readings.as_deref().unwrap_or_default(),
        activities: &activities,
        scene: &scene,
        tallies: &tallies,
        groups: &voters,
        plan: &plan,
        is_plain: props.plain,
        is_real_time: !is_slow,
    };
    let (standing, label_boxes) = use_standing_marks(facts, &scenery, regions, bubble_at);
    let bubble = bubble
        .map(|(server, content)| html! { <Bubble scenery={scenery.clone()} {server}>{ content }</Bubble> });
    let groups = use_groups(props.parting, &scene);
    use_focus_first_server(&field, groups.is_some());
    let shown = OwnedStage { node: field.clone(), scene: scene.clone(), plan: plan.clone(), now: props.now };
    let mut touch = use_touch(&shown, &on_gesture(props), &props.on_drag);
    let stroke = Rc::new(touch.grip.as_ref().map_or_else(Vec::new, |drag| drag.stroke().to_vec()));
    let is_picking = props.picked.is_some() && !stroke.is_empty();
    if is_picking {
        sweep::pick_with_stroke(&mut touch, &plan, &props.pick);
    }
    let drag = touch.grip.as_deref().filter(|_| !is_picking);
    let stage = shown.stage(&touch.zones);
    let event = props.frame.event.as_ref().filter(|_| is_slow);
    let is_in_logs = |id| scene.clients.iter().any(|mark| mark.id == id && mark.is_in_logs);
    let clients = props.frame.cluster.clients.values().filter(|it| is_slow && !is_in_logs(it.id));
    let calls: Vec<_> = clients.filter_map(|client| Some((client.id, client.open.as_ref()?.asked))).collect();
    let packets = scene.flights.iter().map(|it| &*it.packet).chain(props.lost.iter().map(|it| &*it.packet));
    let labels =
        if is_slow { label_changes(&props.frame.cluster, packets, !props.plain) } else { Vec::new() };
    let in_split = scene.clients.iter().filter(|_| !scenery.sides.is_empty());
    let answers: Vec<String> =
        in_split.map(|mark| abbreviate_answer(&props.frame.cluster, mark.id, wording)).collect();
    let picture = html! {
        <Picture scene={scene.clone()} plan={plan.clone()} now={props.now} reduced_motion={props.reduced_motion} blink={props.blink} selection={props.selection}
            lost={list_shown_losses(props, &tallies, &demand)} latest={event.map(|event| event.at)} pulse={event.and_then(pulse_target)} groups={(*groups).clone()}
            scenery={scenery.clone()} {wording} {calls} {labels} {answers} misled={find_misled(&props.frame)} carried={drag.and_then(|drag| drag.dragged_message())}
            pulled={drag.and_then(|drag| drag.dragged_server())}
            {stroke} {label_boxes} playing={props.playing} omits_idle_links={is_slide}
            omits_heartbeats={demand.omits_heartbeats(&props.frame.cluster)} omits_verdicts={is_slide && props.emphasis.pointing.says_who_can_save()} has_clock={props.frame.cluster.settings.timers}
            zones={touch.zones.clone()} hint={drag.and_then(|drag| Some((drag.at(), drag.hint(&stage)?)))}>
            { standing }
            <Buttons scene={scene.clone()} plan={plan.clone()} selection={props.selection} groups={(*groups).clone()}
                cards={scenery.layout.cards.clone()} picked={props.picked.clone()} options={props.options.clone()} press={on_click(props, &groups)} strike={on_double_click(props, &scene)} />
        </Picture>
    };
    html! {
        <div class="ring">
            <div class={classes!("field", is_slide.then_some("on-slide"), props.picked.is_some().then_some("picking"), regions.map(|_| "has-regions"))} ref={field} onpointerdown={touch.down} oncontextmenu={menu::on_context_menu(props, &scene)} onpointermove={touch.moved} onpointerup={touch.up}
                onpointercancel={touch.cancelled} onpointerover={on_point::<PointerEvent>(&pointed)} onpointerout={on_point::<PointerEvent>(&pointed)} onfocusin={on_point::<FocusEvent>(&pointed)} onfocusout={on_point::<FocusEvent>(&pointed)}
                onkeydown={on_key_down(props, groups.as_ref())}>
                { if size.width > 0.0 { picture } else { html! { <div></div> } } }
                <div>{ for bubble }</div>
            </div>
            if !removed.is_empty() { { removed::view(&removed, props) } }
            if groups.is_some() { { bar(&scene, props, groups.as_ref(), &bar_action(props)) } }
        </div>
    }
}

/// Returns a handler that keeps track of the server that has the pointer or the focus.
fn on_point<E: AsRef<Event> + 'static>(pointed: &UseStateHandle<Option<ServerId>>) -> Callback<E> {
    let pointed = pointed.setter();
    Callback::from(move |event: E| {
        let event: &Event = event.as_ref();
        let target = event.target_dyn_into::<Element>().filter(|_| !event.type_().ends_with("out"));
        let name = target.and_then(|target| target.get_attribute("data-server"));
        pointed.set(name.and_then(|name| name.strip_prefix('S')?.parse().ok()).map(ServerId));
    })
}

/// Returns the lost messages to draw. A still picture leaves out the answers whose loss is marked on their vote's arrow.
fn list_shown_losses(props: &Props, tallies: &Tallies, demand: &Demand) -> Rc<Vec<LostMark>> {
    if !props.emphasis.is_slide && (props.playing || tallies.ballots.is_empty()) {
        return props.lost.clone();
    }
    let is_marked = |LostMark { packet, .. }: &LostMark| {
        let mut arrows =
            tallies.ballots.iter().filter(|it| it.delivery == Delivery::Lost && !it.is_link_reused);
        packet.kind().ends_with("VoteReply")
            && arrows.any(|it| (packet.from, packet.to) == (it.voter.into(), it.candidate.into()))
    };
    let is_shown = |mark: &&LostMark| {
        (props.playing || !is_marked(mark)) && demand.shows_message(&mark.packet, &props.frame.cluster)
    };
    Rc::new(props.lost.iter().filter(is_shown).cloned().collect())
}

/// Lays out the scene in a box of this size.
#[hook]
fn use_layout(
    props: &Props,
    scene: &Scene,
    regions: Option<&Regions>,
    texts: &[CardText],
    size: Size,
) -> Scenery {
    let sides = use_memo((Moment(props.frame.clone()), scene.server_ids()), |(moment, drawn)| {
        let mut sides = sides(&moment.cluster);
        sides.iter_mut().for_each(|side| side.servers.retain(|id| drawn.contains(id)));
        sides
    });
    let asked = |client: &ClientMark| {
        let next = props
            .upcoming
            .iter()
            .find(|request| request.client == client.id)
            .and_then(|request| request.server);
        let latest = || Some(props.frame.cluster.clients.get(&client.id)?.latest()?.asked);
        next.or_else(latest).or_else(|| sides.last()?.servers.first().copied())
    };
    let side_of = |server: ServerId| sides.iter().position(|side| side.servers.contains(&server));
    let servers =
        regions.map_or_else(|| scene.server_ids(), |it| regions::order_servers(&scene.server_ids(), it));
    let in_order = |side: &Side| servers.iter().copied().filter(|id| side.servers.contains(id)).collect();
    let FreePlay { text_size, is_small, .. } = use_context::<FreePlay>().unwrap_or_default();
    let cast = LayoutInput {
        client_groups: scene.clients.iter().filter_map(asked).filter_map(side_of).collect(),
        size,
        venue: if props.emphasis.is_slide && !is_small { Venue::Slide } else { Venue::of(props.present) },
        client_cards: true,
        groups: sides.iter().map(in_order).collect(),
        servers,
        clients: scene.client_ids(),
    };
    // A client that searches for the leader asks one server after the other, and must not jump around meanwhile.
    let addressee = |client: &ClientMark| {
        let call = props.frame.cluster.clients.get(&client.id).and_then(|it| it.latest());
        asked(client).filter(|_| !sides.is_empty() && call.is_none_or(|call| call.operation.at.is_some()))
    };
    use_scenery(cast, scene.clients.iter().map(addressee).collect(), texts.to_vec(), text_size, &sides)
}

/// Returns the scene of the current frame, and the servers that it leaves out, because they have given up their seats.
#[hook]
fn use_scene(props: &Props, wording: Wording, demand: &Demand) -> Rc<(Rc<Scene>, Rc<[ServerMark]>)> {
    let latest = use_mut_ref(Scene::default);
    let play = use_context::<FreePlay>().unwrap_or_default();
    use_memo(
        (Moment(props.frame.clone()), wording, props.upcoming.clone(), play, demand.clone()),
        |(moment, wording, upcoming, play, demand)| {
            let mut scene = Scene::with_wording(&moment.cluster, &latest.borrow(), *wording);
            latest.replace(scene.clone());
            if play.hides_fates {
                scene.hide_fates(&moment.cluster, *wording);
            }
            upcoming.iter().for_each(|request| scene.add_upcoming(request, *wording));
            demand.apply(&mut scene, &moment.cluster);
            let flights = scene.flights.clone();
            let has_message =
                |id: ClientId| flights.iter().any(|it| [it.packet.from, it.packet.to].contains(&id.into()));
            let is_omitted = |mark: &ClientMark| match mark.open {
                true => play.omits_waiting_clients && !has_message(mark.id),
                false => play.omits_idle_clients && !moment.cluster.loads.contains_key(&mark.id),
            };
            if scene.clients.iter().any(is_omitted) {
                Rc::make_mut(&mut scene.clients).retain(|mark| !is_omitted(mark));
            }
            let has_left = |mark: &ServerMark| has_left(&moment.cluster, mark.id);
            let removed: Rc<[ServerMark]> =
                scene.servers.iter().filter(|mark| has_left(mark)).cloned().collect();
            if !removed.is_empty() {
                Rc::make_mut(&mut scene.servers).retain(|mark| !has_left(mark));
            }
            (Rc::new(scene), removed)
        },
    )
}

/// Returns the groups while a partition is edited. All servers start in one.
#[hook]
fn use_groups(parting: bool, scene: &Scene) -> UseStateHandle<Option<Groups>> {
    let groups = use_state_eq(|| None::<Groups>);
    let servers = scene.server_ids();
    let set = groups.setter();
    use_effect_with((parting, servers), move |(parting, servers)| {
        set.set(parting.then(|| Groups::new(servers)));
    });
    groups
}

/// Focuses the first server when grouping starts.
#[hook]
fn use_focus_first_server(field: &NodeRef, parting: bool) {
    let field = field.clone();
    use_effect_with(parting, move |parting| {
        let first = field
            .cast::<Element>()
            .and_then(|field| field.query_selector(".hit[data-server]").ok().flatten());
        // Focusing a button can't fail.
        let _ = first.filter(|_| *parting).map(|first| first.unchecked_into::<HtmlElement>().focus());
    });
}

fn on_gesture(props: &Props) -> Callback<Gesture> {
    let (select, say) = (props.select.clone(), props.say.clone());
    Callback::from(move |meaning| match meaning {
        Gesture::Select(selection) => select.emit(selection),
        Gesture::Say(statements) => statements.into_iter().for_each(|statement| say.emit(statement)),
    })
}

/// Returns the server that this event elected, deposed or let commit.
fn pulse_target(event: &Happened) -> Option<(ServerId, EventId)> {
    let turns = |note: &Note| {
        matches!(
            note,
            Note::Elected { .. }
                | Note::SteppedDown { was: "leader", .. }
                | Note::Committed { by: CommittedBy::Majority, .. }
        )
    };
    event.notes().find(|(_, note)| turns(note)).map(|(id, _)| (id, event.id))
}

/// Returns the client whose latest answer broke linearizability.
fn find_misled(frame: &Frame) -> Option<ClientId> {
    let violation = frame.violations.iter().find(|it| it.invariant == Invariant::Linearizability)?;
    let mut ends = frame.cluster.clients.values().filter_map(|it| Some((it.id, it.latest()?.end.as_ref()?)));
    ends.find(|(_, end)| end.event == violation.event).map(|(id, _)| id)
}
