//! The state of lessons and challenges in the page.
//!
//! Lessons are rendered at build time and loaded on demand ([`data`]). Opening a step [stages](stage) it: its run
//! becomes an ordinary recording, of which one stretch is [shown](show). After every message, [`sync`] checks whether
//! the stretch has ended, which answer came true and whether the goal is reached. After each of the learner's actions,
//! time runs until its effect is visible (`consequence`). Acting in a step without a task makes the run the learner's
//! own; the step waits for their return.

pub(crate) mod answers;
pub(crate) mod bookmark;
pub(crate) mod consequence;
pub(crate) mod controls;
mod evidence;
pub(crate) mod homework;
pub(crate) mod loading;
pub(crate) mod notes_keys;
pub(crate) mod opening;
pub(crate) mod options;
mod outlook;
pub mod presenter;
pub mod preview;
pub(crate) mod progress_file;
pub(crate) mod renaming;
pub(crate) mod results;
pub(crate) mod review;
pub mod show;
pub(crate) mod slide;
pub mod steps;
mod student_solution;
pub(crate) mod subject;
pub mod sync;
pub(crate) mod update;

// The paths of earlier releases.
#[doc(hidden)]
pub use crate::ui::state::model::lesson::{data, link, place, progress, requests, stage};

use std::rc::Rc;

pub use crate::ui::state::activities::lesson::loading::LoadState;
pub(crate) use crate::ui::state::activities::lesson::loading::reload;
pub(crate) use crate::ui::state::activities::lesson::opening::request_index;
pub use crate::ui::state::activities::lesson::opening::{on_run_replaced, open};
pub use crate::ui::state::activities::lesson::update::{LessonMsg, update};
pub use crate::ui::state::model::lesson::place::{AnswerState, SolutionState, StepState};

use crate::ui::state::model::Model;

pub use crate::ui::state::model::lesson::LessonState;

/// Returns the lessons' state for modification.
fn state_mut(model: &mut Model) -> &mut LessonState {
    Rc::make_mut(&mut model.learning)
}
