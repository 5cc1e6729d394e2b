//! Recognises the options of Redis's commands, so that an option that the store lacks isn't taken for a value.

use crate::script::cause::Cause;
use crate::script::error::Error;
use crate::script::text::Word;

/// The options of `SET` that the store has, and those that it lacks. `KEEPTTL` needs `IFEQ` or `IFNE`, and so does `GET`
/// unless it is the sole option.
const SET_OPTIONS: &[&str] = &["ttl", "ex", "px", "nx", "xx", "ifeq", "ifne"];
const MISSING_SET_OPTIONS: &[&str] = &["keepttl", "exat", "pxat", "ifdeq", "ifdne", "get"];
const MISSING_EXPIRE_OPTIONS: &[&str] = &["nx", "xx", "gt", "lt"];

/// Each command, the number of its arguments before any option, the options that the store lacks, and the store's form.
const MISSING_OPTIONS: [(&str, usize, &[&str], &str); 4] = [
    ("set", 2, MISSING_SET_OPTIONS, "SET key value [TTL duration] [NX | XX | IFEQ old | IFNE old]"),
    ("expire", 2, MISSING_EXPIRE_OPTIONS, "EXPIRE key duration"),
    ("pexpire", 2, MISSING_EXPIRE_OPTIONS, "EXPIRE key duration"),
    ("scan", 1, &["type", "count"], "KEYS [prefix]"),
];

/// The options of `SET` that one argument follows.
const SET_OPTIONS_WITH_ARGUMENT: &[&str] =
    &["ttl", "ex", "px", "exat", "pxat", "ifeq", "ifne", "ifdeq", "ifdne"];

/// Returns whether a word is an option of `SET`, here or in Redis.
fn is_option_of_set(word: &str) -> bool {
    SET_OPTIONS.iter().chain(MISSING_SET_OPTIONS).any(|option| word.eq_ignore_ascii_case(option))
}

/// Returns whether the words after the value of a `SET` are meant as options, and not as more of the value: either they are
/// all options and their arguments, or one option is in capitals. So `SET todo please get milk` has no options.
pub fn are_options_of_set(words: &[&str]) -> bool {
    if words.iter().any(|word| is_option_of_set(word) && *word == word.to_uppercase()) {
        return true;
    }
    let mut rest = words.iter().filter(|word| !word.starts_with('@'));
    while let Some(word) = rest.next() {
        if !is_option_of_set(word) {
            return false;
        }
        if SET_OPTIONS_WITH_ARGUMENT.iter().any(|option| word.eq_ignore_ascii_case(option)) {
            rest.next();
        }
    }
    !words.is_empty()
}

/// Like [`are_options_of_set`], for parsed words. A word in quotes is no option.
pub(crate) fn has_options_of_set(words: &[Word]) -> bool {
    let texts: Vec<String> = words.iter().map(|word| word.unquoted_text().unwrap_or_default()).collect();
    are_options_of_set(&Vec::from_iter(texts.iter().map(String::as_str)))
}

/// Returns whether a word is `IFEQ` or `IFNE`.
pub(crate) fn is_comparison(word: &Word) -> bool {
    word.is("ifeq") || word.is("ifne")
}

/// Returns whether a word begins a condition, of which a `SET` takes only one.
pub(super) fn is_condition(word: &Word) -> bool {
    word.is("nx") || word.is("xx") || is_comparison(word)
}

/// Returns the error for a refused command that has an option which the store lacks; `None` if it has no such option.
pub(super) fn find_missing(words: &[Word]) -> Option<Error> {
    let (name, rest) = words.split_first()?;
    let (_, arguments, missing, usage) = MISSING_OPTIONS.iter().find(|(command, ..)| name.is(command))?;
    let options = rest.get(*arguments..).filter(|it| !matches!(it, [only] if only.is("get")))?;
    let option = missing.iter().find_map(|it| options.iter().find(|word| word.is(it)));
    let option =
        option.or_else(|| options.iter().filter(|word| name.is("set") && is_condition(word)).nth(1))?;
    if name.is("set") && !has_options_of_set(options) {
        return None;
    }
    let message = format!("the store has no option {} here: `{usage}`", option.name());
    Some(Error { cause: Cause::MissingOption { usage }, ..option.error(message) })
}
