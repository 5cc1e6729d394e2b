//! The usage hint shown while typing. It describes the statement first, and then the setting, field, rule or condition
//! being typed.

use super::conditions::CONDITIONS;
use super::fields::{FIELDS, FieldInfo};
use super::help::skip_words;
use super::parse::ask;
use super::settings::SettingInfo;
use super::statements::{ArgumentKind, StatementInfo};
use super::text::{self, Word};
use super::values;
use crate::raft::rules::RULES;
use crate::store::Usage;
use crate::words::language::{TableText, phrase};

/// Returns the hint for an unfinished line.
pub fn usage(line: &str) -> Option<String> {
    let words = text::words(line).or_else(|_| text::words(&format!("{line}\""))).ok()?;
    let (first, rest) = words.split_first()?;
    if let Some((client, command)) = ask::split_client(first) {
        let command = Some(command).filter(|command| !command.bytes().is_empty());
        return client_hint(&client, command.as_ref().or(rest.first()));
    }
    let name = first.unquoted_text()?;
    match StatementInfo::named(&name) {
        Some(info) if info.name == "at" && rest.len() > 1 => skip_words(line, 2).and_then(usage),
        Some(info) if info.name == "set" => Some(set_hint(info, &name, rest)),
        Some(info) => Some(last_word_hint(info, rest).unwrap_or_else(|| statement_hint(info))),
        None => Usage::of(name.as_bytes()).map(|usage| usage.usage.into()),
    }
}

fn client_hint(client: &Word, command: Option<&Word>) -> Option<String> {
    match command {
        Some(command) => Usage::of(&command.bytes()).map(|usage| usage.usage.into()),
        None => Some(phrase!("help.hint.client", c = client.name()).to_string()),
    }
}

/// Returns a statement's usage, with the syntax of its message pattern if it takes one.
fn statement_hint(info: &StatementInfo) -> String {
    match info.usage.contains("MSG") {
        true => phrase!("help.hint.message", usage = info.usage).to_string(),
        false => info.usage.into(),
    }
}

/// Returns the hint for `SET` or `set`. Upper case selects the store command, and a partly typed setting selects that
/// setting.
fn set_hint(info: &StatementInfo, name: &str, rest: &[Word]) -> String {
    let store = Usage::of(b"SET").map_or("", |usage| usage.usage);
    let Some(first) = rest.first() else {
        return if name == "SET" { store.into() } else { format!("{store} · {}", info.usage) };
    };
    let begins_setting =
        first.unquoted_text().is_some_and(|typed| SettingInfo::find_by_prefix(&typed).is_some());
    let is_store = name == "SET" || rest.len() > 1 || !begins_setting;
    match first.split_once(b'=') {
        None if is_store => store.into(),
        _ => setting_hint(rest, false).unwrap_or_else(|| info.usage.into()),
    }
}

/// Returns the hint for the last word, if there is one.
fn last_word_hint(info: &StatementInfo, rest: &[Word]) -> Option<String> {
    let takes = |takes: ArgumentKind| info.arguments.contains(&takes);
    match () {
        () if takes(ArgumentKind::LinkSetting) => setting_hint(rest, true),
        () if takes(ArgumentKind::Rule) => rule_hint(rest.last()?),
        () if takes(ArgumentKind::Condition) => condition_hint(info, rest),
        () => None,
    }
}

/// Returns the hint for a setting: its default, its summary and its allowed values.
fn setting_hint(words: &[Word], of_link: bool) -> Option<String> {
    let typed = words.last()?;
    let name =
        typed.split_once(b'=').map_or_else(|| typed.unquoted_text(), |(name, _)| name.unquoted_text())?;
    let info = SettingInfo::find_by_prefix(&name).filter(|info| info.of_link || !of_link)?;
    Some(format!("{}={} · {} {}", info.name, info.default, info.describe(), info.allowed()))
}

fn rule_hint(word: &Word) -> Option<String> {
    let info = RULES.iter().find(|info| word.is(info.id))?;
    Some(format!("{} · {} ({})", info.id, TableText::Rule(info.rule).text(), info.source))
}

