//! Lessons and challenges: texts with scripts, whose answers and goals are judged by running them.
//!
//! `docs/lessons.md` describes their format. A [`Stage`] plays their scripts one after another, as one run. A
//! [`Challenge`] grades a learner's actions, and a [result code](code) lets anyone replay them. A
//! [`checklist`] says when a whole lesson counts.
//!
//! The feature `texts` adds parsing ([`markdown`], [`read`]), assembling a [`course`] and [checking](check) it. The
//! page loads [`data`] that was rendered at build time; only its worker parses texts, to preview drafts.

pub mod attempt;
pub mod breach;
pub mod challenge;
pub mod checklist;
pub mod code;
mod conversion;
pub mod data;
pub mod describe;
pub mod hand_in;
pub mod homework;
pub mod html;
pub mod marks;
pub mod means;
pub mod outline;
#[cfg(feature = "texts")]
pub mod parcel;
pub mod pasted;
pub mod stage;
mod too_late;
pub mod verdict;
pub mod view;

#[cfg(feature = "texts")]
pub mod check;
#[cfg(feature = "texts")]
pub mod course;
#[cfg(feature = "texts")]
pub mod hand_out;
#[cfg(feature = "texts")]
pub mod json;
#[cfg(feature = "texts")]
pub mod languages;
#[cfg(feature = "texts")]
pub mod markdown;
#[cfg(feature = "texts")]
pub mod read;
#[cfg(feature = "texts")]
pub mod rendered;
#[cfg(feature = "texts")]
pub mod sources;
#[cfg(feature = "texts")]
pub mod target;

#[cfg(test)]
mod tests;

use std::fmt::{self, Display, Formatter};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use challenge::{Challenge, Grade};
pub use means::Means;
pub use stage::Stage;

use crate::script::line::{Claim, Condition};
use crate::script::{Line, parse_line};

/// The accents that follow their letter as characters of their own. The name of a step keeps them.
pub const ACCENTS: std::ops::RangeInclusive<char> = '\u{300}'..='\u{36f}';

/// A piece of text with its position in a file. JSON keeps only the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub struct Passage {
    pub file: Arc<str>,
    /// The first line, counted from 1.
    pub line: usize,
    pub text: String,
}

/// A condition with its source text. JSON keeps only the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Passage", into = "Passage")]
pub struct Goal {
    /// The condition as the author wrote it.
    pub said: Passage,
    pub condition: Condition,
}

/// Something that is wrong with a lesson.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Fault {
    pub file: Arc<str>,
    /// Counted from 1.
    pub line: usize,
    /// What is wrong, and what was expected.
    pub message: String,
}

impl Passage {
    /// Returns a fault at the first line.
    pub fn fault(&self, message: impl Into<String>) -> Fault {
        self.fault_at(0, message)
    }

    /// Returns a fault at the line above, which is a block's opening fence.
    #[cfg(feature = "texts")]
    pub(crate) fn fault_above(&self, message: impl Into<String>) -> Fault {
        Fault { file: self.file.clone(), line: self.line.saturating_sub(1).max(1), message: message.into() }
    }

    /// Returns a fault `below` lines after the first.
    pub(crate) fn fault_at(&self, below: usize, message: impl Into<String>) -> Fault {
        Fault { file: self.file.clone(), line: self.line + below, message: message.into() }
    }
}

impl From<String> for Passage {
    fn from(text: String) -> Passage {
        Passage { file: Arc::from("the lesson"), line: 1, text }
    }
}

impl From<Passage> for String {
    fn from(passage: Passage) -> String {
        passage.text
    }
}

impl From<Goal> for Passage {
    fn from(goal: Goal) -> Passage {
        goal.said
    }
}

impl TryFrom<Passage> for Goal {
    type Error = Fault;

    fn try_from(said: Passage) -> Result<Goal, Fault> {
        let line = format!("expect {}", said.text);
        match parse_line(&line) {
        Ok(Some(Line::Expect(condition))) => match condition.claim {
            Claim::Sent(..) | Claim::Fired(..) | Claim::Refused => Err(said.fault(
                "expected a condition that lasts; `sent`, `fired` and `refused` are about one statement only",
            )),
            _ => Ok(Goal { said, condition }),
        },
        Ok(_) => Err(said.fault("expected a condition, as in `leader S2` or `S1 commit=2`")),
        Err(error) => Err(said.fault(format!("{}: {}", said.text, error.message()))),
    }
    }
}

impl Display for Fault {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", crate::script::error::escaped(&self.file), self.line, self.message)
    }
}
