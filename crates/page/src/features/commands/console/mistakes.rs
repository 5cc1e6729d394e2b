//! Guesses which command the user meant by a line with a mistake. All command fields use this module.

use crate::features::commands::console::command;
use crate::features::commands::state::Mistake;
use crate::script::Error;
use crate::script::cause::{Cause, Vocabulary};
use crate::script::problem::Problem;
use crate::script::settings::SettingInfo;
use crate::script::statements::StatementInfo;
use crate::script::{self, Line};
use crate::sim::cluster::Cluster;
use crate::sim::statement::Statement;
use crate::store::{Command, CommandProblem, Comparison, Kind, text};
use crate::words::language::phrase;

/// A corrected line, and the reason for the correction.
type Correction = (String, String);

/// Explains a line that doesn't parse. A correction is offered only if it parses itself.
pub(crate) fn of_syntax(cluster: &Cluster, line: &str, error: &Error) -> Mistake {
    offer_correction(cluster, line, error, &describe(line, error))
}

/// Finds what was meant. `reason` is given unless the correction has one of its own.
fn offer_correction(cluster: &Cluster, line: &str, error: &Error, reason: &str) -> Mistake {
    let (first, rest) = line.trim().split_once(' ').unwrap_or((line.trim(), ""));
    let is_setting = rest.split_once('=').is_some_and(|(name, _)| SettingInfo::named(name.trim()).is_some());
    let key = rest.trim().split([' ', '=', ':']).next().unwrap_or_default();
    let corrections = match first.to_lowercase().as_str() {
        _ if matches!(error.cause, Cause::MissingOption { .. }) => [None, None, None],
        _ if error.cause == Cause::UnquotedNil => [deletion(line, error, reason), None, None],
        _ if matches!(*error.problem, Problem::Command(CommandProblem::NotADuration { .. })) => {
            [with_seconds(line, error), None, None]
        }
        // A mistyped setting is no write.
        "set" if first != "SET" && (is_setting || script::resembles_setting(key).is_some()) => {
            [misspelt(line, error, reason), setting_without_sign(rest), None]
        }
        "set" => [misspelt(line, error, reason), assignment(rest), unquoted(line)],
        "hset" => [misspelt(line, error, reason), hash_with_equals(line), None],
        _ if rest.trim().eq_ignore_ascii_case("all") => {
            [all_servers(cluster, first), misspelt(line, error, reason), None]
        }
        _ if is_statement_or_setting(line) => {
            [setting(line), misspelt_setting(line), misspelt(line, error, reason)]
        }
        _ => [misspelt_setting(line), assignment(line), misspelt(line, error, reason)],
    };
    let mut corrections = full_width(line).into_iter().chain(corrections.into_iter().flatten());
    match corrections.find(|(line, _)| command::parse(cluster, line).is_ok()) {
        Some((line, reason)) => Mistake::new(Some(line), reason),
        None => Mistake::new(None, reason.into()),
    }
}

/// Like [`of_syntax`], for a field that doesn't take `help`, and so must not recommend it.
pub(crate) fn of_syntax_without_help(cluster: &Cluster, line: &str, error: &Error) -> Mistake {
    let reason = match error.cause {
        Cause::Unknown { what, .. } if !matches!(what, Vocabulary::Other) => {
            phrase!("mistake.unknown.other", word = error.quote_word(line)).to_string()
        }
        _ => describe(line, error),
    };
    offer_correction(cluster, line, error, &reason)
}

/// Says what is wrong with a line. The parser's message is used where it says more than the cause.
fn describe(line: &str, error: &Error) -> String {
    match error.cause {
        Cause::Unknown { what: Vocabulary::Other, meant: None } => error.describe(line),
        Cause::Unknown { .. } | Cause::MissingOption { .. } | Cause::UnquotedNil => {
            error.describe_cause(line).to_string()
        }
        _ => error.describe(line),
    }
}

