//! The console: editing, completing and running commands, and their transcript.

pub mod command;
pub mod editing;
pub mod mistakes;
pub mod pasting;
pub mod script_runner;
