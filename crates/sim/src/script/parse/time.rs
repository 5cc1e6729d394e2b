//! Parses the statements that advance time.

use super::condition::condition;
use super::statement;
use crate::raft::{Micros, Time};
use crate::script::cursor::Cursor;
use crate::script::error::Error;
use crate::script::line::Line;
use crate::script::measures::{self, MAX_DURATION};
use crate::script::problem::Expected;
use crate::script::text::Word;
use crate::script::values;

/// The latest time that `at` accepts.
pub const MAX_TIME: Micros = Micros(1_000_000_000_000);
/// Maximum count of `step`.
pub const MAX_STEPS: u64 = 1_000_000;

/// `run 500ms`, `run until CONDITION within 5s`
pub fn run(words: &mut Cursor) -> Result<Line, Error> {
    if !words.keyword("until") {
        let span = words.parse_next(Expected::DurationOrUntil, |word| {
            measures::duration(word, Micros(0), MAX_DURATION)
        })?;
        return Ok(Line::Run(span));
    }
    let start = words.next_span();
    let all = words.rest();
    let split = all.iter().rposition(|word| word.is("within"));
    let (asked, within) = split.map_or((all, &[][..]), |at| all.split_at(at));
    let end = if asked.is_empty() { start } else { super::end_of(asked) };
    let condition = condition(&mut words.with_words(asked, end))?;
    let mut rest = words.with_words(within, super::end_of(all));
    let within =
        match rest.keyword("within") {
            true => Some(rest.parse_next("a duration such as 5s", |word| {
                measures::duration(word, Micros(0), MAX_DURATION)
            })?),
            false => None,
        };
    rest.expect_end()?;
    Ok(Line::RunUntil { condition, within })
}

/// `step`, `step 10`
pub fn step(words: &mut Cursor) -> Result<Line, Error> {
    if words.peek().is_none() {
        return Ok(Line::Step(1));
    }
    words.parse_next("how many events", |word| values::number(word, 1, MAX_STEPS)).map(Line::Step)
}

/// `at 1500ms/2 STATEMENT`
pub fn at(words: &mut Cursor) -> Result<Line, Error> {
    let (time, nth) = words.parse_next("a moment such as 1500ms", parse_time)?;
    let inner = words.rest();
    let line = match inner.first() {
        None => None,
        Some(first) => Some(Box::new(timed_line(first, inner)?)),
    };
    Ok(Line::At { time, nth, line })
}

/// Parses the statement or expectation after `at TIME`.
fn timed_line(first: &Word, words: &[Word]) -> Result<Line, Error> {
    let refused = || first.error(format!("`{}` cannot follow `at`", first.name()));
    // Refuse a nested `at` before parsing it, to bound the recursion.
    match if first.is("at") { Err(refused()) } else { statement(words) }? {
        line @ (Line::Act(_) | Line::Expect(_)) => Ok(line),
        _ => Err(refused()),
    }
}

fn parse_time(word: &Word) -> Result<(Time, Option<u32>), Error> {
    let (time, nth) = word.split_once(b'/').map_or((word.clone(), None), |(time, nth)| (time, Some(nth)));
    let time = measures::duration(&time, Micros(0), MAX_TIME)?;
    let nth = nth.map(|nth| values::number(&nth, 0, MAX_STEPS)).transpose()?;
    Ok((Time(time.0), nth.map(|nth| nth as u32)))
}

/// `expect CONDITION`
pub fn expect(words: &mut Cursor) -> Result<Line, Error> {
    condition(words).map(Line::Expect)
}

/// `help`, `help STATEMENT`
pub fn help(words: &mut Cursor) -> Result<Line, Error> {
    let about = words.rest().iter().map(Word::text).collect::<Result<Vec<_>, _>>()?;
    Ok(Line::Help((!about.is_empty()).then(|| about.join(" "))))
}
