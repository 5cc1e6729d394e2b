//! Which entries are saved, as an observer of the whole cluster sees it. A single server may learn it later.

use super::{Standing, configuration, standing};
use crate::raft::configuration::Configuration;
use crate::raft::log::{Log, Payload};
use crate::raft::server::Server;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::committed::{Commitment, CommittedEntry};
use crate::sim::machine::Machine;

/// The progress of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// In the log, but not known to be committed.
    Stored,
    /// Committed, but not applied yet.
    Committed,
    /// Applied to the store.
    Applied,
}

impl Status {
    /// Returns the name used in classes and for screen readers.
    pub fn name(self) -> &'static str {
        match self {
            Status::Stored => "stored",
            Status::Committed => "committed",
            Status::Applied => "applied",
        }
    }
}

/// Returns the last index at which any server holds an entry.
pub fn highest_index(cluster: &Cluster) -> Index {
    cluster.machines.values().map(|machine| log_of(machine).last_index()).max().unwrap_or_default()
}

/// Returns the log in a server's memory or, after a crash, on its disk.
pub fn log_of(machine: &Machine) -> &Log {
    machine.log()
}

/// Returns the most up-to-date log among these servers (§5.4.1).
pub fn newest_log<'a>(cluster: &'a Cluster, servers: &[ServerId]) -> Option<&'a Log> {
    let logs = servers.iter().filter_map(|id| cluster.machines.get(id)).map(log_of);
    logs.max_by_key(|log| (log.last_term(), log.last_index()))
}

/// Returns the entries that were committed and then lost, by index; empty while Raft's guarantees hold.
pub fn lost_entries(cluster: &Cluster) -> &[CommittedEntry] {
    cluster.committed().lost()
}

/// Returns two leaders that have saved different entries at one index, and the first such index among their latest
/// entries; `None` while Raft's guarantees hold.
pub fn find_rival_commits(cluster: &Cluster) -> Option<([&Server; 2], Index)> {
    const MAX_COMPARED_ENTRIES: u64 = 64;
    let leaders: Vec<&Server> = SavedEntries::of(cluster).servers().filter(|it| it.is_leader()).collect();
    for (nth, one) in leaders.iter().copied().enumerate() {
        for other in leaders[nth + 1..].iter().copied() {
            let last = one.commit_index.min(other.commit_index).0;
            let differ =
                |index: &Index| one.log.get(*index).zip(other.log.get(*index)).is_some_and(|(a, b)| a != b);
            if let Some(index) = (last.saturating_sub(MAX_COMPARED_ENTRIES)..=last).map(Index).find(differ) {
                return Some(([one, other], index));
            }
        }
    }
    None
}

/// Returns whether a server has applied the entry that its log now has at an index. With a rule off, that entry may have
/// replaced the one that the server applied.
pub fn has_applied(cluster: &Cluster, machine: &Machine, index: Index) -> bool {
    // Not lastApplied, because the host may still be waiting for the disk before it applies an entry.
    let Some(host) = machine.host.as_ref().filter(|host| index.0 <= host.store.applied()) else {
        return false;
    };
    let Some(entry) = host.server.log.get(index) else { return index <= host.server.log.prefix.index };
    let record = cluster.committed();
    cluster.is_replay() && index > record.last_index()
        || record.is_applied_entry(host.server.id, index, entry.term, &entry.payload)
}

/// Returns whether the entry with this index and term is sure never to be saved. That rests on Raft's guarantees, so
/// without them nothing is sure.
pub fn is_overruled(cluster: &Cluster, index: Index, term: Term) -> bool {
    !cluster.committed().is_suspect() && cluster.committed().commitment(index, term) == Commitment::Overruled
}

/// The saved entries of a cluster at one moment.
pub struct SavedEntries<'a> {
    cluster: &'a Cluster,
    /// The most up-to-date log. While Raft's guarantees hold, it contains every committed entry (§5.4).
    pub newest: Option<&'a Log>,
    /// The last index that was ever committed. It is zero if `newest` lacks that entry, which happens only if one of
    /// Raft's rules or assumptions was broken.
    committed: Index,
}

