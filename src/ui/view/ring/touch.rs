//! Turns pointer events into gestures.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::raft::{ServerId, Time};
use crate::sim::packet::MessageId;
use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::{Plan, Point};
use crate::ui::draw::glyph::link::LinkMark;
use crate::ui::view::ring::gesture::{Drag, DragTarget, Gesture, Pointer, Stage};
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::zones::Zones;

/// The current gesture and the pointer event handlers.
pub struct Touch {
    /// The gesture in progress.
    pub grip: Option<Rc<Drag>>,
    /// Handles `pointerdown`.
    pub down: Callback<PointerEvent>,
    /// Handles `pointermove`.
    pub moved: Callback<PointerEvent>,
    /// Handles `pointerup`.
    pub up: Callback<PointerEvent>,
    /// Handles `pointercancel`.
    pub cancelled: Callback<PointerEvent>,
    /// The drop zones for a dragged message.
    pub zones: Rc<Zones>,
}

/// An owned [`Stage`], for use in callbacks.
#[derive(Clone)]
pub struct OwnedStage {
    /// Its element.
    pub node: NodeRef,
    /// The marks to show.
    pub scene: Rc<Scene>,
    /// The positions of servers and clients.
    pub plan: Rc<Plan>,
    /// The time at the playhead.
    pub now: Time,
}

impl OwnedStage {
    /// Borrows it as a [`Stage`] with these drop zones.
    pub fn stage<'a>(&'a self, zones: &'a Zones) -> Stage<'a> {
        Stage { scene: &self.scene, plan: &self.plan, now: self.now, zones }
    }
}

/// Tracks the pointer and reports each finished gesture.
#[hook]
pub fn use_touch(
    field: &OwnedStage,
    on_gesture: &Callback<Gesture>,
    on_message_drag: &Callback<bool>,
) -> Touch {
    let drag = use_state(|| None::<Rc<Drag>>);
    // Time stops during the drag, so that the message doesn't arrive.
    let grasped = drag.as_ref().is_some_and(|drag| drag.holds_message());
    let on_message_drag = on_message_drag.clone();
    use_effect_with(grasped, move |grasped| {
        let report = grasped.then_some(on_message_drag).inspect(|report| report.emit(true));
        move || report.iter().for_each(|report| report.emit(false))
    });
    use_escape(&drag);
    let zones = use_zones(drag.as_deref(), field);
    Touch {
        grip: (*drag).clone(),
        down: on_pointer_down(field.node.clone(), field.scene.clone(), drag.clone()),
        moved: on_pointer_move(field.node.clone(), drag.clone()),
        up: on_pointer_up(field.clone(), zones.clone(), drag.clone(), on_gesture.clone()),
        cancelled: Callback::from(move |event: PointerEvent| {
            if own_drag(&drag, &event).is_some() {
                drag.set(None);
            }
        }),
        zones,
    }
}

/// Lets Escape cancel the gesture.
#[hook]
fn use_escape(drag: &UseStateHandle<Option<Rc<Drag>>>) {
    let let_go = drag.setter();
    use_effect_with(drag.is_some(), move |holds| {
        let listener = holds.then(|| {
            let window = web_sys::window().expect("the page has a window");
            let first = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            EventListener::new_with_options(&window, "keydown", first, move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
                    event.stop_propagation();
                    event.prevent_default();
                    let_go.set(None);
                }
            })
        });
        move || drop(listener)
    });
}

/// Returns the drop zones, placed once per drag.
#[hook]
fn use_zones(drag: Option<&Drag>, field: &OwnedStage) -> Rc<Zones> {
    let hold = drag.map(Drag::hold);
    let scene = field.scene.clone();
    use_memo((hold, field.plan.clone()), move |(hold, plan)| {
        let Some((DragTarget::Message(id), start)) = hold else { return Zones::default() };
        let mark = scene.flights.iter().find(|mark| mark.packet.id == *id);
        let lane = mark.and_then(|mark| plan.lane(mark.packet.from, mark.packet.to));
        Zones::new(*start, lane.as_ref(), plan)
    })
}

