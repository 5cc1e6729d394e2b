//! Finds the values in a command, and puts them in quotes without changing a byte.

use std::collections::BTreeSet;

use super::spans::{replace, source, split_at_column};
use super::{list_commands, request_words};
use crate::script::parse::ask;
use crate::script::parse::options::has_options_of_set;
use crate::script::text::Word;
use crate::store::Limits;
use crate::store::text::{argument, quoted};

/// Returns the position of the value among the words of a command that sets one string; `None` for any other command.
pub(in crate::script) fn find_position(name: &Word) -> Option<usize> {
    let is_one_of = |names: &[&str]| names.iter().any(|it| name.is(it));
    if is_one_of(&["set", "put", "write", "setnx", "getset", "append"]) {
        Some(2)
    } else {
        is_one_of(&["setex", "psetex", "cas"]).then_some(3)
    }
}

/// Returns the columns of the words that can only be values, whatever they look like: the command is complete with such a
/// word, and has no room for a remark. That includes the value after `IFEQ`, and the one that a `CAS` expects.
pub(super) fn find_certain(words: &[Word]) -> BTreeSet<usize> {
    let mut columns = BTreeSet::new();
    for mut command in list_commands(words).0 {
        let Some(name) = command.first() else { continue };
        if find_position(name).is_none() && !name.is("delex") {
            continue;
        }
        if is_set(name) {
            command[0] = Word::typed("SET", name.span);
        }
        if ask::command(&command, command[0].span, Limits::SCRIPT).is_ok() {
            columns.extend(command.iter().skip(2).map(|word| word.span.column));
        }
    }
    columns
}

/// Returns whether a line ends with a value that can be nothing else.
pub(in crate::script) fn ends_with_certain(line: &str) -> bool {
    let words = request_words(line);
    words.last().is_some_and(|last| find_certain(&words).contains(&last.span.column))
}

/// Returns whether a word is `SET`, or another name for it.
pub(super) fn is_set(name: &Word) -> bool {
    name.is("set") || name.is("put") || name.is("write")
}

/// Returns a `SET` with all words after its key in one pair of quotes. Returns `None` for any other line, and if an option
/// or a server may be among those words.
pub fn quote_value(line: &str) -> Option<String> {
    let words = request_words(line);
    let [name, _, first, rest @ ..] = &words[..] else { return None };
    let last = rest.last()?;
    let has_suffix = rest.iter().any(|word| word.starts_with_unquoted(b'@'));
    let is_value = is_set(name) && !has_suffix && !has_options_of_set(rest);
    is_value.then(|| replace(line, first, last, &quoted(&first.up_to(last).bytes())))
}

/// Corrects `HSET pet kind=cat` and `HSET pet kind = cat`. Only the first equals sign of a field goes, so that a value
/// keeps its own. Returns `None` unless each field has that form.
pub fn join_fields(line: &str) -> Option<String> {
    let words = request_words(line);
    let mut rest = words.get(2..).filter(|fields| !fields.is_empty())?;
    let mut fields = Vec::new();
    while !rest.is_empty() {
        let (field, value, after) = match rest {
            [field, sign, value, after @ ..] if sign.is("=") => (field.clone(), value.clone(), after),
            _ => rest[0].split_once(b'=').map(|(field, value)| (field, value, &rest[1..]))?,
        };
        let field = field.value();
        let name = if field.contains(&b':') { quoted(&field) } else { argument(&field) };
        fields.push(format!("{name}:{}", argument(&value.value())));
        rest = after;
    }
    let before = split_at_column(line, words[0].span.column).0;
    Some(format!("{before}HSET {} {}", source(line, &words[1]), fields.join(" ")))
}