/// Explains a read of a whole value that uses the command for another type; `None` for any other statement.
pub(crate) fn of_type(cluster: &Cluster, statement: &Statement) -> Option<Mistake> {
    let Statement::Ask { operation, .. } = statement else { return None };
    let command = &operation.command;
    let reads_whole =
        matches!(command, Command::Get { .. } | Command::HGetAll { .. } | Command::SMembers { .. });
    let leader = cluster.machines.get(&cluster.leader()?)?.host.as_ref()?;
    // A new leader may not have applied the write that changed the key's type.
    let is_current = operation.revision.is_none() && leader.store.applied() >= cluster.highest_applied().0;
    let record = leader.store.get(command.key()).filter(|_| reads_whole && is_current)?;
    let (right, key) = (read_of(record.value.kind(), command.key()), text::name(command.key()));
    let reason = match record.value.kind() {
        Kind::String => phrase!("mistake.is_string", key = key),
        Kind::Hash => phrase!("mistake.is_hash", key = key),
        Kind::Set => phrase!("mistake.is_set", key = key),
    };
    (right != *command).then(|| Mistake::new(Some(right.to_string()), reason.to_string()))
}

/// Explains a `restart` of a running server; `None` for any other line.
pub(crate) fn of_restart(cluster: &Cluster, line: &str) -> Option<Mistake> {
    Some(Mistake::new(Some(script::spell_restart(cluster, line)?), phrase!("mistake.restart").to_string()))
}

/// Returns the command that reads a whole value of this type.
pub(crate) fn read_of(kind: Kind, key: &[u8]) -> Command {
    let key = key.to_vec();
    match kind {
        Kind::String => Command::Get { key },
        Kind::Hash => Command::HGetAll { key },
        Kind::Set => Command::SMembers { key },
    }
}

/// Corrects `c2：GET x`, as a Chinese keyboard types it. Unicode has a full-width twin of each visible ASCII character.
///
/// Returns the candidates, of which the first leaves the values as they are.
fn full_width(line: &str) -> Vec<Correction> {
    let narrow = |letter: char| match letter {
        '！'..='～' => {
            char::from_u32(u32::from(letter) - u32::from('！') + u32::from('!')).unwrap_or(letter)
        }
        '\u{3000}' => ' ',
        other => other,
    };
    // From the first Chinese character on, the signs belong to the user's text.
    let text_start = line.find(|letter| !narrow(letter).is_ascii()).unwrap_or(line.len());
    let first_end = line.find(char::is_whitespace).unwrap_or(line.len()).min(text_start);
    // If even the command's letters are wide, the keyboard has widened the whole line.
    let has_wide_letters = line[..first_end].contains(|it: char| !it.is_ascii() && it.is_alphanumeric());
    let mut corrections = Vec::new();
    for end in [first_end, text_start].into_iter().skip(usize::from(has_wide_letters)) {
        let corrected: String = line[..end].chars().map(narrow).chain(line[end..].chars()).collect();
        if corrected != line {
            corrections.push((corrected, phrase!("mistake.full_width").to_string()));
        }
    }
    corrections
}

/// Corrects `CAS lock me nil` to `DELEX lock IFEQ me`.
fn deletion(line: &str, error: &Error, reason: &str) -> Option<Correction> {
    let before = line.chars().take(error.column - 1);
    let after = line.chars().skip(error.column - 1 + error.length);
    let valid: String = before.chain(['x']).chain(after).collect();
    let Line::Act(Statement::Ask { client, mut operation }) = script::parse_line(&valid).ok()?? else {
        return None;
    };
    let Command::Cas { key, expected: Some(old), .. } = operation.command else { return None };
    operation.command = Command::DelEx { key, comparison: Comparison::Equal(old) };
    Some((Statement::Ask { client, operation }.to_string(), reason.into()))
}

