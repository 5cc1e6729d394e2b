//! What a replica asks of its caller, and what it reports.

use std::fmt::{self, Display, Formatter};

use super::item::Members;
use super::{NodeId, Packet, Record, Refusal};
use crate::raft::Index;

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
    /// The change of members is committed.
    Changed { ticket: u64 },
    /// The request ends without a result.
    Refused { ticket: u64, reason: Refusal },
    /// The role, the leader or the members have changed. The first poll reports them too.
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
pub struct Status {
    pub(super) cluster: Option<u64>,
    pub(super) role: Role,
    pub(super) leader: Option<NodeId>,
    pub(super) members: Members,
}

impl Status {
    /// Returns the number that identifies the cluster, or `None` until this node has founded or joined one.
    pub fn cluster(&self) -> Option<u64> {
        self.cluster
    }

    /// Returns this node's role.
    pub fn role(&self) -> Role {
        self.role
    }

    /// Returns the leader, or `None` if this node knows of none.
    pub fn leader(&self) -> Option<&NodeId> {
        self.leader.as_ref()
    }

    /// Returns the members that count towards a majority. Empty until this node has founded or joined a cluster.
    pub fn voters(&self) -> &[NodeId] {
        &self.members.voters
    }

    /// Returns the members that become voters when they have caught up.
    pub fn learners(&self) -> &[NodeId] {
        &self.members.learners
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
    /// This node has no cluster, and the greeted nodes haven't founded one with it.
    WaitsForFounding,
    /// The committed entry or snapshot at this index can't be read. The node applies nothing more.
    Unreadable(Index),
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
            Notice::Unreadable(index) => {
                write!(f, "the committed data at index {index} can't be read; nothing more is applied")
            }
        }
    }
}
