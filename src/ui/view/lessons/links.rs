//! Handles clicks on links in a lesson's text.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlAnchorElement};
use yew::prelude::*;

use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::state::model::msg::Msg;

/// Opens glossary entries in place, and external pages and scenarios in a new tab. The browser handles other links.
pub fn handle_click(event: &MouseEvent, send: &Callback<Msg>) {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let link = element.and_then(|element| element.closest("a").ok().flatten());
    let Some(link) = link.and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok()) else { return };
    let missing_page = link.get_attribute("data-page");
    let to = missing_page.clone().or_else(|| link.get_attribute("href")).unwrap_or_default();
    if to.starts_with("https://") || to.starts_with("#scenario=") {
        link.set_target("_blank");
        link.set_rel("noopener");
    }
    // The steps of a generated lesson have numbers, and no address.
    if let Some(step) = to.strip_prefix("#lesson=&step=").and_then(|step| step.parse().ok()) {
        event.prevent_default();
        send.emit(LessonAction::Step(step).into());
    }
    let lists = ["glossary", "misconceptions"];
    let word =
        |list: &&'static str| Some((*list, to.strip_prefix(&format!("lessons/{list}.html#"))?.to_string()));
    let is_plain = !event.ctrl_key() && !event.meta_key() && !event.shift_key();
    if let Some((list, name)) = lists.iter().find_map(word).filter(|_| is_plain || missing_page.is_some()) {
        event.prevent_default();
        send.emit(LessonAction::Explain(list, name).into());
    }
}
