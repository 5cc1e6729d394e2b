//! Judges what a write did to the data. A committed entry may well change nothing, because its condition is only checked
//! when a store applies it.

use crate::store::{Code, Command, Comparison, Response};

/// What a store made of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Done,
    /// A transaction has changed something, but the condition of one of its commands didn't hold.
    Partial,
    Unchanged(NoChange),
    /// The store answered with an error.
    Failed,
}

/// Why a write changed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoChange {
    /// `NX` didn't hold, or a `CAS` expected nil.
    KeyExists,
    /// `XX` didn't hold, or `EXPIRE` found no key.
    KeyMissing,
    /// `CAS` or `IFEQ` didn't hold.
    OtherValue,
    /// `IFNE` didn't hold.
    NoOtherValue,
    /// A `CAS` didn't hold, and undid its `MULTI`.
    Undone,
    NothingToDelete,
    AlreadyMembers,
    /// `PERSIST` found no deadline.
    NoDeadline,
}

impl Effect {
    /// Judges a write by its response. A count of zero alone says nothing: an `HSET` that overwrites a field gets one too.
    pub fn of(command: &Command, response: &Response) -> Effect {
        match (command, response) {
            (_, Response::Error(error)) if error.code == Code::CasFailed => {
                Effect::Unchanged(NoChange::Undone)
            }
            (_, Response::Error(_)) => Effect::Failed,
            (Command::Multi { commands, .. }, Response::Each(responses)) => {
                of_transaction(commands, responses)
            }
            _ => match describe_refusal(command) {
                Some((refusal, why)) if refusal == *response => Effect::Unchanged(why),
                Some(_) | None => Effect::Done,
            },
        }
    }

    /// Returns whether a write can turn out to change nothing, even without an error.
    pub fn is_conditional(command: &Command) -> bool {
        command.parts().iter().any(|part| describe_refusal(part).is_some())
    }
}

/// Returns the response with which a command changes nothing, and the reason; `None` if it always writes, or only reads.
fn describe_refusal(command: &Command) -> Option<(Response, NoChange)> {
    let zero = Response::Count(0);
    Some(match command {
        Command::SetIf { exists: false, .. } => (Response::Nil, NoChange::KeyExists),
        Command::SetIf { exists: true, .. } => (Response::Nil, NoChange::KeyMissing),
        Command::SetIfValue { comparison, .. } => (Response::Nil, describe_mismatch(comparison)),
        Command::DelEx { comparison, .. } => (zero, describe_mismatch(comparison)),
        Command::Cas { expected: None, .. } => (Response::No, NoChange::KeyExists),
        Command::Cas { .. } => (Response::No, NoChange::OtherValue),
        Command::GetDel { .. } => (Response::Nil, NoChange::NothingToDelete),
        Command::Del { .. } | Command::HDel { .. } | Command::SDel { .. } => {
            (zero, NoChange::NothingToDelete)
        }
        Command::SSet { .. } => (zero, NoChange::AlreadyMembers),
        Command::Expire { .. } => (zero, NoChange::KeyMissing),
        Command::Persist { .. } => (zero, NoChange::NoDeadline),
        _ => return None,
    })
}

fn describe_mismatch(comparison: &Comparison) -> NoChange {
    match comparison {
        Comparison::Equal(_) => NoChange::OtherValue,
        Comparison::NotEqual(_) => NoChange::NoOtherValue,
    }
}

/// Judges a transaction by its writes. If none has changed anything, the first one gives the reason.
fn of_transaction(commands: &[Command], responses: &[Response]) -> Effect {
    let mut has_written = false;
    let mut has_failed_condition = false;
    let mut first_reason = None;
    for (command, response) in commands.iter().zip(responses).filter(|(command, _)| !command.reads_only()) {
        if let Effect::Unchanged(why) = Effect::of(command, response) {
            first_reason = first_reason.or(Some(why));
            has_failed_condition |= matches!(
                command,
                Command::SetIf { .. }
                    | Command::SetIfValue { .. }
                    | Command::DelEx { .. }
                    | Command::Cas { .. }
            );
        } else {
            has_written = true;
        }
    }
    match first_reason {
        Some(why) if !has_written => Effect::Unchanged(why),
        Some(_) if has_failed_condition => Effect::Partial,
        Some(_) | None => Effect::Done,
    }
}
