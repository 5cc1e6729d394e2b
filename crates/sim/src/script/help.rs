//! Builds the `help` texts from the tables.

mod subjects;

pub(crate) use subjects::subject_names;

use self::subjects::Subject;
use super::conditions::CONDITIONS;
use super::fields::FIELDS;
use super::settings::{SETTINGS, SettingInfo};
use super::statements::{Chapter, STATEMENTS, StatementInfo};
use super::text;
use crate::check::invariants::Invariant;
use crate::raft::rules::RULES;
use crate::sim::packet::all_kinds;
use crate::store::{USAGES, Usage};
use crate::words::language::{TableText, phrase};
use crate::words::rule_order;

/// Help topics other than statements and commands.
pub const TOPICS: [&str; 6] = ["conditions", "fields", "messages", "settings", "rules", "invariants"];

/// The chapters in order, with their titles.
pub const CHAPTERS: [(Chapter, &str); 6] = [
    (Chapter::SetUp, "Set-up"),
    (Chapter::Faults, "Faults and operations"),
    (Chapter::Membership, "Membership"),
    (Chapter::Messages, "Messages"),
    (Chapter::Time, "Time"),
    (Chapter::Expectations, "Expectations and help"),
];

/// Returns the text for `help` or `help TOPIC`. The error lists the known topics.
pub fn help(topic: Option<&str>) -> Result<String, String> {
    let Some(topic) = topic else { return Ok(overview()) };
    if let Some(list) = list(&topic.to_ascii_lowercase()) {
        return Ok(table(&list));
    }
    // `SET` and `set` share a name, so show both unless it is in capitals.
    let statement = StatementInfo::named(topic).filter(|_| topic != "SET").map(statement_help);
    let command = Usage::of(topic.as_bytes()).map(command_help);
    let rule = RULES.iter().find(|info| info.id.eq_ignore_ascii_case(topic)).map(|info| {
        let harm = info.breaks.unwrap_or(phrase!("help.rule.fixed").text());
        phrase!("help.rule", id = info.id, rule = info.rule, source = info.source, harm = harm).to_string()
    });
    // `expiry` names a setting and a subject, and the subject's help says more.
    let setting = SettingInfo::named(topic).filter(|_| Subject::named(topic).is_none()).map(|info| {
        format!("set {}={}\n  {} ({})", info.name, info.default, info.describe(), info.allowed())
    });
    let found: Vec<String> = [statement, command, rule, setting].into_iter().flatten().collect();
    if found.is_empty() {
        return Subject::named(topic).map(Subject::help).ok_or_else(|| unknown_topic_message(topic));
    }
    Ok(found.join("\n\n"))
}

fn unknown_topic_message(topic: &str) -> String {
    let topic = crate::store::text::name(topic.as_bytes());
    let (subjects, lists) = (subject_names().join(", "), TOPICS.join(", "));
    phrase!("help.unknown", topic = topic, subjects = subjects, lists = lists).to_string()
}

fn overview() -> String {
    let mut text = String::new();
    for (chapter, _) in CHAPTERS {
        let title = match chapter {
            Chapter::SetUp => phrase!("help.chapter.set_up"),
            Chapter::Faults => phrase!("help.chapter.faults"),
            Chapter::Membership => phrase!("rules.membership"),
            Chapter::Messages => phrase!("help.chapter.messages"),
            Chapter::Time => phrase!("stage.time"),
            Chapter::Expectations => phrase!("help.chapter.expectations"),
        };
        let rows: Vec<(String, String)> = STATEMENTS
            .iter()
            .filter(|info| info.chapter == chapter)
            .map(|info| (info.usage.into(), first_sentence(info.describe()).into()))
            .collect();
        text += &format!("{title}\n{}\n\n", table(&rows));
    }
    let commands: Vec<(String, String)> =
        USAGES.iter().map(|usage| (usage.usage.into(), TableText::Summary(usage).text().into())).collect();
    text + &format!("{}\n{}", phrase!("help.commands"), table(&commands))
}

fn first_sentence(text: &str) -> &str {
    let text = text.split_inclusive('。').next().unwrap_or(text);
    text.find(". ").map_or(text, |end| &text[..=end])
}

