//! Turns pointer, touch and wheel events on the history into messages.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::legacy::history::view::Props;
use crate::ui::state::model::msg::Msg;

/// Finds the history element. Yew attaches listeners to the page's root, so `current_target` cannot be used.
fn history_element(event: &MouseEvent) -> Option<Element> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    target.closest(".history").ok().flatten()
}

/// Returns the pointer's distance from the history's left edge.
fn pointer_x(event: &MouseEvent) -> f64 {
    f64::from(event.client_x())
        - history_element(event).map_or(0.0, |history| history.get_bounding_client_rect().left())
}

/// Returns the pointer's distance from the history's top edge.
fn pointer_y(event: &MouseEvent) -> f64 {
    f64::from(event.client_y())
        - history_element(event).map_or(0.0, |history| history.get_bounding_client_rect().top())
}

/// The position of a press, and the history's left edge at that time. Measuring the edge on every move would
/// force a layout.
#[derive(Clone, Copy, Default)]
pub(crate) struct PressOrigin {
    left: f64,
    at: (f64, f64),
}

pub(crate) type SharedPressOrigin = Rc<RefCell<PressOrigin>>;

pub(crate) fn on_pointer_down(props: &Props, press: &SharedPressOrigin) -> Callback<PointerEvent> {
    let press = press.clone();
    props.send.reform(move |event: PointerEvent| {
        if let Some(history) = history_element(&event) {
            // A failed capture is harmless: the drag then ends at the element's edge.
            let _ = history.set_pointer_capture(event.pointer_id());
        }
        let (x, y) = (pointer_x(&event), pointer_y(&event));
        let at = (f64::from(event.client_x()), f64::from(event.client_y()));
        *press.borrow_mut() = PressOrigin { left: at.0 - x, at };
        Msg::Grab { x, y }
    })
}

pub(crate) fn on_pointer_move(props: &Props, press: &SharedPressOrigin) -> Callback<PointerEvent> {
    let (send, press) = (props.send.clone(), press.clone());
    Callback::from(move |event: PointerEvent| {
        if event.buttons() & 1 == 1 {
            send.emit(Msg::Drag(f64::from(event.client_x()) - press.borrow().left));
        } else {
            send.emit(Msg::Hover { x: pointer_x(&event), y: pointer_y(&event) });
        }
    })
}

/// Ends a press. It is cancelled if the pointer left the history vertically or the browser took it over.
pub(crate) fn on_pointer_up(props: &Props, press: &SharedPressOrigin) -> Callback<PointerEvent> {
    let press = press.clone();
    props.send.reform(move |event: PointerEvent| {
        let (x, y) = press.borrow().at;
        let is_vertical = (f64::from(event.client_y()) - y).abs() > (f64::from(event.client_x()) - x).abs();
        let contains_pointer =
            |history: Element| (0.0..f64::from(history.client_height())).contains(&pointer_y(&event));
        let stays = history_element(&event).is_some_and(contains_pointer) || !is_vertical;
        if stays && event.type_() != "pointercancel" { Msg::LetGo } else { Msg::Leave }
    })
}

/// Handles a two-finger pinch.
pub(crate) fn on_touch_move(props: &Props) -> Callback<TouchEvent> {
    let send = props.send.clone();
    Callback::from(move |event: TouchEvent| {
        let touches = event.touches();
        let (Some(one), Some(other), 2) = (touches.get(0), touches.get(1), touches.length()) else { return };
        let (x, dx) = (f64::from(one.client_x()), f64::from(other.client_x() - one.client_x()));
        let left = one.target().and_then(|target| target.dyn_into::<Element>().ok());
        let left = left.and_then(|target| target.closest(".history").ok().flatten());
        let left = left.map_or(0.0, |history| history.get_bounding_client_rect().left());
        let apart = dx.hypot(f64::from(other.client_y() - one.client_y()));
        send.emit(Msg::Pinch { apart, x: x + dx / 2.0 - left });
    })
}

/// Zooms or pans. In an embed, the wheel scrolls the host page unless Ctrl is held.
pub(crate) fn on_wheel(props: &Props) -> Callback<WheelEvent> {
    let (framed, send) = (props.framed, props.send.clone());
    Callback::from(move |event: WheelEvent| {
        if !framed || event.ctrl_key() {
            event.prevent_default();
            send.emit(wheel_message(&event));
        }
    })
}

fn wheel_message(event: &WheelEvent) -> Msg {
    let (x, dx, dy) = (pointer_x(event), event.delta_x(), event.delta_y());
    if event.shift_key() || dx.abs() > dy.abs() {
        return Msg::Pan(if dx == 0.0 { dy } else { dx });
    }
    // A touchpad pinch arrives as a wheel event with Ctrl and smaller deltas.
    let dy = if event.ctrl_key() { 5.0 * dy } else { dy };
    Msg::Zoom { factor: (dy * 0.002).clamp(-0.7, 0.7).exp(), x: Some(x) }
}
