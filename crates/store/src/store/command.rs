//! The store's commands.
//!
//! [`Command::words`] and [`Command::parse`] convert between a command and a list of words. Commands that
//! only read need not go through the log.
//!
//! A hash field is one word, `field:value`, split at the first `:`. If a field's name contains a `:`, the
//! words are instead an empty word followed by alternating fields and values; this prints as `"a:b":c`.

use core::net::Ipv6Addr;
use std::fmt;

use super::multi::UNGUARDED;
use super::{Bytes, Comparison, Usage, WatchTarget};
use super::{duration, text};

/// A command of the store.
///
/// [`Command::parse`] ensures that keys, fields and lists are not empty, and that nothing is longer than
/// [`MAX_LENGTH`](super::MAX_LENGTH). A `ttl` is in microseconds of log time, and at least 1. A `Cas` with
/// `expected: None` succeeds only if the key does not exist.
///
/// `SetIf` is `SET … XX` if `exists` is true, and `SET … NX` otherwise. `SetIfValue` is `SET` with `IFEQ` or `IFNE`.
/// Build a `Multi` with [`Command::multi`]: `is_guarded` is true only if the transaction has a `Cas`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    Set { key: Bytes, value: Bytes, ttl: Option<u64> },
    Get { key: Bytes },
    Del { keys: Vec<Bytes> },
    HSet { key: Bytes, fields: Vec<(Bytes, Bytes)> },
    HGet { key: Bytes, field: Bytes },
    HDel { key: Bytes, fields: Vec<Bytes> },
    SSet { key: Bytes, members: Vec<Bytes> },
    SHas { key: Bytes, member: Bytes },
    SDel { key: Bytes, members: Vec<Bytes> },
    Expire { key: Bytes, ttl: u64 },
    Persist { key: Bytes },
    Ttl { key: Bytes },
    Incr { key: Bytes, by: i64 },
    Append { key: Bytes, value: Bytes },
    Cas { key: Bytes, expected: Option<Bytes>, new: Bytes },
    GetDel { key: Bytes },
    StrLen { key: Bytes },
    Exists { keys: Vec<Bytes> },
    Type { key: Bytes },
    Keys { prefix: Bytes },
    HGetAll { key: Bytes },
    HKeys { key: Bytes },
    HLen { key: Bytes },
    SMembers { key: Bytes },
    SCard { key: Bytes },
    History { key: Bytes },
    Multi { commands: Vec<Command>, is_guarded: bool },
    Watch { watched: WatchTarget },
    Unwatch,
    SetIf { key: Bytes, value: Bytes, ttl: Option<u64>, exists: bool },
    SetIfValue { key: Bytes, value: Bytes, lifetime: Lifetime, comparison: Comparison },
    DelEx { key: Bytes, comparison: Comparison },
}

/// How long a key lives after a `SET` with `IFEQ` or `IFNE`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lifetime {
    Unlimited,
    /// `TTL`, in microseconds of log time.
    Limited(u64),
    /// `KEEPTTL`: the key keeps its deadline, if it has one.
    Kept,
}

/// The argument of `CAS` that means "the key does not exist".
pub(super) const ABSENT: &[u8] = b"nil";

/// Returns whether a value reads like `nil`, so that as the new value of `CAS` it could be meant to delete the key.
pub fn looks_absent(value: &[u8]) -> bool {
    value.eq_ignore_ascii_case(ABSENT)
}

/// Number of characters that fit into a cell of the log view.
const MAX_SHORT_CHARS: usize = 6;

