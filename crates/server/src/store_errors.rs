//! Rewords the store's errors for a client that sent another command than the store's, such as `SADD` or `PUT`.

use crate::store::{Bytes, Command, Error, Limits, Usage, text};

/// Parses a command. The error leaves out the store's own syntax.
pub fn parse(words: &[Bytes]) -> Result<Command, String> {
    Command::parse_within(words, Limits::REAL)
        .map_err(|error| error.message.rsplit_once(": `").map_or(&*error.message, |(why, _)| why).into())
}

/// Removes the remark by which a transaction's error names the part that failed. Returns false if `part` isn't that one.
pub fn remove_part(error: &mut Error, part: &Command) -> bool {
    let remark = format!(" (in {}; nothing of the MULTI was done)", text::cut(&part.to_string(), 40));
    let length = error.sentence.strip_suffix(&remark).map(str::len);
    length.map(|length| error.sentence.truncate(length)).is_some()
}

/// Puts the name that was sent in the place of the store's, as in "x holds a HASH, SSET needs a SET".
pub fn rename(error: &mut Error, command: &str, sent: &str) {
    if let Some(at) = error.sentence.rfind(&format!(", {command} needs a ")) {
        error.sentence.replace_range(at + 2..at + 2 + command.len(), sent);
    }
}

/// Returns the first word of a line in capitals, if the line is one command that the store knows by another name.
pub fn redis_name(line: &str) -> Option<String> {
    let first = line.split_whitespace().next()?.to_ascii_uppercase();
    let is_word = first.bytes().all(|byte| byte.is_ascii_alphabetic());
    (is_word && !line.contains(';') && Usage::of(first.as_bytes()).is_none()).then_some(first)
}

/// Puts the name that was sent in the place of the store's, as in "`SSET` needs a member".
pub fn rename_in_syntax_error(message: String, line: &str) -> String {
    let named = message.strip_prefix('`').and_then(|rest| rest.split_once('`'));
    match (named.filter(|(name, _)| Usage::of(name.as_bytes()).is_some()), redis_name(line)) {
        (Some((_, rest)), Some(sent)) => format!("`{sent}`{rest}"),
        _ => message,
    }
}
