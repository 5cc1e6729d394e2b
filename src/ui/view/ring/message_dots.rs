//! Draws messages as dots on a canvas when there are very many, or in real time. Creating an element for each would
//! cost more than the simulation.

use std::cell::{Cell, RefCell};
use std::f64::consts::TAU;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, MediaQueryList, Window};
use yew::prelude::*;

use crate::raft::Time;
use crate::sim::packet::Packet;
use crate::ui::base::term;
use crate::ui::draw::geometry::lane::{Lane, progress};
use crate::ui::draw::geometry::{Plan, Point, TIMER_RADIUS};
use crate::ui::draw::glyph::message::Form;
use crate::ui::draw::glyph::timer;
use crate::ui::draw::motion::{DisplayTime, Motion, use_motion};
use crate::ui::view::ring::scene::{self, FlightMark, TimerMark};

/// The radius of a dot, and the smaller one used from `MIN_COUNT_FOR_SMALL_DOTS` dots on.
const DOT_RADIUS: f64 = 7.0;
const SMALL_DOT_RADIUS: f64 = 4.0;
const MIN_COUNT_FOR_SMALL_DOTS: usize = 100;
/// The number of colours: those of the terms, and one more for messages without a term.
const HUES: usize = term::HUES.len() + 1;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub flights: Vec<FlightMark>,
    pub plan: Rc<Plan>,
    pub now: Time,
    /// Timers whose arcs are drawn on the canvas. In real time that saves repainting the ring in every frame.
    #[prop_or_default]
    pub timers: Vec<TimerMark>,
    /// Whether heartbeats and their answers get no dots.
    pub omits_heartbeats: bool,
}

/// A message as a dot.
struct Dot {
    lane: Lane,
    sent_at: Time,
    arrives_at: Time,
}

/// Draws the messages as dots. They and the timers show the current moment, even if the properties are older.
#[component]
pub fn MessageDots(props: &Props) -> Html {
    let canvas = use_node_ref();
    let (node, dots_by_hue) =
        (canvas.clone(), by_hue(props.flights.iter().map(|mark| &*mark.packet), &props.plan));
    let (size, plan, timers) = (props.plan.size, props.plan.clone(), props.timers.clone());
    let omits_heartbeats = props.omits_heartbeats;
    let otherwise = DisplayTime { now: props.now, ..DisplayTime::default() };
    let painter = use_mut_ref(|| None::<Rc<Painter>>);
    let motion = use_context::<Motion>().unwrap_or_default();
    use_motion(otherwise, move || {
        let find = || node.cast::<HtmlCanvasElement>().and_then(Painter::new).map(Rc::new);
        let mut known = painter.borrow_mut();
        *known = known.take().or_else(find);
        let painter = known.clone();
        move |at: &DisplayTime| {
            let Some(painter) = &painter else { return };
            if let Some((frame, now)) = motion.newer_moment() {
                let packets = frame.cluster.network.in_flight.values().map(|flight| &*flight.packet);
                let packets =
                    packets.filter(|packet| !(omits_heartbeats && Form::of(packet, &[]).is_quiet()));
                painter.draw(&by_hue(packets, &plan), now);
                let is_shown =
                    |mark: &TimerMark| mark.runs && timers.iter().any(|it| it.server == mark.server);
                painter.draw_timers(scene::timers(&frame.cluster).filter(is_shown), &plan, now);
            } else {
                painter.forget_outdated_colours();
                painter.draw(&dots_by_hue, at.now);
                painter.draw_timers(timers.iter().copied(), &plan, at.now);
            }
        }
    });
    let swatch = |hue: usize| html! { <i key={hue} class={term::HUES.get(hue).copied()}></i> };
    let dense = web_sys::window().as_ref().map_or(1.0, Window::device_pixel_ratio);
    let pixels = |length: f64| ((length * dense) as u32).to_string();
    html! {
        <canvas ref={canvas} class="crowd" aria-hidden="true" width={pixels(size.width)} height={pixels(size.height)}>
            { for (0..HUES).map(swatch) }
            <i class="timer-colour"></i>
        </canvas>
    }
}

fn by_hue<'a>(packets: impl Iterator<Item = &'a Packet>, plan: &Plan) -> [Vec<Dot>; HUES] {
    let mut dots_by_hue: [Vec<Dot>; HUES] = Default::default();
    for packet in packets {
        if let Some(lane) = plan.lane(packet.from, packet.to) {
            let hue = packet.body.term().map_or(HUES - 1, |term| (term.0 % term::HUES.len() as u64) as usize);
            dots_by_hue[hue].push(Dot { lane, sent_at: packet.sent_at, arrives_at: packet.arrives_at });
        }
    }
    dots_by_hue
}

