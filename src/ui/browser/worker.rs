//! Starts a web worker, sends it a request and forwards its reports.

use gloo_events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Url, Worker, WorkerOptions, WorkerType};
use yew::Callback;

use crate::ui::state::find::worker::{DRAFTS, FAILED, News, Order};

/// A handle to a running worker. Dropping it terminates the worker.
pub struct Seeker {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Seeker {
    /// Starts a search. `told` receives each report, or `None` if the worker fails.
    pub fn start(order: Order, told: &Callback<Option<News>>) -> Option<Seeker> {
        let read = told.reform(|said: Option<String>| said.as_deref().and_then(News::read));
        Seeker::ask(order.to_string(), &read)
    }

    /// Starts checking draft lessons. `texts` is the JSON `[{path: text}, {path: text}]`: the draft's files,
    /// then the course files it falls back on.
    pub fn judge(texts: &str, told: &Callback<Option<String>>) -> Option<Seeker> {
        Seeker::ask(format!("{DRAFTS}{texts}"), told)
    }

    fn ask(order: String, told: &Callback<Option<String>>) -> Option<Seeker> {
        let worker = worker().ok()?;
        let hears = {
            let (worker, told) = (worker.clone(), told.clone());
            EventListener::new(&worker.clone(), "message", move |event| {
                let event: &MessageEvent = event.unchecked_ref();
                let said = event.data().as_string();
                match said.as_deref().and_then(News::read) {
                    // A request posted before the worker is ready would be lost.
                    Some(News::Ready) if worker.post_message(&order.as_str().into()).is_ok() => {}
                    Some(News::Ready) => told.emit(None),
                    _ => told.emit(said.filter(|said| said != FAILED)),
                }
            })
        };
        let fails = {
            let told = told.clone();
            EventListener::new(&worker, "error", move |_| told.emit(None))
        };
        Some(Seeker { worker, _listeners: [hears, fails] })
    }
}

impl Drop for Seeker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Creates a worker from the page's own JavaScript and WebAssembly. The build writes their file names into
/// the boot script's attributes.
fn worker() -> Result<Worker, JsValue> {
    let page = web_sys::window().and_then(|window| window.document()).ok_or("no page")?;
    let boot = page.query_selector("script[data-wasm]")?.ok_or("no boot script")?;
    let base = page.base_uri()?.ok_or("no address")?;
    let script = Url::new_with_base("./worker.js", &base)?;
    for (name, attribute) in [("js", "data-js"), ("wasm", "data-wasm")] {
        script.search_params().append(name, &boot.get_attribute(attribute).ok_or("no name")?);
    }
    if let Some(rest) = boot.get_attribute("data-rest") {
        script.search_params().append("rest", &rest);
    }
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    Worker::new_with_options(&script.href(), &options)
}
