//! Playback, seeking, and the layout of the history.

pub mod lost;
pub(crate) mod notes;
pub mod origins;
pub mod overview;
pub mod picture;
pub mod playback;
pub(crate) mod ring_frame;
pub(crate) mod scrubbing;
pub(crate) mod seek;
pub mod throttled_frame;
pub mod vertical;
pub mod window;
