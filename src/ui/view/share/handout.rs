//! A story's handout: a slide for each stop, which only the printer sees.
//!
//! The handout stays until *Share* closes. On phones, printing goes on after `print()` has returned, and so needs it longer.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::browser::{document, printing};

#[derive(PartialEq)]
pub(super) struct HandoutPage {
    /// The stop's number and caption, for screen readers.
    pub caption: AttrValue,
    /// The address of an SVG file.
    pub picture: AttrValue,
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub pages: Rc<Vec<HandoutPage>>,
}

/// Draws the handout beside the app, and opens the browser's dialog for printing it.
#[component]
pub(super) fn Handout(Props { pages }: &Props) -> Html {
    let node = use_node_ref();
    let handout = node.clone();
    use_effect_with((), move |()| {
        printing::show_only_handout(true);
        handout
            .cast::<Element>()
            .into_iter()
            .for_each(|handout| spawn_local(printing::print_when_loaded(handout)));
        || printing::show_only_handout(false)
    });
    let draw_page = |HandoutPage { caption, picture }: &HandoutPage| {
        html! { <figure><img src={picture.clone()} alt={caption.clone()} /></figure> }
    };
    let content = html! { <article class="handout" ref={node}>{ for pages.iter().map(draw_page) }</article> };
    document().body().map(|body| create_portal(content, body.into())).unwrap_or_default()
}
