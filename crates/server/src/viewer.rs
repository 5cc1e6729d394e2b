//! The routes for watching a cluster: the page, and `/run`.
//!
//! `/run?follow` sends server-sent events:
//!
//! | event | data |
//! |---|---|
//! | `run` | A whole recording, which replaces the earlier one |
//! | `more` | Its next lines. As with `run`, the last line gives the time reached |
//! | `waiting` | Why there are no lines now |
//! | `differs` | Where the replay differs from the servers, or did before the stream began. A new `run` follows |
//!
//! As a WebSocket it sends each event as one text: its name, a line break, and its data. The page uses that, because a
//! browser opens only six ordinary connections to a server for all its tabs together.

use std::convert::Infallible;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use axum::Router;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::ws::{Message, WebSocket, WebSocketUpgrade};
use axum::extract::{Query, State};
use axum::http::{Method, StatusCode, Uri, header};
use axum::response::sse::{Event, Sse};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use futures_util::StreamExt;
use serde::Deserialize;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::timeout;

use super::audit::report_difference;
use super::client::{Client, HttpError};
use super::collector::{CollectError, Collector, Progress, StartSegment};
use super::control::{Instruction, blocking};
use super::status::Status;
use crate::live::merge::MergeError;
use crate::raft::Micros;

/// The maximum number of pages and downloads at a time. Each has a replay of its own.
const MAX_VIEWERS: usize = 16;
/// A viewer that reads nothing for this long is disconnected.
const MAX_STALL: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// How far a stream stays behind the servers.
const MARGIN: Micros = Micros::millis(80);
/// How often a download begins again while the journals rotate.
const MAX_ATTEMPTS: u32 = 40;
/// A viewer has nothing to say, and the WebSocket library clears this much memory for every read.
const MAX_INCOMING_BYTES: usize = 256;

/// The name and the data of each event.
type Events = mpsc::Receiver<(String, String)>;

/// Returns the response for a path within the page.
pub type PageFiles = fn(&str) -> Response;

struct Viewer {
    client: Client,
    /// Returns the latest known status of the cluster. It may block.
    status: Box<dyn Fn() -> Option<Status> + Send + Sync>,
    permits: Arc<Semaphore>,
}