impl<'a> SavedEntries<'a> {
    pub fn of(cluster: &'a Cluster) -> SavedEntries<'a> {
        let all: Vec<ServerId> = cluster.machines.keys().copied().collect();
        let (newest, last) = (newest_log(cluster, &all), cluster.committed().last_index());
        let is_kept = newest.is_some_and(|log| log.term(last) == cluster.committed().term(last));
        SavedEntries { cluster, newest, committed: if is_kept { last } else { Index(0) } }
    }

    /// Returns whether the entry that a log has at an index is saved. A snapshot is judged by its last entry.
    pub fn is_saved_in(&self, log: &Log, index: Index) -> bool {
        match log.get(index) {
            Some(entry) => self.look_up(index, entry.term, Some(&entry.payload)),
            None => index <= log.prefix.index && self.contains(log.prefix.index, log.prefix.term),
        }
    }

    /// Returns whether any entry with this index and term is saved. With a rule off there can be several, which
    /// [`SavedEntries::is_saved_in`] tells apart.
    pub fn contains(&self, index: Index, term: Term) -> bool {
        self.look_up(index, term, None)
    }

    fn look_up(&self, index: Index, term: Term, payload: Option<&Payload>) -> bool {
        let record = self.cluster.committed();
        let predates_record = self.cluster.is_replay() && index > record.last_index();
        record
            .contains(index, term, payload)
            .filter(|_| !predates_record)
            .unwrap_or_else(|| self.was_saved_before_start(index, term))
    }

    /// Concludes from the servers' states whether an entry was saved before the run began.
    fn was_saved_before_start(&self, index: Index, term: Term) -> bool {
        let has_it = |log: &Log| log.term(index) == Some(term);
        self.servers().any(|server| index <= server.commit_index && has_it(&server.log))
            || index <= self.committed && self.newest.is_some_and(has_it)
            || index <= self.committed && self.precedes_snapshot(index, term)
    }

    /// Returns whether a log has this entry, and after it the last entry of some server's snapshot. By Log Matching, the
    /// snapshot then covers this very entry (§5.3). A run that begins with snapshots has no other record of that.
    fn precedes_snapshot(&self, index: Index, term: Term) -> bool {
        let logs = || self.cluster.machines.values().map(log_of);
        logs().map(|log| &log.prefix).filter(|prefix| index <= prefix.index).any(|prefix| {
            logs().any(|log| log.term(index) == Some(term) && log.term(prefix.index) == Some(prefix.term))
        })
    }

    /// Returns the index of the last saved entry; zero if there is none.
    pub fn last_index(&self) -> Index {
        self.servers().map(|server| server.commit_index).fold(self.committed, Index::max)
    }

    /// Returns the configuration in force. If no server runs, it is read from the newest log.
    pub fn configuration(&self) -> Option<&'a Configuration> {
        let on_disk = || self.newest.map(|log| &**log.configuration_at(log.last_index()).1);
        configuration(self.cluster).or_else(on_disk)
    }

    /// Returns the voters and learners in order, including those whose removal isn't saved yet.
    pub fn members(&self) -> Vec<ServerId> {
        let configuration = self.configuration().filter(|configuration| !configuration.voters.is_empty());
        let is_member = |id: &ServerId| {
            configuration.is_none_or(|it| it.contains(*id))
                || standing(self.cluster, *id) == Standing::Leaving
        };
        self.cluster.machines.keys().copied().filter(is_member).collect()
    }

    fn servers(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        self.cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.server))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::tests::cluster;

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
    fn an_entry_stays_saved_when_the_only_server_that_knew_crashes() {
        let joint = "set timers=off membership=joint changes=book\ntimeout S1\nsettle\nreconfigure S1 S2";
        let mut cluster = cluster(joint);
        while cluster.committed().last_index() < Index(2) {
            assert!(cluster.settle_once(&[]));
        }
        cluster.act(&crate::sim::statement::Statement::Kill(ServerId(1))).unwrap();
        assert_eq!(cluster.highest_applied(), Index(1), "nobody has applied it");
        assert!(SavedEntries::of(&cluster).contains(Index(2), Term(1)));
    }

    #[test]
    fn another_entry_saved_at_the_same_index_does_not_count() {
        let cluster =
            cluster(&format!("{ELECTED}\npartition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\nsettle"));
        let saved = SavedEntries::of(&cluster);
        assert_eq!([1, 2].map(|term| saved.contains(Index(2), Term(term))), [false, true]);
    }
}
