//! What a visitor can do instead of free play: lessons, stories, log puzzles, *Be a server* and watching real servers.

pub(crate) mod decide;
pub mod lesson;
pub(crate) mod live;
pub(crate) mod puzzles;
pub(crate) mod story;
