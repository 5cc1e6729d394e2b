//! Makes sure that one name is one disk.
//!
//! Raft counts votes and copies by name, so two machines under one name can make two majorities. Gossip can't prevent
//! that: two members may each hear of another machine first. So the leader records a new server's disk in the log, and
//! adds the server only after that entry is committed. Hence:
//!
//! 1. A server whose configuration has the name also has that entry, and takes frames only from that disk.
//! 2. No other disk ever gets a log, so none can be a candidate.
//! 3. A server that lags may believe in the wrong disk. The right one says that it is agreed, and is believed.

use std::collections::BTreeSet;

use super::Node;
use crate::host::system_command;
use crate::live::frame::Contact;
use crate::live::journal::{Admin, JournalEvent};
use crate::raft::membership::Change;
use crate::raft::{Index, Micros, ServerId, Term};
use crate::sim::statement::Refused;
use crate::store::system::{Disks, SystemCommand};

#[derive(Debug, Default)]
pub(super) struct KnownDisks {
    /// What the store, the log and other servers say is agreed.
    agreed: Disks,
    /// The configuration's index and term, and the number of disks in the store, when they were last read.
    read_at: Option<(Index, Option<Term>, Option<usize>)>,
}

impl Admin {
    /// Returns the servers that the instruction would make members.
    pub fn new_members(&self) -> BTreeSet<ServerId> {
        match self {
            Admin::Change(Change::Add { server, .. }) => [*server].into(),
            Admin::Change(Change::Reconfigure(voters)) => voters.clone(),
            Admin::Change(Change::Promote(_) | Change::Demote(_) | Change::Remove(_))
            | Admin::Transfer(_)
            | Admin::Snapshot => BTreeSet::new(),
        }
    }
}

impl Node {
    /// Returns the disk that the cluster has agreed on for a name, or `None` if this server knows of none.
    pub fn agreed_disk(&self, id: ServerId) -> Option<u64> {
        self.disks.agreed.get(&id.0).copied()
    }

    /// Whether to take a frame from a disk that calls itself `from`. `is_agreed` is set if its own log says so.
    pub fn admit(&mut self, from: ServerId, disk: u64, is_agreed: bool) -> bool {
        if is_agreed && self.is_alone_without(from) {
            let id = self.current.server;
            self.output.failure = Some(format!(
                "{id}'s folder is an old copy, from before {from} joined, so this server ends. Writes that it has \
                 confirmed since are only in this folder. `remove {id}` at another server, and join with a new name \
                 and a new --dir"
            ));
            return false;
        }
        if is_agreed && self.agreed_disk(from).is_none() {
            self.disks.agreed.insert(from.0, disk);
            self.forget_wrong_contacts();
        }
        let known = self.agreed_disk(from).or_else(|| Some(self.contacts.get(&from)?.disk_id));
        known.is_none_or(|known| known == disk)
    }

    /// Whether this server is the only voter, and neither its log nor its store records a disk id for `other`.
    ///
    /// Nothing can be committed without the only voter. So if `other` says that its disk id is committed, this server
    /// must be running on an old copy of its folder, made before `other` joined.
    fn is_alone_without(&self, other: ServerId) -> bool {
        let (server, store) = (&self.host().server, &self.host().store);
        let mut logged =
            server.log.iter().filter_map(|(_, entry)| system_command(&entry.payload)?.into_disks());
        server.configuration().voters == [server.id].into()
            && !store.disks().is_some_and(|disks| disks.contains_key(&other.0))
            && !logged.any(|disks| disks.contains_key(&other.0))
    }

    /// Appends an entry with the disks of these servers, unless this server doesn't lead.
    ///
    /// If `format` is newer than the log's, the entry begins it. So check first that all of `servers` can read it.
    /// Nothing is appended then if a member is not among them.
    pub fn record_disks(&mut self, servers: &BTreeSet<ServerId>, format: u8, uptime: Micros) {
        let disks: Disks =
            servers.iter().filter_map(|id| Some((id.0, self.contacts.get(id)?.disk_id))).collect();
        let host = self.host();
        let begins_format = format > host.store.log_format();
        let is_covered = |id: &ServerId| disks.contains_key(&id.0) || !begins_format;
        if host.server.is_leader() && host.server.configuration().members().iter().all(is_covered) {
            let command =
                if begins_format && format == 3 { SystemCommand::BeginFormat3 } else { SystemCommand::Disks };
            self.handle(JournalEvent::Proposed(command(disks).encode()), self.time(uptime));
        }
    }

    /// Notes where a server is, unless something newer is known or the name belongs to another disk.
    pub fn add_contact(&mut self, id: ServerId, contact: Contact) {
        let is_newer = |known: &Contact| known.disk_id == contact.disk_id && known.starts < contact.starts;
        let may_have_name = self.agreed_disk(id).is_none_or(|disk| disk == contact.disk_id);
        let own = self.own_contact();
        // A folder and its copy count their starts alike.
        let is_copy = own.disk_id == contact.disk_id && own.starts <= contact.starts && *own != contact;
        if id == self.current.server && is_copy {
            self.output.failure = Some(format!(
                "{id} was also started at {}, from {}. One of the two folders is a copy, and they must never both run, \
                 so this server ends",
                contact.address, contact.folder
            ));
        } else if may_have_name && self.contacts.get(&id).is_none_or(is_newer) {
            self.contacts.insert(id, contact);
            self.output.contacts = Some(self.contacts.clone());
            self.gossip_at = self.current.at;
        }
    }

    /// Whether the log has format 2 and no applied entry gives this name a disk.
    pub(super) fn lacks_agreed_disk(&self, id: ServerId) -> bool {
        self.host().store.disks().is_some_and(|disks| !disks.contains_key(&id.0))
    }

    pub(super) fn check_new_members(&self, admin: &Admin) -> Result<(), Refused> {
        match admin.new_members().into_iter().find(|id| self.lacks_agreed_disk(*id)) {
            Some(id) if self.host().server.is_leader() => Err(Refused::UnknownDisk(id)),
            Some(_) | None => Ok(()),
        }
    }

    /// Reads the agreed disks again if the configuration or the store's disks have changed.
    pub(super) fn refresh_disks(&mut self) {
        let (server, applied) = (&self.host().server, self.host().store.disks());
        let index = server.configuration_index();
        let read_at = Some((index, server.log.term(index), applied.map(Disks::len)));
        if read_at == self.disks.read_at {
            return;
        }
        let mut agreed = self.disks.agreed.clone();
        // After a restart nothing is known to be committed. But a member's entry was before the member was added.
        let earlier = server.log.iter().rev().filter(|(at, _)| *at < index);
        for disks in earlier.filter_map(|(_, entry)| system_command(&entry.payload)?.into_disks()) {
            agreed.extend(disks.into_iter().filter(|(id, _)| server.configuration().contains(ServerId(*id))));
        }
        agreed.extend(applied.into_iter().flatten());
        self.disks = KnownDisks { agreed, read_at };
        self.forget_wrong_contacts();
    }

    fn forget_wrong_contacts(&mut self) {
        let (before, own, agreed) = (self.contacts.len(), self.current.server, &self.disks.agreed);
        self.contacts.retain(|id, contact| {
            *id == own || agreed.get(&id.0).is_none_or(|disk| *disk == contact.disk_id)
        });
        if self.contacts.len() < before {
            self.output.contacts = Some(self.contacts.clone());
        }
    }
}
