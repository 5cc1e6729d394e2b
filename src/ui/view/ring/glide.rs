//! Lets the servers glide to their new places, when they regroup or when a slide gives the ring another box.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::ui::browser::REDUCED_MOTION_QUERY;
use crate::ui::draw::geometry::{Plan, Point};
use crate::ui::draw::glyph::css_translate;
use crate::ui::draw::motion::{children, ease_once};

/// How long the servers glide, in milliseconds. The other marks appear as they arrive.
const GLIDE_TIME: f64 = 350.0;

/// Starts the animations whenever the `plan` moves a server, if `is_enabled`. Except on a slide, a change of the box's size
/// comes from the reader's own window or panes, which the servers keep up with at once.
#[hook]
pub(super) fn use_glide(field: &NodeRef, plan: &Rc<Plan>, is_enabled: bool, is_slide: bool) {
    // The plan that is on the screen, and where its upper left corner is in the window.
    let shown = use_mut_ref(|| None::<(Rc<Plan>, Point)>);
    let field = field.clone();
    use_effect_with(plan.clone(), move |plan| {
        let Some(rect) = field.cast::<Element>().map(|field| field.get_bounding_client_rect()) else {
            return;
        };
        // If the box has changed too, its plan follows before the browser paints.
        if (rect.width() - plan.size.width).abs() + (rect.height() - plan.size.height).abs() > 1.0 {
            return;
        }
        let corner = Point { x: rect.left(), y: rect.top() };
        let Some((old, old_corner)) = shown.replace(Some((plan.clone(), corner))) else { return };
        if !is_enabled || old.size.width == 0.0 {
            return;
        }
        if old.size != plan.size && is_slide {
            glide(&field, &old, plan, Point { x: old_corner.x - corner.x, y: old_corner.y - corner.y });
        } else if old.size == plan.size && old.servers != plan.servers {
            glide(&field, &old, plan, Point::default());
        }
    });
}

/// Moves each server and its labels from the `old` plan to the `new` one. `shift` is the old box's corner in the new box.
fn glide(field: &NodeRef, old: &Plan, new: &Plan, shift: Point) {
    let query = web_sys::window().and_then(|window| window.match_media(REDUCED_MOTION_QUERY).ok()?);
    if query.is_some_and(|query| query.matches()) {
        return;
    }
    for layer in children(field).filter(|layer| !layer.class_list().contains("glides")) {
        ease_once(&layer, "opacity", &["0", "0", "0", "1"], 1.4 * GLIDE_TIME);
    }
    let growth = old.scale.radius / new.scale.radius;
    for (id, place) in &new.servers {
        let Some(from) = old.at((*id).into()) else { continue };
        let from =
            format!("{} scale({growth})", css_translate(Point { x: from.x + shift.x, y: from.y + shift.y }));
        let to = format!("{} scale(1)", css_translate(place.at));
        for name in ["data-disc", "data-labels"] {
            let find = |field: Element| field.query_selector(&format!("[{name}={id}]")).ok()?;
            if let Some(mark) = field.cast::<Element>().and_then(find) {
                ease_once(&mark, "transform", &[&from, &to], GLIDE_TIME);
            }
        }
    }
}
