//! Finds the words that a command takes literally, although other commands don't: `DEL user:*`, `SET k v IFEQ nil`.

use super::Ambiguity;
use super::spans::{replace, shorten, source, sources};
use crate::script::parse::options::is_comparison;
use crate::script::synonyms;
use crate::script::text::Word;
use crate::store::command::looks_absent;
use crate::store::text::quoted;
use crate::words::language::phrase;

/// The commands that remove all that they name, and those that remove the one key after their name, now or later.
const REMOVE_ALL: [&str; 6] = ["del", "unlink", "delete", "hdel", "sdel", "srem"];
const REMOVE_ONE: [&str; 4] = ["delex", "getdel", "expire", "pexpire"];

/// Refuses a command with a pattern or a `nil` that would be taken as text.
pub(super) fn check(line: &str, command: &[Word], is_in_transaction: bool) -> Result<(), Ambiguity> {
    check_pattern(line, command, is_in_transaction)?;
    check_comparison(line, command)
}

/// Refuses `DEL user:*`, which would leave all the keys that `KEYS user:*` finds.
fn check_pattern(line: &str, command: &[Word], is_in_transaction: bool) -> Result<(), Ambiguity> {
    let [name, arguments @ ..] = command else { return Ok(()) };
    let is_one_of = |names: &[&str]| names.iter().any(|it| name.is(it));
    let names = if is_one_of(&REMOVE_ALL) || synonyms::store_command_for(name) == Some("DEL") {
        arguments
    } else if is_one_of(&REMOVE_ONE) {
        &arguments[..arguments.len().min(1)]
    } else {
        return Ok(());
    };
    let has_star = |word: &Word| word.split_once(b'*').is_some();
    let Some(pattern) = names.iter().find(|word| has_star(word)) else { return Ok(()) };
    let typed = source(line, pattern);
    let reason = phrase!("paste.no_pattern", command = shorten(source(line, name)), word = shorten(typed));
    let mut ambiguity = Ambiguity::new(reason);
    if names.len() == 1 && !is_in_transaction {
        let last = &command[command.len() - 1];
        ambiguity = ambiguity.offering(replace(line, name, last, &format!("KEYS {typed}")));
    }
    let mut literal = Vec::new();
    for (word, typed) in names.iter().zip(sources(line, names)) {
        literal.push(if has_star(word) { quoted(&word.value()) } else { typed.into() });
    }
    Err(ambiguity.offering(replace(line, &names[0], &names[names.len() - 1], &literal.join(" "))))
}

/// Refuses `IFEQ nil` and `IFNE nil`. For `CAS`, that word means a missing key.
fn check_comparison(line: &str, command: &[Word]) -> Result<(), Ambiguity> {
    let Some(name) = command.first() else { return Ok(()) };
    let options = match command {
        [_, _, options @ ..] if name.is("delex") => options,
        [_, _, _, options @ ..] if super::values::is_set(name) => options,
        _ => return Ok(()),
    };
    let is_nil = |word: &Word| !word.is_quoted() && looks_absent(&word.bytes());
    let found = options.windows(2).find(|pair| is_comparison(&pair[0]) && is_nil(&pair[1]));
    let Some([option, nil]) = found else { return Ok(()) };
    let mut ambiguity = Ambiguity::new(phrase!("paste.nil", word = shorten(source(line, option))));
    match (name.is("delex"), option.is("ifeq")) {
        (false, true) => ambiguity = ambiguity.offering(replace(line, option, nil, "NX")),
        (false, false) => ambiguity = ambiguity.offering(replace(line, option, nil, "XX")),
        (true, false) => {
            let deletion = format!("DEL {}", source(line, &command[1]));
            ambiguity = ambiguity.offering(replace(line, name, nil, &deletion));
        }
        // Deleting a key only if it is missing does nothing.
        (true, true) => {}
    }
    Err(ambiguity.offering(replace(line, nil, nil, &quoted(&nil.bytes()))))
}
