//! Playback, seeking, and the layout of the history.

pub mod lost;
pub(crate) mod notes;
pub mod overview;
pub(crate) mod passing;
pub mod picture;
pub mod playback;
pub mod reading;
pub(crate) mod scrubbing;
pub(crate) mod travel;
pub mod upright;
pub mod window;
