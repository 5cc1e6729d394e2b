//! The names that methods had in release 0.1.0, for programs written against it. Each calls the method that new code
//! uses. Old names of types and functions are aliases in their modules.

use crate::lesson;
use crate::lesson::Goal;
use crate::lesson::challenge::Challenge;
use crate::lesson::stage::Stage;
use crate::raft::Time;
use crate::recording::Timed;
use crate::sim::statement::Statement;

#[doc(hidden)]
impl Challenge {
    pub fn count(&self, acts: &[Timed]) -> Result<usize, String> {
        self.count_actions(acts)
    }

    pub fn allows(&self, statement: &Statement) -> Result<(), String> {
        self.check_allowed(statement)
    }

    pub fn reached(&self, stage: &mut Stage) -> Result<(), String> {
        self.check_goals(stage)
    }
}

#[doc(hidden)]
impl Stage {
    pub fn reach(&mut self, at: Time, nth: u32) -> Result<(), String> {
        self.advance_to(at, nth)
    }

    pub fn let_break(&mut self) {
        self.allow_violations()
    }

    pub fn knows(&self, goal: &Goal) -> Result<(), lesson::Fault> {
        self.check_names(goal)
    }
}
