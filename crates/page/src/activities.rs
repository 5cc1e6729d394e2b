//! What a visitor can do instead of free play: lessons, stories, log puzzles, *Be a server* and watching real servers.

pub mod emphasis;
pub mod lesson;
pub mod live;
pub mod log_notes;
pub mod pointing;
pub mod practice;
pub mod puzzles;
pub mod slide;
pub mod story;