impl Command {
    /// Returns the command's name in capitals.
    pub fn name(&self) -> &'static str {
        match self {
            Command::Set { .. } | Command::SetIf { .. } | Command::SetIfValue { .. } => "SET",
            Command::Get { .. } => "GET",
            Command::Del { .. } => "DEL",
            Command::DelEx { .. } => "DELEX",
            Command::HSet { .. } => "HSET",
            Command::HGet { .. } => "HGET",
            Command::HDel { .. } => "HDEL",
            Command::SSet { .. } => "SSET",
            Command::SHas { .. } => "SHAS",
            Command::SDel { .. } => "SDEL",
            Command::Expire { .. } => "EXPIRE",
            Command::Persist { .. } => "PERSIST",
            Command::Ttl { .. } => "TTL",
            Command::Incr { .. } => "INCR",
            Command::Append { .. } => "APPEND",
            Command::Cas { .. } => "CAS",
            Command::GetDel { .. } => "GETDEL",
            Command::StrLen { .. } => "STRLEN",
            Command::Exists { .. } => "EXISTS",
            Command::Type { .. } => "TYPE",
            Command::Keys { .. } => "KEYS",
            Command::HGetAll { .. } => "HGETALL",
            Command::HKeys { .. } => "HKEYS",
            Command::HLen { .. } => "HLEN",
            Command::SMembers { .. } => "SMEMBERS",
            Command::SCard { .. } => "SCARD",
            Command::History { .. } => "HISTORY",
            Command::Multi { .. } => "MULTI",
            Command::Watch { .. } => "WATCH",
            Command::Unwatch => "UNWATCH",
        }
    }

    /// Returns the command's row of [`USAGES`](super::USAGES).
    pub fn usage(&self) -> &'static Usage {
        Usage::of(self.name().as_bytes()).expect("every command is in USAGES")
    }

    /// Whether the command never changes a store.
    pub fn reads_only(&self) -> bool {
        use Command::*;
        match self {
            Multi { commands, .. } => commands.iter().all(Command::reads_only),
            Get { .. } | StrLen { .. } | Exists { .. } | Type { .. } | Keys { .. } | Ttl { .. } => true,
            HGet { .. } | HGetAll { .. } | HKeys { .. } | HLen { .. } => true,
            SHas { .. } | SMembers { .. } | SCard { .. } => true,
            History { .. } | Watch { .. } | Unwatch => true,
            Set { .. } | SetIf { .. } | SetIfValue { .. } | Cas { .. } | Incr { .. } | Append { .. } => false,
            Del { .. } | DelEx { .. } | GetDel { .. } | Expire { .. } | Persist { .. } => false,
            HSet { .. } | HDel { .. } | SSet { .. } | SDel { .. } => false,
        }
    }

    /// Returns the keys that the command names. Prefixes, as in `KEYS`, don't count.
    pub fn keys(&self) -> Vec<&Bytes> {
        self.parts().iter().flat_map(Command::own_keys).collect()
    }

    /// Whether the command is or contains `KEYS`, whose answer can depend on any key.
    pub fn reads_all_keys(&self) -> bool {
        self.parts().iter().any(|part| matches!(part, Command::Keys { .. }))
    }

    fn own_keys(&self) -> &[Bytes] {
        match self {
            Command::Del { keys } | Command::Exists { keys } => keys,
            Command::Keys { .. } | Command::Multi { .. } | Command::Unwatch => &[],
            Command::Watch { watched } if watched.prefix => &[],
            Command::Watch { watched: WatchTarget { name: key, .. } }
            | Command::Set { key, .. }
            | Command::SetIf { key, .. }
            | Command::SetIfValue { key, .. }
            | Command::DelEx { key, .. }
            | Command::Get { key }
            | Command::HSet { key, .. }
            | Command::HGet { key, .. }
            | Command::HDel { key, .. }
            | Command::SSet { key, .. }
            | Command::SHas { key, .. }
            | Command::SDel { key, .. }
            | Command::Expire { key, .. }
            | Command::Persist { key }
            | Command::Ttl { key }
            | Command::Incr { key, .. }
            | Command::Append { key, .. }
            | Command::Cas { key, .. }
            | Command::GetDel { key }
            | Command::StrLen { key }
            | Command::Type { key }
            | Command::HGetAll { key }
            | Command::HKeys { key }
            | Command::HLen { key }
            | Command::SMembers { key }
            | Command::SCard { key }
            | Command::History { key } => std::slice::from_ref(key),
        }
    }

    /// Returns the first key, or an empty slice if there is none.
    pub fn key(&self) -> &[u8] {
        self.keys().first().map_or(&[], |key| key.as_slice())
    }

    /// Returns words that parse back to this command. The exception is a `MULTI` with an argument that ends
    /// in `;`.
    pub fn words(&self) -> Vec<Bytes> {
        let mut words = Vec::with_capacity(4);
        words.push(self.name().into());
        words.extend_from_slice(self.own_keys());
        match self {
            Command::Incr { by: 1, .. } => {}
            Command::Incr { by, .. } => words.push(by.to_string().into()),
            Command::Cas { expected, new, .. } => {
                words.extend([expected.as_deref().unwrap_or(ABSENT).into(), new.clone()]);
            }
            Command::Watch { watched } if watched.prefix => {
                words.extend(["PREFIX".into(), watched.name.clone()]);
            }
            Command::Keys { prefix } => words.extend(Some(prefix.clone()).filter(|all| !all.is_empty())),
            Command::Set { value, ttl, .. } | Command::SetIf { value, ttl, .. } => {
                words.push(value.clone());
                words.extend(ttl.iter().flat_map(|ttl| ["TTL".into(), duration::print(*ttl).into()]));
                if let Command::SetIf { exists, .. } = self {
                    words.push(if *exists { "XX" } else { "NX" }.into());
                }
            }
            Command::SetIfValue { value, lifetime, comparison, .. } => {
                words.push(value.clone());
                match lifetime {
                    Lifetime::Unlimited => {}
                    Lifetime::Limited(ttl) => words.extend(["TTL".into(), duration::print(*ttl).into()]),
                    Lifetime::Kept => words.push("KEEPTTL".into()),
                }
                words.extend(comparison.words());
            }
            Command::DelEx { comparison, .. } => words.extend(comparison.words()),
            Command::Expire { ttl, .. } => words.push(duration::print(*ttl).into()),
            Command::Append { value: word, .. }
            | Command::HGet { field: word, .. }
            | Command::SHas { member: word, .. } => words.push(word.clone()),
            Command::Multi { commands, .. } => {
                words.extend(self.has_unguarded_cas().then(|| UNGUARDED.into()));
                let parts: Vec<Vec<Bytes>> = commands.iter().map(Command::words).collect();
                words.extend(parts.join(&Bytes::from(*b";")));
                words.push("EXEC".into());
            }
            Command::HSet { fields, .. } if fields.iter().any(has_colon) => {
                words.push(Bytes::new());
                words.extend(fields.iter().flat_map(|(field, value)| [field.clone(), value.clone()]));
            }
            Command::HSet { fields, .. } => words.extend(fields.iter().map(pair)),
            Command::HDel { fields: list, .. }
            | Command::SSet { members: list, .. }
            | Command::SDel { members: list, .. } => words.extend_from_slice(list),
            _ => {}
        }
        words
    }

    /// Abbreviates the command for a cell of the log view: `x 1`, `+tag`, `-x`.
    pub fn short(&self) -> String {
        let key = text::escaped(self.key());
        let shown = match self {
            Command::Set { value, .. } => format!("{key} {}", text::escaped(value)),
            Command::Del { .. } => format!("-{key}"),
            Command::HSet { fields, .. } => {
                format!("{key}.{}", fields.first().map_or_else(String::new, assignment))
            }
            Command::HGet { field, .. } => format!("{key}.{}?", text::escaped(field)),
            Command::HDel { fields, .. } => format!("-{key}.{}", escape_first_word(fields)),
            Command::SSet { .. } => format!("+{key}"),
            Command::SHas { member, .. } => format!("{key}/{}?", text::escaped(member)),
            Command::SDel { members, .. } => format!("-{key}/{}", escape_first_word(members)),
            Command::Expire { .. } => format!("{key} ttl"),
            Command::Persist { .. } => format!("{key} keep"),
            Command::Ttl { .. } => format!("{key} ttl?"),
            Command::Incr { by, .. } => format!("{key}{by:+}"),
            Command::Append { value, .. } => format!("{key}…{}", text::escaped(value)),
            Command::Cas { new, .. }
            | Command::SetIf { value: new, .. }
            | Command::SetIfValue { value: new, .. } => {
                format!("{key}→{}", text::escaped(new))
            }
            Command::GetDel { .. } | Command::DelEx { .. } => format!("-{key}?"),
            Command::Keys { prefix } => format!("{}*?", text::escaped(prefix)),
            Command::History { .. } => format!("{key}@?"),
            Command::Watch { .. } => format!("{key}!"),
            Command::Unwatch => "!".into(),
            Command::Multi { commands, .. } => {
                format!("[{}]", commands.iter().map(Command::short).collect::<Vec<_>>().join(","))
            }
            _ => format!("{key}?"),
        };
        text::cut(&shown, MAX_SHORT_CHARS)
    }
}