/// Corrects `TTL 30` to `TTL 30s`. Redis counts in seconds.
fn with_seconds(line: &str, error: &Error) -> Option<Correction> {
    let end = error.column - 1 + error.length;
    let corrected = line.chars().take(end).chain(['s']).chain(line.chars().skip(end)).collect();
    error.quote_word(line).parse::<u64>().is_ok().then(|| (corrected, phrase!("mistake.unit").to_string()))
}

/// Corrects `crash all` and `start all`, by naming the servers that are up or down.
fn all_servers(cluster: &Cluster, verb: &str) -> Option<Correction> {
    let (name, is_up) = match script::parse_line(&format!("{verb} S1")).ok()?? {
        Line::Act(Statement::Kill(_)) => ("kill", true),
        Line::Act(Statement::Start(_)) => ("start", false),
        _ => return None,
    };
    let servers = cluster.machines.iter().filter(|(_, machine)| machine.host.is_some() == is_up);
    let names: Vec<String> = servers.map(|(id, _)| id.to_string()).collect();
    Some((format!("{name} {}", names.join(" ")), phrase!("mistake.all", name = name).to_string()))
}

/// Returns whether the word before a line's equals sign belongs to the language, and so is no key: `seed=x`, `loss=abc`.
fn is_statement_or_setting(line: &str) -> bool {
    let name = line.split('=').next().unwrap_or_default().trim();
    StatementInfo::named(name).is_some() || script::resembles_setting(name).is_some()
}

/// Corrects `loss = 10%`.
fn setting(line: &str) -> Option<Correction> {
    let (name, value) = line.split_once('=')?;
    as_setting(name, value).map(|line| (line, phrase!("mistake.setting").to_string()))
}

/// Corrects `latancy=20ms`.
fn misspelt_setting(line: &str) -> Option<Correction> {
    let (name, value) = line.split_once('=')?;
    let error = script::parse_line(&format!("set {}={}", name.trim(), value.trim())).err()?;
    let Cause::Unknown { what: Vocabulary::Setting, meant: Some(meant) } = error.cause else { return None };
    as_setting(meant, value).map(|line| (line, phrase!("mistake.setting").to_string()))
}

/// Corrects the arguments of `set latency 10 ms`.
fn setting_without_sign(arguments: &str) -> Option<Correction> {
    let (name, value) = arguments.trim().split_once(' ')?;
    let name = script::resembles_setting(name.trim_end_matches(':'))?;
    as_setting(name, value).map(|line| (line, phrase!("mistake.setting_or_key", name = name).to_string()))
}

/// Returns the line that gives a setting this value; `None` if that line is wrong, or would be read as a write.
fn as_setting(name: &str, value: &str) -> Option<String> {
    let line = format!("set {}={}", name.trim(), value.trim());
    script::parse_line(&line).ok()??.sets().then_some(line)
}

/// Corrects `name = Ada` and `x=1`, but not a comparison such as `term>=2`.
fn assignment(line: &str) -> Option<Correction> {
    let (key, value) = line.split_once('=').map(|(key, value)| (key.trim(), value.trim()))?;
    let reason = if value.contains(' ') { phrase!("mistake.both") } else { phrase!("mistake.assignment") };
    let is_operator = key.ends_with(['<', '>', '!', '+', '-', '*', ':']) || value.starts_with('=');
    if key.contains(char::is_whitespace) || value.is_empty() || is_operator || has_option(value) {
        return None;
    }
    let write = format!("SET {} {}", print_as_word(key), print_as_word(value));
    Some((write, reason.to_string()))
}

/// Corrects `SET name Sam Lee`.
fn unquoted(line: &str) -> Option<Correction> {
    let line = script::quote_value(line)?;
    Some((script::parse_typed(&line).ok()?.first()?.to_string(), phrase!("mistake.quotes").to_string()))
}

/// Returns whether an option or a server follows the first word of a value. It is then meant as such.
fn has_option(value: &str) -> bool {
    let rest: Vec<&str> = value.split_whitespace().skip(1).collect();
    rest.iter().any(|word| word.starts_with('@')) || script::are_options_of_set(&rest)
}

