//! Synonyms for statements and commands, and hints for valid lines that probably mean something else.

use super::line::Line;
use super::parse::{ask, parse_line, parse_lines};
use super::settings::SettingInfo;
use super::statements::StatementInfo;
use super::text::{self, Word};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::Statement;
use crate::store::Usage;
use crate::store::text::quoted;
use crate::words::language::phrase;

/// Each statement or command with its synonyms.
const SYNONYMS: &[(&str, &[&str])] = &[
    ("kill", &["crash", "stop", "halt", "shutdown", "down", "fail"]),
    ("start", &["restart", "reboot", "boot", "recover", "up"]),
    ("pause", &["freeze", "suspend", "stall"]),
    ("resume", &["continue", "unfreeze", "unpause", "thaw"]),
    ("wipe", &["erase", "format"]),
    ("cut", &["disconnect", "unlink", "sever", "block"]),
    ("partition", &["split", "isolate"]),
    ("heal", &["connect", "reconnect", "repair"]),
    ("link", &["slow"]),
    ("flap", &["flapping"]),
    ("rolling-restart", &["rolling", "roll"]),
    ("random-faults", &["random", "chaos", "nemesis"]),
    ("drop", &["lose"]),
    ("duplicate", &["copy", "dup"]),
    ("timeout", &["elect", "election", "campaign", "expire-timer"]),
    ("beat", &["heartbeat"]),
    ("sync", &["fsync", "flush"]),
    ("transfer", &["handover", "stepdown", "step-down", "abdicate"]),
    ("snapshot", &["compact"]),
    ("add", &["join", "grow"]),
    ("remove", &["leave", "evict"]),
    ("reconfigure", &["reconfig", "members", "membership"]),
    ("run", &["wait", "sleep", "advance", "play"]),
    ("step", &["next"]),
    ("expect", &["assert", "check"]),
    ("note", &["caption", "comment", "remark", "say"]),
    ("break", &["disable"]),
    ("mend", &["enable"]),
    ("cluster", &["servers", "new"]),
    ("SET", &["put", "write"]),
    ("GET", &["read", "fetch"]),
    ("DEL", &["unset", "rm"]),
    ("CAS", &["cmpxchg"]),
    ("KEYS", &["list", "ls"]),
];

/// Statements whose synonyms take other arguments: `isolate S1 S2` may not mean `partition S1 S2`.
const TAKE_DIFFERENT_ARGUMENTS: [&str; 3] = ["partition", "link", "transfer"];

/// The commands that only work at a prompt, with their descriptions.
const PROMPT_COMMANDS: [(&str, &str); 6] = [
    ("exit", "`exit` leaves the prompt; a script ends with its last line"),
    ("quit", "`quit` leaves the prompt; a script ends with its last line"),
    ("status", "`status` is for the prompt; a script asks with `expect`"),
    ("save", "`save FILE` is for the prompt"),
    ("open", "`open FILE` is for the prompt; `raftarium run` takes several files"),
    ("redo", "`redo` is for the page"),
];

/// Returns the other words for statements and commands, such as `crash` for `kill`.
pub fn synonyms() -> impl Iterator<Item = &'static str> {
    SYNONYMS.iter().flat_map(|(_, others)| others.iter().copied())
}

/// Explains a command that only the prompt understands.
pub(super) fn describe_prompt_command(word: &Word) -> Option<&'static str> {
    PROMPT_COMMANDS.iter().find(|(name, _)| word.is(name)).map(|(_, why)| *why)
}

/// Returns the statement that this synonym can replace directly.
pub(super) fn statement_for(word: &Word) -> Option<&'static str> {
    canonical_name(word).filter(|name| StatementInfo::named(name).is_some_and(|info| info.name == *name))
}

/// Returns the store command for a synonym.
pub(super) fn store_command_for(word: &Word) -> Option<&'static str> {
    canonical_name(word).filter(|name| Usage::of(name.as_bytes()).is_some_and(|usage| usage.name == *name))
}

fn canonical_name(word: &Word) -> Option<&'static str> {
    let (name, _) = SYNONYMS.iter().find(|(_, others)| others.iter().any(|other| word.is(other)))?;
    has_same_arguments(word, name).then_some(name)
}

fn has_same_arguments(synonym: &Word, name: &str) -> bool {
    !TAKE_DIFFERENT_ARGUMENTS.contains(&name) || synonym.is("split")
}

