//! Opens and loads lessons, and keeps what the visitor has achieved in them.

pub mod hand_in;
pub mod loading;
pub mod opening;
pub mod preview;
pub mod progress_file;
pub mod results;
pub mod review;
pub mod student_solution;
pub mod update;
