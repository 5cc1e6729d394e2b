//! What can be wrong with the words of a command.

use std::fmt;

use super::multi::MAX_COMMANDS;
use super::phrase::{Phrase, Slot, phrase};
use super::{Bytes, Usage, duration, text};

/// What is wrong with a command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CommandProblem {
    /// An argument is missing. `argument` is its name in the usage.
    Missing {
        usage: &'static Usage,
        argument: &'static str,
    },
    /// A word follows the argument `last`, which is `None` if the command has no arguments.
    ExtraWord {
        usage: &'static Usage,
        last: Option<&'static str>,
    },
    NoColon {
        usage: &'static Usage,
        word: Bytes,
    },
    /// The word is no time to live of at most `max` microseconds.
    NotADuration {
        usage: &'static Usage,
        word: Bytes,
        max: u64,
    },
    NotANumber {
        usage: &'static Usage,
        word: Bytes,
    },
    MalformedMulti,
    /// A `MULTI` has this number of commands, which is too low or too high.
    MultiLength(usize),
    /// A rare mistake, in English. The page describes it by its position instead.
    Other(String),
}

impl CommandProblem {
    /// Returns the sentence that describes the problem.
    ///
    /// # Errors
    /// The English text, if the problem has no phrase.
    pub fn phrase(&self) -> Result<Phrase, &str> {
        let with_usage = |why: Phrase, usage: &str| phrase!("mistake.with_usage", why = why, usage = usage);
        let expected = |what: Phrase, word: &Bytes, usage: &Usage| {
            phrase!("message.expected_found_usage", what = what, word = text::name(word), usage = usage.usage)
        };
        Ok(match self {
            Self::Missing { usage, argument } => {
                phrase!("message.needs", c = usage.name, what = name_argument(argument), usage = usage.usage)
            }
            Self::ExtraWord { usage, last: Some(last) } => {
                with_usage(phrase!("message.ends_with", c = usage.name, w = *last), usage.usage)
            }
            Self::ExtraWord { usage, last: None } => {
                with_usage(phrase!("message.ends_here", c = usage.name), usage.usage)
            }
            Self::NoColon { usage, word } => {
                with_usage(phrase!("message.no_colon", w = text::name(word)), usage.usage)
            }
            Self::NotADuration { usage, word, max } => {
                let range =
                    phrase!("message.duration_range", a = duration::print(1), b = duration::print(*max));
                expected(range, word, usage)
            }
            Self::NotANumber { usage, word } => expected(phrase!("message.whole_number"), word, usage),
            Self::MalformedMulti => with_usage(phrase!("message.multi_is"), "MULTI SET x 1; INCR n EXEC"),
            Self::MultiLength(found) => {
                phrase!("message.multi_takes", m = MAX_COMMANDS.to_string(), n = found.to_string())
            }
            Self::Other(english) => return Err(english),
        })
    }
}

/// Names an argument of a usage in a sentence.
fn name_argument(argument: &str) -> Slot {
    Slot::Phrase(match argument {
        "key" => phrase!("message.key"),
        "value" => phrase!("message.value"),
        "field" => phrase!("message.field"),
        "field:value" => phrase!("message.field_value"),
        "member" => phrase!("message.member"),
        "duration" => phrase!("message.duration"),
        "expected" => phrase!("message.expected_value"),
        "new" => phrase!("message.new_value"),
        other => return format!("a {other}").into(),
    })
}

impl fmt::Display for CommandProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.phrase() {
            Ok(phrase) => write!(f, "{phrase}"),
            Err(english) => f.write_str(english),
        }
    }
}
