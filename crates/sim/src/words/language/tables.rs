//! Translates the texts of constant tables, which hold the English themselves: rules, commands, settings and statements.

use super::{Language, Part, current};
use crate::raft::rules::{RULES, Rule};
use crate::store::{USAGES, Usage};

/// A text of a table.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum TableText {
    /// What a rule says.
    Rule(Rule),
    /// A translation's name for a rule. Without a translation it is the rule's id, which the command line prints.
    RuleName(Rule),
    /// What a command does.
    Summary(&'static Usage),
    /// What a command answers.
    Answer(&'static Usage),
}

impl TableText {
    /// Iterates over all texts of the tables.
    pub(super) fn all() -> impl Iterator<Item = TableText> {
        let rules =
            RULES.iter().flat_map(|info| [TableText::Rule(info.rule), TableText::RuleName(info.rule)]);
        rules.chain(USAGES.iter().flat_map(|usage| [TableText::Summary(usage), TableText::Answer(usage)]))
    }

    /// Returns its key in a translation, and its English.
    pub(super) fn entry(self) -> (String, &'static str) {
        match self {
            TableText::Rule(rule) => (format!("rule.{}", rule.id()), rule.info().text),
            TableText::RuleName(rule) => (format!("rule.{}.name", rule.id()), rule.id()),
            TableText::Summary(usage) => (format!("command.{}", usage.name), usage.summary),
            TableText::Answer(usage) => (format!("command.{}.answer", usage.name), usage.answer),
        }
    }

    /// Returns the text in the current language.
    pub fn text(self) -> &'static str {
        Language::current().table_text(self)
    }
}

/// Returns the translation of the phrase `key`, or else `english`. It serves the tables of `script`, which this module may
/// not use, and whose texts `english-later.txt` therefore repeats for the translators.
pub(crate) fn translate_row(key: &str, english: &'static str) -> &'static str {
    match current::translation().and_then(|language| language.phrases.get(key)).map(Vec::as_slice) {
        Some([Part::Text(text)]) => text,
        _ => english,
    }
}

impl Language {
    pub(super) fn table_text(&self, text: TableText) -> &str {
        let (key, english) = text.entry();
        match self.phrases.get(&key).map(Vec::as_slice) {
            Some([Part::Text(text)]) => text,
            _ => english,
        }
    }
}