/// Returns the hint for an unfinished condition or field.
fn condition_hint(info: &StatementInfo, rest: &[Word]) -> Option<String> {
    let compared = rest.last().and_then(Word::split_comparison).and_then(|(name, ..)| name.unquoted_text());
    let is_field =
        |field: &&FieldInfo| compared.as_ref().is_some_and(|name| name.split('(').next() == Some(field.name));
    let of_server = rest.iter().find(|word| values::is_party(word) || word.is("all"));
    if let Some(field) = FIELDS.iter().find(is_field).filter(|_| of_server.is_some()) {
        return Some(format!("{} · {}", field.written(), field.summary));
    }
    let before = if info.name == "run" { "run until" } else { "expect [not]" };
    matching_condition_usages(rest).map(|forms| format!("{before} {forms}"))
}

/// Returns the syntax of the conditions that match the keyword, server or client typed so far.
fn matching_condition_usages(rest: &[Word]) -> Option<String> {
    let usages = || CONDITIONS.iter().map(|info| info.usage);
    let arguments = rest.iter().filter(|word| !values::is_party(word));
    let of_keyword =
        arguments.filter_map(|word| usages().find(|usage| usage.split(' ').any(|part| word.is(part))));
    let named = rest.iter().find(|word| values::is_party(word));
    let of_named = || {
        let begin = if named?.unquoted_text()?.starts_with(['s', 'S']) { "S1" } else { "c" };
        let of_kind = usages().filter(|usage| usage.trim_start_matches('[').starts_with(begin));
        Some(of_kind.collect::<Vec<_>>().join(" · "))
    };
    of_keyword.map(String::from).next().or_else(of_named)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hint_matches_the_typed_statement() {
        let check = |line: &str, expected: &str| {
            let found = usage(line).unwrap_or_default();
            assert!(
                found.starts_with(expected) && found.is_empty() == expected.is_empty(),
                "{line}: {found}"
            );
        };
        check("kill", "kill S1");
        check("KILL S", "kill S1");
        check("c2:", "c2: and what it asks the store");
        check("c2: hset h", "HSET key field:value …");
        check("at 1s", "at 1500ms [STATEMENT]");
        check("at 1s heal", "heal [S1 - S2]");
        check("note \"he", "note \"text\"");
        check("drop", "drop [MSG] · MSG is m17");
        check("", "");
        check("ki", "");
    }

    #[test]
    fn the_hint_for_set_depends_on_case_and_argument() {
        let check = |line: &str, expected: &str| {
            let found = usage(line).unwrap();
            assert!(found.starts_with(expected), "{line}: {found}");
        };
        check("set", "SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old] · set NAME=VALUE …");
        check("SET", "SET key value");
        check("SET lat", "SET key value");
        check("set x", "SET key value");
        check("set lat 1", "SET key value");
        check("set lat", "latency=10..15ms · How long a message travels, each way. 0ms to 3600s, or a range");
        check("SET loss=", "loss=0% · ");
        check("set loss=1% lat", "latency=10..15ms · ");
        check("set frob=", "set NAME=VALUE …");
        check("link S1 -> S2 du", "duplicate=0% · ");
        check("link S1", "link S1 -> S2 NAME=VALUE …");
        check("link S1 -> S2 fsync=", "link S1 -> S2 NAME=VALUE …");
        check("break commit-own-term", "commit-own-term · ");
    }

    #[test]
    fn a_condition_shows_its_form() {
        let check = |line: &str, expected: &str| assert_eq!(usage(line).as_deref(), Some(expected), "{line}");
        check("expect", "expect [not] CONDITION");
        check("expect not leader", "expect [not] leader [S2]");
        check("expect S2", "expect [not] S1 FIELD=VALUE … · S1 holds ITEM · S1 lacks ITEM");
        check("expect S2 holds", "expect [not] S1 holds ITEM");
        check("expect S2 role=", "role · follower, candidate, precandidate, leader or learner");
        check("expect S2 next(S1)=", "next(S2) · next(S2): the leader's nextIndex for S2");
        check("expect c1 told", "expect [not] c2 told ITEM …");
        check(
            "run until c1",
            "run until [c2] reply ANSWER · c1 fate FATE · [c1] write PROPERTY … · c2 told ITEM …",
        );
        check("run until fired commit-own-term at", "run until fired RULE at S1");
    }
}
