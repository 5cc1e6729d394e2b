//! Playback, seeking, and the part of the run that the History shows.

pub mod lost;
pub(crate) mod notes;
pub mod origins;
pub mod overview;
pub mod playback;
pub(crate) mod playhead;
pub(crate) mod ring_frame;
pub(crate) mod room;
pub(crate) mod scrubbing;
pub(crate) mod seek;
pub(crate) mod stop_search;
pub mod throttled_frame;
pub(crate) mod viewport;

#[doc(hidden)]
pub use crate::ui::legacy::history::{picture, vertical, window};
