//! The timeline: a recording, the playhead in it, and the job that moves the playhead over several frames.

pub mod caption;
mod edit;
pub mod job;
pub mod last_statement;
pub mod lost;
pub mod operation_log;
pub mod overview;
pub mod places;
mod play;
pub mod playback;
pub mod ring_frame;
pub mod seek;
pub mod segment;
pub mod stop_search;
pub mod target;
pub mod throttled_frame;

use std::rc::Rc;

pub use crate::timeline::play::jump;

use crate::raft::Time;
use crate::recording::{Bound, Frame, Moment, Player};
use crate::timeline::caption::CaptionState;
use crate::timeline::job::Job;
use crate::timeline::last_statement::last_event_id;
use crate::timeline::lost::{LostMark, add_losses, set_losses};
use crate::timeline::operation_log::{OwnOperationLog, SharedOperationLog};
use crate::timeline::playback::{DEFAULT_SPEED, Playback, REAL_TIME};
use crate::timeline::segment::Segment;
use crate::timeline::throttled_frame::ThrottledFrame;

/// A recording with its playhead, and everything that must stay in step with the playhead.
///
/// Only the timeline's methods move or change its player, and each of them leaves these invariants true:
///
/// 1. `now` is the player's time, or the target of a drag that the player hasn't reached yet.
/// 2. `latest` is at least `now`.
/// 3. The playhead is never between the statements of one line, such as `kill S4 S5`.
/// 4. The frame, the caption, the lost messages and the operation log describe the player's position.
///
/// A frame is too expensive to make for each of thousands of events. So a [`jump`] restores the invariants only at its end,
/// and a batch (`set_batching`) postpones the last one.
///
/// The timeline knows no feature. It records its [`Changes`], from which `Run::catch_up` updates them.
#[derive(Clone)]
pub struct Timeline {
    player: Player,
    frame: Rc<Frame>,
    throttled_frame: ThrottledFrame,
    now: Time,
    latest: Time,
    playback: Playback,
    caption: CaptionState,
    shows_event: bool,
    lost: Rc<Vec<LostMark>>,
    operation_log: OwnOperationLog,
    segment: Option<Segment>,
    job: Option<Job>,
    /// Returns the real time in milliseconds, which ends a slice of the job. It stands still until the run is shown.
    stopwatch: fn() -> f64,
    is_jumping: bool,
    is_batching: bool,
    /// The time to which real servers last moved the playhead; `None` unless the playhead keeps up with them.
    tracked_time: Option<Time>,
    is_in_lesson: bool,
    changes: Changes,
}

/// What has happened to a timeline since the features were last brought up to date.
#[derive(Clone, Copy, Debug, Default)]
pub struct Changes {
    pub has_new_frame: bool,
    /// Whether the visitor has moved the playhead.
    pub has_sought: bool,
    pub has_reached_stop: bool,
    /// Whether the recording has changed. It is false while a script runs, and true when the script has stopped.
    pub is_edited: bool,
}

impl Timeline {
    /// Creates a timeline whose playhead is where the player is.
    pub fn new(player: Player) -> Timeline {
        let frame = player.frame();
        let mut caption = CaptionState::default();
        caption.update(&frame, &[], true);
        Timeline {
            throttled_frame: ThrottledFrame::new(frame.clone()),
            frame,
            now: player.now(),
            latest: player.now(),
            playback: Playback::new(&player, false),
            caption,
            shows_event: false,
            lost: Rc::default(),
            operation_log: OwnOperationLog::default(),
            segment: None,
            job: None,
            stopwatch: || 0.0,
            is_jumping: false,
            is_batching: false,
            tracked_time: None,
            is_in_lesson: false,
            changes: Changes::default(),
            player,
        }
    }

    /// Adapts the timeline to the device that shows it.
    pub fn fit(&mut self, stopwatch: fn() -> f64, memory_limit: Option<Bound>) {
        self.stopwatch = stopwatch;
        memory_limit.into_iter().for_each(|limit| self.set_memory_limit(limit));
    }

    pub(crate) fn set_memory_limit(&mut self, limit: Bound) {
        self.player.set_memory_limit(limit);
    }

    /// Takes over from an earlier timeline in the same place. Keeps the speed, and a pause that the visitor has chosen.
    pub fn succeed(&mut self, earlier: Timeline) {
        let memory_limit = earlier.player.bound();
        let leaves_real_run = earlier.player.recording().is_real();
        // The limit of memory reserves some, so the earlier player has to go first.
        drop(earlier.player);
        self.fit(earlier.stopwatch, memory_limit);
        self.is_batching = earlier.is_batching;
        self.playback = earlier.playback;
        self.playback.restart(&self.player);
        if leaves_real_run {
            self.playback.choose_speed(DEFAULT_SPEED);
        }
    }

    pub fn player(&self) -> &Player {
        &self.player
    }

    pub(crate) fn into_player(self) -> Player {
        self.player
    }

    /// Returns the cluster at the playhead. The `Rc` changes only when an event happens.
    pub fn frame(&self) -> &Rc<Frame> {
        &self.frame
    }

