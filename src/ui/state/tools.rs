//! The tools and dialogs beside the picture: the console, finding, pictures, the History, saved runs and sharing.

pub mod console;
pub mod find;
pub(crate) mod history;
pub(crate) mod lecture;
pub(crate) mod missing_rule;
pub mod picture;
pub(crate) mod route;
pub mod runs;
pub(crate) mod scenario;
pub mod screen;
pub(crate) mod script_link;
pub mod sharing;
