//! The message log of another Raft, over the whole page: ring, logs, history and *Why?*.
//!
//! It is a root of its own beside the simulator, which stays as it is. It draws a [`Scene`], not a cluster, because a
//! cluster has no room for what isn't known.

mod history;
mod logs;
mod ring;
mod steps;
mod why;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlDialogElement, HtmlInputElement};
use yew::AppHandle;
use yew::prelude::*;

use crate::foreign::log::{Index, Log, ServerId, StepId, Term};
use crate::foreign::palette::Palette;
use crate::foreign::scene::Scene;
use crate::foreign::{Corrections, MAX_PAGE_BYTES, Run, seconds};
use crate::ui::base::term::HUES;
use crate::ui::draw::icons;

/// The time between steps while playing, in milliseconds.
const STEP_MS: u32 = 350;

thread_local! {
    static OPEN_VIEWER: RefCell<Option<(AppHandle<Viewer>, Element)>> = const { RefCell::new(None) };
}

/// Judges a file and shows it. Only the binary `message_log` may call this, or every visit would load the judge.
///
/// # Errors
/// If the file is too large, or no message log. The message continues a sentence that begins with the file's name.
pub fn open(name: String, file: Vec<u8>) -> Result<(), String> {
    let run = Run::judge(file, MAX_PAGE_BYTES, &Corrections::default())?;
    if run.log.calls.is_empty() && run.hints.is_empty() {
        return Err("has no messages".into());
    }
    show(name, run);
    Ok(())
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

#[derive(Clone, Copy)]
enum ViewerMsg {
    /// The stylesheet has loaded, or failed to.
    Show,
    /// Scrolls to *Why?*, which is below the picture on a small screen.
    ShowWhy,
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
    /// The part that scrolls on a small screen.
    body: NodeRef,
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
        let (dialog, body) = Default::default();
        let (palette, opening) = (Rc::new(Palette::of(run)), run.opening_step());
        Viewer { now: opening, pages: 0, timer: None, dialog, body, verdict, palette, opening, _keys }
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
            ViewerMsg::ShowWhy => {
                let why = self.body.cast::<Element>().and_then(|body| body.last_element_child());
                why.iter().for_each(Element::scroll_into_view);
                (self.now, false)
            }
            ViewerMsg::Seek(step) => {
                self.body.cast::<Element>().iter().for_each(|body| body.set_scroll_top(0));
                (step, false)
            }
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
        let (scene, dialog) = (run.scene(now, self.pages), self.dialog.clone());
        let leave = move |_| dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
        html! {
            <>
                <link rel="stylesheet" href="./message-log.css" onload={link.callback(|_| ViewerMsg::Show)} onerror={link.callback(|_| ViewerMsg::Show)} />
                <dialog ref={self.dialog.clone()} class="message-log" aria-labelledby="log-title" onclose={|_| close()}
                    data-line={run.log.steps[now].line.to_string()}>
                    <header>
                        <h2 id="log-title" tabindex="-1" autofocus=true>{ name }</h2>
                        <p>{ &run.log.name }</p>
                        <p>{ "This log stays in your browser." }</p>
                        <button class="btn" onclick={leave}>{ "Close" }</button>
                    </header>
                    <div class="log-body" ref={self.body.clone()}>
                        <button class="log-verdict" onclick={link.callback(|_| ViewerMsg::ShowWhy)}>{ why::summary(run) }<u>{ "Why?" }</u></button>
                        <div class="log-stage">
                            { caption(run, now, self.opening, &link.callback(ViewerMsg::Seek)) }
                            { ring::view(run, &scene, &self.palette, now) }
                            { logs::view(&run.log, &scene, &self.palette, &link.callback(ViewerMsg::Turn)) }
                        </div>
                        { self.verdict.clone() }
                    </div>
                    <footer>
                        { self.transport(ctx) }
                        <history::History run={run.clone()} palette={self.palette.clone()} {now} seek={link.callback(ViewerMsg::Seek)}
                            servers={scene.servers.iter().map(|server| server.id).collect::<Vec<_>>()} />
                        <p class="log-legend">{ history::LEGEND }</p>
                    </footer>
                </dialog>
            </>
        }
    }
}

impl Viewer {
    fn transport(&self, ctx: &Context<Viewer>) -> Html {
        let (run, link) = (&ctx.props().run, ctx.link());
        let (step, opening) = (run.log.steps[self.now], run.fault.as_ref().map(|fault| fault.step));
        let button = |name: &'static str, icon, msg: ViewerMsg| {
            html! { <button class="btn square" aria-label={name} title={name} onclick={link.callback(move |_| msg)}>{ icon }</button> }
        };
        let (play, icon) =
            if self.timer.is_some() { ("Pause", icons::pause()) } else { ("Play", icons::play()) };
        let oninput = link.batch_callback(|event: InputEvent| {
            event.target_unchecked_into::<HtmlInputElement>().value().parse().ok().map(ViewerMsg::Seek)
        });
        let place = format!("line {}, {}", step.line, seconds(step.at));
        html! {
            <div class="log-transport">
                { button("Previous line", icons::previous(), ViewerMsg::Step(-1)) }
                { button(play, icon, ViewerMsg::PlayOrPause) }
                { button("Next line", icons::next(), ViewerMsg::Step(1)) }
                <input type="range" aria-label="Line of the log" aria-valuetext={place.clone()} min="0"
                    max={(run.log.steps.len() - 1).to_string()} value={self.now.to_string()} {oninput} />
                <span>{ place }</span>
                if let Some(fault) = opening {
                    <button class="btn" onclick={link.callback(move |_| ViewerMsg::Seek(fault))}>{ "Go to the fault" }</button>
                }
                if let Some(hint) = run.hints.first().map(|hint| hint.step) {
                    <button class="btn" onclick={link.callback(move |_| ViewerMsg::Seek(hint))}>{ "Go to the hint" }</button>
                }
            </div>
        }
    }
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
fn caption(run: &Run, now: StepId, opening: StepId, seek: &Callback<StepId>) -> Html {
    let (told, fault) = (run.log.describe(now), run.fault.as_ref());
    let ahead =
        fault.map(|fault| fault.step).filter(|step| *step == now + 1 || now == opening && now < *step);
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
            if let Some(step) = ahead {
                <button class="btn primary" onclick={seek.reform(move |_| step)}>{ "Show the fault" }</button>
            }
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