/// Prints the command as a user would type it.
impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Command::Multi { commands, .. } = self {
            let parts: Vec<String> = commands.iter().map(Command::to_string).collect();
            return f.write_str(&self.format_multi(&parts));
        }
        if let Command::Cas { key, expected, new } = self
            && looks_absent(new)
        {
            let expected = text::argument(expected.as_deref().unwrap_or(ABSENT));
            return write!(f, "CAS {} {expected} {}", text::argument(key), text::quoted(new));
        }
        if let Command::HSet { key, fields } = self {
            write!(f, "HSET {}", text::argument(key))?;
            return fields.iter().try_for_each(|field| write!(f, " {}", format_field(field)));
        }
        if let Command::Keys { prefix } = self
            && !prefix.is_empty()
        {
            // Redis takes these signs for wildcards, even in quotes.
            let printed =
                text::argument(prefix).replace('*', r"\x2a").replace('?', r"\x3f").replace('[', r"\x5b");
            return write!(f, "KEYS {printed}");
        }
        let is_list = matches!(
            self,
            Command::Del { .. } | Command::HDel { .. } | Command::SSet { .. } | Command::SDel { .. }
        );
        let compares = matches!(self, Command::SetIfValue { .. } | Command::DelEx { .. });
        let words = self.words();
        let print = |(nth, word): (usize, &Bytes)| {
            let is_compared = compares && nth + 1 == words.len();
            let needs_quotes = is_list && is_option(word) || is_compared && looks_absent(word);
            if needs_quotes { text::quoted(word) } else { text::argument(word) }
        };
        f.write_str(&Vec::from_iter(words.iter().enumerate().map(print)).join(" "))
    }
}

