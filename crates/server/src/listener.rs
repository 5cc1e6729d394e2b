//! Accepts a limited number of connections, and serves HTTP on them.

use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::to_bytes;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::{Method, StatusCode, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::Semaphore;
use tokio::time::{sleep, timeout};
use tokio_io_timeout::TimeoutWriter;

use super::access::{self, Secret};
use super::client::{HttpError, is_text, printable};
use super::conditions;

/// The maximum number of connections to one port.
const MAX_CONNECTIONS: usize = 2000;
/// The maximum size of one request of a client, in any protocol.
pub const MAX_REQUEST_BYTES: usize = 128 << 10;
/// How long a client may take to send a request or to read on, and how long an HTTP connection may be idle.
pub(crate) const MAX_CLIENT_WAIT: Duration = Duration::from_secs(60);
/// How long a connection may be idle if it was opened while the port was nearly full.
const MAX_WAIT_WHEN_CROWDED: Duration = Duration::from_secs(1);
/// How long a connection that is being closed waits for more input to drop, and for how long it does so in all.
const MAX_CLOSING_SILENCE: Duration = Duration::from_secs(1);
const MAX_CLOSING_TIME: Duration = Duration::from_secs(10);
const TOO_MANY: &[u8] = b"HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\ncontent-length: 31\r\n\
    content-type: text/plain\r\nx-content-type-options: nosniff\r\nx-frame-options: DENY\r\n\r\n\
    not done: too many connections\n";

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
pub async fn accept<F>(listener: TcpListener, refusal: &'static [u8], serve: impl Fn(TcpStream) -> F)
where
    F: Future + Send + 'static,
{
    let room = Arc::new(Semaphore::new(connection_limit()));
    let room_to_refuse = Arc::new(Semaphore::new(connection_limit().div_ceil(8)));
    loop {
        let Ok((mut stream, _)) = listener.accept().await else {
            sleep(Duration::from_millis(50)).await;
            continue;
        };
        let Ok(permit) = room.clone().try_acquire_owned() else {
            // A refusal holds a file for a while, so further connections wait in the system's queue.
            let permit = room_to_refuse.clone().acquire_owned().await;
            tokio::spawn(async move {
                let _ = stream.write_all(refusal).await;
                close(&mut stream).await;
                drop(permit);
            });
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

/// Ends a connection so that the client gets the last reply. Closing with unread input would reset it (RFC 9112, 9.6).
pub async fn close(stream: &mut TcpStream) {
    let _ = stream.shutdown().await;
    let mut dropped = vec![0; 16 << 10];
    let drain =
        async { while let Ok(Ok(1..)) = timeout(MAX_CLOSING_SILENCE, stream.read(&mut dropped)).await {} };
    let _ = timeout(MAX_CLOSING_TIME, drain).await;
}

/// Serves routes, with the checks and limits that all of them have.
///
/// Beyond 7/8 of the connection limit, new connections get a short idle timeout. So idle clients can't lock out other servers.
pub(crate) async fn serve_http(listener: TcpListener, routes: Router, secret: Option<Secret>) {
    // Each layer costs every request several allocations, so one layer has all checks.
    let routes =
        routes.layer(DefaultBodyLimit::max(MAX_REQUEST_BYTES)).layer(from_fn_with_state(secret, guard));
    let long_lived = Arc::new(Semaphore::new(connection_limit() / 8 * 7));
    accept(listener, TOO_MANY, |stream| {
        let permit = long_lived.clone().try_acquire_owned().ok();
        let mut stream = TimeoutWriter::new(stream);
        stream.set_timeout(Some(MAX_CLIENT_WAIT));
        let mut connection = http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(if permit.is_some() { MAX_CLIENT_WAIT } else { MAX_WAIT_WHEN_CROWDED })
            .max_buf_size(MAX_REQUEST_BYTES)
            .serve_connection(TokioIo::new(Box::pin(stream)), TowerToHyperService::new(routes.clone()))
            .with_upgrades();
        async move {
            let has_timed_out = (&mut connection).await.is_err_and(|error| error.is_timeout());
            if let Some(parts) = connection.into_parts().filter(|_| !has_timed_out) {
                let mut stream = parts.io.into_inner();
                close(Pin::into_inner(stream.as_mut().get_pin_mut())).await;
            }
            drop(permit);
        }
    })
    .await;
}

async fn guard(State(secret): State<Option<Secret>>, request: Request, next: Next) -> Response {
    let method = request.method().clone();
    let mut response = match access::check(request.uri().path(), request.headers(), secret.as_ref()) {
        Ok(()) => explain_refusal(&method, enforce_limits(request, next).await.into_response()).await,
        Err(error) => error.into_response(),
    };
    access::add_headers(&mut response);
    response
}

async fn enforce_limits(request: Request, next: Next) -> Result<Response, HttpError> {
    conditions::check(request.method(), request.uri().path(), request.headers())?;
    let why = "outcome unknown: the request took too long";
    let response = timeout(MAX_CLIENT_WAIT, next.run(request)).await;
    response.map_err(|_| HttpError(StatusCode::GATEWAY_TIMEOUT, why.into()))
}

/// Gives axum's own refusals a reason, and escapes what they repeat of the request.
async fn explain_refusal(method: &Method, response: Response) -> Response {
    let status = response.status();
    if status != StatusCode::METHOD_NOT_ALLOWED && !(status.is_client_error() && is_text(&response)) {
        return response;
    }
    let (mut parts, body) = response.into_parts();
    let why = match status {
        StatusCode::PAYLOAD_TOO_LARGE => {
            format!("a request may have at most {} KiB", MAX_REQUEST_BYTES >> 10)
        }
        StatusCode::METHOD_NOT_ALLOWED => {
            format!("this path doesn't take {method}; the header Allow lists what it takes")
        }
        _ => printable(&to_bytes(body, usize::MAX).await.unwrap_or_default()),
    };
    parts.headers.remove(header::CONTENT_LENGTH);
    (parts, why + "\n").into_response()
}
