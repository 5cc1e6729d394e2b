//! Parses one line.
//!
//! The first word selects a statement from the [table](super::statements), a store command, or a client (`c2: GET x`).
//! The parser does not know the cluster; [`names`](super::names) checks that servers exist.

pub(super) mod ask;
pub(super) mod condition;
pub(super) mod fault;
mod lenient;
pub(super) mod load;
pub(super) mod membership;
pub(super) mod message;
pub(super) mod options;
mod redis;
pub(super) mod schedule;
pub(super) mod setup;
pub(super) mod time;

pub use time::MAX_TIME;

use super::cause::{Cause, Vocabulary};
use super::cursor::Cursor;
use super::error::{Error, Span};
use super::line::Line;
use super::meanings::Meanings;
use super::problem::Problem;
use super::statements::{STATEMENTS, StatementInfo};
use super::suggest;
use super::synonyms;
use super::text::{self, Word};
use super::values;
use crate::sim::statement::Party;
use crate::store::{Limits, USAGES};

/// Maximum length in bytes of a line for which other spellings are tried.
const MAX_LENIENT_LINE_BYTES: usize = 10_000;

/// Parses a line. Returns `None` if it is empty or a comment.
///
/// If the exact syntax fails, other spellings are tried: `run 10 ms`, `crash S1`.
pub fn parse_line(line: &str) -> Result<Option<Line>, Error> {
    parse_line_in(line, Meanings::Current)
}

/// Parses a line that may have the old meanings. The caller must then [convert](super::conversion) it.
pub fn parse_line_in(line: &str, meanings: Meanings) -> Result<Option<Line>, Error> {
    exact_line_in(line, meanings).or_else(|error| {
        let line = without_backticks(line);
        let Some(words) =
            text::words_in(line, meanings).ok().filter(|_| line.len() <= MAX_LENIENT_LINE_BYTES)
        else {
            return Err(error);
        };
        let words = without_prompt(&words);
        let read = |words: &[Word]| statement(words).ok();
        let normalize_spelling = |words: &[Word]| lenient::rewritten(words).and_then(|words| read(&words));
        let found = normalize_spelling(&words).or_else(|| {
            let before = before_comment(&words)?;
            read(&before).or_else(|| normalize_spelling(&before))
        });
        found.map(Some).ok_or_else(|| add_comment_hint(error, line))
    })
}

/// Parses a line without trying other spellings.
pub(crate) fn exact_line(line: &str) -> Result<Option<Line>, Error> {
    exact_line_in(line, Meanings::Current)
}

fn exact_line_in(line: &str, meanings: Meanings) -> Result<Option<Line>, Error> {
    let words = without_prompt(&text::words_in(line, meanings)?);
    if words.is_empty() { Ok(None) } else { statement(&words).map(Some) }
}

/// Parses a line that may hold several statements, such as `kill S1, S2`.
pub fn parse_lines(line: &str) -> Result<Vec<Line>, Error> {
    parse_lines_in(line, Meanings::Current)
}

pub(super) fn parse_lines_in(line: &str, meanings: Meanings) -> Result<Vec<Line>, Error> {
    parse_line_in(line, meanings).map(|line| line.into_iter().collect()).or_else(|error| {
        if line.len() > MAX_LENIENT_LINE_BYTES {
            return Err(error);
        }
        let words = text::words_in(line, meanings).map(|words| without_prompt(&words)).unwrap_or_default();
        let parts = lenient::split_statements(&words);
        let read =
            |words: &Vec<Word>| statement(words).ok().or_else(|| statement(&lenient::rewritten(words)?).ok());
        let all: Option<Vec<Line>> = parts.iter().map(read).collect();
        all.filter(|all| !all.is_empty()).ok_or(error)
    })
}

/// Strips the backticks around code that was pasted from a chat.
pub(super) fn without_backticks(line: &str) -> &str {
    line.trim().strip_prefix('`').and_then(|rest| rest.strip_suffix('`')).unwrap_or(line)
}

