//! The state of lessons and challenges in the page.
//!
//! Lessons are rendered at build time and loaded on demand ([`data`]). Opening a step [stages](stage) it: its run
//! becomes an ordinary recording, of which one stretch is [shown](show). After every message, [`follow`] checks whether
//! the stretch has ended, which answer came true and whether the goal is reached. After each of the learner's actions,
//! time runs until its effect is visible (`consequence`). Acting in a step without a task makes the run the learner's
//! own; the step waits for their return.

pub(crate) mod answering;
pub(crate) mod chore;
pub(crate) mod comeback;
pub(crate) mod consequence;
pub mod data;
pub mod drafting;
pub mod follow;
pub(crate) mod keeping;
pub(crate) mod learn;
pub mod link;
pub(crate) mod loading;
pub(crate) mod opening;
pub mod place;
pub mod presenting;
pub mod progress;
pub(crate) mod renaming;
pub(crate) mod results;
pub mod show;
pub mod stage;
pub mod steps;

use std::rc::Rc;

pub(crate) use crate::ui::state::learning::keeping::take_up;
pub use crate::ui::state::learning::learn::{Learn, learn};
pub use crate::ui::state::learning::loading::Load;
pub(crate) use crate::ui::state::learning::loading::anew;
pub(crate) use crate::ui::state::learning::opening::{ask_for_list, forget};
pub use crate::ui::state::learning::opening::{left, open};
pub use crate::ui::state::learning::place::{Answer, Place, Solution};

use crate::ui::state::model::Model;

pub use crate::ui::state::types::learning::Learning;

/// Returns the lessons' state for modification.
fn edit(model: &mut Model) -> &mut Learning {
    Rc::make_mut(&mut model.learning)
}
