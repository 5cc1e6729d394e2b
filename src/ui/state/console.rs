//! The console: editing, completing and running commands, and their transcript.

pub mod answer;
pub mod editing;
pub mod hearing;
pub mod offers;
pub mod stepping;
pub mod talk;
