//! The History: the run as a space-time diagram, shown instead of the ring. `crate::diagram` lays out the diagram and
//! draws its layers.
//!
//! Those layers are redrawn only when an event happens. Between events, scrolling only changes a CSS transform, and the
//! playhead and the messages in flight are drawn in a small separate layer. All layers use the figure's pixel
//! coordinates, and are scaled together.

mod ends;
pub(crate) mod holdings;
mod pointer;
pub(crate) mod tools;

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::diagram::svg::{self, Layers, Paint};
use crate::diagram::{Flight, POINTER_LENGTH};
use crate::raft::ServerId;
use crate::ui::base::direction::Direction;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::draw::measure::use_size;
use crate::ui::draw::motion::{AnimatedStyle, DisplayTime, use_motion};
use crate::ui::state::features::history::highlights::{self, Highlights};
use crate::ui::state::features::history::room::Room;
use crate::ui::state::features::history::viewport::Scene;
use crate::ui::state::features::lessons::answers;
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
struct Props {
    scene: SharedScene,
    /// The moment whose logs and data are shown at the ends of the rows. It may lag behind `scene`.
    reading: Moment,
    /// The visible range of the figure's time axis; `None` while the run plays.
    visible: Option<(i32, i32)>,
    /// If the playhead is scrolled out of view: the direction in which it lies, and its time as a fraction of the run.
    /// `None` while the playhead is visible.
    away: Option<(Direction, f64)>,
    highlights: Highlights,
    selection: Option<Selection>,
    /// The servers picked as an answer, or `None` if no question asks for servers.
    picked: Option<Vec<ServerId>>,
    /// The servers that answer an open question when they are pressed.
    options: Vec<ServerId>,
    is_quiz: bool,
    passes_on_wheel: bool,
    send: Callback<Msg>,
}

/// A scene as a component's property, compared by pointer.
#[derive(Clone)]
struct SharedScene(Rc<Scene>);

impl PartialEq for SharedScene {
    fn eq(&self, other: &SharedScene) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Draws the History, if the model shows it.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let viewport = &page.run.viewport;
    let Some(scene) = viewport.scene().cloned().map(SharedScene) else { return Html::default() };
    let away = viewport
        .offscreen_side()
        .map(|side| (side, page.run.timeline.now().0 as f64 / page.run.timeline.latest().0.max(1) as f64));
    html! {
        <Diagram {scene} reading={Moment(page.run.timeline.throttled_frame().frame.clone())} visible={(!page.run.timeline.playback().playing).then(|| viewport.visible())}
            {away} highlights={highlights::collect(page)} selection={page.run.selection} picked={answers::picked_servers(page)} options={answers::list_options(page)}
            is_quiz={page.is_asking()} passes_on_wheel={page.surface.passes_on_input()} send={send.clone()} />
    }
}

/// Returns a callback that calls `read` on each event, and emits the result to `to` unless it is `None`.
pub fn forward<E: 'static, M: 'static>(
    to: &Callback<M>,
    read: impl Fn(E) -> Option<M> + 'static,
) -> Callback<E> {
    let to = to.clone();
    Callback::from(move |event| read(event).into_iter().for_each(|found| to.emit(found)))
}

