//! Raft, after Figure 2 of *In Search of an Understandable Consensus Algorithm (Extended Version)* and Ongaro's
//! dissertation *Consensus: Bridging Theory and Practice*.
//!
//! # Raft in a page
//!
//! Servers that apply the same commands in the same order hold the same data. So each server keeps a *log* of commands,
//! and Raft makes the logs agree, although servers crash and messages get lost. It keeps working while a majority of
//! the servers can reach each other. Its safety rests on one fact: any two majorities have a server in common.
//!
//! **Electing a leader.** One server, the *leader*, decides the order, and the others are its *followers*. A follower
//! that hears nothing from a leader for a random time becomes a *candidate*: it begins a new *term*, with the next
//! number, and asks for votes. With a majority of the votes, it leads that term. A server votes only once in a term,
//! so no term has two leaders. Messages carry their sender's term. A server refuses requests from an earlier term, and
//! becomes a follower when it sees a later one. That is how a leader learns that it was replaced.
//!
//! **Copying the log.** The leader appends each command to its log, as an *entry* that records the current term. It
//! sends new entries together with the index and term of the entry before them. A follower accepts them only if it has
//! that earlier entry; otherwise the leader tries again from further back. If one of the follower's entries conflicts
//! with a new one, the follower deletes its own entry and all later ones. Two logs that share an entry are therefore
//! equal up to that entry.
//!
//! **Committing.** When a majority has stored an entry of the leader's own term, the leader *commits* that entry and
//! all earlier ones. Servers apply only committed entries, and only then does the client get its answer. Counting the
//! copies of an older term's entry isn't enough, because another leader could still replace that entry (Figure 8).
//!
//! **Why a committed entry stays.** A server refuses its vote if the candidate's log is behind its own: if that log
//! ends in an earlier term, or ends in the same term and is shorter. Any majority of voters includes a server with the
//! committed entry, so a candidate without the entry can't win. A server writes its term, its vote and its entries to
//! disk before it replies, so all this still holds after a crash.
//!
//! # Reading the source
//!
//! Begin with three files in `src/raft/`. Look up [`server`], [`message`] and [`log`] when you need a definition.
//!
//! 1. `election.rs`: asking for votes, granting them, and winning.
//! 2. `following.rs`: what a follower does with the leader's entries.
//! 3. `replication.rs`: how the leader sends entries, and when it commits them.
//!
//! Three kinds of calls are there for teaching, and you can read past them:
//!
//! - Read `rules.keep(…)` as `true`. It is `false` only if that [rule](rules) was switched off to see what goes wrong.
//! - Skip `context.check(…)`. It shows a condition and its values to an observer, and decides nothing.
//! - Skip `context.note(…)`. It [reports](note) what the server did and why, and changes no state.
//!
//! # Driving a server
//!
//! A [`Server`] is a value. Its method [`step`](Server::step) handles every input: it takes the
//! time, a random source and the input, and returns the effects in order. A server never waits, never asks the time,
//! holds no randomness of its own, and does not know what a command means. If several commands wait, pass them to
//! [`propose_all`](Server::propose_all), which makes one step and one write of them.
//!
//! Most programs should use [`replica`](crate::replica), which does the work below for them.
//!
//! # The caller's duties
//!
//! 1. **Time.** Pass a clock that never goes back. When [`Server::next_deadline`] has come, pass [`Input::Due`].
//! 2. **Writes.** Store each [`Effect::Persist`] atomically and in order; [`Durable::write`] says what it means. When
//!    it is on the disk, pass [`Input::Synced`], for every write.
//! 3. **Sending.** Hold an [`Effect::Send`] until all earlier writes are on the disk, unless it is `early`. Messages
//!    may be lost, repeated and reordered.
//! 4. **Applying.** Apply each [`Effect::Apply`] in order. After a restart, the entries since the snapshot come again.
//!    A command that is proposed twice is applied twice.
//! 5. **Restoring.** Replace the state machine's state at each [`Effect::Restore`], and with `durable.snapshot` when
//!    you call [`Server::new`]. Pass [`Input::CompactRoutinely`] now and then, or the log grows for ever.
//! 6. **Reading.** Read the state machine at [`Effect::Read`], after the effects before it. If a follower's read gets
//!    no answer, call [`Server::forget_unanswered_reads`] and read again.
//!
//! A server that has lost its disk must not come back under its old id.
//!
//! ```
//! use std::collections::VecDeque;
//! use raftarium_raft::raft::{Configuration, Durable, Effect, Input, Options, Rules, Server};
//! use raftarium_raft::raft::{Micros, RandomSource, ServerId, Time};
//!
//! struct Shortest; // enough for one server; several need random timeouts
//! impl RandomSource for Shortest {
//!     fn between(&mut self, low: Micros, _: Micros) -> Micros { low }
//! }
//!
//! let mut disk = Durable::new(Configuration::of_voters(1));
//! let options = Options::recommended();
//! let mut server = Server::new(ServerId(1), &disk, options, Rules::default(), false, Time(0), &mut Shortest);
//! let now = server.next_deadline().unwrap();
//! let mut inputs = VecDeque::from([Input::Due]);
//! while let Some(input) = inputs.pop_front() {
//!     let mut effects = Vec::new();
//!     server.step(now, &mut Shortest, input, &mut effects);
//!     for effect in effects {
//!         if let Effect::Persist(id, write) = effect {
//!             disk.write(&write);
//!             inputs.push_back(Input::Synced(id));
//!         }
//!     }
//! }
//! assert!(server.is_leader());
//! assert_eq!(disk.voted_for, Some(ServerId(1)));
//! ```
//!
//! # Where the tests are
//!
//! This crate's `tests/examples.rs` has five short examples, from an election to Figure 8. Most tests of the protocol
//! need the simulator, and are in the repository's root:
//!
//! - `tests/scripts/` has commented scenarios, such as `figure8.raft`. `cargo it stories` runs them.
//! - `tests/scripts/rules/` shows what goes wrong when a rule is switched off. `cargo it rules` runs those scripts.
//! - `cargo it fuzz` checks Raft's invariants after every event of random runs; see `docs/contributing/faults.md`.

