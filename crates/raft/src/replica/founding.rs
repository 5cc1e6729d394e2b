//! Founding a cluster, and what a node does when it meets another one.
//!
//! A cluster has an identity, which every packet carries. Its founders are entry 1 of the log, so later members learn
//! them too (D 4.4 begins with a single founder). Listed founders all write the same entry. Without a list, the nodes
//! ask each other first, which Raft doesn't cover: nodes that can't reach each other may found two clusters, which then
//! stay apart.

use super::content::Header;
use super::disks::Disk;
use super::encoding::hash;
use super::item::Members;
use super::machine::Machine;
use super::members::Goal;
use super::packet::{Body, Envelope};
use super::peers::ME;
use super::{IdError, NodeId, ReceiveError, Replica};
use crate::raft::{Configuration, Durable, Entry, Index, Input, Payload, ServerId, Term, Time};

impl Replica {
    /// Goes on in the stored cluster, or founds the listed one.
    pub(super) fn enter_first_cluster(&mut self) -> Result<(), IdError> {
        let members = Members { voters: self.settings.founders.clone(), learners: Vec::new() };
        let founders = self.peers.number_members(&members)?;
        if self.cluster == 0 && founders.is_voter(ME) {
            // A sum doesn't depend on the order. Hashing twice keeps similar ids from adding up to the same sum.
            let hashes =
                founders.voters.iter().map(|node| hash(&hash(self.peers[*node].id.as_bytes()).to_be_bytes()));
            let cluster = hashes.fold(0, u64::wrapping_add) >> 16;
            self.enter_cluster(cluster.max(1), Some(Payload::Configuration(founders)));
            return Ok(());
        }
        if self.session.start > 1 {
            // The count of starts must be stored before a command carries it.
            self.writes.start_over();
        }
        self.report_status();
        Ok(())
    }

    /// Asks the greeted nodes for their cluster. Founds one if most of them have none either, no node has reported one
    /// lately, and this node has the smallest id. All that answered are voters, so it still needs their votes.
    pub(super) fn try_founding(&mut self) {
        if self.cluster != 0 || self.is_firm {
            return;
        }
        let (mut founders, mut greeted) = (Configuration::default(), 1);
        founders.voters.insert(ME);
        for node in self.peers.numbers().skip(1) {
            if self.peers[node].is_greeted {
                greeted += 1;
                self.writes.hold(node, Body::Hello);
            }
            if self.now < self.peers[node].new_until {
                founders.voters.insert(node);
            }
        }
        let is_smallest = founders.voters.iter().all(|node| self.peers[ME].id <= self.peers[*node].id);
        if self.now >= self.found_at && founders.voters.len() * 2 > greeted && is_smallest {
            let cluster = self.random.token();
            self.enter_cluster(cluster, Some(Payload::Configuration(founders.into())));
            self.step(Input::ElectionTimeout);
        }
    }

    /// Compares the sender's cluster with this node's, and joins it if this node has to yield. Returns whether the
    /// packet is for the cluster that this node is in now.
    pub(super) fn meet(&mut self, from: ServerId, envelope: &Envelope) -> Result<bool, ReceiveError> {
        if matches!(envelope.body, Body::Hello) {
            self.writes.hold(from, Body::HelloReply);
        }
        if envelope.cluster == 0 {
            // It must last until the next tick, when the answers are counted.
            self.peers[from].new_until = self.now + self.settings.min_timeout + self.settings.heartbeat;
            return Ok(false);
        }
        self.peers[from].new_until = Time(0);
        self.found_at = self.now + self.settings.max_timeout;
        if envelope.cluster == self.cluster {
            return Ok(true);
        }
        match (self.yields_to(&envelope.from, envelope.is_firm), envelope.body.invites()) {
            (true, true) => self.enter_cluster(envelope.cluster, None),
            (false, _) if envelope.is_firm => return Err(ReceiveError::Foreign(envelope.from.clone())),
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn yields_to(&mut self, other: &NodeId, is_other_firm: bool) -> bool {
        self.cluster == 0 || !self.check_firm() && (is_other_firm || *other < self.peers[ME].id)
    }

    /// Returns whether this node must keep its cluster: it has data, or has voted together with others. That never
    /// ends.
    pub(super) fn check_firm(&mut self) -> bool {
        let (log, voters) = (&self.server.log, &self.server.configuration().voters);
        self.is_firm = self.is_firm
            || self.server.snapshot.is_some()
            || voters.len() > 1 && voters.contains(&ME) && log.last_index() > Index(1)
            || log.iter().any(|(_, entry)| holds_data(entry));
        self.is_firm
    }

    /// Starts over in a cluster, with an empty log or with its founders as the first entry.
    fn enter_cluster(&mut self, cluster: u64, founders: Option<Payload>) {
        let mut durable = Durable::new(Configuration::default());
        (durable.current_term, durable.voted_for) =
            (self.server.current_term.max(Term(1)), self.server.voted_for);
        if let Some(payload) = founders {
            durable.log.append(Entry { term: Term(1), stamp: Time(0), payload });
        }
        (self.cluster, self.disk, self.machine) = (cluster, self.random.token(), Machine::default());
        self.known_commit = Index(0);
        for node in self.peers.numbers() {
            self.peers[node].disk = Disk::default();
            if self.peers[node].is_greeted && self.peers[node].wish.is_none() {
                self.add_wish(node, Goal::Member, None);
            }
        }
        self.replace_server(&durable);
    }
}

/// Whether an entry holds a caller's command.
fn holds_data(entry: &Entry) -> bool {
    let Payload::Command(command) = &entry.payload else { return false };
    !matches!(Header::split(command), Some((Header::Disk { .. }, _)))
}
