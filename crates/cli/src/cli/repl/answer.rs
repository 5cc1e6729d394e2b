//! Decides which answers stop the lines that follow, and which expectation lets them go on.

use crate::script::line::{Claim, Condition, Line, Reply};
use crate::script::parse_line;
use crate::sim::statement::{ClientId, Statement};
use crate::store::{Command, Response};

/// A store command that was sent from the prompt.
#[derive(Clone)]
pub struct Request {
    pub client: ClientId,
    command: Command,
    /// Whether it was written as `SETNX`. That is read as a `CAS`, but goes on as `NX` does.
    is_setnx: bool,
}

/// A request and its answer.
#[derive(Clone)]
pub struct Answer {
    request: Request,
    pub printed: String,
    /// The answer as an expectation would name it; `None` if it is too long for one.
    reply: Option<Reply>,
}

impl Request {
    /// Returns the request in a statement of the line `text`; `None` for any other statement.
    pub fn of(line: &Line, text: &str) -> Option<Request> {
        let line = if let Line::At { line: Some(inner), .. } = line { &**inner } else { line };
        let Line::Act(Statement::Ask { client, operation }) = line else { return None };
        let has_word =
            |name: &str| text.split([' ', '\t', ';', ':']).any(|word| word.eq_ignore_ascii_case(name));
        let is_setnx = has_word("setnx") && !has_word("cas");
        Some(Request { client: *client, command: operation.command.clone(), is_setnx })
    }

    /// Adds the printed answer, which is all that real servers send.
    pub fn answered(self, printed: String) -> Answer {
        let reply = if Response::is_printed_error(&printed) {
            Some(Reply::Error(printed.split_whitespace().nth(1).map(String::from)))
        } else if let Ok(Some(Line::Expect(Condition { claim: Claim::Reply(_, reply), .. }))) =
            parse_line(&format!("expect reply {printed}"))
        {
            Some(reply)
        } else {
            None
        };
        Answer { request: self, printed, reply }
    }
}

impl Answer {
    /// Returns whether it is an error, or the no of a `CAS`.
    pub fn is_failure(&self) -> bool {
        let replies = match &self.reply {
            Some(Reply::Error(_)) => return true,
            Some(Reply::Each(replies)) => replies.as_slice(),
            other => other.as_slice(),
        };
        let mut parts = self.request.command.parts().iter().zip(replies);
        !self.request.is_setnx && parts.any(|part| matches!(part, (Command::Cas { .. }, Reply::No)))
    }

    /// Returns whether a condition holds for this answer; `None` if the condition is about something else.
    pub fn check(&self, condition: &Condition) -> Option<bool> {
        let Claim::Reply(client, expected) = &condition.claim else { return None };
        let is_any_error = matches!((expected, &self.reply), (Reply::Error(None), Some(Reply::Error(_))));
        let matches = is_any_error || self.reply.as_ref() == Some(expected);
        client.is_none_or(|client| client == self.request.client).then_some(matches != condition.negated)
    }

    /// Returns whether a line names this very answer. `expect not reply pending` holds too, but doesn't foresee a failure.
    pub fn is_expected_by(&self, line: &Line) -> bool {
        let (Line::Expect(condition) | Line::RunUntil { condition, .. }) = line else { return false };
        !condition.negated && self.check(condition) == Some(true)
    }
}
