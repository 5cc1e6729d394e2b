//! The WebSockets between servers, one for each direction. What can't be sent is dropped, as a network may do.

use std::collections::BTreeMap;
use std::sync::{Arc, Once};
use std::time::Duration;

use axum::extract::ws::{self, WebSocketUpgrade};
use axum::extract::{Query, State};
use axum::http::{StatusCode, header};
use axum::response::Response;
use futures_util::{SinkExt, StreamExt};
use serde::Deserialize;
use tokio::net::TcpStream;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::tungstenite::{Error, Message};
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async_with_config};

use super::access::Secret;
use super::client::HttpError;
use super::log;
use super::routes::Shared;
use crate::live::frame::{Frame, FrameBody};
use crate::live::node::Node;
use crate::raft::message::Message as RaftMessage;
use crate::raft::{Index, Micros, ServerId, Time};

/// The maximum size of a frame, and of all frames that wait for one server.
const MAX_FRAME_BYTES: usize = 32 << 20;
const MAX_WAITING_FRAMES: usize = 4096;
/// The maximum number of incoming links. A restarted server may have two for a moment.
pub(crate) const MAX_INCOMING_LINKS: usize = 100;
/// A connection that makes no progress for this long is closed. Both ends send something every second.
const MAX_SILENCE: Duration = Duration::from_secs(5);
const PING_INTERVAL: Duration = Duration::from_secs(1);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
const RECONNECT_DELAY: Duration = Duration::from_millis(20);
/// The WebSocket library clears this much memory for every read.
const READ_BUFFER_BYTES: usize = 8 << 10;

type Socket = WebSocketStream<MaybeTlsStream<TcpStream>>;

struct Waiting {
    bytes: Vec<u8>,
    /// When the setting `latency` lets it leave.
    due: Instant,
    _room: OwnedSemaphorePermit,
}

/// Where a link leads, and what it says of its sender. If that changes, a new link replaces it.
#[derive(PartialEq, Eq)]
struct Route {
    address: String,
    disk: u64,
    is_agreed: bool,
}

struct Link {
    route: Route,
    queue: mpsc::Sender<Waiting>,
    /// The bytes that still fit into the queue.
    free_bytes: Arc<Semaphore>,
    last_chunk: LastChunk,
}

/// The snapshot's index and the offset of the latest chunk on a link, and when that may be repeated.
#[derive(Default)]
struct LastChunk((Index, u64), Time);

impl LastChunk {
    /// Returns whether to send a frame. The core repeats a chunk with every round of reads, which would flood the link.
    fn admits(&mut self, frame: &Frame, heartbeat: Micros) -> bool {
        let FrameBody::Raft { message: RaftMessage::InstallSnapshot(request), .. } = &frame.body else {
            return true;
        };
        let chunk = (request.last_included_index, request.offset);
        let is_due = self.0 != chunk || frame.sent_at >= self.1;
        if is_due {
            *self = LastChunk(chunk, frame.sent_at + Micros(heartbeat.0 / 2));
        }
        is_due
    }
}

/// The outgoing links of one server.
pub struct Links {
    secret: Option<Secret>,
    links: BTreeMap<ServerId, Link>,
}

impl Links {
    pub fn new(secret: Option<Secret>) -> Links {
        Links { secret, links: BTreeMap::new() }
    }

    /// Queues a frame, or drops it if the queue is full.
    pub fn send(&mut self, node: &Node, to: ServerId, frame: &Frame) {
        let Some(contact) = node.contacts().get(&to) else { return };
        let is_agreed = node.agreed_disk(frame.from).is_some();
        let route = Route { address: contact.address.clone(), disk: contact.disk_id, is_agreed };
        if self.links.get(&to).is_none_or(|link| link.route != route) {
            let (cluster, from, disk) = (node.current().cluster.id, frame.from.0, node.own_contact().disk_id);
            let url = format!(
                "ws://{}/peer?cluster={cluster}&from={from}&disk={disk}&agreed={is_agreed}&to={}&to_disk={}",
                route.address, to.0, route.disk
            );
            let (queue, waiting) = mpsc::channel(MAX_WAITING_FRAMES);
            tokio::spawn(run_link(
                format!("{} can't connect to {to}", frame.from),
                url,
                self.secret.clone(),
                waiting,
            ));
            let free_bytes = Semaphore::new(MAX_FRAME_BYTES).into();
            self.links.insert(to, Link { route, queue, free_bytes, last_chunk: LastChunk::default() });
        }
        let Some(link) = self.links.get_mut(&to) else { return };
        if !link.last_chunk.admits(frame, node.settings().server.heartbeat) {
            return;
        }
        let (bytes, (low, high)) = (frame.encode(), node.settings().link.latency);
        if let Ok(room) =
            link.free_bytes.clone().try_acquire_many_owned(bytes.len().try_into().unwrap_or(u32::MAX))
        {
            let due = Instant::now() + Duration::from_micros(low.0.midpoint(high.0));
            let _ = link.queue.try_send(Waiting { bytes, due, _room: room });
        }
    }
}

/// Connects whenever there is something to send.
async fn run_link(
    complaint: String,
    url: String,
    secret: Option<Secret>,
    mut queue: mpsc::Receiver<Waiting>,
) {
    let mut last_refusal = None;
    while let Some(first) = queue.recv().await {
        match timeout(CONNECT_TIMEOUT, connect(&url, secret.as_ref())).await {
            Ok(Ok(socket)) => {
                send_all(socket, first, &mut queue).await;
                continue;
            }
            Ok(Err(Error::Http(response)))
                if last_refusal.replace(response.status()) != Some(response.status()) =>
            {
                log(format_args!("{complaint}: {}", super::client::describe_refusal(&response)));
            }
            Ok(Err(_)) | Err(_) => {}
        }
        while queue.try_recv().is_ok() {}
        sleep(RECONNECT_DELAY).await;
    }
}

