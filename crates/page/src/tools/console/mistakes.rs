//! Guesses which command the user meant by a line with a mistake. All command fields use this module.

use crate::model::stage::Mistake;
use crate::script::Error;
use crate::script::cause::{Cause, Vocabulary};
use crate::script::settings::SettingInfo;
use crate::script::{self, Line};
use crate::sim::cluster::Cluster;
use crate::sim::statement::Statement;
use crate::store::{Command, Comparison, Kind, text};
use crate::tools::console::command;
use crate::words::language::phrase;

/// The length from which an unknown name after `set` may be a misspelt setting.
const MIN_MISSPELT_SETTING: usize = 5;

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
    let corrections = match first.to_lowercase().as_str() {
        _ if matches!(error.cause, Cause::MissingOption { .. }) => [None, None, None],
        _ if error.cause == Cause::UnquotedNil => [deletion(line, error, reason), None, None],
        // A wrong value of a setting is no write.
        "set" if is_setting && first != "SET" => [None, None, None],
        "set" => [misspelt(line, error, reason), assignment(rest), unquoted(rest)],
        "hset" => [misspelt(line, error, reason), hash_with_equals(rest), None],
        _ if rest.trim().eq_ignore_ascii_case("all") => {
            [all_servers(cluster, first), misspelt(line, error, reason), None]
        }
        _ => [setting(line), assignment(line), misspelt(line, error, reason)],
    };
    // `set x=1` is more likely a write than a misspelt setting, unless its name is long enough to tell.
    let is_short = first.eq_ignore_ascii_case("set") && error.length < MIN_MISSPELT_SETTING;
    let corrections = corrections.into_iter().skip(usize::from(is_short)).flatten();
    let mut corrections = full_width(line).into_iter().chain(corrections);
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
fn full_width(line: &str) -> Option<Correction> {
    let narrow = |letter: char| match letter {
        '！'..='～' => {
            char::from_u32(u32::from(letter) - u32::from('！') + u32::from('!')).unwrap_or(letter)
        }
        '\u{3000}' => ' ',
        other => other,
    };
    // From the first Chinese character on, the signs belong to the user's text.
    let (command, text) = line.split_at(line.find(|letter| !narrow(letter).is_ascii()).unwrap_or(line.len()));
    let corrected: String = command.chars().map(narrow).chain(text.chars()).collect();
    (corrected != line).then(|| (corrected, phrase!("mistake.full_width").to_string()))
}

/// Corrects `CAS lock me nil` to `DELEX lock IFEQ me`.
#[inline(never)] // Keeps it out of the code that a first visit loads.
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

/// Corrects `crash all` and `start all`, by naming the servers that are up or down.
#[inline(never)] // Keeps it out of the code that a first visit loads.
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

/// Corrects `loss = 10%`.
fn setting(line: &str) -> Option<Correction> {
    let (name, value) = line.split_once('=')?;
    Some((format!("set {}={}", name.trim(), value.trim()), phrase!("mistake.setting").to_string()))
}

/// Corrects `name = Ada` and `x=1`.
fn assignment(line: &str) -> Option<Correction> {
    let (key, value) = line.split_once('=').map(|(key, value)| (key.trim(), value.trim()))?;
    let reason = if value.contains(' ') { phrase!("mistake.both") } else { phrase!("mistake.assignment") };
    (!key.contains(' ') && !value.is_empty() && !has_option(value))
        .then(|| (write(key, value), reason.to_string()))
}

/// Corrects the arguments of `SET name Sam Lee`.
fn unquoted(arguments: &str) -> Option<Correction> {
    let (key, value) = arguments.trim().split_once(' ')?;
    (!has_option(value)).then(|| (write(key, value.trim()), phrase!("mistake.quotes").to_string()))
}

/// Returns whether an option or a server follows the first word of a value. It is then meant as such.
fn has_option(value: &str) -> bool {
    let rest: Vec<&str> = value.split_whitespace().skip(1).collect();
    rest.iter().any(|word| word.starts_with('@')) || script::are_options_of_set(&rest)
}

fn write(key: &str, value: &str) -> String {
    let bare = |word: &str| text::word(word.trim_matches(['"', '\'', '“', '”', '‘', '’']).as_bytes());
    format!("SET {} {}", bare(key), bare(value))
}

/// Corrects the arguments of `HSET pet kind=cat`.
fn hash_with_equals(arguments: &str) -> Option<Correction> {
    let fields = arguments.replace(" = ", ":").replace('=', ":");
    Some((format!("HSET {fields}"), phrase!("mistake.fields").to_string()))
}

/// Replaces the word at fault with the one that the parser suggests.
fn misspelt(line: &str, error: &Error, reason: &str) -> Option<Correction> {
    let Cause::Unknown { meant: Some(meant), .. } = error.cause else { return None };
    let before: String = line.chars().take(error.column - 1).collect();
    let after: String = line.chars().skip(error.column - 1 + error.length).collect();
    let corrected = format!("{before}{meant}{after}");
    match script::parse_line(&corrected).ok()? {
        // Commands of the store are written in capitals everywhere else on the stage.
        Some(request @ Line::Act(Statement::Ask { .. })) => Some((request.to_string(), reason.into())),
        _ => Some((corrected, reason.into())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;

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
            ("set loss=abc", None),
            ("kill S9", None),
            ("=", None),
        ];
        assert_eq!(
            cases.map(|(line, _)| (line, offer(line))),
            cases.map(|(line, it)| (line, it.map(String::from)))
        );
    }
}
