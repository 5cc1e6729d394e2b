//! Finds the commands that Redis reads in one way and the script language in another, and offers both readings.
//!
//! Each reading is offered in a spelling that has only this one meaning, so that it can also be typed.

use std::collections::BTreeSet;

use super::spans::{replace, source, sources};
use super::{Ambiguity, Source};
use crate::script::text::Word;
use crate::store::command::is_address;
use crate::store::text::{quoted, word};
use crate::words::language::phrase;

/// Refuses a command with two readings.
pub(super) fn check(line: &str, command: &[Word], origin: Source) -> Result<(), Ambiguity> {
    let is_for_redis = origin == Source::Redis;
    match command {
        [name, pattern] if name.is("keys") => {
            check_pattern(line, name, pattern, pattern)?;
            if is_for_redis { require_star(line, name, pattern, pattern) } else { Ok(()) }
        }
        [name, _, option, pattern, rest @ ..] if name.is("scan") && option.is("match") => {
            // The parser names any option but this one.
            let last = match rest {
                [] => pattern,
                [count, number] if count.is("count") => number,
                _ => return Ok(()),
            };
            check_pattern(line, name, pattern, last)?;
            require_star(line, name, pattern, last)
        }
        [name, _, fields @ ..] if name.is("hset") || name.is("hmset") => {
            check_fields(line, fields, if name.is("hmset") { Source::Redis } else { origin })
        }
        _ => Ok(()),
    }
}

/// Refuses `KEYS "user:*"`. Quotes make the star a letter here, but not in Redis. The command goes from `name` to `last`.
fn check_pattern(line: &str, name: &Word, pattern: &Word, last: &Word) -> Result<(), Ambiguity> {
    let has_wildcard = |text: &str| text.contains(['*', '?', '[']);
    let typed = source(line, pattern);
    // The parser deals with an unquoted `*` or `?`.
    if !has_wildcard(typed) || !pattern.is_quoted() && !typed.contains('[') {
        return Ok(());
    }
    let with = |text: &str| replace(line, name, last, &format!("KEYS {text}"));
    let letters = quoted(&pattern.value()).replace('*', r"\x2a").replace('?', r"\x3f").replace('[', r"\x5b");
    let text = String::from_utf8_lossy(&pattern.value()).into_owned();
    let prefix = text.trim_end_matches('*');
    if has_wildcard(prefix) {
        return Err(Ambiguity::new(phrase!("paste.pattern")).offering(with(&letters)));
    }
    let printed = word(prefix.as_bytes());
    let as_in_redis = if prefix.is_empty() || printed == prefix { &text } else { &printed };
    Err(Ambiguity::new(phrase!("paste.star")).offering(with(as_in_redis)).offering(with(&letters)))
}

/// Refuses Redis's `KEYS user`, which means one key there and a prefix here. The command goes from `name` to `last`.
fn require_star(line: &str, name: &Word, pattern: &Word, last: &Word) -> Result<(), Ambiguity> {
    if source(line, pattern).contains(['*', '?']) {
        return Ok(());
    }
    let key = word(&pattern.value());
    let star = if key.starts_with('"') { "" } else { "*" };
    Err(Ambiguity::new(phrase!("paste.exact"))
        .offering(replace(line, name, last, &format!("EXISTS {key}")))
        .offering(replace(line, name, last, &format!("KEYS {key}{star}"))))
}

/// Refuses `HSET links page:1 http://a.b`. Here each word would be a field with its value, and in Redis they alternate.
fn check_fields(line: &str, words: &[Word], origin: Source) -> Result<(), Ambiguity> {
    let values: Vec<Vec<u8>> = words.iter().map(Word::value).collect();
    let pairs: Option<Vec<_>> = values.iter().map(|value| split_at_colon(value)).collect();
    let (Some(pairs), Some(first), Some(last)) = (pairs, words.first(), words.last()) else { return Ok(()) };
    // Only our own form has a colon outside the quotes: `home:"St James's"`.
    if words.iter().any(|word| word.is_quoted() && word.split_once(b':').is_some()) {
        return Ok(());
    }
    let is_even = words.len().is_multiple_of(2);
    // A script prints `"home:St James's"`, in quotes that it needs. Any other quotes seem to hold a word together.
    let mut typed = words.iter().zip(sources(line, words));
    let has_own_quotes = typed.any(|(it, typed)| it.is_quoted() && typed != word(&it.value()));
    let is_whole = |(field, value): &(&[u8], &[u8])| {
        let is_prose = field.contains(&b' ') || value.starts_with(b" ");
        let is_json = field.starts_with(b"{") || field.starts_with(b"[");
        is_json || value.starts_with(b"//") || is_even && (is_time(field, value) || is_prose)
    };
    // Nobody sets a field twice, as `db:host db:5432` would.
    let repeats_field = BTreeSet::from_iter(pairs.iter().map(|(field, _)| field)).len() < pairs.len();
    let has_address = origin != Source::Lesson && values.iter().any(|value| is_address(value));
    let may_alternate = is_even && (has_own_quotes || repeats_field || has_address);
    if !(origin == Source::Redis || pairs.iter().any(is_whole) || may_alternate) {
        return Ok(());
    }
    let mut ambiguity = Ambiguity::new(phrase!("paste.fields"));
    if is_even {
        let turns: Vec<String> =
            values.as_chunks::<2>().0.iter().map(|it| print_field(&it[0], &it[1])).collect();
        ambiguity = ambiguity.offering(replace(line, first, last, &turns.join(" ")));
    }
    let fields: Vec<String> = pairs.iter().map(|(field, value)| print_field(field, value)).collect();
    Err(ambiguity.offering(replace(line, first, last, &fields.join(" "))))
}

/// Returns whether the texts around a colon look like a time of day, as in `9:30` or `2027-01-05T09:30:00`.
fn is_time(before: &[u8], after: &[u8]) -> bool {
    let hour = before.rsplit(|byte| *byte == b'T').next().unwrap_or(before);
    let begins_with_digit = before.first().is_some_and(u8::is_ascii_digit);
    let has_hour = begins_with_digit && (1..=2).contains(&hour.len()) && hour.iter().all(u8::is_ascii_digit);
    has_hour && after.iter().take_while(|byte| byte.is_ascii_digit()).count() == 2
}

fn split_at_colon(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let colon = bytes.iter().position(|byte| *byte == b':')?;
    Some((&bytes[..colon], &bytes[colon + 1..]))
}

fn print_field(field: &[u8], value: &[u8]) -> String {
    let is_name = field.iter().all(u8::is_ascii_alphanumeric);
    format!("{}:{}", if is_name { word(field) } else { quoted(field) }, quoted(value))
}
