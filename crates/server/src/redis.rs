//! `--redis-port`: one connection of a Redis client, with its login and its transaction.

mod commands;
mod listing;
mod protocol;

use std::io;
use std::sync::Arc;
use std::time::Duration;

use tokio::net::TcpStream;
use tokio::time::timeout;

use super::access::Secret;
use super::listener::MAX_REQUEST_BYTES;
use super::pipeline::Pipeline;
use super::routes::Shared;
use crate::live::gateway::Failure;
use crate::store::multi::{MAX_COMMANDS, remove_part};
use crate::store::{Bytes, Command, Error, Response, Store, text};
use commands::Translation;
use listing::Listing;
use protocol::{Decoder, Reply, Request, Version};

pub(crate) const TOO_MANY: &[u8] = b"-ERR max number of clients reached\r\n";
const TOO_MANY_REPLIES: &[u8] =
    b"-ERR not done: more than 32 MiB of replies or commands are waiting, or the server is short of memory; \
    send fewer commands in one pipeline\r\n";
/// How long a command waits for the cluster. After five seconds redis-py sends it again, and it would count twice.
const MAX_COMMAND_TIME: Duration = Duration::from_secs(4);
/// The version of Redis that clients are to assume.
const REDIS_VERSION: &str = "6.0.0";

/// The commands between `MULTI` and `EXEC`.
#[derive(Default)]
struct Transaction {
    queued: Vec<Translation>,
    bytes: usize,
    has_failed: bool,
}

struct Connection {
    shared: Arc<Shared>,
    secret: Option<Secret>,
    is_trusted: bool,
    version: Version,
    transaction: Option<Transaction>,
    /// Why the commands that have arrived so far aren't sent to the cluster, or `None` if they are.
    refusal: Option<&'static str>,
}

/// Answers requests in order until the client leaves or breaks the protocol.
pub async fn serve(stream: TcpStream, shared: Arc<Shared>, secret: Option<Secret>) -> io::Result<()> {
    let (is_trusted, version) = (secret.is_none(), Version::Two);
    let (mut pipeline, mut decoder) = (Pipeline::new(stream, shared.clone()), Decoder::default());
    let mut connection = Connection { shared, secret, is_trusted, version, transaction: None, refusal: None };
    let last_reply = loop {
        pipeline.is_trusted = connection.is_trusted;
        let request = match decoder.next() {
            Ok(Some(request)) => request,
            Err(why) => break Reply::Error(format!("ERR Protocol error: {why}")),
            Ok(None) => {
                connection.refusal.take_if(|_| !pipeline.has_input());
                let may_idle = connection.is_trusted && decoder.is_empty();
                match pipeline.receive(decoder.buffer(), usize::MAX, may_idle).await? {
                    true => continue,
                    false => return pipeline.close(b"").await,
                }
            }
        };
        // Many small requests must not keep the other tasks waiting.
        tokio::task::coop::consume_budget().await;
        let name =
            String::from_utf8_lossy(request.words.first().map_or(&[], Vec::as_slice)).to_ascii_uppercase();
        if name == "QUIT" {
            break Reply::OK;
        }
        // The connection stays open, because a library that loses it sends the whole pipeline again.
        if !pipeline.wait_for_room().await? {
            connection.skip(&name);
            pipeline.refuse(TOO_MANY_REPLIES);
            continue;
        }
        if pipeline.was_abandoned().await? {
            connection.refusal = Some("the connection was closed while this server was paused");
        }
        let reply = pipeline.during(connection.answer(&name, &request)).await?;
        pipeline.send(&reply.unwrap_or_else(Reply::Error).encode(connection.version));
    };
    pipeline.close(&last_reply.encode(connection.version)).await
}

impl Connection {
    async fn answer(&mut self, name: &str, request: &Request) -> Result<Reply, String> {
        if request.is_too_large {
            self.skip(name);
            return Err(format!("ERR {}: {}", text::name(name.as_bytes()), protocol::describe_size_limit()));
        }
        match (name, &request.words[1..], &mut self.transaction) {
            // Libraries look for these words, and then go on without a password.
            ("AUTH", [_], None) if self.secret.is_none() => Err(
                "ERR AUTH was called without any password configured for the default user: this server has no secret"
                    .into(),
            ),
            ("AUTH", [password] | [_, password], None) => self.log_in(password).map(|()| Reply::OK),
            ("HELLO", options, None) => self.greet(options),
            _ if !self.is_trusted => Err("NOAUTH Authentication required.".into()),
            ("MULTI", [], Some(_)) => Err("ERR MULTI can't be nested; the transaction goes on".into()),
            ("MULTI", [], transaction @ None) => {
                *transaction = Some(Transaction::default());
                Ok(Reply::OK)
            }
            ("EXEC" | "DISCARD", [], transaction) => {
                let transaction = transaction.take().ok_or(format!("ERR {name} without MULTI"))?;
                if name == "EXEC" { self.commit(transaction).await } else { Ok(Reply::OK) }
            }
            (_, _, Some(transaction)) => transaction.queue(name, &request.words),
            (_, arguments, None) => Ok(self.run(&[translate(name, arguments)?], false).await?.remove(0)),
        }
    }