/// Prints a command for a text that becomes a part of the store's state. All releases must agree on the result, so
/// this function never changes, unlike the quotes that `Display` chooses.
pub(super) fn format_for_state(command: &Command) -> String {
    let Command::HSet { key, fields } = command else {
        return Vec::from_iter(command.words().iter().map(|word| text::word(word))).join(" ");
    };
    let print = |field: &(Bytes, Bytes)| match has_colon(field) {
        true => format!("{}:{}", text::quoted(&field.0), text::word(&field.1)),
        false => text::word(&pair(field)),
    };
    format!("HSET {} {}", text::word(key), Vec::from_iter(fields.iter().map(print)).join(" "))
}

fn pair((field, value): &(Bytes, Bytes)) -> Bytes {
    [field, &b":"[..], value].concat()
}

fn has_colon((field, _): &(Bytes, Bytes)) -> bool {
    field.contains(&b':')
}

/// Prints `field:value`. The value gets quotes of its own if the whole could be one word of Redis, such as `9:30`.
fn format_field(field: &(Bytes, Bytes)) -> String {
    let (name, value) = field;
    let whole = text::word(&pair(field));
    let is_name =
        name.first().is_some_and(|first| !first.is_ascii_digit()) && text::word(name).as_bytes() == name;
    let is_value = !value.starts_with(b"//") && !value.starts_with(b" ");
    if has_colon(field) {
        format!("{}:{}", text::quoted(name), text::argument(value))
    } else if is_name && is_value && !is_address(&pair(field)) && whole == text::argument(&pair(field)) {
        whole
    } else {
        format!("{}:{}", text::argument(name), text::quoted(value))
    }
}

/// Returns whether a word with a colon could be a network address: `10.0.0.1:2379`, `db.example.org:5432` or `fe80::1`.
pub fn is_address(word: &[u8]) -> bool {
    let word = String::from_utf8_lossy(word);
    let before_colon = word.split(':').next().unwrap_or_default();
    let host = before_colon.rsplit('@').next().unwrap_or_default().trim_end_matches('.');
    let labels: Vec<&str> = host.split('.').collect();
    let is_label = |label: &&str| {
        !label.is_empty() && label.chars().all(|it| it.is_alphanumeric() || it == '-' || it == '_')
    };
    let is_number = |label: &&str| label.bytes().all(|byte| byte.is_ascii_digit());
    let is_version_4 = labels.len() == 4 && labels.iter().all(is_number);
    let is_host_name = labels.len() > 1 && !labels.last().is_some_and(is_number);
    let is_version_6 = word.split(['%', '/']).next().unwrap_or_default().parse::<Ipv6Addr>().is_ok();
    labels.iter().all(is_label) && (is_version_4 || is_host_name) || is_version_6
}

