//! One real server, from its start to its end: `raftarium serve`.

use std::net::{Ipv4Addr, SocketAddr, ToSocketAddrs};
use std::path::PathBuf;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use tokio::net::TcpListener;
use tokio::sync::Semaphore;
use tokio::time::{sleep, timeout};

use super::access::{SECRET_VARIABLE, Secret};
use super::client::Client;
use super::control::Control;
use super::event_loop::{EventLoop, Handle};
use super::journal_files::{JournalFolder, JournalWriter};
use super::links::{Links, MAX_INCOMING_LINKS};
use super::routes::{self, Shared};
use super::status::Status;
use super::storage::Folder;
use super::{PageFiles, audit, cache, listener, log, redis, startup, viewer};
use crate::live::journal::Admin;
use crate::live::node::Node;
use crate::raft::server::Role;
use crate::raft::{Micros, ServerId};
use crate::sim::statement::Statement;

/// How long a server that is asked to stop tries to hand over, and then how long it waits for open requests.
const MAX_HANDOVER_TIME: Duration = Duration::from_secs(3);
const MAX_DRAIN_TIME: Duration = Duration::from_millis(500);
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// How to run a server.
pub struct ServerOptions {
    pub id: ServerId,
    pub folder: PathBuf,
    pub listen: String,
    /// The address by which other servers reach it, or `None` if that is `listen`.
    pub advertise: Option<String>,
    /// A server of the cluster to join, or `None` to found one.
    pub join: Option<String>,
    /// Settings, as after `set`.
    pub settings: String,
    pub secret: Option<Secret>,
    pub redis_port: Option<u16>,
    pub cache_port: Option<u16>,
    /// The address of the `raftarium cluster` that started it. It then ends when its standard input is closed.
    pub supervisor: Option<String>,
    /// For tests: begins with a clock that is this far ahead of the cluster's.
    pub clock_ahead: Micros,
    pub page: PageFiles,
}

/// Runs a server until it is interrupted.
///
/// # Errors
/// If it can't start, or its disk fails.
pub fn run(options: &ServerOptions) -> Result<(), String> {
    block_on(serve(options))
}

/// Runs a task on this thread, and abandons all others when it ends.
pub(super) fn block_on(task: impl Future<Output = Result<(), String>>) -> Result<(), String> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().max_blocking_threads(64).build();
    let runtime = runtime.map_err(|error| error.to_string())?;
    let result = runtime.block_on(task);
    // Other threads may still wait for its timers, which would panic if it were dropped.
    std::mem::forget(runtime);
    result
}

async fn serve(options: &ServerOptions) -> Result<(), String> {
    let (id, client) = (options.id, Client::new(options.secret.clone()));
    let listen = resolve(options)?;
    let folder = Folder::lock(&options.folder)?;
    let ports = Ports::bind(listen, options)?;
    let address = options.advertise.clone().unwrap_or(ports.listen.to_string());

    let storage = startup::open(options, &folder, &address, &client)?;
    let (node, started) = startup::start_node(&storage, &folder, &client, options.clock_ahead)?;
    let (journal, disk_id) = (JournalFolder::of(node.own_contact()), node.own_contact().disk_id);
    let (writer, links) = (JournalWriter::new(journal.clone()), Links::new(options.secret.clone()));
    let (event_loop, node) = EventLoop::new(node, started, storage, writer, links);

    let (incoming_links, supervisor) =
        (Semaphore::new(MAX_INCOMING_LINKS).into(), options.supervisor.clone());
    let shared =
        Arc::new(Shared { id, disk_id, node: node.clone(), client, journal, incoming_links, supervisor });
    ports.serve(&shared, options);
    audit::spawn(shared.clone());

    let interrupt = interrupt()?;
    if options.supervisor.is_some() {
        thread::spawn(exit_with_supervisor);
    } else {
        log(format_args!(
            "{id} listens on http://{address}/ and keeps its data in {}",
            folder.path.display()
        ));
        tokio::spawn(ask_to_be_added(shared, folder.joining_marker()));
    }
    tokio::spawn(report_leaders(node.clone(), options.supervisor.is_none()));
    tokio::select! {
        failure = tokio::spawn(event_loop.run()) => failure.map_err(|error| error.to_string())?,
        () = async { interrupt.await; stop(&node).await } => Ok(()),
    }
}

