//! The code that runs inside the web worker.

use js_sys::Date;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use crate::lesson::json;
use crate::ui::state::features::rules::worker::{DRAFTS_REQUEST_PREFIX, SearchRequest, WorkerReport};

/// Minimum time between progress reports, in milliseconds.
const REPORT_INTERVAL: f64 = 100.0;

/// Installs the request handler and reports that the worker is ready.
pub fn serve() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let answers = scope.clone();
    let report = {
        let scope = scope.clone();
        // This cannot fail, because strings can always be cloned.
        move |message: WorkerReport| drop(scope.post_message(&message.to_string().into()))
    };
    let ready = report.clone();
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        let request = event.data().as_string().unwrap_or_default();
        match (request.strip_prefix(DRAFTS_REQUEST_PREFIX), SearchRequest::read(&request)) {
            (Some(texts), _) => drop(answers.post_message(&json::preview(texts).into())),
            (None, Some(order)) => order.run_search(report_throttle(), &report),
            (None, None) => {}
        }
    });
    scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    // The handler must live as long as the worker.
    on_message.forget();
    ready(WorkerReport::Ready);
}

fn report_throttle() -> impl FnMut() -> bool {
    let mut last = Date::now();
    move || {
        let due = Date::now() - last >= REPORT_INTERVAL;
        if due {
            last = Date::now();
        }
        due
    }
}
