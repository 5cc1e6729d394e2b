//! Says in the reader's language what is wrong with a line.
//!
//! The parser's message is the most exact description, but only the common problems have a phrase. Any other mistake
//! is described by its [`Cause`], so no mistake stays English.

use super::cause::{Cause, Vocabulary};
use super::settings::SettingInfo;
use super::{Error, usage};
use crate::store::text;
use crate::words::language::{Phrase, current, phrase};

/// The number of characters of the word at fault that are repeated.
const MAX_WORD_LETTERS: usize = 16;

impl Error {
    /// Describes the mistake in the current language.
    pub fn describe(&self, line: &str) -> String {
        if current::translation().is_some() {
            self.translatable_phrase(line).to_string()
        } else {
            self.message()
        }
    }

    /// Returns the most exact description that has a phrase for each of its parts.
    pub fn translatable_phrase(&self, line: &str) -> Phrase {
        if self.problem.is_translatable() { self.problem.phrase() } else { self.describe_cause(line) }
    }

    /// Describes the mistake without the parser's message.
    pub fn describe_cause(&self, line: &str) -> Phrase {
        let word = self.quote_word(line);
        match self.cause {
            Cause::Unknown { what, .. } => describe_unknown(word, what),
            Cause::MissingOption { usage } => phrase!("mistake.option", word = word, usage = usage),
            Cause::WrongValue { setting } => {
                let values = SettingInfo::named(setting).map(SettingInfo::allowed).unwrap_or_default();
                phrase!("mistake.value", word = word, setting = setting, values = values)
            }
            Cause::UnquotedNil => phrase!("mistake.nil", word = word),
            Cause::Repeated => phrase!("mistake.repeated", word = word),
            Cause::FixedRule => phrase!("why.fixed.named", rule = format!("`{word}`")),
            Cause::CutByComment => phrase!("mistake.comment"),
            Cause::OnlyForPrompt => phrase!("mistake.for_prompt", word = word),
            Cause::LateSetUp => phrase!("mistake.late", word = word),
            Cause::Synonym | Cause::TwoReadings | Cause::Other => {
                let problem = match word.trim() {
                    "" => phrase!("mistake.incomplete"),
                    word => phrase!("mistake.misplaced", word = word),
                };
                match usage(&String::from_iter(line.chars().take(self.column - 1))) {
                    Some(usage) => phrase!("mistake.usage", problem = problem, usage = usage),
                    None => problem,
                }
            }
        }
    }

    /// Returns the word at fault, shortened if it is long. It is empty if the line ends too early.
    pub fn quote_word(&self, line: &str) -> String {
        let word: String = line.chars().skip(self.column - 1).take(self.length).collect();
        text::cut(&word, MAX_WORD_LETTERS)
    }
}

fn describe_unknown(word: String, vocabulary: Vocabulary) -> Phrase {
    match vocabulary {
        Vocabulary::Statement => phrase!("mistake.unknown", word = word),
        Vocabulary::Setting => phrase!("mistake.unknown.setting", word = word),
        Vocabulary::Rule => phrase!("mistake.unknown.rule", word = word),
        Vocabulary::Invariant => phrase!("mistake.unknown.invariant", word = word),
        Vocabulary::Condition => phrase!("mistake.unknown.condition", word = word),
        Vocabulary::ServerField => phrase!("mistake.unknown.field", word = word),
        Vocabulary::Message => phrase!("mistake.unknown.message", word = word),
        Vocabulary::Other => phrase!("mistake.unknown.other", word = word),
    }
}
