//! Seeks through a run by event, turning point or time, in slices if the way is long.

use crate::base::clock;
use crate::base::direction::Direction;
use crate::facts;
use crate::raft::{Micros, Time};
use crate::recording::timeline::Category;
use crate::recording::{Moment, Player};
use crate::sim::event::EventId;
use crate::story::turning::stops::{Outcome, Position, moment_of};
use crate::timeline::Timeline;
use crate::timeline::job::{self, EVENTS_PER_BATCH, Job, MAX_SLICE_EVENTS, MIN_FIRST_EVENTS};
use crate::timeline::places;
use crate::timeline::playback::{Pace, Pause};
use crate::timeline::stop_search::{PressKind, StopSearch, WaitingPress};
use crate::timeline::target::SeekTarget;
use crate::words::language::phrase;

/// The moment before the first event, even if that is at time zero.
pub(crate) const BEGINNING: Moment = Moment { at: Time(0), after: Some(0) };

/// How far past the end of the run to search for a turning point.
const MAX_LOOKAHEAD: Micros = Micros(10_000_000);
const MAX_LOOKAHEAD_EVENTS: usize = 5_000;

/// The shortest flight for which a message is drawn in full: three frames.
const MIN_VISIBLE_FLIGHT: Micros = Micros(50_000);

impl Timeline {
    /// Returns the real microseconds until the next event or text update.
    pub fn until_next(&self) -> f64 {
        let read = if self.throttled_frame.is_at(&self.frame) {
            f64::INFINITY
        } else {
            self.throttled_frame.until_next_update()
        };
        self.playback.until_next(&self.player).min(read)
    }

    /// Returns the flight time below which a message is drawn as a dot; zero unless playing in real time.
    pub fn min_visible_flight(&self) -> Micros {
        let is_real_time = self.playback.is_in_real_time() && !self.is_within_segment();
        if is_real_time { MIN_VISIBLE_FLIGHT } else { Micros(0) }
    }

    /// Returns the current pace.
    pub fn pace(&self) -> Pace {
        match self.seek_goal() {
            Some(goal) if self.dragged_to().is_none() => Pace::Toward(goal),
            _ if self.tracks_real_time() => Pace::Chosen,
            _ => self.playback.pace(&self.player),
        }
    }

    /// Does one frame's part of the seek to `goal`.
    pub(crate) fn continue_seek(&mut self, goal: Moment) {
        let has_arrived = self.play_slice(goal.at, EVENTS_PER_BATCH);
        self.end_slice(goal, has_arrived);
        self.sync();
    }

    /// Starts a seek. A long one continues in later frames, because a run can have any length.
    pub(crate) fn seek_towards(&mut self, to: Moment) {
        let has_arrived = self.play_slice(to.at, MIN_FIRST_EVENTS);
        self.end_slice(to, has_arrived);
        self.sync();
    }

    /// Goes on with an unfinished seek however long that takes, up to a limit of events. This is for a caller that can't wait
    /// for frames.
    pub(crate) fn complete_seek(&mut self) {
        if let Some(goal) = self.seek_target() {
            let has_arrived = self.player.seek_towards(goal.at, MAX_SLICE_EVENTS);
            self.end_slice(goal, has_arrived);
            self.sync();
        }
    }

    /// Plays `min_events` towards `goal`, and more while the slice's time lasts. Returns whether the player has arrived.
    fn play_slice(&mut self, goal: Time, min_events: u32) -> bool {
        job::play_slice(self.stopwatch, min_events, &mut |max| self.player.seek_towards(goal, max))
    }

    fn end_slice(&mut self, goal: Moment, has_arrived: bool) {
        self.set_seek_goal((!has_arrived).then_some(goal));
        if has_arrived {
            self.player.go_to(goal);
        }
    }

    /// Restores a run's playhead. A slice of its future is replayed first, so that the timeline of a short run is whole.
    pub fn restore(&mut self, now: Moment, latest: Time) {
        self.restore_player(now, latest);
        self.sync();
    }

