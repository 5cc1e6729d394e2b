//! The items of a lecture, its links, and the speaker's notes.

pub mod items;
pub mod link;
mod speaker_notes;
