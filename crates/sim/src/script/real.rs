//! Parses and prints the lines that real servers write: `saved` and `real`.

use std::fmt::{self, Display, Formatter};

use base64::Engine;
use base64::prelude::BASE64_STANDARD_NO_PAD as BASE64;

use super::cursor::Cursor;
use super::error::Error;
use super::line::Line;
use super::measures::{self, print_span};
use super::parse::ask;
use super::parse::time::MAX_TIME;
use super::problem::Expected;
use super::text::Word;
use super::values;
use crate::host::wire::{decode_message, encode_message};
use crate::raft::{Micros, ServerId};
use crate::sim::packet::MessageId;
use crate::sim::real::{Durations, RealEvent};
use crate::sim::saved::Saved;
use crate::sim::statement::{Party, Statement};
use crate::store::Limits;

const KINDS: &str =
    "timer, arrival, lost, late, written, request, refused, start, skip, digest, compact, propose or off";

type Parser = fn(&mut Cursor) -> Result<Line, Error>;

/// Returns the usage and the parser for a first word. Nobody types these lines, so help and completion omit them.
pub(super) fn parser_for(word: &Word) -> Option<(&'static str, Parser)> {
    if word.is("real") {
        return Some(("real EVENT …", real));
    }
    word.is("saved").then_some(("saved S1 BYTES", saved))
}

/// `saved S1 BYTES`
fn saved(words: &mut Cursor) -> Result<Line, Error> {
    let server = server(words)?;
    words.parse_next("the saved state", |word| {
        let saved = Saved { server, bytes: bytes(word)?.into() };
        saved.unpack().map_err(|why| word.error(why))?;
        Ok(Line::Saved(saved))
    })
}

/// `real timer S1 280us ? write 906us`: S1's first message took 280 µs, its second isn't known to have arrived, and its
/// write took 906 µs.
fn real(words: &mut Cursor) -> Result<Line, Error> {
    let kind = words.next(KINDS)?;
    let event = match kind.unquoted_text().unwrap_or_default().to_ascii_lowercase().as_str() {
        "timer" => RealEvent::Timer(server(words)?, durations(words)?),
        "arrival" => {
            RealEvent::Arrival(words.parse_next("a message such as m17", message_id)?, durations(words)?)
        }
        "lost" => RealEvent::Lost(words.parse_next("a message such as m17", message_id)?),
        "late" => RealEvent::Late {
            from: server(words)?,
            to: server(words)?,
            message: words.parse_next("an encoded message", |word| {
                decode_message(&bytes(word)?).map_err(|why| word.error(format!("this is no message: {why}")))
            })?,
            durations: durations(words)?,
        },
        "written" => RealEvent::Written(server(words)?, durations(words)?),
        "request" => request(words)?,
        "refused" => words.parse_next("a client", |word| match values::party(word)? {
            Party::Client(id) => Ok(RealEvent::Refused(id)),
            Party::Server(_) => Err(word.error("expected a client such as c1")),
        })?,
        "start" => RealEvent::Start { server: server(words)?, kept: number(words, u64::MAX)? },
        "skip" => RealEvent::Skip(server(words)?, words.parse_next(Expected::Duration, duration)?),
        "digest" => RealEvent::Digest(server(words)?, number(words, u64::MAX)?),
        "compact" => RealEvent::Compact(server(words)?),
        "propose" => {
            RealEvent::Propose(server(words)?, words.parse_next("a command", bytes)?, durations(words)?)
        }
        "off" => RealEvent::Off,
        _ => return Err(kind.error(format!("expected {KINDS}, found {}", kind.name()))),
    };
    Ok(Line::Act(event.into()))
}

fn request(words: &mut Cursor) -> Result<RealEvent, Error> {
    let (server, sequence) = (server(words)?, number(words, i64::MAX as u64)?);
    let first = words.next("a request such as `c1: SET x 1`")?;
    let wrong = || first.error("expected a request such as `c1: SET x 1`");
    let (client, _) = ask::split_client(first).ok_or_else(wrong)?;
    let Line::Act(Statement::Ask { client, operation }) =
        ask::client_command(&client, words.rest(), first.span, Limits::REAL)?
    else {
        return Err(wrong());
    };
    Ok(RealEvent::Request { server, client, sequence, operation })
}

fn durations(words: &mut Cursor) -> Result<Durations, Error> {
    let mut durations = Durations::default();
    while words.peek().is_some() {
        if words.keyword("?") {
            durations.messages.push_back(None);
        } else if words.keyword("write") {
            durations.write = Some(words.parse_next(Expected::Duration, duration)?);
        } else {
            durations.messages.push_back(Some(words.parse_next(Expected::Duration, duration)?));
        }
    }
    Ok(durations)
}

fn server(words: &mut Cursor) -> Result<ServerId, Error> {
    words.parse_next(Expected::Server, |word| match values::server(word)? {
        ServerId::LEADER => Err(word.error("expected a server such as S1")),
        id => Ok(id),
    })
}

fn number(words: &mut Cursor, max: u64) -> Result<u64, Error> {
    words.parse_next("a number", |word| values::number(word, 0, max))
}

fn duration(word: &Word) -> Result<Micros, Error> {
    measures::duration(word, Micros(0), MAX_TIME)
}

fn message_id(word: &Word) -> Result<MessageId, Error> {
    let number = word.unquoted_text().and_then(|text| text.strip_prefix('m')?.parse().ok());
    number.map(MessageId).ok_or_else(|| word.error("expected a message such as m17"))
}

fn bytes(word: &Word) -> Result<Vec<u8>, Error> {
    BASE64.decode(word.bytes()).map_err(|_| word.error("these bytes are damaged or incomplete"))
}

impl Display for Saved {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "saved {} {}", self.server, BASE64.encode(&self.bytes))
    }
}

impl Display for RealEvent {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            RealEvent::Timer(id, durations) => write!(f, "real timer {id}{durations}"),
            RealEvent::Arrival(id, durations) => write!(f, "real arrival {id}{durations}"),
            RealEvent::Late { from, to, message, durations } => {
                write!(f, "real late {from} {to} {}{durations}", BASE64.encode(encode_message(message)))
            }
            RealEvent::Written(id, durations) => write!(f, "real written {id}{durations}"),
            RealEvent::Request { server, client, sequence, operation } => {
                write!(f, "real request {server} {sequence} {client}: {operation}")
            }
            RealEvent::Start { server, kept } => write!(f, "real start {server} {kept}"),
            RealEvent::Skip(id, by) => write!(f, "real skip {id} {}", print_span(*by)),
            RealEvent::Digest(id, digest) => write!(f, "real digest {id} {digest}"),
            RealEvent::Compact(id) => write!(f, "real compact {id}"),
            RealEvent::Propose(id, command, durations) => {
                write!(f, "real propose {id} {}{durations}", BASE64.encode(command))
            }
            RealEvent::Refused(id) => write!(f, "real refused {id}"),
            RealEvent::Lost(id) => write!(f, "real lost {id}"),
            RealEvent::Off => f.write_str("real off"),
        }
    }
}

impl Display for Durations {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        for message in &self.messages {
            write!(f, " {}", message.map_or("?".into(), print_span))?;
        }
        self.write.map_or(Ok(()), |span| write!(f, " write {}", print_span(span)))
    }
}
