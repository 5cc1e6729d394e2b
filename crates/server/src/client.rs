//! A blocking HTTP client for a cluster's own routes, and their errors.

use std::io::ErrorKind;
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use axum::http::StatusCode;
use axum::http::uri::Authority;
use axum::response::{IntoResponse, Response};
use serde::de::DeserializeOwned;
use ureq::{Agent, Body, RequestBuilder};

use super::access::Secret;
use super::status::Status;
use crate::script::error::escaped;

/// How long to wait for what a server can answer by itself.
pub(crate) const SHORT_TIMEOUT: Duration = Duration::from_secs(1);
/// How long to wait for what needs the cluster.
pub const LONG_TIMEOUT: Duration = Duration::from_secs(45);
/// How long to wait for the other servers once one has answered.
const STRAGGLER_TIMEOUT: Duration = Duration::from_millis(200);
const MAX_RESPONSE_BYTES: u64 = 1 << 30;
/// The maximum length of what is repeated of another program's answer.
const MAX_QUOTE_BYTES: usize = 200;

/// A failed request: its status, and a sentence for people.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HttpError(pub StatusCode, pub String);

impl HttpError {
    /// 400: the request is malformed.
    pub fn invalid(why: impl Into<String>) -> HttpError {
        HttpError(StatusCode::BAD_REQUEST, why.into())
    }

    /// 409: it can't be done in the present state.
    pub fn refused(why: impl Into<String>) -> HttpError {
        HttpError(StatusCode::CONFLICT, why.into())
    }

    /// 503: it was not done, and may work later.
    pub fn unavailable(why: impl Into<String>) -> HttpError {
        HttpError(StatusCode::SERVICE_UNAVAILABLE, why.into())
    }

    /// Whether the request never reached a server.
    pub fn is_unreachable(&self) -> bool {
        self.0 == StatusCode::BAD_GATEWAY
    }
}

impl IntoResponse for HttpError {
    fn into_response(self) -> Response {
        (self.0, self.1 + "\n").into_response()
    }
}

impl From<HttpError> for String {
    fn from(error: HttpError) -> String {
        error.1
    }
}

/// Parses `HOST:PORT`. It may be written as a URL, and a port alone means this machine.
///
/// # Errors
/// If it is none of these.
pub fn parse_address(text: &str) -> Result<String, String> {
    let address = text.trim().trim_start_matches("http://").trim_end_matches('/');
    if let Ok(port) = address.trim_start_matches(':').parse::<u16>() {
        return Ok(format!("127.0.0.1:{port}"));
    }
    let is_valid = !address.contains('@') && address.parse::<Authority>().is_ok_and(|it| it.port().is_some());
    is_valid.then(|| address.into()).ok_or_else(|| "expected HOST:PORT, such as 127.0.0.1:7001".into())
}

/// Sends requests with the cluster's secret.
#[derive(Clone)]
pub struct Client {
    agent: Agent,
    secret: Option<Secret>,
}

impl Client {
    pub fn new(secret: Option<Secret>) -> Client {
        // Neither a proxy nor a redirect may get the secret.
        let config = Agent::config_builder().proxy(None).max_redirects(0).http_status_as_error(false);
        Client { agent: config.timeout_connect(Some(SHORT_TIMEOUT * 3)).build().into(), secret }
    }

    /// Returns the body of a successful `GET`.
    ///
    /// # Errors
    /// The server's error, 502 if there is no server, 504 if it didn't answer, or 409 if it is another program.
    pub fn get(&self, address: &str, path: &str, timeout: Duration) -> Result<Vec<u8>, HttpError> {
        read(address, self.prepare(self.agent.get(format!("http://{address}{path}")), timeout).call())
    }

    /// Returns the text of a successful `POST`, without its last line break.
    ///
    /// # Errors
    /// As for [`get`](Client::get).
    pub fn post(&self, address: &str, path: &str, body: &[u8]) -> Result<String, HttpError> {
        let request = self.prepare(self.agent.post(format!("http://{address}{path}")), LONG_TIMEOUT);
        read(address, request.send(body)).map(|body| printable(&body))
    }

    pub(super) fn get_json<T: DeserializeOwned>(&self, address: &str, path: &str) -> Result<T, HttpError> {
        let unknown = |_| HttpError::refused(format!("{address} doesn't answer like a Raftarium server"));
        serde_json::from_slice(&self.get(address, path, SHORT_TIMEOUT)?).map_err(unknown)
    }

