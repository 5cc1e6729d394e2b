//! `--cache-port`: the protocol of a simple cache. Numbers are 32 bits, little-endian; strings begin with their length.
//!
//! | request | answer |
//! |---|---|
//! | 1, key, value, milliseconds to live or 0 | status |
//! | 2, key | status, value |
//! | 4, server, address | nothing from the leader, an error status from others |

use std::io;
use std::sync::Arc;

use tokio::io::{AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use super::listener::{MAX_REQUEST_BYTES, in_time};
use super::log;
use super::routes::Shared;
use crate::store::{Bytes, Command, Limits, Response, text};

const SET: u8 = 1;
const GET: u8 = 2;
const JOIN: u8 = 4;

const DONE: u8 = 1;
const ERROR: u8 = 2;
const NO_SUCH_KEY: u8 = 3;

type Connection = BufReader<TcpStream>;

/// Answers requests until the client leaves or sends something else.
pub async fn serve(stream: TcpStream, shared: Arc<Shared>) -> io::Result<()> {
    let mut connection = BufReader::new(stream);
    loop {
        let code = connection.read_u8().await?;
        let answer = in_time(answer(code, &mut connection, &shared)).await?;
        in_time(connection.write_all(&answer)).await?;
    }
}

async fn answer(code: u8, connection: &mut Connection, shared: &Shared) -> io::Result<Vec<u8>> {
    Ok(match code {
        SET => {
            let mut words =
                vec![b"SET".into(), read_string(connection).await?, read_string(connection).await?];
            if let millis @ 1.. = connection.read_i32_le().await? {
                words.extend([b"TTL".into(), format!("{millis}ms").into()]);
            }
            vec![if run(shared, &words).await == Some(Response::Ok) { DONE } else { ERROR }]
        }
        GET => {
            let (status, value) = match run(shared, &[b"GET".into(), read_string(connection).await?]).await {
                Some(Response::Value(value)) => (DONE, value),
                Some(Response::Nil) => (NO_SUCH_KEY, Vec::new()),
                _ => (ERROR, Vec::new()),
            };
            [&[status][..], &(value.len() as u32).to_le_bytes(), &value].concat()
        }
        JOIN => {
            // The sender runs another implementation of Raft. As a voter it could never answer.
            let (name, _address) =
                (text::name(&read_string(connection).await?), read_string(connection).await?);
            log(format_args!(
                "{name} isn't added: servers join with `raftarium serve --join`, not through the cache port."
            ));
            if shared.node.call(|node, _| node.host().server.is_leader()).await {
                Vec::new()
            } else {
                vec![ERROR]
            }
        }
        _ => return Err(io::ErrorKind::InvalidData.into()),
    })
}

/// Runs a command. The protocol has no place for a message, so the reason why one is invalid goes to the log.
async fn run(shared: &Shared, words: &[Bytes]) -> Option<Response> {
    let command = Command::parse_within(words, Limits::REAL)
        .inspect_err(|why| log(format_args!("A cache request is refused: {why}")));
    shared.node.run(command.ok()?).await.ok()
}

async fn read_string(connection: &mut Connection) -> io::Result<Bytes> {
    let length = connection.read_u32_le().await? as usize;
    if length > MAX_REQUEST_BYTES {
        return Err(io::ErrorKind::InvalidData.into());
    }
    let mut bytes = vec![0; length];
    connection.read_exact(&mut bytes).await.map(|_| bytes)
}
