//! The data types of the model and its messages. No function here takes a model.

pub(crate) mod article;
pub mod branches;
pub mod compare_runs;
pub mod editing;
pub mod event_list;
pub mod explain;
pub mod guide;
pub mod last_statement;
pub mod lesson;
pub mod lesson_preview;
pub mod live;
pub mod palette;
pub mod panes;
pub mod picture;
pub mod place;
pub(crate) mod plan;
pub mod presenter;
pub mod press;
pub(crate) mod puzzles;
pub mod runs;
pub mod screen;
pub mod script_runner;
pub mod search;
pub mod sharing;
pub mod stage;
pub mod stretch;
