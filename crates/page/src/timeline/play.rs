//! Lets time pass: by playback, along a segment, or event by event.

use std::rc::Rc;

use crate::raft::Time;
use crate::sim::packet::MessageId;
use crate::story::turning::stops::Position;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::timeline::segment::{self, Segment};

/// Runs `play`, which lets many events happen in the timeline of `owner`.
///
/// Meanwhile, the timeline's `play`, `play_event`, `play_until` and `play_towards` move only the player. The rest of the
/// timeline catches up afterwards, or at a statement or a seek.
pub fn jump<T: AsMut<Timeline>, R>(owner: &mut T, play: impl FnOnce(&mut T) -> R) -> R {
    let was_jumping = std::mem::replace(&mut owner.as_mut().is_jumping, true);
    let result = play(owner);
    owner.as_mut().is_jumping = was_jumping;
    owner.as_mut().sync_unless_jumping();
    result
}

impl Timeline {
    /// Plays for `wall` microseconds of real time.
    pub(crate) fn play(&mut self, wall: f64) {
        self.playback.advance(&mut self.player, wall);
        self.sync_unless_jumping();
    }

    /// Plays the next event. Returns `false` if there is none.
    pub(crate) fn play_event(&mut self) -> bool {
        let has_played = self.player.step();
        self.sync_unless_jumping();
        has_played
    }

    /// Plays everything up to `time`, and advances the clock to it.
    pub(crate) fn play_until(&mut self, time: Time) {
        self.player.run_to(time);
        self.sync_unless_jumping();
    }

    /// Moves towards `time` by at most `max` events. Returns whether it has arrived.
    pub(crate) fn play_towards(&mut self, time: Time, max: u32) -> bool {
        let has_arrived = self.player.seek_towards(time, max);
        self.sync_unless_jumping();
        has_arrived
    }

    /// Plays forward to a position at once.
    pub(crate) fn play_to(&mut self, position: Position) {
        segment::play_to(&mut self.player, position);
        self.sync();
    }

    /// Returns the part of the run that plays by itself, in a lesson or on the way to a stop.
    pub fn segment(&self) -> Option<&Segment> {
        self.segment.as_ref()
    }

    pub(crate) fn segment_mut(&mut self) -> &mut Option<Segment> {
        &mut self.segment
    }

    /// Returns whether there is a segment that has not ended yet.
    pub fn is_within_segment(&self) -> bool {
        self.segment.as_ref().is_some_and(|segment| !segment.is_over(&self.player))
    }

    /// Plays on for `wall` microseconds of real time, or with `None` skips to the next note or the end.
    pub(crate) fn play_on(&mut self, wall: Option<f64>) {
        let Some(segment) = &mut self.segment else { return };
        if segment.advance(&mut self.player, wall, self.playback.slowdown()) {
            self.playback.pause(Pause::Waiting);
        }
        self.sync();
        if !self.playback.playing {
            // The picture stays now, so its caption must not be one that was only waiting to be read.
            self.caption.on_pause(&self.frame, self.player.events());
        }
    }

    /// Skips to the end of the segment.
    pub(crate) fn finish_segment(&mut self) {
        if let Some(end) = self.segment.as_ref().map(|segment| segment.end) {
            segment::play_to(&mut self.player, end);
            self.playback.pause(Pause::Waiting);
            self.sync();
        }
    }

    /// Removes the mark of a lost message, until the next event.
    pub(crate) fn hide_loss(&mut self, message: MessageId) {
        if let Some(position) = self.lost.iter().position(|mark| mark.packet.id == message) {
            Rc::make_mut(&mut self.lost).remove(position);
        }
    }

    /// Lets the texts catch up with the frame if their time has come. `wall` is the real time that a frame has taken;
    /// `None` after any other message.
    pub(crate) fn throttle(&mut self, wall: Option<f64>, is_dragged: bool) {
        let is_real_time = self.min_visible_flight().0 > 0;
        if let Some(wall) = wall.filter(|_| is_real_time && !is_dragged) {
            self.throttled_frame.postpone_after(wall);
        }
        if !is_real_time && !is_dragged && !self.frame.cluster.loads.is_empty() {
            self.throttled_frame.postpone_for_load();
        }
        let elapsed = match is_dragged {
            true => Some(wall.unwrap_or(0.0)),
            false => wall.filter(|_| self.playback.playing || self.seek_goal().is_some()),
        };
        self.throttled_frame.update(&self.frame, elapsed, is_dragged);
        if !(is_dragged || is_real_time) || self.throttled_frame.is_at(&self.frame) {
            self.throttled_frame.told = self.caption.told.clone();
        }
    }
}
