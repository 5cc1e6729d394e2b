//! Changing and managing runs: statements, branches, saving and links.

pub(crate) mod action_list;
pub mod actions;
pub(crate) mod apply;
pub mod assignment;
pub mod branches;
pub mod compare_runs;
pub mod embed;
pub(crate) mod loading;
pub(crate) mod notes;
pub mod plan;
pub mod presets;
pub mod runs;
pub mod saved_run;
pub(crate) mod scenario;
mod script_link;
pub mod set_button;
pub mod sharing;
pub(crate) mod starting_logs;
pub mod zone;

pub use crate::ui::state::time::origins;
