//! Changing and managing runs: statements, branches, saving and links.

pub mod action_list;
pub mod actions;
pub mod apply;
pub mod assignment;
pub mod autosave;
pub mod branches;
pub mod compare_runs;
pub mod demo;
pub mod embed;
pub mod loading;
pub mod notes;
pub mod plan;
pub mod rewiring;
pub mod saved_run;
pub mod schedule;
pub mod set_button;
pub mod starting_logs;
pub mod storage;
pub mod zone;
