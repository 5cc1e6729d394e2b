//! The state of lessons and challenges in the page.
//!
//! Lessons are rendered at build time and loaded on demand (`data.rs`). Opening a step stages it: its run
//! becomes an ordinary recording, of which one segment is [shown](show). After every message, [`sync`] checks whether
//! the segment has ended, which answer came true and whether the goal is reached. After each of the learner's actions,
//! time runs until its effect is visible (`consequence`). Acting in a step without a task makes the run the learner's
//! own; the step waits for their return.

pub mod answers;
pub mod attempt;
pub mod bookmark;
pub mod consequence;
pub mod controls;
pub mod course;
pub mod data;
pub mod drafts;
pub mod effects;
pub mod evidence;
pub mod homework;
pub mod link;
pub mod notes_keys;
pub mod options;
pub mod outlook;
pub mod own_run;
pub mod place;
pub mod presenter;
pub mod progress;
pub mod remaining;
pub mod renaming;
pub mod requests;
pub mod show;
pub mod slide;
pub mod stage;
pub mod state;
pub mod steps;
pub mod student;
pub mod subject;
pub mod sync;

pub use crate::features::lessons::state::LessonAction;
pub use crate::features::lessons::state::LoadState;
