//! Recognises the options of Redis's commands, so that an option that the store lacks isn't taken for a value.

use crate::script::line_error::{Cause, LineError};
use crate::script::text::Word;

/// The options of `SET` that the store has, and those that it lacks. `GET` works only as the sole option.
const SET_OPTIONS: &[&str] = &["ttl", "ex", "px", "nx", "xx"];
const MISSING_SET_OPTIONS: &[&str] = &["keepttl", "exat", "pxat", "ifeq", "ifne", "ifdeq", "ifdne", "get"];
const MISSING_EXPIRE_OPTIONS: &[&str] = &["nx", "xx", "gt", "lt"];

/// Each command, the number of its arguments before any option, the options that the store lacks, and the store's form.
const MISSING_OPTIONS: [(&str, usize, &[&str], &str); 4] = [
    ("set", 2, MISSING_SET_OPTIONS, "SET key value [TTL duration] [NX | XX]"),
    ("expire", 2, MISSING_EXPIRE_OPTIONS, "EXPIRE key duration"),
    ("pexpire", 2, MISSING_EXPIRE_OPTIONS, "EXPIRE key duration"),
    ("scan", 1, &["count", "type"], "KEYS [prefix]"),
];

/// Returns whether a word is an option of `SET`, here or in Redis.
pub fn is_option_of_set(word: &str) -> bool {
    SET_OPTIONS.iter().chain(MISSING_SET_OPTIONS).any(|option| word.eq_ignore_ascii_case(option))
}

/// Returns the error for a refused command that has an option which the store lacks; `None` if it has no such option.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn find_missing(words: &[Word]) -> Option<LineError> {
    let (name, rest) = words.split_first()?;
    let (_, arguments, missing, usage) = MISSING_OPTIONS.iter().find(|(command, ..)| name.is(command))?;
    let options = rest.get(*arguments..).filter(|it| !matches!(it, [only] if only.is("get")))?;
    let option = missing.iter().find_map(|it| options.iter().find(|word| word.is(it)))?;
    let message = format!("the store has no option {} here: `{usage}`", option.name());
    Some(LineError { cause: Cause::MissingOption { usage }, ..option.error(message) })
}
