//! *Share*: links, embeds and assignments.

pub mod assignment;
pub mod dialog;
pub mod embed;
pub mod state;