/// Returns whether a word is an option of some command, here or in Redis. In a list of keys or members, it needs quotes.
fn is_option(word: &[u8]) -> bool {
    let options = [
        "ifeq", "ifne", "ifdeq", "ifdne", "ttl", "ex", "px", "exat", "pxat", "expire", "pexpire", "nx", "xx",
        "keepttl",
    ];
    options.iter().any(|option| word.eq_ignore_ascii_case(option.as_bytes()))
}

fn assignment((field, value): &(Bytes, Bytes)) -> String {
    format!("{} {}", text::escaped(field), text::escaped(value))
}

fn escape_first_word(words: &[Bytes]) -> String {
    words.first().map_or_else(String::new, |word| text::escaped(word))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::random;

    fn parse(line: &str) -> Command {
        Command::parse(&random::words(line)).unwrap()
    }

    #[test]
    fn commands_are_abbreviated_for_the_log_view() {
        let check = |line: &str, short: &str| assert_eq!(parse(line).short(), short, "{line}");
        check("SET x 1", "x 1");
        check("SET x 1000000", "x 100…");
        check("SET x \n", "x \\n");
        check("SET x \u{7}", "x \\u{…");
        check("SET ключ 1", "ключ 1");
        check("GET x", "x?");
        check("DEL x", "-x");
        check("DEL x y", "-x");
        check("HSET h k:1", "h.k 1");
        check("HGET h k", "h.k?");
        check("HDEL h k", "-h.k");
        check("SSET tag a", "+tag");
        check("SHAS s v", "s/v?");
        check("SDEL tag a", "-tag/a");
        check("SET x 1 TTL 5ms", "x 1");
        check("EXPIRE x 5ms", "x ttl");
        check("PERSIST x", "x keep");
        check("TTL x", "x ttl?");
        check("INCR n", "n+1");
        check("INCR n -20", "n-20");
        check("APPEND x 1", "x…1");
        check("CAS x 1 2", "x→2");
        check("GETDEL x", "-x?");
        check("KEYS us", "us*?");
        check("HLEN h", "h?");
    }

    #[test]
    fn a_command_prints_as_one_would_type_it() {
        let check = |line: &str, printed: &str| assert_eq!(parse(line).to_string(), printed);
        check("set x 1", "SET x 1");
        check("set x a=b", "SET x \"a=b\"");
        check("set x say\"hi", "SET x \"say\\\"hi\"");
        check("hset h k:1 l:2", "HSET h k:1 l:2");
        check("hset h k:#", "HSET h \"k:#\"");
        check("set x 1 ttl 0.5s", "SET x 1 TTL 500ms");
        check("expire x 1500us", "EXPIRE x 1500us");
        check("incr n 1", "INCR n");
        check("cas x nil 1", "CAS x nil 1");
        check("cas x 1 nil", "CAS x 1 \"nil\"");
        check("set x 2 keepttl ifeq a", "SET x 2 KEEPTTL IFEQ a");
        check("delex x ifne a", "DELEX x IFNE a");
        check("delex x", "DEL x");
        check("keys", "KEYS");
    }

    #[test]
    fn every_command_knows_its_key_and_its_usage() {
        for usage in crate::store::USAGES {
            let command = parse(usage.examples[0]);
            let words = command.words();
            let named: &[u8] = match usage.name {
                "KEYS" | "UNWATCH" => b"",
                "MULTI" => &words[2],
                _ => &words[1],
            };
            assert_eq!(command.key(), named, "{}", usage.name);
            assert_eq!(command.usage(), usage);
            let is_described_as_read =
                ["Reads", "Asks", "Counts", "Lists"].iter().any(|verb| usage.summary.starts_with(verb));
            assert_eq!(command.reads_only(), is_described_as_read, "{}", usage.name);
        }
        assert_eq!(parse("DEL x y").keys(), [b"x", b"y"]);
        assert_eq!(parse("MULTI SET x 1; KEYS; DEL y z EXEC").keys(), [b"x", b"y", b"z"]);
    }

    proptest! {
        #[test]
        fn words_round_trip(command in random::command()) {
            prop_assert_eq!(Command::parse(&command.words()), Ok(command));
        }

        #[test]
        fn abbreviations_fit_and_have_no_control_characters(command in random::command()) {
            let short = command.short();
            prop_assert!(short.chars().count() <= MAX_SHORT_CHARS);
            prop_assert!(!short.chars().any(char::is_control));
        }
    }
}
