//! Rewords the store's errors for a client that sent another command than the store's, such as `SADD` or `PUT`.

use crate::store::{Bytes, Command, Error, Limits, text};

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
