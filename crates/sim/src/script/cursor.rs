//! A cursor over the words of a statement. Its errors include the statement's usage.

use super::error::{Error, Span};
use super::problem::{Expected, Problem};
use super::text::Word;
use super::values::{self, is_arrow};
use crate::raft::ServerId;
use crate::sim::packet::Between;
use crate::sim::statement::{Ends, Party};

/// A position in the words of a statement.
pub(super) struct Cursor<'a> {
    words: &'a [Word],
    position: usize,
    /// How the statement is written, for errors.
    usage: &'static str,
    /// Where the statement ends.
    end: Span,
}

impl<'a> Cursor<'a> {
    /// Starts at the first word. Errors about missing words point at `end`.
    pub fn new(words: &'a [Word], usage: &'static str, end: Span) -> Cursor<'a> {
        Cursor { words, position: 0, usage, end }
    }

    /// Returns the next word without consuming it.
    pub fn peek(&self) -> Option<&'a Word> {
        self.words.get(self.position)
    }

    /// Returns the position of the next word, or the end.
    pub(crate) fn next_span(&self) -> Span {
        self.peek().map_or(self.end, |word| word.span)
    }

    /// Returns a cursor over other words, with the same usage.
    pub(crate) fn with_words<'b>(&self, words: &'b [Word], end: Span) -> Cursor<'b> {
        Cursor::new(words, self.usage, end)
    }

    /// Consumes all remaining words.
    pub fn rest(&mut self) -> &'a [Word] {
        let rest = &self.words[self.position..];
        self.position = self.words.len();
        rest
    }

    /// Consumes the next word, or reports that `what` is missing.
    pub fn next(&mut self, what: impl Into<Expected>) -> Result<&'a Word, Error> {
        let word = self.peek().ok_or_else(|| self.missing(what))?;
        self.position += 1;
        Ok(word)
    }

    /// Takes the next word if it is this keyword.
    pub fn keyword(&mut self, keyword: &str) -> bool {
        let is = self.peek().is_some_and(|word| word.is(keyword));
        self.position += usize::from(is);
        is
    }

    /// Parses the next word with `read`.
    pub(crate) fn parse_next<T>(
        &mut self,
        what: impl Into<Expected>,
        read: impl FnOnce(&Word) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let word = self.next(what)?;
        read(word).map_err(|error| self.with_usage(error))
    }

    /// Parses all remaining words with `read`. There must be at least one.
    pub(crate) fn parse_remaining<T>(
        &mut self,
        what: impl Into<Expected>,
        read: impl Fn(&Word) -> Result<T, Error>,
    ) -> Result<Vec<T>, Error> {
        let what = what.into();
        let mut all = vec![self.parse_next(what, &read)?];
        while self.peek().is_some() {
            all.push(self.parse_next(what, &read)?);
        }
        Ok(all)
    }

    pub fn server(&mut self) -> Result<ServerId, Error> {
        self.parse_next(Expected::Server, values::server)
    }

    /// Parses a link: `S1 -> S2` or `S1 - S2`.
    pub fn ends(&mut self) -> Result<Ends, Error> {
        let mut parts = split_at_arrow(self.next(Expected::Link)?);
        while parts.len() < 3 {
            parts.extend(split_at_arrow(self.next(MISSING_LINK_PART[parts.len() - 1])?));
            if let Some(other) = parts.get(1).filter(|part| !is_arrow(part)) {
                return Err(self.with_usage(other.instead_of(Expected::Arrow)));
            }
        }
        let [from, arrow, to] = parts.as_slice() else {
            return Err(self.unexpected(&parts[3]));
        };
        ends(from, arrow, to).map_err(|error| self.with_usage(error))
    }

    /// Parses `S1 -> S2`, where either end is optional. Returns `None` if no link follows.
    pub fn between(&mut self) -> Result<Option<Between>, Error> {
        let mut parts: Vec<Word> = Vec::new();
        while let Some(word) = self.peek() {
            let more = [parts.clone(), split_at_arrow(word)].concat();
            if !starts_link_pattern(&more) {
                break;
            }
            parts = more;
            self.position += 1;
        }
        let Some(index) = parts.iter().position(is_arrow) else {
            return parts.first().map_or(Ok(None), |_| Err(self.expected_here(Expected::Arrow)));
        };
        let end = |part: Option<&Word>| part.map(values::party).transpose();
        let from = end(parts[..index].first()).map_err(|error| self.with_usage(error))?;
        let to = end(parts.get(index + 1)).map_err(|error| self.with_usage(error))?;
        if let (Some(from), Some(to)) = (from, to) {
            check_ends(from, to, &parts[index + 1]).map_err(|error| self.with_usage(error))?;
        }
        Ok(Some(Between { from, to, both: parts[index].is("-") }))
    }

    /// Reports that `what` was expected instead of the next word.
    pub(crate) fn expected_here(&self, what: impl Into<Expected>) -> Error {
        match self.peek() {
            Some(word) => self.with_usage(word.instead_of(what)),
            None => self.missing(what),
        }
    }

    /// Checks that no words remain.
    pub fn expect_end(&self) -> Result<(), Error> {
        self.peek().map_or(Ok(()), |word| Err(self.unexpected(word)))
    }

    /// Reports that `what` is missing.
    pub fn missing(&self, what: impl Into<Expected>) -> Error {
        Error::new(self.end, Problem::Missing { what: what.into(), usage: self.usage })
    }

    /// Reports an unexpected word.
    pub fn unexpected(&self, word: &Word) -> Error {
        word.error(Problem::Unexpected { word: word.name(), usage: self.usage })
    }

    /// Appends the statement's usage to an error.
    pub(crate) fn with_usage(&self, error: Error) -> Error {
        Error { problem: Box::new(Problem::WithUsage(error.problem, self.usage)), ..error }
    }
}

/// What an error reports as missing if a link ends after its first or second word.
const MISSING_LINK_PART: [Expected; 2] = [Expected::Arrow, Expected::Other("the other end")];

fn ends(from: &Word, arrow: &Word, to: &Word) -> Result<Ends, Error> {
    let (from_id, to_id) = (values::party(from)?, values::party(to)?);
    check_ends(from_id, to_id, to)?;
    Ok(Ends { from: from_id, to: to_id, both: arrow.is("-") })
}

fn check_ends(from: Party, to: Party, word: &Word) -> Result<(), Error> {
    match (from, to) {
        _ if from == to => Err(word.error(Problem::SameEnds(to))),
        (Party::Client(_), Party::Client(_)) => Err(word.error("clients talk to servers only")),
        _ => Ok(()),
    }
}

/// Returns whether these words can begin `S1 -> S2`, `S1 ->` or `-> S2`.
fn starts_link_pattern(parts: &[Word]) -> bool {
    let arrows = parts.iter().filter(|part| is_arrow(part)).count();
    let ends = parts.iter().filter(|part| values::is_link_end(part)).count();
    let apart = parts.windows(2).all(|two| is_arrow(&two[0]) != is_arrow(&two[1]));
    arrows <= 1 && arrows + ends == parts.len() && apart
}

/// Splits `S1->S2` or `S1-S2` at the arrow. Other words with a dash stay whole.
fn split_at_arrow(word: &Word) -> Vec<Word> {
    let parts = word.split_operators();
    match word.split_around(b'-') {
        Some(dashed)
            if parts.len() == 1 && values::is_link_end(&dashed[0]) && values::is_link_end(&dashed[2]) =>
        {
            dashed.into()
        }
        _ => parts,
    }
}
