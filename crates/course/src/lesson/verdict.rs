//! Judges a result code. `raftarium verify` and the page's table of results both use this.

use std::fmt::{self, Display, Formatter};

use super::checklist::{self, Checklist};
use super::code::{Code, VerifyError};
use super::homework::Titled;
use super::{Challenge, Grade};
use crate::recording::CORE;
use crate::script::error::escaped;
use crate::script::print_span;
use crate::words::language::phrase;

/// A result code that reaches its goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Confirmed {
    /// The edition for which the code was made.
    pub challenge: Challenge,
    pub grade: Grade,
}

/// What a valid code stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Accepted {
    Challenge(Box<Confirmed>),
    Lesson(Titled),
}

/// Returns the lesson of an intact code. The code may be for another edition, so that an edit costs nobody their mark.
///
/// # Errors
/// If the code is damaged, or its lesson isn't among these.
pub fn verify_lesson_code<'a>(lessons: &'a [Checklist], code: &str) -> Result<&'a Checklist, VerifyError> {
    let id = code.split('.').next().unwrap_or_default();
    if !checklist::is_intact(code) {
        return Err(VerifyError::Failed(phrase!("codes.lesson.damaged", name = escaped(id)).to_string()));
    }
    let unknown = || VerifyError::Failed(phrase!("codes.lesson.unknown", name = escaped(id)).to_string());
    lessons.iter().find(|lesson| lesson.id == id).ok_or_else(unknown)
}

/// Replays a code in the edition of the challenge for which it was made.
///
/// # Errors
/// If the code is unreadable, fits none of the editions, or doesn't reach the goal.
pub async fn verify_code<'a>(
    editions: impl Iterator<Item = &'a Challenge>,
    code: &str,
) -> Result<Confirmed, VerifyError> {
    let code = Code::read(code).map_err(VerifyError::Failed)?;
    let challenge = find_edition(editions, &code).map_err(VerifyError::Failed)?;
    let name = &code.challenge;
    let grade = code.confirm(challenge).await.map_err(|unconfirmed| match unconfirmed {
        VerifyError::Failed(why) => VerifyError::Failed(format!("{name}: {why}")),
        VerifyError::OtherVersion(why) => {
            let core = code.origin.core_version;
            VerifyError::OtherVersion(format!(
                "{name}: made with another version of Raftarium (core {core}, this one has {CORE}), which played it \
                 differently; in this one {why}"
            ))
        }
    })?;
    Ok(Confirmed { challenge: challenge.clone(), grade })
}

/// Returns the edition for which a code was made, or why there is none.
pub(super) fn find_edition<'a>(
    editions: impl Iterator<Item = &'a Challenge>,
    code: &Code,
) -> Result<&'a Challenge, String> {
    let name = &code.challenge;
    let mut editions = editions.filter(|challenge| challenge.id == *name).peekable();
    if editions.peek().is_none() {
        return Err(format!("there is no challenge {}", escaped(name)));
    }
    editions
        .find(|challenge| code.is_for(challenge))
        .ok_or_else(|| format!("{name}: the code was made for another version of this challenge"))
}

/// Returns "1 action" or "3 actions".
pub(crate) fn describe_actions(count: usize) -> String {
    if count == 1 { "1 action".into() } else { format!("{count} actions") }
}

impl Display for Accepted {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Accepted::Challenge(confirmed) => confirmed.fmt(f),
            Accepted::Lesson(lesson) => {
                write!(f, "{}: finished, as the student's browser reports", lesson.item)
            }
        }
    }
}

impl Display for Confirmed {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Challenge { id, par, .. } = &self.challenge;
        let (actions, took) = (describe_actions(self.grade.actions), print_span(self.grade.took));
        write!(f, "{id}: the goal is reached, in {actions} (par {par}), after {took}")
    }
}