fn on_pointer_down(
    field: NodeRef,
    scene: Rc<Scene>,
    drag: UseStateHandle<Option<Rc<Drag>>>,
) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        let (Some(field), Some(target)) = (field.cast::<Element>(), target(&event)) else { return };
        if event.button() != 0 || !event.is_primary() {
            return;
        }
        let is_touch = matches!(&*event.pointer_type(), "touch" | "pen");
        let pointer = Pointer { id: event.pointer_id(), is_touch };
        let at = pointer_position(&event, &field);
        let start = |on| drag.set(Some(Rc::new(Drag::with_pointer(on, at, pointer))));
        // Don't capture the pointer yet: this may be a click on the button.
        if let Some(button) = closest(&target, "button") {
            if let Some(id) = server(&button) {
                start(DragTarget::Server(id));
            }
            return;
        }
        // Keep receiving events when the pointer leaves the field.
        let _ = field.set_pointer_capture(event.pointer_id());
        start(drag_target(&target, &scene));
    })
}

fn on_pointer_move(field: NodeRef, drag: UseStateHandle<Option<Rc<Drag>>>) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        if let (Some(held), Some(field)) = (own_drag(&drag, &event), field.cast::<Element>()) {
            let held = held.moved(pointer_position(&event, &field));
            if held.is_moving() {
                let _ = field.set_pointer_capture(event.pointer_id());
            }
            drag.set(Some(Rc::new(held)));
        }
    })
}

fn on_pointer_up(
    field: OwnedStage,
    zones: Rc<Zones>,
    drag: UseStateHandle<Option<Rc<Drag>>>,
    on_gesture: Callback<Gesture>,
) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        if let Some(held) = own_drag(&drag, &event) {
            on_gesture.emit(held.gesture(&field.stage(&zones)));
            drag.set(None);
        }
    })
}

/// Returns the gesture of the event's pointer; `None` for any other pointer, such as a second finger.
fn own_drag<'a>(drag: &'a Option<Rc<Drag>>, event: &PointerEvent) -> Option<&'a Drag> {
    drag.as_deref().filter(|drag| drag.has_pointer(event.pointer_id()))
}

/// Returns the message on which a key was pressed.
pub fn message_under(event: &KeyboardEvent) -> Option<MessageId> {
    message(&target(event)?)
}

fn target(event: &Event) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

fn closest(element: &Element, selector: &str) -> Option<Element> {
    element.closest(selector).ok().flatten()
}

fn drag_target(target: &Element, scene: &Scene) -> DragTarget {
    if let Some(id) = message(target) {
        return DragTarget::Message(id);
    }
    let name = closest(target, "[data-link]").and_then(|element| element.get_attribute("data-link"));
    let link = name.and_then(|name| scene.links.iter().find(|mark| mark.name() == name));
    link.map_or(DragTarget::Stage, |mark| DragTarget::Link(mark.both()))
}

fn server(target: &Element) -> Option<ServerId> {
    let name = closest(target, "[data-server]")?.get_attribute("data-server")?;
    name.strip_prefix('S')?.parse().ok().map(ServerId)
}

/// Returns what a press on this element selects.
pub fn selection_under(target: &Element, links: &[LinkMark]) -> Option<Selection> {
    let link = || {
        let name = closest(target, "[data-link]")?.get_attribute("data-link")?;
        links.iter().find(|mark| mark.name() == name).map(|mark| Selection::Link(mark.both()))
    };
    message(target).map(Selection::Message).or_else(|| server(target).map(Selection::Server)).or_else(link)
}

fn message(target: &Element) -> Option<MessageId> {
    let name = closest(target, "[data-message]")?.get_attribute("data-message")?;
    name.strip_prefix('m')?.parse().ok().map(MessageId)
}

/// Returns the pointer's position relative to the field.
fn pointer_position(event: &PointerEvent, field: &Element) -> Point {
    let corner = field.get_bounding_client_rect();
    Point { x: f64::from(event.client_x()) - corner.left(), y: f64::from(event.client_y()) - corner.top() }
}
