//! Finds the store command in a call of `etcdctl` or `redis-cli`.

use super::{Problem, ambiguity, first_word, source, split_at_column};
use crate::script::text::{self, Word};
use crate::store;
use crate::words::language::phrase;

const ETCDCTL: &str = "etcdctl";
const PROGRAMS: [&str; 3] = [ETCDCTL, "redis-cli", "valkey-cli"];

/// The options that only say how to connect or how to print, with a value and without one.
const IGNORED_OPTIONS: [&str; 13] = [
    "--endpoints",
    "--user",
    "--password",
    "--cacert",
    "--cert",
    "--key",
    "--command-timeout",
    "--write-out",
    "-w",
    "-h",
    "-p",
    "-a",
    "-u",
];
const IGNORED_FLAGS: [&str; 5] = ["--print-value-only", "--raw", "--no-raw", "--tls", "-c"];

/// Returns whether a line calls one of the programs.
pub(super) fn is_call(line: &str) -> bool {
    split_call(line).is_some()
}

/// Returns the program that a line calls, and its arguments; `None` if it calls none.
fn split_call(line: &str) -> Option<(&'static str, &str)> {
    let first = first_word(line);
    let is_launcher = ["sudo", "env", "docker", "kubectl"].contains(&first) || first.starts_with("ETCDCTL_");
    let mut rest = line.trim_start();
    loop {
        let word = first_word(rest);
        rest = rest[word.len()..].trim_start();
        let name = word.rsplit('/').next()?.trim_end_matches(".exe");
        if let Some(program) = PROGRAMS.into_iter().find(|it| name.eq_ignore_ascii_case(it)) {
            return Some((program, rest));
        }
        if !is_launcher || rest.is_empty() {
            return None;
        }
    }
}

/// Returns the command in a call, which is empty if the call only connects; `None` if the line calls no program.
pub(super) fn unwrap(line: &str) -> Result<Option<String>, Problem> {
    let Some((program, line)) = split_call(line) else { return Ok(None) };
    // The parser reports a wrong escape.
    let Ok(words) = text::words(line) else { return Ok(Some(line.into())) };
    let mut kept: Vec<String> = Vec::new();
    let mut words = words.iter();
    let mut are_values = false;
    while let Some(word) = words.next() {
        let typed = source(line, word);
        // redis-cli has options only before the command, and etcdctl anywhere before `--`.
        let is_option = typed.starts_with('-') && !are_values && (program == ETCDCTL || kept.is_empty());
        let name = typed.split('=').next().unwrap_or(typed);
        match typed {
            "--" if is_option => are_values = true,
            _ if is_option && IGNORED_OPTIONS.contains(&typed) => _ = words.next(),
            _ if is_option && (IGNORED_OPTIONS.contains(&name) || IGNORED_FLAGS.contains(&name)) => {}
            _ if is_option && kept.is_empty() => {
                return Err(Problem::new(phrase!("paste.option", word = name)));
            }
            _ if needs_shell(typed) => {
                return Err(Problem::new(phrase!(
                    "paste.shell",
                    word = store::text::cut(typed, ambiguity::MAX_WORD_LETTERS)
                )));
            }
            _ if !is_option && (are_values || typed.contains(['=', '@'])) && !typed.ends_with(';') => {
                kept.push(store::text::quoted(&word.value()))
            }
            _ => kept.push(typed.into()),
        }
    }
    kept.extend(text::comment(line).map(|comment| split_at_column(line, comment.column).1.into()));
    let command = kept.join(" ");
    if program == ETCDCTL {
        ambiguity::check(&command)?;
        check_etcd_command(&text::words(&command).unwrap_or_default())?;
    }
    Ok(Some(command))
}

/// Returns whether a shell would replace a part of this word by a variable or by a program's output.
fn needs_shell(typed: &str) -> bool {
    let is_name =
        |rest: &str| rest.starts_with(|it: char| it.is_ascii_alphabetic() || matches!(it, '(' | '{'));
    !typed.starts_with('\'') && (typed.contains('`') || typed.split('$').skip(1).any(is_name))
}

/// Refuses what means something else here: `compact 5` would name a server, and `del a c` would leave `b`.
fn check_etcd_command(words: &[Word]) -> Result<(), Problem> {
    let is_one_of = |names: &[&str]| words.first().is_some_and(|word| names.iter().any(|name| word.is(name)));
    match is_one_of(&["get", "del", "rm", "watch"]) {
        true if words.len() > 2 => Err(Problem::new(phrase!("paste.range"))),
        false if !is_one_of(&["put", "set"]) => Err(Problem::new(phrase!("paste.etcdctl"))),
        true | false => Ok(()),
    }
}
