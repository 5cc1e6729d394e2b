//! The console: editing, completing and running commands, and their transcript.

pub mod command;
pub mod editing;
pub(crate) mod mistakes;
pub(crate) mod pasting;
pub mod script_runner;
