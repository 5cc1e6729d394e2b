//! The text of one stop, with Back and Next. The top bar has the list of stops and the way back.
//!
//! A text that is too long scrolls. *Next* then says *Read on* and turns the page, so a clicker reaches all of the text.
//! Once that button was pressed, it never offers to skip the question or task. The list of stops still does.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::browser::document;
use crate::ui::state::features::guide::stops::state::{Control, Stops};
use crate::ui::view::stage::use_measure;

/// The room under the letters of a line, in pixels. If no more than this is out of sight, the text has been read.
const MAX_HIDDEN_HEIGHT: i32 = 3;
/// The height that stays in sight when the page is turned, in pixels, so that no line is skipped.
const PAGE_OVERLAP: i32 = 26;
/// The time after *Read on* within which another press is the second half of a double press, in milliseconds.
const MAX_STRAY_PRESS_DELAY: f64 = 500.0;

#[derive(Properties, PartialEq)]
pub struct Props<M: PartialEq, S: PartialEq> {
    pub stops: Stops<M>,
    /// The label of *Next* while a part of the text is unread.
    pub read_on: &'static str,
    /// The label of *Next* once the text has been read that way, while its question or task is open.
    #[prop_or_default]
    pub your_turn: &'static str,
    pub children: Html,
    pub send: Callback<S>,
}

#[component]
pub fn Narration<M: Clone + PartialEq + 'static, S: From<M> + PartialEq + 'static>(
    props: &Props<M, S>,
) -> Html {
    let Props { stops, read_on, your_turn, children, send } = props;
    let (window, window_size) = use_measure();
    let (text, text_size) = use_measure();
    let is_unread = use_state_eq(|| false);
    // When *Read on* was last pressed at this stop, in milliseconds.
    let turned_at = use_state_eq(|| None::<f64>);
    let node = window.clone();
    let setter = turned_at.setter();
    use_effect_with((stops.title.clone(), stops.position, stops.next.label), move |_| setter.set(None));
    use_effect_with((stops.title.clone(), stops.position), move |_| {
        node.cast::<Element>().iter().for_each(|window| window.set_scroll_top(0));
    });
    let node = window.clone();
    let setter = is_unread.setter();
    let check = Callback::from(move |()| setter.set(node.cast().as_ref().is_some_and(has_unread_text)));
    let onscroll = check.reform(|_| ());
    use_effect_with((window_size, text_size), move |_| check.emit(()));

    let node = window.clone();
    let next = if *is_unread {
        let setter = turned_at.setter();
        let turn = Callback::from(move |event: MouseEvent| {
            node.cast().iter().for_each(turn_page);
            setter.set(Some(event.time_stamp()));
        });
        draw_button("btn onward primary", read_on, Some(turn))
    } else if stops.is_unfinished && turned_at.is_some() {
        draw_button("btn onward", your_turn, None)
    } else {
        let class = if stops.is_unfinished { "btn onward" } else { "btn onward primary" };
        draw_button(
            class,
            stops.next.label,
            on_press(&stops.next, send).map(|it| ignore_stray_press(it, *turned_at)),
        )
    };
    let stop = stops.position.map(|(current, _)| current.to_string()).unwrap_or_default();
    html! {
        <>
            <div class={classes!("guide-text", is_unread.then_some("unread"))} ref={window} {onscroll} role="group" aria-label={stops.title.clone()} tabindex="0" data-announce={stop}>
                <div ref={text}>{ children.clone() }</div>
            </div>
            <div class="guide-controls">
                { draw_control("btn back", &stops.back, send) }
                { next }
            </div>
        </>
    }
}

/// Returns a handler that ignores a pointer's press just after the page was turned, which was still meant for *Read on*.
fn ignore_stray_press(handler: Callback<MouseEvent>, turned_at: Option<f64>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        let is_soon = turned_at.is_some_and(|at| event.time_stamp() - at < MAX_STRAY_PRESS_DELAY);
        // A press by keyboard has no click count.
        if !is_soon || event.detail() == 0 {
            handler.emit(event);
        }
    })
}

/// Turns the guide's page for a clicker. Returns `false` if all of the text has been in sight.
pub(crate) fn read_on() -> bool {
    let window = document().query_selector(".app .guide-text").ok().flatten().filter(has_unread_text);
    window.inspect(turn_page).is_some()
}

fn has_unread_text(window: &Element) -> bool {
    window.scroll_height() - window.client_height() - window.scroll_top() > MAX_HIDDEN_HEIGHT
}

/// Returns the height in which the text scrolls, in pixels. A question that is pinned under the text isn't part of it.
pub(crate) fn measure_page(window: &Element) -> i32 {
    window.client_height() - find_pinned_question(window).map_or(0, |question| question.client_height())
}

/// Returns the question if `styles/lesson.css` has pinned it to the window's lower edge.
fn find_pinned_question(window: &Element) -> Option<Element> {
    let question = window.query_selector(".has-question > .exercise").ok()??;
    let style = web_sys::window()?.get_computed_style(&question).ok()??;
    (style.get_property_value("bottom").ok()? == "0px").then_some(question)
}

/// Scrolls down by one page, but not past the beginning of an exercise, so that it is seen together with its controls.
fn turn_page(window: &Element) {
    let top = window.scroll_top();
    let next_page = top + (measure_page(window) - PAGE_OVERLAP).max(PAGE_OVERLAP);
    let exercise = window.query_selector(".exercise").ok().flatten();
    let exercise = exercise.filter(|_| find_pinned_question(window).is_none());
    let beginning = exercise.map(|it| it.unchecked_ref::<HtmlElement>().offset_top());
    window.set_scroll_top(
        beginning.filter(|it| (top + PAGE_OVERLAP..next_page).contains(it)).unwrap_or(next_page),
    );
}

pub(crate) fn on_press<M: Clone + 'static, S: From<M> + 'static>(
    control: &Control<M>,
    send: &Callback<S>,
) -> Option<Callback<MouseEvent>> {
    let msg = control.msg.clone()?;
    Some(send.reform(move |_| msg.clone().into()))
}

pub(crate) fn draw_control<M: Clone + 'static, S: From<M> + 'static>(
    class: &'static str,
    control: &Control<M>,
    send: &Callback<S>,
) -> Html {
    draw_button(class, control.label, on_press(control, send))
}

/// Draws a button that keeps the focus while it has nothing to do, which a disabled button wouldn't.
fn draw_button(class: &'static str, label: &'static str, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! { <button {class} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ label }</button> }
}