fn statement_help(info: &StatementInfo) -> String {
    let mut text = format!("{}\n  {}\n{}", info.usage, info.describe(), examples(info.examples));
    let more = match info.name {
        "expect" => Some((phrase!("help.conditions").text(), "conditions")),
        "set" | "link" => Some((phrase!("rail.settings").text(), "settings")),
        _ => None,
    };
    if let Some((title, topic)) = more {
        text += &format!("\n{title}\n{}", table(&list(topic).unwrap_or_default()));
    }
    text
}

fn command_help(usage: &'static Usage) -> String {
    let summary = TableText::Summary(usage).text();
    let answer = phrase!("help.answers", answer = TableText::Answer(usage).text());
    format!(
        "{}\n  {summary}\n  {answer}\n{}\n  {}",
        usage.usage,
        examples(usage.examples),
        phrase!("help.address")
    )
}

fn examples(all: &[&str]) -> String {
    all.iter().map(|example| format!("  > {example}")).collect::<Vec<_>>().join("\n")
}

/// Returns the names and descriptions of a topic.
pub fn list(topic: &str) -> Option<Vec<(String, String)>> {
    Some(match topic {
        "conditions" => CONDITIONS.iter().map(|info| (info.usage.into(), info.summary.into())).collect(),
        "fields" => FIELDS.iter().map(|info| (info.written(), info.summary.into())).collect(),
        "messages" => all_kinds().map(|(kind, fields)| ((*kind).into(), names(fields))).collect(),
        "settings" => SETTINGS
            .iter()
            .map(|info| {
                (
                    format!("{}={}", info.name, info.default),
                    format!("{} ({})", info.describe(), info.allowed()),
                )
            })
            .collect(),
        "rules" => {
            let rules = rule_order::list_all().map(|rule| rule.info());
            rules
                .map(|info| {
                    (info.id.into(), format!("{} ({})", TableText::Rule(info.rule).text(), info.source))
                })
                .collect()
        }
        "invariants" => Invariant::ALL.iter().map(|all| (all.id().into(), all.text().into())).collect(),
        _ => return None,
    })
}

fn names<T>(fields: &[(&str, T)]) -> String {
    fields.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
}

fn table(rows: &[(String, String)]) -> String {
    let width = rows
        .iter()
        .map(|(left, _)| left.chars().count())
        .filter(|width| *width <= MAX_COLUMN_WIDTH)
        .max()
        .unwrap_or(0);
    let line = |(left, right): &(String, String)| format!("  {left:width$}  {right}").trim_end().to_string();
    rows.iter().map(line).collect::<Vec<_>>().join("\n")
}

/// Maximum width of the first column.
const MAX_COLUMN_WIDTH: usize = 44;

/// Returns the line without its first `words` words.
pub(super) fn skip_words(line: &str, words: usize) -> Option<&str> {
    let all = text::words(line).ok()?;
    let column = all.get(words)?.span.column;
    line.char_indices().nth(column - 1).map(|(at, _)| &line[at..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_of_rules_begins_with_those_of_a_course_and_has_every_rule() {
        let rules = list("rules").unwrap();
        assert_eq!([&rules[0].0, &rules[1].0], ["one-vote-a-term", "vote-for-fresh-log"]);
        assert_eq!(rules.len(), RULES.len());
    }

    #[test]
    fn there_is_help_on_every_statement_command_and_topic() {
        let names = STATEMENTS.iter().map(|info| info.name).chain(USAGES.iter().map(|usage| usage.name));
        for name in names.chain(TOPICS) {
            assert!(help(Some(name)).is_ok(), "{name}");
        }
        let overview = help(None).unwrap();
        for info in STATEMENTS {
            assert!(overview.contains(info.usage), "{}", info.name);
        }
        assert!(help(Some("set")).unwrap().contains("SET key value"));
        assert!(help(Some("SET")).unwrap().starts_with("SET key value"));
        for line in ["ayuda hash", "Ayuda hash", "帮助 hash"] {
            assert_eq!(crate::script::parse_line(line), crate::script::parse_line("help hash"), "{line}");
        }
        assert!(help(Some("election-timeout")).unwrap().starts_with("set election-timeout=150..300ms"));
        assert!(help(Some("commit-own-term")).unwrap().contains("§5.4.2"));
        assert!(help(Some("\u{7}")).unwrap_err().starts_with("no help on \"\\u{7}\""));
    }
}
