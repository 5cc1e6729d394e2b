//! The items of a lecture, its links, and the speaker's notes.

pub mod item;
pub mod items;
pub mod link;
pub mod notes_window;
pub mod plan;
mod speaker_notes;
pub mod state;
