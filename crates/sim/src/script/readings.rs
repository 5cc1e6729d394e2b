//! Refuses a line that has two plausible readings, and offers each in a spelling that has only one.
//!
//! The parser accepts `DEL lock IFEQ me` as three keys, although its author probably meant a condition. So all text that
//! people write passes [`check`] too: on the page, at the prompt, over `/do`, and in scripts. Quotes always settle the
//! question, so every value can still be written. Stored runs aren't checked, and a printed statement always passes.

mod literals;
mod options;
pub(super) mod punctuation;
mod redis;
pub(super) mod remarks;
mod settings;
pub(super) mod spans;
#[cfg(test)]
mod tests;
pub(super) mod values;

use super::cause::Cause;
use super::error::Error;
use super::line::Line;
use super::parse::{ask, parse_line, parse_lines, without_backticks, without_prompt};
use super::problem::{MAX_OFFER_LETTERS, Problem};
use super::synonyms;
use super::text::{self, Word};
use crate::words::language::{Phrase, phrase};

pub(super) use settings::is_read_as_setting;

/// Where a line comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    /// A script, in which a `#` after a space always begins a comment.
    Script,
    /// A lesson's script while it plays. Links hold lessons, so these must not meet a refusal that is newer than the
    /// link. The author gets all refusals from [`find_late_refusal`].
    Lesson,
    /// The page's field, the prompt, or `/do`.
    Typed,
    /// A pasted line that has `redis-cli`, or that program's prompt.
    Redis,
}

/// The reason why a line is refused, with the lines that may have been meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Ambiguity {
    pub reason: Phrase,
    /// At most two lines, the likelier first. A reading that the store can't carry out has none.
    pub offers: Vec<String>,
}

impl Ambiguity {
    fn new(reason: Phrase) -> Ambiguity {
        Ambiguity { reason, offers: Vec::new() }
    }

    /// Adds an offer, unless the parser would refuse it.
    fn offering(mut self, line: String) -> Ambiguity {
        if parse_lines(&line).is_ok_and(|lines| !lines.is_empty()) {
            self.offers.push(line);
        }
        self
    }

    /// Returns an error that points at the whole statement in `line`.
    fn into_error(self, line: &str) -> Error {
        let reason = self.reason;
        let are_short = self.offers.iter().all(|offer| offer.chars().count() <= MAX_OFFER_LETTERS);
        let mut offers = self.offers.into_iter().filter(|_| are_short);
        let phrase = match (offers.next(), offers.next()) {
            (Some(line), Some(other)) => {
                phrase!("mistake.corrected.either", line = line, other = other, reason = reason)
            }
            (Some(line), None) => phrase!("mistake.corrected", line = line, reason = reason),
            (None, _) => reason,
        };
        Error::new(text::statement_span(line), Problem::TwoReadings(phrase)).caused_by(Cause::TwoReadings)
    }
}

/// Parses a line that was typed at a prompt, or sent to a real server.
///
/// # Errors
/// If the line doesn't parse, or has two plausible readings.
pub fn parse_typed(line: &str) -> Result<Vec<Line>, Error> {
    parse_checked(line, Source::Typed)
}

/// Returns the error for a line that a script refuses, although it plays in a lesson; `None` for any other line.
pub fn find_late_refusal(line: &str) -> Option<Error> {
    parse_checked(line, Source::Script).err().filter(|_| parse_checked(line, Source::Lesson).is_ok())
}

/// Like [`parse_lines`], but refuses a line with two readings.
pub(super) fn parse_checked(line: &str, source: Source) -> Result<Vec<Line>, Error> {
    check_parsed(line, parse_lines(line)?, source)
}

/// Refuses a line with two readings, or returns its statements. `lines` is what the parser made of it.
pub(super) fn check_parsed(line: &str, lines: Vec<Line>, source: Source) -> Result<Vec<Line>, Error> {
    let refuse = |ambiguity: Ambiguity| ambiguity.into_error(line);
    let parts = punctuation::split_commands(without_backticks(line), false).map_err(refuse)?;
    for part in &parts {
        check(part, source).map_err(refuse)?;
    }
    if parts == [without_backticks(line).trim()] {
        return Ok(lines);
    }
    let mut lines = Vec::new();
    for part in parts {
        let span = text::statement_span(line);
        lines.extend(parse_lines(part).map_err(|error| Error {
            column: span.column,
            length: span.length,
            ..error
        })?);
    }
    Ok(lines)
}