/// Returns the routes. The page is in a folder of its own, so that its service worker leaves the others alone.
pub fn routes(
    client: Client,
    page: PageFiles,
    status: impl Fn() -> Option<Status> + Send + Sync + 'static,
) -> Router {
    let viewer = Viewer { client, status: Box::new(status), permits: Semaphore::new(MAX_VIEWERS).into() };
    // The first request for a lesson renders them all, which must not hold up the server.
    let file = get(async move |uri: Uri| blocking(move || Ok(page(&uri.path()["/page".len()..]))).await);
    let unknown = "there is no such path; try /do, /run or /status, and at a server's own port /kv/KEY, /readyz or /metrics";
    Router::new()
        .route("/", get(async || Redirect::temporary("page/#live")))
        .route("/page/", file.clone())
        .route("/page/{*file}", file)
        .route("/run", get(run))
        .fallback(async move || HttpError(StatusCode::NOT_FOUND, unknown.into()))
        .with_state(Arc::new(viewer))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RunOptions {
    /// If present, the run is streamed instead of downloaded.
    follow: Option<String>,
    /// If present, the download starts at the oldest journal segment instead of the newest.
    oldest: Option<String>,
}

async fn run(
    State(viewer): State<Arc<Viewer>>,
    Query(options): Query<RunOptions>,
    method: Method,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
) -> Result<Response, HttpError> {
    if options.follow.is_some() && options.oldest.is_some() {
        return Err(HttpError::invalid("/run takes `follow` or `oldest`, but not both"));
    }
    let too_many =
        |_| HttpError::unavailable(format!("at most {MAX_VIEWERS} pages can watch one server at a time"));
    let permit = viewer.permits.clone().try_acquire_owned().map_err(too_many)?;
    if options.follow.is_none() {
        let since = if options.oldest.is_some() { StartSegment::Oldest } else { StartSegment::Newest };
        let (script, _) = blocking(move || Ok((viewer.download(since)?, permit))).await?;
        return Ok(([(header::CACHE_CONTROL, "no-store")], script).into_response());
    }
    // A page that can't connect asks whether there is room.
    if method == Method::HEAD {
        return Ok(([(header::CONTENT_TYPE, "text/event-stream"), (header::CACHE_CONTROL, "no-cache")], ())
            .into_response());
    }
    let mut events = follow(viewer, permit);
    let Ok(upgrade) = upgrade else {
        let events = futures_util::stream::poll_fn(move |context| events.poll_recv(context));
        let encode = |(name, data)| Ok::<_, Infallible>(Event::default().event(name).data(data));
        return Ok(Sse::new(events.map(encode)).into_response());
    };
    let upgrade = upgrade.max_frame_size(MAX_INCOMING_BYTES).max_message_size(MAX_INCOMING_BYTES);
    Ok(upgrade.read_buffer_size(MAX_INCOMING_BYTES).on_upgrade(async |socket| {
        send_events(socket, events).await;
    }))
}

/// Sends events until the viewer leaves or stalls.
async fn send_events(mut socket: WebSocket, mut events: Events) -> Option<()> {
    loop {
        tokio::select! {
            event = events.recv() => {
                let (name, data) = event?;
                timeout(MAX_STALL, socket.send(Message::text(format!("{name}\n{data}")))).await.ok()?.ok()?;
            }
            message = socket.recv() => drop(message?.ok()?),
        }
    }
}

/// Starts a thread that replays the run until its events are dropped.
fn follow(viewer: Arc<Viewer>, permit: OwnedSemaphorePermit) -> Events {
    let (sender, events) = mpsc::channel(1);
    let runtime = tokio::runtime::Handle::current();
    thread::spawn(move || {
        let send = |name: &str, data: &str| {
            runtime.block_on(sender.send_timeout((name.into(), data.trim_end().into()), MAX_STALL)).ok()
        };
        if let Some(why) = viewer.status().ok().and_then(|status| status.replay_difference) {
            send("differs", &why);
        }
        while viewer.stream(&send).is_some() && !sender.is_closed() {
            thread::sleep(POLL_INTERVAL);
        }
        drop(permit);
    });
    events
}

impl Viewer {
    fn status(&self) -> Result<Status, CollectError> {
        (self.status)().ok_or_else(|| CollectError::Unusable("no server has started".into()))
    }

    fn download(&self, since: StartSegment) -> Result<String, HttpError> {
        let attempts = (0..MAX_ATTEMPTS).map(|_| {
            // Every journal must have passed the moment of the request, or the caller's last write could be missing.
            thread::sleep(POLL_INTERVAL * 2);
            let merged = match self.merge(since) {
                Err(CollectError::MissingJournal) if since == StartSegment::Oldest => {
                    self.merge(StartSegment::Newest)
                }
                merged => merged,
            };
            merged.map_err(|obstacle| self.clear_if_possible(obstacle))
        });
        let result = attempts.into_iter().find(|result| *result != Err(CollectError::Rotating));
        result
            .unwrap_or(Err(CollectError::Rotating))
            .map_err(|obstacle| HttpError::unavailable(obstacle.describe()))
    }

    fn merge(&self, since: StartSegment) -> Result<String, CollectError> {
        let mut collector = Collector::open(&self.client, &self.status()?, since)?;
        let remark = loop {
            let Progress { has_rotated, merged } =
                collector.merge_more(&self.client, &self.status()?, Micros(0))?;
            match merged {
                Ok(()) if has_rotated => {}
                Ok(()) => break String::new(),
                Err(MergeError::LateRecord) => return Err(CollectError::Rotating),
                Err(MergeError::MissingJournal) => return Err(CollectError::MissingJournal),
                Err(MergeError::Full) => break "# The run goes on, but a script can't hold more.\n".into(),
                Err(MergeError::Differs(why)) => {
                    break format!("# The replay differs from the real run: {why}.\n");
                }
            }
        };
        Ok(collector.merger.finish() + &remark + "expect safe\nexpect not violated linearizability\n")
    }

    /// Sends one recording for as long as it can go on. Returns `None` if the viewer is gone.
    fn stream(&self, send: &dyn Fn(&str, &str) -> Option<()>) -> Option<()> {
        let wait = |obstacle: CollectError| {
            let obstacle = self.clear_if_possible(obstacle);
            send("waiting", &obstacle.describe())?;
            thread::sleep(POLL_INTERVAL * if obstacle == CollectError::Rotating { 1 } else { 20 });
            Some(())
        };
        let mut collector = match self
            .status()
            .and_then(|status| Collector::open(&self.client, &status, StartSegment::Newest))
        {
            Ok(collector) => collector,
            Err(obstacle) => return wait(obstacle),
        };
        let mut name = "run";
        loop {
            let merged =
                match self.status().and_then(|status| collector.merge_more(&self.client, &status, MARGIN)) {
                    Ok(progress) => progress.merged,
                    Err(obstacle @ CollectError::Unreachable(_)) => {
                        wait(obstacle)?;
                        continue;
                    }
                    Err(
                        obstacle @ (CollectError::Rotating
                        | CollectError::MissingJournal
                        | CollectError::Unusable(_)),
                    ) => {
                        return wait(obstacle);
                    }
                };
            if merged != Err(MergeError::MissingJournal) {
                send(std::mem::replace(&mut name, "more"), &collector.merger.take_text())?;
            }
            match merged {
                Ok(()) => thread::sleep(POLL_INTERVAL),
                Err(MergeError::Full | MergeError::LateRecord) => return Some(()),
                Err(MergeError::MissingJournal) => return wait(self.save_disks()),
                Err(MergeError::Differs(why)) => {
                    self.status().iter().for_each(|status| report_difference(&self.client, status, &why));
                    send("differs", &why)?;
                    return wait(self.save_disks());
                }
            }
        }
    }

    fn clear_if_possible(&self, obstacle: CollectError) -> CollectError {
        if obstacle == CollectError::MissingJournal { self.save_disks() } else { obstacle }
    }

    /// Makes the servers save their disks, so that the next replay begins after what is in its way.
    fn save_disks(&self) -> CollectError {
        if let Ok(status) = self.status() {
            let _ = Instruction::Save.send(&self.client, &status.address);
        }
        thread::sleep(POLL_INTERVAL * 10);
        CollectError::Rotating
    }
}
