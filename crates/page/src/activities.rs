//! What a visitor can do instead of free play: lessons, stories, log puzzles, *Be a server* and watching real servers.

pub mod lesson;
pub mod live;
pub mod practice;
pub mod puzzles;
pub mod story;
