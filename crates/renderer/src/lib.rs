//! Renders lessons and the manual as the files of a static site: data for the page, and plain pages.
//!
//! Start at `render.rs`. The command line uses this crate for `raftarium lesson`. `main.rs` is a smaller program for
//! building the page, which then needn't compile the command line. `docs/lessons.md` describes the lessons' format.

#![forbid(unsafe_code)]

use raftarium_course::lesson;
use raftarium_narration::diagram;
use raftarium_sim::{recording, script, sim, words};

pub mod disk;
pub mod fallback;
pub mod folder;
pub mod hosting;
pub mod render;
pub mod text_file;

mod diagrams;
mod manual;
mod notes;
mod page;
mod sheets;
