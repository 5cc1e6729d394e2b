//! Finds the words of a store command that would be stored or dropped against the user's intention.
//!
//! Quotes always settle the question, so every value can still be written.

use super::{
    PastedLine, Problem, end_of, etcdctl, first_word, greetings, is_store_command, readings, remarks,
    request_words, shorten, source, split_at_column,
};
use crate::script::text::{self, Word};
use crate::script::{Line, parse_lines};
use crate::sim::statement::Statement;
use crate::store::Bytes;
use crate::store::text::{quoted, word};
use crate::words::language::phrase;

/// The signs with which shells join commands.
const SIGNS: [&str; 6] = ["|", "||", "&&", ">", ">>", "<"];

/// Splits `DEL a; DEL b` into two lines. A semicolon at the end of a line could belong to the value. It is dropped only
/// after a quote or a space, in a transaction, or if each of several commands has one.
pub(super) fn split_at_semicolons(lines: Vec<PastedLine>, problems: &mut Vec<Problem>) -> Vec<PastedLine> {
    let has_semicolon = |line: &PastedLine| request_words(&line.text).last().is_some_and(ends_command);
    let is_style = lines.len() > 1 && lines.iter().all(has_semicolon);
    let (mut split, mut is_in_transaction) = (Vec::new(), false);
    'lines: for PastedLine { number, text, .. } in lines {
        let words = find_words_to_split(&text);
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
                problems
                    .push(Problem::new(phrase!("paste.semicolon")).offering(command.into()).in_line(number));
                continue 'lines;
            }
            split.push(PastedLine { number, part: split.len(), text: command.into() });
            start = column + 1;
        }
        is_in_transaction &= !has_word("exec") && !has_word("discard");
        split.push(PastedLine {
            number,
            part: split.len(),
            text: split_at_column(&text, start).1.trim().into(),
        });
    }
    split.retain(|line| !line.text.is_empty() && !line.text.starts_with('#'));
    split
}

/// Returns the words of a line that has a store command, even after another statement. Empty for any other line.
fn find_words_to_split(line: &str) -> Vec<Word> {
    let words = request_words(line);
    if !words.is_empty() || !line.contains(';') {
        return words;
    }
    let statements = parse_lines(line).unwrap_or_default();
    let has_request = statements.iter().any(|it| matches!(it, Line::Act(Statement::Ask { .. })));
    text::words(line).ok().filter(|_| has_request && statements.len() > 1).unwrap_or_default()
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

/// Refuses a store command that is ambiguous. Any other line passes. `is_for_redis` says that the line was copied from
/// `redis-cli`.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn check(line: &str, is_for_redis: bool) -> Result<(), Problem> {
    if first_word(line).eq_ignore_ascii_case("select") && greetings::answer(line).is_none() {
        return Err(Problem::new(phrase!("paste.select")));
    }
    etcdctl::check_cluster_command(line)?;
    check_config(line)?;
    let words = request_words(line);
    let Some((name, arguments)) = words.split_first() else { return Ok(()) };
    remarks::check(line, &words)?;
    if let Some(prefix) = find_deleted_prefix(line, &words) {
        return Err(Problem { deleted_prefix: Some(prefix), ..Problem::new(phrase!("paste.flush")) });
    }
    // The parser refuses a second value for these, and the page then offers to put both in quotes.
    let has_one_value = name.is("set") || name.is("put");
    for (nth, word) in arguments.iter().enumerate() {
        let typed = source(line, word);
        let is_last = nth + 1 == arguments.len();
        if is_option(typed) {
            return Err(etcdctl::refuse_options(line, &words, typed));
        }
        if SIGNS.contains(&typed) && !is_last || typed.starts_with("<<") {
            return Err(Problem::new(phrase!("paste.sign", word = shorten(typed))));
        }
        if word.ends_with_unquoted(|it| it == ',') && !is_last && (nth == 0 || !has_one_value) {
            return Err(Problem::new(phrase!("paste.comma")));
        }
        if has_stray_quotes(typed, &word.split(b';')[0]) {
            let inner = quoted(typed.trim_matches(['"', '\'']).as_bytes());
            return Err(Problem::new(phrase!("paste.quotes")).offering(line.replacen(typed, &inner, 1)));
        }
    }
    remarks::check_comment(line)?;
    readings::check(line, is_for_redis)
}

/// Like [`check`], but lets `FLUSHDB` and its like pass. They are refused once their line is split, so that the line's
/// other commands are kept.
pub(super) fn check_unless_deletion(line: &str, is_for_redis: bool) -> Result<(), Problem> {
    check(line, is_for_redis).or_else(|it| if it.deleted_prefix.is_some() { Ok(()) } else { Err(it) })
}

/// Returns the prefix of the keys that `FLUSHDB`, `FLUSHALL` or `del --prefix` deletes; `None` for any other command.
fn find_deleted_prefix(line: &str, words: &[Word]) -> Option<Bytes> {
    if words[0].is("flushdb") || words[0].is("flushall") {
        return words[1..].iter().all(|it| it.is("async") || it.is("sync")).then(Bytes::new);
    }
    etcdctl::find_deleted_prefix(line, words)
}

/// Refuses Redis's `CONFIG SET`, and points to our settings. Any other line passes.
pub(super) fn check_config(line: &str) -> Result<(), Problem> {
    match line.split_whitespace().collect::<Vec<_>>()[..] {
        [config, set, ref rest @ ..]
            if config.eq_ignore_ascii_case("config") && set.eq_ignore_ascii_case("set") =>
        {
            let offer = format!("set {}", rest.join("="));
            let problem = Problem::new(phrase!("paste.config"));
            Err(if rest.len() == 2 { problem.offering(offer) } else { problem })
        }
        _ => Ok(()),
    }
}

/// Prints a value so that [`check`] takes it for one.
pub(super) fn print_value(value: &[u8]) -> String {
    let printed = word(value);
    let is_doubtful = is_option(&printed) || remarks::find_start(&printed, &printed).is_some();
    if is_doubtful { quoted(value) } else { printed }
}

/// Returns whether a word looks like `--prefix`. Blogs often turn the two hyphens into a dash.
pub(super) fn is_option(typed: &str) -> bool {
    let name = typed.strip_prefix("--").or_else(|| typed.strip_prefix(['–', '—']));
    name.is_some_and(|name| name.starts_with(|it: char| it.is_ascii_alphabetic()))
}

/// Returns whether a word would be stored with its outer quotes, because they close early: `"{"a":1}"`.
fn has_stray_quotes(typed: &str, word: &Word) -> bool {
    let keeps_quotes = |word: &Word| word.value() != word.bytes();
    let is_field = word.split_once(b':').is_some_and(|(field, _)| !keeps_quotes(&field));
    typed.starts_with(['"', '\'']) && keeps_quotes(word) && !is_field
}
