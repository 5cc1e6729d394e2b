//! Moves the playhead through a real run: along with the cluster, or through its past.

use std::mem::take;

use crate::activities::live::{highlight, report_difference, warn};
use crate::model::Model;
use crate::model::action::Action;
use crate::model::activity::{Activity, Move};
use crate::model::branches::BranchAction;
use crate::model::branches::UndoStep;
use crate::model::live::{Connection, Live, Loading, Tracking};
use crate::model::notice::Notice;
use crate::model::time::playback::REAL_TIME;
use crate::raft::{Micros, Time};
use crate::recording::{Feed, Player};
use crate::run::autosave;
use crate::run::branches;
use crate::sim::real::RealEvent;
use crate::words::language::phrase;

/// The milliseconds of a frame that go into playing, on screen and off screen.
const MAX_MILLIS_PER_FRAME: f64 = 25.0;
const MAX_MILLIS_WHILE_LOADING: f64 = 80.0;
/// The lines between two looks at the stopwatch. With many clients, the judge can take milliseconds for one.
const LINES_PER_BATCH: u32 = 16;
/// A second limit, because some browsers have a coarse stopwatch.
const MAX_BATCHES_PER_FRAME: u32 = if cfg!(test) { 40 } else { 500 };
/// The lines that are parsed at a time for a playhead in the past.
const READ_AHEAD_LINES: u32 = 600;
/// Lines come in bursts. The playhead may lag by this much, so that it moves evenly.
const MAX_SLACK: Micros = Micros::millis(150);
/// How far the recording is parsed beyond a playhead in the past.
const READ_AHEAD: Micros = Micros::millis(10_000);
/// With more text than this to catch up on, a recording from the newest saved disks is quicker.
const MAX_BACKLOG_BYTES: usize = 2 << 20;
/// After this many microseconds without news, the page says that it waits.
pub(super) const MAX_SILENCE: f64 = 3_000_000.0;
/// A longer frame means that the page was hidden or busy, which doesn't count as waiting.
const MAX_FRAME: f64 = 100_000.0;

impl Model {
    /// Returns whether the page shows the real cluster's present. Only then do statements go to it.
    pub fn is_live(&self) -> bool {
        self.run.tracking == Tracking::At(self.run.player.now())
            && self.run.playback.playing
            && self.run.playback.stop == REAL_TIME
            && self.run.player.checked().cluster.is_replay()
            && self.run.goal.is_none()
            && self.lesson.link.is_none()
    }
}

impl Live {
    /// Begins to replay the feed off screen.
    pub(super) fn load(&mut self) {
        let Some(feed) = &self.feed else { return };
        match Player::open(feed.recording().clone()) {
            Ok(player) => self.loading = Some(Loading { player, until: feed.received_until() }),
            Err(why) => {
                (self.feed, self.loading, self.connection) =
                    (None, None, Connection::Unreadable(why.to_string()))
            }
        }
    }

    /// Plays towards `goal` for about `millis` milliseconds. Returns whether it has arrived.
    fn play(&mut self, player: &mut Player, goal: Time, stopwatch: fn() -> f64, millis: f64) -> bool {
        let deadline = stopwatch() + millis;
        (0..MAX_BATCHES_PER_FRAME).take_while(|_| stopwatch() < deadline).any(|_| {
            let reach = self.supply(player, goal, LINES_PER_BATCH);
            player.seek_towards(reach, LINES_PER_BATCH) && reach == goal
        })
    }

    /// Gives a player up to `max` more lines if it needs them to reach `goal`. Returns how far it can play.
    fn supply(&mut self, player: &mut Player, goal: Time, max: u32) -> Time {
        let Some(feed) = &mut self.feed else { return player.now() };
        if feed.read_until() <= goal
            && let Err(why) = feed.read(max)
        {
            self.connection = Connection::Unreadable(why);
        }
        feed.supply(player);
        goal.min(feed.read_until())
    }
}

/// Returns the feed if it continues the open run.
fn own_feed(model: &Model) -> Option<&Feed> {
    let live = model.live.as_ref().filter(|live| live.loading.is_none())?;
    live.feed.as_ref().filter(|feed| feed.continues(model.run.player.recording()))
}

/// Returns whether the open run, or the run that it branched from, is one of the watched cluster.
pub(super) fn is_of_this_cluster(model: &Model) -> bool {
    let (feed, run) = (model.live.as_ref().and_then(|live| live.feed.as_ref()), model.run.player.recording());
    run.is_real() && feed.is_some_and(|feed| feed.recording().setup.seed == run.setup.seed)
}

/// Returns whether the open run is what the watched cluster did, up to its end.
pub(super) fn shows_real_run(model: &Model) -> bool {
    is_of_this_cluster(model) && model.run.player.recording().simulated_from().is_none()
}

/// Leaves whatever is open for the cluster's present.
pub(super) fn start(model: &mut Model) {
    if !autosave::may_leave(&mut model.runs) {
        let why = model.runs.said.clone();
        return warn(&mut model.run, &mut model.notice, why);
    }
    if is_of_this_cluster(model) {
        model.go(Move::Become(Activity::Live));
    } else if model.activity() != Activity::Live {
        model.go(Move::Open(Activity::Live));
    }
    if let Some(root) = model.run.branches.all.first().filter(|_| is_of_this_cluster(model)) {
        branches::change(model, BranchAction::Open(root.id));
    }
    let is_continued = own_feed(model).is_some();
    if is_continued {
        model.run.player.seek(model.run.latest);
        model.run.playback.choose_speed(REAL_TIME);
    }
    (model.run.goal, model.run.script, model.run.explanation, model.notice, model.run.selection) =
        Default::default();
    model.run.playback.play();
    model.screen.dialog = None;
    model.run.guide.idle_time = None;
    let Some(live) = &mut model.live else { return };
    model.run.tracking = if is_continued { Tracking::At(model.run.player.now()) } else { Tracking::Soon };
    (live.answer, live.replays_highlight) = (String::new(), false);
    if !is_continued {
        live.load();
    }
    model.run.sync();
}

