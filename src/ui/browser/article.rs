//! Exchanges messages with the window that embeds the page.

use gloo_events::EventListener;
use js_sys::{JSON, Object, Reflect};
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Window};
use yew::Callback;

use crate::ui::browser::{on_window, window, zoom};
use crate::ui::state::features::article::state::ArticleMsg;
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;

/// Listens to the parent window, and tells it once the page is ready for its requests.
pub(crate) fn listen(send: &Callback<Msg>) -> [EventListener; 2] {
    let send = send.clone();
    [
        on_window("message", move |event| {
            receive(event.unchecked_ref())
                .into_iter()
                .for_each(|request| send.emit(Input::Article(request).into()));
        }),
        on_window("whole", |_| post(r#"{"raftarium":"ready"}"#)),
    ]
}

/// Takes a message, and returns its request to the model; `None` if it has none, or comes from any window but the parent.
fn receive(event: &MessageEvent) -> Option<ArticleMsg> {
    event.source().filter(|source| parent().is_some_and(|parent| Object::is(source, &parent)))?;
    let field = |name: &str| Reflect::get(&event.data(), &name.into()).ok();
    match &*field("raftarium")?.as_string()? {
        "run" => {
            Some(ArticleMsg::Run(field("id")?.as_f64().unwrap_or(0.0) as u32, field("text")?.as_string()?))
        }
        "play" => Some(ArticleMsg::Play),
        "pause" => Some(ArticleMsg::Pause),
        "theme" => Some(ArticleMsg::Theme(field("text")?.as_string()?)),
        "zoom" => {
            zoom::mark_page(&event.data());
            None
        }
        _ => None,
    }
}

/// Posts JSON to the parent as an object. Any origin may read it, because it describes only a simulation.
pub(crate) fn post(json: &str) {
    if let (Some(parent), Ok(message)) = (parent(), JSON::parse(json)) {
        // This fails only for values that can't be cloned.
        let _ = parent.post_message(&message, "*");
    }
}

/// Returns the embedding window; `None` if the page isn't in a frame.
fn parent() -> Option<Window> {
    window().parent().ok()?.filter(|parent| !Object::is(parent, &window()))
}