/// Prints a key or a value as one word. Only quotes around the whole text are no part of it.
fn print_as_word(typed: &str) -> String {
    if typed.starts_with(['"', '\'', '“', '”', '‘', '’'])
        && let Ok(Some(Line::Act(Statement::Ask { operation, .. }))) =
            script::parse_line(&format!("SET k {typed}"))
        && let Command::Set { value, ttl: None, .. } = &operation.command
    {
        return text::argument(value);
    }
    text::argument(typed.as_bytes())
}

/// Corrects `HSET pet kind=cat`.
fn hash_with_equals(line: &str) -> Option<Correction> {
    Some((script::join_fields(line)?, phrase!("mistake.fields").to_string()))
}

/// Replaces the word at fault with the one that the parser suggests.
fn misspelt(line: &str, error: &Error, reason: &str) -> Option<Correction> {
    let Cause::Unknown { meant: Some(meant), .. } = error.cause else { return None };
    let before: String = line.chars().take(error.column - 1).collect();
    let after: String = line.chars().skip(error.column - 1 + error.length).collect();
    let corrected = format!("{before}{meant}{after}");
    match &script::parse_typed(&corrected).ok()?[..] {
        [Line::Act(Statement::Ask { operation, .. })] if is_about_cluster(&operation.command) => None,
        // Commands of the store are written in capitals everywhere else on the stage.
        [request @ Line::Act(Statement::Ask { .. })] => Some((request.to_string(), reason.into())),
        _ => Some((corrected, reason.into())),
    }
}

