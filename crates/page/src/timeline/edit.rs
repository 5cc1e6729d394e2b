//! Changes a timeline's recording.

use std::rc::Rc;

use crate::raft::Time;
use crate::recording::{CommandLine, Feed, Moment, Origin, Recording};
use crate::script::line::Condition;
use crate::sim::event::EventId;
use crate::sim::statement::{Refused, Statement};
use crate::timeline::Timeline;
use crate::timeline::caption::CaptionState;

impl Timeline {
    /// Runs and records a statement at the playhead, and discards the rest of the run.
    ///
    /// # Errors
    ///
    /// If the cluster refuses the statement.
    pub(crate) fn act(&mut self, statement: Statement, line: CommandLine) -> Result<(), Refused> {
        let result = self.player.act_as(statement, line);
        if result.is_ok() {
            self.latest = self.player.now();
        }
        self.finish_edit();
        result
    }

    /// Ends the run at the playhead, as a statement would.
    pub(crate) fn end_here(&mut self) {
        self.player.end_here();
        self.latest = self.player.now();
        self.finish_edit();
    }

    /// Runs and records a statement before an event, and keeps the later statements. Returns its position in the recording.
    ///
    /// # Errors
    ///
    /// If the cluster refuses the statement.
    pub(crate) fn insert_before(&mut self, event: EventId, statement: Statement) -> Result<usize, Refused> {
        self.player.seek_event(EventId(event.0.saturating_sub(1)));
        let position = self.player.executed_statement_count();
        let result = self.player.insert_statement(statement);
        self.caption = CaptionState::default();
        self.finish_edit();
        result.map(|()| position)
    }

    /// Inserts a note at the playhead. The ids of later events shift.
    ///
    /// # Errors
    ///
    /// If no note can be set here.
    pub(crate) fn insert_note(&mut self, text: &str) -> Result<(), Refused> {
        self.player.note(text)?;
        self.replay_future(self.player.moment());
        self.finish_edit();
        Ok(())
    }

    /// Removes a note, and returns its position in the recording; `None` if the event is no note. The ids of later events
    /// shift.
    pub(crate) fn remove_note(&mut self, event: EventId) -> Option<usize> {
        let mut now = self.player.moment();
        let removed = self.player.remove_note(event);
        if let Some((_, note)) = &removed {
            now.after = now.after.map(|after| after - u32::from(note.at == now.at && note.nth < after));
            self.caption = CaptionState::default();
        }
        self.replay_future(now);
        self.finish_edit();
        removed.map(|(position, _)| position)
    }

    /// Says how the statement at this position in the recording was entered.
    pub(crate) fn set_line(&mut self, position: usize, line: CommandLine) {
        self.player.set_line(position, line);
        self.changes.is_edited = true;
    }

    /// Goes on with another recording, at the last moment that both have in common.
    ///
    /// # Errors
    ///
    /// If its set-up is invalid. Nothing changes then.
    pub(crate) fn switch_recording(&mut self, recording: Recording) -> Result<(), Refused> {
        self.player.switch_recording(recording)?;
        self.finish_edit();
        Ok(())
    }

    /// Shows another version of the run, such as a branch or an undo step.
    ///
    /// # Errors
    ///
    /// If its set-up is invalid. Nothing changes then.
    pub(crate) fn load(
        &mut self,
        recording: Recording,
        origin: Origin,
        now: Moment,
        latest: Time,
    ) -> Result<(), Refused> {
        self.player.switch_recording(recording)?;
        self.player.set_origin(origin);
        self.tracked_time = None;
        self.restore_player(now, latest);
        self.frame = self.player.frame();
        self.caption = CaptionState::default();
        self.caption.update(&self.frame, self.player.events(), false);
        self.operation_log = Default::default();
        self.lost = Rc::default();
        self.finish_edit();
        self.operation_log.sync(self.player.events());
        Ok(())
    }

    /// Appends the statements of real servers that the recording lacks.
    pub(crate) fn supply(&mut self, feed: &Feed) {
        feed.supply(&mut self.player);
    }

    /// Keeps the playhead, and what counts as reached, at or before `end`.
    pub(crate) fn limit_to(&mut self, end: Time) {
        if self.player.now() > end {
            self.move_to(Moment::end_of(end));
        }
        self.latest = self.latest.min(end).max(self.now);
    }

    /// Makes the player stop as soon as one of these conditions holds. An empty list ends the wait.
    pub(crate) fn wait_for(&mut self, conditions: Vec<Condition>) {
        self.player.wait_for(conditions);
    }

    /// Lets the player forget what it has played beyond the playhead, as if the run had just been opened on a slow device.
    #[cfg(test)]
    pub(crate) fn forget_future(&mut self) {
        self.player = crate::recording::Player::open(self.player.recording().clone()).unwrap();
        self.move_to(Moment::end_of(self.now));
    }

    /// Pretends that the run has reached this time.
    #[cfg(test)]
    pub(crate) fn set_latest(&mut self, latest: Time) {
        self.latest = latest;
    }

    fn finish_edit(&mut self) {
        self.changes.is_edited = true;
        self.sync();
    }
}
