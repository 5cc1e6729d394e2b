//! Playback, seeking, and the part of the run that the History shows.

pub mod inside;
pub mod notes;
pub mod origins;
pub mod overview;
pub mod places;
pub mod ring_frame;
pub mod scrubbing;
pub mod seek;
