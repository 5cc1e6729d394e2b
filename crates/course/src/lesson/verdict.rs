//! Judges a result code. `raftarium verify` and the page's table of results both use this.

use std::fmt::{self, Display, Formatter};

use super::code::{Code, VerifyError};
use super::{Challenge, Grade};
use crate::recording::CORE;
use crate::script::error::escaped;
use crate::script::print_span;

/// A result code that reaches its goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Confirmed {
    /// The edition for which the code was made.
    pub challenge: Challenge,
    pub grade: Grade,
}

/// Replays a code in the edition of the challenge for which it was made.
///
/// # Errors
/// If the code is unreadable, fits none of the editions, or doesn't reach the goal.
pub fn verify_code<'a>(
    editions: impl Iterator<Item = &'a Challenge>,
    code: &str,
) -> Result<Confirmed, VerifyError> {
    let code = Code::read(code).map_err(VerifyError::Failed)?;
    let challenge = find_edition(editions, &code).map_err(VerifyError::Failed)?;
    let name = &code.challenge;
    let grade = code.confirm(challenge).map_err(|unconfirmed| match unconfirmed {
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

impl Display for Confirmed {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Challenge { id, par, .. } = &self.challenge;
        let (actions, took) = (describe_actions(self.grade.actions), print_span(self.grade.took));
        write!(f, "{id}: the goal is reached, in {actions} (par {par}), after {took}")
    }
}
