//! Where one stands in a lesson or challenge, and what one has done there.

use std::collections::BTreeSet;

use crate::lesson::Grade;
use crate::raft::ServerId;

/// Where one stands in a lesson or challenge.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Place {
    /// The step, from 0.
    pub step: usize,
    /// Whether the stretch of the run that belongs to it was seen to its end.
    pub shown: bool,
    /// What stands at the latest cue.
    pub remark: Option<String>,
    /// What was predicted, and what came of it.
    pub answer: Answer,
    /// What was typed as the answer, if it is a number that is asked for.
    pub typed: Option<String>,
    /// The server that was pressed as the answer.
    pub(crate) pressed: Option<ServerId>,
    /// The servers that can be picked.
    pub(crate) servers: Vec<ServerId>,
    /// The servers picked as the answer, or `None` if the learner hasn't begun to pick.
    pub(crate) picked: Option<BTreeSet<ServerId>>,
    /// The indexes of the goals that didn't hold when time last stopped after an action.
    pub(crate) unmet_goals: Vec<usize>,
    /// How many hints are shown.
    pub hints: usize,
    /// Whether the solution is shown.
    pub solution: Solution,
    /// How many actions were taken.
    pub actions: usize,
    /// What came of reaching the goal: why it does not count, or how well it was done, with a challenge's code.
    pub reached: Option<Result<(Grade, Option<String>), String>>,
    /// Whether the run is the reader's own now.
    pub away: bool,
    /// How many statements its run was recorded with.
    pub(crate) first: usize,
    /// In which edition of the run the goal was reached in a way that does not count.
    pub(crate) vain: u32,
}

impl Place {
    /// Returns whether a server or a number was given as the answer. If no choice was chosen, it is none of them.
    pub fn is_answered_freely(&self) -> bool {
        self.typed.is_some() || self.pressed.is_some() || self.picked.is_some()
    }
}

/// What was predicted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Answer {
    /// Nothing yet.
    #[default]
    Open,
    /// This; or nothing, but the answer is wanted. The run is under way.
    Given(Option<usize>),
    /// This; and which of the choices it came to.
    Told(Option<usize>, Vec<bool>),
}

/// How much of a solution is seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Solution {
    /// Nothing.
    #[default]
    Closed,
    /// Its script.
    Open,
    /// The run has played it.
    Played,
}
