//! The recording, the playhead, the branches and the job.

pub mod caption;
pub mod job;
pub mod last_statement;
pub mod lost;
pub mod operation_log;
pub mod overview;
pub mod places;
pub mod playback;
pub mod ring_frame;
pub mod seek;
pub mod segment;
pub mod stop_search;
pub mod target;
pub mod throttled_frame;
