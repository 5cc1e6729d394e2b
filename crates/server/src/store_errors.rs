//! Rewords the store's errors for a client that sent another command than the store's, such as `SADD` or `PUT`.

use crate::store::parse::rename_command;
use crate::store::{Bytes, Command, Limits, Usage};

/// Parses a command. The error leaves out the store's own syntax.
pub fn parse(words: &[Bytes]) -> Result<Command, String> {
    Command::parse_within(words, Limits::REAL).map_err(|error| error.without_usage())
}

/// Returns the first word of a line in capitals, if the line is one command that the store knows by another name.
pub(crate) fn redis_name(line: &str) -> Option<String> {
    let first = line.split_whitespace().next()?.to_ascii_uppercase();
    let is_word = first.bytes().all(|byte| byte.is_ascii_alphabetic());
    (is_word && !line.contains(';') && Usage::of(first.as_bytes()).is_none()).then_some(first)
}

/// Puts the name that was sent in the place of the store's, as in "`SSET` needs a member".
pub(crate) fn rename_in_syntax_error(message: String, line: &str) -> String {
    redis_name(line).and_then(|sent| rename_command(&message, &sent)).unwrap_or(message)
}
