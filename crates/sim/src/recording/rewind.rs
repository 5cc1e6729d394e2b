//! Seeks backwards, and changes the past. Acting at an earlier moment discards what came after it.

use std::borrow::Cow;
use std::cell::RefCell;

use super::digest_trail::DigestTrail;
use super::keyframes::{Keyframe, Keyframes, PackedCluster};
use super::player::{Player, SettleProgress};
use super::timeline::Timeline;
use super::wait_condition::WaitConditions;
use super::{CommandLine, Moment, Recording, Timed};
use crate::raft::Time;
use crate::raft::chunked_vec::ChunkedVec;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::packet::Pattern;
use crate::sim::real::RealEvent;
use crate::sim::statement::{Refused, Statement};

impl Player {
    /// Goes to just before the latest event; false at the beginning.
    pub fn back(&mut self) -> bool {
        let first = self.keyframes.first().last();
        let Some(before) = self.last_event_id().0.checked_sub(1).filter(|before| *before >= first.0) else {
            return false;
        };
        self.go_back_to_event(EventId(before));
        true
    }

    /// Goes to this moment, forward or back.
    pub fn seek(&mut self, to: Time) {
        self.jump_to_keyframe(Moment::end_of(to), to < self.now());
        self.run_to(to);
    }

    /// Moves towards this time by at most `max` events. Returns whether it arrived.
    pub fn seek_towards(&mut self, to: Time, max: u32) -> bool {
        self.jump_to_keyframe(Moment::end_of(to), to < self.now());
        for _ in 0..max {
            if self.next_at().is_none_or(|at| at > to) || !self.step() {
                break;
            }
        }
        let there = self.next_at().is_none_or(|at| at > to);
        if there {
            self.run_to(to);
        }
        there
    }

    /// Goes to just after this event, forward or back.
    pub fn seek_event(&mut self, event: EventId) {
        let copy = self.keyframes.at_event(event);
        if event < self.last_event_id() || copy.last() > self.last_event_id() {
            self.restore_keyframe(copy.clone());
        }
        while self.last_event_id() < event && self.step() {}
    }

    /// Returns at most `max` events between two times already reached. Events that are no longer kept are replayed in
    /// a copy.
    pub fn events_between(&self, from: Time, to: Time, max: usize) -> Cow<'_, [Event]> {
        let first = self.events.first();
        let from_there = first.is_none_or(|first| first.id == EventId(1) || first.at < from);
        let reaches = |last: &Event| last.at > to || last.id == self.timeline.last();
        if from_there && (self.now() >= to || self.events.last().is_none_or(reaches)) {
            let begin = self.events.partition_point(|event| event.at < from);
            let there = &self.events[begin..];
            let count = there.partition_point(|event| event.at <= to).min(max);
            return Cow::Borrowed(&there[..count]);
        }
        // Start from the current state if that saves replaying.
        let here = from_there && from <= self.now() && self.settling.is_none();
        let (copy, mut found) = if here {
            let earlier_events = self.events().partition_point(|event| event.at < from);
            (self.current_keyframe(), self.events()[earlier_events..].iter().take(max).cloned().collect())
        } else {
            (self.keyframes.at(Moment { at: from, after: Some(0) }).clone(), Vec::new())
        };
        let mut beside = self.temporary_player(copy);
        while found.len() < max && beside.next_at().is_some_and(|at| at <= to) && beside.step() {
            found.extend(beside.events.last().filter(|event| event.at >= from).cloned());
        }
        Cow::Owned(found)
    }

    /// Replays the events between the two keyframes around this event. Empty if the event is unknown.
    pub fn replay_around(&self, event: EventId) -> Vec<Event> {
        let before = EventId(event.0.saturating_sub(1));
        let copy = self.keyframes.at_event(before);
        let end = self.keyframes.next_after(before).unwrap_or(self.timeline.last()).min(self.timeline.last());
        let mut beside = self.temporary_player(copy.clone());
        while beside.last_event_id().max(copy.last()) < end && beside.step() {}
        beside.events
    }

    /// Returns a temporary player at a keyframe. It takes no keyframes of its own, and keeps no summaries.
    pub(super) fn temporary_player(&self, copy: Keyframe) -> Player {
        Player {
            recording: self.recording.clone(),
            timeline: Timeline::default(),
            trail: DigestTrail::default(),
            other_version: None,
            memory_limit: None,
            executed_statements: copy.acts_done,
            settling: None,
            events: Vec::new(),
            played_events: 0,
            checked: copy.checked.clone().unpack(),
            figures: copy.figures.clone(),
            farthest_clients: None,
            keyframes: Keyframes::fixed(copy),
            frame: RefCell::new(None),
            edition: 0,
            last_unchanged_event: EventId(0),
            wait_conditions: WaitConditions::default(),
        }
    }

    /// Returns a keyframe of the current moment.
    pub(super) fn current_keyframe(&self) -> Keyframe {
        let (watched, figures) = (PackedCluster::of(&self.checked), self.figures.clone());
        Keyframe {
            checked: watched,
            figures,
            acts_done: self.executed_statements,
            latest_event: self.events().last().cloned(),
        }
    }

    /// Restores the keyframe before this moment, when seeking back or when that is faster than playing on.
    pub(super) fn jump_to_keyframe(&mut self, to: Moment, back: bool) {
        let copy = self.keyframes.at(to);
        if back || copy.last() > self.last_event_id() {
            self.restore_keyframe(copy.clone());
        }
    }

    fn go_back_to_event(&mut self, last: EventId) {
        self.restore_keyframe(self.keyframes.at_event(last).clone());
        while self.last_event_id() < last && self.step() {}
    }

    /// Restores a keyframe.
    fn restore_keyframe(&mut self, keyframe: Keyframe) {
        self.save_final_digest();
        self.farthest_clients = Some(self.known_clients().clone());
        let last = keyframe.last();
        let position = self.events.binary_search_by_key(&last, |event| event.id);
        self.played_events = match position {
            Ok(position) => position + 1,
            Err(0)
                if last == EventId(0) && self.events.first().is_none_or(|first| first.id == EventId(1)) =>
            {
                0
            }
            Err(_) => {
                // The keyframe is outside the range of kept events.
                self.events = keyframe.latest_event.into_iter().collect();
                self.events.len()
            }
        };
        (self.checked, self.executed_statements, self.settling) =
            (keyframe.checked.unpack(), keyframe.acts_done, None);
        self.figures = keyframe.figures;
        *self.frame.borrow_mut() = None;
    }
}

