//! The one path of a command, whether it was typed, pasted, pressed or sent by an article.
//!
//! A managed command may have to wait in the stage's queue. Whatever lets time pass must therefore call [`release_due`].

pub(crate) mod expiry;
mod newcomers;
pub(crate) mod order;
pub(crate) mod queue;
pub(crate) mod statements;
pub(crate) mod waiting;

use crate::raft::{ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ReadMode, Statement};
use crate::story;
use crate::ui::state::commands::statements::{apply_and_echo, apply_statement};
use crate::ui::state::model::Model;
use crate::ui::state::model::last_statement::{LastStatement, MAX_STATEMENT_EVENTS};
use crate::ui::state::model::stage::Stage;
use crate::ui::state::time::notes;
use crate::ui::state::time::playhead::Playhead;
use crate::ui::state::time::seek::sync_with_player;

/// The number of commands at the end of the queue that can be undone one by one after a jump in time.
const UNBATCHED_COMMANDS: usize = 100;

/// How a statement is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Manner {
    /// The page chooses the client and the leader, lets the statement wait for its turn, and switches a removed server
    /// off. Where [`can_manage`] is false, this is the same as `Exact`.
    Managed,
    /// At once, and as it is written.
    Exact,
    /// Like `Exact`, for a statement of a line that the transcript already shows.
    Scripted,
}

/// Runs a statement, or queues it.
pub(crate) fn submit(model: &mut Model, statement: Statement, manner: Manner) {
    match manner {
        Manner::Managed if can_manage(model) => send_or_queue(model, statement),
        Manner::Managed | Manner::Exact => {
            let cluster = &model.player.checked().cluster;
            order::record_request(&mut model.stage, cluster, &statement, Manner::Exact);
            let typed = model.stage.spellings.take(&statement);
            apply_and_echo(model, statement, typed);
        }
        Manner::Scripted => apply_statement(model, statement),
    }
}

/// Returns false in a lesson, which counts every statement as an action, and for real servers, which choose the client
/// and find the leader themselves.
pub(crate) fn can_manage(model: &Model) -> bool {
    model.learning.link.is_none() && !model.player.checked().cluster.is_replay()
}

fn send_or_queue(model: &mut Model, statement: Statement) {
    if queue::is_due(&model.stage, &model.player.checked().cluster, &statement) {
        send(model, statement.clone());
        // The cluster hasn't settled as long as that lets another command go.
        while matches!(statement, Statement::Settle(_)) && release_due(model) {
            send(model, statement.clone());
        }
        return;
    }
    // `expect reply` must not take an earlier request's reply for that of a waiting one.
    let asker = model.heard.asker.filter(|_| queue::is_change(&statement));
    model.heard = LastStatement { asker, ..LastStatement::since(&model.player) };
    model.stage.branches_after = (!is_present(model)).then(|| model.player.time_and_event_count());
    model.stage.queue.push(statement);
}

/// Runs a waiting statement before its turn. Of several equal ones it takes the oldest.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn send_now(model: &mut Model, statement: &Statement) {
    if let Some(nth) = model.stage.queue.iter().position(|waiting| waiting == statement) {
        let statement = model.stage.queue.remove(nth);
        send(model, statement);
    }
}

/// Runs a managed statement whose turn has come.
fn send(model: &mut Model, mut statement: Statement) {
    let typed = model.stage.spellings.take(&statement);
    let cluster = &model.player.checked().cluster;
    address_request(&mut statement, &model.stage, cluster);
    order::record_request(&mut model.stage, cluster, &statement, Manner::Managed);
    let mut leaving = None;
    if let Statement::Remove { server, .. } = &mut statement {
        *server = cluster.leader().filter(|_| *server == ServerId::LEADER).unwrap_or(*server);
        leaving = Some(*server);
    }
    apply_and_echo(model, statement, typed);
    if model.heard.refused.is_none() {
        model.stage.leaving.extend(leaving);
        model.stage.branches_after = None;
    }
}

