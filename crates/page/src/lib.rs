//! All logic of the user interface: a message and a model give the next model. No Yew and no browser, so it is tested natively.
//!
//! | folder | what it holds |
//! |---|---|
//! | `stored` | The forms in which things are stored, whose names never change |
//! | `model` | The data and the messages |
//! | `time` | Playing, seeking and stepping |
//! | `run` | Changing a run: statements, branches, undo and saving |
//! | `activities` | Lessons, stories, puzzles, *Be a server* and real servers |
//! | `commands` | The one path that every command takes |
//! | `tools` | The console, finding, pictures, the History, saved runs and sharing |
//! | `first_screen` | The stage, the guide and its stops |
//! | `shell` | Routing messages, changing the activity, and starting |
//!
//! No folder imports a later one. If a function has work for a later folder, it returns that work to its caller, as
//! `run::apply::simulate` does.
//!
//! `tests/it/layering.rs` enforces this order, and refuses an import cycle of more than 20 files. The test sees only
//! imports, so it misses calls of `Model`'s methods. Two such methods concern every feature, and earlier folders
//! call them: `Model::go` changes the activity, and `Model::load_run` replaces the run within an activity.

#![forbid(unsafe_code)]

use raftarium_analysis::{compare, decide, export, puzzle, search};
use raftarium_course::lesson;
use raftarium_narration::{diagram, story, why};
use raftarium_node::live;
use raftarium_raft::raft;
use raftarium_sim::{check, examples, facts, figures, recording, script, sim, store, words};

pub mod activities;
pub mod base;
pub mod commands;
pub mod first_screen;
pub mod model;
pub mod run;
pub mod shell;
pub mod stored;
pub mod time;
pub mod tools;

#[path = "../../../tests/common/fixture.rs"]
#[cfg(test)]
mod fixture;

#[path = "../../../tests/common/listing.rs"]
#[cfg(test)]
mod listing;

#[path = "../../../tests/common/long_runs.rs"]
#[cfg(test)]
mod long_runs;

#[path = "../../../tests/common/page.rs"]
#[cfg(test)]
mod page_fixture;

// The views' tests use that fixture too, so it names this crate as they do.
#[cfg(test)]
extern crate self as raftarium_page;
