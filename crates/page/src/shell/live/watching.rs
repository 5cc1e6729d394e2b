//! Keeps the open run in step with the real servers.

use std::mem::take;

use crate::features::branches;
use crate::features::branches::state::{BranchAction, UndoStep};
use crate::features::real_servers::highlight;
use crate::features::real_servers::state::{Connection, Loading};
use crate::features::real_servers::tracking::{is_of_this_cluster, shows_real_run};
use crate::features::runs::autosave;
use crate::model::action::Action;
use crate::model::activity::{Activity, Role};
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::{Micros, Time};
use crate::recording::{CommandLine, Feed, Moment, Player};
use crate::shell::live::{report_difference, warn};
use crate::shell::model::Model;
use crate::shell::saving;
use crate::sim::real::RealEvent;
use crate::timeline::playback::REAL_TIME;
use crate::words::language::phrase;

/// The milliseconds of a frame that go into playing, on screen and off screen.
const MAX_MILLIS_PER_FRAME: f64 = 25.0;
const MAX_MILLIS_WHILE_LOADING: f64 = 80.0;
/// The lines that are parsed at a time for a playhead in the past.
const READ_AHEAD_LINES: u32 = 600;
/// Lines come in bursts. The playhead may lag by this much, so that it moves evenly.
const MAX_SLACK: Micros = Micros::millis(150);
/// How far the recording is parsed beyond a playhead in the past.
const READ_AHEAD: Micros = Micros::millis(10_000);
/// With more text than this to catch up on, a recording from the newest saved disks is quicker.
const MAX_BACKLOG_BYTES: usize = 2 << 20;
/// A longer frame means that the page was hidden or busy, which doesn't count as waiting.
const MAX_FRAME: f64 = 100_000.0;

/// Leaves whatever is open for the cluster's present.
pub fn start(model: &mut Model) {
    if !saving::may_leave(model) {
        let why = model.place.screen.status.clone();
        return warn(model, why);
    }
    let is_real = model.try_with_run(open_real_branch) == Some(true);
    if !is_real && !model.activity().is_connecting() {
        model.open(Activity::Connecting);
    }
    let is_continued = model.page().with_run().is_some_and(|page| own_feed(&page).is_some());
    let Some(live) = &mut model.services.live else { return };
    model.place.screen.notice = None;
    model.place.screen.dialog = None;
    (live.answer, live.replays_highlight) = (String::new(), false);
    if !is_continued {
        live.load();
    }
    if let Some(run) = model.place.activity.run_mut() {
        run.timeline.set_job(None);
        if is_continued {
            run.timeline.move_to(Moment::end_of(run.timeline.latest()));
        }
        (run.script, run.explanation, run.selection) = (None, None, None);
        track(run);
    }
}

/// Opens the branch with what the watched cluster did. Returns `false` if the run has no such branch.
fn open_real_branch(run: &mut Run, role: &mut Role, cx: &mut Context) -> bool {
    if is_of_this_cluster(&cx.page(run, role))
        && let Some(root) = run.branches.all.first()
    {
        branches::change(run, role, cx, BranchAction::Open(root.id));
    }
    let is_real = shows_real_run(&cx.page(run, role));
    if is_real {
        *role = Role::Live;
    }
    is_real
}

/// Lets the playhead keep up with the servers from where it is.
fn track(run: &mut Run) {
    run.timeline.playback_mut().choose_speed(REAL_TIME);
    run.timeline.playback_mut().play();
    run.guide.idle_time = None;
    run.timeline.track_real_time(true);
}

/// Lets `wall` microseconds pass in the present or the past of real servers.
#[inline(never)]
pub fn tick(model: &mut Model, wall: f64) {
    if model.activity().run().is_none_or(|run| run.timeline.tracks_real_time()) {
        advance(model, wall)
    } else {
        play_past(model, wall)
    }
}

/// Lets `wall` microseconds pass while the page tracks the real time, or connects.
#[inline(never)]
fn advance(model: &mut Model, wall: f64) {
    let Some(live) = &mut model.services.live else { return };
    live.silence += wall.min(MAX_FRAME);
    live.outbox.waited += wall.min(MAX_FRAME);
    let Some(feed) = &live.feed else { return };
    let (received, backlog) = (feed.received_until(), feed.unread_bytes());
    if let Some(Loading { mut timeline, until }) = live.loading.take() {
        match live.play(&mut timeline, until, model.services.stopwatch, MAX_MILLIS_WHILE_LOADING) {
            true => show_loaded(model, timeline.into_player()),
            false => live.loading = Some(Loading { timeline, until }),
        }
        return;
    }
    let Some(run) = model.place.activity.run_mut() else { return };
    if backlog > MAX_BACKLOG_BYTES && live.connection == Connection::Open {
        live.connection = Connection::Reopening;
        model.effects.push(live.connect(0));
    }
    let goal =
        (run.timeline.player().now() + Micros(wall as u64)).max(Time(received.0.saturating_sub(MAX_SLACK.0)));
    let seen = run.timeline.player().timeline().last();
    run.timeline.age_caption(wall);
    live.play(&mut run.timeline, goal.min(received), model.services.stopwatch, MAX_MILLIS_PER_FRAME);
    run.timeline.track_real_time(true);
    live.highlight = highlight::update(run.timeline.player(), seen, live.highlight.take());
}

