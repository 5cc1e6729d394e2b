//! Store commands over HTTP: `/kv/KEY`, and those that come through `/do`.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{Query, State};
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use axum::response::IntoResponse;
use percent_encoding::percent_decode_str;
use serde::Deserialize;

use super::client::HttpError;
use super::routes::Shared;
use super::{conditions, store_errors};
use crate::live::gateway::{Failure, RequestName};
use crate::raft::ServerId;
use crate::sim::statement::{Operation, ReadMode, Refused};
use crate::store::{Error, Response, text};

/// The query of a request. Unknown options are refused, because a misspelt one would silently drop a guarantee.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RequestOptions {
    client: Option<u64>,
    number: Option<u64>,
    /// For `PUT`: the time to live, such as `10s`.
    ttl: Option<String>,
}

impl RequestOptions {
    /// Refuses any option, for a statement that isn't a store command.
    pub(crate) fn check_absent(&self) -> Result<(), HttpError> {
        let is_absent = self.client.is_none() && self.number.is_none() && self.ttl.is_none();
        is_absent.then_some(()).ok_or_else(|| HttpError::invalid("options are only for store commands"))
    }

    fn name(&self) -> Result<Option<RequestName>, String> {
        match (self.client, self.number) {
            (Some(client), Some(number)) => RequestName::new(client, number).map(Some),
            (None, None) => Ok(None),
            _ => Err("`client` and `number` belong together, as in `?client=7&number=1`".into()),
        }
    }
}

type Server = State<Arc<Shared>>;

pub async fn get(
    State(shared): Server,
    uri: Uri,
    Query(options): Query<RequestOptions>,
) -> Result<impl IntoResponse, HttpError> {
    let Response::Value(value) = run(&shared, &Method::GET, &[b"GET".into(), key(&uri)], &options).await?
    else {
        return Err(HttpError(StatusCode::NOT_FOUND, format!("there is no key {}", text::name(&key(&uri)))));
    };
    Ok(([(header::CONTENT_TYPE, "text/plain; charset=utf-8"), (header::CACHE_CONTROL, "no-store")], value))
}

pub async fn put(
    State(shared): Server,
    uri: Uri,
    headers: HeaderMap,
    Query(mut options): Query<RequestOptions>,
    value: Bytes,
) -> Result<String, HttpError> {
    let mut words = vec![b"SET".into(), key(&uri), value.into()];
    words.extend(options.ttl.take().into_iter().flat_map(|ttl| [b"TTL".into(), ttl.into_bytes()]));
    let must_exist = conditions::must_exist(&headers);
    words.extend(must_exist.map(|exists| if exists { b"XX" } else { b"NX" }.into()));
    match (run(&shared, &Method::PUT, &words, &options).await?, must_exist) {
        (Response::Nil, Some(must_exist)) => Err(condition_failed(&uri, must_exist)),
        (response, _) => Ok(format!("{response}\n")),
    }
}

pub async fn delete(
    State(shared): Server,
    uri: Uri,
    headers: HeaderMap,
    Query(options): Query<RequestOptions>,
) -> Result<String, HttpError> {
    match run(&shared, &Method::DELETE, &[b"DEL".into(), key(&uri)], &options).await? {
        Response::Count(0) if conditions::must_exist(&headers).is_some() => Err(condition_failed(&uri, true)),
        response => Ok(format!("{response}\n")),
    }
}

fn condition_failed(uri: &Uri, must_exist: bool) -> HttpError {
    let state = if must_exist { "doesn't exist" } else { "exists" };
    HttpError(StatusCode::PRECONDITION_FAILED, format!("not done: the key {} {state}", text::name(&key(uri))))
}

fn key(uri: &Uri) -> Vec<u8> {
    percent_decode_str(uri.path().strip_prefix("/kv/").unwrap_or_default()).collect()
}

async fn run(
    shared: &Shared,
    method: &Method,
    words: &[Vec<u8>],
    options: &RequestOptions,
) -> Result<Response, HttpError> {
    let command = store_errors::parse(words).map_err(HttpError::invalid)?;
    let operation = Operation { command, at: None, how: ReadMode::AsSet, revision: None };
    request(shared, operation, method.as_str(), options).await
}

/// Runs an operation on the cluster. An error of the store becomes an error of HTTP, and names the command `sent`.
pub async fn request(
    shared: &Shared,
    operation: Operation,
    sent: &str,
    options: &RequestOptions,
) -> Result<Response, HttpError> {
    let name = operation.command.name();
    match submit(shared, operation, options).await? {
        Response::Error(mut error) => {
            error.rename_command(name, sent);
            Err(to_http_error(error))
        }
        response => Ok(response),
    }
}

fn to_http_error(error: Error) -> HttpError {
    if error.is_committed() {
        HttpError(StatusCode::GATEWAY_TIMEOUT, error.sentence)
    } else {
        HttpError::refused(Response::Error(error).to_string())
    }
}

async fn submit(
    shared: &Shared,
    mut operation: Operation,
    options: &RequestOptions,
) -> Result<Response, HttpError> {
    let name = options.name().map_err(HttpError::invalid)?;
    if options.ttl.is_some() {
        return Err(HttpError::invalid("`ttl` is only for `PUT /kv/KEY`"));
    }
    if let Some(id) = operation.at {
        if name.is_some() {
            return Err(HttpError::invalid(
                "a request with `client` and `number` can't name a server with `@`",
            ));
        }
        let resolved = shared.node.call(move |node, _| match id {
            ServerId::LEADER => node.host().server.leader().ok_or(Refused::NoLeaderToName.to_string()),
            id => node.contacts().get(&id).map(|_| id).ok_or(Refused::NoSuchServer(id).to_string()),
        });
        operation.at = Some(resolved.await.map_err(HttpError::refused)?);
    }
    let _busy = shared.clients.busy();
    match shared.node.request(operation, name).await {
        Ok(response) => Ok(response),
        Err(failure @ (Failure::TooLarge | Failure::Invalid)) => Err(HttpError::invalid(failure.to_string())),
        Err(failure @ Failure::NotUpgraded) => Err(HttpError::refused(failure.to_string())),
        Err(failure @ Failure::Unknown) => {
            let why = match shared.node.call(|node, _| node.refusal()).await {
                Some(Failure::Stopping) => format!("{failure}. This server is stopping; ask another one"),
                Some(_) => {
                    format!("{failure}. {} was removed and is not a member; ask another server", shared.id)
                }
                None => failure.to_string(),
            };
            Err(HttpError(StatusCode::GATEWAY_TIMEOUT, why))
        }
        Err(
            failure @ (Failure::NoLeader
            | Failure::NotLeader(_)
            | Failure::Busy
            | Failure::Stopping
            | Failure::Removed(_)),
        ) => Err(HttpError::unavailable(failure.to_string())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_committed_transaction_is_not_reported_as_refused() {
        let committed = Error::unforwarded(false, 32 << 20, ServerId(1));
        let status =
            |sentence: &str| to_http_error(Error { sentence: sentence.into(), ..committed.clone() }).0;
        let of_earlier_release = "the transaction was done, but its answer of 32 MiB is too large";
        assert_eq!(
            [status(&committed.sentence), status(of_earlier_release)],
            [StatusCode::GATEWAY_TIMEOUT; 2]
        );
        assert_eq!(status("x would have 4097 bytes"), HttpError::refused(String::new()).0);
    }
}
