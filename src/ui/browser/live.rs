//! The connection to the real cluster that serves the page.

use std::cell::OnceCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{EventSource, MessageEvent, RequestInit, Response};
use yew::Callback;

use crate::sim::statement::Statement;
use crate::ui::browser::window;
use crate::ui::state::msg::Msg;
use crate::ui::state::types::live::{LiveMsg, Reply};

const RECORDING_URL: &str = "../run?follow";
const STATEMENT_URL: &str = "../do";
const STATUS_OK: u16 = 200;
const STATUS_ONLY_SIMULATED: u16 = 422;
const STATUS_UNAVAILABLE: u16 = 503;

/// A subscription to the cluster's recording. Dropping it closes the connection.
pub struct Subscription {
    _delay: Timeout,
    _stream: Rc<OnceCell<Stream>>,
}

impl Subscription {
    #[inline(never)]
    pub fn start(after_millis: u32, send: &Callback<Msg>) -> Subscription {
        let (stream, send) = (Rc::new(OnceCell::new()), send.reform(Msg::Live));
        let slot = stream.clone();
        let open = move || match EventSource::new(RECORDING_URL) {
            Ok(source) => drop(slot.set(Stream::listen(source, &send))),
            Err(_) => spawn_local(report_failure(send)),
        };
        Subscription { _delay: Timeout::new(after_millis, open), _stream: stream }
    }
}

struct Stream {
    source: EventSource,
    _listeners: [EventListener; 5],
}

impl Stream {
    fn listen(source: EventSource, send: &Callback<LiveMsg>) -> Stream {
        let forward = |name: &'static str, msg: fn(String) -> LiveMsg| {
            let send = send.clone();
            EventListener::new(&source, name, move |event| {
                send.emit(msg(event.unchecked_ref::<MessageEvent>().data().as_string().unwrap_or_default()));
            })
        };
        let (failed, report) = (source.clone(), send.clone());
        let listeners = [
            forward("run", LiveMsg::Run),
            forward("more", LiveMsg::More),
            forward("waiting", LiveMsg::Waiting),
            forward("differs", LiveMsg::Differs),
            // Browsers reconnect after only some errors, so the model does it after all of them.
            EventListener::once(&source, "error", move |_| {
                failed.close();
                spawn_local(report_failure(report));
            }),
        ];
        Stream { source, _listeners: listeners }
    }
}

impl Drop for Stream {
    fn drop(&mut self) {
        self.source.close();
    }
}

/// Returns the milliseconds since the page loaded.
pub fn page_time_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Asks for the status, which an `EventSource` doesn't reveal.
async fn report_failure(send: Callback<LiveMsg>) {
    let is_busy = matches!(request("HEAD", RECORDING_URL, None).await, Ok((STATUS_UNAVAILABLE, _)));
    send.emit(LiveMsg::Disconnected { is_busy });
}

/// Sends a statement to the cluster, once, and reports its answer.
#[inline(never)]
pub fn send_statement(statement: Statement, send: Callback<Msg>) {
    spawn_local(async move {
        let reply = match request("POST", STATEMENT_URL, Some(&statement.to_string())).await {
            Ok((STATUS_OK, answer)) => Reply::Done(answer),
            Ok((STATUS_ONLY_SIMULATED, why)) => Reply::OnlySimulated(why),
            Ok((_, why)) => Reply::Failed(why),
            Err(_) => Reply::Failed("no answer; it may or may not have been done".into()),
        };
        send.emit(Msg::Live(LiveMsg::Answered(statement, reply)));
    });
}

/// Returns the status and the text of the response.
async fn request(method: &str, address: &str, body: Option<&str>) -> Result<(u16, String), JsValue> {
    let options = RequestInit::new();
    options.set_method(method);
    options.set_body(&body.into());
    let response: Response =
        JsFuture::from(window().fetch_with_str_and_init(address, &options)).await?.unchecked_into();
    let text = JsFuture::from(response.text()?).await?.as_string().unwrap_or_default();
    Ok((response.status(), text.trim_end().into()))
}
