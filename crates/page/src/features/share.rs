//! *Share*: links, embeds, assignments, and what the one file holds.

pub mod assignment;
pub mod dialog;
pub mod embed;
pub mod handout;
pub mod state;
