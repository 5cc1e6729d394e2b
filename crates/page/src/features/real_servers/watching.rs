//! Keeps the open run in step with the real servers.

use std::mem::take;

use crate::features::branches;
use crate::features::branches::state::{BranchAction, UndoStep};
use crate::features::guide::state::Guide;
use crate::features::real_servers::highlight;
use crate::features::real_servers::state::{Connection, Live};
use crate::features::real_servers::tracking::{is_of_this_cluster, shows_real_run};
use crate::features::runs::autosave;
use crate::model::action::Action;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::raft::{Micros, Time};
use crate::recording::{CommandLine, Feed, Moment, Player};
use crate::sim::real::RealEvent;
use crate::timeline::Timeline;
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
const MAX_FRAME_MICROS: f64 = 100_000.0;

/// Opens the branch with what the watched cluster did. Returns `false` if the run has no such branch.
pub(crate) fn open_real_branch(run: &mut Run, role: &mut Role, cx: &mut Context) -> bool {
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
fn track(guide: &mut Guide, timeline: &mut Timeline) {
    timeline.playback_mut().choose_speed(REAL_TIME);
    timeline.playback_mut().play();
    guide.end_idle_time();
    timeline.track_real_time(true);
}

impl Live {
    /// Goes to the cluster's present: in the open run if the feed continues it, or else by replaying the feed off screen.
    pub(crate) fn return_to_present(&mut self, run: Option<&mut Run>) {
        let is_continued = run.as_ref().is_some_and(|run| self.find_own_feed(&run.timeline).is_some());
        self.answer.clear();
        self.replays_highlight = false;
        if !is_continued {
            self.load();
        }
        let Some(run) = run else { return };
        run.timeline.set_job(None);
        if is_continued {
            run.timeline.move_to(Moment::end_of(run.timeline.latest()));
        }
        (run.script, run.explanation, run.selection) = (None, None, None);
        track(&mut run.guide, &mut run.timeline);
    }

    /// Lets `wall` microseconds pass while the page tracks the real time, or connects. Returns the player of a new recording
    /// once it has caught up.
    pub(crate) fn advance(
        &mut self,
        timeline: Option<&mut Timeline>,
        wall: f64,
        stopwatch: fn() -> f64,
        effects: &mut Vec<Effect>,
    ) -> Option<Player> {
        self.silence += wall.min(MAX_FRAME_MICROS);
        self.outbox.waited += wall.min(MAX_FRAME_MICROS);
        let feed = self.feed.as_ref()?;
        let received = feed.received_until();
        let backlog = feed.unread_bytes();
        if let Some(mut loading) = self.loading.take() {
            if self.play(&mut loading.timeline, loading.until, stopwatch, MAX_MILLIS_WHILE_LOADING) {
                return Some(loading.timeline.into_player());
            }
            self.loading = Some(loading);
            return None;
        }
        let timeline = timeline?;
        if backlog > MAX_BACKLOG_BYTES && self.connection == Connection::Open {
            self.connection = Connection::Reopening;
            effects.push(self.connect(0));
        }
        let goal =
            (timeline.player().now() + Micros(wall as u64)).max(Time(received.0.saturating_sub(MAX_SLACK.0)));
        let seen = timeline.player().timeline().last();
        timeline.age_caption(wall);
        self.play(timeline, goal.min(received), stopwatch, MAX_MILLIS_PER_FRAME);
        timeline.track_real_time(true);
        self.highlight = highlight::update(timeline.player(), seen, self.highlight.take());
        None
    }

    /// Takes note that a new recording is on screen. Returns the warning that has waited for it, if any.
    pub(crate) fn finish_loading(&mut self, timeline: &Timeline, has_set_aside: bool) -> Option<String> {
        if has_set_aside {
            self.answer.clear();
        }
        self.highlight = highlight::update(timeline.player(), Default::default(), None);
        self.early_warning.take()
    }

    /// Ends the tracking if a message has left the present, and keeps a playhead in the past within what is known.
    pub(crate) fn sync(&mut self, timeline: Option<&mut Timeline>) {
        let Some(timeline) = timeline else { return self.highlight = None };
        if timeline.is_live() {
            return;
        }
        // A highlight is about the latest recording of the real servers, and no other run.
        let setup = self.feed.as_ref().map(|feed| &feed.recording().setup);
        self.highlight.take_if(|_| setup != Some(&timeline.player().recording().setup));
        timeline.track_real_time(false);
        let Some(end) = self.find_own_feed(timeline).map(Feed::read_until) else { return };
        timeline.limit_to(end);
        let goal = timeline.now() + READ_AHEAD;
        self.supply(timeline, goal, READ_AHEAD_LINES);
    }

    /// Returns the feed if it continues the timeline's recording.
    fn find_own_feed(&self, timeline: &Timeline) -> Option<&Feed> {
        self.feed
            .as_ref()
            .filter(|feed| self.loading.is_none() && feed.continues(timeline.player().recording()))
    }
}

/// Returns whether playback has reached the end of what real servers did.
pub(crate) fn is_at_end(timeline: &Timeline) -> bool {
    timeline.player().next_at().is_none() && timeline.now() >= timeline.latest()
}

/// Plays `wall` microseconds of what real servers did earlier. At the end of a recording the simulator takes over.
pub(crate) fn play_past(timeline: &mut Timeline, live: Option<&mut Live>, wall: f64) {
    if is_at_end(timeline) {
        // `real off` is never refused in a replay.
        let _ = timeline.act(RealEvent::Off.into(), CommandLine::default());
    }
    timeline.age_caption(wall);
    timeline.play(wall);
    if let Some(live) = live {
        highlight::stop_at_end(timeline, live);
    }
}

/// Replaces the run's player, disturbing the viewer as little as possible.
/// Returns whether the earlier recording of the real servers was set aside for Undo.
pub(crate) fn replace_by_loaded(run: &mut Run, role: &mut Role, cx: &mut Context, player: Player) -> bool {
    let page = cx.page(run, role);
    let before = UndoStep::of(run, role);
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
        run.branches.succeed(branches);
        run.commands.restore_output(before.console);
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
    track(&mut run.guide, &mut run.timeline);
    run.timeline.playback_mut().end_fast_forward();
    run.timeline.settle_caption();
    has_set_aside
}