/// Returns whether nothing can change until the servers send something.
#[inline(never)]
pub fn is_idle(model: &Model) -> bool {
    let Some(live) = &model.live else { return false };
    let has_played_all =
        live.feed.as_ref().is_none_or(|feed| model.run.player.now() >= feed.received_until());
    let is_cut_off = match live.connection {
        Connection::Unreadable(_) => true,
        Connection::Lost | Connection::Waiting(_) => has_played_all,
        Connection::Opening | Connection::Open | Connection::Reopening => {
            has_played_all && live.silence > MAX_SILENCE
        }
    };
    is_cut_off && live.loading.is_none() && live.outbox.queue.is_empty()
}

/// Lets `wall` microseconds pass while the page tracks the real time.
#[inline(never)]
pub fn advance(model: &mut Model, wall: f64) {
    let Some(live) = &mut model.live else { return };
    live.silence += wall.min(MAX_FRAME);
    live.outbox.waited += wall.min(MAX_FRAME);
    let Some(feed) = &live.feed else { return };
    let (received, backlog) = (feed.received_until(), feed.unread_bytes());
    if let Some(Loading { mut player, until }) = live.loading.take() {
        match live.play(&mut player, until, model.stopwatch, MAX_MILLIS_WHILE_LOADING) {
            true => show_loaded(model, player),
            false => live.loading = Some(Loading { player, until }),
        }
        return;
    }
    if backlog > MAX_BACKLOG_BYTES && live.connection == Connection::Open {
        live.connection = Connection::Reopening;
        model.effects.push(live.connect(0));
    }
    let goal =
        (model.run.player.now() + Micros(wall as u64)).max(Time(received.0.saturating_sub(MAX_SLACK.0)));
    let seen = model.run.player.timeline().last();
    live.play(&mut model.run.player, goal.min(received), model.stopwatch, MAX_MILLIS_PER_FRAME);
    model.run.tracking = Tracking::At(model.run.player.now());
    live.highlight = highlight::update(&model.run.player, seen, live.highlight.take());
    model.run.caption.age(wall);
    model.run.sync();
}

/// Replaces the model's player, disturbing the viewer as little as possible.
fn show_loaded(model: &mut Model, player: Player) {
    let (before, was_real) = (UndoStep::of(model), shows_real_run(model));
    let is_same_run = was_real && before.run.setup == player.recording().setup;
    let is_worth_keeping = !before.branches.is_empty() || autosave::needs_saving(model);
    let kept = (model.notice.take(), model.run.selection, model.run.guide.tried.clone());
    let mut branches = take(&mut model.run.branches);
    model.load_run(player);
    if was_real {
        (model.notice, model.run.selection, model.run.guide.tried) = (kept.0, kept.1, kept.2);
    } else {
        model.runs.name = model.runs.unique_name(phrase!("live.run_name").text());
        model.runs.seen = None;
    }
    if is_same_run {
        (model.run.branches, model.run.output) = (branches, before.console);
    } else {
        if was_real && is_worth_keeping {
            let text = phrase!("live.recording_has").text();
            model.notice = Some(Notice::new(
                text.into(),
                phrase!("live.open").text(),
                Action::Branch(BranchAction::Undo),
            ));
            model.live.iter_mut().for_each(|live| live.answer.clear());
        }
        // Each step can hold a whole recording, so only one is kept.
        model.run.branches.undo_stack.extend(if is_worth_keeping {
            Some(before)
        } else {
            branches.undo_stack.pop()
        });
    }
    model.run.playback.choose_speed(REAL_TIME);
    model.run.playback.end_fast_forward();
    if let Some(live) = &mut model.live {
        model.run.tracking = Tracking::At(model.run.player.now());
        live.highlight = highlight::update(&model.run.player, Default::default(), None);
        if let Some(why) = live.early_difference.take() {
            report_difference(&mut model.run, &mut model.notice, &why);
        }
    }
    model.run.caption.update(&model.run.frame, model.run.player.events(), false);
    model.run.sync();
}

/// Plays `wall` microseconds of what real servers did earlier. At the end of a recording the simulator takes over.
#[inline(never)]
pub fn play_past(model: &mut Model, wall: f64) {
    if model.run.player.next_at().is_none() && model.run.now >= model.run.latest {
        if shows_real_run(model) {
            return start(model);
        }
        // `real off` is never refused in a replay.
        let _ = model.run.player.act(RealEvent::Off.into());
    }
    model.run.playback.advance(&mut model.run.player, wall);
    model.run.caption.age(wall);
    let playhead = &mut model.run;
    playhead.sync();
    if let Some(live) = &mut model.live {
        highlight::stop_at_end(playhead, live);
    }
}

/// Ends the tracking if a message has left the present, and keeps a playhead in the past within what is known.
#[inline(never)]
pub fn sync(model: &mut Model) {
    if model.is_live() {
        return;
    }
    let end = own_feed(model).map(Feed::read_until);
    let Some(live) = &mut model.live else { return };
    if model.run.tracking == Tracking::Soon && model.run.playback.playing {
        return;
    }
    model.run.tracking = Tracking::Off;
    let Some(end) = end else { return };
    let is_beyond = model.run.player.now() > end;
    if is_beyond {
        model.run.player.seek(end);
    }
    model.run.latest = model.run.latest.min(end);
    live.supply(&mut model.run.player, model.run.now + READ_AHEAD, READ_AHEAD_LINES);
    if is_beyond {
        model.run.sync();
    }
}