/// Returns whether a write's key names a server or a setting. A slip in its first word then more likely hides a statement.
fn is_about_cluster(command: &Command) -> bool {
    let key = String::from_utf8_lossy(command.key());
    let is_server = key.strip_prefix(['S', 's']).is_some_and(|number| number.parse::<u16>().is_ok());
    !command.reads_only() && (is_server || script::resembles_setting(&key).is_some())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::fixture::cluster;
    use crate::script::statements::STATEMENTS;

    /// Returns the command that is offered for a line; `None` if the line is valid, or no command is offered.
    fn find_offered_command(cluster: &Cluster, line: &str) -> Option<Command> {
        let offer = of_syntax(cluster, line, &command::parse(cluster, line).err()?).offer?;
        let Line::Act(Statement::Ask { operation, .. }) = script::parse_line(&offer).ok()?? else {
            return None;
        };
        Some(operation.command)
    }

    #[test]
    fn a_mistyped_statement_is_never_offered_as_a_write() {
        let cluster = cluster("timeout S1");
        for name in STATEMENTS.iter().map(|info| info.name).filter(|name| *name != "set") {
            for rest in ["=x", " every=5", " down = 3", " S1 loss=x", " x=1 y=2"] {
                assert_eq!(find_offered_command(&cluster, &format!("{name}{rest}")), None, "{name}{rest}");
            }
        }
    }

    proptest! {
        #[test]
        fn an_offered_write_has_the_whole_value(value in r#"[ab]{1,3}( {1,2}[ab=/*():,'-]{1,5}){1,3}[b'=]"#) {
            let cluster = cluster("timeout S1");
            let set = Command::Set { key: "k".into(), value: value.clone().into(), ttl: None };
            prop_assert_eq!(find_offered_command(&cluster, &format!("k = {value}")), Some(set.clone()));
            let offered = find_offered_command(&cluster, &format!("SET k {value}"));
            prop_assert!(offered.is_none_or(|it| it == set));
        }
    }

    #[test]
    fn an_unknown_word_is_explained_by_its_cause_and_not_by_the_parsers_message() {
        let cluster = cluster("timeout S1");
        for (line, offer, reason) in [
            ("kil S1", Some("kill S1"), "no command `kil`"),
            ("> xyzzy", None, "no command `xyzzy`"),
            ("crash all", Some("kill S1 S2 S3"), "`kill` takes"),
            ("set latancy=20ms", Some("set latency=20ms"), "no setting `latancy`"),
            ("break step-dwon", Some("break step-down"), "no rule `step-dwon`"),
            ("break all", None, "no rule `all`"),
            ("expect violated x", None, "no guarantee `x`"),
            ("run until leadr", Some("run until leader"), "no condition `leadr`"),
            ("expect S1 trem=1", Some("expect S1 term=1"), "no field `trem`"),
            ("drop RequestVot", Some("drop RequestVote"), "no message `RequestVot`"),
            ("given S1 trem=1", Some("given S1 term=1"), "`trem` isn't known"),
        ] {
            let mut error = command::parse(&cluster, line).unwrap_err();
            *error.problem = "".into();
            let mistake = of_syntax(&cluster, line, &error);
            assert!(
                mistake.offer.as_deref() == offer && mistake.reason.contains(reason),
                "{line}: {mistake:?}"
            );
        }
    }

    #[test]
    fn a_mistake_offers_the_right_command() {
        let cluster = cluster("timeout S1");
        let offer =
            |line: &str| of_syntax(&cluster, line, &command::parse(&cluster, line).unwrap_err()).offer;
        let cases = [
            ("name = Ada", Some("SET name Ada")),
            ("name=Sam Lee", Some("SET name \"Sam Lee\"")),
            ("name = “Sam Lee”", Some("SET name \"Sam Lee\"")),
            ("set x=1", Some("SET x 1")),
            ("set los=1", Some("SET los 1")),
            ("SET name Sam Lee", Some("SET name \"Sam Lee\"")),
            ("SET todo please get milk", Some("SET todo \"please get milk\"")),
            ("SET todo call my ex", Some("SET todo \"call my ex\"")),
            ("set k v ex 10 keepttl", None),
            ("c2: CAS lock me nil", Some("c2: DELEX lock IFEQ me")),
            ("HSET pet kind=cat", Some("HSET pet kind:cat")),
            ("GTE name", Some("GET name")),
            ("gte name", Some("GET name")),
            ("kil S1", Some("kill S1")),
            ("c2：SET x 你好，世界", Some("c2:SET x 你好，世界")),
            ("c2：GET x", Some("c2:GET x")),
            ("ＳＥＴ　ｘ　１", Some("SET x 1")),
            ("loss = 10%", Some("set loss=10%")),
            ("set latancy=20ms", Some("set latency=20ms")),
            ("SET code 42 TTL soon", None),
            ("SET lock b NX TTL 30", Some("SET lock b NX TTL 30s")),
            ("SET lock b TTL 30 NX", Some("SET lock b TTL 30s NX")),
            ("set loss=abc", None),
            ("kill S9", None),
            ("random-faults every=5", None),
            ("rolling-restart handover=off", None),
            ("loss=abc", None),
            ("seed=x", None),
            ("term>=2", None),
            ("latancy=20ms", Some("set latency=20ms")),
            ("set latancy=abc", None),
            ("set latency 10 ms", Some("set latency=10 ms")),
            ("set prevote on checkquorum", None),
            ("sett latency 5ms", None),
            ("dl S1 S2", None),
            ("DLE lock IFEQ me", None),
            ("DLE a; DEL b", Some("DEL a; DEL b")),
            ("SET \"my key\" a  b", Some("SET \"my key\" \"a  b\"")),
            ("quote = he said \"hi\"", Some(r#"SET quote "he said \"hi\"""#)),
            ("HSET h token=abc==", Some("HSET h token:\"abc==\"")),
            ("c2：SET x Ａ！", Some("c2:SET x Ａ！")),
            ("=", None),
        ];
        assert_eq!(
            cases.map(|(line, _)| (line, offer(line))),
            cases.map(|(line, it)| (line, it.map(String::from)))
        );
    }
}
