//! The state and messages of branches and undo.

use std::rc::Rc;

use crate::features::commands::console::output::Output;
use crate::features::commands::queue::state::Queue;
use crate::features::runs::state::{MAIN_BRANCH, TextHash};
use crate::raft::Time;
use crate::recording::{Moment, Origin, Recording};

/// A run's branches, with the undo and redo stacks.
#[derive(Clone, Debug, Default)]
pub struct Branches {
    /// The root comes first, and parents come before their children.
    pub all: Rc<Vec<Branch>>,
    /// Id of the open branch.
    pub open: u32,
    pub undo_stack: Vec<UndoStep>,
    pub redo_stack: Vec<UndoStep>,
    /// The comments of the saved run that this release doesn't know. They are written back unchanged.
    pub unknown_comments: String,
    /// Whether Undo has taken back the whole "what if" in a lesson's step.
    pub is_step_again: bool,
    /// Whether an action that can be undone has happened since the shell last looked.
    pub has_new_step: bool,
    /// Whether the message that is being applied has its undo step yet.
    pub(crate) step_scope: StepScope,
}

impl Branches {
    /// Returns a copy without the undo and redo stacks, which are not saved.
    pub fn without_undo(&self) -> Branches {
        Branches { all: self.all.clone(), open: self.open, ..Branches::default() }
    }
}

impl PartialEq for Branches {
    fn eq(&self, other: &Branches) -> bool {
        (self.open, self.can_undo_and_redo()) == (other.open, other.can_undo_and_redo())
            && (Rc::ptr_eq(&self.all, &other.all) || self.all == other.all)
    }
}

impl Eq for Branches {}

/// One version of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    pub id: u32,
    pub name: String,
    /// The parent's id and the time at which this branch diverged, or `None` for the root.
    pub left: Option<(u32, Time)>,
    /// The recording. For the open branch, this field and the next ones date from when it was opened.
    pub run: Rc<Recording>,
    /// The playhead.
    pub now: Moment,
    /// The latest moment reached.
    pub latest: Time,
    /// Which version made it.
    pub origin: Origin,
    /// What the console has printed in this branch.
    pub console: Rc<Output>,
    pub queue: Queue,
    /// Whether the branch began as a "what if". Until it gets a caption, its parent is what a presentation plays.
    pub is_what_if: bool,
}

/// A user action on branches or the undo stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchAction {
    Undo,
    Redo,
    /// Opens the branch with this id.
    Open(u32),
    /// Renames a branch.
    Name(u32, String),
    /// Deletes a branch but keeps its children.
    Delete(u32),
}

impl Branches {
    /// Resets everything for a new run.
    pub fn begin(&mut self) {
        self.succeed(Branches::default());
    }

    /// Goes on with other branches, in the middle of the same undo step.
    pub(crate) fn succeed(&mut self, next: Branches) {
        *self = Branches { step_scope: self.step_scope, ..next };
    }

    /// Clears the undo stack, because there is nothing to return to before the page's first run.
    pub(crate) fn clear_undo_stack(&mut self) {
        self.undo_stack.clear();
    }

    /// Renames the run in the undo and redo steps, so that undoing keeps the new name.
    pub(crate) fn renamed(&mut self, old: &str, new: &str) {
        for state in
            self.undo_stack.iter_mut().chain(&mut self.redo_stack).filter(|state| state.run_name == old)
        {
            state.run_name = new.into();
        }
    }

    /// Returns whether undo and redo are available.
    pub fn can_undo_and_redo(&self) -> (bool, bool) {
        (!self.undo_stack.is_empty(), !self.redo_stack.is_empty())
    }

    /// Returns the name of the open branch.
    pub fn name(&self) -> &str {
        self.get(self.open).map_or(MAIN_BRANCH, |branch| &branch.name)
    }

    pub fn get(&self, id: u32) -> Option<&Branch> {
        self.all.iter().find(|branch| branch.id == id)
    }

    pub fn get_mut(&mut self, id: u32) -> Option<&mut Branch> {
        Rc::make_mut(&mut self.all).iter_mut().find(|branch| branch.id == id)
    }
}

/// Returns `wanted`, with a number appended if a branch already has that name.
pub(crate) fn unique_name<'a>(all: impl Iterator<Item = &'a Branch> + Clone, wanted: &str) -> String {
    crate::features::runs::state::free_name(wanted, wanted, |name| {
        all.clone().any(|branch| branch.name == name)
    })
}

pub fn branch(state: &UndoStep, id: u32, name: String, left: Option<(u32, Time)>) -> Branch {
    let UndoStep { run, now, latest, origin, console, queue, .. } = state.clone();
    Branch { id, name, left, run, now, latest, origin, console, queue, is_what_if: false }
}

/// Maximum number of undo steps.
pub(crate) const MAX_UNDO_STEPS: usize = 100;

/// Makes one line, paste or press one undo step, however many statements it leads to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StepScope {
    /// Each action is a step of its own.
    #[default]
    Off,
    /// The next action begins the step.
    Empty,
    /// The step has only the latest action, and goes if that is refused.
    Begun,
    /// Further actions join the step.
    Filled,
    /// The page runs what an earlier step has left in the queue. That begins neither a step nor a branch.
    Releasing,
}

/// An undo step: a snapshot of the run.
#[derive(Clone, Debug)]
pub struct UndoStep {
    pub branches: Rc<Vec<Branch>>,
    pub open: u32,
    pub run: Rc<Recording>,
    pub now: Moment,
    pub latest: Time,
    /// Which version made the run.
    pub origin: Origin,
    /// The playhead after the action, where the opposite step (redo or undo) returns to.
    pub playhead_after: Option<Moment>,
    pub console: Rc<Output>,
    pub queue: Queue,
    pub run_name: String,
    pub text_hash: Option<TextHash>,
    pub no_ending_after: Option<TextHash>,
    /// Whether the run was a lesson's, without a "what if".
    pub is_step: bool,
}
