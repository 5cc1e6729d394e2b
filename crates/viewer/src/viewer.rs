//! The message log of another Raft, in a frame like the page's: ring, logs, history and *Why?*.
//!
//! It is a root of its own beside the simulator, which stays as it is. It draws a [`Scene`], not a cluster, because a
//! cluster has no room for what isn't known.

mod history;
mod logs;
mod ring;
mod steps;
mod stops;
mod why;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use raftarium::views::{Narration, OutlineIcon, Place, decode, icons};
use raftarium_page::base::term::HUES;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlDialogElement, HtmlInputElement};
use yew::AppHandle;
use yew::prelude::*;

use crate::foreign::log::{Index, Log, ServerId, StepId, Term};
use crate::foreign::palette::Palette;
use crate::foreign::scene::Scene;
use crate::foreign::{Corrections, MAX_PAGE_BYTES, Refusal, Run, seconds};

/// The time between steps while playing, in milliseconds.
const STEP_MS: u32 = 350;
/// The width of the window, in pixels, from which a log opens with *Why?*.
const MIN_WIDTH_FOR_WHY: f64 = 928.0;

thread_local! {
    static OPEN_VIEWER: RefCell<Option<(AppHandle<Viewer>, Element)>> = const { RefCell::new(None) };
}

/// Judges a file and shows it.
///
/// Returns `undefined` if the log is shown, and otherwise why not. For a damaged text, that is the number of a line, which
/// the page explains in the visitor's language.
pub fn open(name: String, file: Vec<u8>) -> JsValue {
    raftarium::views::fetch_english_on_demand();
    match Run::judge(file, MAX_PAGE_BYTES, decode, &Corrections::default()) {
        Err(Refusal::NotText { line }) => line.into(),
        Err(refusal) => refusal.into_clause().into(),
        Ok(run) if run.log.calls.is_empty() && run.hints.is_empty() => "it has no messages".into(),
        Ok(run) => {
            show(name, run);
            JsValue::UNDEFINED
        }
    }
}

/// Shows a log in place of any earlier one.
fn show(name: String, run: Run) {
    close();
    let Some(page) = web_sys::window().and_then(|window| window.document()) else { return };
    let Some((body, root)) = page.query_selector("body").ok().flatten().zip(page.create_element("div").ok())
    else {
        return;
    };
    if body.append_child(&root).is_ok() {
        let viewer =
            yew::Renderer::<Viewer>::with_root_and_props(root.clone(), Props { name, run: Rc::new(run) });
        OPEN_VIEWER.set(Some((viewer.render(), root)));
    }
}

fn close() {
    if let Some((viewer, root)) = OPEN_VIEWER.take() {
        viewer.destroy();
        root.remove();
    }
}

#[derive(Properties)]
struct Props {
    name: String,
    run: Rc<Run>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
    }
}

#[derive(Clone, Copy, PartialEq)]
enum ViewerMsg {
    /// The stylesheet has loaded, or failed to.
    Show,
    Close,
    ToggleWhy,
    ToggleHistory,
    /// Switches between the ring and the logs, where *Why?* leaves room for only one.
    SwapPicture,
    Seek(StepId),
    Step(isize),
    PlayOrPause,
    Tick,
    /// Moves the logs by this many pages.
    Turn(Index),
}

struct Viewer {
    /// The latest step that has happened.
    now: StepId,
    pages: Index,
    /// The timer of the next step; `None` while paused.
    timer: Option<Timeout>,
    dialog: NodeRef,
    shows_why: bool,
    shows_history: bool,
    prefers_logs: bool,
    /// The verdict's part that doesn't depend on the step.
    verdict: Html,
    palette: Rc<Palette>,
    /// The step at which the run opened.
    opening: StepId,
    /// Listens on the window, because the focused button may disappear.
    _keys: Option<EventListener>,
}

impl Component for Viewer {
    type Message = ViewerMsg;
    type Properties = Props;

    fn create(ctx: &Context<Viewer>) -> Viewer {
        let run = &ctx.props().run;
        let verdict = why::view(run, &ctx.link().callback(ViewerMsg::Seek));
        let link = ctx.link().clone();
        let pressed = move |event: &Event| {
            message_for_key(event.unchecked_ref()).into_iter().for_each(|msg| link.send_message(msg))
        };
        let _keys = web_sys::window().map(|window| EventListener::new(&window, "keydown", pressed));
        // On a small screen, *Why?* would take the place of the logs.
        let shows_why = web_sys::window()
            .and_then(|it| it.inner_width().ok()?.as_f64())
            .is_some_and(|width| width >= MIN_WIDTH_FOR_WHY);
        let (palette, opening) = (Rc::new(Palette::of(run)), run.opening_step());
        Viewer {
            now: opening,
            pages: 0,
            timer: None,
            dialog: NodeRef::default(),
            shows_why,
            shows_history: false,
            prefers_logs: false,
            verdict,
            palette,
            opening,
            _keys,
        }
    }

