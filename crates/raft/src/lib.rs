//! Raft as a library: [`raft`] is the protocol, and [`replica`] makes it a node for your state machine.
//!
//! To learn how Raft works, read the first comment of [`raft`], and then `election.rs`, `following.rs` and
//! `replication.rs` in its folder.
//!
//! `replica` is built on `raft`. The private module `binding`, behind the feature `js`, exposes a replica to the npm
//! package. The simulator and the page use only `raft`.
//!
//! What always holds:
//!
//! - Nothing here reads a clock, waits or does I/O. The same inputs, times and seed give the same outputs everywhere.
//! - Commands and snapshots are bytes, whose meaning is the caller's.
//! - Packets and records of an earlier release can be read.
//!
//! # Replicate a state machine
//!
//! A [`Replica`](replica::Replica) is one node, without a clock or I/O. You bring the state machine, the transport and
//! the storage; [`replica`] lists your duties. Here three nodes keep a counter, in virtual time. The repository's
//! `examples/counter.rs` does the same with threads.
//!
//! ```
//! use raftarium_raft::raft::Time;
//! use raftarium_raft::replica::{Event, Replica, Settings};
//!
//! let ids = ["ada", "bob", "eve"];
//! let seed = 7; // in a real program, a new random number at each start
//! let start = |id| Replica::start(id, Settings::default().founders(ids), &[], seed, Time(0));
//! let mut nodes = [start("ada")?, start("bob")?, start("eve")?];
//! let (mut counts, mut disks) = ([0_u64; 3], [vec![], vec![], vec![]]);
//!
//! nodes[0].initialize()?; // at one founder, and only at the cluster's very first start
//! nodes[1].propose(1, &[5]); // at any node, even before there is a leader
//! for now in (0..2_000).map(|millis| Time(millis * 1_000)) {
//!     for n in 0..3 {
//!         for event in nodes[n].poll(now) {
//!             match event {
//!                 Event::Send { to, packet } => {
//!                     let receiver = ids.iter().position(|id| **id == *to).unwrap();
//!                     nodes[receiver].receive(packet, now)?;
//!                 }
//!                 Event::Write { record } => {
//!                     disks[n].push(record.to_bytes());
//!                     nodes[n].written();
//!                 }
//!                 Event::Apply { data, .. } => counts[n] += u64::from(data[0]),
//!                 Event::SnapshotDue => nodes[n].snapshot(&counts[n].to_le_bytes()),
//!                 Event::Restore { data, .. } => counts[n] = u64::from_le_bytes(data[..].try_into()?),
//!                 _ => {}
//!             }
//!         }
//!     }
//! }
//! assert_eq!(counts, [5, 5, 5]);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! To drive the bare protocol yourself, see the duties and the example in [`raft`].

#![forbid(unsafe_code)]

pub mod raft;
pub mod replica;

#[cfg(feature = "js")]
mod binding;
