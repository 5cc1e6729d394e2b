//! A lecture: its items, how they are edited and presented, its links, and the speaker's notes.

pub mod editing;
pub mod item;
pub mod items;
pub mod link;
pub mod notes_window;
pub mod plan;
pub mod playing;
mod speaker_notes;
pub mod state;
