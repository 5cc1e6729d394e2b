//! The one path of a command, whether it was typed, pasted, pressed or sent by an article.
//!
//! A managed command may have to wait in the stage's queue. Whatever lets time pass must therefore call [`release_due`].

mod newcomers;
pub mod order;
pub mod queue;
pub mod statements;
pub mod waiting;

use crate::commands::statements::{apply_and_echo, apply_statement};
use crate::model::Model;
use crate::model::branches::StepScope;
use crate::model::console::line::LineContent;
use crate::model::last_statement::{LastStatement, MAX_STATEMENT_EVENTS};
use crate::model::queue::{Waiting, WaitingId};
use crate::model::run::Run;
use crate::model::stage::Stage;
use crate::raft::{ServerId, Time};
use crate::recording::Moment;
use crate::run::{apply, autosave, branches};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ReadMode, Statement};
use crate::story;
use crate::time::seek::is_present;
use crate::words::language::phrase;

/// The number of commands at the end of the queue that get a frame each during a jump in time.
const UNBATCHED_COMMANDS: usize = 100;

/// How a statement is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Manner {
    /// The page chooses the client and the leader, lets the statement wait for its turn, and switches a removed server
    /// off. Where [`can_manage`] is false, this is the same as `Exact`.
    Managed,
    /// At once, and as it is written.
    Exact,
    /// Like `Exact`, for a statement of a line that the transcript already shows.
    Scripted,
}

/// Runs a statement, or queues it.
pub fn submit(model: &mut Model, statement: Statement, manner: Manner) {
    submit_typed(model, statement, manner, None);
}

/// Like [`submit`]. `typed` is the text that the statement was typed as, or `None` for a press.
pub fn submit_typed(model: &mut Model, statement: Statement, manner: Manner, typed: Option<String>) {
    match manner {
        Manner::Managed if can_manage(model) => send_or_queue(model, statement, typed),
        Manner::Managed | Manner::Exact => {
            let cluster = &model.run.player.checked().cluster;
            order::record_request(&mut model.run.stage, cluster, &statement, Manner::Exact);
            apply_and_echo(model, statement, typed);
        }
        Manner::Scripted => apply_statement(model, statement),
    }
}

/// Returns false in a lesson, which counts every statement as an action, and for real servers, which choose the client
/// and find the leader themselves.
pub fn can_manage(model: &Model) -> bool {
    model.lesson.link.is_none() && !model.run.player.checked().cluster.is_replay()
}

fn send_or_queue(model: &mut Model, statement: Statement, typed: Option<String>) {
    model.run.finish_seek();
    // A new branch begins without waiting commands.
    let has_company = !apply::begins_branch(model);
    if queue::is_due(&model.run.stage, &model.run.player.checked().cluster, &statement, has_company) {
        send(model, statement.clone(), typed);
        // The cluster hasn't settled as long as that lets another command go.
        while matches!(statement, Statement::Settle(_)) && release_due(model) {
            send(model, statement.clone(), None);
        }
        return;
    }
    // `expect reply` must not take an earlier request's reply for that of a waiting one.
    let asker = model.run.last_statement.asker.filter(|_| queue::is_change(&statement));
    model.run.last_statement = LastStatement { asker, ..LastStatement::since(&model.run.player) };
    statements::enqueue(model, &statement, typed);
}

/// Runs a waiting command before its turn, at the end of its branch.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn send_now(model: &mut Model, id: WaitingId) {
    if !is_present(&model.run) {
        let end = Moment::end_of(model.run.latest);
        model.run.seek_towards(end);
        model.run.sync();
    }
    if is_present(&model.run) && model.run.stage.queue.get(id).is_some() {
        branches::push_step(model);
        release(model, id);
        branches::record_playhead(model);
    }
}

/// Takes a waiting command out of the queue, as a step that can be undone.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn cancel(model: &mut Model, id: WaitingId) {
    if model.run.stage.queue.get(id).is_none() {
        return;
    }
    branches::push_step(model);
    queue::withdraw_warning(&model.run.stage, &mut model.notice);
    model.run.stage.queue.remove(id, false);
    report_finished_paste(model);
    autosave::schedule_save(model);
}

/// Runs a waiting command.
fn release(model: &mut Model, id: WaitingId) {
    if let Some(Waiting { statement, line, .. }) = model.run.stage.queue.remove(id, true) {
        continue_branch(model, statement, line.text);
        report_finished_paste(model);
    }
}

