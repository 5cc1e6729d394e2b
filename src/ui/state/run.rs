//! Changing and managing runs: statements, branches, saving and links.

pub(crate) mod action_list;
pub mod actions;
pub(crate) mod apply;
pub mod assignment;
pub(crate) mod autosave;
pub mod branches;
pub mod compare_runs;
pub(crate) mod demo;
pub mod embed;
pub(crate) mod loading;
pub(crate) mod notes;
pub mod plan;
pub mod presets;
pub(crate) mod rewiring;
pub mod saved_run;
pub mod set_button;
pub(crate) mod starting_logs;
pub(crate) mod storage;
pub mod zone;
