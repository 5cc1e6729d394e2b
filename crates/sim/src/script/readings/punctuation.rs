//! Finds the semicolons, commas, quotes and signs of a shell that would end up in a key or a value.

use std::collections::BTreeSet;

use super::spans::{end_of, replace, shorten, sources, split_at_column};
use super::values::{self, quote_value};
use super::{Ambiguity, is_store_command, request_words};
use crate::script::line::Line;
use crate::script::parse::parse_lines;
use crate::script::text::{self, Word};
use crate::sim::statement::Statement;
use crate::store::text::quoted;
use crate::words::language::phrase;

/// The signs with which shells join commands.
const SIGNS: [&str; 6] = ["|", "||", "&&", ">", ">>", "<"];

/// Splits `DEL a; DEL b` into its commands. A semicolon at the end of a line could belong to the value. It is dropped only
/// after a quote, a space or another command, or if `is_end_clear`.
pub(in crate::script) fn split_commands(line: &str, is_end_clear: bool) -> Result<Vec<&str>, Ambiguity> {
    let words = if line.contains(';') { find_words_to_split(line) } else { Vec::new() };
    // The parser splits a transaction that is on one line.
    let is_whole = words.first().is_some_and(|it| it.is("multi")) && words.iter().any(|it| it.is("exec"));
    let mut commands = Vec::new();
    let mut rest = line;
    let mut start = 1;
    for (nth, word) in words.iter().enumerate() {
        let is_last = nth + 1 == words.len();
        let Some(column) = find_separator(word, is_last).filter(|_| !is_whole) else { continue };
        let (command, after) = split_at_column(rest, column - start + 1);
        if is_last && !(is_end_clear || start > 1 || word.is_quoted() || word.is(";")) {
            let ambiguity = Ambiguity::new(phrase!("paste.semicolon")).offering(command.trim().into());
            return Err(ambiguity.offering(quote(line, word)));
        }
        commands.push(command.trim());
        rest = &after[1..];
        start = column + 1;
    }
    commands.push(rest.trim());
    commands.retain(|command| !command.is_empty() && !command.starts_with('#'));
    Ok(commands)
}

/// Returns the words of a line that has a store command, even after another statement. Empty for any other line.
pub(in crate::script) fn find_words_to_split(line: &str) -> Vec<Word> {
    let words = request_words(line);
    if !words.is_empty() || !line.contains(';') {
        return words;
    }
    let statements = parse_lines(line).unwrap_or_default();
    let has_request = statements.iter().any(|it| matches!(it, Line::Act(Statement::Ask { .. })));
    text::words(line).ok().filter(|_| has_request && statements.len() > 1).unwrap_or_default()
}

pub(in crate::script) fn ends_command(word: &Word) -> bool {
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

/// Refuses a store command with punctuation that would be stored. `words` begins with the command's name.
pub(super) fn check(line: &str, words: &[Word]) -> Result<(), Ambiguity> {
    // The parser refuses a second value for these, and the page then offers to put both in quotes.
    let has_one_value = values::is_set(&words[0]);
    let arguments = &words[1..];
    let certain = find_literal_values(words);
    for (nth, (word, typed)) in arguments.iter().zip(sources(line, arguments)).enumerate() {
        let is_last = nth + 1 == arguments.len();
        let is_value = certain.contains(&word.span.column);
        if is_option(typed) && !is_value {
            return Err(Ambiguity::new(phrase!("paste.option", word = shorten(typed))));
        }
        if (SIGNS.contains(&typed) && !is_last || typed.starts_with("<<")) && !is_value {
            let ambiguity = Ambiguity::new(phrase!("paste.sign", word = shorten(typed)));
            let as_in_shell = match typed {
                "&&" => Some(replace(line, word, word, ";")),
                // In `SET rule a > b`, that would be a part of the value.
                _ if has_one_value => None,
                _ => Some(split_at_column(line, word.span.column).0.trim_end().into()),
            };
            let in_quotes = quote_value(line).unwrap_or_else(|| quote(line, word));
            return Err(as_in_shell.into_iter().chain([in_quotes]).fold(ambiguity, Ambiguity::offering));
        }
        if has_comma(word) && !is_last && (nth == 0 || !has_one_value) {
            return Err(refuse_commas(line, arguments));
        }
        if has_stray_quotes(typed, word) {
            let mended = replace(line, word, word, &escape_inner_quotes(typed, word));
            return Err(Ambiguity::new(phrase!("paste.quotes")).offering(mended));
        }
    }
    Ok(())
}

/// Returns the columns of the values that may look like an option or a shell's sign. `put` has none, because etcdctl reads
/// a missing value from its input: `put key --lease=1`.
pub(in crate::script) fn find_literal_values(words: &[Word]) -> BTreeSet<usize> {
    if words[0].is("put") { BTreeSet::new() } else { values::find_certain(words) }
}

/// Quotes a word whose quotes close early. It loses only the pair around it, if it has one.
fn escape_inner_quotes(typed: &str, word: &Word) -> String {
    let (typed, end) = typed.split_at(typed.len() - usize::from(ends_command(word)));
    let inner = ['"', '\''].iter().find_map(|mark| typed.strip_prefix(*mark)?.strip_suffix(*mark));
    quoted(inner.unwrap_or(typed).as_bytes()) + end
}

fn has_comma(word: &Word) -> bool {
    word.ends_with_unquoted(|it| it == ',')
}

/// Offers the arguments without the commas between them, and with the commas in quotes.
fn refuse_commas(line: &str, arguments: &[Word]) -> Ambiguity {
    let mut without = Vec::new();
    let mut in_quotes = Vec::new();
    for (word, typed) in arguments.iter().zip(sources(line, arguments)) {
        without.push(if has_comma(word) { typed.trim_end_matches(',') } else { typed });
        in_quotes.push(if has_comma(word) { quoted(&word.value()) } else { typed.into() });
    }
    let with = |text: String| replace(line, &arguments[0], &arguments[arguments.len() - 1], &text);
    Ambiguity::new(phrase!("paste.comma"))
        .offering(with(without.join(" ")))
        .offering(with(in_quotes.join(" ")))
}

/// Returns the line with this word in quotes.
fn quote(line: &str, word: &Word) -> String {
    replace(line, word, word, &quoted(&word.value()))
}

/// Returns whether a word looks like `--prefix`. Blogs often turn the two hyphens into a dash.
pub(in crate::script) fn is_option(typed: &str) -> bool {
    let name = typed.strip_prefix("--").or_else(|| typed.strip_prefix(['–', '—']));
    name.is_some_and(|name| name.starts_with(|it: char| it.is_ascii_alphabetic()))
}

/// Returns whether a word would be stored with its outer quotes, because they close early: `"{"a":1}"`.
fn has_stray_quotes(typed: &str, word: &Word) -> bool {
    if !typed.starts_with(['"', '\'']) {
        return false;
    }
    let word = &word.split(b';')[0];
    let keeps_quotes = |word: &Word| word.value() != word.bytes();
    let is_field = word.split_once(b':').is_some_and(|(field, _)| !keeps_quotes(&field));
    keeps_quotes(word) && !is_field
}
