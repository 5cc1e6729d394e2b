//! Skips to the answers of the visitor's own requests and changes of members.

use crate::facts::{self, Reply};
use crate::raft::Time;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::ui::state::commands;
use crate::ui::state::commands::order::own_clients;
use crate::ui::state::first_screen::stage::{answers, is_free_play};
use crate::ui::state::model::Model;
use crate::ui::state::model::last_statement::MAX_STATEMENT_EVENTS;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::notice::Notice;
use crate::ui::state::time::notes;
use crate::ui::state::time::seek::sync_with_player;
use crate::words::language::phrase;
use crate::words::{join_sentences, span};

/// Returns whether there is an answer to skip to. Real servers and stories keep their own pace.
pub(crate) fn is_offered(model: &Model) -> bool {
    model.transcript.items.iter().any(|item| item.answer().is_some_and(|answer| answer.is_pending))
        && is_free_play(model)
        && !notes::are_told(model)
        && !model.frame.cluster.is_replay()
        && is_waiting(model)
}

/// Lets time pass until nothing waits for an answer, or until no answer has come for a client's timeout. Playback stays
/// paused or playing, as it was.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn to_answers(model: &mut Model) {
    if !is_offered(model) {
        return;
    }
    model.playhead().finish_seek();
    let start = model.player.now();
    let timeout = model.frame.cluster.settings.client_timeout;
    let mut is_overdue = false;
    for _ in 0..MAX_STATEMENT_EVENTS {
        if !is_waiting(model) {
            break;
        }
        let deadline = start.max(find_latest_answer(&model.player.checked().cluster)) + timeout;
        is_overdue = model.player.next_at().is_none_or(|at| at > deadline);
        if is_overdue {
            break;
        }
        model.player.step();
        commands::release_during_jump(model);
    }
    model.telling.allow_replacement();
    sync_with_player(model);
    report_missing_answer(model, start, is_overdue);
}

fn is_waiting(model: &Model) -> bool {
    let cluster = &model.player.checked().cluster;
    !model.stage.queue.is_empty()
        || own_clients(cluster).any(|client| client.open.is_some())
        || facts::recent_changes(cluster).any(|change| change.state.is_open())
}

/// Returns when a request or a change last got its answer; zero if none has.
fn find_latest_answer(cluster: &Cluster) -> Time {
    let calls = own_clients(cluster).filter_map(|client| client.closed.last());
    let answers = calls.filter(|call| !has_timed_out(call)).filter_map(|call| Some(call.end.as_ref()?.at));
    let changes = facts::recent_changes(cluster).filter(|change| !change.state.is_open());
    answers.chain(changes.map(|change| change.updated_at)).max().unwrap_or(Time(0))
}

fn has_timed_out(call: &Call) -> bool {
    matches!(Reply::of(call), Reply::TimedOut(_))
}

/// Says why the skip that began at `start` has ended without an answer, if it has.
fn report_missing_answer(model: &mut Model, start: Time, is_overdue: bool) {
    let cluster = &model.frame.cluster;
    let is_unanswered =
        |call: &&Call| call.end.as_ref().map_or(is_overdue, |end| end.at > start && has_timed_out(call));
    let unanswered =
        own_clients(cluster).find_map(|client| Some((client.id, client.latest().filter(is_unanswered)?)));
    let cause = match (unanswered, model.stage.queue.first()) {
        (Some((client, call)), _) => {
            answers::describe_obstacle(cluster, client, call).map(|it| it.to_string())
        }
        (None, _) if !is_overdue => return,
        (None, Some(statement)) => Some(answers::of_waiting(model, statement).detail),
        (None, None) => answers::latest(model).into_iter().find(|it| it.is_pending).map(|it| it.detail),
    };
    let held =
        cluster.network.in_flight.values().any(|flight| flight.held).then(|| phrase!("console.stuck.held"));
    let lost = (cluster.settings.link.loss.0 > 0).then(|| phrase!("story.loss"));
    let cause = cause.or(held.or(lost).map(|it| it.to_string()));
    let stopped = phrase!("console.skip.stopped", time = span(cluster.settings.client_timeout)).to_string();
    let text = join_sentences([stopped].into_iter().chain(cause));
    model.notice = Some(Notice::new(text, phrase!("stage.why").text(), Msg::Explain));
}
