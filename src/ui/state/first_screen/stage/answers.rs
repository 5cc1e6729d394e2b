//! The answers under the stage's field: what became of the latest commands, as of the playhead.

use crate::facts::{self, ChangeGoal, ChangeObstacle, ChangeState, LogTimeLag, WatchProgress};
use crate::raft::Time;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::sim::statement::{ClientId, Operation, Party, ReadMode, Statement};
use crate::sim::watch::WatchEvent;
use crate::store::{Bytes, Command, Kind, shown};
use crate::story::Scene;
use crate::story::answers::{self, AnswerState};
use crate::story::sides::is_gone;
use crate::ui::state::commands::queue;
use crate::ui::state::first_screen::stage::mistakes;
use crate::ui::state::model::Model;
use crate::ui::state::model::console::answer::{describe_watch, list_changes};
use crate::ui::state::model::console::issued::IssuedCommand;
use crate::ui::state::model::console::line::{self, LineContent};
use crate::ui::state::model::stage::StageMsg;
use crate::why;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The number of answers that are shown.
const MAX_ANSWERS: usize = 2;
/// The number of requests among which one that hangs or has failed is looked for, and of commands that are read for them.
const MAX_RECENT_COMMANDS: usize = 4;
const MAX_READ_COMMANDS: usize = 24;
/// The number of a client's latest calls among which a request is looked for.
const MAX_SEARCHED_CALLS: usize = 256;
/// The write that moves the log's time. *Why?* suggests the same one where any write would do.
const ANY_WRITE: &str = "INCR writes";

/// A command and what became of it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Answer {
    pub command: String,
    /// The key of a request; empty for any other command.
    pub key: Bytes,
    /// The outcome in a few words, such as `OK.`; empty while the outcome is open.
    pub result: String,
    /// What follows the result, such as `Saved.`
    pub detail: String,
    /// How long the command took, such as `52 ms`; empty unless it has succeeded and time has passed.
    pub took: String,
    /// Whether the outcome is still open.
    pub is_pending: bool,
    /// When the command failed; `None` if it hasn't.
    pub failed_at: Option<Time>,
    /// When a request or a change was given; `None` for any other command.
    pub asked_at: Option<Time>,
    /// Whether the detail is an explanation that needs the room of all answers.
    pub is_explained: bool,
    /// Whether the command is a write whose outcome was still unknown when the next command was given.
    pub was_interrupted: bool,
    /// The latest revision that an active watch has heard of; `None` for any other command.
    pub watched_revision: Option<u64>,
    /// The label and the action of a button for the next step.
    pub offer: Option<(String, StageMsg)>,
}

/// Returns the latest answers, newest first, beginning with the commands that still wait in the queue. A recent command
/// that is pending, has failed or was interrupted is moved up to second place, so that it stays in sight. A failure
/// loses that place when enough requests have followed it. Without such a command, the place goes to the watch with the
/// latest change.
pub(crate) fn latest(model: &Model) -> Vec<Answer> {
    let waiting = model.stage.queue.iter().rev().map(|statement| waiting(&model.frame.cluster, statement));
    let commands = model.talk.issued_commands();
    let run = (0..commands.len()).rev().filter(|nth| !is_automatic(&commands[*nth], &commands[..*nth]));
    let run = run.map(|nth| answer(&model.frame.cluster, &commands[nth], commands.get(nth + 1)));
    // Crashes and cuts don't push a write out of sight: they are how it gets lost.
    let mut requests = 0;
    let is_recent = |answer: &Answer| {
        requests += usize::from(answer.is_pending || answer.offer.is_some());
        requests <= MAX_RECENT_COMMANDS
    };
    let mut answers: Vec<Answer> = waiting.chain(run).take(MAX_READ_COMMANDS).take_while(is_recent).collect();
    let was_sent_again =
        |nth: usize| answers[..nth].iter().any(|newer| newer.command == answers[nth].command);
    let is_latest_request =
        |nth: usize| answers[..nth].iter().all(|newer| !newer.is_pending && newer.offer.is_none());
    let is_news = |nth: usize, failed_at: Time| {
        let later = answers[..nth].iter().filter(|newer| newer.asked_at >= Some(failed_at));
        later.count() < MAX_ANSWERS && !was_sent_again(nth)
    };
    let needs_attention = |&nth: &usize| match answers[nth] {
        Answer { failed_at: Some(at), .. } => is_news(nth, at),
        Answer { is_pending, was_interrupted, .. } => is_pending || was_interrupted && is_latest_request(nth),
    };
    if let Some(nth) = (1..answers.len()).find(needs_attention) {
        answers.swap(1, nth);
    } else if let Some(watch) = find_latest_watch(&model.frame.cluster, &commands)
        && !answers.iter().take(MAX_ANSWERS).any(|answer| answer.command == watch.command)
    {
        answers.insert(answers.len().min(1), watch);
    }
    answers.truncate(if answers.first().is_some_and(|newest| newest.is_explained) { 1 } else { MAX_ANSWERS });
    answers
}