pub mod message;

pub mod chunked_vec;
pub mod configuration;
pub mod log;
pub mod options;

pub mod note;
pub mod rules;

pub mod effect;
pub mod server;

pub mod bulk_bytes;
mod disk;
pub mod observation;
mod step_context;

mod election;
mod following;
mod replication;

mod catch_up;
mod leader;
pub mod membership;
pub mod progress;
pub mod quorum;
pub mod transfer;

mod reads;
mod snapshot;

mod timers;

use std::fmt;
use std::ops::{Add, Sub};

use serde::{Deserialize, Serialize};

pub use configuration::Configuration;
pub use effect::{Durable, Effect, Input};
pub use log::{Entry, Payload};
pub use message::Message;
pub use options::Options;
pub use rules::Rules;
pub use server::Server;

/// A term: one leader at most, numbered with consecutive integers (§5.1). Zero is before the first election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Term(pub u64);

/// A position in the log. The first entry has index 1; zero is before it (Figure 2).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Index(pub u64);

/// A server of the cluster, printed as `S3`. Numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ServerId(pub u16);

/// A moment on some clock, in microseconds since that clock began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Time(pub u64);

/// A duration in whole microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Micros(pub u64);

/// Where a server's randomness comes from (§5.2 asks for random election timeouts).
pub trait RandomSource {
    /// Returns a whole number of microseconds between `low` and `high`, both included.
    fn between(&mut self, low: Micros, high: Micros) -> Micros;
}

impl Term {
    /// Returns the term after this one.
    pub fn next(self) -> Term {
        Term(self.0 + 1)
    }
}

impl Index {
    /// The index after this one.
    pub fn next(self) -> Index {
        Index(self.0 + 1)
    }

    /// Returns the index before this one; zero stays zero.
    pub fn previous(self) -> Index {
        Index(self.0.saturating_sub(1))
    }
}

impl Micros {
    /// Converts from milliseconds.
    pub const fn millis(millis: u64) -> Micros {
        Micros(millis * 1_000)
    }
}

impl Add<Micros> for Time {
    type Output = Time;
    fn add(self, span: Micros) -> Time {
        Time(self.0.saturating_add(span.0))
    }
}

impl Sub for Time {
    type Output = Micros;
    /// Returns how long `self` is after `earlier`; zero if it is not.
    fn sub(self, earlier: Time) -> Micros {
        Micros(self.0.saturating_sub(earlier.0))
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl ServerId {
    /// Stands for the word `leader` in the simulator's scripts, as in `kill leader`. The simulator replaces it by the
    /// current leader's id. No server has this number, and the protocol never uses it.
    pub const LEADER: ServerId = ServerId(0);
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == ServerId::LEADER { f.write_str("leader") } else { write!(f, "S{}", self.0) }
    }
}
