//! Describes a line of a log in the author's own names and numbers.

use super::log::{Event, Log, Outcome, StepId};
use super::text::{printable, shorten};
use crate::log_file::json::Json;

const MAX_BODY_CHARACTERS: usize = 300;

impl Log {
    fn json_at(&self, step: StepId) -> Json<'_> {
        let rest = &self.text[self.steps[step].offset..];
        Json::parse(rest.lines().next().unwrap_or_default()).unwrap_or(Json::Null)
    }

    fn body_at(&self, step: StepId) -> String {
        shorten(&self.json_at(step).get("body").to_string(), MAX_BODY_CHARACTERS)
    }

    /// Returns the name of the RPC that a `send` step has.
    pub(crate) fn rpc_at(&self, step: StepId) -> String {
        printable(self.json_at(step).get("rpc").text().unwrap_or_default())
    }

    /// Returns the command of an `apply` step, as it is written.
    pub(super) fn command_at(&self, step: StepId) -> String {
        printable(&self.json_at(step).get("command").to_string())
    }

    /// Describes a step: who does what, and then the request and the reply that it is about.
    pub fn describe(&self, step: StepId) -> Vec<String> {
        let name = |id| self.server_name(id);
        let Some(call) = self.call_at(step) else {
            return vec![match self.steps[step].event {
                Event::Start(id) => format!("{} starts", name(id)),
                Event::Crash(id) => format!("{} crashes", name(id)),
                Event::Link { from, to, is_up } => {
                    format!(
                        "the link from {} to {} is {}",
                        name(from),
                        name(to),
                        if is_up { "up" } else { "down" }
                    )
                }
                Event::Apply(id, apply) => {
                    let apply = self.applies[apply];
                    let what = if apply.is_snapshot { "a snapshot up to index" } else { "index" };
                    let deed = format!("{} applies {what} {}", name(id), apply.index);
                    let command = apply.command.map(|_| format!("command {}", self.command_at(step)));
                    return [deed].into_iter().chain(command).collect();
                }
                Event::End => match self.outcome {
                    Some(Outcome::Passed) => "the test passes".into(),
                    Some(Outcome::Failed) => "the test fails".into(),
                    Some(Outcome::Panic) => "the program panics".into(),
                    None => "the run ends".into(),
                },
                Event::Send(_) | Event::Receive(_) | Event::Reply(_) | Event::Return(_) | Event::Lost(_) => {
                    String::new()
                }
            }];
        };
        let (from, to, rpc) = (name(call.from), name(call.to), self.rpc_at(call.sent));
        let deed = match self.steps[step].event {
            Event::Receive(_) => format!("{to} receives {rpc} from {from}"),
            Event::Reply(_) => format!("{to} answers {rpc} from {from}"),
            Event::Return(_) => format!("{from} gets {to}'s answer to its {rpc}"),
            Event::Lost(_) => format!("{from} gets no answer from {to} to its {rpc}"),
            _ if call.is_ghost => format!("{from}, which has crashed, sends {rpc} to {to}"),
            _ => format!("{from} sends {rpc} to {to}"),
        };
        let reply =
            call.replied.filter(|reply| *reply <= step).map(|reply| format!("reply {}", self.body_at(reply)));
        [deed, format!("request {}", self.body_at(call.sent))].into_iter().chain(reply).collect()
    }
}
