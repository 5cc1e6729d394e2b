//! Parses the set-up: cluster size, seed and initial server state.

use super::ask;
use crate::raft::{Index, ServerId, Term};
use crate::script::cause::{Cause, Vocabulary};
use crate::script::cursor::Cursor;
use crate::script::error::Error;
use crate::script::line::Line;
use crate::script::problem::Expected;
use crate::script::suggest;
use crate::script::text::Word;
use crate::script::values::{self, MAX_ENTRIES, MAX_NUMBER};
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::{Given, GivenEntries};
use crate::store::Command;

/// `case "name"`
pub fn case(words: &mut Cursor) -> Result<Line, Error> {
    words.parse_next("a name", Word::text).map(Line::Case)
}

/// `cluster 5`
pub fn cluster(words: &mut Cursor) -> Result<Line, Error> {
    let servers = words.parse_next("how many servers", |word| values::number(word, 1, MAX_SERVERS.into()))?;
    Ok(Line::Cluster(servers as u16))
}

/// `seed 42`
pub fn seed(words: &mut Cursor) -> Result<Line, Error> {
    words.parse_next("a number", |word| values::number(word, 0, u64::MAX)).map(Line::Seed)
}

/// `given S1 term=6 log=1,1,4 vote=S2 commit=2`
pub fn given(words: &mut Cursor) -> Result<Line, Error> {
    let server = words.parse_next(Expected::Server, numbered_server)?;
    let mut given = Given { server, term: None, vote: None, snapshot: None, log: Vec::new(), commit: None };
    let mut seen = Vec::new();
    while words.peek().is_some() {
        words.parse_next("NAME=VALUE", |word| {
            let (name, value) = split_given_field(word)?;
            if seen.contains(&name) {
                return Err(word.error(format!("{name} is given twice")).caused_by(Cause::Repeated));
            }
            seen.push(name);
            apply_field(&mut given, name, &value)
        })?;
    }
    Ok(Line::Given(given))
}

/// Parses a server. `leader` is refused, because there is none before the start.
fn numbered_server(word: &Word) -> Result<ServerId, Error> {
    match values::server(word)? {
        ServerId::LEADER => Err(word.error("no server leads at the beginning; expected a server such as S1")),
        id => Ok(id),
    }
}

/// The fields of `given`.
pub(crate) const GIVEN_FIELDS: [&str; 5] = ["term", "vote", "log", "commit", "snapshot"];

fn split_given_field(word: &Word) -> Result<(&'static str, Word), Error> {
    let (name, value) = word.split_once(b'=').unwrap_or((word.clone(), word.clone()));
    let found = GIVEN_FIELDS.into_iter().find(|known| name.is(known) && word.split_once(b'=').is_some());
    let unknown = || suggest::unknown(&name, Vocabulary::Other, "`given` has no field", &GIVEN_FIELDS);
    Ok((found.ok_or_else(unknown)?, value))
}

fn apply_field(given: &mut Given, name: &str, value: &Word) -> Result<(), Error> {
    match name {
        "term" => given.term = Some(Term(values::number(value, 0, MAX_NUMBER)?)),
        "vote" if value.is("none") => given.vote = None,
        "vote" => given.vote = Some(numbered_server(value)?),
        "commit" => given.commit = Some(Index(values::number(value, 0, MAX_NUMBER)?)),
        "snapshot" => given.snapshot = Some(snapshot(value)?),
        _ => log(given, value)?,
    }
    Ok(())
}

/// Parses `5:2`, the last index and term of a snapshot.
fn snapshot(value: &Word) -> Result<(Index, Term), Error> {
    let Some((index, term)) = value.split_once(b':') else {
        return Err(value.instead_of("INDEX:TERM such as 5:2"));
    };
    Ok((Index(values::number(&index, 1, MAX_NUMBER)?), Term(values::number(&term, 1, MAX_NUMBER)?)))
}

/// `1,1,4`, `2*99`, `"1:SET x 1"`
fn log(given: &mut Given, value: &Word) -> Result<(), Error> {
    if value.is("none") {
        return Ok(());
    }
    let mut count = 0;
    for part in value.split(b',') {
        let entries = entries(&part)?;
        count += entries.times;
        if count > MAX_ENTRIES {
            return Err(part.error(format!("at most {MAX_ENTRIES} entries are allowed")));
        }
        given.push(entries);
    }
    Ok(())
}

/// `2*99`, `"1:SET x 1"`
fn entries(part: &Word) -> Result<GivenEntries, Error> {
    if !part.is_quoted() {
        let (term, times) = values::repeated_term(part)?;
        return Ok(GivenEntries { term, command: None, times });
    }
    let times = |times: &Word| values::number(times, 1, MAX_ENTRIES as u64).map(|times| times as usize);
    let (one, times) =
        part.split_once(b'*').map_or(Ok((part.clone(), 1)), |(one, n)| times(&n).map(|n| (one, n)))?;
    let (term, command) = command_entry(&one)?;
    Ok(GivenEntries { term, command: Some(command), times })
}

/// Parses a quoted entry: `"2:SET x 1"`.
fn command_entry(part: &Word) -> Result<(Term, Command), Error> {
    let text = part.text()?;
    let (term, command) =
        text.split_once(':').ok_or_else(|| part.error("expected an entry such as \"1:SET x 1\""))?;
    let term = term.parse().ok().filter(|term| (1..=MAX_NUMBER).contains(term));
    let term = term.ok_or_else(|| part.error("expected a term before the `:`, as in \"1:SET x 1\""))?;
    let command =
        ask::parse_command_text(command, part.meanings()).map_err(|error| part.error(*error.problem))?;
    Ok((Term(term), command))
}
