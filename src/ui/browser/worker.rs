//! Starts a web worker, sends it a request and forwards its reports.

use gloo_events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Url, Worker, WorkerOptions, WorkerType};
use yew::Callback;

use crate::lesson::json;
use crate::ui::browser::one_file;
use crate::ui::state::features::rules::worker::{
    DRAFTS_REQUEST_PREFIX, LOAD_FAILED_MESSAGE, SearchRequest, WorkerReport,
};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::{Reply, Ticket};

/// A handle to a running worker. Dropping it terminates the worker.
pub struct WorkerHandle {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl WorkerHandle {
    /// Starts a search. `on_report` receives each report, or `None` if the worker fails.
    pub fn start(request: SearchRequest, on_report: &Callback<Option<WorkerReport>>) -> Option<WorkerHandle> {
        let read = on_report.reform(|text: Option<String>| text.as_deref().and_then(WorkerReport::read));
        WorkerHandle::spawn(request.to_string(), &read)
    }

    /// Starts checking draft lessons. `texts` is the JSON `[{path: text}, {path: text}]`: the draft's files,
    /// then the course files it falls back on.
    pub fn check_drafts(texts: &str, on_report: &Callback<Option<String>>) -> Option<WorkerHandle> {
        WorkerHandle::spawn(format!("{DRAFTS_REQUEST_PREFIX}{texts}"), on_report)
    }

    fn spawn(request: String, on_report: &Callback<Option<String>>) -> Option<WorkerHandle> {
        let worker = create_worker().ok()?;
        let on_message = {
            let (worker, on_report) = (worker.clone(), on_report.clone());
            EventListener::new(&worker.clone(), "message", move |event| {
                let event: &MessageEvent = event.unchecked_ref();
                let text = event.data().as_string();
                match text.as_deref().and_then(WorkerReport::read) {
                    // A request posted before the worker is ready would be lost.
                    Some(WorkerReport::Ready) if worker.post_message(&request.as_str().into()).is_ok() => {}
                    Some(WorkerReport::Ready) => on_report.emit(None),
                    _ => on_report.emit(text.filter(|text| text != LOAD_FAILED_MESSAGE)),
                }
            })
        };
        let on_error = {
            let on_report = on_report.clone();
            EventListener::new(&worker, "error", move |_| on_report.emit(None))
        };
        Some(WorkerHandle { worker, _listeners: [on_message, on_error] })
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Creates a worker from the page's own JavaScript and WebAssembly. The build writes their file names into
/// the boot script's attributes. The one file has its own way.
fn create_worker() -> Result<Worker, JsValue> {
    if one_file::is_running() {
        return one_file::start_worker();
    }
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

/// Checks draft lessons in a worker. If there is none, as in a sandboxed frame, the page does that itself.
pub(crate) fn check_drafts_anywhere(texts: String, send: &Callback<Msg>) -> Option<WorkerHandle> {
    let own = texts.clone();
    let report = send.reform(move |report: Option<String>| {
        Msg::Reply(Ticket::Page, Reply::DraftsJudged(report.or_else(|| Some(json::preview(&own)))))
    });
    WorkerHandle::check_drafts(&texts, &report).or_else(|| {
        report.emit(None);
        None
    })
}