    fn update(&mut self, ctx: &Context<Viewer>, msg: ViewerMsg) -> bool {
        let (last, was_playing) = (ctx.props().run.log.steps.len() - 1, self.timer.take().is_some());
        let (now, is_playing) = match msg {
            ViewerMsg::Show => {
                self.dialog
                    .cast::<HtmlDialogElement>()
                    .into_iter()
                    .for_each(|dialog| _ = dialog.show_modal());
                (self.now, was_playing)
            }
            ViewerMsg::Close => {
                self.dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
                return false;
            }
            ViewerMsg::ToggleWhy => {
                self.shows_why ^= true;
                (self.now, was_playing)
            }
            ViewerMsg::ToggleHistory => {
                self.shows_history ^= true;
                (self.now, was_playing)
            }
            ViewerMsg::SwapPicture => {
                self.prefers_logs ^= true;
                (self.now, was_playing)
            }
            ViewerMsg::Seek(step) => (step, false),
            ViewerMsg::Step(steps) => (self.now.saturating_add_signed(steps), false),
            ViewerMsg::PlayOrPause => (self.now, !was_playing),
            ViewerMsg::Tick => {
                let is_fault = ctx.props().run.fault.as_ref().is_some_and(|fault| fault.step == self.now + 1);
                (self.now + 1, !is_fault)
            }
            ViewerMsg::Turn(_) => (self.now, false),
        };
        self.pages = if let ViewerMsg::Turn(pages) = msg { self.pages + pages } else { 0 };
        self.now = now.min(last);
        if is_playing && self.now < last {
            let link = ctx.link().clone();
            self.timer = Some(Timeout::new(STEP_MS, move || link.send_message(ViewerMsg::Tick)));
        }
        true
    }

    fn view(&self, ctx: &Context<Viewer>) -> Html {
        let (Props { name, run }, link, now) = (ctx.props(), ctx.link(), self.now);
        let scene = run.scene(now, self.pages);
        let stops = stops::of(run, now, self.opening);
        let class = classes!(
            "frame",
            "is-bare",
            "tells-lines",
            "has-steps",
            self.shows_why.then_some("has-tool"),
            self.prefers_logs.then_some("prefers-logs")
        );
        html! {
            <>
                <link rel="stylesheet" href="./message-log.css" onload={link.callback(|_| ViewerMsg::Show)} onerror={link.callback(|_| ViewerMsg::Show)} />
                <dialog ref={self.dialog.clone()} class="message-log" aria-labelledby="log-title" onclose={|_| close()}
                    data-line={run.log.steps[now].line.to_string()}>
                    <div class={classes!(class, "needs-headline", self.shows_history.then_some("has-history"), format!("rows-{}", scene.servers.len().clamp(3, 7)))}>
                        <div class="top has-activity">
                            <Place<ViewerMsg, ViewerMsg> stops={stops.clone()} destination={stops.leave.label} send={link.callback(|msg| msg)} />
                        </div>
                        <div class="now">
                            <div class="caption">
                                <p class="told">{ why::summary(run) }</p>
                                <button class="btn why-button" aria-pressed={self.shows_why.to_string()} onclick={link.callback(|_| ViewerMsg::ToggleWhy)}>{ "Why?" }</button>
                            </div>
                            <div class="status"><h2 id="log-title" tabindex="-1" autofocus=true>{ name }</h2><p class="second-line">{ "This log stays in your browser." }</p></div>
                        </div>
                        { self.picture(ctx, &scene) }
                        <div class="guide">
                            <Narration<ViewerMsg, ViewerMsg> stops={stops.clone()} read_on="Read on" send={link.callback(|msg| msg)}>{ caption(run, now) }</Narration<ViewerMsg, ViewerMsg>>
                        </div>
                        <div class="sidebar">if self.shows_why { { self.tool(ctx) } }</div>
                        <div class="time">{ self.transport(ctx) }</div>
                    </div>
                </dialog>
            </>
        }
    }
}

impl Viewer {
    /// Draws the ring and the logs, or the History.
    fn picture(&self, ctx: &Context<Viewer>, scene: &Scene) -> Html {
        let run = &ctx.props().run;
        html! {
            if self.shows_history {
                <div class="cluster">
                    <history::History run={run.clone()} palette={self.palette.clone()} now={self.now} seek={ctx.link().callback(ViewerMsg::Seek)}
                        servers={scene.servers.iter().map(|server| server.id).collect::<Vec<_>>()} />
                    <p class="log-legend">{ history::LEGEND }</p>
                </div>
            } else {
                <div class="cluster">{ ring::view(run, scene, &self.palette, self.now) }</div>
                <div class="logs">{ logs::view(&run.log, scene, &self.palette, &ctx.link().callback(ViewerMsg::Turn)) }</div>
            }
        }
    }

