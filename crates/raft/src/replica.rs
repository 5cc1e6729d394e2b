//! Raft as a library: one node of a replicated state machine, with your own state machine, transport and storage.
//!
//! A [`Replica`] is a value without a clock or I/O. Pass in what happened, call [`Replica::poll`], and carry out the
//! [`Event`]s. So it fits threads, an async runtime and a test in virtual time alike. The
//! [crate's documentation](crate) begins with an example, and `docs/library.md` is the manual.
//!
//! # The caller's duties
//!
//! 1. **Poll.** Call [`poll`](Replica::poll) when [`next_deadline`](Replica::next_deadline) has come, with a clock that
//!    never goes back. Every other call may bring the deadline forward. Carry out all events, in order.
//! 2. **Write.** Store the record of an [`Event::Write`] so that it survives a power cut, then call
//!    [`written`](Replica::written), or else [`write_failed`](Replica::write_failed). The node goes on meanwhile, and
//!    holds back whatever depends on the write. A record that [replaces all](Record::replaces_all) earlier ones must do
//!    so atomically.
//! 3. **Send.** Carry the packet of an [`Event::Send`] to its node, and pass it to [`receive`](Replica::receive) there.
//!    Packets may be lost, repeated and reordered. They aren't authenticated, so accept them only from your own nodes.
//! 4. **Apply.** Give each [`Event::Apply`] to the state machine, which must be deterministic.
//! 5. **Snapshot and restore.** Answer [`Event::SnapshotDue`] with [`snapshot`](Replica::snapshot) before the next
//!    poll. If you can't save the whole state, don't answer: the log stays, and the event comes again later. At
//!    [`Event::Restore`], replace the state machine's state.
//! 6. **Read.** The state machine may lag. For a current answer call [`read`](Replica::read), and wait for
//!    [`Event::Read`].
//! 7. **Restart** with an empty state machine, the stored records in their order, and a new random seed. Never start
//!    two nodes with one id, or one from an older copy of its records. Lock the storage, as with `File::try_lock`.
//! 8. **Log** each [`Event::Notice`]. After one that [is fatal](Notice::is_fatal), end the node and keep its records.
//! 9. **Found once.** Call [`initialize`](Replica::initialize) at one node, when a person asks for a new cluster.
//!    Never call it just because there are no records: they may have been lost.
//!
//! # The names in the JavaScript package
//!
//! | JavaScript | Rust |
//! |---|---|
//! | `new Raft(options)`, `serviceStarted` | `Replica::start(id, settings, records, seed, now)` |
//! | `send`, `receive` | `Event::Send`, `receive`; `Packet::to_bytes` and `from_bytes` |
//! | the agent | `Event::Write`, then `written` or `write_failed`; `Record::to_bytes` and `from_bytes` |
//! | the state machine | `Event::Apply`, `Event::Restore`; `Event::SnapshotDue`, then `snapshot` |
//! | `propose`, `read`, `addNode`, `removeNode` | `propose`, `read`, `add_node`, `remove_node`. Each request has a *ticket*, a number that comes back in the event with its outcome |
//! | `initialize`, `status`, `transferLeadership`, `recover` | `initialize`, `status`, `transfer_leadership`, `Replica::recover` |
//! | `leaderChanged`; `log`, and errors that stop a node | `Event::Status`; `Event::Notice`, and `Notice::is_fatal` |
//! | `join`, `maxCommandBytes` | `Settings::join`, `max_command_bytes` |
//! | a signal | `cancel` |
//! | `replicateData`, `ackNode`, `serviceCrashed` | `propose_here`, `greet`, `step_down` |
//! | `RaftError` | `StartError`, `InitializeError`, `FormatError`, `ReceiveError`, `Refusal` |
//!
//! # Reading the source
//!
//! A replica wraps the protocol's `Server`. Calls such as `propose` and `receive` return no events. Start with `poll`
//! in `node.rs`, which drives all the parts below and returns the events.
//!
//! | files | job |
//! |---|---|
//! | `peers`, `item` | Translate between the nodes' ids and the protocol's server numbers. Each node numbers the ids in the order in which it meets them, so everything that it sends or stores uses ids |
//! | `packet`, `record`, `content`, `encoding` | Define the format of messages, of writes and of a command's header, with a version and a checksum |
//! | `network`, `storage` | Receive and send packets, make one write at a time, and hold the packets that must wait for that write |
//! | `commands`, `reads`, `sessions`, `machine` | Repeat each request until it is done, and apply each command once |
//! | `founding`, `members`, `disks` | Found a cluster, change its members, and recognise a member that has lost its stored state |
//! | `history` | Recognises a node whose log has diverged from the cluster's, so that the two logs are never merged |
//! | `transfer` | Hands the leadership over to another node |
//! | `waiting`, `stalls` | Report why there is no leader, and what else makes no progress |
//!
//! The simulator and the real servers wrap a `Server` in another type, `Host`. A replica can't use `Host`, because a
//! host contains Raftarium's key-value store. Real servers can't switch to a replica, because their journals are
//! replayed with `Host`.

mod error;
mod event;
mod limits;
mod settings;

mod node;
mod peers;

mod content;
mod encoding;
mod item;
mod packet;
mod record;

mod network;
mod storage;

mod commands;
mod machine;
mod reads;
mod sessions;

mod disks;
mod founding;
mod history;
mod members;
mod stalls;
mod transfer;
mod waiting;

pub use error::{FormatError, IdError, InitializeError, ReceiveError, Refusal, StartError};
pub use event::{Event, Notice, Role, Status};
pub use limits::{
    FORMAT_VERSION, MAX_COMMAND_BYTES, MAX_ID_BYTES, MAX_IDS, MAX_OPEN_REQUESTS, MAX_PACKET_BYTES, NodeId,
};
pub use node::Replica;
pub use packet::Packet;
pub use record::Record;
pub use settings::Settings;
#[cfg(feature = "js")]
pub(crate) use {content::Kind, encoding::change_version, members::Goal, packet::Body};