impl Player {
    /// Executes and records a statement, discarding all later ones.
    ///
    /// # Errors
    /// If it is refused, in which case nothing changes, or if a `settle` does not end, in which case its deliveries
    /// stay.
    pub fn act(&mut self, statement: Statement) -> Result<(), Refused> {
        self.act_as(statement, CommandLine::default())
    }

    /// Like [`Player::act`], for a statement that was entered by this line.
    ///
    /// # Errors
    /// As for [`Player::act`].
    pub fn act_as(&mut self, statement: Statement, line: CommandLine) -> Result<(), Refused> {
        let statement = self.checked.cluster.resolve_leader(&statement)?.into_owned();
        if !matches!(statement, Statement::Settle(_)) {
            // Only the cluster can refuse, so the checker needn't be copied.
            self.checked.cluster.clone().act(&statement)?;
        }
        // The real servers never executed this statement, so the rest of the run is simulated.
        if self.checked.cluster.is_replay() && !matches!(statement, Statement::Real(_)) {
            self.act(RealEvent::Off.into())?;
        }
        self.expand_settle();
        self.discard_future();
        let (at, nth) = (self.now(), self.checked.cluster.events_now());
        self.recording.acts.push(Timed { at, nth, statement, line });
        self.execute_next_statement();
        // A fault that the statement starts or stops acts at once, even if the run is paused.
        while (self.settling.is_some() || self.checked.cluster.is_schedule_due()) && self.step() {}
        match &self.recording.acts[self.executed_statements - 1].statement {
            Statement::Settle(among) if !self.checked.is_settled(among) => Err(Refused::NotSettled),
            _ => Ok(()),
        }
    }

