//! Who may use a server: programs on its own machine, or everybody who knows the secret. Never another site's page.

use std::net::IpAddr;
use std::path::Path;

use axum::http::uri::Authority;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::Response;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use subtle::ConstantTimeEq;

use super::client::HttpError;
use crate::script::plain_text::accept_decoded;

/// The environment variable with the secret.
pub(crate) const SECRET_VARIABLE: &str = "RAFTARIUM_SECRET";
const MIN_SECRET_LENGTH: usize = 16;

/// The secret that a cluster's servers and clients share.
#[derive(Clone)]
pub struct Secret(String);

impl Secret {
    /// Reads the secret from a file, or else from the environment. Returns `None` if there is none.
    ///
    /// # Errors
    /// If the file can't be read, or the secret is unsuitable.
    pub fn load(file: Option<&Path>) -> Result<Option<Secret>, String> {
        let text = match (file, std::env::var_os(SECRET_VARIABLE)) {
            (Some(file), _) => {
                let bytes = std::fs::read(file).map_err(|error| format!("{}: {error}", file.display()))?;
                let (text, _, is_damaged) = encoding_rs::UTF_8.decode(&bytes);
                accept_decoded(&text, is_damaged).map_err(|_| {
                    let cure = "save it as plain text in UTF-8, or make a secret with `openssl rand -hex 16`";
                    format!("{}: is not UTF-8 text; {cure}", file.display())
                })?
            }
            (None, Some(text)) if !text.is_empty() => text.to_string_lossy().into(),
            (None, _) => return Ok(None),
        };
        let text = text.trim();
        if text.len() < MIN_SECRET_LENGTH || !text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(format!(
                "the secret needs at least {MIN_SECRET_LENGTH} ASCII characters and no spaces; \
                 `openssl rand -hex 16` makes one"
            ));
        }
        Ok(Some(Secret(text.into())))
    }

    pub fn matches(&self, attempt: &[u8]) -> bool {
        self.0.as_bytes().ct_eq(attempt).into()
    }

    /// Returns the value of an `Authorization` header.
    pub(super) fn header(&self) -> String {
        format!("Bearer {}", self.0)
    }

    /// Whether a header has the secret as its bearer token, or as its password, which is what browsers ask for.
    fn is_in(&self, authorization: &str) -> bool {
        let (scheme, value) = authorization.split_once(' ').unwrap_or_default();
        if scheme.eq_ignore_ascii_case("basic") {
            let pair = BASE64_STANDARD.decode(value).unwrap_or_default();
            return pair
                .splitn(2, |byte| *byte == b':')
                .nth(1)
                .is_some_and(|password| self.matches(password));
        }
        scheme.eq_ignore_ascii_case("bearer") && self.matches(value.as_bytes())
    }
}

/// Keeps other sites from framing or sniffing a response, and lets a browser ask for the secret.
pub(super) fn add_headers(response: &mut Response) {
    let asks_for_secret = response.status() == StatusCode::UNAUTHORIZED;
    let headers = response.headers_mut();
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.insert(header::X_FRAME_OPTIONS, HeaderValue::from_static("DENY"));
    if asks_for_secret {
        headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Basic realm=\"Raftarium\""));
    }
}

/// Refuses a request that isn't allowed.
pub(super) fn check(path: &str, headers: &HeaderMap, secret: Option<&Secret>) -> Result<(), HttpError> {
    let header = |name| headers.get(name).map(|value: &HeaderValue| value.to_str().unwrap_or_default());
    let host = header("host").unwrap_or_default();
    let is_own =
        |origin: &str| origin.split_once("://").is_some_and(|(_, name)| name.eq_ignore_ascii_case(host));
    let is_embedded = matches!(header("sec-fetch-site"), Some("cross-site" | "same-site"))
        && header("sec-fetch-mode") != Some("navigate");
    if is_embedded || !header("origin").is_none_or(is_own) {
        return Err(HttpError(
            StatusCode::FORBIDDEN,
            "pages from another origin may not use this server".into(),
        ));
    }
    match secret {
        None => check_host(headers),
        Some(secret)
            if path != "/readyz" && !header("authorization").is_some_and(|value| secret.is_in(value)) =>
        {
            let why = format!(
                "the secret is missing or wrong: set {SECRET_VARIABLE}, or send `Authorization: Bearer SECRET`"
            );
            Err(HttpError(StatusCode::UNAUTHORIZED, why))
        }
        Some(_) => Ok(()),
    }
}

/// Refuses a request for any other host name than this machine's own.
///
/// # Errors
/// For any other name, because another site can point its own name at this machine, and then read the answers.
pub fn check_host(headers: &HeaderMap) -> Result<(), HttpError> {
    let host = headers.get(header::HOST).and_then(|value| value.to_str().ok());
    if host.is_some_and(is_loopback) {
        return Ok(());
    }
    let why = "this port has no secret, so it answers only to the host names 127.0.0.1 and localhost";
    Err(HttpError(StatusCode::FORBIDDEN, why.into()))
}

/// Whether `HOST` or `HOST:PORT` can only mean this machine.
pub(super) fn is_loopback(address: &str) -> bool {
    address.parse::<Authority>().is_ok_and(|authority| {
        let host = authority.host().trim_matches(['[', ']']);
        host.eq_ignore_ascii_case("localhost") || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
    })
}
