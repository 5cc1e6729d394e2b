//! Work that takes several frames. A run has at most one job, and each frame gives it one slice.

use crate::raft::Time;
use crate::recording::Moment;
use crate::timeline::Timeline;
use crate::timeline::stop_search::WaitingPress;

/// The real time after which a job goes on in the next frame.
const MAX_SLICE_MILLIS: f64 = 50.0;

/// The events between two looks at the stopwatch.
pub(crate) const EVENTS_PER_BATCH: u32 = 64;

/// The events that a new job plays even on a slow device. They reach from one keyframe to the next, and through any step of a
/// lesson, so such jobs end at once everywhere.
pub(crate) const MIN_FIRST_EVENTS: u32 = 3_000;

/// The events that are played in one go at most, whatever the stopwatch says. Lower in tests, which are not optimized.
pub(crate) const MAX_SLICE_EVENTS: u32 = if cfg!(test) { 10_000 } else { 100_000 };

#[derive(Clone, Debug)]
pub enum Job {
    /// Replays the run up to this moment.
    Seek(Moment),
    /// Lets time pass, event by event, for a line of *Commands* that has to look at each event.
    Line {
        began: Moment,
        /// The time by which the line ends. For `step`, which has none, it is the time reached.
        limit: Time,
    },
    Skip(Skip),
    /// Searches for the stop that a press has asked for.
    FindStop(Box<WaitingPress>),
    /// Plays two runs to their end, in order to compare them.
    Compare,
    /// Runs the remaining lines of the open script. It waits while one of them seeks.
    Script {
        seek: Option<Moment>,
    },
}

/// A skip that takes several frames.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skip {
    pub target: SkipTarget,
    pub began_at: Time,
    /// Where the latest frame has left the playhead. If anything else moves it, the skip ends.
    pub reached: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkipTarget {
    /// The answers to the visitor's requests.
    Answers,
    /// A key's deadline, which is at this time.
    Deadline(Time),
}

impl Timeline {
    pub fn job(&self) -> Option<&Job> {
        self.job.as_ref()
    }

    /// Begins a job in place of any other, or with `None` ends the job.
    pub(crate) fn set_job(&mut self, job: Option<Job>) {
        self.job = job;
        self.sync_unless_jumping();
    }

    /// Lets the open script go on in the next frames.
    pub(crate) fn start_script(&mut self) {
        self.job = Some(Job::Script { seek: self.seek_target() });
    }

    /// Stops the script, if one runs. A seek that it has begun goes on.
    pub(crate) fn stop_script(&mut self) {
        if self.runs_script() {
            self.job = self.seek_target().map(Job::Seek);
            self.changes.is_edited = true;
        }
    }

    pub(crate) fn stopwatch(&self) -> fn() -> f64 {
        self.stopwatch
    }

    /// Returns the time to which an unfinished seek or line goes.
    pub fn seek_goal(&self) -> Option<Time> {
        self.line_limit().or(self.seek_target().map(|target| target.at))
    }

    /// Returns the limit of an unfinished line; `None` if there is no such line.
    pub(crate) fn line_limit(&self) -> Option<Time> {
        if let Some(Job::Line { limit, .. }) = self.job { Some(limit) } else { None }
    }

    /// Ends an unfinished line where the playhead is.
    pub(crate) fn end_line(&mut self) {
        self.job.take_if(|job| matches!(job, Job::Line { .. }));
    }

    /// Returns the moment at which the run would open again. An unfinished seek has arrived there. An unfinished line begins
    /// again there, because it may count events from its beginning.
    pub(crate) fn reopening_moment(&self) -> Moment {
        if let Some(Job::Line { began, .. }) = self.job {
            return began;
        }
        self.seek_target().unwrap_or_else(|| self.player.moment())
    }

    /// Returns whether an unfinished line, or a seek to a part of the run that hasn't been played yet, is under way. That can
    /// take seconds.
    pub fn is_seeking_far(&self) -> bool {
        matches!(self.job, Some(Job::Seek(_) | Job::Line { .. })) && self.dragged_to().is_none()
    }

    pub(crate) fn seek_target(&self) -> Option<Moment> {
        match self.job.as_ref()? {
            Job::Seek(goal) => Some(*goal),
            Job::Script { seek } => *seek,
            Job::Line { .. } | Job::Skip(_) | Job::FindStop(_) | Job::Compare => None,
        }
    }

    /// Ends an unfinished seek where the player is.
    pub(crate) fn cancel_seek(&mut self) {
        self.set_seek_goal(None);
        self.sync();
    }

    /// Begins a seek, or with `None` ends a seek or a line. A new seek ends any other job but a script.
    pub(super) fn set_seek_goal(&mut self, goal: Option<Moment>) {
        match (&mut self.job, goal) {
            (Some(Job::Script { seek }), _) => *seek = goal,
            (Some(Job::Seek(_) | Job::Line { .. }), None) | (_, Some(_)) => self.job = goal.map(Job::Seek),
            (Some(Job::Skip(_) | Job::FindStop(_) | Job::Compare) | None, None) => {}
        }
    }

    pub fn skip(&self) -> Option<Skip> {
        if let Some(Job::Skip(skip)) = self.job { Some(skip) } else { None }
    }

    /// Ends the skip that is under way, and returns it.
    pub(crate) fn take_skip(&mut self) -> Option<Skip> {
        self.skip().inspect(|_| self.job = None)
    }

    pub(crate) fn is_finding_stop(&self) -> bool {
        matches!(self.job, Some(Job::FindStop(_)))
    }

    /// Ends the search for a stop, and returns its press.
    pub(crate) fn take_waiting_press(&mut self) -> Option<Box<WaitingPress>> {
        let job = self.job.take_if(|job| matches!(job, Job::FindStop(_)));
        if let Some(Job::FindStop(press)) = job { Some(press) } else { None }
    }

    /// Returns whether the open script is running its remaining lines.
    pub fn runs_script(&self) -> bool {
        matches!(self.job, Some(Job::Script { .. }))
    }
}

/// The share of one frame that a job gets.
pub(crate) struct Slice {
    stopwatch: fn() -> f64,
    deadline: f64,
    /// The events that may be played before the next look at the stopwatch.
    batch_left: u32,
    played: u32,
}

impl Slice {
    /// Begins a slice that has `min_events`, and further batches while the frame's time lasts.
    pub fn new(stopwatch: fn() -> f64, min_events: u32) -> Slice {
        Slice { stopwatch, deadline: stopwatch() + MAX_SLICE_MILLIS, batch_left: min_events, played: 0 }
    }

    /// Takes at most `max` events of the slice, and returns their number. That is zero if the slice has ended.
    pub fn take(&mut self, max: u32) -> u32 {
        if self.batch_left == 0 && self.played < MAX_SLICE_EVENTS && (self.stopwatch)() < self.deadline {
            self.batch_left = EVENTS_PER_BATCH;
        }
        let taken = max.min(self.batch_left);
        self.batch_left -= taken;
        self.played += taken;
        taken
    }

    pub fn played(&self) -> u32 {
        self.played
    }
}

/// Lets `play` do a [`Slice`] of a job. `play` gets a number of events, and returns whether the job is done. Returns that too.
pub(crate) fn play_slice(stopwatch: fn() -> f64, min_events: u32, play: &mut dyn FnMut(u32) -> bool) -> bool {
    let mut slice = Slice::new(stopwatch, min_events);
    loop {
        match slice.take(u32::MAX) {
            0 => return false,
            events if play(events) => return true,
            _ => {}
        }
    }
}
