//! All that needs the whole model: routing messages, changing the place, loading, saving and sharing.
//!
//! Start with [`model`] and [`update`].

mod actions;
pub mod article;
mod dispatch;
pub mod drafts;
pub mod exercises;
pub mod film;
mod inputs;
pub mod lecture;
pub mod lessons;
pub mod live;
pub mod log_editor;
pub mod model;
pub mod next;
pub mod outgoing;
pub mod pace;
pub mod palette;
mod replies;
mod requests;
pub mod runs;
pub mod saving;
pub mod scenarios;
pub mod search;
pub mod settings;
pub mod sharing;
pub mod startup;
pub mod storage;
#[cfg(test)]
pub(crate) mod tests;
pub mod typing;
pub mod update;
pub mod visit;
