//! One component for each region of the screen.
//!
//! The run has two views, of which one is shown at a time. `ring` draws the cluster at one moment. `diagram` draws the
//! History, a space-time diagram that `crate::diagram` lays out.

pub(crate) mod about;
pub(crate) mod action_button;
pub(crate) mod action_buttons;
pub(crate) mod aligned_logs;
pub(crate) mod backup;
pub mod branches;
pub(crate) mod button;
pub mod caption;
pub mod chart;
pub mod clients;
pub mod compare_runs;
pub mod console;
pub(crate) mod demo;
pub(crate) mod diagram;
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
pub(crate) mod harm;
pub mod header;
pub(crate) mod health;
pub mod inspector;
pub mod legend;
pub mod lesson;
mod library;
pub(crate) mod live;
pub mod logs;
pub(crate) mod main_menu;
pub mod marks;
#[doc(hidden)]
pub mod message_log;
pub mod new_run;
pub mod notes;
pub mod notice;
pub mod overview;
pub mod palette;
mod placed;
pub(crate) mod pointed;
pub(crate) mod practice;
pub mod preferences;
pub(crate) mod puzzles;
pub mod reads;
pub mod ring;
pub mod rules;
pub mod runs;
pub mod save_picture;
pub(crate) mod scenarios;
pub mod script_runner;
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
