//! The HTTP routes of one server.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{Path, Query, State};
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::{get, post};
use axum::{Json, Router};
use serde::Deserialize;
use tokio::sync::Semaphore;

use super::calendar::Reading;
use super::client::{Client, HttpError};
use super::control::{self, Control, Instruction, blocking};
use super::event_loop::Handle;
use super::journal_files::{JournalFolder, Listing};
use super::keys::{self, RequestOptions};
use super::status::Status;
use super::stopping::{Busy, Clients};
use super::{backup, links, log, outage, peers, stopping, store_errors};
use crate::live::codec;
use crate::live::gateway::Failure;
use crate::live::merge::Liveness;
use crate::raft::{ServerId, Time};
use crate::sim::statement::Statement;
use crate::store::Command;

/// What a server's connections share.
pub struct Shared {
    pub id: ServerId,
    pub disk_id: u64,
    pub node: Handle,
    pub client: Client,
    pub journal: JournalFolder,
    pub incoming_links: Arc<Semaphore>,
    /// The address of the `raftarium cluster` that started this server, if one did.
    pub supervisor: Option<String>,
    pub clients: Clients,
    /// The reading that the folder had before this start.
    pub(super) reading: Option<Reading>,
}

type Server = State<Arc<Shared>>;

pub fn routes(shared: Arc<Shared>) -> Router {
    Router::new()
        .route("/kv/{*key}", get(keys::get).put(keys::put).delete(keys::delete))
        .route("/do", post(execute))
        .route("/status", get(status))
        .route("/readyz", get(ready))
        .route("/metrics", get(metrics))
        .route("/backup", get(backup))
        // The rest is for other servers.
        .route("/peer", get(links::accept))
        .route("/instruction", post(handle_instruction))
        .route("/journal", get(list_journal))
        .route("/journal/{epoch}/{offset}", get(read_journal))
        .with_state(shared)
}

/// `POST /do`: runs one line of the script language.
async fn execute(
    State(shared): Server,
    Query(options): Query<RequestOptions>,
    line: String,
) -> Result<String, HttpError> {
    let sent = store_errors::redis_name(&line);
    let statements = control::parse(&line)?;
    if let [Statement::Ask { operation, .. }] = &statements[..] {
        let sent = sent.as_deref().unwrap_or(operation.command.name());
        return Ok(format!("{}\n", keys::request(&shared, operation.clone(), sent, &options).await?));
    }
    options.check_absent()?;
    // A supervisor may be about to end this very server.
    let _busy = shared.supervisor.is_none().then(|| shared.clients.busy());
    let status = shared.node.call(Status::of).await;
    let answer = blocking(move || match &shared.supervisor {
        Some(address) => shared.client.post(address, "/do", line.as_bytes()),
        None => Control::new(&shared.client, status.cluster.id, status.addresses(), None).run_all(statements),
    });
    Ok(answer.await? + "\n")
}

async fn status(State(shared): Server) -> impl IntoResponse {
    let status = shared.node.call(Status::of).await;
    let claimed_time = status.claimed_time.map(|known| outage::claim(known, shared.reading));
    json(&Status { supervisor: shared.supervisor.clone(), claimed_time, ..status })
}

/// Returns JSON that is easy to read in a terminal.
pub fn json(status: &Status) -> impl IntoResponse + use<> {
    (
        [(header::CONTENT_TYPE, "application/json")],
        serde_json::to_string_pretty(status).unwrap_or_default() + "\n",
    )
}

async fn metrics(State(shared): Server) -> impl IntoResponse {
    let content_type = [(header::CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")];
    (content_type, shared.node.call(Status::of).await.metrics())
}

async fn ready(State(shared): Server) -> Result<&'static str, HttpError> {
    catch_up(&shared).await.map(|()| "ready\n")
}

async fn backup(State(shared): Server) -> Result<Bytes, HttpError> {
    let busy = shared.clients.busy();
    catch_up(&shared).await?;
    let began = shared.node.call(|node, uptime| Reading::take(node.time(uptime))).await;
    // This read goes through the log, and so brings every time to live up to date.
    let advanced = shared.node.run(Command::Ttl { key: b"ready".into() }).await;
    advanced.map_err(|why| HttpError::unavailable(why.to_string()))?;
    catch_up(&shared).await?;
    let (cluster, store) =
        shared.node.call(|node, _| (node.current().cluster.clone(), node.host().store.clone())).await;
    let bytes = blocking(move || Ok(backup::encode(&cluster, &store, began))).await?;
    Ok(Bytes::from_owner(Download { bytes, _busy: busy }))
}

/// A body that keeps a stopping server running until it is sent.
struct Download {
    bytes: Vec<u8>,
    _busy: Busy,
}

impl AsRef<[u8]> for Download {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

async fn catch_up(shared: &Shared) -> Result<(), HttpError> {
    shared.node.catch_up().await.map_err(|failure| {
        let why = match failure {
            Failure::Stopping => "it is stopping",
            Failure::Removed(_) => "it was removed and is not a member",
            _ => "it has no leader, or hasn't caught up",
        };
        HttpError::unavailable(format!("{} is not ready: {why}", shared.id))
    })
}

async fn handle_instruction(State(shared): Server, body: Bytes) -> Result<(), HttpError> {
    let instruction: Instruction =
        codec::decode(&mut &body[..]).map_err(|why| HttpError::invalid(why.to_string()))?;
    if let Instruction::Admin(admin) = &instruction {
        peers::record_disks(&shared, admin.new_members()).await;
    } else if matches!(instruction, Instruction::Drain) {
        stopping::drain(&shared, false).await;
    }
    let done = shared.node.call(|node, uptime| {
        match instruction {
            Instruction::Admin(admin) => return node.administer(admin, uptime),
            Instruction::Fault(fault) => node.cause_fault(fault, uptime),
            Instruction::Drain => {}
            Instruction::Save => node.save(uptime),
            Instruction::ReportDifference(why) => {
                log(format_args!("The replay differs from the real run: {why}. /run?oldest has it."));
                node.replay_difference = Some(why);
            }
        }
        Ok(())
    });
    done.await.map_err(|refused| HttpError::refused(refused.to_string()))
}

/// Says whose journal is wanted, because another server may have taken over the address.
#[derive(Deserialize)]
struct JournalOwner {
    disk: Option<u64>,
}

impl JournalOwner {
    fn check(&self, shared: &Shared) -> Result<(), HttpError> {
        let is_ours = self.disk.is_none_or(|disk| disk == shared.disk_id);
        is_ours.then_some(()).ok_or_else(|| HttpError::refused("another server has this address now"))
    }
}

async fn list_journal(
    State(shared): Server,
    Query(owner): Query<JournalOwner>,
) -> Result<Json<Listing>, HttpError> {
    owner
        .check(&shared)
        .map(|()| Json(Listing { epochs: shared.journal.epochs(), liveness: Liveness::Running }))
}

/// How many bytes of a journal are enough for one answer. A server of an earlier release ignores that, or doesn't say.
#[derive(Deserialize)]
struct JournalPart {
    enough: Option<usize>,
}

async fn read_journal(
    State(shared): Server,
    Path((epoch, offset)): Path<(u64, u64)>,
    Query(owner): Query<JournalOwner>,
    Query(JournalPart { enough }): Query<JournalPart>,
) -> Result<Vec<u8>, HttpError> {
    owner.check(&shared)?;
    let gone = |error: std::io::Error| HttpError(StatusCode::NOT_FOUND, error.to_string());
    blocking(move || shared.journal.read(Time(epoch), offset, enough.unwrap_or(usize::MAX)).map_err(gone))
        .await
}
