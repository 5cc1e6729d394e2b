//! What exists only for programs that were written against earlier releases.
//!
//! The page uses none of it. An item that has moved here is re-exported at its earlier path.

pub(crate) mod adapter;
pub(crate) mod context_menu;
pub mod history;
pub(crate) mod labelled_server;
pub(super) mod old_paths;
pub(crate) mod pips;
pub mod rail;
pub(crate) mod run_paths;
pub(crate) mod scene_buttons;
pub(crate) mod single_statement;
pub(crate) mod wrappers;
