//! One component for each region of the screen.
//!
//! The run has two views, of which one is shown at a time. `ring` draws the cluster at one moment. `history` draws the
//! History, a space-time diagram that `crate::diagram` lays out.

pub(crate) mod about;
pub(crate) mod action_button;
pub(crate) mod action_buttons;
pub(crate) mod aligned_logs;
pub(crate) mod backup;
pub(crate) mod be_a_server;
pub mod branches;
pub(crate) mod button;
pub mod caption;
pub mod chart;
pub mod clients;
pub mod commands;
pub mod compare;
pub(crate) mod demo;
mod dialog_content;
pub mod dialogs;
pub mod dials;
mod drop_down;
pub mod embed;
pub mod events;
pub mod faults;
pub(crate) mod figure_2;
pub mod figures;
pub(crate) mod guide;
mod handout;
pub(crate) mod harm;
pub mod header;
pub(crate) mod health;
pub(crate) mod history;
pub(crate) mod inside;
pub mod inspector;
pub mod legend;
pub mod lessons;
mod library;
pub(crate) mod log_editor;
pub mod logs;
pub(crate) mod main_menu;
pub mod marks;
#[doc(hidden)]
pub mod new_run;
pub mod notes;
pub mod notice;
pub mod overview;
pub mod pictures;
mod placed;
mod platform;
pub(crate) mod pointed;
mod practice_styles;
pub mod preferences;
pub(crate) mod puzzles;
pub mod reads;
pub(crate) mod real_servers;
pub mod result_codes;
pub mod ring;
pub mod rules;
pub mod runs;
pub(crate) mod scenarios;
pub mod script;
pub mod search;
pub(crate) mod second_line;
pub mod share;
pub(crate) mod slide;
pub(crate) mod stage;
pub(crate) mod time_bar;
pub(crate) mod tool;
#[cfg(test)]
mod transcript_tests;
pub mod transport;
pub(crate) mod typed_text;
mod value_field;
pub mod why;
pub(crate) mod write_the_rule;
