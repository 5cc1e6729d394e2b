//! What a replica asks of its caller, and what it reports.

use std::fmt::{self, Display, Formatter};

use super::item::Members;
use super::{NodeId, Packet, Record, Refusal};
use crate::raft::{Index, Micros, Term};

/// Something to do or to know. A *ticket* is the number that the caller gave a request.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Event {
    /// Store this, then call [`written`](super::Replica::written) or [`write_failed`](super::Replica::write_failed).
    /// No other write comes before that.
    Write { record: Record },
    /// Carry this to another node.
    Send { to: NodeId, packet: Packet },
    /// Apply a committed command. `ticket` is `None` unless this node proposed it since its start.
    Apply { index: Index, data: Vec<u8>, ticket: Option<u64> },
    /// Replace the state machine's state by a snapshot of the log up to `index`.
    Restore { index: Index, data: Vec<u8> },
    /// Call [`snapshot`](super::Replica::snapshot) before the next poll.
    SnapshotDue,
    /// The state machine now holds everything that was committed before the call of [`read`](super::Replica::read).
    Read { ticket: u64 },
    /// The change of members is committed, or the leadership is transferred.
    Changed { ticket: u64 },
    /// The request ends without a result.
    Refused { ticket: u64, reason: Refusal },
    /// The role or the members have changed, or there is a new leader or none. The first poll reports them too.
    Status(Status),
    /// Something for the log.
    Notice(Notice),
}

/// A node's role. It is a follower during a pre-vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
}

/// A node's own view of its cluster, which may be out of date.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status(pub(super) Box<View>);

/// The contents of a status. They are boxed, because every event takes as much memory as the largest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct View {
    pub(super) cluster: Option<u64>,
    pub(super) role: Role,
    pub(super) leader: Option<NodeId>,
    pub(super) members: Members,
    pub(super) term: Term,
    pub(super) commit_index: Index,
    pub(super) lags: Vec<(NodeId, u64)>,
}

impl Status {
    /// Returns the number that identifies the cluster, or `None` until this node has founded or joined one.
    pub fn cluster(&self) -> Option<u64> {
        self.0.cluster
    }

    /// Returns this node's role.
    pub fn role(&self) -> Role {
        self.0.role
    }

    /// Returns the leader, or `None` if this node knows of none.
    pub fn leader(&self) -> Option<&NodeId> {
        self.0.leader.as_ref()
    }

    /// Returns the members that count towards a majority. Empty until this node has founded or joined a cluster.
    pub fn voters(&self) -> &[NodeId] {
        &self.0.members.voters
    }

    /// Returns the members that become voters when they have caught up.
    pub fn learners(&self) -> &[NodeId] {
        &self.0.members.learners
    }

    /// Returns the latest term that this node has seen.
    pub fn term(&self) -> Term {
        self.0.term
    }

    /// Returns the index up to which this node knows its log to be committed.
    pub fn commit_index(&self) -> Index {
        self.0.commit_index
    }

    /// Returns the number of entries that a member lacks. The leader knows that of all, and others only of themselves.
    pub fn lag(&self, id: &str) -> Option<u64> {
        self.0.lags.iter().find(|(member, _)| **member == *id).map(|(_, lag)| *lag)
    }
}

/// Something that an operator should know. It prints as a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Notice {
    /// This member came back without its stored state. The leader makes it a learner until it has caught up.
    LostState(NodeId),
    /// There is no leader. It takes `needed` voters to elect one, and the `missing` ones don't answer or count.
    WaitsForMajority { needed: usize, missing: Vec<NodeId> },
    /// There is no leader, and this node can't become one: it lacks committed entries up to this index.
    WaitsForEntries(Index),
    /// This node isn't a voter, and hears no leader.
    WaitsToBeAdded,
    /// This node is initialized, but the greeted nodes haven't founded a cluster with it.
    WaitsForFounding,
    /// This node is empty and hears of no cluster. It founds none until [`initialize`](super::Replica::initialize).
    WaitsForInitialize,
    /// The committed entry or snapshot at this index can't be read. The node applies nothing more.
    Unreadable(Index),
    /// This node's history conflicts with that of the named one, which prevails. This node has stopped.
    Conflict(NodeId),
    /// The log has a command of this node's session that it didn't send, because a seed was repeated. It has stopped.
    SessionReused,
    /// The named node has another history. Its packets are dropped, and this node goes on.
    OtherHistory(NodeId),
    /// The listed founders aren't those of the stored cluster. The node stays in that one.
    OtherFounders,
    /// The heartbeat isn't shorter than the shortest election timeout.
    SlowHeartbeat,
    /// A write has been under way for this long. A leader steps down, unless it is the only voter.
    WriteOverdue(Micros),
    /// A follower has confirmed nothing after `held` for ten election timeouts. The last data for it had `bytes`.
    FollowerStuck { node: NodeId, held: Index, bytes: usize, is_silent: bool },
    /// A follower no longer has all entries up to `held`, which it had confirmed. The leader sends them again.
    LostEntries { node: NodeId, held: Index },
    /// The leader is alive, but hasn't answered for ten election timeouts. `bytes` is zero for a read.
    Unanswered { leader: NodeId, bytes: usize },
    /// This node's requests have waited for ten election timeouts, because it doesn't vote yet.
    WaitsToVote,
}