/// Returns the answer of the active watch that has the latest change; `None` if no watch is active.
fn find_latest_watch(cluster: &Cluster, commands: &[IssuedCommand]) -> Option<Answer> {
    let is_watch = |command: &&IssuedCommand| {
        let Some(Statement::Ask { operation, .. }) = command.statement else { return false };
        matches!(operation.command, Command::Watch { .. })
    };
    let watches = commands.iter().filter(is_watch).map(|command| answer(cluster, command, None));
    watches.filter(|watch| watch.watched_revision.is_some()).max_by_key(|watch| watch.watched_revision)
}

/// Returns whether the page has issued a command by itself: a client's timeout, or the `kill` that the answer to `remove`
/// covers. A reopened run doesn't say who issued its statements, so this goes by the statements alone.
fn is_automatic(command: &IssuedCommand, earlier: &[IssuedCommand]) -> bool {
    if !matches!(command.line.words, LineContent::Clicked(_)) {
        return false;
    }
    let Some(Statement::Kill(killed)) = command.statement else {
        return matches!(command.statement, Some(Statement::Timeout(Party::Client(_))));
    };
    let was_removed = |command: &IssuedCommand| match command.statement? {
        Statement::Remove { server, .. } if server == killed => Some(true),
        Statement::Start(server) | Statement::Kill(server) if server == killed => Some(false),
        _ => None,
    };
    earlier.iter().rev().take(MAX_RECENT_COMMANDS).find_map(was_removed) == Some(true)
}

fn waiting(cluster: &Cluster, statement: &Statement) -> Answer {
    let scene = Scene::of(cluster);
    let detail = match (scene.working_leader(), scene.leader) {
        (Some(_), _) => phrase!("result.waits.turn"),
        (None, _) if queue::is_change(statement) && scene.majority_side.is_none() => {
            phrase!("result.waits.majority")
        }
        (None, Some(_)) => phrase!("result.waits.able_leader"),
        (None, None) => phrase!("result.waits.leader"),
    };
    Answer {
        command: without_client(statement),
        key: key_of(statement),
        detail: detail.to_string(),
        is_pending: true,
        asked_at: Some(Time(u64::MAX)),
        offer: Some((phrase!("result.cancel").to_string(), StageMsg::Cancel(statement.clone()))),
        ..Answer::default()
    }
}

fn without_client(statement: &Statement) -> String {
    match statement {
        Statement::Ask { operation, .. } => command_line(operation).replacen(
            &operation.command.to_string(),
            &shown::command(&operation.command),
            1,
        ),
        other => other.to_string(),
    }
}

fn key_of(statement: &Statement) -> Bytes {
    if let Statement::Ask { operation, .. } = statement {
        operation.command.key().to_vec()
    } else {
        Vec::new()
    }
}

/// Returns the answer to a command. `next` is the command after it, or `None` for the latest.
fn answer(cluster: &Cluster, command: &IssuedCommand, next: Option<&IssuedCommand>) -> Answer {
    let IssuedCommand { line, replies, statement, .. } = *command;
    let outcome = real_outcome(cluster, command)
        .or_else(|| replies.iter().find_map(|line| request_or_refusal(cluster, line)))
        .or_else(|| reopened_request(cluster, statement?, line.event))
        .or_else(|| change(cluster, statement?, line.event))
        .or_else(|| lasting_loss(cluster).filter(|_| matches!(statement, Some(Statement::Heal(None)))))
        .or_else(|| replies.iter().find_map(remark).filter(|_| statement.is_none()));
    let was_interrupted = statement.zip(next).is_some_and(|(statement, next)| {
        let write = find_call(cluster, statement, line.event)
            .filter(|(_, call)| !call.operation.command.reads_only());
        write.is_some_and(|(_, call)| {
            call.is_unknown() || call.end.as_ref().is_none_or(|end| end.event > next.line.event)
        })
    });
    Answer {
        command: statement.map_or_else(|| shown::line(text_of(line)), without_client),
        key: statement.map(key_of).unwrap_or_default(),
        was_interrupted,
        asked_at: statement
            .filter(|it| matches!(it, Statement::Ask { .. }) || queue::is_change(it))
            .map(|_| line.at),
        ..outcome.unwrap_or_else(|| result(phrase!("result.done")))
    }
}