    /// Takes note of a command that isn't run, so that no part of a transaction runs without the others.
    fn skip(&mut self, name: &str) {
        match name {
            "EXEC" | "DISCARD" => self.transaction = None,
            _ if name == "MULTI" && self.is_trusted || self.transaction.is_some() => {
                self.transaction = Some(Transaction { has_failed: true, ..Transaction::default() });
            }
            _ => {}
        }
    }

    /// Checks a password. Without a secret any will do, as for a user of Redis who has none.
    fn log_in(&mut self, password: &[u8]) -> Result<(), String> {
        self.is_trusted = self.secret.as_ref().is_none_or(|secret| secret.matches(password));
        self.is_trusted.then_some(()).ok_or("WRONGPASS this is not the cluster's secret".into())
    }

    /// `HELLO [VERSION [AUTH USER PASSWORD] [SETNAME NAME]]`
    fn greet(&mut self, options: &[Bytes]) -> Result<Reply, String> {
        let mut rest = options.get(1..).unwrap_or_default();
        while !rest.is_empty() {
            rest = match rest {
                [option, _, password, rest @ ..] if is(option, "AUTH") => {
                    self.log_in(password).map(|()| rest)?
                }
                [option, _, rest @ ..] if is(option, "SETNAME") => rest,
                _ => return Err("ERR HELLO takes a version, then AUTH USER PASSWORD and SETNAME NAME".into()),
            };
        }
        self.version = match options.first().map(Vec::as_slice) {
            _ if !self.is_trusted => return Err("NOAUTH Authentication required.".into()),
            None => self.version,
            Some(b"2") => Version::Two,
            Some(b"3") => Version::Three,
            Some(_) => return Err("NOPROTO the versions are 2 and 3".into()),
        };
        let texts =
            [("server", "raftarium"), ("version", REDIS_VERSION), ("mode", "standalone"), ("role", "master")];
        let texts = texts.map(|(name, text)| (name.into(), Reply::Bulk(text.into())));
        Ok(Reply::Map(
            texts.into_iter().chain([("proto".into(), Reply::Integer(self.version as i64))]).collect(),
        ))
    }

    async fn commit(&mut self, transaction: Transaction) -> Result<Reply, String> {
        if transaction.has_failed {
            return Err("EXECABORT nothing was done, because a command of the transaction was refused".into());
        }
        self.run(&transaction.queued, true).await.map(Reply::Array)
    }

    /// Runs commands as one entry of the log, and returns a reply for each.
    async fn run(
        &mut self,
        translations: &[Translation],
        is_transaction: bool,
    ) -> Result<Vec<Reply>, String> {
        let mut parts: Vec<Command> = translations.iter().flat_map(|it| it.commands.clone()).collect();
        let count = parts.len();
        // A time to live must come through the log.
        let may_list =
            count <= MAX_COMMANDS && parts.iter().all(|part| part.reads_only() && !part.reads_time());
        if may_list
            && translations.iter().any(|it| it.listing.is_some())
            && let Some(replies) = self.list(translations).await?
        {
            return Ok(replies);
        }
        let response = match count {
            0 => Response::Each(Vec::new()),
            1 => self.submit(parts.remove(0)).await?,
            _ if count > MAX_COMMANDS => {
                return Err(format!(
                    "ERR EXEC: a transaction may have at most {MAX_COMMANDS} parts, and this has {count}. Nothing was \
                     done. A pipeline without MULTI has no such limit"
                ));
            }
            _ => self.submit(Command::multi(parts).map_err(|(_, why)| format!("ERR {why}"))?).await?,
        };
        let mut responses = match response {
            Response::Error(error) => return Err(describe_error(error, translations, is_transaction)),
            Response::Each(responses) if count != 1 => responses.into_iter(),
            response => vec![response].into_iter(),
        };
        Ok(translations
            .iter()
            .map(|it| it.reply(responses.by_ref().take(it.commands.len()).collect()))
            .collect())
    }

    /// Answers reads from this server's own store. Returns `None` if one fails, which the usual way explains.
    async fn list(&mut self, translations: &[Translation]) -> Result<Option<Vec<Reply>>, String> {
        let reads: Vec<_> = translations.iter().map(|it| (it.listing.clone(), it.commands.clone())).collect();
        let read = move |store: &Store| -> Vec<Vec<Response>> {
            let answer = |(listing, commands): (Option<Listing>, Vec<Command>)| match listing {
                Some(listing) => vec![listing.answer(store)],
                None => commands.iter().map(|command| store.read(command, None)).collect(),
            };
            reads.into_iter().map(answer).collect()
        };
        let shared = self.shared.clone();
        let responses = self.wait_for(true, shared.node.read_store(read)).await?;
        let has_failed = responses.iter().flatten().any(|response| matches!(response, Response::Error(_)));
        Ok((!has_failed)
            .then(|| translations.iter().zip(responses).map(|(it, responses)| it.reply(responses)).collect()))
    }

