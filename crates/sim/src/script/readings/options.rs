//! Finds options that a command lacks, and would take for keys, fields or values: `DEL lock IFEQ me`, `SADD s a EX 10`.

use super::Ambiguity;
use super::spans::{replace, shorten, sources};
use crate::script::measures::parse_duration_leniently;
use crate::script::parse::ask;
use crate::script::synonyms;
use crate::script::text::Word;
use crate::store::Limits;
use crate::store::text::quoted;
use crate::words::language::phrase;

/// The commands that take any number of words, and so would accept an option.
const DELETIONS: &[&str] = &["del", "unlink", "delete"];
const REMOVALS: &[&str] = &["hdel", "sdel", "srem"];
const ADDITIONS: &[&str] = &["hset", "hmset", "sset", "sadd", "mset"];

/// What an option is about. The store's printer quotes all these words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum OptionKind {
    /// `IFEQ me`
    Comparison,
    /// `EX 10`
    Expiry,
    /// `NX`
    Flag,
}

/// An option in a command.
#[derive(Clone, Copy)]
struct Found {
    kind: OptionKind,
    /// The position of its name among the command's words.
    start: usize,
    /// The position after its last word.
    end: usize,
}

/// Refuses a command whose words are also a whole command with options.
pub(super) fn check(line: &str, words: &[Word], is_in_transaction: bool) -> Result<(), Ambiguity> {
    let Some(name) = words.first().and_then(name_command) else { return Ok(()) };
    let options = find_options(words);
    let Some(first) = options.first() else { return Ok(()) };
    let mut is_option = vec![false; words.len()];
    for option in &options {
        is_option[option.start..option.end].fill(true);
    }
    let mut plain = words.to_vec();
    plain[0] = Word::typed(name, words[0].span);
    let mut flags = is_option.iter();
    plain.retain(|_| flags.next() == Some(&false));
    // In `HSET font size PX`, the last word can only be the value.
    if ask::command(&plain, words[0].span, Limits::SCRIPT).is_err() {
        return Ok(());
    }

    let typed = sources(line, words);
    let with = |text: String| replace(line, &words[0], &words[words.len() - 1], &text);
    let reason =
        phrase!("paste.option.word", word = shorten(typed[first.start]), command = shorten(typed[0]));
    let mut ambiguity = Ambiguity::new(reason);
    let arguments: Vec<&str> = (1..words.len()).filter(|at| !is_option[*at]).map(|at| typed[at]).collect();
    let spelt: Vec<(OptionKind, &[&str])> =
        options.iter().map(|it| (it.kind, &typed[it.start..it.end])).collect();
    match &apply_options(name, &arguments, &spelt)[..] {
        [] => {}
        [command] => ambiguity = ambiguity.offering(with(command.clone())),
        commands if is_in_transaction => ambiguity = ambiguity.offering(with(commands.join("; "))),
        commands => ambiguity = ambiguity.offering(with(format!("MULTI {} EXEC", commands.join("; ")))),
    }
    let mut as_data: Vec<String> = typed.iter().map(|word| (*word).to_owned()).collect();
    for option in &options {
        as_data[option.start] = quoted(&words[option.start].value());
    }
    Err(ambiguity.offering(with(as_data.join(" "))))
}

/// Returns the name of a command that takes any number of words; `None` for any other command.
fn name_command(word: &Word) -> Option<&'static str> {
    let synonym = synonyms::store_command_for(word).unwrap_or_default();
    let mut names = DELETIONS.iter().chain(REMOVALS).chain(ADDITIONS);
    names.find(|name| word.is(name) || synonym.eq_ignore_ascii_case(name)).copied()
}

/// Returns the words after the key that look like options.
fn find_options(words: &[Word]) -> Vec<Found> {
    let mut options = Vec::new();
    let mut start = 2;
    while let Some(word) = words.get(start) {
        let is_one_of = |names: &[&str]| names.iter().any(|name| word.is(name));
        let next = words.get(start + 1);
        let found = if is_one_of(&["ifeq", "ifne", "ifdeq", "ifdne"]) {
            Some((OptionKind::Comparison, 1 + usize::from(next.is_some())))
        } else if is_one_of(&["ttl", "ex", "px", "exat", "pxat", "expire", "pexpire"]) {
            next.filter(|time| is_time_of(word, time)).map(|_| (OptionKind::Expiry, 2))
        } else {
            // In `SADD s aa xx`, the case sets the members apart from the keywords.
            let is_keyword = has_capitals(word) || !has_capitals(&words[0]);
            (is_one_of(&["nx", "xx", "keepttl"]) && is_keyword).then_some((OptionKind::Flag, 1))
        };
        options.extend(found.map(|(kind, length)| Found { kind, start, end: start + length }));
        start += found.map_or(1, |(_, length)| length);
    }
    options
}

fn has_capitals(word: &Word) -> bool {
    word.bytes().iter().any(u8::is_ascii_uppercase)
}

/// Returns whether a word could be the time of this option. In lower case, `ttl 300` and `expire 300` are a field and its value.
fn is_time_of(option: &Word, word: &Word) -> bool {
    let text = String::from_utf8_lossy(&word.bytes()).into_owned();
    match text.parse::<u64>() {
        Ok(_) => option.bytes() != b"ttl" && option.bytes() != b"expire",
        Err(_) => parse_duration_leniently(&text).is_some(),
    }
}

/// Returns the commands that do what a command with these options would do; empty if the store can't do that.
fn apply_options(name: &str, arguments: &[&str], options: &[(OptionKind, &[&str])]) -> Vec<String> {
    let plain = format!("{} {}", name.to_uppercase(), arguments.join(" "));
    let suffix = Vec::from_iter(options.iter().map(|(_, words)| words.join(" "))).join(" ");
    match options {
        _ if name == "mset" => {
            arguments.chunks(2).map(|pair| format!("SET {} {suffix}", pair.join(" "))).collect()
        }
        [(OptionKind::Comparison, _)] if DELETIONS.contains(&name) => {
            arguments.iter().map(|key| format!("DELEX {key} {suffix}")).collect()
        }
        [(OptionKind::Expiry, [option, time])] if ADDITIONS.contains(&name) => {
            let expire = match option.to_ascii_lowercase().as_str() {
                "ttl" | "ex" | "expire" => "EXPIRE",
                "px" | "pexpire" => "PEXPIRE",
                _ => return Vec::new(),
            };
            vec![plain, format!("{expire} {} {time}", arguments[0])]
        }
        // A set never has a member twice, and only a key that exists can be deleted.
        [(OptionKind::Flag, [flag])]
            if flag.eq_ignore_ascii_case("nx") && ["sset", "sadd"].contains(&name) =>
        {
            vec![plain]
        }
        [(OptionKind::Flag, [flag])] if flag.eq_ignore_ascii_case("xx") && !ADDITIONS.contains(&name) => {
            vec![plain]
        }
        _ => Vec::new(),
    }
}
