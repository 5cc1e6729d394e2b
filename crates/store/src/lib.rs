//! A deterministic key-value store: the state machine that Raft replicates. It knows nothing of Raft.
//!
//! Raft gives every server the same entries in the same order. A store starts empty, applies them one by one
//! and answers each. It has no other input, such as a clock or random numbers, so stores that have applied
//! the same entries are identical and have the same [digest](store::Store::digest).
//!
//! # Three types
//!
//! A key holds a STRING, a HASH (fields with values) or a SET (members). Each type has its own commands:
//!
//! ```text
//! SET key value               GET key           DEL key …
//! HSET key field:value …      HGET key field    HDEL key field …
//! SSET key member …           SHAS key member   SDEL key member …
//! ```
//!
//! Using a command on a key of another type fails with WRONGTYPE and changes nothing; `DEL` works on any
//! type. A hash or set that becomes empty is deleted. Keys and values are bytes.
//!
//! # Sessions
//!
//! A client that gets no answer sends its request again, so the log can contain the same request twice. Executing
//! `INCR n` twice would be wrong. Each client therefore numbers its requests, and the store keeps a *session* for
//! each client, with the latest number and the recent answers. A repeated request gets the stored answer, and changes
//! nothing. Sessions are part of the replicated state, so a new leader recognises a repeated request too.
//!
//! ```
//! use raftarium_store::store::{Command, Guarantee, Request, Store};
//!
//! let words = ["INCR", "n"].map(|word| word.as_bytes().to_vec());
//! let command = Command::parse(&words).unwrap();
//! let request = Request { client: 1, sequence: 1, first_outstanding: 1, ..Request::without_session(command) };
//!
//! // The request is in the log twice, at the indexes 1 and 2.
//! let mut store = Store::new();
//! let first = store.apply(1, 0, &request, Guarantee::ExactlyOnce);
//! let second = store.apply(2, 0, &request, Guarantee::ExactlyOnce);
//! assert!(first.changed && !second.changed);
//! assert_eq!(first.response, second.response);
//! ```
//!
//! # Revisions and time
//!
//! The store numbers its changes, and such a number is a *revision*. It differs from a log index, because a read or a
//! repeated request can have an entry without changing anything. The store remembers what its latest changes replaced,
//! 1,000 of them by default. So a client can read an earlier revision, or watch every change since then.
//!
//! Keys and sessions can expire, although the store has no clock. The leader stamps each entry with its time, and the
//! store goes by the highest stamp that it has applied. A key therefore expires at the same index on every server.
//!
//! # Where to begin reading
//!
//! 1. [`store::command`] lists the commands.
//! 2. [`store::machine`] has the state, and applies an entry to it.
//! 3. [`store::execute`] executes each command.
//!
//! After those, [`store::session`], [`store::revisions`], [`store::expiry`], [`store::watch`] and the transactions in
//! [`store::multi`] can be read in any order. The module `host` of `raftarium-sim` connects a store to a Raft server.

#![forbid(unsafe_code)]

pub mod store;
