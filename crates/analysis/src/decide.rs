//! The cases of *Be a server*: the learner is S2, a message from S1 arrives, and the learner answers yes or no.
//!
//! A case is a correct run from an empty cluster up to that arrival. No answer is stored: the run is replayed, and the
//! real server decides. `xtask/miner` finds the cases, and writes them to `public/cases.txt`.
//!
//! In reading order: `topic` (what is asked), `run` (the compact steps, and how they play), `decision` (what the server
//! knows and does), `bank` (the file), `value` (the second question), `counterexample` (where a mistake does harm),
//! `mastery` (what a learner has shown), and `round` (which cases come next).

mod bank;
mod counterexample;
mod decision;
mod dice;
mod mastery;
mod round;
mod run;
#[cfg(test)]
mod tests;
mod topic;
mod value;

pub use bank::{BadLine, Bank, Case};
pub use decision::{Decision, Knowledge, Standing};
pub use dice::Dice;
pub use mastery::{Mastery, MixUp, Record};
pub use run::{HARMS, Label, Run, Step};
pub use topic::{Skill, Topic};
pub use value::{ValueQuestion, Variable};

use crate::raft::ServerId;

/// The server that sends a case's message.
pub const SENDER: ServerId = ServerId(1);
/// The server for which the learner decides.
pub const LEARNER: ServerId = ServerId(2);
