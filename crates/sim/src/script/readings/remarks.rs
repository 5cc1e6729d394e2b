//! Finds the remark or the answer that a tutorial has put after a command. Redis would take it for keys or values.

use super::spans::{replace, shorten, sources, split_at_column};
use super::values::{self, quote_value};
use super::{Ambiguity, request_words};
use crate::script::parse::parse_line;
use crate::script::text::{self, Word};
use crate::store::text::quoted;
use crate::words::language::{Phrase, phrase};

/// The beginnings of remarks and of answers, such as `//old`, `/* two */` and `(integer) 2`.
const OPENINGS: [&str; 15] =
    ["//", "/*", "(", "（", "【", "<!--", "<-", "←", "->", "-->", "=>", "==>", "→", "＃", "／／"];

/// The words that set a remark off. With letters after it, such a sign is an option or a negative number.
const SEPARATORS: [&str; 9] = ["-", "--", "---", "–", "—", "——", "%", ":", "："];

/// Which ends of remarks a line has.
#[derive(Clone, Copy)]
pub(in crate::script) struct Closers {
    has_bracket: bool,
    has_comment_end: bool,
}

impl Closers {
    pub fn in_line(line: &str) -> Closers {
        Closers { has_bracket: line.contains(']'), has_comment_end: line.contains("*/") }
    }
}

/// Returns the offset in a word at which a remark begins, if one does.
pub(in crate::script) fn find_start(typed: &str, closers: Closers) -> Option<usize> {
    let opens_bracket = typed.starts_with('[') && !typed.contains([']', '"']) && closers.has_bracket;
    if OPENINGS.iter().any(|it| typed.starts_with(it)) || SEPARATORS.contains(&typed) || opens_bracket {
        return Some(0);
    }
    // A remark may touch the last argument, as in `DEL a//old`. Within quotes or a URL, slashes belong to the value.
    let unquoted = typed.rsplit(['"', '\'', '”', '’', '»', '}', ']']).next()?;
    let slashes = unquoted.find("//").filter(|_| !unquoted.contains("://"));
    let offset = slashes.or_else(|| unquoted.find("/*").filter(|_| closers.has_comment_end))?;
    Some(typed.len() - unquoted.len() + offset)
}

/// Says that a remark seems to begin with this word.
pub(in crate::script) fn describe(word: &str) -> Phrase {
    phrase!("paste.remark", word = shorten(word))
}

/// Returns whether a line may be cut at the remark that [`find_start`] has found. In `abc//def`, that would cut a value.
pub(in crate::script) fn is_between_words(typed: &str, start: usize) -> bool {
    start == 0 || typed[..start].ends_with(['"', '\'', '”', '’', '»'])
}

/// Returns whether only a remark begins like this. Brackets and dashes also occur in a text: `Dune - Part Two`.
fn is_comment_sign(remark: &str) -> bool {
    let first = remark.split_whitespace().next().unwrap_or_default();
    !SEPARATORS.contains(&first) && !remark.starts_with(['(', '（', '【', '['])
}

/// Refuses a store command with a remark, and offers the command without it. `words` begins with the command's name.
pub(in crate::script) fn check(line: &str, words: &[Word]) -> Result<(), Ambiguity> {
    let closers = Closers::in_line(line);
    let mut certain = None;
    for (nth, (word, typed)) in words.iter().zip(sources(line, words)).enumerate().skip(1) {
        let Some(start) = find_start(typed, closers) else { continue };
        let is_after_quote = start > 0 && is_between_words(typed, start);
        let certain = certain.get_or_insert_with(|| values::find_certain(words));
        if certain.contains(&word.span.column) && !is_after_quote {
            continue;
        }
        let before = split_at_column(line, word.span.column).0;
        let without = line[..before.len() + start].trim_end();
        let is_last = nth + 1 == words.len();
        // In `HSET signs arrow ->`, the sign can only be the value.
        if is_last && !typed.contains(char::is_alphanumeric) && parse_line(without).is_err() {
            break;
        }
        // Quotes or an option show where the value of a `SET` ends.
        let is_open = |value: &Word| !value.is_quoted() && (nth <= 3 || parse_line(without).is_err());
        let is_in_value = values::is_set(&words[0]) && nth >= 2 && is_open(&words[2]);
        let mut ambiguity = Ambiguity::new(describe(&typed[start..]));
        if is_between_words(typed, start) && (!is_in_value || is_comment_sign(&typed[start..])) {
            ambiguity = ambiguity.offering(without.into());
        }
        // No value ends in an arrow and the answer to its own command.
        let is_answer = words[words.len() - 1].is("ok") && typed.ends_with(['>', '→']);
        let in_quotes = if is_in_value {
            quote_value(line)
        } else {
            (is_last && !is_after_quote && !values::is_set(&words[0]))
                .then(|| replace(line, word, word, &quoted(typed.as_bytes())))
        };
        return Err(in_quotes.filter(|_| !is_answer).into_iter().fold(ambiguity, Ambiguity::offering));
    }
    Ok(())
}

/// Refuses a comment that could be a value, such as `#raft`. A space after the `#` makes it a comment.
pub(super) fn check_comment(line: &str) -> Result<(), Ambiguity> {
    let Some(span) = line.contains('#').then(|| text::comment(line)).flatten() else { return Ok(()) };
    let (command, comment) = split_at_column(line, span.column);
    if comment.trim_start_matches('#').starts_with(char::is_whitespace) || comment.starts_with("#=>") {
        return Ok(());
    }
    let quote = |word: &str| if word.starts_with('#') { quoted(word.as_bytes()) } else { word.into() };
    let values: Vec<String> = comment.split(' ').map(quote).collect();
    let as_value = match &request_words(line)[..] {
        [name, _, value] if values::is_set(name) && !value.is_quoted() => {
            let (before, whole) = split_at_column(line.trim_end(), value.span.column);
            format!("{before}{}", quoted(whole.as_bytes()))
        }
        _ => format!("{command}{}", values.join(" ")),
    };
    Err(Ambiguity::new(phrase!("paste.comment")).offering(as_value).offering(command.trim_end().into()))
}