    async fn submit(&mut self, command: Command) -> Result<Response, String> {
        let shared = self.shared.clone();
        self.wait_for(command.reads_only(), shared.node.run(command)).await
    }

    /// Sends a request to the cluster, and waits for at most [`MAX_COMMAND_TIME`].
    async fn wait_for<T>(
        &mut self,
        is_read: bool,
        request: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, String> {
        if let Some(why) = self.refusal {
            return Err(format!("ERR not done: {why}"));
        }
        if let Ok(result) = timeout(MAX_COMMAND_TIME, request).await {
            if matches!(result, Err(Failure::Stopping)) {
                // The rest of a long pipeline must be refused before the process ends.
                self.refusal = Some("this server is stopping; ask another one");
            }
            return result.map_err(|why| format!("ERR {why}"));
        }
        // Otherwise each of the waiting commands would take as long, and could overtake this one.
        self.refusal = Some("the cluster didn't answer an earlier command of this connection in time");
        Err(match is_read {
            true => "ERR not done: no leader answered in time; a majority of the servers must be running and connected".into(),
            false => format!("ERR {}", Failure::Unknown),
        })
    }
}

/// Returns an error of the store with the name of the command that was sent.
fn describe_error(mut error: Error, translations: &[Translation], is_transaction: bool) -> String {
    let parts: Vec<_> =
        translations.iter().flat_map(|it| it.commands.iter().map(|part| (&it.name, part))).collect();
    let failed = parts.iter().find(|(_, part)| parts.len() == 1 || remove_part(&mut error, part));
    let Some((name, part)) = failed else { return error.to_string() };
    error.rename_command(part.name(), name);
    if is_transaction {
        format!("{error} (in {name}; nothing of the transaction was done)")
    } else {
        error.to_string()
    }
}

impl Transaction {
    fn queue(&mut self, name: &str, words: &[Bytes]) -> Result<Reply, String> {
        self.bytes = self.bytes.saturating_add(words.iter().map(|word| word.len() + 1).sum());
        let translation = match name {
            "AUTH" | "HELLO" => Err(format!("ERR {name} is not allowed in a transaction")),
            _ if self.bytes > MAX_REQUEST_BYTES => {
                Err(format!("ERR a transaction may have at most {} KiB", MAX_REQUEST_BYTES >> 10))
            }
            _ => translate(name, &words[1..]),
        };
        self.has_failed |= translation.is_err();
        self.queued.push(translation?);
        Ok(Reply::Simple("QUEUED".into()))
    }
}

fn translate(name: &str, arguments: &[Bytes]) -> Result<Translation, String> {
    match local_answer(name, arguments) {
        Some(answer) => Ok(Translation::fixed(name, answer?)),
        None => commands::translate(name, arguments),
    }
}

fn is(word: &[u8], expected: &str) -> bool {
    word.eq_ignore_ascii_case(expected.as_bytes())
}

/// Answers what clients ask while they connect. Returns `None` for other commands.
fn local_answer(name: &str, arguments: &[Bytes]) -> Option<Result<Reply, String>> {
    Some(Ok(match (name, arguments) {
        ("PING", []) => Reply::Simple("PONG".into()),
        ("PING" | "ECHO", [text]) => Reply::Bulk(text.clone()),
        ("SELECT", [number]) if number == b"0" => Reply::OK,
        ("SELECT", [_]) => return Some(Err("ERR there is only database 0".into())),
        ("CLIENT", [verb, _]) if is(verb, "SETNAME") => Reply::OK,
        ("CLIENT", [verb, _, _]) if is(verb, "SETINFO") => Reply::OK,
        ("CLIENT", [verb, ..]) if is(verb, "SETNAME") || is(verb, "SETINFO") => return None,
        ("CONFIG", [verb]) if is(verb, "GET") => return None,
        ("CONFIG", [verb, names @ ..]) if is(verb, "GET") => {
            let known = [("save", ""), ("appendonly", "yes"), ("appendfsync", "always")].into_iter();
            let asked = known.filter(|(name, _)| names.iter().any(|word| is(word, name) || word == b"*"));
            Reply::Map(asked.map(|(name, value)| (name.into(), Reply::Bulk(value.into()))).collect())
        }
        ("CLIENT" | "CONFIG", [verb, ..]) => {
            let why = "Raftarium has only CLIENT SETNAME, CLIENT SETINFO and CONFIG GET";
            return Some(Err(format!("ERR unknown command {name} {}: {why}", text::name(verb))));
        }
        ("INFO", _) => {
            let ours = crate::version::VERSION;
            Reply::Bulk(
                format!("# Server\r\nredis_version:{REDIS_VERSION}\r\nraftarium_version:{ours}\r\n").into(),
            )
        }
        _ => return None,
    }))
}