/// Returns the answer to `heal` if the network is still set to lose messages, with a button that stops the loss; `None`
/// if the network loses no messages.
fn lasting_loss(cluster: &Cluster) -> Option<Answer> {
    let remedy = why::stop_loss(cluster).into_iter().next()?;
    Some(Answer {
        detail: phrase!("story.loss").to_string(),
        offer: Some((phrase!("card.stop_loss").to_string(), StageMsg::Run(remedy.to_string()))),
        ..result(phrase!("result.done"))
    })
}

/// Returns a command as it was entered; empty for any other line.
fn text_of(line: &line::Line) -> &str {
    match &line.words {
        LineContent::Typed { text, .. } | LineContent::Clicked(text) | LineContent::Asked(text) => text,
        LineContent::Answer { .. }
        | LineContent::Refused(_)
        | LineContent::Error(_)
        | LineContent::Help(_)
        | LineContent::Remark(_) => "",
    }
}

fn result(phrase: Phrase) -> Answer {
    Answer { result: phrase.to_string(), ..Answer::default() }
}

fn pending(phrase: Phrase) -> Answer {
    Answer { detail: phrase.to_string(), is_pending: true, ..Answer::default() }
}

fn remark(line: &line::Line) -> Option<Answer> {
    let LineContent::Remark(text) = &line.words else { return None };
    Some(Answer { detail: text.clone(), ..Answer::default() })
}

/// Returns what real servers answered to a request; `None` for other commands, and in a simulation.
fn real_outcome(cluster: &Cluster, command: &IssuedCommand) -> Option<Answer> {
    let answered = |reply: &str| Answer { result: reply.into(), ..Answer::default() };
    (cluster.is_replay() && matches!(command.statement, Some(Statement::Ask { .. })))
        .then(|| command.real_reply.map_or_else(|| pending(phrase!("result.none")), answered))
}

/// Describes a request of a run that was opened from a file, whose transcript has no answers.
fn reopened_request(cluster: &Cluster, statement: &Statement, event: EventId) -> Option<Answer> {
    let describe = |(client, call)| of_call(cluster, client, call);
    matches!(statement, Statement::Ask { .. }).then(|| {
        find_call(cluster, statement, event).map_or_else(|| pending(phrase!("result.waits.turn")), describe)
    })
}

/// Finds the call for a `request` that was made in `event`. The call begins later if its client was busy then.
fn find_call<'a>(cluster: &'a Cluster, request: &Statement, event: EventId) -> Option<(ClientId, &'a Call)> {
    let Statement::Ask { client: id, operation } = request else { return None };
    let client = cluster.clients.get(id)?;
    let calls = client.open.iter().chain(client.closed.iter().rev().map(|call| &**call));
    let since = calls.take(MAX_SEARCHED_CALLS).take_while(|call| call.invoked_in >= event);
    Some((*id, since.filter(|call| call.operation.command == operation.command).last()?))
}

fn request_or_refusal(cluster: &Cluster, line: &line::Line) -> Option<Answer> {
    match &line.words {
        LineContent::Answer { whose: Some((client, sequence)), .. } => {
            let call = cluster.clients.get(client).and_then(|client| client.call(*sequence));
            Some(call.map_or_else(|| pending(phrase!("result.none")), |call| of_call(cluster, *client, call)))
        }
        LineContent::Refused(why) | LineContent::Error(why) => {
            Some(Answer { detail: why.clone(), ..result(phrase!("result.refused")) })
        }
        _ => None,
    }
}

/// Prints an operation as it would be typed. The page chooses the server by itself, except for special reads.
fn command_line(operation: &Operation) -> String {
    match operation.how == ReadMode::AsSet && operation.revision.is_none() {
        true => operation.command.to_string(),
        false => operation.to_string(),
    }
}

