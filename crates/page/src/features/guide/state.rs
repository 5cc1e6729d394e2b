//! The state of the guide for new visitors.

use crate::raft::Time;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::story::TriedActions;
use crate::story::turning::stops::Position;
use crate::timeline::Timeline;

/// The state behind the three buttons, the scenarios and the suggestions.
#[derive(Clone, Debug, Default)]
pub struct Guide {
    pub tried: TriedActions,
    /// How long a fresh run has played without a user action, in microseconds; `None` after one, and in other runs.
    pub(super) idle_time: Option<f64>,
    /// Whether the page writes an example if the visitor only watches. It does so only in the first run of a first visit.
    pub(super) writes_example: bool,
    /// Whether the run's only statement is a write that the page made by itself. That alone isn't worth saving.
    pub(super) has_only_auto_write: bool,
    /// Whether to fast-forward long waits, which is done after the Write, Crash and Split buttons.
    pub(super) shortens_waits: bool,
    /// Whether the visitor has just captioned the end of their run, or has gone there to work on it. Their next action
    /// then extends the demo, and is no "what if".
    pub extends_demo: bool,
    /// The last stop of a run that goes on after its last caption, as it was found for `ending_edition` of the run.
    pub ending: Option<Position>,
    pub ending_revision: Option<u32>,
    /// The sentence of the automatic stop to which *Next* is playing; `None` for other stops.
    pub upcoming_sentence: Option<String>,
    /// The player's edition and position at which the page has said that *Next* leaves the "what if".
    pub announced_return: Option<(u32, Position)>,
    /// The event of the latest statement, which the caption confirms. `None` after the Write, Crash and Split buttons.
    pub(super) statement_event: Option<EventId>,
    /// When one of those buttons was last pressed.
    pub(super) pressed_at: Option<Time>,
    /// The number of statements that had run when the visitor reopened the red line. It shrinks again at the next one.
    pub(super) alarm_reopened_at: Option<usize>,
    /// The time and the number of events at which selecting a message has paused the run; `None` if it hasn't.
    pub message_selected_at: Option<(Time, u32)>,
}

impl Guide {
    /// Begins to count the time for which the visitor only watches.
    pub(crate) fn begin_idle_time(&mut self, writes_example: bool) {
        self.idle_time = Some(0.0);
        self.writes_example = writes_example;
    }

    pub(crate) fn end_idle_time(&mut self) {
        self.idle_time = None;
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.idle_time.is_some()
    }

    pub fn has_only_auto_write(&self) -> bool {
        self.has_only_auto_write
    }

    pub(crate) fn restore_auto_write(&mut self, has_only_auto_write: bool) {
        self.has_only_auto_write = has_only_auto_write;
    }

    /// Returns whether the page has written its example since the previous call.
    pub(crate) fn take_written_example(&mut self) -> bool {
        self.has_only_auto_write && std::mem::take(&mut self.writes_example)
    }

    /// Notes a statement of the visitor's, which has just run or joined the queue.
    pub(crate) fn record_statement(&mut self, statement: &Statement, timeline: &Timeline) {
        self.tried.record(statement);
        self.shortens_waits &= matches!(statement, Statement::Note(_));
        self.has_only_auto_write = false;
        self.statement_event = timeline.player().events().last().map(|event| event.id);
    }

    /// Notes that one of the three buttons is pressed.
    pub(crate) fn record_press(&mut self, timeline: &Timeline) {
        self.pressed_at = Some(timeline.now());
    }

    /// Keeps the headline and the short waits, which a statement from elsewhere ends.
    pub(crate) fn keep_watching(&mut self, timeline: &Timeline) {
        self.statement_event = None;
        self.shortens_waits = !timeline.is_in_lesson();
    }

    pub(crate) fn stop_shortening_waits(&mut self) {
        self.shortens_waits = false;
    }

    pub(crate) fn reopen_alarm(&mut self, timeline: &Timeline) {
        self.alarm_reopened_at = Some(timeline.player().executed_statement_count());
    }

    /// Returns whether the visitor has done nothing to the cluster since its run was opened.
    pub fn is_untouched(&self) -> bool {
        self.tried.latest.is_none() && self.statement_event.is_none()
    }
}
