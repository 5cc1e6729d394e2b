//! Founding a cluster, and what a node does when it meets another one.
//!
//! A cluster has an identity, which every packet carries. Its founders are entry 1 of the log, so later members learn
//! them too (D 4.4 begins with a single founder). All listed founders that are initialized write the same entry. Without
//! a list, the nodes ask each other first, which Raft doesn't cover: nodes that can't reach each other may found two
//! clusters, which then stay apart.
//!
//! An empty node can't tell a new cluster from one whose storage it has lost. So it founds a cluster only after
//! [`Replica::initialize`]. The other listed founders join with an empty log, and get entry 1 from their leader. They
//! vote before that, but start no election, so empty nodes never elect one of themselves.
//!
//! The lower 48 bits of an identity are the hash of the listed founders, or else random. A single founder adds 16 random
//! bits above them, because it would found the same cluster again whenever it starts empty.
//!
//! When nodes of two such clusters meet, a node is free to move to the other cluster if it has no commands and has
//! never shared a cluster with another voter. If both are free, the node with the greater id moves.

use std::sync::Arc;

use super::content::Header;
use super::disks::Disk;
use super::encoding::hash;
use super::item::Members;
use super::machine::Machine;
use super::members::Goal;
use super::packet::{Body, Envelope};
use super::peers::{ME, Peer};
use super::{
    Event, IdError, InitializeError, NodeId, Notice, ReceiveError, Record, Replica, Settings, StartError,
};
use crate::raft::{Configuration, Durable, Entry, Index, Input, Payload, ServerId, Term, Time};

/// The bits of an identity that the founders determine.
const LIST_BITS: u64 = (1 << 48) - 1;

/// The upper bits of a cluster that [`Replica::recover`] has founded. It has no list of founders.
const RECOVERED: u64 = !LIST_BITS;

/// What [`Replica::initialize`] does at this start of a node.
pub(super) enum Initialization {
    /// It founds the cluster of these listed founders, and gives it this identity.
    Listed(u64, Arc<Configuration>),
    /// It lets the node found a cluster with the greeted nodes.
    ByGreeting,
    /// It does nothing, because the node has founded its cluster or is trying to.
    Begun,
    Refused(InitializeError),
}

impl Replica {
    /// Lets this empty node found a new cluster. Call it only at the cluster's very first start, because a node that
    /// has lost its storage would otherwise found a second cluster.
    ///
    /// One of the [founders](Settings::founders) founds the cluster at once. Without founders, the node founds the
    /// cluster after an election timeout, with the nodes that it has [greeted](Replica::greet) by then. In both cases,
    /// one call at any of those nodes is enough, and calls at several of them found one cluster.
    ///
    /// It does nothing if the node has founded or joined a cluster since its start.
    ///
    /// # Errors
    /// If the node started from the records of a cluster, or its settings forbid it to found one.
    pub fn initialize(&mut self) -> Result<(), InitializeError> {
        match &self.initialization {
            Initialization::Refused(error) => return Err(*error),
            Initialization::Listed(cluster, founders) if self.cluster == 0 => {
                self.enter_cluster(*cluster, Some(Payload::Configuration(founders.clone())));
            }
            Initialization::ByGreeting => {
                // The greeted nodes need time to answer, and to learn that this node may found the cluster.
                self.found_at = self.found_at.max(self.now + self.settings.min_timeout);
                self.tick_now();
            }
            Initialization::Listed(..) | Initialization::Begun => {}
        }
        self.initialization = Initialization::Begun;
        Ok(())
    }

    /// Starts a survivor as the only voter of a new cluster, after a majority was lost for good.
    ///
    /// The cluster has all entries of these records, also unconfirmed ones, and a new identity, so it refuses the old
    /// nodes. That lasts once the first [`Event::Write`] is stored; from then on use [`start`](Replica::start).
    ///
    /// # Errors
    /// Those of `start`, or if the records are of no cluster.
    pub fn recover(
        id: &str,
        settings: Settings,
        records: &[Record],
        seed: u64,
        now: Time,
    ) -> Result<Replica, StartError> {
        let mut replica = Replica::start(id, settings.join(), records, seed, now)?;
        if replica.cluster == 0 {
            return Err(StartError::NothingToRecover);
        }
        let mut durable = replica.server.durable();
        (durable.current_term, durable.voted_for) = (durable.current_term.next(), None);
        let payload = Payload::Configuration(only_this_node().into());
        durable.log.append(Entry { term: durable.current_term, stamp: Time(0), payload });
        (replica.cluster, replica.known_commit) = (RECOVERED | replica.random.token(), Index(0));
        // They describe the old cluster.
        replica.events.clear();
        replica.replace_server(&durable);
        Ok(replica)
    }

