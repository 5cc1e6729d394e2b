//! Translates Redis commands to the store's, and the store's responses to the replies that Redis gives.
//!
//! Scripts accept Redis' commands too, but guess at what people type. Here every word is taken as it is.

use super::listing::Listing;
use super::protocol::Reply;
use crate::store::multi::MAX_COMMANDS;
use crate::store::{Bytes, Command, Limits, Response, text};
use crate::store_errors;

/// The names of all commands, those that the connection answers included.
const KNOWN: &str = "APPEND AUTH CLIENT CONFIG DBSIZE DECR DECRBY DEL DELEX DELIFEQ DISCARD ECHO EXEC EXISTS EXPIRE GET GETDEL GETSET HDEL \
    HEXISTS HGET HGETALL HISTORY HKEYS HLEN HMGET HMSET HSET HVALS INCR INCRBY KEYS MGET MSET MULTI PERSIST PEXPIRE PING \
    PSETEX PTTL SADD SCAN SCARD SELECT SET SETEX SETNX SISMEMBER SMEMBERS SMISMEMBER SREM STRLEN TTL TYPE UNLINK";

/// The form of a reply.
#[derive(Clone, Copy)]
enum ReplyShape {
    /// The first response.
    First,
    /// An array of all responses.
    All,
    Ok,
    /// 1 unless the response is nil.
    Found,
    /// The time to live in units of this number of microseconds.
    TimeToLive(u64),
    TypeName,
    /// The field-value pairs of a list.
    Pairs,
    /// Only the values of those pairs.
    Values,
    /// The length of a list.
    Length,
    /// A list as the last page of a `SCAN`.
    Scan,
}

/// What one Redis command means.
pub struct Translation {
    pub name: String,
    pub commands: Vec<Command>,
    /// A cheaper way to answer than `commands`, which fetch every key.
    pub listing: Option<Listing>,
    shape: ReplyShape,
    /// The reply of a command that doesn't need the store.
    fixed: Option<Reply>,
}

/// Translates a command whose name is in capitals.
pub fn translate(name: &str, arguments: &[Bytes]) -> Result<Translation, String> {
    let arguments: Vec<&[u8]> = arguments.iter().map(Vec::as_slice).collect();
    let invalid = |why| format!("ERR {name}: {why}");
    let (lines, shape) = rewrite(name, &arguments).map_err(invalid)?.ok_or_else(|| describe_unknown(name))?;
    if lines.len() > MAX_COMMANDS {
        return Err(invalid(format!("it takes at most {MAX_COMMANDS} items")));
    }
    let commands: Result<_, _> = lines.iter().map(|words| store_errors::parse(words)).collect();
    let commands: Vec<Command> = commands.map_err(invalid)?;
    let listing = match (shape, &commands[..]) {
        (ReplyShape::Length, _) => Some(Listing::Count),
        (ReplyShape::Scan, [Command::Keys { prefix }]) => {
            let cursor = String::from_utf8_lossy(arguments[0])
                .parse()
                .map_err(|_| invalid("invalid cursor".into()))?;
            Some(Listing::Page {
                cursor,
                prefix: prefix.clone(),
                count: scan_options(&arguments[1..]).map_err(invalid)?.1,
            })
        }
        _ => None,
    };
    Ok(Translation { name: name.into(), commands, listing, shape, fixed: None })
}

/// Returns the error for a command that doesn't exist, or not with this number of arguments.
pub fn describe_unknown(name: &str) -> String {
    let advice = match name {
        _ if KNOWN.split(' ').any(|known| known == name) => {
            return format!("ERR wrong number of arguments for '{}' command", name.to_ascii_lowercase());
        }
        "EVAL" | "EVALSHA" | "EVAL_RO" | "EVALSHA_RO" | "SCRIPT" | "FCALL" | "FCALL_RO" | "FUNCTION" => {
            "Raftarium runs no scripts. Extend a lock with SET key id IFEQ id PX 10000, and release it with \
             DELEX key IFEQ id"
        }
        "CAD" | "UNLOCK" => "release a lock with DELEX key IFEQ id",
        "WATCH" | "UNWATCH" => {
            "Raftarium has no optimistic transactions; use SET with NX or IFEQ, DELEX with IFEQ, or CAS over HTTP"
        }
        _ => "Raftarium has only the commands in docs/clients.md",
    };
    format!("ERR unknown command {}: {advice}", text::name(name.as_bytes()))
}

