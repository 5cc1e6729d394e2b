//! Starts three servers of either system on 127.0.0.1, and writes to them.

use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use std::{env, fmt};

use http_body_util::{BodyExt, Full};
use hyper::Request;
use hyper::body::Bytes;
use hyper_util::client::legacy::{Client, connect::HttpConnector};
use hyper_util::rt::TokioExecutor;
use tempfile::TempDir;
use tokio::time::{sleep, timeout};

pub const CLIENT_PORT: usize = 23_001;
const PEER_PORT: usize = 23_011;
const KEYS: u64 = 1000;
const VALUE: &[u8; 100] = &[b'x'; 100];

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum System {
    Raftarium,
    /// Its election timeouts are between this and twice as much.
    Etcd {
        election_millis: u32,
    },
}

impl fmt::Display for System {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            System::Raftarium => f.write_str("Raftarium"),
            System::Etcd { election_millis } => write!(f, "etcd, election timeout {election_millis} ms"),
        }
    }
}

pub struct Process(pub Child);

impl Process {
    pub fn spawn(command: &mut Command) -> Process {
        let child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
        Process(child.unwrap_or_else(|error| panic!("{:?}: {error}", command.get_program())))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

pub struct Cluster {
    system: System,
    processes: [Option<Process>; 3],
    folder: TempDir,
}

fn url(port: usize) -> String {
    format!("http://127.0.0.1:{port}")
}

impl Cluster {
    pub async fn start(system: System) -> Cluster {
        // The temporary folder may be in memory, where a sync costs nothing.
        let folder = TempDir::new_in("target").expect("this runs in the project's folder");
        if system == System::Raftarium {
            init_raftarium(&folder.path().join("0"));
        }
        let mut cluster = Cluster { system, processes: [None, None, None], folder };
        cluster.spawn(0);
        cluster.spawn(1);
        cluster.restart(2).await;
        cluster
    }

    fn spawn(&mut self, n: usize) {
        let mut command = match self.system {
            System::Raftarium => raftarium(n),
            System::Etcd { election_millis } => etcd(n, election_millis),
        };
        self.processes[n] = Some(Process::spawn(command.arg(self.folder.path().join(n.to_string()))));
    }

    pub fn kill(&mut self, n: usize) {
        self.processes[n] = None;
    }

    /// Starts a server, and waits until all three take writes and have calmed down.
    pub async fn restart(&mut self, n: usize) {
        self.spawn(n);
        let wait = async {
            for writer in (0..3).map(|n| self.writer(n)) {
                while !writer.put(0).await {
                    sleep(Duration::from_millis(50)).await;
                }
            }
        };
        timeout(Duration::from_secs(30), wait).await.expect("the servers start");
        sleep(Duration::from_millis(700)).await;
    }

    pub async fn leader(&self) -> usize {
        for n in (0..3).cycle().take(300) {
            let metrics =
                client(false).get((url(CLIENT_PORT + n) + "/metrics").parse().unwrap()).await.unwrap();
            if String::from_utf8_lossy(&metrics.collect().await.unwrap().to_bytes())
                .contains("_is_leader 1\n")
            {
                return n;
            }
            sleep(Duration::from_millis(20)).await;
        }
        panic!("there is no leader");
    }

    pub fn writer(&self, n: usize) -> Writer {
        let is_grpc = self.system != System::Raftarium;
        Writer { client: client(is_grpc), url: url(CLIENT_PORT + n), is_grpc }
    }
}

fn program() -> Command {
    Command::new(env::args_os().nth(1).expect("the path of raftarium is the first argument"))
}

/// Founds a cluster in the folder of its first server.
pub fn init_raftarium(folder: &Path) {
    let output = program().args(["init", "--dir"]).arg(folder).output().expect("raftarium starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// Returns a command whose last argument, the folder, is still missing.
pub fn raftarium(n: usize) -> Command {
    let mut command = program();
    command.args(["serve", &format!("S{}", n + 1), "--listen", &url(CLIENT_PORT + n)]);
    command.args((n > 0).then(|| format!("--join={CLIENT_PORT}"))).arg("--dir");
    command
}

/// Like [`raftarium`].
fn etcd(n: usize, election_millis: u32) -> Command {
    let (client, peer) = (url(CLIENT_PORT + n), url(PEER_PORT + n));
    let all = [0, 1, 2].map(|n| format!("s{n}={}", url(PEER_PORT + n))).join(",");
    let mut command = Command::new(env::var_os("ETCD").unwrap_or("etcd".into()));
    command.args(["--name", &format!("s{n}"), "--initial-cluster", &all]);
    command.args(["--listen-client-urls", &client, "--advertise-client-urls", &client]);
    command.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer]);
    command.arg(format!("--election-timeout={election_millis}"));
    command.arg(format!("--heartbeat-interval={}", election_millis / 10)).arg("--data-dir");
    command
}

fn client(is_http2: bool) -> Client<HttpConnector, Full<Bytes>> {
    let mut connector = HttpConnector::new();
    connector.set_nodelay(true);
    Client::builder(TokioExecutor::new()).http2_only(is_http2).build(connector)
}

/// Writes to one server in its system's own protocol.
#[derive(Clone)]
pub struct Writer {
    client: Client<HttpConnector, Full<Bytes>>,
    url: String,
    is_grpc: bool,
}

impl Writer {
    /// Returns whether the write was confirmed.
    pub async fn put(&self, number: u64) -> bool {
        let key = format!("key{:05}", number % KEYS);
        let request = if self.is_grpc {
            // A PutRequest has the key as field 1 and the value as field 2. gRPC puts a flag and the length before it.
            let message =
                [&[0x0a, key.len() as u8], key.as_bytes(), &[0x12, VALUE.len() as u8], VALUE].concat();
            let body = [&[0][..], &(message.len() as u32).to_be_bytes(), &message].concat();
            let request = Request::post(format!("{}/etcdserverpb.KV/Put", self.url));
            request.header("content-type", "application/grpc").header("te", "trailers").body(body.into())
        } else {
            Request::put(format!("{}/kv/{key}", self.url)).body(VALUE[..].into())
        };
        let Ok(response) = self.client.request(request.unwrap()).await else { return false };
        let is_success = response.status().is_success();
        let Ok(body) = response.collect().await else { return false };
        let grpc_status = body.trailers().and_then(|trailers| trailers.get("grpc-status"));
        is_success && (!self.is_grpc || grpc_status.is_some_and(|status| status == "0"))
    }
}
