//! The data of playing and seeking.

pub mod lost;
pub mod playback;
pub mod room;
pub mod stop_search;
pub mod throttled_frame;
pub mod viewport;
