//! What concerns every feature: routing messages, changing the activity, and starting the page.

mod actions;
pub mod article;
mod dispatch;
pub mod exercises;
pub mod film;
mod inputs;
pub mod model;
pub mod next;
pub mod outgoing;
pub mod pace;
mod replies;
mod requests;
pub mod startup;
pub mod typing;
pub mod update;
pub mod visit;
