//! Turns pointer, touch and wheel events on the History into messages. In these messages, `x` is measured along the
//! time axis and `y` across it, even if time runs downwards.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{Props, forward};
use crate::ui::state::features::history::scrubbing::HistoryAction;
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;

pub(super) struct Handlers {
    pub down: Callback<PointerEvent>,
    pub moved: Callback<PointerEvent>,
    pub up: Callback<PointerEvent>,
    pub left: Callback<PointerEvent>,
    pub touch: Callback<TouchEvent>,
    pub wheel: Callback<WheelEvent>,
}

/// Finds the picture. Yew attaches listeners to the page's root, so `current_target` can't be used.
fn find_picture(event: &Event) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(".history-past").ok()?
}

/// Converts window coordinates to the picture's coordinates: first along the time axis, then across it.
fn locate(event: &Event, (x, y): (i32, i32), is_upright: bool) -> (f64, f64) {
    let corner = find_picture(event).map(|picture| picture.get_bounding_client_rect());
    let (left, top) = corner.map_or((0.0, 0.0), |corner| (corner.left(), corner.top()));
    let (x, y) = (f64::from(x) - left, f64::from(y) - top);
    if is_upright { (y, x) } else { (x, y) }
}

#[hook]
pub(super) fn use_handlers(props: &Props) -> Handlers {
    let (send, is_upright, passes_on_wheel) =
        (&props.send, props.scene.0.room.style.is_upright(), props.passes_on_wheel);
    let point = move |event: &MouseEvent| locate(event, (event.client_x(), event.client_y()), is_upright);
    let down = forward(send, move |event: PointerEvent| {
        // A failed capture is harmless: the drag then ends at the element's edge.
        let _ = find_picture(&event)?.set_pointer_capture(event.pointer_id());
        let (x, y) = point(&event);
        (event.button() == 0).then_some(Msg::Input(Input::PointerDown { x, y }))
    });
    let moved = send.reform(move |event: PointerEvent| {
        let (x, y) = point(&event);
        if event.buttons() & 1 == 1 {
            Msg::Input(Input::PointerMove(x))
        } else {
            Msg::Input(Input::Hover { x, y })
        }
    });
    let up = send.reform(|event: PointerEvent| {
        if event.type_() == "pointercancel" {
            Msg::Input(Input::PointerCancel)
        } else {
            Msg::Input(Input::PointerUp)
        }
    });
    let touch = forward(send, move |event: TouchEvent| {
        let touches = event.touches();
        let (Some(one), Some(other), 2) = (touches.get(0), touches.get(1), touches.length()) else {
            return None;
        };
        let [one, other] = [one, other].map(|it| locate(&event, (it.client_x(), it.client_y()), is_upright));
        Some(Msg::Input(Input::Pinch {
            apart: (other.0 - one.0).hypot(other.1 - one.1),
            x: one.0.midpoint(other.0),
        }))
    });
    // In an embed, the wheel scrolls the article unless Ctrl is held. Likewise, it scrolls rows that don't all fit.
    let wheel = forward(send, move |event: WheelEvent| {
        let scrolls = passes_on_wheel || !is_upright && scrolls_rows(&event);
        let message = (!scrolls || event.ctrl_key()).then(|| read_wheel(&event, point(&event).0, is_upright));
        message.inspect(|_| event.prevent_default())
    });
    Handlers { down, moved, up, left: send.reform(|_| Input::PointAt(None).into()), touch, wheel }
}

/// Returns whether the wheel moves up or down over a History that is too low for its rows.
fn scrolls_rows(event: &WheelEvent) -> bool {
    let Some(picture) = find_picture(event) else { return false };
    let Ok(Some(history)) = picture.closest(".history") else { return false };
    let overflows = picture.get_bounding_client_rect().height() > f64::from(history.client_height() + 1);
    overflows && !event.shift_key() && event.delta_y().abs() > event.delta_x().abs()
}

/// Returns a message that scrolls if the wheel moves along the time axis or Shift is held. Otherwise, and whenever Ctrl
/// is held, the message zooms.
fn read_wheel(event: &WheelEvent, x: f64, is_upright: bool) -> Msg {
    let (dx, dy) = (event.delta_x(), event.delta_y());
    if !event.ctrl_key() && (event.shift_key() || is_upright || dx.abs() > dy.abs()) {
        return HistoryAction::Pan(if dx.abs() > dy.abs() { dx } else { dy }).into();
    }
    // A touchpad pinch arrives as a wheel event with Ctrl and smaller deltas.
    let dy = if event.ctrl_key() { 5.0 * dy } else { dy };
    HistoryAction::Zoom { factor: (dy * 0.002).clamp(-0.7, 0.7).exp(), x: Some(x) }.into()
}
