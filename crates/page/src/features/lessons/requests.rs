//! The client requests in a step's script, so that the picture and the Write button match the step's text.

use crate::base::label::command_label;
use crate::features::lessons::place::{AnswerState, SolutionState};
use crate::features::lessons::state::LessonState;
use crate::lesson::data::{Part, Task};
use crate::lesson::means::{self, parse_lines};
use crate::raft::ServerId;
use crate::script::Line;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Operation, Statement};
use crate::store::Command;
use crate::story::Offer;
use crate::timeline::Timeline;
use crate::words::language::phrase;

/// A client request that a step's text mentions but that has not been sent yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpcomingRequest {
    pub client: ClientId,
    /// The command, as it is typed.
    pub command: String,
    /// The server that gets it, or `None` if the client chooses.
    pub server: Option<ServerId>,
    /// Whether it is the learner's task to send it. Otherwise the step sends it after the answer.
    pub is_task: bool,
}

/// Returns the first requests in the script that answers the open question or solves the unstarted task. Later requests
/// might give the answer away.
pub fn upcoming(lesson: &LessonState, cluster: &Cluster) -> Vec<UpcomingRequest> {
    match lesson.step().map(|step| &step.part) {
        Some(Part::Ask(ask)) if lesson.is_asking() => opening_requests(&ask.reveal, cluster, false),
        Some(Part::Do(task))
            if lesson.is_staged()
                && lesson.at.actions == 0
                && lesson.at.solution != SolutionState::Played =>
        {
            opening_requests(&task.solution, cluster, true)
        }
        Some(Part::Ask(_) | Part::Do(_) | Part::Challenge(_) | Part::Read) | None => Vec::new(),
    }
}

/// Returns the requests of idle clients, up to the first line that is neither a request nor a cut in the network.
fn opening_requests(script: &str, cluster: &Cluster, is_task: bool) -> Vec<UpcomingRequest> {
    let describe = |(client, operation): (ClientId, Operation)| UpcomingRequest {
        client,
        command: operation.command.to_string(),
        server: operation.at,
        is_task,
    };
    list_opening_operations(script, cluster).into_iter().map(describe).collect()
}

fn list_opening_operations(script: &str, cluster: &Cluster) -> Vec<(ClientId, Operation)> {
    let is_cut = |line: &Line| matches!(line, Line::Act(Statement::Cut(_) | Statement::Partition(_)));
    let requests = parse_lines(script).filter(|line| !is_cut(line)).map_while(|line| {
        let Line::Act(Statement::Ask { client, operation }) = line else { return None };
        Some((client, operation))
    });
    requests.filter(|(id, _)| cluster.clients.get(id).is_none_or(|client| client.open.is_none())).collect()
}

/// Returns a request that the open question has announced, and that a presenter's "what if" has yet to send.
pub(crate) fn find_postponed(lesson: &LessonState, timeline: &Timeline) -> Option<Statement> {
    let Part::Ask(ask) = &lesson.step()?.part else { return None };
    if !lesson.at.is_improvised || lesson.at.answer != AnswerState::Open {
        return None;
    }
    let (since, _) = lesson.at.left_at?;
    let player = timeline.player();
    let own = || player.recording().acts.iter().filter(|act| act.at >= since);
    // A request before the last action would fork the run.
    if player.executed_statement_count() < player.recording().acts.len() {
        return None;
    }
    let announced = list_opening_operations(&ask.reveal, &player.checked().cluster).into_iter();
    let mut statements = announced.map(|(client, operation)| Statement::Ask { client, operation });
    statements.find(|statement| own().all(|act| act.statement != *statement))
}

/// Returns the solution of the task on screen, or its outline.
fn solution(lesson: &LessonState) -> Option<&str> {
    Some(lesson.task().filter(|_| lesson.is_staged())?.actions())
}

/// Returns the write that the open task is about; `None` unless its solution has exactly one `SET`.
pub(crate) fn task_write(lesson: &LessonState) -> Option<(ClientId, Command)> {
    means::only_write(solution(lesson)?).map(|(client, operation)| (client, operation.command))
}

/// Makes the Write button send the open task's write.
pub(crate) fn fit_to_task(lesson: &LessonState, mut offer: Offer) -> Offer {
    let is_challenge = lesson.sheet.is_some();
    if let Some(command) = solution(lesson).and_then(|it| means::fit_write(&mut offer, it, is_challenge)) {
        offer.title = phrase!("lesson.write", what = command_label(&command)).to_string();
    }
    offer
}

/// Gives a typed command to the client that the open task speaks of, unless the line names one.
pub(crate) fn fit_typed(lesson: &LessonState, cluster: &Cluster, text: &str, line: &mut Line) {
    if let (Some(solution), Line::Act(statement)) = (solution(lesson), line)
        && !names_client(text, statement)
    {
        means::address(statement, solution, lesson.sheet.is_some(), cluster);
    }
}

/// Returns whether a line begins with its client, as `c2: GET x` does.
pub(crate) fn names_client(text: &str, statement: &Statement) -> bool {
    let begins_with = |name: String| text.trim_start().to_lowercase().starts_with(&name);
    matches!(statement, Statement::Ask { client, .. } if begins_with(client.to_string()))
}

/// Returns the statements of *Deliver all messages*; none if the task doesn't need that button. Held messages stay held,
/// unless the solution releases them.
pub fn delivery_statements(task: &Task) -> Vec<Statement> {
    let (mut statements, mut settles) = (Vec::new(), false);
    for line in parse_lines(task.actions()) {
        settles |= matches!(line, Line::Act(Statement::Settle(_)));
        if let Line::Act(release @ Statement::Release(_)) = line {
            statements.push(release);
        }
    }
    statements.push(Statement::Settle(Default::default()));
    if settles { statements } else { Vec::new() }
}