    pub(super) fn restore_player(&mut self, now: Moment, latest: Time) {
        let is_unfinished = now.at < latest && !self.play_slice(latest, MIN_FIRST_EVENTS);
        self.latest = latest.max(now.at);
        if is_unfinished && self.player.now() < now.at {
            // A second slice in the same frame would make the page stand still for twice as long.
            self.set_seek_goal(Some(now));
        } else {
            let has_arrived = self.play_slice(now.at, MIN_FIRST_EVENTS);
            self.end_slice(now, has_arrived);
        }
    }

    /// Replays a slice of the future so that the player knows its turning points again, and returns to `here`.
    pub(super) fn replay_future(&mut self, here: Moment) {
        if here.at < self.latest {
            self.play_slice(self.latest, MIN_FIRST_EVENTS);
        }
        self.player.go_to(here);
    }

    /// Ends an unfinished seek before a user action. A target in the known run is reached first; otherwise the player stops
    /// short.
    pub(crate) fn finish_seek(&mut self) {
        self.end_seek();
        self.sync();
    }

    fn end_seek(&mut self) {
        if let Some(goal) = self.dragged_to().and(self.seek_target()) {
            self.player.go_to(goal);
            self.now = self.player.now();
        }
        self.set_seek_goal(None);
    }

    /// Moves the playhead at once, however far. Playback goes on as it was.
    pub(crate) fn move_to(&mut self, moment: Moment) {
        self.player.go_to(moment);
        self.sync();
    }

    /// Like [`Timeline::move_to`], to just after an event.
    pub(crate) fn move_to_event(&mut self, event: EventId) {
        seek_event(&mut self.player, event);
        self.sync();
    }

    /// Returns the target of an unfinished seek if it is within the known run. For a later target, the
    /// playhead moves with the player instead.
    pub(crate) fn dragged_to(&self) -> Option<Time> {
        self.seek_target().map(|target| target.at).filter(|goal| *goal <= self.player.timeline().until())
    }

    /// Toggles playback. During a far seek, it stops the seek instead, and pauses.
    pub(crate) fn play_or_pause(&mut self) {
        let is_moving = self.playback.playing || self.is_seeking_far();
        self.set_seek_goal(self.dragged_to().and(self.seek_target()));
        if is_moving {
            self.playback.pause(Pause::Chosen);
            return self.caption.on_pause(&self.frame, self.player.events());
        }
        self.playback.play();
        if !self.frame.cluster.settings.timers && self.player.next_at().is_none() && !self.tracks_real_time()
        {
            self.caption.remark(self.now, phrase!("clock.off").to_string());
        }
    }

    /// Pauses because the user wants to look at a moment. In a lesson this doesn't count as a pause that the user chose, so
    /// the next action still plays on to show its effect.
    pub(crate) fn pause_to_look(&mut self) {
        self.playback.pause(if self.is_in_lesson { Pause::Waiting } else { Pause::Chosen });
    }

    /// Pauses and ends any unfinished seek.
    fn prepare_seek(&mut self) {
        self.pause_to_look();
        self.changes.has_sought = true;
        self.end_seek();
    }

    /// Steps forward or back by one event.
    pub fn step(&mut self, direction: Direction) {
        self.prepare_seek();
        // At either end of the run there is no further event, and nothing changes.
        let _ = match direction {
            Direction::Onward => self.player.step(),
            Direction::Back => self.player.back(),
        };
        self.sync();
    }

    /// Jumps to the next or previous automatic stop.
    pub(crate) fn go_to_turning_point(&mut self, direction: Direction) {
        self.end_seek();
        let outcome = self.search_stop(direction, PressKind::TurningPoint);
        self.jump_to_outcome(outcome);
    }

