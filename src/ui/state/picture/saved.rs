//! Which entries are saved, as an observer of the whole cluster sees it. A single server may learn it later.

use crate::raft::configuration::Configuration;
use crate::raft::log::Log;
use crate::raft::server::Server;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::ui::state::picture::cells::{Row, Status};
use crate::ui::state::picture::sides::newest_log;
use crate::words;

/// The saved entries of a cluster at one moment.
pub(crate) struct SavedEntries<'a> {
    cluster: &'a Cluster,
    /// The most up-to-date log. It contains every committed entry (§5.4).
    pub newest: Option<&'a Log>,
    /// The highest index that was ever applied. It stays known when every server that knew it has crashed.
    applied: Index,
}

impl<'a> SavedEntries<'a> {
    pub fn of(cluster: &'a Cluster) -> SavedEntries<'a> {
        let all: Vec<ServerId> = cluster.machines.keys().copied().collect();
        // With a rule switched off, the newest log may lack what was applied.
        let applied = if cluster.rules.are_modified() { Index(0) } else { cluster.highest_applied() };
        SavedEntries { cluster, newest: newest_log(cluster, &all), applied }
    }

    /// Returns whether the entry with this index and term is saved.
    pub fn contains(&self, index: Index, term: Term) -> bool {
        let has_it = |log: &Log| log.term(index) == Some(term);
        self.servers().any(|server| index <= server.commit_index && has_it(&server.log))
            || index <= self.applied && self.newest.is_some_and(has_it)
    }

    /// Marks the saved entries of a row as committed, even if its server hasn't heard.
    pub fn mark(&self, row: &mut Row) {
        for cell in &mut row.cells {
            let copied = cell.entry.as_mut().filter(|entry| entry.status == Status::Stored);
            if let Some(entry) = copied.filter(|entry| self.contains(cell.index, entry.term)) {
                entry.status = Status::Committed;
            }
        }
    }

    /// Returns the index of the last saved entry; zero if there is none.
    pub fn last_index(&self) -> Index {
        self.servers().map(|server| server.commit_index).fold(self.applied, Index::max)
    }

    /// Returns the configuration in force. If no server runs, it is read from the newest log.
    pub fn configuration(&self) -> Option<&'a Configuration> {
        let on_disk = || self.newest.map(|log| &**log.configuration_at(log.last_index()).1);
        words::configuration(self.cluster).or_else(on_disk)
    }

    /// Returns the voters and learners, in order.
    pub fn members(&self) -> Vec<ServerId> {
        let configuration = self.configuration().filter(|configuration| !configuration.voters.is_empty());
        let is_member = |id: &ServerId| configuration.is_none_or(|configuration| configuration.contains(*id));
        self.cluster.machines.keys().copied().filter(is_member).collect()
    }

    fn servers(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        self.cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.server))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::state::picture::cells::tests::cluster;

    const ELECTED: &str = "set timers=off fsync=0ms\ntimeout S1\nsettle";

    #[test]
    fn a_write_is_saved_at_its_receipts_and_stays_saved() {
        let is_saved = |lines: &str| {
            SavedEntries::of(&cluster(&format!("{ELECTED}\nSET x 1\n{lines}"))).contains(Index(2), Term(1))
        };
        assert!(
            !is_saved("deliver c1 -> S1\ndeliver S1 -> S2\ndeliver S1 -> S3"),
            "three copies, one receipt"
        );
        assert!(is_saved("settle"));
        assert!(is_saved("settle\nGET x\nkill S1\nkill S2\nkill S3"));
    }

    #[test]
    fn another_entry_saved_at_the_same_index_does_not_count() {
        let cluster =
            cluster(&format!("{ELECTED}\npartition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\nsettle"));
        let saved = SavedEntries::of(&cluster);
        assert_eq!([1, 2].map(|term| saved.contains(Index(2), Term(term))), [false, true]);
    }
}
