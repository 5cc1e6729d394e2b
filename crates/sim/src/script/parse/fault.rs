//! Parses statements about servers, clocks, links, settings and rules.

use std::collections::BTreeSet;

use super::condition::rule;
use crate::raft::rules::Rule;
use crate::raft::{Micros, ServerId};
use crate::script::cause::Cause;
use crate::script::cursor::Cursor;
use crate::script::error::Error;
use crate::script::line::Line;
use crate::script::measures::MAX_DURATION;
use crate::script::presets::LIKE_ETCD;
use crate::script::problem::{Expected, Problem};
use crate::script::text::Word;
use crate::script::{measures, settings, values};
use crate::sim::settings::Share;
use crate::sim::statement::{DiskFault, Party, Statement};

/// The slowest and the fastest a clock may run.
const MIN_CLOCK_RATE: Share = Share(10_000);
const MAX_CLOCK_RATE: Share = Share(10_000_000);

/// `set NAME=VALUE …`
pub fn set(words: &mut Cursor) -> Result<Line, Error> {
    let all = words.parse_remaining("NAME=VALUE", |word| settings::setting(word, false))?;
    Ok(Line::Act(Statement::Set(all)))
}

/// `like etcd`. It stands for a `set`, so a recording keeps its values even if a later release has others.
pub fn like(words: &mut Cursor) -> Result<Line, Error> {
    if !words.keyword("etcd") {
        return Err(words.peek().map_or_else(|| words.missing("etcd"), |word| words.unexpected(word)));
    }
    Ok(Line::Act(Statement::Set(LIKE_ETCD.to_vec())))
}

/// `pause S1`
pub fn pause(words: &mut Cursor) -> Result<Line, Error> {
    match words.peek() {
        Some(word) if matches!(values::party(word), Ok(Party::Client(_))) => {
            Err(word.error(Problem::PausedClient))
        }
        _ => server(words, Statement::Pause),
    }
}

/// `break RULE …` and `mend RULE …`
pub fn rules(words: &mut Cursor, make: fn(Vec<Rule>) -> Statement) -> Result<Line, Error> {
    let switchable = |word: &Word| match rule(word)? {
        rule if rule.info().breaks.is_some() => Ok(rule),
        rule => Err(word
            .error(format!("{} cannot be switched off", rule.id()))
            .caused_by(Cause::FixedRule)
            .of_content()),
    };
    Ok(Line::Act(make(words.parse_remaining(Expected::Rule, switchable)?)))
}

/// Parses a statement that takes one server, such as `kill S1`.
pub fn server(words: &mut Cursor, make: fn(ServerId) -> Statement) -> Result<Line, Error> {
    Ok(Line::Act(make(words.server()?)))
}

/// `timeout S3`, `timeout c1`
pub fn timeout(words: &mut Cursor) -> Result<Line, Error> {
    words.parse_next(Expected::Party, values::party).map(|party| Line::Act(Statement::Timeout(party)))
}

/// `clock S1 50%`, `clock S1 +5s`, `clock S1 -5s`
pub fn clock(words: &mut Cursor) -> Result<Line, Error> {
    let server = words.server()?;
    let statement = words.parse_next("a speed such as 50%, or a jump such as +5s", |word| {
        let back = word.starts_with_unquoted(b'-');
        match word.split_once(if back { b'-' } else { b'+' }).filter(|(sign, _)| sign.bytes().is_empty()) {
            Some((_, span)) => {
                let by = measures::duration(&span, Micros(1), MAX_DURATION)?;
                Ok(Statement::ClockJump { server, by, back })
            }
            None => measures::parse_percentage(word, MIN_CLOCK_RATE, MAX_CLOCK_RATE)
                .map(|speed| Statement::Clock(server, speed)),
        }
    })?;
    Ok(Line::Act(statement))
}

/// `disk S1 100..200ms`, `disk S1 usual`, `disk S1 full`, `disk S1 blocks 500ms`
pub fn disk(words: &mut Cursor) -> Result<Line, Error> {
    let server = words.server()?;
    let expected = Expected::DiskTime;
    let statement = words.parse_next(expected, |word| {
        let fault = DiskFault::ALL.iter().find(|(_, name)| word.is(name));
        match fault {
            Some((fault, _)) => Ok(Statement::DiskFault(server, *fault)),
            None if word.is("usual") => Ok(Statement::Disk(server, None)),
            None => {
                measures::range(word, Micros(0), MAX_DURATION).map(|time| Statement::Disk(server, Some(time)))
            }
        }
    })?;
    let blocks = matches!(statement, Statement::DiskFault(_, DiskFault::Blocks(..)));
    if blocks && words.peek().is_some() {
        let (low, high) = words.parse_next("how long a write takes, such as 500ms", |word| {
            measures::range(word, Micros(0), MAX_DURATION)
        })?;
        return Ok(Line::Act(Statement::DiskFault(server, DiskFault::Blocks(low, high))));
    }
    Ok(Line::Act(statement))
}

/// `partition S1 S2 | S3 S4 S5`
pub fn partition(words: &mut Cursor) -> Result<Line, Error> {
    let parts: Vec<Word> = words.rest().iter().flat_map(Word::split_operators).collect();
    if parts.is_empty() {
        return Err(words.missing(Expected::Group));
    }
    let mut groups = vec![Vec::new()];
    let mut named = BTreeSet::new();
    for word in &parts {
        let is_bar = word.unquoted_text().is_some_and(|text| text == "|");
        match groups.last_mut() {
            Some(group) if is_bar && group.is_empty() => {
                return Err(words.with_usage(word.error(Problem::EmptyGroup)));
            }
            _ if is_bar => groups.push(Vec::new()),
            group => {
                let server = values::server(word).map_err(|error| words.with_usage(error))?;
                if !named.insert(server) {
                    return Err(words.with_usage(word.error(Problem::NamedTwice(server)).of_content()));
                }
                group.into_iter().for_each(|group| group.push(server));
            }
        }
    }
    match (groups.last(), parts.last()) {
        (Some(group), Some(bar)) if group.is_empty() => {
            Err(words.with_usage(bar.error(Problem::EmptyLastGroup)))
        }
        _ => Ok(Line::Act(Statement::Partition(groups))),
    }
}

/// `cut S1 -> S2`
pub fn cut(words: &mut Cursor) -> Result<Line, Error> {
    Ok(Line::Act(Statement::Cut(words.ends()?)))
}

/// `heal`, `heal S1 - S2`
pub fn heal(words: &mut Cursor) -> Result<Line, Error> {
    let ends = if words.peek().is_some() { Some(words.ends()?) } else { None };
    Ok(Line::Act(Statement::Heal(ends)))
}

/// `link S1 -> S2 latency=100ms loss=20%`
pub fn link(words: &mut Cursor) -> Result<Line, Error> {
    let ends = words.ends()?;
    let all = words.parse_remaining("NAME=VALUE", |word| settings::setting(word, true))?;
    Ok(Line::Act(Statement::Link(ends, all)))
}

/// `settle`, `settle S1 S2 c1`
pub fn settle(words: &mut Cursor) -> Result<Line, Error> {
    let mut among: Vec<Party> = Vec::new();
    while words.peek().is_some() {
        among.push(words.parse_next(Expected::Party, values::party)?);
    }
    Ok(Line::Act(Statement::Settle(among)))
}

/// `note "text"`
pub fn note(words: &mut Cursor) -> Result<Line, Error> {
    words.parse_next("a text in quotes", Word::text).map(|text| Line::Act(Statement::Note(text)))
}
