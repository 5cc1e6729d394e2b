//! Lessons and challenges in the page: what is open, where one stands in it, and what the run has to say to that.
//!
//! The texts were rendered when the page was built, and are loaded when they are opened ([`data`]). A step is [staged](stage):
//! its run is a recording as any other, with a stretch that is [shown](show). From then on it is looked at after
//! every message ([`follow`]): has the stretch come to its end, what did the question come to, is the goal reached? Who
//! does something that no step asked for has taken over: that run is kept as one of their own, and they can come back.
//! Whatever they do, time runs until its answer is there (`consequence`).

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

/// All of it, to be changed.
fn edit(model: &mut Model) -> &mut Learning {
    Rc::make_mut(&mut model.learning)
}