    /// Searches for the next or previous automatic stop. An unfinished search pauses playback, and the press is repeated in
    /// each frame until the search has finished.
    pub(crate) fn search_stop(&mut self, direction: Direction, kind: PressKind) -> Outcome {
        let waiting = self.take_waiting_press().map(|press| press.search);
        let begun = waiting.filter(|search| search.direction == direction && search.is_for(&self.player));
        let is_new = begun.is_none();
        let mut search = begun.unwrap_or_else(|| StopSearch::new(&self.player, direction));
        let outcome = search.advance();
        match &outcome {
            // The stop's sentence wouldn't hold before the line, where the playhead would come to rest.
            Outcome::Found(stop)
                if direction == Direction::Back
                    && self.player.recording().is_inside_line(moment_of(stop.position)) =>
            {
                self.player.go_to(moment_of(stop.position));
                return self.search_stop(direction, kind);
            }
            Outcome::Found(_) => search.hand_over(&mut self.player),
            Outcome::Settled => {}
            Outcome::Unfinished => self.job = Some(Job::FindStop(Box::new(WaitingPress { search, kind }))),
        }
        if is_new && outcome == Outcome::Unfinished {
            self.pause_to_look();
            self.caption.remark(self.now, phrase!("stops.searching").to_string());
        }
        outcome
    }

    /// Jumps to the stop that a search has found, or reports that there is none.
    pub(crate) fn jump_to_outcome(&mut self, outcome: Outcome) {
        self.prepare_seek();
        match outcome {
            Outcome::Unfinished => {}
            Outcome::Settled => {
                let remark = match facts::has_deadlines(&self.player.checked().cluster) {
                    true => phrase!("stops.settled.deadline"),
                    false => phrase!("stops.settled"),
                };
                self.caption.remark(self.now, remark.to_string());
            }
            Outcome::Found(stop) if moment_of(stop.position) == BEGINNING => self.go_to_start(),
            Outcome::Found(stop) => self.go_to_stop(stop.position, stop.sentence),
        }
    }

    /// Goes to a stop and shows its sentence. Without a sentence, the headline describes the whole cluster.
    pub(crate) fn go_to_stop(&mut self, position: Position, sentence: Option<String>) {
        self.go_to_event(moment_of(position));
        self.changes.has_reached_stop = true;
        self.shows_event = sentence.is_some();
        if let Some(sentence) = sentence {
            self.caption.reword(self.now, sentence);
        }
    }

    /// Goes to the start of the run.
    pub(crate) fn go_to_start(&mut self) {
        self.prepare_seek();
        // In a lesson or a run of real servers, stop after the events at time zero. They set the run up, and the user must
        // not change them.
        match self.is_in_lesson || self.player.recording().is_real() {
            true => self.player.seek(Time(0)),
            false => self.player.go_to(BEGINNING),
        }
        self.sync();
    }

    /// Goes to the latest moment reached.
    pub(crate) fn go_to_latest(&mut self) {
        self.prepare_seek();
        self.seek_towards(Moment::end_of(self.latest));
    }

    /// Seeks to `time`, after all events with that timestamp.
    pub fn seek(&mut self, time: Time) {
        self.prepare_seek();
        self.seek_towards(Moment::end_of(time));
    }

    /// Goes to a moment, and describes the event that led to it.
    pub(crate) fn go_to_event(&mut self, moment: Moment) {
        self.prepare_seek();
        self.seek_towards(moment);
        self.show_current_caption();
    }

    /// Goes to just after an event, and describes it.
    pub(crate) fn go_to_event_id(&mut self, event: EventId) {
        self.prepare_seek();
        seek_event(&mut self.player, event);
        self.sync();
        self.show_current_caption();
    }

    /// Goes to the moment before an invariant first broke.
    pub(crate) fn go_before_violation(&mut self) {
        self.prepare_seek();
        before_violation(&mut self.player);
        self.sync();
    }

