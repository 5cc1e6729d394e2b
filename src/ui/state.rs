//! All logic of the user interface: a message and a model give the next model. No Yew and no browser, so it is tested natively.
//!
//! | folder | what it holds |
//! |---|---|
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

pub(crate) mod activities;
pub(crate) mod commands;
pub(crate) mod first_screen;
pub mod model;
pub mod run;
pub(crate) mod shell;
#[cfg(test)]
pub(crate) mod tests;
pub mod time;
pub(crate) mod tools;
