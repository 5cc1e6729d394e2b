//! All logic of the user interface: a message and a model give the next model. No Yew and no browser, so it is tested natively.
//!
//! `ARCHITECTURE.md` has a picture of the folders. `tests/it/layering.rs` enforces it, and refuses an import cycle of more than 20 files.
//!
//! | a function that takes | may |
//! |---|---|
//! | [`Page`](model::page::Page) | read everything |
//! | [`RunPage`](model::page::RunPage) | do the same, and count on a run |
//! | `&mut Run` and a [`Context`](model::context::Context) | change the run and the screen, and request the rest of the shell |
//! | `&mut Model` | change everything. Its fields are private to `shell` |

#![forbid(unsafe_code)]

use raftarium_analysis::{compare, decide, export, puzzle, search, written_rule};
use raftarium_course::lesson;
use raftarium_narration::{chart, diagram, story, why};
use raftarium_node::live;
use raftarium_raft::raft;
use raftarium_sim::{check, examples, facts, figures, recording, script, sim, slices, store, words};

pub mod base;
pub mod features;
pub mod model;
pub mod shell;
pub mod stored;
pub mod timeline;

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