    /// Returns the frame for texts, tables and the History, which may lag behind.
    pub fn throttled_frame(&self) -> &ThrottledFrame {
        &self.throttled_frame
    }

    /// Returns the time shown, which moves from frame to frame while playing.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the latest time that the run has reached. Seeking back doesn't reduce it.
    pub fn latest(&self) -> Time {
        self.latest
    }

    /// Returns the playhead's exact position, even if the player has not caught up with a drag yet.
    pub fn moment(&self) -> Moment {
        self.dragged_to().and(self.seek_target()).unwrap_or_else(|| self.player.moment())
    }

    /// Returns whether nothing is recorded after the playhead, not even in the same microsecond.
    pub fn is_present(&self) -> bool {
        let player = &self.player;
        player.now() >= self.latest && player.executed_statement_count() == player.recording().acts.len()
    }

    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    pub fn playback_mut(&mut self) -> &mut Playback {
        &mut self.playback
    }

    pub fn caption(&self) -> &CaptionState {
        &self.caption
    }

    /// Returns whether the visitor steps through time, so that the headline describes single events.
    pub fn shows_event(&self) -> bool {
        self.shows_event
    }

    pub fn set_shows_event(&mut self, shows_event: bool) {
        self.shows_event = shows_event;
    }

    /// Returns the recently lost messages.
    pub fn lost(&self) -> &Rc<Vec<LostMark>> {
        &self.lost
    }

    /// Returns the steps of each client operation.
    pub fn operation_log(&self) -> &SharedOperationLog {
        &self.operation_log.0
    }

    pub fn is_batching(&self) -> bool {
        self.is_batching
    }

    /// Begins or ends a batch of statements. The frame and the caption wait for its end.
    pub(crate) fn set_batching(&mut self, is_batching: bool) {
        self.is_batching = is_batching;
        self.sync_unless_jumping();
    }

    /// Makes this the timeline of a lesson, whose set-up at time zero is fixed, and which plays on after each action.
    pub(crate) fn begin_lesson(&mut self) {
        self.is_in_lesson = true;
    }

    pub(crate) fn is_in_lesson(&self) -> bool {
        self.is_in_lesson
    }

    /// Returns whether the playhead keeps up with real servers.
    pub fn tracks_real_time(&self) -> bool {
        self.tracked_time.is_some()
    }

    /// Lets the playhead keep up with real servers from where it is, or ends that. Any other seek ends it too.
    pub(crate) fn track_real_time(&mut self, is_tracking: bool) {
        self.tracked_time = is_tracking.then(|| self.player.now());
    }

    /// Returns whether the page shows the present of real servers. Only then do statements go to them.
    pub fn is_live(&self) -> bool {
        self.tracked_time == Some(self.player.now())
            && self.playback.playing
            && self.playback.stop == REAL_TIME
            && self.player.checked().cluster.is_replay()
            && self.seek_goal().is_none()
    }

    /// Returns what has happened since the previous call.
    pub(crate) fn take_changes(&mut self) -> Changes {
        let changes = std::mem::take(&mut self.changes);
        self.changes.is_edited = changes.is_edited && self.runs_script();
        Changes { is_edited: changes.is_edited && !self.runs_script(), ..changes }
    }

    fn sync_unless_jumping(&mut self) {
        if !self.is_jumping {
            self.sync();
        }
    }

    /// Restores the invariants after the player has moved.
    fn sync(&mut self) {
        if self.player.is_inside_line() {
            self.leave_line();
        }
        self.now = self.dragged_to().unwrap_or_else(|| self.player.now());
        self.latest = Time::max(self.latest, self.now);
        // Once the run has had a leader, the initial speed-up stays off, even after seeking back.
        if self.player.timeline().lanes.values().any(|lane| !lane.crowns.is_empty()) {
            self.playback.end_fast_forward();
        }
        if self.is_batching {
            return;
        }
        let frame = self.player.frame();
        if Rc::ptr_eq(&frame, &self.frame) {
            return;
        }
        let events = self.player.events();
        let known = self.frame.event.as_ref().map(|event| event.id);
        let fresh = &events[events.partition_point(|event| Some(event.id) <= known)..];
        self.frame = frame;
        match self.playback.is_in_real_time() && !self.is_within_segment() {
            true => add_losses(&mut self.lost, fresh),
            false => set_losses(&mut self.lost, events, &self.frame.cluster),
        }
        self.operation_log.sync(events);
        self.caption.update(&self.frame, events, self.playback.playing);
        self.changes.has_new_frame = true;
    }

    /// Moves the player from between the statements of one line, such as `kill S4 S5`, to the line's end. If the playhead
    /// has just come from that end, the player goes to the line's start.
    fn leave_line(&mut self) {
        let here = last_event_id(&self.player);
        let goes_back =
            self.frame.event.as_ref().is_some_and(|it| it.at == self.player.now() && it.id > here);
        let step = if goes_back { Player::back } else { Player::step };
        while self.player.is_inside_line() && step(&mut self.player) {}
    }
}

impl AsMut<Timeline> for Timeline {
    fn as_mut(&mut self) -> &mut Timeline {
        self
    }
}