/// Chooses the client and the server for a request. Any other statement stays as it is.
pub(crate) fn address_request(statement: &mut Statement, stage: &Stage, cluster: &Cluster) {
    if let Statement::Ask { client, operation } = statement {
        *client = queue::watcher(cluster, &operation.command).unwrap_or_else(|| story::idle_client(cluster));
        // A client never repeats a request that names its server.
        if operation.how == ReadMode::AsSet {
            operation.at = operation.at.or(queue::target(stage, cluster));
        }
    }
}

/// Runs all waiting commands that are due, and switches off removed servers. Returns whether it ran a statement.
pub(crate) fn release_due(model: &mut Model) -> bool {
    if model.stage.is_idle() || !may_release(model) {
        return false;
    }
    let LastStatement { after, refused, .. } = model.heard.clone();
    let mut has_run = false;
    while let Some(statement) = queue::take_due(&mut model.stage, &model.player.checked().cluster) {
        sync_with_player(model);
        send(model, statement);
        has_run = true;
    }
    if has_run {
        // `expect` and `run until` still ask about the line that the user entered last.
        model.heard = LastStatement { after, refused, asker: model.heard.asker };
        keep_watching(&mut model.playhead());
    }
    has_run
}

/// Like [`release_due`], for a caller that syncs the model with the player afterwards.
///
/// A frame shares the servers' data, so the next write has to copy all keys. With a frame for each write, a long paste
/// would take quadratic time. So all but its last commands run as one batch, as the lines of a long script do.
pub(crate) fn release_during_jump(model: &mut Model) {
    // A command that begins a branch needs its own undo step.
    let is_batched = model.stage.queue.len() > UNBATCHED_COMMANDS
        && is_present(model)
        && !notes::are_told(model)
        && !notes::is_item_without_captions(model);
    let hurried = model.hurries;
    model.hurries |= is_batched;
    release_due(model);
    model.hurries = hurried;
}

/// Returns whether waiting commands may run at the playhead. In the past they would start a new branch, which the user
/// wants only if they entered a command there, or if the run is a prepared scenario or situation.
fn may_release(model: &Model) -> bool {
    let is_wanted = model.stage.branches_after.is_some_and(|it| it <= model.player.time_and_event_count());
    model.goal.is_none() && (is_present(model) || is_wanted || model.is_prepared())
}

/// Returns whether nothing is recorded after the playhead, not even in the same microsecond.
fn is_present(model: &Model) -> bool {
    let player = &model.player;
    player.now() >= model.latest && player.executed_statement_count() == player.recording().acts.len()
}

/// Plays towards `end` one event at a time for as long as commands wait, so that each runs as soon as it is due. The
/// caller must then sync the model with the player.
pub(crate) fn release_until(model: &mut Model, end: Time) {
    if model.stage.is_idle() || model.goal.is_some() {
        return;
    }
    for _ in 0..MAX_STATEMENT_EVENTS {
        if model.stage.is_idle() || !advance_towards(model, end) {
            break;
        }
        release_during_jump(model);
    }
}

/// Plays the next event, or goes to an earlier time at which a wait ends without an event. Returns false if neither comes
/// by `end`.
fn advance_towards(model: &mut Model, end: Time) -> bool {
    let event = model.player.next_at().filter(|at| *at <= end);
    let limit = order::find_next_limit(&model.stage, &model.player.checked().cluster);
    match limit.filter(|limit| *limit < event.unwrap_or(end)) {
        Some(limit) => {
            model.player.run_to(limit);
            true
        }
        None => event.is_some() && model.player.step(),
    }
}

/// Keeps the headline and the short waits, which a statement from elsewhere ends.
pub(crate) fn keep_watching(playhead: &mut Playhead) {
    playhead.guide.statement_event = None;
    playhead.guide.shortens_waits = !playhead.is_in_lesson;
}
