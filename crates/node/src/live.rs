//! The logic of real servers, without a clock or I/O. `crates/server` connects it to sockets and files.
//!
//! A [`Node`](node::Node) is one server. It writes every input to its [`journal`] before anything that follows from it
//! becomes visible. [`merge`] turns the journals of all servers into a recording, which the simulator replays exactly.
//!
//! # Why a real run can be replayed
//!
//! A node wraps the same `Host` that the simulator uses, and keeps three rules:
//!
//! 1. **Order.** Every input is written to the journal before any of its effects reaches a disk, another server or a
//!    client. One place ensures this: `crates/server/src/event_loop.rs`.
//! 2. **Time.** Each event of a server has a unique timestamp. When a server receives a frame (a message from another
//!    server) with a later timestamp, it advances its own clock. So sorting all journals by time puts causes before
//!    their effects.
//! 3. **Epochs.** Servers write checkpoints of their disk and memory without stopping. The checkpoints of one epoch are
//!    consistent with each other, as `journal` explains. So a replay can begin at any epoch, and the older parts of
//!    the journals can be deleted.
//!
//! `merge` turns the journals' records into `real …` statements. The simulator plays those statements as ordinary
//! events (`sim/real.rs`), so the checks and the page need no special case for real servers.
//!
//! A replay must give the same result in every release. So a new release may change how a server reacts to a record
//! only after a log entry has switched that change on. `store/system.rs` defines those entries.
//!
//! # What servers know about each other
//!
//! - The log records which disk belongs to each server name (`node/disks.rs`).
//! - The servers' addresses, and the faults that a user causes on purpose, spread by gossip. They can't go through the
//!   log, because the servers also need them while there is no leader.
//! - For facts that Raft's messages don't carry, such as the log formats that a server can read, a server asks the
//!   other servers for their status (`crates/server/src/peers.rs`).

pub mod codec;
pub mod faults;
pub mod frame;
pub mod gateway;
pub mod journal;
pub mod memory;
pub mod merge;
pub mod node;
pub mod order;
pub mod settings;
pub mod step;
