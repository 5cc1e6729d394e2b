//! Parses membership changes and leadership transfers. `@S1` names the leader to ask.

use crate::raft::ServerId;
use crate::script::cursor::Cursor;
use crate::script::error::Error;
use crate::script::line::Line;
use crate::script::problem::{Expected, Problem};
use crate::script::text::Word;
use crate::script::values;
use crate::sim::statement::Statement;

/// `transfer S2`
pub fn transfer(words: &mut Cursor) -> Result<Line, Error> {
    let to = words.server()?;
    Ok(Line::Act(Statement::Transfer { to, at: optional_target(words)? }))
}

/// `add S6`, `add S6 learner`
pub fn add(words: &mut Cursor) -> Result<Line, Error> {
    let server = words.server()?;
    let learner = words.keyword("learner");
    Ok(Line::Act(Statement::Add { server, learner, at: optional_target(words)? }))
}

/// `promote S6`
pub fn promote(words: &mut Cursor) -> Result<Line, Error> {
    let server = words.server()?;
    Ok(Line::Act(Statement::Promote { server, at: optional_target(words)? }))
}

/// `demote S2`
pub fn demote(words: &mut Cursor) -> Result<Line, Error> {
    let server = words.server()?;
    Ok(Line::Act(Statement::Demote { server, at: optional_target(words)? }))
}

/// `remove S2`
pub fn remove(words: &mut Cursor) -> Result<Line, Error> {
    let server = words.server()?;
    Ok(Line::Act(Statement::Remove { server, at: optional_target(words)? }))
}

/// `reconfigure S1 S2 S6`
pub fn reconfigure(words: &mut Cursor) -> Result<Line, Error> {
    let mut voters: Vec<ServerId> = vec![words.server()?];
    while words.peek().is_some_and(|word| !word.starts_with_unquoted(b'@')) {
        let server = words.parse_next(Expected::Server, |word| match values::server(word)? {
            server if voters.contains(&server) => Err(word.error(Problem::NamedTwice(server)).of_content()),
            server => Ok(server),
        })?;
        voters.push(server);
    }
    Ok(Line::Act(Statement::Reconfigure { voters, at: optional_target(words)? }))
}

/// Parses an optional `@S1`.
fn optional_target(words: &mut Cursor) -> Result<Option<ServerId>, Error> {
    match words.peek() {
        Some(word) if word.starts_with_unquoted(b'@') => words.parse_next("@S1", server_at).map(Some),
        _ => Ok(None),
    }
}

fn server_at(word: &Word) -> Result<ServerId, Error> {
    let (_, name) = word.split_once(b'@').expect("it begins with an @");
    values::server(&name)
}
