//! Turns the core's writes into records, holds packets back until they are stored, and reads records at a start.

use std::collections::VecDeque;
use std::sync::Arc;

use super::encoding::Blob;
use super::packet::Body;
use super::peers::{ME, Peers};
use super::record::{Base, Changes};
use super::sessions::Session;
use super::{Event, IdError, Record, Replica, StartError};
use crate::raft::effect::{Snapshot, Write, WriteId};
use crate::raft::log::{Log, Prefix};
use crate::raft::{Configuration, Durable, Entry, Index, Input, ServerId, Time};

/// The maximum number of packets that wait for a write. If the disk hangs, the oldest are lost.
const MAX_HELD_PACKETS: usize = 1 << 16;

/// The writes of a node, numbered from 1. One is under way at a time, and the next takes all changes made meanwhile.
#[derive(Default)]
pub(super) struct Writes {
    /// The write that has the latest change.
    wanted: u64,
    begun: u64,
    done: u64,
    /// The entries that have changed since the last write began, and the index of the first. `None` if there are none,
    /// or if the next write is whole.
    changed: Option<(Index, Vec<Entry>)>,
    /// Whether the next write replaces all earlier ones.
    is_whole: bool,
    has_new_disks: bool,
    /// No write begins before this time.
    retry_at: Time,
    /// The core's writes, each with the write that has its changes.
    unsynced: VecDeque<(u64, WriteId)>,
    /// Packets, each with the write that it waits for.
    held: VecDeque<(u64, ServerId, Body)>,
}

impl Writes {
    /// Adds a write of the core to the next record.
    pub fn add(&mut self, id: WriteId, write: Write) {
        self.wanted = self.begun + 1;
        self.is_whole |= write.snapshot.is_some();
        match (&mut self.changed, write.entries) {
            _ if self.is_whole => self.changed = None,
            (Some((first, earlier)), Some((from, mut entries))) if *first < from => {
                earlier.truncate((from.0 - first.0) as usize);
                earlier.append(&mut entries);
            }
            (_, Some(replacement)) => self.changed = Some(replacement),
            (_, None) => {}
        }
        self.unsynced.push_back((self.wanted, id));
    }

    /// Adds the disks of the members to the next record.
    pub fn add_disks(&mut self) {
        (self.wanted, self.has_new_disks) = (self.begun + 1, true);
    }

    /// Makes the next record whole, and drops everything that waited for earlier ones.
    pub fn start_over(&mut self) {
        (self.wanted, self.is_whole, self.changed) = (self.begun + 1, true, None);
        self.unsynced.clear();
        self.held.clear();
    }

    /// Returns the number of the write that is under way.
    pub fn under_way(&self) -> Option<u64> {
        (self.begun > self.done).then_some(self.begun)
    }

    /// Holds a packet until all changes so far are stored.
    pub fn hold(&mut self, to: ServerId, body: Body) {
        if self.held.len() == MAX_HELD_PACKETS {
            self.held.pop_front();
        }
        self.held.push_back((self.wanted, to, body));
    }

    /// Removes the next packet that may be sent.
    pub fn release(&mut self) -> Option<(ServerId, Body)> {
        self.held.pop_front_if(|(write, ..)| *write <= self.done).map(|(_, to, body)| (to, body))
    }
}

impl Replica {
    /// Reports that the record of the latest [`Event::Write`] is stored.
    pub fn written(&mut self) {
        let done = self.writes.begun;
        self.writes.done = done;
        self.needs_poll = true;
        while let Some((_, id)) = self.writes.unsynced.pop_front_if(|(write, _)| *write <= done) {
            self.step(Input::Synced(id));
        }
    }

    /// Reports that the record of the latest [`Event::Write`] may or may not be stored.
    ///
    /// The node steps down and sends nothing. After each election timeout it tries a record that replaces all others,
    /// and it goes on when one is stored.
    pub fn write_failed(&mut self) {
        self.step_down();
        self.writes.done = self.writes.begun;
        self.writes.retry_at = self.now + self.settings.min_timeout;
    }