/// Strips quote marks, prompts and bullets: `> kill S1`, `redis> GET x`, `• heal`.
pub(super) fn without_prompt(words: &[Word]) -> Vec<Word> {
    let is_mark = |word: &Word| {
        ["$", "•", "-", "*", "–", "❯", "›", "»", "redis", "redis-cli"].iter().any(|mark| word.is(mark))
    };
    let is_prompt =
        |word: &Word| word.unquoted_text().is_some_and(|text| text.ends_with('>') && !text.ends_with("->"));
    // Ignore Markdown code fences and list numbers.
    if words.first().and_then(Word::unquoted_text).is_some_and(|text| text.starts_with("```")) {
        return Vec::new();
    }
    let is_number = |word: &Word| {
        let text = word.unquoted_text().unwrap_or_default();
        text.strip_suffix(['.', ')']).is_some_and(|number| number.parse::<u16>().is_ok())
    };
    let skipped = match words {
        // The REPL shows this prompt while a rule is switched off.
        [modified, raft, ..] if modified.is("modified") && raft.is("raft>") => 2,
        _ => words.iter().take_while(|word| is_mark(word) || is_prompt(word) || is_number(word)).count(),
    };
    let mut words = words[skipped..].to_vec();
    // A quote mark need not be followed by a space.
    while let Some((before, rest)) = words
        .first()
        .filter(|word| word.span.length <= MAX_LENIENT_LINE_BYTES)
        .and_then(|word| word.split_once(b'>'))
        && before.bytes().is_empty()
        && !rest.bytes().is_empty()
    {
        words[0] = rest;
    }
    words
}

/// Cuts the line at a `#` inside a word. Returns `None` if there is none, or if it may belong to a value.
fn before_comment(words: &[Word]) -> Option<Vec<Word>> {
    let is_asked =
        words.first().is_none_or(|word| ask::is_command(word) || ask::split_client(word).is_some());
    let index = words.iter().position(|word| word.before_comment().is_some()).filter(|_| !is_asked)?;
    let last = words[index].before_comment().filter(|word| !word.bytes().is_empty());
    Some(words[..index].iter().cloned().chain(last).collect())
}

/// Adds a hint to the error if a `#` may have turned a value into a comment.
fn add_comment_hint(error: Error, line: &str) -> Error {
    match text::comment(line) {
        Some(comment)
            if !line.contains("# ")
                && (error.column + error.length + 1 >= comment.column
                    || synonyms::value_mistaken_for_comment(line).is_some()) =>
        {
            let message = format!(
                "{} (a `#` after a space begins a comment; in a value it is written in quotes)",
                error.message()
            );
            let cause = if error.cause == Cause::Other { Cause::CutByComment } else { error.cause };
            error.with_problem(message).caused_by(cause)
        }
        _ => error,
    }
}

/// Parses a statement from its words.
pub(super) fn statement(words: &[Word]) -> Result<Line, Error> {
    // Other spellings are tried on parts of a line, of which one may be empty.
    let Some((first, rest)) = words.split_first() else {
        return Err(Error::new(Span { column: 1, length: 1 }, "expected a statement"));
    };
    let end = end_of(words);
    if let Some((client, command)) = ask::split_client(first) {
        return if command.bytes().is_empty() {
            ask::client_command(&client, rest, end, Limits::SCRIPT)
        } else {
            ask::client_command(&client, &[&[command], rest].concat(), end, Limits::SCRIPT)
        };
    }
    if ask::is_command(first) && !is_settings_statement(first, rest) {
        return ask::ask(ask::DEFAULT_CLIENT, words, end, Limits::SCRIPT);
    }
    let info = first.unquoted_text().and_then(|name| StatementInfo::named(&name));
    let found = info.map(|info| (info.usage, info.parse)).or_else(|| super::real::parser_for(first));
    let (usage, parse) = found.ok_or_else(|| unknown_statement(first, rest))?;
    let mut cursor = Cursor::new(rest, usage, end);
    let line = parse(&mut cursor)?;
    cursor.expect_end()?;
    Ok(line)
}

/// Distinguishes `set NAME=VALUE` from the store's `SET`.
fn is_settings_statement(first: &Word, rest: &[Word]) -> bool {
    first.is("set") && rest.first().is_some_and(|word| word.split_once(b'=').is_some())
}

fn unknown_statement(word: &Word, rest: &[Word]) -> Error {
    if let Ok(Party::Client(id)) = values::party(word) {
        return word.error(Problem::ClientWithoutColon(id));
    }
    if let Some(why) = synonyms::describe_prompt_command(word) {
        return word.error(why).caused_by(Cause::OnlyForPrompt);
    }
    if let Some(ours) = synonyms::translate(word, rest) {
        return word.error(Problem::Synonym { word: word.name(), usage: ours }).caused_by(Cause::Synonym);
    }
    let statements = STATEMENTS.iter().map(|info| info.name);
    let known: Vec<&str> = statements.chain(USAGES.iter().map(|usage| usage.name)).collect();
    let meant = suggest::nearest(&word.unquoted_text().unwrap_or_default(), &known);
    word.error(Problem::UnknownStatement { word: word.name(), meant })
        .caused_by(Cause::Unknown { what: Vocabulary::Statement, meant })
}

/// Returns the position after the last word.
fn end_of(words: &[Word]) -> Span {
    let last = words.last().map_or(Span { column: 1, length: 0 }, |word| word.span);
    Span { column: last.column + last.length, length: 1 }
}