    /// Goes on in the stored cluster, or prepares for [`Replica::initialize`].
    pub(super) fn enter_first_cluster(&mut self, is_new: bool) -> Result<(), IdError> {
        let members = Members { voters: self.settings.founders.clone(), learners: Vec::new() };
        let founders = self.peers.number_members(&members)?;
        // A sum doesn't depend on the order. Hashing twice keeps similar ids from adding up to the same sum.
        let hashes =
            founders.voters.iter().map(|node| hash(&hash(self.peers[*node].id.as_bytes()).to_be_bytes()));
        let listed = (hashes.fold(0, u64::wrapping_add) >> 16).max(1);
        self.initialization = self.plan_initialization(&founders, listed);
        if !is_new {
            // Each restart begins a new session, whose id (`Session::start`) goes into every command. Store that id
            // first, so that the session after the next restart gets a higher id and isn't ignored as an older one.
            self.writes.start_over();
        }
        if !founders.voters.is_empty() && (1..RECOVERED).contains(&self.cluster) && !self.has_list_of(listed)
        {
            self.emit(Event::Notice(Notice::OtherFounders));
        }
        self.report_status();
        Ok(())
    }

    fn plan_initialization(&mut self, founders: &Arc<Configuration>, listed: u64) -> Initialization {
        match founders.voters.len() {
            _ if self.cluster != 0 => Initialization::Refused(InitializeError::HasCluster),
            _ if self.settings.joins => Initialization::Refused(InitializeError::Joins),
            0 => Initialization::ByGreeting,
            _ if !founders.is_voter(ME) => Initialization::Refused(InitializeError::NotListed),
            1 => Initialization::Listed((1 + self.random.token() % 0xfffe) << 48 | listed, founders.clone()),
            _ => Initialization::Listed(listed, founders.clone()),
        }
    }

    /// Whether this node is initialized, and has no cluster yet.
    pub(super) fn is_founding(&self) -> bool {
        self.cluster == 0 && matches!(self.initialization, Initialization::Begun)
    }

    /// Asks the greeted nodes for their cluster. An initialized node founds one if most of them have none either, no
    /// node has reported one lately, and no initialized node has a smaller id. All that answered are voters, so it still
    /// needs their votes.
    pub(super) fn try_founding(&mut self) {
        if self.cluster != 0 || self.is_firm {
            return;
        }
        let mut founders = only_this_node();
        let mut greeted = 1;
        for node in self.peers.numbers().skip(1) {
            if self.peers[node].is_greeted {
                greeted += 1;
                self.writes.hold(node, Body::Hello);
            }
            if self.now < self.peers[node].new_until {
                founders.voters.insert(node);
            }
        }
        let goes_first = |other: &Peer| other.is_founding && other.id < self.peers[ME].id;
        let is_first =
            self.is_founding() && !founders.voters.iter().any(|node| goes_first(&self.peers[*node]));
        if is_first && self.now >= self.found_at && founders.voters.len() * 2 > greeted {
            let cluster = self.random.token();
            self.enter_cluster(cluster, Some(Payload::Configuration(founders.into())));
            self.step(Input::ElectionTimeout);
        }
    }

    /// Compares the sender's cluster with this node's, and joins it if this node has to yield. Returns whether the
    /// packet is for the cluster that this node is in now, or for another founding of it.
    pub(super) fn meet(&mut self, from: ServerId, envelope: &Envelope) -> Result<bool, ReceiveError> {
        if matches!(envelope.body, Body::Hello) {
            self.writes.hold(from, Body::HelloReply);
        }
        if envelope.cluster == 0 {
            // It must last until the next tick, when the answers are counted.
            self.peers[from].new_until = self.now + self.settings.min_timeout + self.settings.heartbeat;
            self.peers[from].is_founding = !envelope.is_firm;
            return Ok(false);
        }
        self.peers[from].new_until = Time(0);
        self.found_at = self.now + self.settings.max_timeout;
        if self.has_list_of(envelope.cluster) {
            return Ok(true);
        }
        match (self.yields_to(&envelope.from, envelope.is_firm), envelope.body.invites()) {
            (true, true) => self.enter_cluster(envelope.cluster, None),
            (false, _) if envelope.is_firm => {
                self.refuse_foreign(from);
                return Err(ReceiveError::Foreign(envelope.from.clone()));
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn has_list_of(&self, cluster: u64) -> bool {
        self.cluster != 0 && (self.cluster ^ cluster) & LIST_BITS == 0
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
    pub(super) fn enter_cluster(&mut self, cluster: u64, founders: Option<Payload>) {
        let mut durable = Durable::new(Configuration::default());
        (durable.current_term, durable.voted_for) =
            (self.server.current_term.max(Term(1)), self.server.voted_for);
        if let Some(payload) = founders {
            durable.log.append(Entry { term: Term(1), stamp: Time(0), payload });
        }
        (self.cluster, self.disk, self.machine) = (cluster, self.random.token(), Machine::default());
        (self.known_commit, self.mark, self.was_voter) = (Index(0), Default::default(), false);
        for node in self.peers.numbers() {
            (self.peers[node].disk, self.peers[node].history) = (Disk::default(), None);
            if self.peers[node].is_greeted && self.peers[node].wish.is_none() {
                self.add_wish(node, Goal::Member, None);
            }
        }
        self.replace_server(&durable);
    }
}

fn only_this_node() -> Configuration {
    let mut configuration = Configuration::default();
    configuration.voters.insert(ME);
    configuration
}

/// Whether an entry holds a caller's command.
pub(super) fn holds_data(entry: &Entry) -> bool {
    let Payload::Command(command) = &entry.payload else { return false };
    !matches!(Header::split(command), Some((Header::Disk { .. }, _)))
}
