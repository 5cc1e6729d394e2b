//! The text of one stop, above the four controls that every narration has: Leave, the list of stops, Back and Next.
//!
//! A text that is too long scrolls. *Next* then says *Read on* and turns the page, so a clicker reaches all of the text.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::browser::document;
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::draw::icons::{self, OutlineIcon};
use crate::ui::state::types::stops::{Control, Stop, Stops};
use crate::ui::view::stage::use_measure;

/// The height of the padding under a text, in pixels. If no more than this is out of sight, the text has been read.
const MAX_HIDDEN_PADDING: i32 = 7;
/// The height that stays in sight when the page is turned, in pixels, so that no line is skipped.
const PAGE_OVERLAP: i32 = 26;
const CURRENT_STOP_ID: &str = "current-stop";

#[derive(Properties, PartialEq)]
pub(crate) struct Props<M: PartialEq> {
    pub stops: Stops<M>,
    /// The label of *Next* while a part of the text is unread.
    pub read_on: &'static str,
    pub children: Html,
    pub send: Callback<M>,
}

#[component]
pub(crate) fn Narration<M: Clone + PartialEq + 'static>(props: &Props<M>) -> Html {
    let Props { stops, read_on, children, send } = props;
    let (window, window_size) = use_measure();
    let (text, text_size) = use_measure();
    let is_unread = use_state_eq(|| false);
    let node = window.clone();
    use_effect_with((stops.title.clone(), stops.position), move |_| {
        node.cast::<Element>().iter().for_each(|window| window.set_scroll_top(0));
    });
    let node = window.clone();
    let setter = is_unread.setter();
    let check = Callback::from(move |()| setter.set(node.cast().as_ref().is_some_and(has_unread_text)));
    let onscroll = check.reform(|_| ());
    use_effect_with((window_size, text_size), move |_| check.emit(()));

    let node = window.clone();
    let next = match *is_unread {
        true => draw_button(
            "btn onward primary",
            read_on,
            Some(Callback::from(move |_| node.cast().iter().for_each(turn_page))),
        ),
        false => draw_control(
            if stops.is_unfinished { "btn onward" } else { "btn onward primary" },
            &stops.next,
            send,
        ),
    };
    let list = use_list(stops, send);
    let leave = on_press(&stops.leave, send);
    html! {
        <>
            <div class={classes!("guide-text", is_unread.then_some("unread"))} ref={window} {onscroll} role="group" aria-label={stops.title.clone()} tabindex="0" data-announce="">
                <div ref={text}>{ children.clone() }</div>
            </div>
            <div class="guide-controls">
                <button class="btn plain leave" aria-label={stops.leave.label} title={stops.leave.label} disabled={leave.is_none()} onclick={leave}>{ icons::close() }</button>
                { list }
                { draw_control("btn back", &stops.back, send) }
                { next }
            </div>
        </>
    }
}

/// Turns the guide's page for a clicker. Returns `false` if all of the text has been in sight.
pub(crate) fn read_on() -> bool {
    let window = document().query_selector(".app .guide-text").ok().flatten().filter(has_unread_text);
    window.inspect(turn_page).is_some()
}

fn has_unread_text(window: &Element) -> bool {
    window.scroll_height() - window.client_height() - window.scroll_top() > MAX_HIDDEN_PADDING
}

/// Scrolls down by one page, but not past the beginning of a question, so that it is seen together with its options.
fn turn_page(window: &Element) {
    let top = window.scroll_top();
    let next_page = top + (window.client_height() - PAGE_OVERLAP).max(PAGE_OVERLAP);
    let question = window.query_selector(".exercise").ok().flatten();
    let beginning = question.map(|it| it.unchecked_ref::<HtmlElement>().offset_top());
    window.set_scroll_top(
        beginning.filter(|it| (top + PAGE_OVERLAP..next_page).contains(it)).unwrap_or(next_page),
    );
}

/// Draws the button that names the current stop, and the list that it opens.
#[hook]
fn use_list<M: Clone + 'static>(stops: &Stops<M>, send: &Callback<M>) -> Html {
    let is_open = use_state_eq(|| false);
    let setter = is_open.setter();
    use_effect_with(*is_open, move |is_open| {
        let listeners = is_open.then(|| {
            scroll_into_view(CURRENT_STOP_ID);
            let outside = ["pointerdown", "focusin"].map(|name| close_from_outside(name, setter.clone()));
            (outside, close_on_escape(setter))
        });
        move || drop(listeners)
    });
    let setter = is_open.setter();
    let choose = send.reform(move |msg| {
        setter.set(false);
        msg
    });
    let handle = is_open.clone();
    let has_list = !(stops.list.is_empty() && stops.extras.is_empty());
    html! {
        <div class="place">
            <button class="btn plain" disabled={!has_list} aria-expanded={is_open.to_string()} onclick={move |_| handle.set(!*handle)}>
                if let Some((current, all)) = stops.position { <b>{ format!("{current} / {all} ") }</b> }
                <span>{ &stops.title }</span>
                if has_list { { OutlineIcon::CHEVRON.view() } }
            </button>
            if *is_open {
                <div class="stop-list" role="group" aria-label={stops.title.clone()}>
                    <p><b>{ &stops.title }</b>{ " " }{ &stops.summary }</p>
                    <ol>{ for stops.list.iter().map(|stop| draw_stop(stop, &choose)) }</ol>
                    <div class="row">{ for stops.extras.iter().chain([&stops.leave]).map(|extra| draw_control("btn", extra, &choose)) }</div>
                </div>
            }
        </div>
    }
}

fn close_from_outside(event_name: &'static str, is_open: UseStateSetter<bool>) -> EventListener {
    EventListener::new(&document(), event_name, move |event| {
        if event.target_dyn_into::<Element>().and_then(|it| it.closest(".place").ok()?).is_none() {
            is_open.set(false);
        }
    })
}

/// Listens on the document, because after a click nothing has the focus. The page's own listener is on the window, so it
/// comes later, and ignores a key whose default has been prevented.
fn close_on_escape(is_open: UseStateSetter<bool>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&document(), "keydown", options, move |event| {
        if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
            event.prevent_default();
            is_open.set(false);
        }
    })
}

fn draw_stop<M: Clone + 'static>(stop: &Stop<M>, send: &Callback<M>) -> Html {
    let (sign, words) = stop.result;
    let msg = stop.open.clone();
    html! {
        <li>
            <button id={stop.is_current.then_some(CURRENT_STOP_ID)} aria-current={stop.is_current.then_some("step")} onclick={send.reform(move |_| msg.clone())}>
                <span>{ &stop.title }</span><i aria-hidden="true">{ sign }</i><span class="out-of-sight">{ words }</span>
            </button>
        </li>
    }
}

fn on_press<M: Clone + 'static>(control: &Control<M>, send: &Callback<M>) -> Option<Callback<MouseEvent>> {
    let msg = control.msg.clone()?;
    Some(send.reform(move |_| msg.clone()))
}

fn draw_control<M: Clone + 'static>(class: &'static str, control: &Control<M>, send: &Callback<M>) -> Html {
    draw_button(class, control.label, on_press(control, send))
}

/// Draws a button that keeps the focus while it has nothing to do, which a disabled button wouldn't.
fn draw_button(class: &'static str, label: &'static str, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! { <button {class} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ label }</button> }
}
