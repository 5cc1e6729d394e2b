//! The data of playing and seeking.

pub mod lost;
pub mod playback;
pub(crate) mod room;
pub(crate) mod stop_search;
pub mod throttled_frame;
pub(crate) mod viewport;
