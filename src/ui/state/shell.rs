//! What concerns every feature: routing messages, changing the activity, and starting the page.

pub(crate) mod article;
pub(crate) mod film;
pub(crate) mod next;
pub(crate) mod pace;
pub(crate) mod startup;
pub(crate) mod typing;
pub mod update;
pub(crate) mod visit;
