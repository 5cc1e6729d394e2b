//! The state of the guide for new visitors.

use crate::raft::Time;
use crate::sim::event::EventId;
use crate::story::TriedActions;
use crate::story::turning::stops::Position;

/// The state behind the three buttons, the scenarios and the suggestions.
#[derive(Clone, Debug, Default)]
pub struct Guide {
    pub tried: TriedActions,
    /// How long a fresh run has played without a user action, in microseconds; `None` after one, and in other runs.
    pub idle_time: Option<f64>,
    /// Whether the page writes an example if the visitor only watches. It does so only in the first run of a first visit.
    pub writes_example: bool,
    /// Whether the run's only statement is a write that the page made by itself. That alone isn't worth saving.
    pub has_only_auto_write: bool,
    /// Whether to fast-forward long waits, which is done after the Write, Crash and Split buttons.
    pub shortens_waits: bool,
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
    pub statement_event: Option<EventId>,
    /// When one of those buttons was last pressed.
    pub pressed_at: Option<Time>,
    /// The number of statements that had run when the visitor reopened the red line. It shrinks again at the next one.
    pub alarm_reopened_at: Option<usize>,
    /// The time and the number of events at which selecting a message has paused the run; `None` if it hasn't.
    pub message_selected_at: Option<(Time, u32)>,
}

impl Guide {
    /// Returns whether the visitor has done nothing to the cluster since its run was opened.
    pub fn is_untouched(&self) -> bool {
        self.tried.latest.is_none() && self.statement_event.is_none()
    }
}