    /// Executes and records a statement, keeping the later ones (unlike [`Player::act`]). In a replay of real servers,
    /// only a note keeps them; any other statement discards them.
    ///
    /// # Errors
    /// If it cannot be done now; nothing has changed then.
    pub fn insert_statement(&mut self, statement: Statement) -> Result<(), Refused> {
        if self.checked.cluster.is_replay() && !matches!(statement, Statement::Note(_)) {
            return self.act(statement);
        }
        let statement = self.checked.cluster.resolve_leader(&statement)?.into_owned();
        self.checked.clone().act(&statement)?;
        let mut later: Vec<Timed> = self.recording.acts.from(self.executed_statements).cloned().collect();
        self.expand_settle();
        self.discard_future();
        let (at, nth) = (self.now(), self.checked.cluster.events_now());
        for act in later.iter_mut().filter(|act| act.at == at) {
            act.nth = act.nth.max(nth) + 1;
        }
        self.recording.acts.push(Timed::new(at, nth, statement));
        self.recording.acts.extend(later);
        self.execute_next_statement();
        Ok(())
    }

    /// Says how the statement at this position in the recording was entered. The run stays the same, and so do its
    /// figures: give a wait to [`Player::act_as`].
    pub fn set_line(&mut self, position: usize, line: CommandLine) {
        if let Some(act) = self.recording.acts.get_mut(position) {
            act.line = line;
        }
    }

    /// Ends the recording at the current moment, as a statement would.
    pub fn end_here(&mut self) {
        self.expand_settle();
        self.discard_future();
    }

    pub(super) fn discard_future(&mut self) {
        (self.edition, self.last_unchanged_event) = (self.edition + 1, self.last_event_id());
        self.recording.acts.truncate(self.executed_statements);
        self.events.truncate(self.played_events);
        let (last, now) = (self.last_event_id(), self.now());
        self.keyframes.forget(|copy| copy.last() <= last);
        self.timeline.truncate_after(last, now);
        self.trail.truncate_after(last);
        self.farthest_clients = None;
        self.other_version = None;
    }

    /// Switches to another recording, at the last moment that both have in common.
    ///
    /// # Errors
    /// If the set-up is invalid. Nothing changes then.
    pub fn switch_recording(&mut self, recording: Recording) -> Result<(), Refused> {
        if recording.setup != self.recording.setup {
            let (bound, edition) = (self.memory_limit, self.edition + 1);
            *self = Player { memory_limit: bound, edition, ..Player::open(recording)? };
            return Ok(());
        }
        let pairs = self.recording.acts.iter().zip(recording.acts.iter());
        let common =
            pairs.take_while(|(own, other)| own == other && own.line.waited == other.line.waited).count();
        let fits = |acts: &ChunkedVec<Timed>, copy: &Keyframe| {
            copy.acts_done <= common
                && acts.get(common).is_none_or(|act| copy.position() <= (act.at, act.nth))
        };
        self.keyframes.forget(|copy| fits(&recording.acts, copy));
        let Some(copy) = Some(self.keyframes.at(Moment::end_of(Time(u64::MAX))))
            .filter(|copy| fits(&recording.acts, copy))
        else {
            let (bound, edition) = (self.memory_limit, self.edition + 1);
            *self = Player { memory_limit: bound, edition, ..Player::open(recording)? };
            return Ok(());
        };
        self.restore_keyframe(copy.clone());
        (self.edition, self.last_unchanged_event) = (self.edition + 1, self.last_event_id());
        self.recording = recording;
        self.events.truncate(self.played_events);
        self.timeline.truncate_after(self.last_event_id(), self.now());
        self.trail.truncate_after(self.last_event_id());
        self.farthest_clients = None;
        self.other_version = None;
        Ok(())
    }

    /// Replaces an unfinished `settle` in the recording by the steps it has taken so far.
    fn expand_settle(&mut self) {
        let Some(SettleProgress { since, .. }) = self.settling else { return };
        let (settle, last) = (self.recording.acts[self.executed_statements].clone(), self.last_event_id());
        let done = self.events().iter().filter(|event| event.id > since);
        let spelt_out = done
            .zip(settle.nth..)
            .filter_map(|(event, nth)| Some(Timed::new(settle.at, nth, statement_for(&event.trigger)?)));
        let spelt_out: Vec<Timed> = spelt_out.collect();
        self.go_back_to_event(since);
        self.discard_future();
        self.recording.acts.extend(spelt_out);
        while self.last_event_id() < last && self.step() {}
    }
}

/// Returns the statement that reproduces one step of a `settle`.
fn statement_for(trigger: &Trigger) -> Option<Statement> {
    match trigger {
        Trigger::Arrival(packet) => Some(Statement::Deliver(Pattern::Number(packet.id))),
        Trigger::Written(id) => Some(Statement::Sync(*id)),
        _ => None,
    }
}
