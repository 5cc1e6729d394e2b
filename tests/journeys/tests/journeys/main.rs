//! The journeys, a file for each part of the page.

mod axe;
mod classroom;
mod cluster;
mod console;
mod earlier_release;
mod embed;
mod files;
mod first_visit;
mod free_play;
mod gestures;
mod hostile;
mod installed;
mod keyboard;
mod lecturer;
mod lessons;
mod live;
mod marks;
mod message_log;
mod notes;
mod opening;
mod panic_recovery;
mod release_build;
mod screen_reader;
mod screens;
mod stage;
mod touch;
