//! `--cache-port`: the protocol of a simple cache. Numbers are 32 bits, little-endian; strings begin with their length.
//!
//! | request | answer |
//! |---|---|
//! | 1, key, value, milliseconds to live or 0 | status |
//! | 2, key | status, value |
//! | 3 or 4, server, address | nothing from the leader, an error status from others |

use std::io;
use std::sync::Arc;

use tokio::net::TcpStream;

use super::listener::MAX_REQUEST_BYTES;
use super::pipeline::{MAX_SKIPPED_BYTES, Pipeline};
use super::routes::Shared;
use super::{log, store_errors};
use crate::store::{Bytes, Response, text};

const SET: u8 = 1;
const GET: u8 = 2;
/// The code of a JOIN request as the simple cache's own program sends it.
const JOIN: u8 = 4;
/// The code of a JOIN request as the simple cache's documentation gives it. [`crate::store::compat`] writes this code.
const DOCUMENTED_JOIN: u8 = 3;

const DONE: u8 = 1;
const ERROR: u8 = 2;
const NO_SUCH_KEY: u8 = 3;

/// The answer to a `GET` that fails. The other requests read only its first byte.
pub(crate) const REFUSAL: &[u8] = &[ERROR, 0, 0, 0, 0];

/// A request. A string that was too long to keep is `None`.
enum Request {
    Set { key: Option<Bytes>, value: Option<Bytes>, millis: i32 },
    Get { key: Option<Bytes> },
    Join { name: Option<Bytes> },
}

/// Answers requests until the client leaves, sends something else, or leaves too many answers unread.
pub async fn serve(stream: TcpStream, shared: Arc<Shared>) -> io::Result<()> {
    let mut pipeline = Pipeline::new(stream, shared.clone());
    loop {
        let request = match read_request(&mut pipeline).await {
            Err(error) if error.kind() == io::ErrorKind::InvalidData => return pipeline.close(b"").await,
            request => request?,
        };
        if !pipeline.wait_for_room().await? {
            log(format_args!("A cache request is refused: too many answers are waiting to be read."));
            let length = if matches!(request, Request::Get { .. }) { REFUSAL.len() } else { 1 };
            return pipeline.close(&REFUSAL[..length]).await;
        }
        let answer = pipeline.during(answer(request, &shared)).await?;
        pipeline.send(&answer);
    }
}

async fn answer(request: Request, shared: &Shared) -> Vec<u8> {
    match request {
        Request::Set { key, value, millis } => {
            let mut words = vec![Some(b"SET".into()), key, value];
            if millis > 0 {
                words.extend([Some(b"TTL".into()), Some(format!("{millis}ms").into())]);
            }
            vec![if run(shared, words).await == Some(Response::Ok) { DONE } else { ERROR }]
        }
        Request::Get { key } => {
            let (status, value) = match run(shared, vec![Some(b"GET".into()), key]).await {
                Some(Response::Value(value)) => (DONE, value),
                Some(Response::Nil) => (NO_SUCH_KEY, Vec::new()),
                _ => (ERROR, Vec::new()),
            };
            [&[status][..], &(value.len() as u32).to_le_bytes(), &value].concat()
        }
        Request::Join { name } => {
            // The sender runs another implementation of Raft. As a voter it could never answer.
            let name = text::name(&name.unwrap_or_default());
            log(format_args!(
                "{name} isn't added: servers join with `raftarium serve --join`, not through the cache port."
            ));
            if shared.node.call(|node, _| node.host().server.is_leader()).await {
                Vec::new()
            } else {
                vec![ERROR]
            }
        }
    }
}

/// Runs a command. The protocol has no place for a message, so the reason why one is invalid goes to the log.
async fn run(shared: &Shared, words: Vec<Option<Bytes>>) -> Option<Response> {
    let words: Option<Vec<_>> = words.into_iter().collect();
    let words = words.ok_or_else(|| format!("a request may have at most {} KiB", MAX_REQUEST_BYTES >> 10));
    let command = words.and_then(|words| store_errors::parse(&words));
    let command = command.inspect_err(|why| log(format_args!("A cache request is refused: {why}")));
    shared.node.run(command.ok()?).await.ok()
}

/// Reads a request. The error is `InvalidData` if no whole request of this protocol follows.
async fn read_request(pipeline: &mut Pipeline) -> io::Result<Request> {
    Ok(match read_bytes(pipeline, 1, true).await?[0] {
        SET => Request::Set {
            key: read_string(pipeline).await?,
            value: read_string(pipeline).await?,
            millis: read_number(pipeline).await?.cast_signed(),
        },
        GET => Request::Get { key: read_string(pipeline).await? },
        JOIN | DOCUMENTED_JOIN => {
            let (name, _address) = (read_string(pipeline).await?, read_string(pipeline).await?);
            Request::Join { name }
        }
        _ => return Err(io::ErrorKind::InvalidData.into()),
    })
}

async fn read_string(pipeline: &mut Pipeline) -> io::Result<Option<Bytes>> {
    match read_number(pipeline).await? as usize {
        length if length <= MAX_REQUEST_BYTES => read_bytes(pipeline, length, false).await.map(Some),
        mut left if left <= MAX_SKIPPED_BYTES => {
            while left > 0 {
                left -= read_bytes(pipeline, left.min(MAX_REQUEST_BYTES), false).await?.len();
            }
            Ok(None)
        }
        _ => Err(io::ErrorKind::InvalidData.into()),
    }
}

async fn read_number(pipeline: &mut Pipeline) -> io::Result<u32> {
    let bytes = read_bytes(pipeline, 4, false).await?;
    Ok(u32::from_le_bytes([bytes[0], bytes[1], bytes[2], bytes[3]]))
}

async fn read_bytes(pipeline: &mut Pipeline, length: usize, may_idle: bool) -> io::Result<Bytes> {
    let mut bytes = Vec::with_capacity(length);
    while let missing @ 1.. = length - bytes.len() {
        if !pipeline.receive(&mut bytes, missing, may_idle).await? {
            return Err(io::ErrorKind::InvalidData.into());
        }
    }
    Ok(bytes)
}