/// A server's ports. They are taken before its disk is touched.
struct Ports {
    listen: SocketAddr,
    http: TcpListener,
    redis: Option<TcpListener>,
    cache: Option<TcpListener>,
}

impl Ports {
    fn bind(listen: SocketAddr, options: &ServerOptions) -> Result<Ports, String> {
        let http = listener::bind(listen, "--listen")?;
        let listen = http.local_addr().map_err(|error| error.to_string())?;
        let bind = |ip, port: Option<u16>, flag| {
            port.map(|port| listener::bind(SocketAddr::new(ip, port), flag)).transpose()
        };
        let redis = bind(listen.ip(), options.redis_port, "--redis-port")?;
        // The cache protocol has no place for a secret.
        let cache = bind(Ipv4Addr::LOCALHOST.into(), options.cache_port, "--cache-port")?;
        Ok(Ports { listen, http, redis, cache })
    }

    fn serve(self, shared: &Arc<Shared>, options: &ServerOptions) {
        let (runtime, node) = (tokio::runtime::Handle::current(), shared.node.clone());
        let status = move || Some(runtime.block_on(node.call(Status::of)));
        let routes =
            routes::routes(shared.clone()).merge(viewer::routes(shared.client.clone(), options.page, status));
        tokio::spawn(listener::serve_http(self.http, routes, options.secret.clone()));
        if let Some(port) = self.redis {
            let (shared, secret) = (shared.clone(), options.secret.clone());
            let serve = move |stream| redis::serve(stream, shared.clone(), secret.clone());
            tokio::spawn(listener::accept(port, redis::TOO_MANY, serve));
        }
        if let Some(port) = self.cache {
            let shared = shared.clone();
            tokio::spawn(listener::accept(port, cache::REFUSAL, move |stream| {
                cache::serve(stream, shared.clone())
            }));
        }
    }
}

fn resolve(options: &ServerOptions) -> Result<SocketAddr, String> {
    let found = options.listen.to_socket_addrs().ok().and_then(|all| all.min());
    let listen = found.ok_or(format!("--listen {} is no address of this machine", options.listen))?;
    if !listen.ip().is_loopback() && options.secret.is_none() {
        return Err(format!(
            "other machines can reach {listen}, so the cluster needs a secret: set {SECRET_VARIABLE} or use --secret-file"
        ));
    }
    if listen.ip().is_unspecified() && options.advertise.is_none() {
        return Err(format!(
            "with --listen {listen}, say how other servers reach this one: --advertise HOST:{}",
            listen.port()
        ));
    }
    Ok(listen)
}