fn line(name: &str, arguments: &[&[u8]]) -> Vec<Bytes> {
    [name.as_bytes()].iter().chain(arguments).map(|word| word.to_vec()).collect()
}

/// The words of each of the store's commands.
type Lines = Vec<Vec<Bytes>>;

/// Returns `None` if there is no such command with this number of arguments.
fn rewrite(name: &str, all: &[&[u8]]) -> Result<Option<(Lines, ReplyShape)>, String> {
    let one = |name, arguments: &[&[u8]], shape| (vec![line(name, arguments)], shape);
    let each = |name| (all[1..].iter().map(|item| line(name, &[all[0], item])).collect(), ReplyShape::All);
    let unit = if name.starts_with('P') { "ms" } else { "s" };
    Ok(Some(match (name, all) {
        ("GET" | "GETDEL" | "STRLEN" | "INCR" | "PERSIST" | "HISTORY", [_])
        | ("HKEYS" | "HLEN" | "SMEMBERS" | "SCARD", [_])
        | ("APPEND" | "HGET", [_, _])
        | ("DEL" | "EXISTS", [_, ..])
        | ("DELEX", [_] | [_, _, _])
        | ("HDEL", [_, _, ..]) => one(name, all, ReplyShape::First),
        ("SET", [key, value, options @ ..]) => (set(key, value, options)?, ReplyShape::First),
        ("SETNX", [key, value]) => (set(key, value, &[b"NX"])?, ReplyShape::Found),
        ("GETSET", [key, value]) => (set(key, value, &[b"GET"])?, ReplyShape::First),
        ("SETEX" | "PSETEX", [key, time, value]) => {
            one("SET", &[key, value, b"TTL", &duration(time, unit)?], ReplyShape::Ok)
        }
        ("MSET", [_, ..]) if all.len().is_multiple_of(2) => {
            (all.chunks(2).map(|pair| line("SET", pair)).collect(), ReplyShape::Ok)
        }
        ("MGET", [_, ..]) => (all.chunks(1).map(|key| line("GET", key)).collect(), ReplyShape::All),
        ("INCRBY", [_, _]) => one("INCR", all, ReplyShape::First),
        ("DECR", [key]) => one("INCR", &[key, b"-1"], ReplyShape::First),
        ("DECRBY", [key, by]) => {
            one("INCR", &[key, (-i128::from(integer(by)?)).to_string().as_bytes()], ReplyShape::First)
        }
        ("DELIFEQ", [key, value]) => one("DELEX", &[key, b"IFEQ", value], ReplyShape::First),
        ("UNLINK", [_, ..]) => one("DEL", all, ReplyShape::First),
        ("EXPIRE" | "PEXPIRE", [key, time]) if integer(time)? <= 0 => one("DEL", &[key], ReplyShape::First),
        ("EXPIRE" | "PEXPIRE", [key, time]) => {
            one("EXPIRE", &[key, &duration(time, unit)?], ReplyShape::First)
        }
        ("EXPIRE" | "PEXPIRE", [_, _, _, ..]) => return Err("it takes no options, such as NX or GT".into()),
        ("TTL", [_]) => one("TTL", all, ReplyShape::TimeToLive(1_000_000)),
        ("PTTL", [_]) => one("TTL", all, ReplyShape::TimeToLive(1000)),
        ("TYPE", [_]) => one("TYPE", all, ReplyShape::TypeName),
        ("KEYS", [pattern]) => (keys(pattern)?, ReplyShape::First),
        ("DBSIZE", []) => one("KEYS", &[], ReplyShape::Length),
        ("SCAN", [_, options @ ..]) => (keys(scan_options(options)?.0)?, ReplyShape::Scan),
        // The empty word tells the store that fields and values alternate, even if they contain colons.
        ("HSET" | "HMSET", [key, pairs @ ..]) if !pairs.is_empty() && pairs.len().is_multiple_of(2) => one(
            "HSET",
            &[&[*key, b""], pairs].concat(),
            if name == "HSET" { ReplyShape::First } else { ReplyShape::Ok },
        ),
        ("HMGET", [_, _, ..]) => each("HGET"),
        ("HEXISTS", [_, _]) => one("HGET", all, ReplyShape::Found),
        ("HGETALL", [_]) => one("HGETALL", all, ReplyShape::Pairs),
        ("HVALS", [_]) => one("HGETALL", all, ReplyShape::Values),
        ("SADD", [_, _, ..]) => one("SSET", all, ReplyShape::First),
        ("SREM", [_, _, ..]) => one("SDEL", all, ReplyShape::First),
        ("SISMEMBER", [_, _]) => one("SHAS", all, ReplyShape::First),
        ("SMISMEMBER", [_, _, ..]) => each("SHAS"),
        _ => return Ok(None),
    }))
}

