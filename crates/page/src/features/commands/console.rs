//! The console: editing, completing and running commands, and their transcript.

pub mod answer;
pub mod command;
pub mod edit;
pub mod editing;
pub mod issued;
pub mod line;
pub mod mistakes;
pub mod output;
pub mod pasting;
pub mod spelling;
pub mod state;
pub mod suggestions;
