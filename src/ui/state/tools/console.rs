//! The console: editing, completing and running commands, and their transcript.

pub mod command;
pub mod editing;
pub(crate) mod mistakes;
pub(crate) mod pasting;
pub mod script_runner;

// The paths of earlier releases.
#[doc(hidden)]
pub use crate::ui::state::model::console as state;
#[doc(hidden)]
pub use crate::ui::state::model::console::{answer, suggestions};
