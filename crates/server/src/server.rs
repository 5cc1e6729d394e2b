//! One real server, from its start to its end: `raftarium serve`.

use std::net::{Ipv4Addr, SocketAddr, ToSocketAddrs};
use std::path::PathBuf;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use tokio::net::TcpListener;
use tokio::sync::Semaphore;
use tokio::time::sleep;

use super::access::{SECRET_VARIABLE, Secret};
use super::client::Client;
use super::event_loop::{EventLoop, Handle};
use super::journal_files::{JournalFolder, JournalWriter};
use super::links::{Links, MAX_INCOMING_LINKS};
use super::routes::{self, Shared};
use super::startup::Started;
use super::status::Status;
use super::stopping::Clients;
use super::storage::Folder;
use super::{
    PageFiles, audit, cache, listener, log, outage, peers, redis, startup, stopping, terminal, viewer,
};
use crate::raft::{Micros, ServerId};

const REPORT_INTERVAL: Duration = Duration::from_millis(200);

/// How to run a server.
pub struct ServerOptions {
    pub id: ServerId,
    pub folder: PathBuf,
    pub listen: String,
    /// The address by which other servers reach it, or `None` if that is `listen`.
    pub advertise: Option<String>,
    /// A server of the cluster to join, or `None` if the folder must hold a server.
    pub join: Option<String>,
    /// Settings that the cluster must have, as after `set`.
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
    startup::check_has_cluster(options)?;
    let folder = Folder::lock(&options.folder)?;
    let ports = Ports::bind(listen, options)?;
    let address = options.advertise.clone().unwrap_or(ports.listen.to_string());

    let Started { storage, node, started, earlier_reading, reading_file, hints } =
        startup::start(options, &folder, &address, &client)?;
    let (journal, disk_id) = (JournalFolder::of(node.own_contact()), node.own_contact().disk_id);
    let (writer, links) = (JournalWriter::new(journal.clone()), Links::new(options.secret.clone()));
    let (event_loop, node) = EventLoop::new(node, started, storage, writer, links);

    let (incoming_links, supervisor) =
        (Semaphore::new(MAX_INCOMING_LINKS).into(), options.supervisor.clone());
    let clients = Clients::default();
    let shared = Arc::new(Shared {
        id,
        disk_id,
        node: node.clone(),
        client,
        journal,
        incoming_links,
        supervisor,
        clients,
        reading: earlier_reading,
    });
    ports.serve(&shared, options);
    audit::spawn(shared.clone());

    let (interrupt, terminal_closed) =
        (interrupt()?, options.supervisor.is_none().then(terminal::closed).transpose()?);
    let interrupt = async {
        let Some(terminal_closed) = terminal_closed else { return interrupt.await };
        tokio::select! {
            () = interrupt => {}
            () = terminal_closed => {}
        }
    };
    if options.supervisor.is_some() {
        thread::spawn(exit_with_supervisor);
    } else {
        log(format_args!(
            "{id} listens on http://{address}/ and keeps its data in {}",
            folder.path.display()
        ));
        if folder.joining_marker().exists() {
            tokio::spawn(peers::ask_to_be_added(shared.clone(), folder.joining_marker()));
        }
    }
    tokio::spawn(peers::watch(shared.clone(), hints, folder.joining_marker()));
    tokio::spawn(report_leaders(node.clone(), options.supervisor.is_none()));
    let timekeeper = shared.clone();
    tokio::spawn(async move {
        outage::confirm(&timekeeper).await;
        let time = timekeeper.node.call(|node, uptime| node.time(uptime)).await;
        outage::report_wrong_calendar(id, time, earlier_reading);
        // The earlier reading has stayed until now, in case this server had to start again.
        reading_file.keep_current(&timekeeper.node).await;
    });
    tokio::select! {
        failure = tokio::spawn(event_loop.run()) => failure.map_err(|error| error.to_string())?,
        () = async { interrupt.await; stopping::drain(&shared, true).await } => Ok(()),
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
            tokio::spawn(super::pipeline::watch_for_pauses());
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

/// Returns a future that waits for Ctrl-C or SIGTERM.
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

/// Logs when this server is elected, and optionally every other change of leader.
async fn report_leaders(node: Handle, reports_others: bool) {
    let mut last = None;
    loop {
        sleep(REPORT_INTERVAL).await;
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
