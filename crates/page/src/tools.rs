//! The tools and dialogs beside the picture: the console, finding, pictures and the History.

pub mod chart;
pub mod console;
pub mod find;
pub mod history;
pub mod lecture;
pub mod picture;
pub mod route;
pub mod runs;
pub mod scenario;
pub mod screen;
pub mod script_link;