/// Runs a statement that the queue had. It belongs to the undo step and the branch in which it joined the queue.
fn continue_branch(model: &mut Model, statement: Statement, typed: Option<String>) {
    model.run.sync();
    let scope = std::mem::replace(&mut model.run.step_scope, StepScope::Releasing);
    send(model, statement, typed);
    model.run.step_scope = scope;
}

/// Prints the summary of a paste, if its last waiting line has just left the queue.
fn report_finished_paste(model: &mut Model) {
    if let Some(ran) = model.run.stage.queue.take_finished_paste().filter(|ran| *ran > 1) {
        model.run.print(LineContent::Remark(phrase!("console.ran", n = ran).to_string()));
    }
}

/// Runs a managed statement whose turn has come.
fn send(model: &mut Model, mut statement: Statement, typed: Option<String>) {
    let cluster = &model.run.player.checked().cluster;
    address_request(&mut statement, &model.run.stage, cluster);
    order::record_request(&mut model.run.stage, cluster, &statement, Manner::Managed);
    let mut leaving = None;
    if let Statement::Remove { server, .. } = &mut statement {
        *server = cluster.leader().filter(|_| *server == ServerId::LEADER).unwrap_or(*server);
        leaving = Some(*server);
    }
    apply_and_echo(model, statement, typed);
    if model.run.last_statement.refused.is_none() {
        model.run.stage.queue.leaving.extend(leaving);
    }
}

/// Chooses the client and the server for a request. Any other statement stays as it is.
pub fn address_request(statement: &mut Statement, stage: &Stage, cluster: &Cluster) {
    if let Statement::Ask { client, operation } = statement {
        *client = queue::watcher(cluster, &operation.command).unwrap_or_else(|| story::idle_client(cluster));
        // A client never repeats a request that names its server.
        if operation.how == ReadMode::AsSet {
            operation.at = operation.at.or(queue::target(stage, cluster));
        }
    }
}

/// Runs all waiting commands that are due, and switches off removed servers. Returns whether it ran a statement.
pub fn release_due(model: &mut Model) -> bool {
    if model.run.stage.is_idle() || model.run.goal.is_some() || !is_present(&model.run) {
        return false;
    }
    let LastStatement { after, refused, .. } = model.run.last_statement.clone();
    let mut has_run = false;
    while let Some(due) = queue::find_due(&mut model.run.stage, &model.run.player.checked().cluster) {
        match due {
            queue::Due::Command(id) => release(model, id),
            queue::Due::SwitchOff(server) => continue_branch(model, Statement::Kill(server), None),
        }
        has_run = true;
    }
    if has_run {
        // `expect` and `run until` still ask about the line that the user entered last.
        model.run.last_statement = LastStatement { after, refused, asker: model.run.last_statement.asker };
        keep_watching(&mut model.run);
    }
    has_run
}

/// Like [`release_due`], for a caller that syncs the model with the player afterwards.
///
/// A frame shares the servers' data, so the next write has to copy all keys. With a frame for each write, a long paste
/// would take quadratic time. So all but its last commands run as one batch, as the lines of a long script do.
pub fn release_during_jump(model: &mut Model) {
    let is_batched = model.run.stage.queue.len() > UNBATCHED_COMMANDS;
    let hurried = model.run.is_batching;
    model.run.is_batching |= is_batched;
    release_due(model);
    model.run.is_batching = hurried;
}

/// Plays towards `end` one event at a time for as long as commands wait, so that each runs as soon as it is due. The
/// caller must then sync the model with the player.
pub fn release_until(model: &mut Model, end: Time) {
    if model.run.stage.is_idle() || model.run.goal.is_some() {
        return;
    }
    for _ in 0..MAX_STATEMENT_EVENTS {
        if model.run.stage.is_idle() || !advance_towards(model, end) {
            break;
        }
        release_during_jump(model);
    }
}

/// Plays the next event, or goes to an earlier time at which a wait ends without an event. Returns false if neither comes
/// by `end`.
pub fn advance_towards(model: &mut Model, end: Time) -> bool {
    let event = model.run.player.next_at().filter(|at| *at <= end);
    let limit = order::find_next_limit(&model.run.stage, &model.run.player.checked().cluster);
    match limit.filter(|limit| *limit < event.unwrap_or(end)) {
        Some(limit) => {
            model.run.player.run_to(limit);
            true
        }
        None => event.is_some() && model.run.player.step(),
    }
}

/// Keeps the headline and the short waits, which a statement from elsewhere ends.
pub fn keep_watching(run: &mut Run) {
    run.guide.statement_event = None;
    run.guide.shortens_waits = !run.is_in_lesson;
}