/// Replaces the model's player, disturbing the viewer as little as possible.
fn show_loaded(model: &mut Model, player: Player) {
    if model.activity().is_connecting() {
        let mut run = Box::new(Run::fresh());
        run.fit(&model.visitor, &model.surface, &model.services);
        model.place.activity = Activity::Run(run, Role::Live);
    }
    let has_set_aside =
        model.try_with_run(|run, role, cx| replace_by_loaded(run, role, cx, player)) == Some(true);
    let (Some(run), Some(live)) = (model.place.activity.run_mut(), &mut model.services.live) else { return };
    if has_set_aside {
        live.answer.clear();
    }
    live.highlight = highlight::update(run.timeline.player(), Default::default(), None);
    if let Some(why) = live.early_difference.take() {
        report_difference(model, &why);
    }
}

/// Plays `wall` microseconds of what real servers did earlier. At the end of a recording the simulator takes over.
#[inline(never)]
fn play_past(model: &mut Model, wall: f64) {
    let is_real = model.page().with_run().is_some_and(|page| shows_real_run(&page));
    let Some(run) = model.place.activity.run_mut() else { return };
    if run.timeline.player().next_at().is_none() && run.timeline.now() >= run.timeline.latest() {
        if is_real {
            return start(model);
        }
        // `real off` is never refused in a replay.
        let _ = run.timeline.act(RealEvent::Off.into(), CommandLine::default());
    }
    run.timeline.age_caption(wall);
    run.timeline.play(wall);
    if let Some(live) = &mut model.services.live {
        highlight::stop_at_end(run, live);
    }
}

/// Ends the tracking if a message has left the present, and keeps a playhead in the past within what is known.
#[inline(never)]
pub fn sync(model: &mut Model) {
    let end = model.page().with_run().and_then(|page| own_feed(&page).map(Feed::read_until));
    let Some(live) = &mut model.services.live else { return };
    let Some(run) = model.place.activity.run_mut() else { return live.highlight = None };
    if run.timeline.is_live() {
        return;
    }
    // A highlight is about the latest recording of the real servers, and no other run.
    let setup = live.feed.as_ref().map(|feed| &feed.recording().setup);
    live.highlight.take_if(|_| setup != Some(&run.timeline.player().recording().setup));
    run.timeline.track_real_time(false);
    let Some(end) = end else { return };
    run.timeline.limit_to(end);
    let goal = run.timeline.now() + READ_AHEAD;
    live.supply(&mut run.timeline, goal, READ_AHEAD_LINES);
}

/// Returns the feed if it continues the open run.
fn own_feed<'a>(page: &RunPage<'a>) -> Option<&'a Feed> {
    let live = page.services.live.as_ref().filter(|live| live.loading.is_none())?;
    live.feed.as_ref().filter(|feed| feed.continues(page.run.timeline.player().recording()))
}

/// Returns whether the earlier recording of the real servers was set aside for Undo.
fn replace_by_loaded(run: &mut Run, role: &mut Role, cx: &mut Context, player: Player) -> bool {
    let page = cx.page(run, role);
    let before = UndoStep::of(run, role.is_staged());
    let was_real = shows_real_run(&page);
    let is_same_run = was_real && before.run.setup == player.recording().setup;
    let is_worth_keeping = !before.branches.is_empty() || autosave::needs_saving(&page);
    let kept = (cx.screen.notice.take(), run.selection, run.guide.tried.clone());
    let mut branches = take(&mut run.branches);
    run.replace(player, cx.screen);
    if was_real {
        (cx.screen.notice, run.selection, run.guide.tried) = kept;
    } else {
        run.name = cx.visitor.saved_runs.unique_name(phrase!("live.run_name").text());
        run.seen = None;
    }
    let has_set_aside = !is_same_run && was_real && is_worth_keeping;
    if is_same_run {
        (run.branches, run.output) = (branches, before.console);
    } else {
        // Each step can hold a whole recording, so only one is kept.
        run.branches.undo_stack.extend(if is_worth_keeping {
            Some(before)
        } else {
            branches.undo_stack.pop()
        });
    }
    if has_set_aside {
        let text = phrase!("live.recording_has").text();
        cx.screen.notice =
            Some(Notice::new(text.into(), phrase!("live.open").text(), Action::Branch(BranchAction::Undo)));
    }
    track(run);
    run.timeline.playback_mut().end_fast_forward();
    run.timeline.settle_caption();
    has_set_aside
}
