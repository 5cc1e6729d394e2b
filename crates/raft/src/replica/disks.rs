//! Recognises a member that has lost its stored state.
//!
//! Raft has no such failure: a server that forgets its vote or its entries must come back under a new id (D 3.8). Here
//! the id stays, and a random disk number in every packet tells the two apart. The leader puts each member's number
//! into the log. When it changes, the member's votes and confirmations are ignored. The leader takes it out of the
//! voters, logs the new number, and promotes it like any learner.
//!
//! The member itself may not know what it has lost. While it catches up, its log passes through old configurations, in
//! which it may be the only voter. So no node starts an election while it lacks entries that it knows to be committed.

use serde::{Deserialize, Serialize};

use super::commands::UNANSWERED;
use super::content::Header;
use super::history::Mark;
use super::packet::{Body, Envelope};
use super::peers::{ME, Peers};
use super::{Event, IdError, NodeId, Notice, Replica};
use crate::raft::quorum::majority;
use crate::raft::{Index, ServerId, Term};

/// What is known of a node's disk. Zero means unknown.
#[derive(Default)]
pub(super) struct Disk {
    /// The number with which the node counts.
    accepted: u64,
    /// The committed entry that names `accepted`; zero if it is only from the node's first packet.
    index: Index,
    /// The number in the node's latest packet.
    pub seen: u64,
    /// The term in which this node, as leader, last appended a number for it, and that number.
    appended: (Term, u64),
}

impl Disk {
    pub fn has_changed(&self) -> bool {
        self.seen != 0 && self.seen != self.accepted
    }

    /// Whether the log lacks the number that the node uses.
    pub fn needs_entry(&self) -> bool {
        self.has_changed() || self.seen != 0 && self.index == Index(0)
    }
}

/// A node's accepted disk number, as it is stored in records and snapshots.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct KnownDisk {
    node: NodeId,
    number: u64,
    index: Index,
}

impl KnownDisk {
    pub(super) fn new(node: &str, number: u64, index: Index) -> KnownDisk {
        KnownDisk { node: node.into(), number, index }
    }

    pub(super) fn is_in_log_up_to(&self, last: Index) -> bool {
        Index(0) < self.index && self.index <= last
    }
}

impl Peers {
    pub fn known_disks(&self) -> Vec<KnownDisk> {
        let peers = self.numbers().map(|number| &self[number]).filter(|peer| peer.disk.accepted != 0);
        peers.map(|peer| KnownDisk::new(&peer.id, peer.disk.accepted, peer.disk.index)).collect()
    }

    /// Returns the applied marks that are kept.
    pub fn marks(&self) -> impl Iterator<Item = Mark> {
        let peers = self.numbers().map(|number| &self[number]);
        peers.filter_map(|peer| Mark::from_disk(&peer.id, peer.disk.accepted, peer.disk.index))
    }

    /// Accepts a disk number unless a later one is known. Returns whether it did.
    pub fn learn_disk(&mut self, known: &KnownDisk) -> Result<bool, IdError> {
        let node = self.number(&known.node)?;
        let disk = &mut self[node].disk;
        if disk.accepted != 0 && known.index <= disk.index {
            return Ok(false);
        }
        (disk.accepted, disk.index) = (known.number, known.index);
        Ok(true)
    }
}

impl Replica {
    /// Notes what a packet of this cluster says about disks. Returns whether the packet may be handled.
    pub(super) fn check_disks(&mut self, from: ServerId, envelope: &Envelope) -> bool {
        self.see_disk(from, envelope.disk);
        self.known_commit = self.known_commit.max(envelope.committed);
        if envelope.receiver_disk == 0 || envelope.receiver_disk == self.disk {
            return !envelope.body.counts_towards_majority() || self.may_count(from);
        }
        // It may be from before the loss, with an old commit index. The answer tells the sender of the new disk.
        if !matches!(envelope.body, Body::HelloReply) {
            self.writes.hold(from, Body::HelloReply);
        }
        false
    }

    /// Whether this node lacks entries that are committed. In Raft it would lose every election anyway.
    pub(super) fn lacks_committed_entries(&self) -> bool {
        self.server.log.last_index() < self.known_commit
    }

    /// Whether this node is a voter, and the log has its disk number. The leader logs a new number only while the node
    /// is a learner, so a node that lost its state has then been promoted again.
    pub(super) fn votes_with_own_disk(&self) -> bool {
        let disk = &self.peers[ME].disk;
        disk.accepted == self.disk && disk.index > Index(0) && self.server.configuration().is_voter(ME)
    }

    fn see_disk(&mut self, from: ServerId, number: u64) {
        let disk = &mut self.peers[from].disk;
        let previous = std::mem::replace(&mut disk.seen, number);
        if previous == number {
            return;
        }
        self.members_are_settled = false;
        if disk.accepted == 0 {
            disk.accepted = number;
            self.writes.add_disks();
        } else if disk.has_changed() {
            // A node draws another number whenever it changes its cluster, which is usual while clusters merge.
            let has_counted = disk.index > Index(0) || self.server.configuration().is_voter(from);
            self.server.forget_progress(from, self.now);
            if has_counted {
                self.emit(Event::Notice(Notice::LostState(self.peers.id(from))));
            }
        }
    }

    /// Whether a node's vote or confirmation may go to the core.
    ///
    /// A voter with a changed disk counts in two cases. If it is the only one and the number of voters is even, any two
    /// majorities still share an intact voter. If too few intact voters are left for a majority, waiting would never
    /// end, so just enough others count that every intact voter is needed.
    fn may_count(&self, from: ServerId) -> bool {
        let has_changed = |node: &&ServerId| **node != ME && self.peers[**node].disk.has_changed();
        if !has_changed(&&from) {
            return true;
        }
        let voters = &self.server.configuration().voters;
        let changed = voters.iter().filter(has_changed).count();
        let is_harmless = changed == 1 && voters.len().is_multiple_of(2);
        let counted =
            if is_harmless { 1 } else { majority(voters.len()).saturating_sub(voters.len() - changed) };
        // From the end, because the leader demotes them from the beginning.
        voters.iter().rev().filter(has_changed).take(counted).any(|voter| *voter == from)
    }

    /// Appends a member's disk number, if the log lacks it. A voter's number isn't replaced: it must be demoted first.
    pub(super) fn append_disk(&mut self, node: ServerId) {
        if node == ME {
            self.peers[ME].disk.seen = self.disk;
        }
        let (peer, configuration) = (&self.peers[node], self.server.configuration());
        let entry = (self.server.current_term, peer.disk.seen);
        let must_wait = node != ME && peer.disk.has_changed() && configuration.is_voter(node);
        if !configuration.contains(node)
            || !peer.disk.needs_entry()
            || must_wait
            || peer.disk.appended == entry
        {
            return;
        }
        let command = Header::Disk { node: &peer.id, disk: peer.disk.seen }.join(&[]);
        if self.append(UNANSWERED, command).is_ok() {
            self.peers[node].disk.appended = entry;
        }
    }

    /// Accepts a committed disk number.
    pub(super) fn accept_disk(&mut self, known: &KnownDisk) {
        // Without room for the id, this node can't receive its packets either.
        let Ok(node) = self.peers.number(&known.node) else { return };
        let previous = self.peers[node].disk.accepted;
        if self.peers.learn_disk(known) != Ok(true) {
            return;
        }
        if previous != known.number {
            self.server.forget_progress(node, self.now);
        }
        self.peers[node].disk.appended = Default::default();
        self.members_are_settled = false;
        self.writes.add_disks();
        self.refresh_mark();
    }
}
