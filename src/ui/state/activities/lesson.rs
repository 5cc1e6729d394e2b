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

use std::rc::Rc;

pub(crate) use crate::ui::state::activities::lesson::loading::reload;
pub use crate::ui::state::activities::lesson::opening::on_run_replaced;
pub(crate) use crate::ui::state::activities::lesson::opening::request_index;
pub use crate::ui::state::activities::lesson::update::update;
pub use crate::ui::state::model::lesson::LessonMsg;
pub use crate::ui::state::model::lesson::LoadState;

use crate::ui::state::model::Model;

use crate::ui::state::model::lesson::LessonState;

/// Returns the lessons' state for modification.
fn state_mut(model: &mut Model) -> &mut LessonState {
    Rc::make_mut(&mut model.learning)
}