/// Renders the answer to a command that ended at the time `end`. If the command has failed, `retry` gives the label and the
/// line of the button that repeats it.
fn render(answer: answers::Answer, end: Time, retry: &dyn Fn() -> (Phrase, String)) -> Answer {
    let text = |phrase: Option<Phrase>| phrase.map_or_else(String::new, |phrase| phrase.to_string());
    let has_failed = answer.state == AnswerState::Failed;
    Answer {
        result: text(answer.result),
        detail: text(answer.detail),
        took: answer.took.filter(|time| time.0 > 0).map_or_else(String::new, words::span),
        is_pending: answer.state == AnswerState::Pending,
        failed_at: has_failed.then_some(end),
        offer: has_failed.then(retry).map(|(label, line)| (label.to_string(), StageMsg::Run(line))),
        ..Answer::default()
    }
}

/// Describes a request. A write that has succeeded offers to read its value back.
fn of_call(cluster: &Cluster, client: ClientId, call: &Call) -> Answer {
    if let Some(watch) = WatchProgress::of(cluster, client, call) {
        return of_watch(&watch);
    }
    let command = &call.operation.command;
    let answer = answers::Answer::of_call(cluster, client, call);
    let written = match command {
        _ if answer.took.is_none() => None,
        Command::Set { .. } => Some(Kind::String),
        Command::HSet { .. } => Some(Kind::Hash),
        Command::SSet { .. } => Some(Kind::Set),
        _ => None,
    };
    let is_answered = answer.took.is_some();
    let end = call.end.as_ref().map_or(cluster.now, |end| end.at);
    let mut answer = render(answer, end, &|| (phrase!("result.again"), command_line(&call.operation)));
    if is_answered && LogTimeLag::of(cluster, call).is_some() {
        let lines = format!("{ANY_WRITE}\n{}", command_line(&call.operation));
        answer.offer = Some((phrase!("result.write_and_read").to_string(), StageMsg::Run(lines)));
        answer.is_explained = true;
    }
    if let Some(read) = written.map(|kind| mistakes::read_of(kind, command.key()).to_string()) {
        answer.offer = Some((read.clone(), StageMsg::Run(read)));
    }
    answer
}

/// Describes a watch. The newest change comes first, because the end of a long answer is cut off.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn of_watch(watch: &WatchProgress) -> Answer {
    let revision = watch.events.last().map_or(watch.from, |event| match &**event {
        WatchEvent::Change(change) => change.revision,
        WatchEvent::Missed { upto } => *upto,
    });
    let mut parts = list_changes(watch).into_iter().rev().chain([describe_watch(watch)]);
    Answer {
        result: parts.next().unwrap_or_default(),
        detail: parts.map(|part| format!("· {part}")).collect::<Vec<_>>().join(" "),
        watched_revision: watch.is_active.then_some(revision),
        ..Answer::default()
    }
}

/// Describes a change of members or of the leader that was asked for in `event`; `None` for other statements.
fn change(cluster: &Cluster, statement: &Statement, event: EventId) -> Option<Answer> {
    if let Statement::Kill(server) = statement {
        return facts::is_removed(cluster, *server).then(|| result(phrase!("result.off")));
    }
    let goal = ChangeGoal::of(statement)?;
    let request = match cluster.is_replay() {
        false => facts::change_in(cluster, event),
        // The journals of real servers show the request some events later.
        true => facts::recent_changes(cluster).filter(|it| it.event >= event && it.goal == goal).last(),
    };
    let Some(request) = request else { return Some(pending(phrase!("result.none"))) };
    let mut answer = render(answers::Answer::of_change(cluster, request), request.updated_at, &|| {
        (phrase!("result.retry"), goal.statement().to_string())
    });
    if let Some(obstacle) = ChangeObstacle::of(cluster, request)
        && let Some(remedy) = obstacle.remedy(cluster)
    {
        let retry = answer.failed_at.map(|_| goal.statement().to_string()).unwrap_or_default();
        let label = answers::name_remedy(obstacle).to_string();
        answer.offer = Some((label, StageMsg::Run(format!("{remedy}\n{retry}"))));
    }
    if matches!(statement, Statement::Remove { server, .. } if request.state == ChangeState::Done && is_gone(cluster, *server))
    {
        answer.detail = phrase!("result.off").to_string();
    }
    Some(answer)
}
