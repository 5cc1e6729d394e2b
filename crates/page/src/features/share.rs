//! *Share*: links, embeds and assignments.

pub mod assignment;
pub mod embed;
pub mod state;
