//! Finds the remark or the answer that a tutorial has put after a command. Redis would take it for keys or values.

use super::Ambiguity;
use super::spans::{replace, shorten, sources, split_at_column};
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

/// Refuses a store command with a remark, and offers the command without it. `words` begins with the command's name.
pub(in crate::script) fn check(line: &str, words: &[Word]) -> Result<(), Ambiguity> {
    let closers = Closers::in_line(line);
    for (nth, (word, typed)) in words.iter().zip(sources(line, words)).enumerate().skip(1) {
        let Some(start) = find_start(typed, closers) else { continue };
        let before = split_at_column(line, word.span.column).0;
        let without = line[..before.len() + start].trim_end();
        let is_last = nth + 1 == words.len();
        // In `SET arrow ->`, the sign can only be the value.
        if is_last && !typed.contains(char::is_alphanumeric) && parse_line(without).is_err() {
            break;
        }
        let ambiguity = Ambiguity::new(describe(&typed[start..])).offering(without.into());
        return Err(match words {
            // No value ends in an arrow and the answer to its own command.
            [.., last] if last.is("ok") && typed.ends_with(['>', '→']) => ambiguity,
            [name, _, value, .., last] if name.is("set") => ambiguity.offering(quote(line, value, last)),
            _ if is_last => ambiguity.offering(quote(line, word, word)),
            _ => ambiguity,
        });
    }
    Ok(())
}

/// Returns the line with its words from `first` to `last` as one value.
fn quote(line: &str, first: &Word, last: &Word) -> String {
    replace(line, first, last, &quoted(&first.up_to(last).bytes()))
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
    Err(Ambiguity::new(phrase!("paste.comment"))
        .offering(format!("{command}{}", values.join(" ")))
        .offering(command.trim_end().into()))
}
