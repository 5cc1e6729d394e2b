//! Playback, seeking, and the part of the run that the History shows.

pub(crate) mod inside;
pub(crate) mod notes;
pub mod origins;
pub mod overview;
pub mod places;
pub(crate) mod playhead;
pub(crate) mod ring_frame;
pub(crate) mod scrubbing;
pub(crate) mod seek;
