//! What must hold after every step. The first invariant, that nothing panics and all requests end, is checked in `visit`.
//!
//! A check compares the observations before and after a step. It may also try further steps in a copy of the session.

mod branches;
mod commands;
mod layers;
mod lessons;
mod places;
mod replies;
mod storing;
mod time;

use super::observation::{Observation, Place, Refuser, Run, Spot, Status};
use super::replies::Reply;
use super::session::Session;
use super::step::{Aim, Intent, Step, Verb};
use super::visit::Visit;

pub use time::check_sentences;

/// A check returns the first violation that it finds.
type Check = fn(&Change) -> Result<(), Violation>;

/// The checks, each with the number of its invariant. docs/contributing/extending.md lists the invariants.
pub const CHECKS: [(u8, Check); 27] = [
    (2, commands::check_offer),
    (3, commands::check_refusal),
    (3, lessons::check_skipped_solution),
    (3, time::check_forbidden_line),
    (4, commands::check_accepted_command),
    (4, commands::check_waiting_commands),
    (4, commands::check_later_commands),
    (5, commands::check_press_against_line),
    (5, time::check_line_against_script),
    (6, commands::check_prohibitions),
    (6, places::check_locks),
    (6, places::check_fixed_run),
    (7, time::check_replay),
    (7, time::check_way_to_event),
    (8, branches::check_fork),
    (9, branches::check_undo),
    (10, time::check_pause),
    (10, time::check_paused_frames),
    (11, replies::check_reply),
    (12, replies::check_field),
    (13, places::check_back),
    (13, places::check_reload),
    (13, places::check_own_run),
    (13, storing::check_reload),
    (13, storing::check_link),
    (14, lessons::check_review),
    (15, layers::check_back),
];

pub struct Violation {
    /// What went wrong, and on which path. It is the same for every visit with this fault, and differs for another fault.
    pub summary: String,
    /// The values of this visit.
    pub details: String,
}

/// Returns a violation unless `holds`.
fn require(
    holds: bool,
    summary: impl Into<String>,
    details: impl FnOnce() -> String,
) -> Result<(), Violation> {
    if holds { Ok(()) } else { Err(Violation { summary: summary.into(), details: details() }) }
}

/// Takes steps that few random visits would take, with all files loaded, and checks one invariant.
fn take_steps(invariant: u8, steps: &str) -> Observation {
    let mut visit = Visit::new(Some(invariant));
    for step in Step::parse_all(steps) {
        assert!(visit.take(&step).is_some(), "`{step}` isn't offered");
        visit.session.finish_loading();
        visit.take(&Step::new(Verb::Frames, "0"));
    }
    assert!(visit.faults.is_empty(), "{:#?}", visit.faults);
    visit.observation
}

/// One step, with the page before and after it.
pub struct Change<'a> {
    pub step: &'a Step,
    pub intent: &'a Intent,
    pub before: &'a Observation,
    pub after: &'a Observation,
    pub session_before: &'a Session,
    pub session_after: &'a Session,
    /// The place at which the latest search was started; `None` if none was.
    pub searched_at: Option<Place>,
}

impl Change<'_> {
    /// Returns the run before and after the step; `None` unless both are at the same place.
    fn runs(&self) -> Option<(&Run, &Run)> {
        self.before
            .run
            .as_ref()
            .zip(self.after.run.as_ref())
            .filter(|_| self.before.place == self.after.place)
    }

    /// Like [`Change::runs`], but `None` if waiting commands may have gone meanwhile. A command first finishes a jump in time.
    fn settled_runs(&self) -> Option<(&Run, &Run)> {
        let has_stayed = self.before.job.is_none() && self.before.now == self.after.now;
        self.runs().filter(|(before, _)| has_stayed || before.branch.queue.is_empty())
    }

    /// Returns what the page has said in answer to the step.
    fn new_statuses(&self) -> impl Iterator<Item = &Status> {
        // Another branch or undo step brings back the old lines of its transcript, and another place its field too.
        let swaps_branch = matches!(self.intent.action, Aim::Undo | Aim::Redo | Aim::Branch);
        let has_moved = self.before.place.id != self.after.place.id;
        self.after.statuses.iter().filter(move |status| {
            let may_be_restored = match status.spot {
                Spot::Line(_) => has_moved || swaps_branch,
                Spot::UnderField => has_moved,
                Spot::Notice => false,
            };
            let is_same = |old: &Status| old.spot == status.spot && old.text == status.text;
            !may_be_restored && !self.before.statuses.iter().any(is_same)
        })
    }

    fn find_new_refusal(&self) -> Option<(Refuser, &str)> {
        self.new_statuses().find_map(|status| Some((status.refuser?, status.text.as_str())))
    }

    /// Returns the reply that the step has delivered or failed; `None` for any other step.
    fn reply(&self) -> Option<&Reply> {
        let is_reply = matches!(self.step.verb, Verb::Deliver | Verb::Fail);
        self.session_before.pending_replies().iter().find(|reply| is_reply && reply.name() == self.step.text)
    }

    /// Names the path that the step took through the page, such as `palette (Command)`.
    fn path(&self) -> String {
        match self.reply() {
            Some(reply) => format!("{} ({})", self.step.verb.name(), reply.noun()),
            None => format!("{} ({:?})", self.step.verb.name(), self.intent.action),
        }
    }

    fn show_both(&self) -> String {
        format!("before:\n{}\nafter:\n{}", self.before, self.after)
    }
}