async fn connect(url: &str, secret: Option<&Secret>) -> Result<Socket, Error> {
    let mut request = url.into_client_request()?;
    if let Some(secret) = secret {
        request.headers_mut().insert(header::AUTHORIZATION, secret.header().parse()?);
    }
    let config = WebSocketConfig::default().read_buffer_size(256);
    Ok(connect_async_with_config(request, Some(config), true).await?.0)
}

/// Sends frames until the connection fails.
async fn send_all(mut socket: Socket, mut frame: Waiting, queue: &mut mpsc::Receiver<Waiting>) -> Option<()> {
    let mut heard = Instant::now();
    while heard.elapsed() < MAX_SILENCE {
        let is_delayed = frame.due > Instant::now();
        let send = async {
            if is_delayed {
                socket.flush().await?;
                sleep_until(frame.due).await;
            }
            socket.feed(Message::binary(std::mem::take(&mut frame.bytes))).await?;
            if is_delayed || queue.is_empty() { socket.flush().await } else { Ok(()) }
        };
        timeout(MAX_SILENCE, send).await.ok()?.ok()?;
        drop(frame);
        // TCP accepts one more frame after the other end has died, and loses it. So look for the end first.
        frame = loop {
            tokio::select! {
                biased;
                ping = socket.next() => heard = ping?.map(|_| Instant::now()).ok()?,
                frame = queue.recv() => break frame?,
            }
        };
    }
    None
}

/// How the other end of a link introduces itself.
#[derive(Clone, Copy, Deserialize)]
pub struct Greeting {
    cluster: u64,
    from: u16,
    disk: u64,
    /// Whether the sender's log says that the name is its disk's.
    #[serde(default)]
    agreed: bool,
    to: u16,
    /// `None` from an older server.
    to_disk: Option<u64>,
}

impl Greeting {
    fn check(self, node: &mut Node) -> Result<(), String> {
        let (id, from) = (node.current().server, ServerId(self.from));
        if self.cluster != node.current().cluster.id {
            if self.to == id.0 && node.contacts().len() == 1 {
                warn_of_other_cluster(id, from);
            }
            Err("the server at this address belongs to another cluster".into())
        } else if self.to != id.0 {
            Err(format!("the server at this address is {id}"))
        } else if self.to_disk.is_some_and(|disk| disk != node.own_contact().disk_id) {
            Err(format!("the server at this address calls itself {id}, but has another disk"))
        } else if !node.admit(from, self.disk, self.agreed) {
            Err(format!("the cluster knows another machine as {from}"))
        } else {
            Ok(())
        }
    }
}

/// Tells a server that is alone that another cluster misses it. That is intended after `restore`, so it goes on.
fn warn_of_other_cluster(id: ServerId, from: ServerId) {
    static WARNED: Once = Once::new();
    WARNED.call_once(|| {
        log(format_args!(
            "{from} of another cluster expects its {id} at this address. If {id} has lost its folder, it is now a \
             second cluster with other data: stop it, `remove {id}` at {from}, and join with a new name."
        ));
    });
}

/// `GET /peer`: accepts a link.
pub async fn accept(
    State(shared): State<Arc<Shared>>,
    Query(greeting): Query<Greeting>,
    upgrade: WebSocketUpgrade,
) -> Result<Response, HttpError> {
    shared.node.call(move |node, _| greeting.check(node)).await.map_err(HttpError::refused)?;
    let permit = shared.incoming_links.clone().try_acquire_owned();
    let permit = permit.map_err(|_| HttpError(StatusCode::SERVICE_UNAVAILABLE, "too many links".into()))?;
    let upgrade = upgrade.max_message_size(MAX_FRAME_BYTES).max_frame_size(MAX_FRAME_BYTES);
    Ok(upgrade.read_buffer_size(READ_BUFFER_BYTES).on_upgrade(async move |socket| {
        receive_all(socket, &shared, ServerId(greeting.from), greeting.disk).await;
        drop(permit);
    }))
}

async fn receive_all(mut socket: ws::WebSocket, shared: &Shared, from: ServerId, disk: u64) -> Option<()> {
    let mut pinged = Instant::now();
    loop {
        if let ws::Message::Binary(bytes) = timeout(MAX_SILENCE, socket.recv()).await.ok()??.ok()? {
            let frame = Frame::decode(&bytes).inspect_err(|why| log(format_args!("from {from}: {why}")));
            shared.node.receive(frame.ok().filter(|frame| frame.from == from)?, disk).await;
        }
        if pinged.elapsed() > PING_INTERVAL {
            pinged = Instant::now();
            timeout(MAX_SILENCE, socket.send(ws::Message::Pong(Default::default()))).await.ok()?.ok()?;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Term;
    use crate::raft::message::InstallSnapshot;

    #[test]
    fn a_chunk_is_repeated_by_time_and_the_next_one_goes_at_once() {
        let mut last = LastChunk::default();
        let admitted = [(0, 0), (0, 24), (0, 25), (9, 26), (9, 27)].map(|(offset, at)| {
            let message = RaftMessage::InstallSnapshot(InstallSnapshot {
                term: Term(1),
                leader_id: ServerId(1),
                last_included_index: Index(5),
                last_included_term: Term(1),
                configuration: None,
                offset,
                done: false,
                data: [0; 9].as_slice().into(),
                round: at,
            });
            let body = FrameBody::Raft { nth: 0, message };
            let frame = Frame { from: ServerId(1), sent_at: Time(at), epoch: Time(0), body };
            last.admits(&frame, Micros(50))
        });
        assert_eq!(admitted, [true, false, true, true, false]);
    }
}
