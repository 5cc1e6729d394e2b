//! A context menu for the ring. Its styles are in `styles/legacy.css`, which the page doesn't load.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::px;
use crate::ui::view::ring::Props;
use crate::ui::view::ring::bar::BarAction;
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::touch::selection_under;
use crate::words::language::phrase;

const XHTML_NAMESPACE: &str = "http://www.w3.org/1999/xhtml";
const WIDTH: f64 = 260.0;
/// The height reserved for the menu.
const HEIGHT: f64 = 270.0;

/// Opens the menu for what is under the pointer, and selects that.
pub fn open_handler(props: &Props, scene: &Scene, set: Callback<Option<Point>>) -> Callback<MouseEvent> {
    let (select, links) = (props.select.clone(), scene.links.clone());
    Callback::from(move |event: MouseEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let field = target.as_ref().and_then(|target| target.closest(".field").ok().flatten());
        let selection = target.as_ref().and_then(|target| selection_under(target, &links));
        let (Some(field), Some(selection)) = (field, selection) else { return };
        event.prevent_default();
        let corner = field.get_bounding_client_rect();
        let at = Point {
            x: f64::from(event.client_x()) - corner.left(),
            y: f64::from(event.client_y()) - corner.top(),
        };
        select.emit(Some(selection));
        set.emit(Some(at));
    })
}

/// Draws the menu at a point. `buttons` gets a callback that runs an action and closes the menu.
pub(crate) fn menu_with(
    at: Point,
    size: Size,
    action: &Callback<BarAction>,
    close: Callback<()>,
    buttons: impl FnOnce(&Callback<BarAction>) -> Html,
) -> Html {
    let x = at.x.min(size.width - WIDTH - 4.0).max(0.0);
    let y = at.y.min(size.height - HEIGHT).max(0.0);
    let done = {
        let close = close.clone();
        let action = action.clone();
        Callback::from(move |done: BarAction| {
            action.emit(done);
            close.emit(());
        })
    };
    let pressed = Callback::from(|event: PointerEvent| event.stop_propagation());
    let key = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close.emit(());
        }
    });
    html! {
        <svg class="hits">
            <foreignObject x={px(x)} y={px(y)} width={px(WIDTH)} height={px(HEIGHT)}>
                <div xmlns={XHTML_NAMESPACE} class="context-menu" role="group" aria-label={phrase!("bar.actions").text()} onpointerdown={pressed} onkeydown={key}>
                    { buttons(&done) }
                </div>
            </foreignObject>
        </svg>
    }
}
