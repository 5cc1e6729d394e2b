//! Parses store commands with their client, target server and read mode.

use super::{options, redis};
use crate::script::cause::Cause;
use crate::script::cursor::Cursor;
use crate::script::error::{Error, Span};
use crate::script::line::Line;
use crate::script::meanings::Meanings;
use crate::script::problem::{MAX_OFFER_LETTERS, Problem};
use crate::script::text::{self, Word};
use crate::script::values;
use crate::sim::statement::{ClientId, Operation, Party, ReadMode, Statement};
use crate::store::command::looks_absent;
use crate::store::{Bytes, Command, Comparison, Limits, Usage, text as stored};

/// The default client.
pub(crate) const DEFAULT_CLIENT: ClientId = ClientId(1);

/// Splits `c2:` or `c2:GET` into the client and the rest.
pub(crate) fn split_client(word: &Word) -> Option<(Word, Word)> {
    let (client, rest) = word.split_once(b':')?;
    let looks = values::is_party(&client) && !client.unquoted_text()?.starts_with(['s', 'S']);
    looks.then_some((client, rest))
}

/// Parses a command that follows a client's name.
pub(crate) fn client_command(
    client: &Word,
    words: &[Word],
    end: Span,
    limits: Limits,
) -> Result<Line, Error> {
    let Party::Client(id) = values::party(client)? else {
        return Err(client.error("expected a client such as c1"));
    };
    if words.is_empty() {
        return Err(Error::new(end, Problem::ClientWithoutCommand));
    }
    ask(id, words, end, limits)
}

/// Parses a command and its `@` suffixes.
pub fn ask(client: ClientId, words: &[Word], end: Span, limits: Limits) -> Result<Line, Error> {
    let (asked, suffixes) = words.split_at(find_suffixes(words));
    let command_end = suffixes.first().map_or(end, |word| word.span);
    let command = command(asked, command_end, limits).map_err(|error| {
        let is_value = |word: &&Word| {
            word.span.column == error.column
                && word.split_once(b'@').is_some_and(|(_, name)| !values::is_link_end(&name))
        };
        match suffixes.first().filter(is_value) {
            Some(word) => word
                .error(format!("`@` names the server to ask; write such a value in quotes: {}", word.name())),
            None => error,
        }
    })?;
    let mut operation = Operation { command, at: None, how: ReadMode::AsSet, revision: None };
    let mut cursor = Cursor::new(suffixes, ADDRESS_USAGE, end);
    while cursor.peek().is_some() {
        parse_address(&mut cursor, &mut operation)?;
    }
    Ok(Line::Act(Statement::Ask { client, operation }))
}

/// Returns the position of the first `@` suffix, or the number of words if there is none. In `SET user @ada`, the word can
/// only be the value, because it names no server or revision.
pub(crate) fn find_suffixes(words: &[Word]) -> usize {
    let is_value = |at: usize| {
        let is_name = |start: usize| {
            let before = start.checked_sub(1).map(|before| &words[before]);
            let begins_command = before.is_none_or(|it| {
                it.is("multi") || it.is("unguarded") || it.ends_with_unquoted(|letter| letter == ';')
            });
            begins_command && words[start].is("set")
        };
        let is_revision = |name: &Word| name.unquoted_text().is_some_and(|it| it.parse::<u64>().is_ok());
        let is_suffix =
            words[at].split_once(b'@').is_some_and(|(_, it)| values::is_link_end(&it) || is_revision(&it));
        at.checked_sub(2).is_some_and(is_name) && !is_suffix
    };
    (0..words.len()).find(|at| words[*at].starts_with_unquoted(b'@') && !is_value(*at)).unwrap_or(words.len())
}

/// The usage shown for errors in `@` suffixes.
const ADDRESS_USAGE: &str = "GET x [@S3 [local | follower]] [@5]";

/// Parses the suffixes `@S3`, `@S3 local` and `@5` into the operation.
fn parse_address(words: &mut Cursor, operation: &mut Operation) -> Result<(), Error> {
    let word = words.next("@S3")?;
    let Some((before, name)) = word.split_once(b'@').filter(|(before, _)| before.bytes().is_empty()) else {
        return Err(words.unexpected(word));
    };
    debug_assert!(!before.is_quoted(), "a word that starts with @ has no prefix");
    if values::is_link_end(&name) {
        return parse_target_server(words, word, &name, operation);
    }
    if operation.revision.is_some() {
        return Err(words.unexpected(word));
    }
    require_read_only(words, word, operation)?;
    let revision = values::number(&name, 0, values::MAX_NUMBER);
    operation.revision = Some(revision.map_err(|_| {
        words.with_usage(name.error(format!("expected @S3, or @5 for a revision, found {}", word.name())))
    })?);
    Ok(())
}

