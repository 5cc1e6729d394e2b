//! The tools and dialogs beside the picture: the console, finding, pictures, the History, saved runs and sharing.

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
