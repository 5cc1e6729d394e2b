//! Finds what a caption points at. The picture draws that in full ink, and the rest lighter.
//!
//! A caption points only with exact names, which are the same in every language: a server such as `S2`, a client such as
//! `c1` or the name that a lesson gave it, and an entry such as `x = 1`, `SET x 1` or `entry 3`.

mod mentions;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use super::log::entry_command;
use crate::facts::{SavedEntries, log_of, lost_entries, request_in_entry};
use crate::raft::log::Entry;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::store::shown;
use crate::words::language::phrase;

pub use mentions::{Mention, Piece};

/// The number of entries at the end of each log that a caption can name by their commands or clients.
const MAX_SEARCHED_ENTRIES: usize = 64;

/// What a caption names at one moment of a run. The default names nothing, so it dims nothing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pointing {
    servers: BTreeSet<ServerId>,
    clients: BTreeSet<ClientId>,
    /// The named entries, and the latest entry of each named client.
    entries: BTreeSet<(Index, Term)>,
    /// The servers that hold one of those entries.
    holders: BTreeSet<ServerId>,
    /// The entries that are named by their commands, which the sentence shows as cells.
    cells: Vec<NamedEntry>,
    client_names: Vec<(ClientId, String)>,
    details: BTreeSet<Detail>,
    harm: Option<Place>,
    says_who_can_save: bool,
}

/// An entry that a caption names by its command.
#[derive(Clone, Debug, PartialEq)]
pub struct NamedEntry {
    /// The command as the logs show it, such as `x = 1`.
    pub label: String,
    /// The command as it is typed, such as `SET x 1`.
    pub typed: String,
    pub term: Term,
    pub is_saved: bool,
}

/// A place in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// An index in one server's log, which may have no entry there.
    Entry(ServerId, Index),
    Server(ServerId),
    Client(ClientId),
}

/// A kind of mark, or a part of the picture, that a slide draws only on demand.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// Which entries each server has applied.
    Applied,
    /// Where a log differs from the leader's.
    Differences,
    Disks,
    /// The leader's nextIndex and matchIndex.
    Progress,
    /// Each server's own commitIndex.
    Knowledge,
    Timers,
    Heartbeats,
    Data,
    Logs,
}

impl Detail {
    const ALL: [Detail; 9] = [
        Detail::Applied,
        Detail::Differences,
        Detail::Disks,
        Detail::Progress,
        Detail::Knowledge,
        Detail::Timers,
        Detail::Heartbeats,
        Detail::Data,
        Detail::Logs,
    ];

    /// Returns the beginnings of the words that ask for this detail, separated by commas: those that count in every
    /// language, and those of the reader's language.
    fn list_words(self) -> [&'static str; 2] {
        match self {
            Detail::Applied => ["lastapplied,applied,applies,apply", phrase!("pointing.applied").text()],
            Detail::Differences => ["≠", ""],
            Detail::Disks => ["disk", phrase!("pointing.disks").text()],
            Detail::Progress => ["nextindex,matchindex", ""],
            Detail::Knowledge => ["commitindex,leadercommit", phrase!("pointing.knowledge").text()],
            Detail::Timers => ["timer,timeout", phrase!("pointing.timers").text()],
            Detail::Heartbeats => ["heartbeat", phrase!("pointing.heartbeats").text()],
            Detail::Data => ["data", phrase!("pointing.data").text()],
            Detail::Logs => ["log", phrase!("pointing.logs").text()],
        }
    }
}

impl Pointing {
    /// Finds what a caption names. `client_names` are the names that a lesson has given to clients.
    pub fn find(caption: &str, cluster: &Cluster, client_names: &[(ClientId, String)]) -> Pointing {
        let mut pointing = Pointing { client_names: client_names.to_vec(), ..Pointing::default() };
        if caption.is_empty() {
            return pointing;
        }
        let recent = list_recent_entries(cluster);
        pointing.name_commands(caption, cluster, &recent);
        for piece in pointing.clone().split(caption) {
            match piece.mention {
                Some(Mention::Servers(first, last)) => {
                    let ids = cluster.machines.keys().filter(|id| (first..=last).contains(*id));
                    pointing.servers.extend(ids);
                }
                Some(Mention::Client(id)) => pointing.name_client(id, cluster, &recent),
                Some(Mention::Index(index)) => pointing.name_index(index, cluster),
                Some(Mention::Entry(_)) | None => {}
            }
        }
        for (id, machine) in &cluster.machines {
            if pointing.entries.iter().any(|(index, term)| log_of(machine).term(*index) == Some(*term)) {
                pointing.holders.insert(*id);
            }
        }
        let lowercase = caption.to_lowercase();
        let is_asked = |detail: &Detail| mentions::has_any_word(&lowercase, detail.list_words());
        pointing.details.extend(Detail::ALL.into_iter().filter(is_asked));
        pointing.says_who_can_save =
            mentions::has_any_word(&lowercase, ["", phrase!("pointing.verdict").text()]);
        pointing
    }