fn parse_target_server(
    words: &mut Cursor,
    word: &Word,
    name: &Word,
    operation: &mut Operation,
) -> Result<(), Error> {
    if operation.at.is_some() || operation.revision.is_some() {
        return Err(words.unexpected(word));
    }
    operation.at = Some(values::server(name).map_err(|error| words.with_usage(error))?);
    let how = words.peek();
    operation.how = match () {
        () if words.keyword("local") => ReadMode::Local,
        () if words.keyword("follower") => ReadMode::Follower,
        () => return Ok(()),
    };
    how.map_or(Ok(()), |word| require_read_only(words, word, operation))
}

fn require_read_only(words: &Cursor, word: &Word, operation: &Operation) -> Result<(), Error> {
    let name = operation.command.name();
    let error = || word.error(Problem::OnlyForReads { word: word.name(), command: name });
    if operation.command.reads_only() { Ok(()) } else { Err(words.with_usage(error())) }
}

/// Parses a command in our syntax or in that of Redis.
pub fn command(words: &[Word], end: Span, limits: Limits) -> Result<Command, Error> {
    let parsed = parse_native_command(words, end, limits).or_else(|error| match redis::translate(words) {
        None => Err(error),
        Some(ours) => parse_native_command(&ours?, end, limits),
    });
    let command = parsed.map_err(|error| options::find_missing(words).unwrap_or(error))?;
    check_new_value(&command, words)?;
    Ok(command)
}

/// Refuses `CAS key old nil`, which looks as if it deleted the key.
fn check_new_value(command: &Command, words: &[Word]) -> Result<(), Error> {
    let (Command::Cas { key, expected, new }, [_, _, _, word]) = (command, words) else { return Ok(()) };
    if word.is_quoted() || !looks_absent(new) || word.meanings() == Meanings::Old {
        return Ok(());
    }
    let deletion = expected
        .clone()
        .map(|old| Command::DelEx { key: key.clone(), comparison: Comparison::Equal(old) }.to_string())
        .filter(|deletion| deletion.chars().count() <= MAX_OFFER_LETTERS)
        .unwrap_or_else(|| "DELEX key IFEQ value".into());
    let message = format!(
        "`CAS` never deletes a key; use `{deletion}`, or write {} to store that text",
        stored::quoted(new)
    );
    Err(word.error(message).caused_by(Cause::UnquotedNil))
}

/// Calls the store's parser, and maps its error to a position.
fn parse_native_command(words: &[Word], end: Span, limits: Limits) -> Result<Command, Error> {
    if let [first, body @ .., last] = words
        && first.is("multi")
        && last.is("exec")
        && !body.is_empty()
    {
        return parse_multi(body, last.span, limits);
    }
    let mut arguments: Vec<Argument> = words.iter().map(|word| (word.value(), word.span)).collect();
    match words {
        [name, _, field, ..] if name.is("hset") && field.value().is_empty() => {
            return Err(field.error("a field may not be empty: `HSET key field:value …`"));
        }
        [name, _, fields @ ..] if name.is("hset") && !fields.is_empty() => {
            arguments.truncate(2);
            arguments.extend(hash_arguments(fields));
        }
        [name, pattern] if name.is("keys") => {
            arguments.truncate(1);
            arguments.extend(prefix(pattern)?);
        }
        _ => {}
    }
    let bytes: Vec<Bytes> = arguments.iter().map(|(bytes, _)| bytes.clone()).collect();
    Command::parse_within(&bytes, limits).map_err(|error| {
        Error::new(arguments.get(error.word).map_or(end, |(_, span)| *span), Problem::Command(error.problem))
    })
}

/// One of a command's words, and where it is in the line.
type Argument = (Bytes, Span);

