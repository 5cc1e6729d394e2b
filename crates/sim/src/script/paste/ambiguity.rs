//! Finds the words of a store command that would be stored or dropped against the user's intention.
//!
//! Quotes always settle the question, so every value can still be written.

use super::{PastedLine, Problem, end_of, is_store_command, request_words, source, split_at_column};
use crate::script::text::{self, Word};
use crate::store::text::{cut, quoted};
use crate::words::language::phrase;

/// The number of characters of a word that a message repeats.
pub(super) const MAX_WORD_LETTERS: usize = 24;

/// The signs with which shells join commands, and with which tutorials append a remark or an answer.
const SIGNS: [&str; 11] = ["|", "||", "&&", ">", ">>", "<", "//", "--", "=>", "->", "→"];

/// Splits `DEL a; DEL b` into two lines. A semicolon at the end of a line could belong to the value. It is dropped only
/// after a quote or a space, in a transaction, or if each of several commands has one.
pub(super) fn split_at_semicolons(lines: Vec<PastedLine>) -> Result<Vec<PastedLine>, Problem> {
    let has_semicolon = |line: &PastedLine| request_words(&line.text).last().is_some_and(ends_command);
    let is_style = lines.len() > 1 && lines.iter().all(has_semicolon);
    let (mut split, mut is_in_transaction) = (Vec::new(), false);
    for PastedLine { number, text } in lines {
        let words = request_words(&text);
        let has_word = |name: &str| words.iter().any(|word| word.split(b';')[0].is(name));
        is_in_transaction |= words.first().is_some_and(|word| word.split(b';')[0].is("multi"));
        // The parser splits a transaction that is on one line.
        let is_whole = words.first().is_some_and(|it| it.is("multi")) && words.iter().any(|it| it.is("exec"));
        let mut start = 1;
        for (nth, word) in words.iter().enumerate() {
            let is_last = nth + 1 == words.len();
            let Some(column) = find_separator(word, is_last).filter(|_| !is_whole) else { continue };
            let command = split_at_column(split_at_column(&text, column).0, start).1.trim();
            let is_clear = is_style || is_in_transaction || start > 1 || word.is_quoted() || word.is(";");
            if is_last && !is_clear {
                return Err(Problem::new(phrase!("paste.semicolon"))
                    .offering(command.into())
                    .in_line(number));
            }
            split.push(PastedLine { number, text: command.into() });
            start = column + 1;
        }
        is_in_transaction &= !has_word("exec") && !has_word("discard");
        split.push(PastedLine { number, text: split_at_column(&text, start).1.trim().into() });
    }
    split.retain(|line| !line.text.is_empty() && !line.text.starts_with('#'));
    Ok(split)
}

fn ends_command(word: &Word) -> bool {
    word.ends_with_unquoted(|it| it == ';')
}

/// Returns the column of the semicolon in `a;` or `a;DEL`; `None` for any other word, such as `a;b`.
fn find_separator(word: &Word, is_last: bool) -> Option<usize> {
    if ends_command(word) {
        return Some(end_of(word) - 1);
    }
    let [_, semicolon, next] = word.split_around(b';')?;
    (!is_last && is_store_command(&next)).then_some(semicolon.span.column)
}

/// Refuses a store command that is ambiguous. Any other line passes.
pub(super) fn check(line: &str) -> Result<(), Problem> {
    let words = request_words(line);
    let Some((name, arguments)) = words.split_first() else { return Ok(()) };
    // The parser refuses a second value for these, and the page then offers to put both in quotes.
    let has_one_value = name.is("set") || name.is("put");
    for (nth, word) in arguments.iter().enumerate() {
        let typed = source(line, word);
        let is_last = nth + 1 == arguments.len();
        if is_option(typed) {
            return Err(refuse_option(line, &words, typed));
        }
        if SIGNS.contains(&typed) && !is_last || typed.starts_with("<<") {
            return Err(Problem::new(phrase!("paste.sign", word = cut(typed, MAX_WORD_LETTERS))));
        }
        if word.ends_with_unquoted(|it| it == ',') && !is_last && (nth == 0 || !has_one_value) {
            return Err(Problem::new(phrase!("paste.comma")));
        }
        if has_stray_quotes(typed, &word.split(b';')[0]) {
            let inner = quoted(typed.trim_matches(['"', '\'']).as_bytes());
            return Err(Problem::new(phrase!("paste.quotes")).offering(line.replacen(typed, &inner, 1)));
        }
    }
    check_comment(line)
}

/// Returns whether a word looks like `--prefix`. Blogs often turn the two hyphens into a dash.
fn is_option(typed: &str) -> bool {
    let name = typed.strip_prefix("--").or_else(|| typed.strip_prefix(['–', '—']));
    name.is_some_and(|name| name.starts_with(|it: char| it.is_ascii_alphabetic()))
}

fn refuse_option(line: &str, words: &[Word], option: &str) -> Problem {
    let problem = Problem::new(phrase!("paste.option", word = cut(option, MAX_WORD_LETTERS)));
    let key = words[1..].iter().map(|word| source(line, word)).find(|typed| !is_option(typed));
    match key.filter(|_| option.ends_with("prefix")) {
        Some(prefix) if words[0].is("get") => problem.offering(format!("KEYS {prefix}")),
        Some(prefix) if words[0].is("watch") => problem.offering(format!("WATCH PREFIX {prefix}")),
        Some(_) | None => problem,
    }
}

/// Returns whether a word would be stored with its outer quotes, because they close early: `"{"a":1}"`.
fn has_stray_quotes(typed: &str, word: &Word) -> bool {
    let keeps_quotes = |word: &Word| word.value() != word.bytes();
    let is_field = word.split_once(b':').is_some_and(|(field, _)| !keeps_quotes(&field));
    typed.starts_with(['"', '\'']) && keeps_quotes(word) && !is_field
}

/// Refuses a comment that could be a value, such as `#raft`. A space after the `#` makes it a comment.
fn check_comment(line: &str) -> Result<(), Problem> {
    let Some(span) = text::comment(line) else { return Ok(()) };
    let (command, comment) = split_at_column(line, span.column);
    if comment.trim_start_matches('#').starts_with(char::is_whitespace) || comment.starts_with("#=>") {
        return Ok(());
    }
    let quote = |word: &str| if word.starts_with('#') { quoted(word.as_bytes()) } else { word.into() };
    let values: Vec<String> = comment.split(' ').map(quote).collect();
    Err(Problem::new(phrase!("paste.comment")).offering(format!("{command}{}", values.join(" "))))
}