/// Returns the corrected line for a synonym, or the usage if its arguments do not fit.
pub(super) fn translate(word: &Word, rest: &[Word]) -> Option<String> {
    let (name, _) = SYNONYMS.iter().find(|(_, others)| others.iter().any(|other| word.is(other)))?;
    let words: Vec<String> = rest.iter().map(Word::name).collect();
    // In `slow disk S3 500ms`, the rest is the statement that was meant.
    if word.is("slow") && rest.first().is_some_and(|next| next.is("disk")) {
        return StatementInfo::named("disk").map(|info| info.usage.into());
    }
    let same = format!("{name} {}", words.join(" "));
    let fits = has_same_arguments(word, name) || word.is("isolate") && rest.len() == 1;
    // `Word::name` shortens a long word.
    let is_whole = !same.contains('…');
    if fits && is_whole && !rest.is_empty() && parse_line(&same).is_ok() {
        return Some(same);
    }
    let command = || Usage::of(name.as_bytes()).map(|usage| usage.usage);
    let statement = StatementInfo::named(name).filter(|info| info.name == *name).map(|info| info.usage);
    statement.or_else(command).map(String::from)
}

/// Returns the line that does what a `restart` of a running server means; `None` for any other line. The word itself
/// stands for `start`, which such a server refuses.
pub fn spell_restart(cluster: &Cluster, line: &str) -> Option<String> {
    text::words(line).ok()?.iter().find(|word| word.is("restart") || word.is("reboot"))?;
    let mut statements = Vec::new();
    let mut has_running_server = false;
    for line in parse_lines(line).ok()? {
        let line = if let Line::At { line: Some(inner), .. } = line { *inner } else { line };
        let Line::Act(Statement::Start(id)) = line else { return None };
        let id = if id == ServerId::LEADER { cluster.leader()? } else { id };
        if cluster.machines.get(&id)?.host.is_some() {
            has_running_server = true;
            statements.push(Statement::Kill(id).to_string());
        }
        statements.push(Statement::Start(id).to_string());
    }
    has_running_server.then(|| statements.join("; "))
}

/// Returns a hint if a valid line probably means something else: `set loss high` writes a key.
pub fn hint(line: &str) -> Option<String> {
    let words = text::words(line).ok()?;
    if let Some(value) = value_mistaken_for_comment(line) {
        return Some(phrase!("help.hint.comment", value = quoted(value.as_bytes())).to_string());
    }
    let [first, name, rest @ ..] = words.as_slice() else { return None };
    let info = SettingInfo::named(name.unquoted_text()?.trim_end_matches(':')).filter(|_| first.is("set"))?;
    parse_line(line).ok()?.filter(|line| !line.sets())?;
    let typed = rest.first().and_then(Word::unquoted_text);
    let can_be_set = |value: &String| parse_line(&format!("set {}={value}", info.name)).is_ok();
    let value = typed.filter(can_be_set).unwrap_or_else(|| info.default.into());
    Some(phrase!("help.hint.setting", name = info.name, value = value).to_string())
}

/// Returns the comment of a store command if it looks like a value: `#ff8800`.
pub(super) fn value_mistaken_for_comment(line: &str) -> Option<String> {
    let start = line.contains('#').then(|| text::comment(line))??.column - 1;
    let comment: String = line.trim_end().chars().skip(start).collect();
    let words = text::words(line).ok()?;
    let is_command =
        words.first().is_some_and(|word| ask::is_command(word) || ask::split_client(word).is_some());
    (is_command && (2..100).contains(&comment.len()) && !comment.contains(' ')).then_some(comment)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn synonyms_resolve_and_shadow_no_keyword() {
        let check = |line: &str, expected: &str| {
            assert_eq!(parse_line(line).unwrap_err().message(), expected, "{line}")
        };
        check("Restart", "unknown statement Restart; that is `start S1`");
        check("isolate S3", "unknown statement isolate; that is `partition S3`");
        for (name, others) in SYNONYMS {
            for other in *others {
                let word = &text::words(other).unwrap()[0];
                assert!(translate(word, &[]).is_some_and(|usage| usage.starts_with(name)), "{other}");
                assert!(
                    StatementInfo::named(other).is_none() && Usage::of(other.as_bytes()).is_none(),
                    "{other}"
                );
            }
        }
    }

    #[test]
    fn split_means_partition_also_in_a_chain() {
        let chain = |name: &str| parse_lines(&format!("{name} S1 S2 | S3; run 1s")).unwrap();
        assert_eq!(chain("split"), chain("partition"));
    }

    #[test]
    fn a_hand_over_can_be_typed_in_the_words_of_the_page() {
        for line in ["hand over S2", "Hand over to S2", "handover S2", "make leader S2"] {
            assert_eq!(parse_line(line).unwrap(), parse_line("transfer S2").unwrap(), "{line}");
        }
    }

    #[test]
    fn a_setting_written_like_a_key_gets_a_hint() {
        let hint_for = |line: &str| hint(line).unwrap_or_default();
        assert!(
            hint_for("set latency 60ms").ends_with("`set latency=60ms`."),
            "{}",
            hint_for("set latency 60ms")
        );
        assert!(hint_for("SET loss high").ends_with("`set loss=0%`."));
        assert_eq!(hint_for("set x 1") + &hint_for("set latency=60ms") + &hint_for("GET latency"), "");
    }
}
