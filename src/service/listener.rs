//! Accepts a limited number of connections, and serves HTTP on them.

use std::io::Write;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request};
use axum::http::StatusCode;
use axum::middleware::{Next, from_fn, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::Semaphore;
use tokio::time::{sleep, timeout};
use tokio_io_timeout::TimeoutWriter;

use super::access::{self, Secret};
use super::client::HttpError;

/// The maximum number of connections to one port.
const MAX_CONNECTIONS: usize = 2000;
/// The maximum size of one request of a client, in any protocol.
pub const MAX_REQUEST_BYTES: usize = 128 << 10;
/// How long a client may take to send a request or to read on, and how long an HTTP connection may be idle.
const MAX_CLIENT_WAIT: Duration = Duration::from_secs(60);
/// How long a connection may be idle if it was opened while the port was nearly full.
const MAX_WAIT_WHEN_CROWDED: Duration = Duration::from_secs(1);
const TOO_MANY: &[u8] =
    b"HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\n\r\ntoo many connections\n";

/// Listens on an address. `flag` is the option by which it can be changed.
pub fn bind(address: SocketAddr, flag: &str) -> Result<TcpListener, String> {
    let listen = || {
        let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
        // On Windows this would let two programs share the port.
        socket.set_reuseaddr(cfg!(unix))?;
        socket.bind(address)?;
        socket.listen(MAX_CONNECTIONS as u32)
    };
    listen().map_err(|error| match error.kind() {
        std::io::ErrorKind::AddrInUse => {
            format!("{address} is taken by another program; stop it or choose another port with {flag}")
        }
        _ => format!("can't listen on {address} ({flag}): {error}"),
    })
}

/// Serves each connection in a task of its own. One too many gets `refusal` and is closed.
pub async fn accept<F>(listener: TcpListener, refusal: &[u8], serve: impl Fn(TcpStream) -> F)
where
    F: Future + Send + 'static,
{
    let room = Arc::new(Semaphore::new(connection_limit()));
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            sleep(Duration::from_millis(50)).await;
            continue;
        };
        let Ok(permit) = room.clone().try_acquire_owned() else {
            let _ = stream.into_std().and_then(|mut stream| stream.write(refusal));
            continue;
        };
        let _ = stream.set_nodelay(true);
        let connection = serve(stream);
        tokio::spawn(async move {
            connection.await;
            drop(permit);
        });
    }
}

/// Raises the limit on open files, and gives each of the three ports a quarter: the disk and the links need the rest.
fn connection_limit() -> usize {
    #[cfg(unix)]
    {
        use nix::sys::resource::{Resource::RLIMIT_NOFILE, getrlimit, setrlimit};
        if let Ok((soft, hard)) = getrlimit(RLIMIT_NOFILE) {
            let wanted = soft.max(hard.min((4 * MAX_CONNECTIONS) as _));
            let files = setrlimit(RLIMIT_NOFILE, wanted, hard).map_or(soft, |()| wanted);
            return MAX_CONNECTIONS.min(files as usize / 4);
        }
    }
    MAX_CONNECTIONS
}

/// Fails if a client is too slow to send or to read.
pub async fn in_time<T>(transfer: impl Future<Output = std::io::Result<T>>) -> std::io::Result<T> {
    timeout(MAX_CLIENT_WAIT, transfer).await?
}

/// Serves routes, with the checks and limits that all of them have.
///
/// Beyond 7/8 of the connection limit, new connections get a short idle timeout. So idle clients can't lock out other servers.
pub async fn serve_http(listener: TcpListener, routes: Router, secret: Option<Secret>) {
    let routes = routes
        .layer(DefaultBodyLimit::max(MAX_REQUEST_BYTES))
        .layer(from_fn(enforce_limits))
        .layer(from_fn_with_state(secret, access::guard));
    let long_lived = Arc::new(Semaphore::new(connection_limit() / 8 * 7));
    accept(listener, TOO_MANY, |stream| {
        let permit = long_lived.clone().try_acquire_owned().ok();
        let mut stream = TimeoutWriter::new(stream);
        stream.set_timeout(Some(MAX_CLIENT_WAIT));
        let connection = http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(if permit.is_some() { MAX_CLIENT_WAIT } else { MAX_WAIT_WHEN_CROWDED })
            .max_buf_size(MAX_REQUEST_BYTES)
            .serve_connection(TokioIo::new(Box::pin(stream)), TowerToHyperService::new(routes.clone()))
            .with_upgrades();
        async move { drop((connection.await, permit)) }
    })
    .await;
}

async fn enforce_limits(request: Request, next: Next) -> Response {
    match timeout(MAX_CLIENT_WAIT, next.run(request)).await {
        Ok(response) if response.status() == StatusCode::PAYLOAD_TOO_LARGE => {
            let why = format!("a request may have at most {} KiB", MAX_REQUEST_BYTES >> 10);
            HttpError(response.status(), why).into_response()
        }
        Ok(response) => response,
        Err(_) => HttpError(StatusCode::GATEWAY_TIMEOUT, "the request took too long".into()).into_response(),
    }
}