fn set(key: &[u8], value: &[u8], options: &[&[u8]]) -> Result<Lines, String> {
    let mut get = None;
    let mut lifetime: Vec<Bytes> = Vec::new();
    let mut condition: Vec<Bytes> = Vec::new();
    let mut words = options.iter().copied();
    while let Some(word) = words.next() {
        let option = word.to_ascii_uppercase();
        match &option[..] {
            b"NX" | b"XX" if condition.iter().all(|other| *other == option) => condition = vec![option],
            b"IFEQ" | b"IFNE" if condition.is_empty() => {
                let old = words.next().ok_or("IFEQ and IFNE need a value")?;
                condition = vec![option, old.to_vec()];
            }
            b"NX" | b"XX" if condition.len() == 1 => return Err("NX and XX exclude each other".into()),
            b"NX" | b"XX" | b"IFEQ" | b"IFNE" => {
                return Err("NX, XX, IFEQ and IFNE exclude each other".into());
            }
            b"EX" | b"PX" | b"KEEPTTL" if !lifetime.is_empty() => {
                return Err("it takes only one EX or PX, and KEEPTTL with neither".into());
            }
            b"GET" => get = Some(line("GET", &[key])),
            b"EX" => lifetime = line("TTL", &[&duration(words.next().unwrap_or_default(), "s")?]),
            b"PX" => lifetime = line("TTL", &[&duration(words.next().unwrap_or_default(), "ms")?]),
            b"KEEPTTL" => lifetime = vec![option],
            _ => {
                return Err(format!(
                    "it takes EX, PX, IFEQ, IFNE, NX, XX and GET, not {}",
                    text::name(&option)
                ));
            }
        }
    }
    let compares = condition.len() == 2;
    if lifetime == [b"KEEPTTL"] && !compares {
        return Err("it takes KEEPTTL only with IFEQ or IFNE".into());
    }
    Ok(get.into_iter().chain([[line("SET", &[key, value]), lifetime, condition].concat()]).collect())
}

fn keys(pattern: &[u8]) -> Result<Vec<Vec<Bytes>>, String> {
    match pattern.strip_suffix(b"*").filter(|prefix| !prefix.iter().any(|byte| b"*?[\\".contains(byte))) {
        Some([]) => Ok(vec![line("KEYS", &[])]),
        Some(prefix) => Ok(vec![line("KEYS", &[prefix])]),
        None => Err("a pattern must be a prefix and a star, such as user:*".into()),
    }
}

/// Returns the pattern and the number of keys on a page.
fn scan_options<'a>(options: &[&'a [u8]]) -> Result<(&'a [u8], usize), String> {
    options.chunks(2).try_fold((&b"*"[..], 10), |(pattern, count), option| match option {
        [name, pattern] if name.eq_ignore_ascii_case(b"MATCH") => Ok((*pattern, count)),
        [name, count] if name.eq_ignore_ascii_case(b"COUNT") => {
            let count = usize::try_from(integer(count)?).ok().filter(|count| *count > 0);
            Ok((pattern, count.ok_or("COUNT must be at least 1")?))
        }
        _ => Err("it takes MATCH and COUNT".into()),
    })
}

fn integer(word: &[u8]) -> Result<i64, String> {
    String::from_utf8_lossy(word).parse().map_err(|_| format!("{} is not an integer", text::name(word)))
}

