//! `raftarium cluster`: runs several servers on this machine, and serves a page that outlives each of them.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::Router;
use axum::extract::{Query, RawQuery, State};
use axum::response::IntoResponse;
use axum::routing::{get, post};
use futures_util::future::join_all;
use tokio::time::timeout;

use super::access::Secret;
use super::client::{Client, HttpError};
use super::control::{self, Control, Instruction, blocking};
use super::keys::RequestOptions;
pub use super::processes::Layout;
use super::processes::{Processes, port_of};
use super::server::{block_on, interrupt};
use super::startup::random_id;
use super::status::Status;
use super::stopping::MAX_STOP_TIME;
use super::storage::{Folder, Identity, Storage};
use super::{PageFiles, listener, private, routes, terminal, viewer};
use crate::host::store_at;
use crate::live::frame::{Contact, Contacts};
use crate::live::order::ProcessAction;
use crate::live::settings::ClusterInfo;
use crate::raft::ServerId;
use crate::raft::configuration::Configuration;
use crate::raft::server::Durable;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::Statement;

const DEFAULT_SERVERS: u16 = 5;
/// How long to wait for the first leader before the cluster is announced. A slow one shows its election on the page.
const MAX_ELECTION_WAIT: Duration = Duration::from_secs(1);

/// How to run a cluster.
pub struct ClusterOptions {
    /// The number of servers, or `None` for those in the folder or the default.
    pub servers: Option<u16>,
    pub layout: Layout,
    pub page_port: u16,
    /// Settings, as after `set`.
    pub settings: String,
    pub page: PageFiles,
}

/// A cluster that has started.
pub struct Started {
    /// The address of the page.
    pub address: String,
    /// Each server with its process id.
    pub servers: Vec<(ServerId, u32)>,
}

struct Supervisor {
    cluster: u64,
    client: Client,
    processes: Processes,
    /// The latest status of any server. It says where the journals are, even when all servers are down.
    last_status: Mutex<Option<Status>>,
}

/// Runs a cluster until it is interrupted or its terminal is closed.
///
/// # Errors
/// If a port, the folder or a setting can't be used.
pub fn run(options: &ClusterOptions, announce: impl FnOnce(&Started)) -> Result<(), String> {
    block_on(async {
        let (secret, interrupt, terminal_closed) = (Secret::load(None)?, interrupt()?, terminal::closed()?);
        let client = Client::new(secret.clone());
        let _folder = Folder::lock(&options.layout.folder)?;
        let (cluster, servers) = prepare_folders(options)?;
        let http = listener::bind(local(options.page_port), "--page-port")?;
        let address = http.local_addr().map_err(|error| error.to_string())?.to_string();
        let processes = Processes::new(options.layout.clone(), address.clone(), client.clone())?;
        let servers = servers.into_iter().map(|id| processes.start(id, None).map(|pid| (id, pid)));
        // A server that can't start says why. The others may still be a majority.
        let servers: Vec<_> = servers.flatten().collect();
        servers.first().ok_or("no server could be started")?;

        let supervisor = Arc::new(Supervisor { cluster, client, processes, last_status: Mutex::default() });
        let servers = supervisor.keep_members(servers);
        tokio::spawn(listener::serve_http(http, supervisor.routes(options.page), secret));
        announce(&Started { address, servers });
        tokio::select! {
            () = interrupt => {}
            () = terminal_closed => {}
        }
        let drain = |address: String| {
            let client = supervisor.client.clone();
            blocking(move || Instruction::Drain.send(&client, &address))
        };
        let _ =
            timeout(MAX_STOP_TIME, join_all(supervisor.processes.addresses().into_iter().map(drain))).await;
        supervisor.processes.kill_all();
        Ok(())
    })
}

/// Creates a private folder for a cluster in the system's temporary folder.
///
/// # Errors
/// If that folder can't be written to.
pub fn create_temporary_folder() -> Result<PathBuf, String> {
    let create = || -> std::io::Result<PathBuf> {
        let folder = tempfile::TempDir::with_prefix("raftarium-")?;
        private::restrict(folder.path())?;
        Ok(folder.keep())
    };
    create().map_err(|error| format!("no temporary folder can be made ({error}); choose one with --dir"))
}

/// Whether any disk of a cluster that has ended has a key, or can't be read.
pub fn may_have_keys(layout: &Layout) -> bool {
    let count_keys = |id| {
        let folder = Folder::lock(&layout.folder_of(id)).ok()?;
        let disk = Storage::open(&folder).ok()?.disk;
        Some(store_at(&disk, disk.log.last_index())?.key_count())
    };
    existing_servers(layout).into_iter().any(|id| count_keys(id) != Some(0))
}

fn existing_servers(layout: &Layout) -> Vec<ServerId> {
    (1..=MAX_SERVERS).map(ServerId).filter(|id| layout.has_server(*id)).collect()
}

fn local(port: u16) -> SocketAddr {
    (Ipv4Addr::LOCALHOST, port).into()
}

