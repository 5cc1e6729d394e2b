//! The connection to the real cluster that serves the page.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{AbortController, Event, EventSource, MessageEvent, RequestInit, Response, WebSocket};
use yew::Callback;

use crate::sim::statement::Statement;
use crate::ui::browser::window;
use crate::ui::state::features::real_servers::state::{LiveReport, OrderReply};
use crate::ui::state::model::reply::Reply;

const RECORDING_URL: &str = "../run?follow";
const STATEMENT_URL: &str = "../do";
/// Longer than the servers work on a statement, even with `cluster --slow`.
const MAX_REQUEST_MILLIS: u32 = 30_000;
const STATUS_OK: u16 = 200;
const STATUS_ONLY_SIMULATED: u16 = 422;
const STATUS_UNAVAILABLE: u16 = 503;

/// A subscription to the cluster's recording. Dropping it closes the connection.
pub struct Subscription {
    _delay: Timeout,
    _stream: Rc<Slot>,
}

type Slot = RefCell<Option<Stream>>;

impl Subscription {
    pub fn start(after_millis: u32, send: &Callback<Reply>) -> Subscription {
        let (stream, send) = (Rc::new(Slot::default()), send.reform(Reply::Live));
        let slot = stream.clone();
        let open = move || match Stream::of_socket(&send, Rc::downgrade(&slot)) {
            Some(stream) => drop(slot.replace(Some(stream))),
            None => spawn_local(handle_failure(send, Rc::downgrade(&slot))),
        };
        Subscription { _delay: Timeout::new(after_millis, open), _stream: stream }
    }
}

/// The names of the server's events, each with its message.
type EventKind = (&'static str, fn(String) -> LiveReport);
const EVENTS: [EventKind; 4] = [
    ("run", LiveReport::Run),
    ("more", LiveReport::More),
    ("waiting", LiveReport::Waiting),
    ("differs", LiveReport::Differs),
];

struct Stream {
    close: Box<dyn Fn()>,
    _listeners: Vec<EventListener>,
}

impl Stream {
    /// Opens a WebSocket, which doesn't count among the six connections that all tabs share.
    fn of_socket(send: &Callback<LiveReport>, slot: Weak<Slot>) -> Option<Stream> {
        let address = web_sys::Url::new_with_base(RECORDING_URL, &window().location().href().ok()?).ok()?;
        let socket = WebSocket::new(&format!("ws{}", address.href().strip_prefix("http")?)).ok()?;
        let fallback = Rc::new(Cell::new(slot));
        let (forward, report, unneeded) = (send.clone(), send.clone(), fallback.clone());
        let on_message = move |event: &Event| {
            unneeded.take();
            let text = text_of(event);
            let (name, data) = text.split_once('\n').unwrap_or_default();
            EVENTS.iter().filter(|kind| kind.0 == name).for_each(|(_, msg)| forward.emit(msg(data.into())));
        };
        let listeners = vec![
            EventListener::new(&socket, "message", on_message),
            EventListener::once(&socket, "close", move |_| {
                spawn_local(handle_failure(report, fallback.take()))
            }),
        ];
        Some(Stream { close: Box::new(move || drop(socket.close())), _listeners: listeners })
    }

    /// Opens an `EventSource`, which also passes a proxy that takes no WebSockets.
    fn of_event_source(send: &Callback<LiveReport>) -> Option<Stream> {
        let source = EventSource::new(RECORDING_URL).ok()?;
        let forward = |(name, msg): EventKind| {
            let send = send.clone();
            EventListener::new(&source, name, move |event| send.emit(msg(text_of(event))))
        };
        let (mut listeners, failed, report) = (Vec::from(EVENTS.map(forward)), source.clone(), send.clone());
        // Browsers reconnect after only some errors, so the model does it after all of them.
        listeners.push(EventListener::once(&source, "error", move |_| {
            failed.close();
            spawn_local(handle_failure(report, Weak::new()));
        }));
        Some(Stream { close: Box::new(move || source.close()), _listeners: listeners })
    }
}

impl Drop for Stream {
    fn drop(&mut self) {
        (self.close)();
    }
}

fn text_of(event: &Event) -> String {
    event.unchecked_ref::<MessageEvent>().data().as_string().unwrap_or_default()
}

/// Returns the milliseconds since the page loaded.
pub fn page_time_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Asks for the status, which neither kind of stream reveals. If the server has room, `fallback` gets an `EventSource`.
async fn handle_failure(send: Callback<LiveReport>, fallback: Weak<Slot>) {
    let status = request("HEAD", RECORDING_URL, None).await.map_or(0, |(status, _)| status);
    if let Some(slot) = fallback.upgrade().filter(|_| status == STATUS_OK)
        && let Some(stream) = Stream::of_event_source(&send)
    {
        slot.replace(Some(stream));
    } else {
        send.emit(LiveReport::Disconnected { is_busy: status == STATUS_UNAVAILABLE });
    }
}

/// Sends a statement to the cluster, once, and reports its answer.
pub fn send_statement(statement: Statement, send: Callback<Reply>) {
    spawn_local(async move {
        let reply = match request("POST", STATEMENT_URL, Some(&statement.to_string())).await {
            Ok((STATUS_OK, answer)) => OrderReply::Done(answer),
            Ok((STATUS_ONLY_SIMULATED, why)) => OrderReply::OnlySimulated(why),
            Ok((_, why)) => OrderReply::Failed(why),
            Err(_) => OrderReply::Failed("no answer; it may or may not have been done".into()),
        };
        send.emit(Reply::Live(LiveReport::Answered(statement, reply)));
    });
}

/// Returns the status and the text of the response.
async fn request(method: &str, address: &str, body: Option<&str>) -> Result<(u16, String), JsValue> {
    let options = RequestInit::new();
    options.set_method(method);
    options.set_body(&body.into());
    let controller = AbortController::new()?;
    options.set_signal(Some(&controller.signal()));
    let _timeout = Timeout::new(MAX_REQUEST_MILLIS, move || controller.abort());
    let response: Response =
        JsFuture::from(window().fetch_with_str_and_init(address, &options)).await?.unchecked_into();
    let text = JsFuture::from(response.text()?).await?.as_string().unwrap_or_default();
    Ok((response.status(), text.trim_end().into()))
}