fn duration(word: &[u8], unit: &str) -> Result<Bytes, String> {
    let max = (Limits::REAL.max_ttl / if unit == "s" { 1_000_000 } else { 1000 }).cast_signed();
    match integer(word)? {
        count if (1..=max).contains(&count) => Ok(format!("{count}{unit}").into()),
        count => Err(format!("invalid expire time {count}; expected 1 to {max}, which is ten years")),
    }
}

impl Translation {
    pub fn fixed(name: &str, reply: Reply) -> Translation {
        Translation {
            name: name.into(),
            commands: Vec::new(),
            listing: None,
            shape: ReplyShape::First,
            fixed: Some(reply),
        }
    }

    /// Returns the reply for the responses to its commands.
    pub fn reply(&self, responses: Vec<Response>) -> Reply {
        if let Some(reply) = &self.fixed {
            return reply.clone();
        }
        let first = responses.first().cloned().unwrap_or(Response::Nil);
        let list = if let Response::List(items) = &first { items.as_slice() } else { &[] };
        let pairs =
            list.as_chunks::<2>().0.iter().map(|pair| (pair[0].clone(), Reply::Bulk(pair[1].clone())));
        match (self.shape, &first) {
            (ReplyShape::First, _) => plain(first),
            (ReplyShape::All, _) => plain(Response::Each(responses)),
            (ReplyShape::Ok, _) => Reply::OK,
            (ReplyShape::Found, _) => Reply::Integer((first != Response::Nil).into()),
            (ReplyShape::TimeToLive(unit), Response::Lasts(micros)) => {
                Reply::Integer(micros.map_or(-1, |micros| ((micros + unit / 2) / unit) as i64))
            }
            (ReplyShape::TimeToLive(_), _) => Reply::Integer(-2),
            (ReplyShape::TypeName, Response::Value(name)) => {
                Reply::Simple(String::from_utf8_lossy(name).into_owned().into())
            }
            (ReplyShape::TypeName, _) => Reply::Simple("none".into()),
            (ReplyShape::Pairs, _) => Reply::Map(pairs.collect()),
            (ReplyShape::Values, _) => Reply::Array(pairs.map(|(_, value)| value).collect()),
            (ReplyShape::Length, Response::Count(_)) | (ReplyShape::Scan, Response::Each(_)) => plain(first),
            (ReplyShape::Length, _) => Reply::Integer(list.len() as i64),
            (ReplyShape::Scan, _) => Reply::Array(vec![Reply::Bulk(b"0".into()), plain(first)]),
        }
    }
}

fn plain(response: Response) -> Reply {
    match response {
        Response::Ok => Reply::OK,
        Response::Value(value) => Reply::Bulk(value),
        Response::Nil => Reply::Null,
        Response::Count(count) => Reply::Integer(count),
        Response::Yes => Reply::Integer(1),
        Response::No => Reply::Integer(0),
        Response::List(items) => Reply::Array(items.into_iter().map(Reply::Bulk).collect()),
        Response::Each(responses) => Reply::Array(responses.into_iter().map(plain).collect()),
        Response::Lasts(_) => Reply::Bulk(response.to_string().into()),
        Response::Error(error) => Reply::Error(error.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valkeys_way_to_release_a_lock_is_ours() {
        let commands = |name, arguments: &[&str]| {
            translate(name, &Vec::from_iter(arguments.iter().map(|&word| word.into()))).unwrap().commands
        };
        assert_eq!(commands("DELIFEQ", &["lock", "me"]), commands("DELEX", &["lock", "IFEQ", "me"]));
    }

    #[test]
    fn no_error_speaks_of_another_command_than_the_one_that_was_sent() {
        let names: Vec<_> = KNOWN.split(' ').chain(["SSET", "SHAS", "SDEL"]).collect();
        for name in KNOWN.split(' ') {
            for (word, count) in
                ["", "1", "x"].into_iter().flat_map(|word| [0, 1, 2, 3, 4, 202].map(|it| (word, it)))
            {
                let Err(why) = translate(name, &vec![word.into(); count]) else { continue };
                let why = why.replace("NX, XX and GET", "").to_ascii_uppercase().replace("EXPIRE TIME", "");
                let mut named = why.split([' ', '`', '\'', ':']).filter(|word| names.contains(word));
                assert!(why.contains(name) && named.all(|word| word == name), "{name} with {count}: {why}");
            }
        }
    }
}
