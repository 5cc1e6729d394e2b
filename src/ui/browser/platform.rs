//! Talks to the outer page of a learning platform's package, and saves such a package.
//!
//! The outer page puts two functions on its frame. Only a page of the same origin can do that, so no other site that frames
//! this page hears of a student's work.

use gloo_events::EventListener;
use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use yew::Callback;

use crate::ui::browser::{handout, on_window, window};
use crate::ui::state::features::platform::package;
use crate::ui::state::features::platform::report::Commit;
use crate::ui::state::features::share::handout::Handout;
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::Reply;

/// Saves a homework's file as a package. The progress and the outcome go to `reply`.
pub(crate) fn save_package(homework: Handout, reply: Callback<Reply>) -> impl Future<Output = ()> {
    handout::save_with(Ok(homework), package::wrap, reply)
}

/// Asks the outer page for the student once this page has loaded, and passes on its messages.
pub(crate) fn listen(send: &Callback<Msg>) -> [EventListener; 2] {
    let send = send.clone();
    [
        on_window("platform", move |event| {
            let json = Reflect::get(event, &"detail".into()).ok().and_then(|detail| detail.as_string());
            if let Some(msg) = json.and_then(|json| serde_json::from_str(&json).ok()) {
                send.emit(Input::Platform(msg).into());
            }
        }),
        on_window("whole", |_| _ = call_outer_page("openPlatform", "")),
    ]
}

/// Hands commits to the outer page, which answers with a message.
pub(crate) fn send(commits: &[Commit]) {
    // Only an outer page causes commits, and it reports its failures itself.
    _ = call_outer_page("saveOnPlatform", &serde_json::to_string(commits).expect("texts are JSON"));
}

/// Fails if this page isn't in a package's frame.
fn call_outer_page(name: &str, argument: &str) -> Result<JsValue, JsValue> {
    let frame = Reflect::get(&window(), &"frameElement".into())?;
    let function: Function = Reflect::get(&frame, &name.into())?.dyn_into()?;
    function.call1(&frame, &argument.into())
}
