//! Translates the texts of two constant tables, which hold the English themselves: the rules and the store's commands.

use super::{Language, Part};
use crate::raft::rules::{RULES, Rule};
use crate::store::{USAGES, Usage};

/// A text of a table.
#[derive(Clone, Copy)]
pub(crate) enum TableText {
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
    pub(crate) fn text(self) -> &'static str {
        Language::current().table_text(self)
    }
}

impl Language {
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub(super) fn table_text(&self, text: TableText) -> &str {
        let (key, english) = text.entry();
        match self.phrases.get(&key).map(Vec::as_slice) {
            Some([Part::Text(text)]) => text,
            _ => english,
        }
    }
}