impl Notice {
    /// Whether the node can't go on.
    pub fn is_fatal(&self) -> bool {
        matches!(self, Notice::Unreadable(_) | Notice::Conflict(_) | Notice::SessionReused)
    }
}

impl Display for Notice {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Notice::LostState(id) => {
                write!(f, "node {id} has lost its stored state; it is added again as a learner")
            }
            Notice::WaitsForMajority { missing, .. } if missing.is_empty() => {
                f.write_str("waiting for a leader: all voters answer, so this node may have been removed")
            }
            Notice::WaitsForMajority { needed, missing } => {
                write!(f, "waiting for a leader, which takes {needed} voters; missing:")?;
                missing.iter().try_for_each(|id| write!(f, " {id}"))
            }
            Notice::WaitsForEntries(index) => {
                write!(f, "waiting for a leader that has the committed entries up to {index}")
            }
            Notice::WaitsToBeAdded => f.write_str("waiting for a leader to add this node"),
            Notice::WaitsForFounding => {
                f.write_str("waiting for most greeted nodes to answer, or for their cluster to add this node")
            }
            Notice::WaitsForInitialize => f.write_str(
                "this node's storage is empty, and no cluster has contacted it. To found a new cluster, call \
                 `initialize`, only this once. If the cluster exists, check where the storage is, or wait for a leader",
            ),
            Notice::Unreadable(index) => {
                write!(f, "the committed data at index {index} can't be read; nothing more is applied")
            }
            Notice::Conflict(id) => write!(
                f,
                "this node has stopped: its history conflicts with that of node {id}, because nodes were started \
                 empty or from old copies. Its stored state is kept, and may have commands that the cluster lacks. \
                 To rejoin, move that state away and start with `join`"
            ),
            Notice::SessionReused => f.write_str(
                "this node has stopped: an earlier start had the same random seed. Start it with a new one",
            ),
            Notice::OtherHistory(id) => {
                write!(f, "node {id} has another history, because nodes were started empty or from old copies")
            }
            Notice::OtherFounders => f.write_str(
                "the list of founders differs from that of the stored cluster, in which this node stays. Initializing \
                 an empty node with this list would found a second cluster: restore the list, and add nodes one by one instead",
            ),
            Notice::SlowHeartbeat => f.write_str(
                "the heartbeat isn't shorter than the shortest election timeout, so leaders will keep changing",
            ),
            Notice::WriteOverdue(time) => {
                write!(f, "a write to this node's storage hangs: it has taken over {} ms", time.0 / 1000)
            }
            Notice::FollowerStuck { node, held, bytes, is_silent } => {
                let (state, hint) = match is_silent {
                    true => ("doesn't answer", "it may be down or cut off, or its disk may hang"),
                    false => ("answers, but is stuck", "the transport may drop messages of that size"),
                };
                write!(f, "node {node} {state} after entry {held}; its last data had {bytes} bytes, and {hint}")
            }
            Notice::LostEntries { node, held } => write!(
                f,
                "node {node} has lost entries up to {held} that it had confirmed, and gets them again; its storage \
                 drops writes, or it was started from an old copy"
            ),
            Notice::Unanswered { leader, bytes: 0 } => {
                write!(f, "the leader {leader} doesn't answer a read; messages to it may be lost")
            }
            Notice::Unanswered { leader, bytes } => write!(
                f,
                "the leader {leader} doesn't commit a command of {bytes} bytes; the transport may drop messages of \
                 that size"
            ),
            Notice::WaitsToVote => f.write_str("requests wait until this node has caught up and votes"),
        }
    }
}
