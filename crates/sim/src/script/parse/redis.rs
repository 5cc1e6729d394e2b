//! Translates Redis commands: `SADD tag a` becomes `SSET tag a`, and `SET x 1 EX 10` becomes `SET x 1 TTL 10s`.
//!
//! This only happens after our own syntax has failed. For an unsupported command, the error names the closest one.

use super::options::{has_options_of_set, is_comparison, is_condition};
use crate::script::error::{Error, Span};
use crate::script::meanings::Meanings;
use crate::script::measures;
use crate::script::problem::{MAX_OFFER_LETTERS, Problem};
use crate::script::settings::{SettingInfo, resembles_setting};
use crate::script::text::Word;
use crate::store::{duration, text};
use crate::words::language::phrase;

/// How a Redis command is translated.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Translation {
    /// Only the name differs.
    Renamed(&'static str),
    /// A `MULTI` with one command per argument. The number says how many leading arguments they share.
    PerArgument(&'static str, usize),
    /// A command that takes a time, and its default unit.
    Time(&'static str, &'static str),
    /// A special case with its own code.
    Special,
    /// Unsupported; holds the closest command.
    Unsupported(&'static str),
    /// Unsupported, and mostly used to release or renew a lock.
    ForLocks,
}

const COMMANDS: &[(&str, Translation)] = &[
    ("sadd", Translation::Renamed("SSET")),
    ("srem", Translation::Renamed("SDEL")),
    ("sismember", Translation::Renamed("SHAS")),
    ("smismember", Translation::PerArgument("SHAS", 1)),
    ("hmset", Translation::Renamed("HSET")),
    ("hmget", Translation::PerArgument("HGET", 1)),
    ("mget", Translation::PerArgument("GET", 0)),
    ("mset", Translation::Special),
    ("unlink", Translation::Renamed("DEL")),
    ("delete", Translation::Renamed("DEL")),
    ("incrby", Translation::Renamed("INCR")),
    ("decr", Translation::Special),
    ("decrby", Translation::Special),
    ("pttl", Translation::Renamed("TTL")),
    ("expire", Translation::Time("EXPIRE", "s")),
    ("pexpire", Translation::Time("EXPIRE", "ms")),
    ("set", Translation::Special),
    ("setnx", Translation::Special),
    ("setex", Translation::Special),
    ("psetex", Translation::Special),
    ("getset", Translation::Special),
    ("scan", Translation::Special),
    ("delifeq", Translation::Special),
    ("eval", Translation::ForLocks),
    ("evalsha", Translation::ForLocks),
    ("fcall", Translation::ForLocks),
    ("script", Translation::ForLocks),
    ("cad", Translation::ForLocks),
    ("unlock", Translation::ForLocks),
    ("hexists", Translation::Unsupported("HGET key field")),
    ("hvals", Translation::Unsupported("HGETALL key")),
    ("hsetnx", Translation::Unsupported("HSET key field:value")),
    ("hincrby", Translation::Unsupported("HSET key field:value")),
    ("getrange", Translation::Unsupported("GET key")),
    ("sunion", Translation::Unsupported("SMEMBERS key")),
    ("sinter", Translation::Unsupported("SMEMBERS key")),
    ("sdiff", Translation::Unsupported("SMEMBERS key")),
    ("msetnx", Translation::Unsupported("MULTI CAS x nil 1; CAS y nil 2 EXEC")),
    ("rename", Translation::Unsupported("MULTI DEL old; SET new value EXEC")),
    ("lpush", Translation::Unsupported("APPEND key value")),
    ("rpush", Translation::Unsupported("APPEND key value")),
    ("zadd", Translation::Unsupported("HSET key field:value")),
    ("spop", Translation::Unsupported("SDEL key member")),
    ("ping", Translation::Unsupported("GET key")),
    ("dbsize", Translation::Unsupported("KEYS")),
    ("exec", Translation::Unsupported("MULTI SET x 1; INCR n EXEC")),
    ("discard", Translation::Unsupported("MULTI SET x 1; INCR n EXEC")),
    ("flushall", Translation::Unsupported("DEL key …")),
    ("flushdb", Translation::Unsupported("DEL key …")),
    ("subscribe", Translation::Unsupported("WATCH key")),
    ("psubscribe", Translation::Unsupported("WATCH PREFIX prefix")),
];

/// Returns whether a word is a known Redis command.
pub fn is_command(word: &Word) -> bool {
    COMMANDS.iter().any(|(name, _)| word.is(name))
}

/// Translates a Redis command, or returns `None` if it is not one.
pub fn translate(words: &[Word]) -> Option<Result<Vec<Word>, Error>> {
    let (first, rest) = words.split_first()?;
    let (_, form) = COMMANDS.iter().find(|(name, _)| first.is(name))?;
    let name = |name: &str| Word::typed(name, first.span);
    Some(match *form {
        Translation::Renamed(_) if first.is("incrby") && rest.len() < 2 => {
            Err(first.error("`INCRBY` needs a key and an amount: `INCRBY key 5`"))
        }
        Translation::Renamed(ours) => Ok([vec![name(ours)], rest.to_vec()].concat()),
        Translation::PerArgument(ours, before) if rest.len() > before => Ok(multi(
            first,
            rest[before..]
                .iter()
                .map(|word| [&[name(ours)], &rest[..before], std::slice::from_ref(word)].concat()),
        )),
        Translation::PerArgument(ours, _) => Ok([vec![name(ours)], rest.to_vec()].concat()),
        Translation::Time(ours, unit) => {
            let [key, time @ ..] = rest else { return Some(Ok(vec![name(ours)])) };
            Ok([vec![name(ours), key.clone()], with_unit(time, unit)].concat())
        }
        Translation::Unsupported(near) => {
            Err(first.error(Problem::UnsupportedCommand { word: first.name(), closest: near }))
        }
        Translation::ForLocks => Err(first.error(describe_locks(first, rest))),
        Translation::Special => return translate_special(first, rest),
    })
}

/// Names the store's commands for locks. They have the key and the owner of `EVAL script 1 key owner` or `CAD key owner`.
fn describe_locks(first: &Word, rest: &[Word]) -> Problem {
    let arguments = match rest {
        [_, count, key, owner, ..] if count.is("1") => Some([key, owner]),
        [key, owner] if first.is("cad") || first.is("unlock") => Some([key, owner]),
        _ => None,
    };
    let printed = arguments.map(|words| words.map(|word| text::argument(&word.value())));
    let are_short = |words: &[String; 2]| words.concat().chars().count() <= MAX_OFFER_LETTERS / 4;
    let [key, owner] = printed.filter(are_short).unwrap_or_else(|| ["lock".into(), "me".into()]);
    Problem::ForeignLock { word: first.name(), key, owner }
}

/// Wraps several commands in a `MULTI`.
fn multi(first: &Word, commands: impl Iterator<Item = Vec<Word>>) -> Vec<Word> {
    let typed = |text: &str| Word::typed(text, first.span);
    let parts: Vec<Vec<Word>> = commands.collect();
    if let [one] = parts.as_slice() {
        return one.clone();
    }
    [vec![typed("MULTI")], parts.join(&typed(";")), vec![typed("EXEC")]].concat()
}

fn translate_special(first: &Word, rest: &[Word]) -> Option<Result<Vec<Word>, Error>> {
    let typed = |text: &str| Word::typed(text, first.span);
    let name = first.unquoted_text()?.to_ascii_lowercase();
    Some(Ok(match (name.as_str(), rest) {
        ("set", [key, sign, value])
            if sign.is("=") && key.unquoted_text().is_none_or(|name| SettingInfo::named(&name).is_none()) =>
        {
            vec![typed("SET"), key.clone(), value.clone()]
        }
        ("set", [_, _, option]) if option.is("get") => {
            return translate_special(&typed("getset"), &rest[..2]);
        }
        ("set", [key, value, options @ ..]) if !options.is_empty() => return set(first, key, value, options),
        ("delifeq", [key, value]) => vec![typed("DELEX"), key.clone(), typed("IFEQ"), value.clone()],
        ("setnx", [key, value]) => vec![typed("CAS"), key.clone(), typed("nil"), value.clone()],
        ("setex" | "psetex", [key, time, value]) => {
            let unit = if name == "setex" { "s" } else { "ms" };
            let set = vec![typed("SET"), key.clone(), value.clone(), typed("TTL")];
            [set, with_unit(std::slice::from_ref(time), unit)].concat()
        }
        ("getset", [key, value]) => multi(
            first,
            [vec![typed("GET"), key.clone()], vec![typed("SET"), key.clone(), value.clone()]].into_iter(),
        ),
        ("mset", pairs) if !pairs.is_empty() && pairs.len().is_multiple_of(2) => {
            multi(first, pairs.as_chunks::<2>().0.iter().map(|pair| [&[typed("SET")], &pair[..]].concat()))
        }
        ("decr", [key]) => vec![typed("INCR"), key.clone(), typed("-1")],
        ("decrby", [key, by]) => {
            let by_text = by.unquoted_text()?;
            let opposite = by_text.strip_prefix('-').map_or_else(|| format!("-{by_text}"), String::from);
            vec![typed("INCR"), key.clone(), Word::typed(&opposite, by.span)]
        }
        ("scan", [_]) => vec![typed("KEYS")],
        ("scan", [_, word, pattern, options @ ..])
            if word.is("match") && (are_harmless(options) || first.meanings() == Meanings::Old) =>
        {
            vec![typed("KEYS"), pattern.clone()]
        }
        ("set", _) => return None,
        _ => {
            let usage = match name.as_str() {
                "delifeq" => "DELIFEQ key value",
                "setnx" => "SETNX key value",
                "setex" | "psetex" => "SETEX key 10 value",
                "getset" => "GETSET key value",
                "mset" => "MSET key value key value",
                "decr" => "DECR key",
                "decrby" => "DECRBY key 2",
                _ => "KEYS [prefix]",
            };
            return Some(Err(first.error(format!("expected `{usage}`"))));
        }
    }))
}

/// Returns whether the words after a pattern of `SCAN` leave its result unchanged. `COUNT` only sets the size of a page.
fn are_harmless(options: &[Word]) -> bool {
    options.is_empty() || matches!(options, [name, _] if name.is("count"))
}

/// Translates the options of `SET`: `EX 10`, `PX 500`, `NX`, `XX`, `IFEQ old` and `IFNE old`, in any order.
fn set(first: &Word, key: &Word, value: &Word, options: &[Word]) -> Option<Result<Vec<Word>, Error>> {
    let typed = |text: &str| Word::typed(text, first.span);
    let compares = options.iter().any(is_comparison);
    let mut lifetime: Option<Vec<Word>> = None;
    let mut condition: Option<&[Word]> = None;
    let mut gets = false;
    let mut rest = options;
    while let [option, more @ ..] = rest {
        let from_option = std::mem::replace(&mut rest, more);
        let unit = [("ex", "s"), ("px", "ms"), ("ttl", "")].iter().find(|(name, _)| option.is(name));
        match unit {
            Some((_, unit)) if lifetime.is_none() => {
                let is_option = |word: &Word| {
                    is_condition(word) || ["ex", "px", "get", "keepttl"].iter().any(|name| word.is(name))
                };
                let end = more.iter().position(is_option).unwrap_or(more.len());
                lifetime = Some([vec![typed("TTL")], with_unit(&more[..end], unit)].concat());
                rest = &more[end..];
            }
            None if condition.is_none() && is_condition(option) => {
                let (words, after) =
                    from_option.split_at(from_option.len().min(1 + usize::from(is_comparison(option))));
                condition = Some(words);
                rest = after;
            }
            None if compares && lifetime.is_none() && option.is("keepttl") => {
                lifetime = Some(vec![option.clone()])
            }
            None if compares && option.is("get") => gets = true,
            None if !has_options_of_set(options) => {
                return Some(Err(option.error(describe_further_words(first, key, value, options))));
            }
            _ => return None,
        }
    }
    let mut set = vec![typed("SET"), key.clone(), value.clone()];
    set.extend(lifetime.unwrap_or_default());
    set.extend_from_slice(condition.unwrap_or_default());
    let get = gets.then(|| vec![typed("GET"), key.clone()]);
    Some(Ok(multi(first, get.into_iter().chain([set]))))
}

/// Explains a `SET` whose value is followed by words that aren't options. There must be at least one.
fn describe_further_words(first: &Word, key: &Word, value: &Word, further: &[Word]) -> Problem {
    // `set latency 10 ms` is a mistyped setting, and no write.
    let setting = key.unquoted_text().and_then(|name| resembles_setting(name.trim_end_matches(':')));
    if let Some(name) = setting.filter(|_| first.bytes() != b"SET") {
        return Problem::TwoReadings(phrase!("mistake.setting_or_key", name = name));
    }
    let whole = value.up_to(&further[further.len() - 1]).bytes();
    let corrected = format!("{} {}", text::argument(&key.value()), text::quoted(&whole));
    // Words that a translation has made up aren't in the line.
    let is_usable = !whole.is_empty() && corrected.chars().count() <= MAX_OFFER_LETTERS;
    let corrected = if is_usable { corrected } else { "key \"two words\"".into() };
    Problem::UnquotedValue { word: further[0].name(), corrected }
}

/// Normalizes a duration. A bare number gets `unit`.
fn with_unit(words: &[Word], unit: &str) -> Vec<Word> {
    let Some((first, last)) = words.first().zip(words.last()) else { return Vec::new() };
    let span: Span = first.span.to(last.span);
    let text: String = words.iter().filter_map(Word::unquoted_text).collect();
    let micros = measures::parse_duration_leniently(&text)
        .or_else(|| measures::parse_duration_leniently(&format!("{text}{unit}")));
    micros.map_or_else(|| words.to_vec(), |micros| vec![Word::typed(&duration::print(micros), span)])
}