/// Returns a future that waits for Ctrl-C or SIGTERM. SIGHUP is left alone, so that `nohup` works.
#[cfg(unix)]
pub(super) fn interrupt() -> Result<impl Future<Output = ()>, String> {
    use tokio::signal::unix::{SignalKind, signal};
    let listen = |kind| signal(kind).map_err(|error| error.to_string());
    let (mut interrupt, mut terminate) = (listen(SignalKind::interrupt())?, listen(SignalKind::terminate())?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}

/// Returns a future that waits for Ctrl-C.
#[cfg(windows)]
pub(super) fn interrupt() -> Result<impl Future<Output = ()>, String> {
    let mut interrupt = tokio::signal::windows::ctrl_c().map_err(|error| error.to_string())?;
    Ok(async move { interrupt.recv().await.unwrap_or_default() })
}

fn exit_with_supervisor() {
    let _ = std::io::copy(&mut std::io::stdin(), &mut std::io::sink());
    std::process::exit(0);
}

/// Makes a new server a voter, however long that takes. Does nothing for one that has been in the cluster.
async fn ask_to_be_added(shared: Arc<Shared>, marker: PathBuf) {
    let (id, mut status) = (shared.id, shared.node.call(Status::of).await);
    if !marker.exists() {
        let cluster = status.cluster.id;
        let answers = tokio::task::spawn_blocking(move || shared.client.statuses(status.addresses())).await;
        if answers
            .iter()
            .flatten()
            .any(|(other, _)| other.cluster.id == cluster && other.is_leader() && !other.is_member(id))
        {
            log(format_args!("{id} is not a member; the statement `add {id}` makes it one again."));
        }
        return;
    }
    let mut last_error = None;
    loop {
        let client = shared.client.clone();
        let added = super::control::blocking(move || {
            let mut control = Control::new(&client, status.cluster.id, status.addresses(), None);
            match control.leader()? {
                leader if leader.voters.contains(&id) && !leader.changing => Ok(String::new()),
                leader if leader.learners.contains(&id) => {
                    control.run(&Statement::Promote { server: id, at: None })
                }
                _ => control.run(&Statement::Add { server: id, learner: false, at: None }),
            }
        });
        let Err(error) = added.await else {
            let _ = std::fs::remove_file(marker);
            return log(format_args!("{id} has joined the cluster as a voter."));
        };
        if last_error.replace(error.clone()).as_ref() != Some(&error) {
            log(format_args!("{id} waits to be added: {}", error.1));
        }
        sleep(POLL_INTERVAL * 20).await;
        status = shared.node.call(Status::of).await;
    }
}

/// Logs when this server is elected, and optionally every other change of leader.
async fn report_leaders(node: Handle, reports_others: bool) {
    let mut last = None;
    loop {
        sleep(POLL_INTERVAL * 20).await;
        let Status { server, leader, term, .. } = node.call(Status::of).await;
        let now = leader.map(|leader| (leader, term));
        match leader {
            _ if std::mem::replace(&mut last, now) == now => {}
            Some(leader) if leader == server => log(format_args!("{server} is the leader of term {term}.")),
            _ if !reports_others => {}
            Some(leader) => log(format_args!("{server} follows {leader} in term {term}.")),
            None => log(format_args!("{server} has no leader.")),
        }
    }
}

/// Hands the leadership over and lets open requests finish. The server stays a member.
async fn stop(node: &Handle) {
    let wait_until = async |limit, holds: fn(&Node) -> bool| {
        let poll = async {
            while !node.call(move |node, _| holds(node)).await {
                sleep(POLL_INTERVAL).await;
            }
        };
        let _ = timeout(limit, poll).await;
    };
    if let Some(successor) = node.call(hand_over).await {
        log(format_args!("Handing the leadership over to {successor}."));
        // The successor may need this server's vote.
        let has_successor =
            |node: &Node| node.host().server.leader().is_some_and(|id| id != node.current().server);
        wait_until(MAX_HANDOVER_TIME, has_successor).await;
    }
    wait_until(MAX_DRAIN_TIME, |node| !node.has_open_requests()).await;
    // Let the last answers leave.
    sleep(POLL_INTERVAL).await;
}

/// Begins a transfer to the voter that is furthest ahead. Returns `None` if there is nothing to hand over.
fn hand_over(node: &mut Node, uptime: Micros) -> Option<ServerId> {
    let server = &node.host().server;
    let Role::Leader(leader) = &server.role else { return None };
    let voters = leader.progress.iter().filter(|(id, _)| server.configuration().is_voter(**id));
    let (&successor, _) = voters.max_by_key(|(_, progress)| (progress.match_index, progress.heard_at))?;
    node.administer(Admin::Transfer(successor), uptime).ok().map(|()| successor)
}
