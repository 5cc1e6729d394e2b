//! All logic of the user interface: a message and a model give the next model. No Yew and no browser, so it is tested natively.

pub(crate) mod announcements;
mod article;
pub mod caption;
pub mod console;
pub mod find;
pub(crate) mod guide;
pub(crate) mod history;
pub(crate) mod items;
pub mod keys;
pub mod lesson;
pub(crate) mod live;
pub mod model;
pub mod msg;
pub mod notice;
mod pace;
pub mod picture;
pub(crate) mod puzzles;
pub mod run;
pub mod screen;
pub(crate) mod stage;
pub(crate) mod startup;
pub(crate) mod statements;
#[cfg(test)]
mod tests;
pub mod time;
pub mod types;
pub(crate) mod typing;
pub mod update;