/// Reads hash fields as `field:value`, or as alternating fields and values if any word has no colon.
fn hash_arguments(words: &[Word]) -> Vec<Argument> {
    let whole = |word: &Word| (word.value(), word.span);
    let is_pair = |word: &Word| word.bytes().contains(&b':');
    if !words.iter().all(is_pair) {
        return words.iter().map(whole).collect();
    }
    // A field name that contains a colon is quoted, so split at the first unquoted colon: `"a:b":c`.
    let named = |word: &Word| word.split_once(b':').filter(|(field, _)| field.bytes().contains(&b':'));
    if words.iter().all(|word| named(word).is_none()) {
        return words.iter().map(|word| (pair(word), word.span)).collect();
    }
    let turns = words.iter().flat_map(|word| {
        let pair = pair(word);
        let (field, value) = named(word).map_or_else(
            || {
                let colon = pair.iter().position(|byte| *byte == b':').unwrap_or(pair.len());
                (pair[..colon].to_vec(), pair[colon + 1..].to_vec())
            },
            |(field, value)| (field.value(), value.value()),
        );
        [(field, word.span), (value, word.span)]
    });
    [(Bytes::new(), words[0].span)].into_iter().chain(turns).collect()
}

/// Returns `field:value` without quotes.
fn pair(word: &Word) -> Bytes {
    match word.split_once(b':') {
        Some((field, value)) => [field.value(), value.value()].join(&b':'),
        None => word.value(),
    }
}

/// Converts a Redis pattern such as `user:*` to a prefix.
fn prefix(pattern: &Word) -> Result<Option<Argument>, Error> {
    let text = pattern.unquoted_text().unwrap_or_default();
    match text.trim_end_matches('*') {
        _ if pattern.is_quoted() => Ok(Some((pattern.value(), pattern.span))),
        prefix if prefix.contains(['*', '?']) => Err(pattern.error(Problem::KeysPattern)),
        "" => Ok(None),
        prefix => Ok(Some((prefix.into(), pattern.span))),
    }
}

/// Parses the commands between `MULTI` and `EXEC`. A quoted `;` does not separate them.
fn parse_multi(body: &[Word], exec: Span, limits: Limits) -> Result<Command, Error> {
    let is_unguarded = body.first().is_some_and(|word| word.is("unguarded"));
    let parts = text::split_at_semicolons(&body[usize::from(is_unguarded)..]);
    let spans: Vec<Span> = parts.iter().map(|part| part.first().map_or(exec, |word| word.span)).collect();
    if let Some(nth) = parts.iter().position(Vec::is_empty) {
        return Err(Error::new(
            spans[nth],
            "expected a store command here, as in `MULTI SET x 1; INCR n EXEC`",
        ));
    }
    let ends = spans.iter().skip(1).copied().chain([exec]);
    let commands = parts.iter().zip(ends).map(|(part, end)| command(part, end, limits));
    let mut commands: Vec<Command> = commands.collect::<Result<_, _>>()?;
    // `SETNX` is read as a `CAS`, but must undo nothing. Beside a real guard it becomes `SET … NX`.
    let is_setnx = |nth: usize| parts[nth][0].is("setnx");
    let is_guard = |(nth, command)| matches!(command, &Command::Cas { .. }) && !is_setnx(nth);
    let may_guard = !is_unguarded && body[0].meanings() == Meanings::Current;
    let is_guarded = may_guard && commands.iter().enumerate().any(is_guard);
    for (nth, command) in commands.iter_mut().enumerate() {
        if let Command::Cas { key, new, .. } = command
            && is_guarded
            && is_setnx(nth)
        {
            *command = Command::SetIf { key: key.clone(), value: new.clone(), ttl: None, exists: false };
        }
    }
    let mut multi = Command::multi(commands)
        .map_err(|(nth, problem)| Error::new(spans[nth], Problem::Command(problem)))?;
    if !is_guarded {
        multi.remove_guard();
    }
    Ok(multi)
}

/// Parses a text as one command.
pub(crate) fn parse_command_text(line: &str, meanings: Meanings) -> Result<Command, Error> {
    let words = text::words_in(line, meanings)?;
    command(&words, Span { column: 1, length: 1 }, Limits::SCRIPT)
}

/// Returns whether a word is a store command or a known Redis command.
pub fn is_command(word: &Word) -> bool {
    redis::is_command(word) || word.unquoted_text().is_some_and(|name| Usage::of(name.as_bytes()).is_some())
}
