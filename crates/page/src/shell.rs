//! What concerns every feature: routing messages, changing the activity, and starting the page.

pub mod article;
pub mod film;
pub mod next;
pub mod pace;
pub mod startup;
pub mod typing;
pub mod update;
pub mod visit;
