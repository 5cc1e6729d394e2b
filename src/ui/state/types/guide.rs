//! The state of the guide for new visitors.

use crate::examples::Example;
use crate::examples::scenarios::Scenario;
use crate::raft::Time;
use crate::sim::event::EventId;
use crate::story::TriedActions;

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
    /// Whether the notes of a run from a link are under the ring. They go when the user acts.
    pub shows_notes: bool,
    /// The event of the latest statement, which the caption confirms. `None` after the Write, Crash and Split buttons.
    pub statement_event: Option<EventId>,
    /// The scenario that the address names.
    pub scenario: Option<OpenScenario>,
    /// The prepared situation whose text is shown under the ring instead of notes. It is cleared when the user acts.
    pub situation: Option<OpenSituation>,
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

/// A prepared situation that is open. `end` is the time at which its script has finished setting the situation up.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OpenSituation {
    pub example: &'static Example,
    pub end: Time,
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
