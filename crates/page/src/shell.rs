//! What concerns every feature: routing messages, changing the activity, and starting the page.

mod actions;
pub mod article;
mod dispatch;
pub mod film;
mod inputs;
pub mod next;
pub mod pace;
mod replies;
pub mod startup;
pub mod typing;
pub mod update;
pub mod visit;