    /// Asks for a write, if something has changed and none is under way.
    pub(super) fn begin_write(&mut self) {
        let Writes { wanted, begun, done, retry_at, .. } = self.writes;
        if wanted > done && begun == done && self.now >= retry_at {
            self.writes.begun += 1;
            let record = Record(Box::new(self.take_changes()));
            self.emit(Event::Write { record });
        }
    }

    fn take_changes(&mut self) -> Changes {
        let log = &self.server.log;
        let is_whole = std::mem::take(&mut self.writes.is_whole);
        let has_disks = std::mem::take(&mut self.writes.has_new_disks) || is_whole;
        let (first, entries) = if is_whole {
            (log.first_index(), log.copy(log.first_index(), usize::MAX))
        } else {
            self.writes.changed.take().unwrap_or((log.last_index().next(), Vec::new()))
        };
        Changes {
            serial: (self.session.start, self.writes.begun),
            term: self.server.current_term,
            vote: self.server.voted_for.map(|candidate| self.peers.id(candidate)),
            known_commit: self.known_commit,
            base: is_whole.then(|| self.base()),
            disks: if has_disks { self.peers.known_disks() } else { Vec::new() },
            items: entries.into_iter().map(|entry| self.peers.name_entry(entry)).collect(),
            first,
        }
    }

    fn base(&self) -> Base {
        let prefix = &self.server.log.prefix;
        Base {
            node: self.peers.id(ME),
            cluster: self.cluster,
            disk: self.disk,
            storage: self.session.storage,
            term: prefix.term,
            members: self.peers.name_members(&prefix.configuration),
            snapshot: self.server.snapshot.as_ref().map(|snapshot| Blob(snapshot.data.clone())),
        }
    }
}

/// What a node's records add up to. The numbers are zero for a new node.
pub(super) struct Stored {
    pub durable: Durable,
    pub cluster: u64,
    pub disk: u64,
    /// The session of the previous start.
    pub session: Session,
    pub known_commit: Index,
}

impl Stored {
    /// Reads the last record that replaces all, and those after it.
    pub fn read(records: &[Record], peers: &mut Peers) -> Result<Stored, StartError> {
        let (durable, session) = (Durable::new(Configuration::default()), Session::default());
        let mut stored = Stored { durable, cluster: 0, disk: 0, session, known_commit: Index(0) };
        let mut expected = None;
        let last_whole = records.iter().rposition(Record::replaces_all).unwrap_or(0);
        for (position, Record(changes)) in records.iter().enumerate().skip(last_whole) {
            match &changes.base {
                Some(base) if base.node != peers[ME].id => {
                    return Err(StartError::OtherNode(base.node.clone()));
                }
                Some(base) => stored.read_base(base, changes.first, peers)?,
                None if expected != Some(changes.serial) => return Err(StartError::OutOfOrder(position)),
                None => {}
            }
            stored.read_changes(changes, peers)?;
            expected = Some((changes.serial.0, changes.serial.1 + 1));
        }
        Ok(stored)
    }

    fn read_base(&mut self, base: &Base, first: Index, peers: &mut Peers) -> Result<(), IdError> {
        let configuration = peers.number_members(&base.members)?;
        let prefix = Prefix { index: first.previous(), term: base.term, configuration };
        (self.cluster, self.disk, self.session.storage) = (base.cluster, base.disk, base.storage);
        self.durable.log = Log::after(prefix.clone());
        self.durable.snapshot = base.snapshot.clone().map(|data| Arc::new(Snapshot { prefix, data: data.0 }));
        Ok(())
    }

    fn read_changes(&mut self, changes: &Changes, peers: &mut Peers) -> Result<(), IdError> {
        (self.session.start, self.known_commit) = (changes.serial.0, changes.known_commit);
        self.durable.current_term = changes.term;
        self.durable.voted_for = changes.vote.as_ref().map(|id| peers.number(id)).transpose()?;
        self.durable.log.truncate(changes.first);
        for item in &changes.items {
            self.durable.log.append(peers.number_entry(item.clone())?);
        }
        changes.disks.iter().try_for_each(|known| peers.learn_disk(known).map(drop))
    }
}