    /// Asks one server for its status.
    ///
    /// # Errors
    /// As for [`get`](Client::get).
    pub fn status(&self, address: &str) -> Result<Status, HttpError> {
        self.get_json(address, "/status")
    }

    /// Asks several servers at once. Returns the answers that came in time, each with the moment when it came.
    pub fn statuses(&self, addresses: impl IntoIterator<Item = String>) -> Vec<(Status, Instant)> {
        let (sender, answers) = mpsc::channel();
        for address in addresses {
            let (client, sender) = (self.clone(), sender.clone());
            thread::spawn(move || {
                client.status(&address).map(|status| sender.send((status, Instant::now())).is_ok())
            });
        }
        drop(sender);
        let first = answers.recv().ok();
        first.into_iter().chain(std::iter::from_fn(|| answers.recv_timeout(STRAGGLER_TIMEOUT).ok())).collect()
    }

    fn prepare<B>(&self, request: RequestBuilder<B>, timeout: Duration) -> RequestBuilder<B> {
        let request = request.config().timeout_global(Some(timeout)).build();
        self.secret.iter().fold(request, |request, secret| request.header("authorization", secret.header()))
    }
}

fn read(
    address: &str,
    response: Result<axum::http::Response<Body>, ureq::Error>,
) -> Result<Vec<u8>, HttpError> {
    let failed = |error: ureq::Error| {
        let was_not_sent = match &error {
            ureq::Error::Io(error) => error.kind() == ErrorKind::ConnectionRefused,
            ureq::Error::Protocol(_) | ureq::Error::LargeResponseHeader(..) => {
                return HttpError::refused(format!(
                    "{address} doesn't speak HTTP, so it isn't a Raftarium server's main port"
                ));
            }
            error => {
                matches!(error, ureq::Error::HostNotFound | ureq::Error::Timeout(ureq::Timeout::Connect))
            }
        };
        match was_not_sent {
            true => HttpError(StatusCode::BAD_GATEWAY, format!("no server is listening at {address}")),
            false => HttpError(StatusCode::GATEWAY_TIMEOUT, format!("{address} didn't answer ({error})")),
        }
    };
    let mut response = response.map_err(failed)?;
    if !is_ours(&response) {
        let status = response.status();
        let body = response.body_mut().with_config().limit(MAX_QUOTE_BYTES as u64).read_to_vec();
        let why = format!("{address} {}", describe_stranger(&response, &body.unwrap_or_default()));
        // This may be a proxy, whose server is starting or has done the request.
        return Err(if status.is_server_error() {
            HttpError(StatusCode::GATEWAY_TIMEOUT, why)
        } else {
            HttpError::refused(why)
        });
    }
    let body = response.body_mut().with_config().limit(MAX_RESPONSE_BYTES).read_to_vec().map_err(failed)?;
    if response.status().is_success() {
        Ok(body)
    } else {
        Err(HttpError(response.status(), printable(&body)))
    }
}

/// Whether a Raftarium server gave this answer. All of its answers have both headers, which error pages seldom do.
fn is_ours<B>(response: &Response<B>) -> bool {
    let has = |name, value: &str| response.headers().get(name).is_some_and(|found| found == value);
    has("x-frame-options", "DENY")
        && has("x-content-type-options", "nosniff")
        && (response.status().is_success() || is_text(response))
}

pub(super) fn is_text<B>(response: &Response<B>) -> bool {
    response.headers().get("content-type").is_some_and(|kind| kind.as_bytes().starts_with(b"text/plain"))
}

/// Describes another program's answer. Only a short text is quoted.
fn describe_stranger<B>(response: &Response<B>, body: &[u8]) -> String {
    let body = if is_text(response) && body.len() <= MAX_QUOTE_BYTES { body } else { &[] };
    let quote = escaped(String::from_utf8_lossy(body).trim());
    let colon = if quote.is_empty() { "" } else { ": " };
    format!("answered {} and isn't a Raftarium server{colon}{quote}", response.status().as_u16())
}

/// Describes the answer of a server that refuses a link.
pub(super) fn describe_refusal(response: &Response<Option<Vec<u8>>>) -> String {
    let body = response.body().as_deref().unwrap_or_default();
    match is_ours(response) {
        true => format!("{}: {}", response.status(), printable(body)),
        false => format!("the program at its address {}", describe_stranger(response, body)),
    }
}

/// Returns a body as lines that are safe to print, without the last line break.
pub(super) fn printable(body: &[u8]) -> String {
    String::from_utf8_lossy(body).trim_end().split('\n').map(escaped).collect::<Vec<_>>().join("\n")
}