    fn name_commands(&mut self, caption: &str, cluster: &Cluster, recent: &RecentEntries) {
        let saved = SavedEntries::of(cluster);
        let in_logs = recent.iter().map(|(id, entry)| (*id, &entry.payload));
        let lost = lost_entries(cluster).iter().map(|lost| ((lost.index, lost.term), &lost.payload));
        // Of several entries with one command, the sentence shows the newest.
        for ((index, term), payload) in in_logs.rev().chain(lost) {
            let Some(command) = entry_command(payload) else { continue };
            let label = shown::name(&command);
            let typed = shown::command(&command);
            if mentions::has_name(caption, &label) || mentions::has_name(caption, &typed) {
                self.entries.insert((index, term));
                self.cells.push(NamedEntry { label, typed, term, is_saved: saved.contains(index, term) });
            }
        }
    }

    fn name_client(&mut self, id: ClientId, cluster: &Cluster, recent: &RecentEntries) {
        let Some(call) = cluster.clients.get(&id).and_then(|client| client.latest()) else { return };
        self.clients.insert(id);
        for (place, entry) in recent {
            if request_in_entry(entry) == Some((id.0, call.sequence)) {
                self.entries.insert(*place);
            }
        }
    }

    fn name_index(&mut self, index: Index, cluster: &Cluster) {
        let entries = cluster.machines.values().filter_map(|machine| log_of(machine).get(index));
        self.entries.extend(entries.map(|entry| (index, entry.term)));
    }

    /// Adds marks that the stop is about, whatever its caption says.
    pub fn add_details(&mut self, details: impl IntoIterator<Item = Detail>) {
        self.details.extend(details);
    }

    /// Adds the place of a harm, which is never dimmed.
    pub fn add_harm(&mut self, place: Place) {
        self.harm = Some(place);
    }

    /// Stops pointing at the servers that hold a named entry, because an open question may ask which servers those are.
    pub fn forget_holders(&mut self) {
        self.holders.clear();
    }

    /// Stops pointing at any server, because an open question asks for servers.
    pub fn forget_servers(&mut self) {
        self.servers.clear();
        self.holders.clear();
    }

    /// Returns the place of the harm that the slide shows; `None` if it shows none.
    pub fn harm(&self) -> Option<Place> {
        self.harm
    }

    pub fn names_server(&self, id: ServerId) -> bool {
        self.servers.contains(&id)
    }

    pub fn names_client(&self, id: ClientId) -> bool {
        self.clients.contains(&id)
    }

    pub fn names_any_entry(&self) -> bool {
        !self.entries.is_empty()
    }

    /// Returns whether the caption names other servers or their entries, but neither this server nor an entry of its log.
    pub fn dims_server(&self, id: ServerId) -> bool {
        let is_harmed = matches!(self.harm, Some(Place::Server(it) | Place::Entry(it, _)) if it == id);
        let is_named = self.servers.contains(&id) || self.holders.contains(&id);
        !(is_named || is_harmed || self.servers.is_empty() && self.holders.is_empty())
    }

    /// Returns whether an entry in a server's log is drawn lighter. An entry that conflicts with a named one never is. If
    /// the caption names no entry, each entry is drawn like its server.
    pub fn dims_entry(&self, server: ServerId, index: Index) -> bool {
        if matches!(self.harm, Some(Place::Entry(_, harmed)) if harmed == index) {
            return false;
        }
        if self.entries.is_empty() {
            return self.dims_server(server);
        }
        !self.entries.iter().any(|(named, _)| *named == index)
    }

    /// Returns whether the caption names other clients, but not this one.
    pub fn dims_client(&self, id: ClientId) -> bool {
        !(self.clients.is_empty() || self.clients.contains(&id) || self.harm == Some(Place::Client(id)))
    }

    /// Returns whether the caption says that somebody can or can't save. A split then needs no words of its own.
    pub fn says_who_can_save(&self) -> bool {
        self.says_who_can_save
    }

    pub fn list_details(&self) -> Vec<Detail> {
        self.details.iter().copied().collect()
    }

    pub fn asks_for(&self, detail: Detail) -> bool {
        self.details.contains(&detail)
    }

    /// Returns the name that a lesson gave a client, such as "Ann", or else its own, such as "c1".
    pub fn client_name(&self, id: ClientId) -> String {
        let given = self.client_names.iter().find(|(client, _)| *client == id);
        given.map_or_else(|| id.to_string(), |(_, name)| name.clone())
    }

    /// Returns the entries that the caption names by their commands, newest first.
    pub fn cells(&self) -> &[NamedEntry] {
        &self.cells
    }
}

/// The entries at the ends of all logs, each once.
type RecentEntries<'a> = BTreeMap<(Index, Term), &'a Entry>;

fn list_recent_entries(cluster: &Cluster) -> RecentEntries<'_> {
    let mut recent = BTreeMap::new();
    for log in cluster.machines.values().map(log_of) {
        let indexes = (log.first_index().0..=log.last_index().0).rev().take(MAX_SEARCHED_ENTRIES);
        for index in indexes.map(Index) {
            recent.extend(log.get(index).map(|entry| ((index, entry.term), entry)));
        }
    }
    recent
}
