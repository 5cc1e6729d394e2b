//! The client requests in a step's script, so that the picture and the Write button match the step's text.

use crate::raft::ServerId;
use crate::script::{Line, parse_line};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Statement};
use crate::store::Command;
use crate::story::{Action, Offer};
use crate::ui::base::label::command_label;
use crate::ui::state::lesson::data::Part;
use crate::ui::state::types::lesson::LessonState;

/// A client request that a step's text mentions but that has not been sent yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpcomingRequest {
    pub client: ClientId,
    /// The command, as it is typed.
    pub command: String,
    /// The server that gets it, or `None` if the client chooses.
    pub server: Option<ServerId>,
}

/// Returns the first requests in the script that answers the open question or solves the unstarted task. Later requests
/// might give the answer away.
pub(crate) fn upcoming(learning: &LessonState, cluster: &Cluster) -> Vec<UpcomingRequest> {
    match learning.step().map(|step| &step.part) {
        Some(Part::Ask(ask)) if learning.is_asking() => opening_requests(&ask.reveal, cluster),
        Some(Part::Do(task)) if learning.is_staged() && learning.at.actions == 0 => {
            opening_requests(&task.solution, cluster)
        }
        Some(Part::Ask(_) | Part::Do(_) | Part::Challenge(_) | Part::Read) | None => Vec::new(),
    }
}

/// Returns the requests of idle clients, up to the first line that is neither a request nor a cut in the network.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn opening_requests(script: &str, cluster: &Cluster) -> Vec<UpcomingRequest> {
    let is_cut = |line: &Line| matches!(line, Line::Act(Statement::Cut(_) | Statement::Partition(_)));
    let requests = parse_lines(script).filter(|line| !is_cut(line)).map_while(|line| {
        let Line::Act(Statement::Ask { client, operation }) = line else { return None };
        Some(UpcomingRequest { client, command: operation.command.to_string(), server: operation.at })
    });
    requests
        .filter(|request| cluster.clients.get(&request.client).is_none_or(|client| client.open.is_none()))
        .collect()
}

/// Returns the client and the write that the open task is about; `None` unless its solution has exactly one `SET`.
pub(crate) fn task_write(learning: &LessonState) -> Option<(ClientId, Command)> {
    only_write(&learning.task().filter(|_| learning.is_staged())?.solution)
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn only_write(script: &str) -> Option<(ClientId, Command)> {
    let mut writes = parse_lines(script).filter_map(|line| {
        let Line::Act(Statement::Ask { client, operation }) = line else { return None };
        matches!(operation.command, Command::Set { .. }).then_some((client, operation.command))
    });
    writes.next().filter(|_| writes.next().is_none())
}

/// Makes the Write button send the open task's write. In a challenge, who sends it where is left to the learner.
pub(crate) fn fit_to_task(learning: &LessonState, mut offer: Offer) -> Offer {
    if offer.action == Action::Write
        && let Some((writer, command)) = task_write(learning)
        && let [Statement::Ask { client, operation }] = &mut offer.statements[..]
    {
        offer.title = format!("Write {}", command_label(&command));
        operation.command = command;
        if learning.sheet.is_none() {
            (*client, operation.at) = (writer, None);
        }
    }
    offer
}

fn parse_lines(script: &str) -> impl Iterator<Item = Line> {
    script.lines().filter_map(|line| parse_line(line).ok().flatten())
}
