//! A server's settings: timeouts, and the optional parts of the protocol.

use serde::{Deserialize, Serialize};

use super::Micros;

/// The settings of one server. They may change while it runs.
///
/// Real servers store this struct by position. So later fields are not encoded, and real servers keep their defaults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// Each election timeout is drawn from this range, both ends included (§5.2).
    pub election_timeout: (Micros, Micros),
    /// How long a leader waits between two heartbeats.
    pub heartbeat: Micros,
    /// Ask before an election whether it could be won (D 9.6).
    pub prevote: bool,
    /// Refuse votes if a leader was heard recently (§6, D 4.2.3).
    pub stickiness: bool,
    /// A leader that hears no majority for an election timeout steps down (D 6.2).
    pub checkquorum: bool,
    /// A new leader begins its term with an empty entry (§8).
    pub noop: bool,
    /// How changes of voters are made.
    pub membership: Membership,
    /// Entries go to followers while the leader's own write of them is under way (D 10.2.1).
    pub early_send: bool,
    /// The maximum number of entries in one AppendEntries, at least 1.
    pub max_batch: u64,
    /// The maximum number of unanswered AppendEntries with entries to one follower, at least 1; more than 1 is
    /// pipelining.
    pub max_inflight: u64,
    /// The maximum number of entries a leader holds uncommitted before it refuses commands.
    pub max_uncommitted: u64,
    /// The maximum number of bytes of a snapshot in one message; zero for all at once.
    pub snapshot_chunk: u64,
    /// Whether reads rely on a lease (D 6.4.1).
    pub lease: bool,
    /// The maximum clock drift that leases allow for, in parts per million.
    pub clock_drift: u32,
    #[serde(skip)]
    pub changes: Changes,
    #[serde(skip)]
    pub back_up: BackUp,
}

/// How changes of voters are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Membership {
    /// One server at a time (D 4.1).
    Single,
    /// Through a joint configuration (§6, D 4.3).
    Joint,
}

/// Whether a leader guards a change of voters against ending without a majority.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Changes {
    /// It waits until a majority of the new voters answers, and takes back a change that can't finish.
    #[default]
    Careful,
    /// It does neither, as in the dissertation (D 4).
    Book,
}

/// How far a leader lowers nextIndex when a follower refuses AppendEntries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum BackUp {
    /// Past the whole conflicting term, or to the end of the follower's log (§5.3).
    #[default]
    Term,
    /// By one entry (Figure 2).
    Entry,
}

impl Options {
    /// Returns the settings for a real cluster: pre-vote, stickiness, the quorum check and early sending are on, and
    /// snapshots travel in chunks.
    pub fn recommended() -> Options {
        Options {
            prevote: true,
            stickiness: true,
            checkquorum: true,
            early_send: true,
            max_batch: 128,
            snapshot_chunk: 256 << 10,
            ..Options::default()
        }
    }
}

/// The dissertation's optional parts are off. For a real cluster, use [`Options::recommended`].
impl Default for Options {
    fn default() -> Options {
        Options {
            election_timeout: (Micros::millis(150), Micros::millis(300)),
            heartbeat: Micros::millis(50),
            prevote: false,
            stickiness: false,
            checkquorum: false,
            noop: true,
            membership: Membership::Single,
            early_send: false,
            max_batch: 16,
            max_inflight: 1,
            max_uncommitted: 1000,
            snapshot_chunk: 0,
            lease: false,
            clock_drift: 0,
            changes: Changes::default(),
            back_up: BackUp::default(),
        }
    }
}