/// Wraps the SVG markup `marks` in an `svg` element with this class.
pub fn raw_svg(class: &str, marks: &str) -> Html {
    Html::from_html_unchecked(format!(r#"<svg class="{class}" aria-hidden="true">{marks}</svg>"#).into())
}

#[component]
fn Diagram(props: &Props) -> Html {
    let scene = &props.scene.0;
    let (room, paint) = (scene.room, Paint { hides_verdicts: props.is_quiz, ..Paint::page("history-") });
    let node = use_size(props.send.reform(|(width, height)| Input::Measured { width, height }.into()));
    use_sizes(&node, room, scene.figure.extent());
    let moving = use_moving_parts(scene, &paint);
    let layers = Layers { figure: &scene.figure, paint: &paint, latest: scene.event() };
    let Highlights { lines, points, words } = &props.highlights;
    let names = match room.style.is_upright() {
        true => String::new(),
        false => format!(r#"<g transform="translate({} 0)">{}</g>"#, room.start, layers.names()),
    };
    let key = (room.has_key && words.is_none()).then(|| svg::draw_key(&scene.figure, &paint, room.width));
    let end = props.visible.map_or(i32::MAX, |(_, to)| to);
    let foreground = layers.foreground_within(props.visible);
    let handlers = pointer::use_handlers(props);
    let ends = ends::use_ends(props, &paint);

    html! {
        <section class={classes!("history", room.style.is_upright().then_some("is-upright"))} ref={node} aria-label={phrase!("history.history").text()}>
            <div class="history-page">
                { raw_svg("history-fixed", &(paint.definitions() + &names + &key.unwrap_or_default())) }
                <div class="history-past" onpointerdown={handlers.down} onpointermove={handlers.moved} onpointerup={handlers.up.clone()}
                    onpointercancel={handlers.up} onpointerleave={handlers.left} ontouchmove={handlers.touch} onwheel={handlers.wheel}>
                    <div class="history-scroll" ref={moving.scroll}>
                        <div>{ raw_svg("history-layer", &layers.background_until(scene.range.0.max(scene.figure.begin), scene.range.1, end)) }</div>
                        <i class="history-veil" ref={moving.veil}></i><i class="history-unknown" ref={moving.unknown}></i>
                        <svg class="history-layer" aria-hidden="true" ref={moving.live}></svg>
                        <div>{ raw_svg("history-layer", &(foreground + &layers.highlights(lines, points))) }</div>
                    </div>
                </div>
                { ends }
                <p class="history-words">{ for words.clone().filter(|_| room.has_key) }</p>
                <span>{ for props.away.map(|away| tools::show_playhead_button(away, &props.send)) }</span>
            </div>
        </section>
    }
}

/// Passes the diagram's scale and dimensions to the stylesheet, as CSS variables on `node`.
#[hook]
fn use_sizes(node: &NodeRef, room: Room, extent: i32) {
    use_effect_with((node.clone(), room, extent), |(node, room, extent)| {
        let set = |name, value: String| {
            AnimatedStyle::of(node, name).into_iter().for_each(|style| style.set(value.clone()))
        };
        set("--scale", room.scale.to_string());
        for (name, pixels) in [("--start", room.start), ("--length", room.length), ("--extent", *extent)] {
            set(name, format!("{pixels}px"));
        }
    });
}

/// The elements that move between events.
#[derive(Clone)]
struct MovingParts {
    scroll: NodeRef,
    /// `veil` dims the background after the playhead. `unknown` hides the background completely after the position up
    /// to which the run is known.
    veil: NodeRef,
    unknown: NodeRef,
    /// The playhead, the messages in flight, and the words that stay at the picture's edge.
    live: NodeRef,
}

#[hook]
fn use_moving_parts(scene: &Rc<Scene>, paint: &Paint) -> MovingParts {
    let parts = MovingParts {
        scroll: use_node_ref(),
        veil: use_node_ref(),
        unknown: use_node_ref(),
        live: use_node_ref(),
    };
    let (own, scene, paint, drawn) = (parts.clone(), scene.clone(), paint.clone(), use_mut_ref(String::new));
    use_motion(DisplayTime::default(), move || {
        let styles = [&own.scroll, &own.veil, &own.unknown].map(|node| AnimatedStyle::of(node, "transform"));
        let (live, axis) =
            (own.live.cast::<Element>(), if scene.room.style.is_upright() { 'Y' } else { 'X' });
        move |at: &DisplayTime| {
            let left = -at.seen.shift as i32;
            let playhead = (at.seen.playhead as i32).clamp(scene.range.0, scene.range.1);
            let end = scene.end.clamp(playhead, scene.range.1);
            for (style, x) in styles.iter().zip([-left, playhead, end]) {
                style.iter().for_each(|style| style.set(format!("translate{axis}({x}px)")));
            }
            update_layer(live.as_ref(), draw_live_layer(&scene, &paint, at, [left, playhead, end]), &drawn);
        }
    });
    parts
}

fn draw_live_layer(
    scene: &Scene,
    paint: &Paint,
    at: &DisplayTime,
    [left, playhead, end]: [i32; 3],
) -> String {
    let layers = Layers { figure: &scene.figure, paint, latest: scene.event() };
    let flights = scene.flights.iter().map(|(flight, is_notable)| {
        let travelling = at.travelling.filter(|(id, _)| *id == flight.post.id);
        let progress = match travelling {
            Some((_, part)) => Flight::RESTING + (f64::from(1_000 - Flight::RESTING) * part) as i32,
            None => flight.progress(at.now),
        };
        layers.flight(flight, *is_notable, playhead, progress)
    });
    let right = left + scene.room.length;
    let parts = [
        layers.guides(end, right + POINTER_LENGTH),
        layers.titles(left, end.min(right), playhead),
        layers.playhead(playhead),
        flights.collect(),
        if end == playhead { layers.flight_names(&scene.flights, playhead, right) } else { String::new() },
    ];
    parts.concat()
}

fn update_layer(layer: Option<&Element>, marks: String, drawn: &RefCell<String>) {
    if let Some(layer) = layer.filter(|_| *drawn.borrow() != marks) {
        layer.set_inner_html(&marks);
        drawn.replace(marks);
    }
}
