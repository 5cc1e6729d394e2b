//! Finds the pasted lines that would be stored or dropped against the user's intention.
//!
//! The module `readings` has the checks that every interface shares. This one adds those for other programs' commands.

use super::{PastedLine, Problem, etcdctl, first_word, greetings};
use crate::script::parse::{parse_line, without_backticks};
use crate::script::readings::punctuation::{
    ends_command, find_literal_values, find_words_to_split, is_option, split_commands,
};
use crate::script::readings::remarks;
use crate::script::readings::spans::{end_of, sources, split_at_column};
use crate::script::readings::{self, Source, request_words};
use crate::script::text::{self, Word};
use crate::store::Bytes;
use crate::words::language::phrase;

/// Splits `DEL a; DEL b` into two lines. A semicolon at the end of a line is also dropped in a transaction, and if each of
/// several commands has one.
pub(super) fn split_at_semicolons(lines: Vec<PastedLine>, problems: &mut Vec<Problem>) -> Vec<PastedLine> {
    let has_semicolon = |line: &PastedLine| request_words(&line.text).last().is_some_and(ends_command);
    let is_style = lines.len() > 1 && lines.iter().all(has_semicolon);
    let (mut split, mut is_in_transaction) = (Vec::new(), false);
    for PastedLine { number, text, .. } in lines {
        let mut text = text.as_str();
        while let Some((statement, rest)) = split_off_statement(text) {
            split.push(PastedLine { number, part: split.len(), text: statement.into() });
            text = rest;
        }
        let words = find_words_to_split(text);
        let has_word = |name: &str| words.iter().any(|word| word.split(b';')[0].is(name));
        is_in_transaction |= words.first().is_some_and(|word| word.split(b';')[0].is("multi"));
        match split_commands(text, is_style || is_in_transaction) {
            Ok(commands) => {
                for command in commands {
                    split.push(PastedLine { number, part: split.len(), text: command.into() });
                }
            }
            Err(ambiguity) => problems.push(Problem::from(ambiguity).in_line(number)),
        }
        is_in_transaction &= !has_word("exec") && !has_word("discard");
    }
    split
}

/// Splits a chain such as `isolate S1; run 1s` after its first part, so that each part is read as if it stood alone. Returns
/// `None` for a single statement, and for a line whose semicolons may belong to a value.
fn split_off_statement(line: &str) -> Option<(&str, &str)> {
    if !line.contains(';') || parse_line(line).is_ok() || !find_words_to_split(line).is_empty() {
        return None;
    }
    let line = without_backticks(line);
    let find_semicolon = |word: &Word| match ends_command(word) {
        true => Some(end_of(word) - 1),
        false => word.split_around(b';').map(|[_, semicolon, _]| semicolon.span.column),
    };
    let (statement, rest) = split_at_column(line, text::words(line).ok()?.iter().find_map(find_semicolon)?);
    (!statement.trim().is_empty()).then(|| (statement.trim(), rest[1..].trim()))
}

/// Refuses a store command that is ambiguous. Any other line passes. `is_for_redis` says that the line was copied from
/// `redis-cli`.
pub(super) fn check(line: &str, is_for_redis: bool) -> Result<(), Problem> {
    if first_word(line).eq_ignore_ascii_case("select") && greetings::answer(line).is_none() {
        return Err(Problem::new(phrase!("paste.select")));
    }
    etcdctl::check_cluster_command(line)?;
    check_config(line)?;
    let words = request_words(line);
    if !words.is_empty() {
        remarks::check(line, &words)?;
        if let Some(prefix) = find_deleted_prefix(line, &words) {
            return Err(Problem { deleted_prefix: Some(prefix), ..Problem::new(phrase!("paste.flush")) });
        }
        let values = find_literal_values(&words);
        let mut typed = words.iter().zip(sources(line, &words));
        if let Some((_, option)) =
            typed.find(|(word, it)| is_option(it) && !values.contains(&word.span.column))
        {
            return Err(etcdctl::refuse_options(line, &words, option));
        }
    }
    Ok(readings::check(line, if is_for_redis { Source::Redis } else { Source::Typed })?)
}

/// Like [`check`], but lets `FLUSHDB` and its like pass. They are refused once their line is split, so that the line's
/// other commands are kept.
pub(super) fn check_unless_deletion(line: &str, is_for_redis: bool) -> Result<(), Problem> {
    check(line, is_for_redis).or_else(|it| if it.deleted_prefix.is_some() { Ok(()) } else { Err(it) })
}

/// Returns the prefix of the keys that `FLUSHDB`, `FLUSHALL` or `del --prefix` deletes; `None` for any other command.
fn find_deleted_prefix(line: &str, words: &[Word]) -> Option<Bytes> {
    if words[0].is("flushdb") || words[0].is("flushall") {
        return words[1..].iter().all(|it| it.is("async") || it.is("sync")).then(Bytes::new);
    }
    etcdctl::find_deleted_prefix(line, words)
}

/// Refuses Redis's `CONFIG SET`, and points to our settings. Any other line passes.
pub(super) fn check_config(line: &str) -> Result<(), Problem> {
    match line.split_whitespace().collect::<Vec<_>>()[..] {
        [config, set, ref rest @ ..]
            if config.eq_ignore_ascii_case("config") && set.eq_ignore_ascii_case("set") =>
        {
            let offer = format!("set {}", rest.join("="));
            let problem = Problem::new(phrase!("paste.config"));
            Err(if rest.len() == 2 { problem.offering(offer) } else { problem })
        }
        _ => Ok(()),
    }
}
