//! Skips to the answers of the visitor's own requests and changes of members, or to a key's deadline.
//!
//! A skip runs in slices, one for each frame, so that the page can show its progress and the visitor can stop it.

use crate::facts::{self, Reply, Trace, WriteState};
use crate::features::commands;
use crate::features::commands::answers;
use crate::features::commands::order::{measure_patience, own_clients};
use crate::features::commands::state::Commands;
use crate::features::stage::is_free_play;
use crate::features::story::notes;
use crate::model::action::{Action, ToolAction};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::{Micros, Time};
use crate::sim::client::{Call, Client};
use crate::sim::cluster::Cluster;
use crate::timeline;
use crate::timeline::Timeline;
use crate::timeline::job::{Job, Skip, SkipTarget};
use crate::words::language::phrase;
use crate::words::{join_sentences, span};

/// A slice ends after this many events, or after this many real milliseconds.
const MAX_SLICE_EVENTS: usize = 4_000;
const MAX_SLICE_MILLIS: f64 = 80.0;
/// The number of a client's latest calls among which a write is looked for that can still take effect.
const MAX_SEARCHED_CALLS: usize = 16;

/// Returns whether there is an answer to skip to. Real servers and stories keep their own pace.
pub fn is_offered(page: &RunPage) -> bool {
    !page.run.guide.has_only_auto_write()
        && is_waiting(&page.run.commands, &page.run.timeline)
        && is_free_play(page)
        && !notes::are_told(page)
        && !page.run.timeline.frame().cluster.is_replay()
}

/// Returns the number of commands that a skip to the answers still waits for; `None` unless such a skip is under way.
pub fn count_remaining(run: &Run) -> Option<usize> {
    run.timeline.skip().filter(|skip| skip.target == SkipTarget::Answers)?;
    let open = own_clients(&run.timeline.frame().cluster).filter(|client| client.open.is_some()).count();
    Some((run.commands.queue.len() + open).max(1))
}

/// Begins a skip. Playback stays paused or playing, as it was.
pub fn start(run: &mut Run, role: &mut Role, cx: &mut Context, target: SkipTarget) {
    run.timeline.finish_seek();
    let now = run.timeline.player().now();
    let has_way_to_go = match target {
        SkipTarget::Answers => is_offered(&cx.page(run, role)),
        SkipTarget::Deadline(deadline) => deadline > now,
    };
    if has_way_to_go {
        // An earlier skip may have said that no answer comes.
        cx.screen
            .notice
            .take_if(|notice| matches!(notice.offer, Some((_, Action::Tool(ToolAction::Explain)))));
        run.timeline.stop_script();
        run.timeline.set_job(Some(Job::Skip(Skip { target, began_at: now, reached: now })));
        run_slice(run, role, cx);
    }
}

/// Does one frame's part of the skip that is under way.
pub fn run_slice(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let Some(skip) = run.timeline.take_skip().filter(|skip| skip.reached == run.timeline.player().now())
    else {
        return;
    };
    let until = (cx.services.stopwatch)() + MAX_SLICE_MILLIS;
    let mut has_ended = false;
    timeline::jump(run, |run| {
        for _ in 0..MAX_SLICE_EVENTS {
            has_ended = !advance(run, role, cx, skip);
            if has_ended || (cx.services.stopwatch)() >= until {
                break;
            }
        }
        run.timeline.expire_caption();
    });
    match skip.target {
        _ if !has_ended => {
            run.timeline.set_job(Some(Job::Skip(Skip { reached: run.timeline.player().now(), ..skip })))
        }
        SkipTarget::Answers => report_missing_answer(run, role, cx, skip.began_at),
        // The visitor now sees the entry being replicated.
        SkipTarget::Deadline(_) => run.timeline.playback_mut().resume(),
    }
}

/// Plays the next event of a skip, and returns false if the skip has ended instead. A skip to the answers ends when nothing
/// waits for one, or when none has come for too long.
fn advance(run: &mut Run, role: &mut Role, cx: &mut Context, skip: Skip) -> bool {
    let cluster = &run.timeline.player().checked().cluster;
    let end = match skip.target {
        SkipTarget::Answers if !is_waiting(&run.commands, &run.timeline) => return false,
        SkipTarget::Answers => skip.began_at.max(find_latest_answer(cluster)) + find_longest_wait(cluster),
        SkipTarget::Deadline(deadline) => deadline,
    };
    let has_advanced = commands::advance_towards(&run.commands, &mut run.timeline, end);
    if has_advanced {
        commands::release_during_jump(run, role, cx);
    } else if skip.target != SkipTarget::Answers {
        run.timeline.play_until(end);
    }
    has_advanced
}

/// Returns how long a skip goes on without an answer.
fn find_longest_wait(cluster: &Cluster) -> Micros {
    let open = own_clients(cluster).filter_map(|client| client.open.as_ref());
    open.map(|call| measure_patience(cluster, call)).max().unwrap_or(cluster.settings.client_timeout)
}

/// Returns whether a command of the visitor's can still take effect, or still lacks its answer.
fn is_waiting(commands: &Commands, timeline: &Timeline) -> bool {
    let cluster = &timeline.player().checked().cluster;
    !commands.queue.is_empty()
        || own_clients(cluster).any(|client| client.open.is_some())
        || facts::recent_changes(cluster).any(|change| change.state.is_open())
        || own_clients(cluster).any(|client| find_undecided_write(cluster, client).is_some())
}

/// Returns a write that can still be saved, although its client has stopped waiting.
fn find_undecided_write<'a>(cluster: &Cluster, client: &'a Client) -> Option<&'a Call> {
    let mut latest = client.closed.iter().rev().take(MAX_SEARCHED_CALLS).map(|call| &**call);
    latest.find(|call| {
        call.is_unknown()
            && call.fate.is_none()
            && Trace::of(cluster, client.id, call).state == WriteState::Pending
    })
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
fn report_missing_answer(run: &mut Run, role: &Role, cx: &mut Context, start: Time) {
    let cluster = &run.timeline.frame().cluster;
    let is_unanswered =
        |call: &&Call| call.end.as_ref().is_none_or(|end| end.at > start && has_timed_out(call));
    let unanswered = own_clients(cluster).find_map(|client| {
        let call = client.latest().filter(is_unanswered).or_else(|| find_undecided_write(cluster, client))?;
        Some((client.id, call))
    });
    let cause = match (unanswered, run.commands.queue.commands().next()) {
        (Some((client, call)), _) => {
            answers::describe_obstacle(cluster, client, call).map(|it| it.to_string())
        }
        (None, _) if !is_waiting(&run.commands, &run.timeline) => return,
        (None, Some(waiting)) => Some(answers::of_waiting(run, waiting).detail),
        (None, None) => {
            answers::latest(&cx.page(run, role)).into_iter().find(|it| it.is_pending).map(|it| it.detail)
        }
    };
    let held =
        cluster.network.in_flight.values().any(|flight| flight.held).then(|| phrase!("console.stuck.held"));
    let lost = (cluster.settings.link.loss.0 > 0).then(|| phrase!("story.loss"));
    let cause = cause.or(held.or(lost).map(|it| it.to_string()));
    let stopped = phrase!("console.skip.stopped", time = span(find_longest_wait(cluster))).to_string();
    let text = join_sentences([stopped].into_iter().chain(cause));
    cx.screen.notice =
        Some(Notice::new(text, phrase!("stage.why").text(), Action::Tool(ToolAction::Explain)));
}
