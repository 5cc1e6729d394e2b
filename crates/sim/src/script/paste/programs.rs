//! Finds the store command in a call of `etcdctl` or `redis-cli`.

use super::shell::{self, ShellWord};
use super::{Problem, ambiguity, first_word, greetings, is_store_command, shorten};
use crate::script::readings::remarks::{self, Closers};
use crate::script::readings::values;
use crate::script::text;
use crate::words::join_sentences;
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
pub(super) fn split_call(line: &str) -> Option<(&'static str, &str)> {
    let first = first_word(line);
    let is_launcher =
        ["sudo", "time", "env", "docker", "kubectl"].contains(&first) || first.starts_with("ETCDCTL_");
    let mut rest = line.trim_start();
    loop {
        let word = first_word(rest);
        rest = rest[word.len()..].trim_start();
        let file = word.rsplit(['/', '\\']).next()?.to_ascii_lowercase();
        let name = file.trim_end_matches(".exe");
        if let Some(program) = PROGRAMS.into_iter().find(|it| name == *it) {
            return Some((program, rest));
        }
        if !is_launcher || rest.is_empty() {
            return None;
        }
    }
}

/// Returns the commands in a line that calls a program. A command is empty if its call only connects.
pub(super) fn unwrap(line: &str) -> Result<Vec<String>, Problem> {
    let (calls, comment) = shell::split_commands(line);
    let mut commands: Vec<String> = Vec::new();
    for call in calls.into_iter().filter(|call| !call.trim().is_empty()) {
        let Some((program, arguments)) = split_call(call) else {
            return Err(Problem::new(phrase!("paste.operator", word = ";")));
        };
        let command = read_arguments(program, arguments)?;
        check_command(program, &command)?;
        commands.push(command);
    }
    // The comment may have been meant as a value, which `ambiguity` asks about.
    if let Some(last) = commands.last_mut().filter(|last| !last.is_empty() && !comment.is_empty()) {
        *last = format!("{last} {comment}");
    }
    Ok(commands)
}

/// Translates a program's arguments into a line of the script language.
fn read_arguments(program: &str, arguments: &str) -> Result<String, Problem> {
    let mut kept: Vec<String> = Vec::new();
    let mut are_values = false;
    let mut is_ignored = false;
    for word in shell::split_words(arguments)? {
        // redis-cli has options only before the command, and etcdctl anywhere before `--`.
        let is_option = is_option(&word) && !are_values && (program == ETCDCTL || kept.is_empty());
        let name = word.value.split('=').next().unwrap_or_default();
        if is_option && word.value == "--" {
            are_values = true;
            continue;
        }
        check_end(&word, arguments, &kept)?;
        match () {
            () if is_ignored => is_ignored = false,
            () if is_option && IGNORED_OPTIONS.contains(&name) => is_ignored = name == word.value,
            () if is_option && name == "--version" && kept.is_empty() => kept.push("version".into()),
            () if is_option && IGNORED_FLAGS.contains(&name) => {}
            () if is_option && (kept.is_empty() || !name.starts_with("--")) => {
                // Leaving the option out is no help if the command is missing too.
                check_command(program, &kept.join(" "))?;
                return Err(Problem::new(phrase!("paste.option.program", word = shorten(name))));
            }
            () if word.has_typographic_quote() => {
                let problem = Problem::new(phrase!("paste.typographic", word = shorten(word.typed)));
                return Err(problem.offering(arguments.trim().into()));
            }
            () => {
                let is_pattern =
                    |name: &String| ["keys", "scan"].iter().any(|it| name.eq_ignore_ascii_case(it));
                word.check_expansions(kept.first().is_some_and(is_pattern))?;
                kept.push(match () {
                    () if is_option => word.value.split_whitespace().collect(),
                    () if are_values => crate::store::text::argument(word.value.as_bytes()),
                    () => word.print(),
                });
            }
        }
    }
    Ok(kept.join(" "))
}

/// Returns whether a word is meant as an option. The programs see no quotes, but `"-x y"` and `-5` can only be values.
fn is_option(word: &ShellWord) -> bool {
    let is_name = word.value.trim_start_matches('-').starts_with(|it: char| it.is_ascii_alphabetic());
    let is_long = word.value.starts_with("--") && !word.value.contains(char::is_whitespace);
    word.typed == "--" || is_name && (word.typed.starts_with('-') || is_long)
}

/// Refuses a word that ends the command, because it begins a remark, a pipe or a redirection. `kept` are the words before.
fn check_end(word: &ShellWord, arguments: &str, kept: &[String]) -> Result<(), Problem> {
    let remark = remarks::find_start(word.typed, Closers::in_line(arguments)).filter(|_| word.typed != "-");
    // A remark within a word, or in the place of a value, is left to the checks that know the whole command.
    let name = kept.first().and_then(|name| text::words(name).ok()?.pop());
    let is_value = name.as_ref().and_then(values::find_position) == Some(kept.len());
    if let Some(start) = remark.filter(|start| remarks::is_between_words(word.typed, *start))
        && (start > 0 || !is_value)
    {
        let (value, remark) = word.typed.split_at(start);
        return Err(Problem::new(remarks::describe(remark))
            .offering(format!("{} {value}", kept.join(" ")).trim_end().into()));
    }
    if !word.has_operator() {
        return Ok(());
    }
    let problem = Problem::new(phrase!("paste.operator", word = shorten(word.typed)));
    Err(if word.begins_with_operator() { problem.offering(kept.join(" ")) } else { problem })
}

/// Refuses what means something else here: `compact 5` would name a server, and `del a c` would leave `b`.
fn check_command(program: &str, command: &str) -> Result<(), Problem> {
    let words = text::words(command).unwrap_or_default();
    let Some(name) = words.first().filter(|_| greetings::answer(command).is_none()) else { return Ok(()) };
    if program != ETCDCTL {
        ambiguity::check_config(command)?;
        let unknown = || Problem::new(phrase!("mistake.unknown", word = shorten(first_word(command))));
        return (is_store_command(name) || name.is("select")).then_some(()).ok_or_else(unknown);
    }
    if ambiguity::check(command, false).is_err() {
        return ambiguity::check_unless_deletion(command, false);
    }
    let is_one_of = |names: &[&str]| names.iter().any(|it| name.is(it));
    match is_one_of(&["get", "del", "rm", "watch"]) {
        true if words.len() > 2 => Err(Problem::new(phrase!("paste.range"))),
        false if !is_one_of(&["put", "set"]) => {
            let length = if is_one_of(&["member", "endpoint"]) { 2 } else { 1 };
            let lacking = Vec::from_iter(command.split_whitespace().take(length)).join(" ");
            let missing = phrase!("paste.etcdctl.missing", word = shorten(&lacking));
            let is_about_locks = is_one_of(&["lock", "lease", "elect"]);
            let instead =
                if is_about_locks { phrase!("paste.etcdctl.lock") } else { phrase!("paste.etcdctl") };
            let reason = join_sentences([missing.to_string(), instead.to_string()]);
            Err(Problem { reason, ..Problem::default() })
        }
        true | false => Ok(()),
    }
}