    /// Seeks to a named position, or reports that it does not exist.
    pub(crate) fn go_to(&mut self, target: SeekTarget) {
        self.pause_to_look();
        self.end_seek();
        let result = match target {
            SeekTarget::Moment(time) => {
                self.seek_towards(Moment::end_of(time.min(self.latest)));
                match time <= self.latest {
                    true => Ok(()),
                    false => Err(phrase!("go.beyond", time = clock::seconds(self.latest)).to_string()),
                }
            }
            SeekTarget::Turn(direction, wanted) => return self.seek_turn_and_report(direction, wanted),
            _ => places::seek_to(&mut self.player, target, self.latest),
        };
        self.sync();
        match result {
            Ok(()) if !matches!(target, SeekTarget::Moment(_)) => self.show_current_caption(),
            result => result.unwrap_or_else(|why| self.caption.remark(self.now, why)),
        }
    }

    /// Seeks to a turning point, or reports that there is none.
    fn seek_turn_and_report(&mut self, direction: Direction, wanted: Category) {
        let result = self.seek_turning_point(direction, wanted);
        self.sync();
        match result {
            Ok(()) => self.show_current_caption(),
            Err(why) => self.caption.remark(self.now, why),
        }
    }

    /// Shows the current event's caption, even if the seek passed more important events.
    pub(crate) fn show_current_caption(&mut self) {
        let frame = self.frame.clone();
        if let Some(event) = frame.event.as_ref().filter(|event| self.caption.event() != Some(event.id)) {
            self.caption.show_event(event.id, self.player.events(), &frame);
        }
    }

    /// Seeks to the next or previous turning point of one kind. A forward search may simulate a
    /// limited distance past the end of the run.
    ///
    /// # Errors
    ///
    /// A message for the user if there is none. The playhead then stays where it was.
    fn seek_turning_point(&mut self, direction: Direction, wanted: Category) -> Result<(), String> {
        let player = &mut self.player;
        let (here, last) =
            (player.moment(), player.frame().event.as_ref().map_or(EventId(0), |event| event.id));
        let end = here.at.max(self.latest) + MAX_LOOKAHEAD;
        let found = match direction {
            Direction::Back => player
                .timeline()
                .turns_before(last)
                .find(|turn| turn.kind.category() == wanted)
                .map(|turn| turn.event),
            Direction::Onward => {
                let find = |player: &Player| {
                    player
                        .timeline()
                        .turns_after(last)
                        .find(|turn| turn.kind.category() == wanted)
                        .map(|turn| turn.event)
                };
                let comes = |player: &Player| player.next_at().is_some_and(|at| at <= end);
                (0..MAX_LOOKAHEAD_EVENTS).any(|_| find(player).is_some() || !comes(player) || !player.step());
                find(player)
            }
        };
        match found {
            Some(event) => seek_event(player, event),
            None => {
                player.go_to(here);
                return Err(no_turning_point_message(direction, wanted));
            }
        }
        Ok(())
    }
}

/// Seeks to an event and to its time. [`Player::seek_event`] alone wouldn't turn the clock back to its latest event.
pub(super) fn seek_event(player: &mut Player, event: EventId) {
    let passed = player.events().last().filter(|latest| latest.id == event && latest.at < player.now());
    if let Some(at) = passed.map(|latest| latest.at) {
        player.seek(at);
    }
    player.seek_event(event);
}

/// Seeks to the last event before the first violation.
fn before_violation(player: &mut Player) {
    if let Some(first) = player.checked().witness.violations().first().map(|violation| violation.at) {
        player.seek(first);
        while !player.checked().witness.violations().is_empty() && player.back() {}
    }
}

fn no_turning_point_message(direction: Direction, wanted: Category) -> String {
    let what = places::name_category(wanted);
    match direction {
        Direction::Onward => {
            phrase!("message.no_turn_ahead", what = what, n = MAX_LOOKAHEAD.0 / 1_000_000).to_string()
        }
        Direction::Back => phrase!("message.no_turn_before", what = what).to_string(),
    }
}
