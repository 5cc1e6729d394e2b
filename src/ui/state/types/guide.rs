//! The state of the guide for new visitors.

use crate::examples::Example;
use crate::examples::scenarios::Scenario;
use crate::sim::event::EventId;
use crate::story::TriedActions;
use crate::story::turning::stops::Position;
use crate::ui::state::time::stop_search::WaitingPress;

/// The state behind the three buttons, the scenarios and the suggestions.
#[derive(Clone, Debug, Default)]
pub(crate) struct Guide {
    pub tried: TriedActions,
    /// How long a fresh run has played without a user action, in microseconds; `None` after one, and in other runs.
    pub idle_time: Option<f64>,
    /// Whether the run's only statement is a write that the page made by itself. That alone isn't worth saving.
    pub has_only_auto_write: bool,
    /// Whether to fast-forward long waits, which is done after the Write, Crash and Split buttons.
    pub shortens_waits: bool,
    /// Whether the visitor steps through time, so that the sentence on top describes single events.
    pub shows_events: bool,
    /// Whether the run's captions are under the ring. They go when the user acts.
    pub shows_notes: bool,
    /// Whether the user has changed a story while it was told. Its captions no longer hold, so *Next* uses automatic stops.
    pub has_left_script: bool,
    /// The last stop of a run that goes on after its last caption, as it was found for `ending_edition` of the run.
    pub ending: Option<Position>,
    pub ending_edition: Option<u32>,
    /// The sentence of the automatic stop to which *Next* is playing; `None` for other stops.
    pub upcoming_sentence: Option<String>,
    /// The press whose automatic stop is still being searched for, if any.
    pub waiting_press: Option<WaitingPress>,
    /// The event of the latest statement, which the caption confirms. `None` after the Write, Crash and Split buttons.
    pub statement_event: Option<EventId>,
    /// The scenario that the address names.
    pub scenario: Option<OpenScenario>,
    /// The open situation. It is cleared when the user acts.
    pub situation: Option<&'static Example>,
    /// Whether *Share* has paused a simulation, which goes on when that dialog closes.
    pub resumes_after_sharing: bool,
}

/// An open scenario, with the run and speed to restore when it closes.
#[derive(Clone, Debug)]
pub(crate) struct OpenScenario {
    pub scenario: &'static Scenario,
    /// The number of the scenario's statements that had run when the visitor interfered; `None` if the visitor
    /// hasn't interfered. The scenario's texts hold only until then.
    pub changed_after: Option<usize>,
    /// Name and text of the run before; `None` if nothing was done in it.
    pub run_before: Option<(String, String)>,
    pub speed_before: usize,
}

impl Guide {
    /// Returns whether the run is a scenario or a prepared situation that the user hasn't changed.
    pub fn is_prepared(&self) -> bool {
        self.unmodified_scenario().is_some() || self.situation.is_some()
    }

    /// Returns whether the visitor has done nothing to the cluster since its run was opened.
    pub fn is_untouched(&self) -> bool {
        self.tried.latest.is_none() && self.statement_event.is_none()
    }

    /// Returns the open scenario, unless the user has changed its run.
    pub fn unmodified_scenario(&self) -> Option<&'static Scenario> {
        self.scenario.as_ref().filter(|open| open.changed_after.is_none()).map(|open| open.scenario)
    }
}
