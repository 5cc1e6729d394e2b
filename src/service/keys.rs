//! Store commands over HTTP: `/kv/KEY`, and those that come through `/do`.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{Query, State};
use axum::http::{StatusCode, Uri, header};
use axum::response::IntoResponse;
use percent_encoding::percent_decode_str;
use serde::Deserialize;

use super::client::HttpError;
use super::routes::Shared;
use crate::live::gateway::{Failure, RequestName};
use crate::raft::ServerId;
use crate::sim::statement::{Operation, ReadMode};
use crate::store::{Command, Limits, Response, text};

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
    let Response::Value(value) = run(&shared, &[b"GET".into(), key(&uri)], &options).await? else {
        return Err(HttpError(StatusCode::NOT_FOUND, format!("there is no key {}", text::name(&key(&uri)))));
    };
    Ok(([(header::CONTENT_TYPE, "text/plain; charset=utf-8"), (header::CACHE_CONTROL, "no-store")], value))
}

pub async fn put(
    State(shared): Server,
    uri: Uri,
    Query(mut options): Query<RequestOptions>,
    value: Bytes,
) -> Result<String, HttpError> {
    let mut words = vec![b"SET".into(), key(&uri), value.into()];
    words.extend(options.ttl.take().into_iter().flat_map(|ttl| [b"TTL".into(), ttl.into_bytes()]));
    Ok(format!("{}\n", run(&shared, &words, &options).await?))
}

pub async fn delete(
    State(shared): Server,
    uri: Uri,
    Query(options): Query<RequestOptions>,
) -> Result<String, HttpError> {
    Ok(format!("{}\n", run(&shared, &[b"DEL".into(), key(&uri)], &options).await?))
}

fn key(uri: &Uri) -> Vec<u8> {
    percent_decode_str(uri.path().strip_prefix("/kv/").unwrap_or_default()).collect()
}

async fn run(shared: &Shared, words: &[Vec<u8>], options: &RequestOptions) -> Result<Response, HttpError> {
    let command =
        Command::parse_within(words, Limits::REAL).map_err(|error| HttpError::invalid(error.message))?;
    request(shared, Operation { command, at: None, how: ReadMode::AsSet, revision: None }, options).await
}

/// Runs an operation on the cluster. An error of the store becomes an error of HTTP.
pub async fn request(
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
            ServerId::LEADER => node.host().server.leader().ok_or("no server leads now".into()),
            id => node.contacts().get(&id).map(|_| id).ok_or(format!("there is no {id}")),
        });
        operation.at = Some(resolved.await.map_err(HttpError::refused)?);
    }
    match shared.node.request(operation, name).await {
        Ok(error @ Response::Error(_)) => Err(HttpError::refused(error.to_string())),
        Ok(response) => Ok(response),
        Err(failure @ (Failure::TooLarge | Failure::Invalid)) => Err(HttpError::invalid(failure.to_string())),
        Err(failure @ Failure::Unknown) => Err(HttpError(StatusCode::GATEWAY_TIMEOUT, failure.to_string())),
        Err(failure @ (Failure::NoLeader | Failure::NotLeader(_) | Failure::Busy)) => {
            Err(HttpError::unavailable(failure.to_string()))
        }
    }
}