/// The canvas, with a hidden element for each colour to read it from the stylesheet.
struct Painter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    swatches: Vec<Element>,
    window: Window,
    /// The media queries in [`COLOUR_QUERIES`].
    media_queries: Vec<MediaQueryList>,
    colours: RefCell<Option<Colours>>,
    is_empty: Cell<bool>,
}

/// Cached colours and the theme they belong to. Reading them forces a style recalculation.
struct Colours {
    colour_inputs: (Option<String>, Vec<bool>),
    ink: String,
    /// The [`HUES`] colours of dots, then the colour of timers.
    hues: Vec<String>,
}

/// Media queries that can change the colours.
const COLOUR_QUERIES: [&str; 3] =
    ["(prefers-color-scheme: dark)", "(prefers-contrast: more)", "(forced-colors: active)"];

impl Painter {
    fn new(canvas: HtmlCanvasElement) -> Option<Painter> {
        let context = canvas.get_context("2d").ok()??.dyn_into().ok()?;
        let children = canvas.children();
        let swatches = (0..children.length()).filter_map(|index| children.item(index)).collect();
        let window = web_sys::window()?;
        let media_queries = COLOUR_QUERIES
            .iter()
            .filter_map(|colour_inputs| window.match_media(colour_inputs).ok().flatten())
            .collect();
        Some(Painter {
            canvas,
            context,
            swatches,
            window,
            media_queries,
            colours: RefCell::default(),
            is_empty: Cell::new(false),
        })
    }

    fn draw(&self, dots_by_hue: &[Vec<Dot>; HUES], now: Time) {
        let count: usize = dots_by_hue.iter().map(Vec::len).sum();
        let radius = if count < MIN_COUNT_FOR_SMALL_DOTS { DOT_RADIUS } else { SMALL_DOT_RADIUS };
        let is_empty = count == 0;
        if self.is_empty.replace(is_empty) && is_empty {
            return;
        }
        let dense = self.window.device_pixel_ratio();
        // This fails only for invalid numbers.
        let _ = self.context.set_transform(dense, 0.0, 0.0, dense, 0.0, 0.0);
        let (width, height) = (f64::from(self.canvas.width()), f64::from(self.canvas.height()));
        self.context.clear_rect(0.0, 0.0, width, height);
        self.context.set_line_width(0.75);
        let mut known = self.colours.borrow_mut();
        let colours = known.get_or_insert_with(|| self.read(self.colour_inputs()));
        self.context.set_stroke_style_str(&colours.ink);
        for (dots, hue) in dots_by_hue.iter().zip(&colours.hues).filter(|(dots, _)| !dots.is_empty()) {
            self.context.begin_path();
            for dot in dots {
                let at = dot.lane.at(progress(dot.sent_at, dot.arrives_at, now));
                self.circle(at, radius);
            }
            self.context.set_fill_style_str(hue);
            self.context.fill();
            self.context.stroke();
        }
    }

    fn draw_timers(&self, timers: impl Iterator<Item = TimerMark>, plan: &Plan, now: Time) {
        let colours = self.colours.borrow();
        let Some(colour) = colours.as_ref().and_then(|colours| colours.hues.get(HUES)) else { return };
        self.context.set_stroke_style_str(colour);
        self.context.set_line_width(timer::WIDTH * plan.scale.k);
        for (mark, at) in timers.filter_map(|mark| Some((mark, plan.at(mark.server.into())?))) {
            self.is_empty.set(false);
            self.context.begin_path();
            let _ = self.context.arc(
                at.x,
                at.y,
                plan.scale.radius * TIMER_RADIUS,
                -TAU / 4.0,
                TAU * (mark.left(now) - 0.25),
            );
            self.context.stroke();
        }
    }

    fn circle(&self, at: Point, radius: f64) {
        self.context.move_to(at.x + radius, at.y);
        let _ = self.context.arc(at.x, at.y, radius, 0.0, TAU);
    }

    fn forget_outdated_colours(&self) {
        self.colours.borrow_mut().take_if(|colours| colours.colour_inputs != self.colour_inputs());
    }

    /// Returns everything that the colours depend on.
    fn colour_inputs(&self) -> (Option<String>, Vec<bool>) {
        let root = self.window.document().and_then(|page| page.document_element());
        let attribute = |name| root.as_ref().and_then(|root| root.get_attribute(name)).unwrap_or_default();
        let theme = root.is_some().then(|| attribute("data-theme") + &attribute("data-mode"));
        (theme, self.media_queries.iter().map(MediaQueryList::matches).collect())
    }

    fn read(&self, colour_inputs: (Option<String>, Vec<bool>)) -> Colours {
        let hues = self.swatches.iter().map(|swatch| self.colour(swatch)).collect();
        Colours { colour_inputs, ink: self.colour(&self.canvas), hues }
    }

    fn colour(&self, of: &Element) -> String {
        let style = self.window.get_computed_style(of).ok().flatten();
        style.and_then(|style| style.get_property_value("color").ok()).unwrap_or_default()
    }
}
