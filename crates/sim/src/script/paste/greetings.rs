//! Recognises the lines of a tutorial that only greet or inspect a server of Redis or etcd.
//!
//! They are no commands of the store, and change nothing, so the page can answer or skip them.

use super::{programs, shorten};
use crate::script::text::{self, Word};
use crate::words::language::{Phrase, phrase};

/// The first words of the commands that show the servers, which the ring does too.
const ABOUT_SERVERS: [&str; 7] = [
    "member list",
    "endpoint health",
    "endpoint status",
    "endpoint hashkv",
    "cluster info",
    "cluster nodes",
    "role",
];

/// The first words of the commands about the program or the connection.
const ABOUT_PROGRAM: [&str; 12] = [
    "version",
    "info",
    "hello",
    "auth",
    "time",
    "alarm list",
    "config get",
    "client id",
    "client info",
    "client list",
    "client getname",
    "client setname",
];

/// Returns the page's answer to a line that only greets or inspects a server; `None` for any other line.
pub fn answer(line: &str) -> Option<Phrase> {
    let words = text::words(line).ok()?;
    let reply = |text: String| phrase!("paste.greeting", answer = text);
    // Another command may follow a semicolon or a program's name. etcdctl's `auth enable` changes something.
    let may_do_more = line.contains(';')
        || line.split_whitespace().any(programs::is_call)
        || words.get(1).is_some_and(|it| it.is("enable") || it.is("disable"));
    Some(match &words[..] {
        [name] if name.is("ping") => reply("PONG".into()),
        [name, text] if name.is("ping") || name.is("echo") => {
            reply(shorten(&String::from_utf8_lossy(&text.value())))
        }
        [name, database] if name.is("select") && database.is("0") => phrase!("paste.skipped.select"),
        [name] if name.is("dbsize") => phrase!("paste.skipped.size"),
        // These take no argument. A shell's `time` runs the command after it.
        [name, next, ..]
            if ["time", "role", "version"].iter().any(|it| name.is(it))
                && !next.starts_with_unquoted(b'-') =>
        {
            return None;
        }
        _ if may_do_more => return None,
        _ if ABOUT_SERVERS.iter().any(|start| begins_with(&words, start)) => phrase!("paste.skipped.servers"),
        _ if ABOUT_PROGRAM.iter().any(|start| begins_with(&words, start)) => phrase!("paste.skipped.program"),
        _ => return None,
    })
}

fn begins_with(words: &[Word], start: &str) -> bool {
    start.split(' ').enumerate().all(|(nth, wanted)| words.get(nth).is_some_and(|word| word.is(wanted)))
}
