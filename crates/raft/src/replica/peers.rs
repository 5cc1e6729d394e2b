//! The nodes that a replica has met, and its own numbering of their ids.
//!
//! The core knows servers by number. Each node numbers ids as it meets them, and everything that leaves it has ids
//! instead. So nobody has to agree on the numbers.

use std::ops::{Index, IndexMut};

use super::commands::Appended;
use super::disks::Disk;
use super::history::KnownHistory;
use super::members::Wish;
use super::network::ReplayWindow;
use super::stalls::Stall;
use super::{IdError, MAX_ID_BYTES, MAX_IDS, NodeId};
use crate::raft::{Index as LogIndex, ServerId, Time};

/// Every node's number for itself.
pub(super) const ME: ServerId = ServerId(1);

/// What is known of another node, or of this one.
#[derive(Default)]
pub(super) struct Peer {
    pub id: NodeId,
    pub disk: Disk,
    /// The number of the latest packet sent to it.
    pub sent: u64,
    pub received: ReplayWindow,
    /// When a packet of it last counted; zero if none did.
    pub heard_at: Time,
    /// It counts as having no cluster until this time.
    pub new_until: Time,
    /// Whether it was trying to found a cluster when it last reported having none.
    pub is_founding: bool,
    /// Whether the caller's latest word on it was that it should be a member.
    pub is_greeted: bool,
    pub wish: Option<Wish>,
    /// Its latest command that this node appended as leader.
    pub appended: Appended,
    /// Whether its latest packet was from a release without histories and transfers; `None` before the first.
    pub is_earlier_release: Option<bool>,
    pub history: Option<KnownHistory>,
    /// Its progress, while this node leads.
    pub stall: Stall,
    /// Since when it refuses entries that it has confirmed; `None` if it doesn't.
    pub refuses_since: Option<Time>,
    /// The size of the latest entries or snapshot chunk sent to it.
    pub last_data_bytes: usize,
    /// The snapshot's index and the offset of the latest chunk sent to it, and when that may be repeated.
    pub last_chunk: ((LogIndex, u64), Time),
}

/// All known nodes, indexed by their number.
pub(super) struct Peers {
    all: Vec<Peer>,
    /// The numbers, sorted by id.
    by_id: Vec<ServerId>,
    /// Where the numbers of packets begin. It is random, so that the packets of two starts don't look like copies.
    first_packet: u64,
}

impl Peers {
    pub fn new(own_id: &str, first_packet: u64) -> Result<Peers, IdError> {
        let mut peers = Peers { all: Vec::new(), by_id: Vec::new(), first_packet };
        peers.number(own_id).map(|_| peers)
    }

    /// Returns the number of an id, and assigns one to a new id.
    pub fn number(&mut self, id: &str) -> Result<ServerId, IdError> {
        let position = match self.by_id.binary_search_by(|number| (*self[*number].id).cmp(id)) {
            Ok(position) => return Ok(self.by_id[position]),
            Err(_) if id.len() > MAX_ID_BYTES => return Err(IdError::TooLong),
            Err(_) if self.all.len() == MAX_IDS => return Err(IdError::TooMany),
            Err(position) => position,
        };
        self.all.push(Peer { id: id.into(), sent: self.first_packet, ..Peer::default() });
        self.by_id.insert(position, ServerId(self.all.len() as u16));
        Ok(self.by_id[position])
    }

    pub fn id(&self, number: ServerId) -> NodeId {
        self[number].id.clone()
    }

    /// Returns the numbers that are assigned now, beginning with [`ME`].
    pub fn numbers(&self) -> impl Iterator<Item = ServerId> + use<> {
        (1..=self.all.len() as u16).map(ServerId)
    }
}

impl Index<ServerId> for Peers {
    type Output = Peer;

    fn index(&self, number: ServerId) -> &Peer {
        &self.all[usize::from(number.0) - 1]
    }
}

impl IndexMut<ServerId> for Peers {
    fn index_mut(&mut self, number: ServerId) -> &mut Peer {
        &mut self.all[usize::from(number.0) - 1]
    }
}
