//! The text of one stop, with Back and Next. The top bar has the list of stops and the way back.
//!
//! A text that is too long scrolls. *Next* then says *Read on* and turns the page, so a clicker reaches all of the text.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::browser::document;
use crate::ui::state::types::stops::{Control, Stops};
use crate::ui::view::stage::use_measure;

/// The height of the padding under a text, in pixels. If no more than this is out of sight, the text has been read.
const MAX_HIDDEN_PADDING: i32 = 7;
/// The height that stays in sight when the page is turned, in pixels, so that no line is skipped.
const PAGE_OVERLAP: i32 = 26;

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
    html! {
        <>
            <div class={classes!("guide-text", is_unread.then_some("unread"))} ref={window} {onscroll} role="group" aria-label={stops.title.clone()} tabindex="0" data-announce="">
                <div ref={text}>{ children.clone() }</div>
            </div>
            <div class="guide-controls">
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

pub(crate) fn on_press<M: Clone + 'static>(
    control: &Control<M>,
    send: &Callback<M>,
) -> Option<Callback<MouseEvent>> {
    let msg = control.msg.clone()?;
    Some(send.reform(move |_| msg.clone()))
}

pub(crate) fn draw_control<M: Clone + 'static>(
    class: &'static str,
    control: &Control<M>,
    send: &Callback<M>,
) -> Html {
    draw_button(class, control.label, on_press(control, send))
}

/// Draws a button that keeps the focus while it has nothing to do, which a disabled button wouldn't.
fn draw_button(class: &'static str, label: &'static str, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! { <button {class} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ label }</button> }
}