/// Refuses a statement whose store command has two readings. Any other statement passes.
pub(super) fn check(line: &str, source: Source) -> Result<(), Ambiguity> {
    let words = request_words(line);
    if words.is_empty() {
        return check_given(line, source);
    }
    remarks::check(line, &words)?;
    punctuation::check(line, &words)?;
    if matches!(source, Source::Typed | Source::Redis) {
        remarks::check_comment(line)?;
    }
    settings::check(line, &words)?;
    let (commands, is_in_transaction) = list_commands(&words);
    for command in &commands {
        options::check(line, command, is_in_transaction)?;
        redis::check(line, command, source)?;
        if source != Source::Lesson {
            literals::check(line, command, is_in_transaction)?;
        }
    }
    Ok(())
}

/// Returns the commands of a request without its `@` suffixes, and whether they are in a transaction.
fn list_commands(words: &[Word]) -> (Vec<Vec<Word>>, bool) {
    match &words[..ask::find_suffixes(words)] {
        [multi, body @ .., exec] if multi.is("multi") && exec.is("exec") => {
            let start = usize::from(body.first().is_some_and(|word| word.is("unguarded")));
            (text::split_at_semicolons(&body[start..]), true)
        }
        command => (vec![command.to_vec()], false),
    }
}

/// Checks the commands in `given S1 log="1:SET x 1"`. Any other line passes.
fn check_given(line: &str, source: Source) -> Result<(), Ambiguity> {
    if !line.trim_start().get(.."given".len()).is_some_and(|start| start.eq_ignore_ascii_case("given")) {
        return Ok(());
    }
    let source = if source == Source::Lesson { source } else { Source::Script };
    for entry in text::words(line).unwrap_or_default().iter().flat_map(|word| word.split(b',')) {
        if let Some((_, command)) = String::from_utf8_lossy(&entry.bytes()).split_once(':') {
            // With a client, `SET` is always the store's.
            check(&format!("c1: {command}"), source).map_err(|mut ambiguity| {
                ambiguity.offers.iter_mut().for_each(|offer| *offer = offer.replacen("c1: ", "", 1));
                ambiguity
            })?;
        }
    }
    Ok(())
}

/// Returns the words of a store command, without a prompt, a time or a client. Empty for any other statement.
pub(super) fn request_words(line: &str) -> Vec<Word> {
    let mut words = without_prompt(&text::words(line).unwrap_or_default());
    let begins_request =
        |word: &Word| is_store_command(&word.split(b';')[0]) || ask::split_client(word).is_some();
    let start = match words.first() {
        Some(first) if first.is("at") => words.iter().take(4).position(begins_request),
        Some(first) => begins_request(first).then_some(0),
        None => None,
    };
    words.drain(..start.unwrap_or(words.len()));
    if let Some((_, name)) = words.first().and_then(ask::split_client) {
        words.splice(..1, Some(name).filter(|name| !name.bytes().is_empty()));
    } else if changes_settings(line, &words) {
        words.clear();
    }
    words
}

/// Returns whether words that begin with `set` are the statement for settings, as in `set loss = 20 %`.
fn changes_settings(line: &str, words: &[Word]) -> bool {
    let has_equals = words.iter().skip(1).take(2).any(|word| word.split_once(b'=').is_some());
    let sets = |line: Line| match line {
        Line::At { line: Some(inner), .. } => inner.sets(),
        line => line.sets(),
    };
    has_equals && words[0].is("set") && parse_line(line).is_ok_and(|line| line.is_some_and(sets))
}

pub(super) fn is_store_command(word: &Word) -> bool {
    ask::is_command(word) || synonyms::store_command_for(word).is_some()
}