    fn tool(&self, ctx: &Context<Viewer>) -> Html {
        html! {
            <div class="tool" data-tool="why">
                <div class="tool-head">
                    <b>{ "Why?" }</b>
                    <button class="link-button swap" hidden={self.shows_history} onclick={ctx.link().callback(|_| ViewerMsg::SwapPicture)}>{ if self.prefers_logs { "Show the ring" } else { "Show the logs" } }</button>
                    { icon_button(ctx, "Close the tool", icons::close(), ViewerMsg::ToggleWhy) }
                </div>
                { self.verdict.clone() }
            </div>
        }
    }

    fn transport(&self, ctx: &Context<Viewer>) -> Html {
        let steps = &ctx.props().run.log.steps;
        let (play, icon) =
            if self.timer.is_some() { ("Pause", icons::pause()) } else { ("Play", icons::play()) };
        let oninput = ctx.link().batch_callback(|event: InputEvent| {
            event.target_unchecked_into::<HtmlInputElement>().value().parse().ok().map(ViewerMsg::Seek)
        });
        let place = format!("line {}, {}", steps[self.now].line, seconds(steps[self.now].at));
        html! {
            <div class="transport log-transport">
                { icon_button(ctx, play, icon, ViewerMsg::PlayOrPause) }
                { icon_button(ctx, "Previous line", icons::previous(), ViewerMsg::Step(-1)) }
                { icon_button(ctx, "Next line", icons::next(), ViewerMsg::Step(1)) }
                <span>{ &place }</span>
                <input type="range" aria-label="Line of the log" aria-valuetext={place} min="0"
                    max={(steps.len() - 1).to_string()} value={self.now.to_string()} {oninput} />
                <button class="btn plain" aria-pressed={self.shows_history.to_string()} onclick={ctx.link().callback(|_| ViewerMsg::ToggleHistory)}>
                    { OutlineIcon::HISTORY.view() }{ "History" }
                </button>
            </div>
        }
    }
}

fn icon_button(ctx: &Context<Viewer>, name: &'static str, icon: Html, msg: ViewerMsg) -> Html {
    html! { <button class="btn plain" aria-label={name} title={name} onclick={ctx.link().callback(move |_| msg)}>{ icon }</button> }
}

fn message_for_key(event: &KeyboardEvent) -> Option<ViewerMsg> {
    let is_slider = event.target_dyn_into::<HtmlInputElement>().is_some();
    match event.key().as_str() {
        _ if is_slider || event.alt_key() || event.meta_key() => None,
        "ArrowLeft" => Some(ViewerMsg::Step(-1)),
        "ArrowRight" => Some(ViewerMsg::Step(1)),
        _ => None,
    }
}

/// Says what the latest step did, and what it shows of the fault or a hint.
fn caption(run: &Run, now: StepId) -> Html {
    let (told, fault) = (run.log.describe(now), run.fault.as_ref());
    html! {
        <div class="log-caption">
            <p role="status">
                <b>{ &told[0] }</b>
                if let Some(fault) = fault.filter(|fault| fault.step == now) {
                    <strong>{ format!("This breaks a rule. {}", fault.text) }</strong>
                } else if let Some(hint) = run.hints.iter().find(|hint| hint.step == now) {
                    <em>{ format!("Hint: {}", hint.text) }</em>
                } else if let Some(body) = told[1..].last() {
                    <code>{ body }</code>
                }
                if fault.is_some_and(|fault| fault.step < now) {
                    <span>{ "A rule is broken already, so the logs may differ from what is drawn." }</span>
                }
            </p>
            </div>
    }
}

/// Returns the colour of a term in the author's numbers, which may be negative.
fn hue_of(palette: &Palette, term: Term) -> &'static str {
    HUES[palette.hue(term) as usize]
}

/// Returns the end of a server's name, which fits into its disc.
fn short_name(log: &Log, id: ServerId) -> String {
    const MAX_LETTERS: usize = 4;
    let name = &log.servers[id];
    let letters = name.chars().count();
    let end: String = name.chars().skip(letters.saturating_sub(MAX_LETTERS)).collect();
    if letters > MAX_LETTERS { end.trim_start_matches(['-', '_', ':', '.']).into() } else { end }
}

/// Returns a server's place among those of a scene.
fn place_of(scene: &Scene, id: ServerId) -> Option<usize> {
    scene.servers.iter().position(|server| server.id == id)
}
