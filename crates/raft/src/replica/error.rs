//! The errors of a replica.

use std::error::Error;
use std::fmt::{self, Display, Formatter};

use super::limits::{FORMAT_VERSION, MAX_COMMAND_BYTES, MAX_ID_BYTES, MAX_IDS, MAX_PACKET_BYTES, NodeId};

/// Why bytes aren't a packet or a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FormatError {
    /// The checksum or the contents are wrong.
    Damaged,
    /// The first byte names this version, which is later than [`FORMAT_VERSION`].
    Version(u8),
    /// A packet is larger than [`MAX_PACKET_BYTES`].
    TooLarge,
}

/// Why an id can't be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum IdError {
    /// It is longer than [`MAX_ID_BYTES`].
    TooLong,
    /// The node knows [`MAX_IDS`] ids already.
    TooMany,
}

/// Why a node doesn't start.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum StartError {
    /// The heartbeat is zero or not below the longest election timeout, or that range is empty or begins at zero.
    Timing,
    /// The node's id or a founder's can't be used.
    Id(IdError),
    /// The records were written by the node with this id.
    OtherNode(NodeId),
    /// The record at this position, counted from zero, doesn't continue those before it.
    OutOfOrder(usize),
    /// [`Replica::recover`](super::Replica::recover) got the records of no cluster.
    NothingToRecover,
}

/// Why [`Replica::initialize`](super::Replica::initialize) is refused. The node goes on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum InitializeError {
    /// The node started from the records of a cluster.
    HasCluster,
    /// The node has [`Settings::join`](super::Settings::join).
    Joins,
    /// The list of founders doesn't have this node.
    NotListed,
}

/// What was wrong with a packet. The node goes on.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReceiveError {
    /// The packet is for the node with this id.
    Misdirected(NodeId),
    /// The packet of this node has arrived before.
    Repeated(NodeId),
    /// The sender, which has this id, belongs to another cluster.
    Foreign(NodeId),
    /// The packet names an id that can't be used.
    Id(IdError),
}

/// Why a request ends without a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Refusal {
    /// This node doesn't lead. The command won't be applied.
    NotLeader,
    /// Too many requests are unfinished. This one won't be carried out.
    Busy,
    /// The command is larger than [`MAX_COMMAND_BYTES`].
    TooLarge,
    /// This node stopped leading after it had appended the command, which may still be applied.
    LeadershipLost,
    /// The command was applied, but this node got a snapshot instead of its entry.
    ResultLost,
    /// No leader confirmed the removal within ten election timeouts. It may have happened all the same.
    Expired,
    /// The opposite change of the same node, or another transfer, was asked for later.
    Replaced,
    /// The node is the cluster's last voter.
    LastVoter,
    /// The id can't be used.
    Id(IdError),
    /// The command is larger than [`Settings::max_command_bytes`](super::Settings::max_command_bytes).
    AboveLimit { bytes: usize, limit: usize },
    /// The node to add keeps another cluster.
    Foreign,
    /// The target of a transfer isn't a voter, or there is no other voter.
    NotVoter,
    /// The target of a transfer, or the leader, runs a release without transfers.
    EarlierRelease,
    /// The target of a transfer didn't become leader within three election timeouts.
    NotTransferred,
    /// This node has stopped after a [fatal](super::Notice::is_fatal) notice. The request may still take effect.
    Stopped,
}

impl Display for FormatError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            FormatError::Damaged => f.write_str("the data is damaged, or not from Raftarium"),
            FormatError::Version(version) => {
                write!(
                    f,
                    "the data is damaged or has format version {version}; this release reads version {FORMAT_VERSION}"
                )
            }
            FormatError::TooLarge => write!(f, "a message may have at most {MAX_PACKET_BYTES} bytes"),
        }
    }
}

impl Display for IdError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            IdError::TooLong => write!(f, "an id may have at most {MAX_ID_BYTES} bytes"),
            IdError::TooMany => write!(f, "a node can know at most {MAX_IDS} ids"),
        }
    }
}

impl Display for StartError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            StartError::Timing => f.write_str(
                "the heartbeat and the shortest election timeout must be between zero and the longest one",
            ),
            StartError::Id(error) => error.fmt(f),
            StartError::OtherNode(id) => write!(f, "the stored state belongs to node {id}"),
            StartError::NothingToRecover => f.write_str("this node has no stored cluster to recover from"),
            StartError::OutOfOrder(position) => {
                write!(
                    f,
                    "stored record {position} doesn't continue those before it: one is missing or repeated"
                )
            }
        }
    }
}

impl Display for InitializeError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            InitializeError::HasCluster => {
                "this node has a stored cluster already; call `initialize` only at a cluster's first start"
            }
            InitializeError::Joins => "a node that is started with `join` founds no cluster",
            InitializeError::NotListed => "this node isn't a listed founder; a member has to add it",
        })
    }
}

impl Display for ReceiveError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            ReceiveError::Misdirected(id) => write!(f, "the message is for node {id}"),
            ReceiveError::Repeated(id) => write!(f, "a message of node {id} is repeated"),
            ReceiveError::Foreign(id) => write!(f, "node {id} belongs to another cluster"),
            ReceiveError::Id(error) => error.fmt(f),
        }
    }
}

impl Display for Refusal {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Refusal::NotLeader => "this node is not the leader",
            Refusal::Busy => "too many requests are unfinished",
            Refusal::TooLarge => return write!(f, "a command may have at most {MAX_COMMAND_BYTES} bytes"),
            Refusal::LeadershipLost => "this node stopped leading; the command may still be applied",
            Refusal::ResultLost => "the command was applied, but its result is lost in a snapshot",
            Refusal::Expired => "no leader confirmed the removal within ten election timeouts",
            Refusal::Replaced => "the opposite change or another transfer was asked for later",
            Refusal::LastVoter => "the last voter can't be removed",
            Refusal::Id(error) => return error.fmt(f),
            Refusal::AboveLimit { bytes, limit } => {
                return write!(f, "the command has {bytes} bytes, above the limit of {limit} that was set");
            }
            Refusal::Foreign => {
                "the node belongs to another cluster; to add it, move its stored state away and start it with `join`"
            }
            Refusal::NotVoter => "only another voter can take the leadership over",
            Refusal::EarlierRelease => {
                "the target or the leader runs an earlier release, which has no transfer; upgrade it first"
            }
            Refusal::NotTransferred => "the target did not take over within three election timeouts",
            Refusal::Stopped => "the node has stopped; the request may still take effect",
        })
    }
}

impl Error for FormatError {}
impl Error for IdError {}
impl Error for StartError {}
impl Error for InitializeError {}
impl Error for ReceiveError {}
impl Error for Refusal {}

impl From<IdError> for StartError {
    fn from(error: IdError) -> StartError {
        StartError::Id(error)
    }
}

impl From<IdError> for ReceiveError {
    fn from(error: IdError) -> ReceiveError {
        ReceiveError::Id(error)
    }
}
