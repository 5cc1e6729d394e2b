//! Edits the visitor's lecture, and keeps one that has arrived.

pub mod items;
pub mod link;
mod speaker_notes;