/// Founds the cluster unless its folder holds one. Returns its id and its servers.
fn prepare_folders(
    ClusterOptions { servers, layout, settings, .. }: &ClusterOptions,
) -> Result<(u64, Vec<ServerId>), String> {
    let existing = existing_servers(layout);
    if !existing.is_empty() {
        if servers.is_some_and(|count| usize::from(count) != existing.len()) {
            let (folder, count) = (layout.folder.display(), existing.len());
            return Err(format!(
                "{folder} holds a cluster of {count}; leave the number out, or choose another --dir"
            ));
        }
        check_ports(layout, &existing)?;
        return Ok((update_addresses(layout, &existing, settings)?, existing));
    }
    // As in the simulator, a leader that is cut off stays leader, so that an audience sees its writes fail to commit.
    let cluster = ClusterInfo::new(random_id(), &format!("checkquorum=off {settings}"))?;
    let founders = Configuration::of_voters(servers.unwrap_or(DEFAULT_SERVERS));
    let ids: Vec<_> = founders.voters.iter().copied().collect();
    check_ports(layout, &ids)?;
    let contact = |id| Contact { disk_id: random_id(), address: layout.address_of(id), ..Contact::default() };
    let contacts: Contacts = ids.iter().map(|id| (*id, contact(*id))).collect();
    for id in &ids {
        let identity = Identity { cluster: cluster.clone(), server: *id, contacts: contacts.clone() };
        Folder::lock(&layout.folder_of(*id))?.create_disk(&identity, Durable::new(founders.clone()))?;
    }
    Ok((cluster.id, ids))
}

fn check_ports(layout: &Layout, servers: &[ServerId]) -> Result<(), String> {
    let firsts = [
        (Some(layout.port), "--port"),
        (layout.redis_port, "--redis-port"),
        (layout.cache_port, "--cache-port"),
    ];
    let firsts = firsts.into_iter().filter_map(|(first, flag)| Some((first?, flag)));
    let listeners = firsts.flat_map(|(first, flag)| {
        servers.iter().map(move |id| listener::bind(local(port_of(first, *id)), flag))
    });
    listeners.collect::<Result<Vec<_>, _>>().map(drop)
}

/// Writes today's ports to every disk: if they have all changed, the servers couldn't find each other.
fn update_addresses(layout: &Layout, servers: &[ServerId], settings: &str) -> Result<u64, String> {
    let mut cluster = 0;
    for id in servers {
        let folder = Folder::lock(&layout.folder_of(*id))?;
        let Ok(mut storage) = Storage::open(&folder) else { continue };
        storage.identity.cluster.check_unchanged(settings)?;
        let mut contacts = storage.identity.contacts.clone();
        let ours = contacts.iter_mut().filter(|(id, _)| servers.contains(id));
        ours.for_each(|(id, contact)| contact.address = layout.address_of(*id));
        storage.write(Vec::new(), Some(contacts))?;
        cluster = storage.identity.cluster.id;
    }
    Ok(cluster)
}

impl Supervisor {
    fn routes(self: &Arc<Self>, page: PageFiles) -> Router {
        let watched = self.clone();
        let routes =
            Router::new().route("/do", post(execute)).route("/status", get(status)).with_state(self.clone());
        routes.merge(viewer::routes(self.client.clone(), page, move || watched.any_status()))
    }

    /// Waits for a leader, ends the servers that it has removed, and returns the others.
    fn keep_members(&self, mut servers: Vec<(ServerId, u32)>) -> Vec<(ServerId, u32)> {
        let mut control = self.control();
        control.wait(MAX_ELECTION_WAIT, |view| view.leader().is_ok());
        for (id, _) in
            servers.extract_if(.., |(id, _)| control.leader().is_ok_and(|leader| !leader.is_member(*id)))
        {
            let _ = self.processes.apply(id, ProcessAction::Kill);
        }
        servers
    }

    fn last_status(&self) -> MutexGuard<'_, Option<Status>> {
        self.last_status.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Asks one server, preferably the one that answered last. Returns an old status if none answers.
    fn any_status(&self) -> Option<Status> {
        let mut addresses = self.processes.addresses();
        let preferred = self.last_status().as_ref().map(|status| status.address.clone());
        addresses.sort_by_key(|address| Some(address) != preferred.as_ref());
        let fresh = addresses.iter().find_map(|address| self.client.status(address).ok());
        let mut last = self.last_status();
        *last = fresh.or(last.take());
        last.clone()
    }

    /// Returns a view of this program's servers, and of those that have joined them.
    fn control(&self) -> Control<'_> {
        let contacts = self.any_status().into_iter().flat_map(|status| status.contacts);
        let guests =
            contacts.filter(|(id, _)| !self.processes.layout.has_server(*id)).map(|(_, it)| it.address);
        let addresses = guests.chain(self.processes.addresses()).collect();
        Control::new(&self.client, self.cluster, addresses, Some(&self.processes))
    }
}

/// `POST /do`
async fn execute(
    State(supervisor): State<Arc<Supervisor>>,
    RawQuery(query): RawQuery,
    Query(options): Query<RequestOptions>,
    line: String,
) -> Result<String, HttpError> {
    let statements = control::parse(&line)?;
    if !matches!(statements[..], [Statement::Ask { .. }]) {
        options.check_absent()?;
    }
    let answer = blocking(move || match (supervisor.control(), query, &statements[..]) {
        (control, Some(query), [Statement::Ask { .. }]) => {
            supervisor.client.post(&control.status(None)?.address, &format!("/do?{query}"), line.as_bytes())
        }
        (mut control, ..) => control.run_all(statements),
    });
    Ok(answer.await? + "\n")
}

/// `GET /status`: that of the leader, if there is one.
async fn status(State(supervisor): State<Arc<Supervisor>>) -> Result<impl IntoResponse, HttpError> {
    Ok(routes::json(&blocking(move || supervisor.control().status(None).cloned()).await?))
}
