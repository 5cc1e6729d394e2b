//! What has happened to each entry, read from a run's events. Nothing here assumes that Raft is safe.

use std::collections::BTreeMap;

use crate::raft::log::{Entry, Log, Payload};
use crate::raft::note::{CommittedBy, Note};
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail};

/// What tells an entry from the others at its index.
type Content = (Term, Payload);

fn content(entry: &Entry) -> Content {
    (entry.term, entry.payload.clone())
}

/// The entries that were committed and applied in a run.
#[derive(Clone)]
pub(super) struct Entries {
    committed: BTreeMap<Index, Vec<Content>>,
    /// The entry that each server applied last at each index.
    applied: BTreeMap<(ServerId, Index), Content>,
    /// The index and term of each snapshot with which the run began.
    given_snapshots: Vec<(Index, Term)>,
    /// The logs before the latest event. A leader may crash or compact its log in the event in which it commits.
    logs: BTreeMap<ServerId, Log>,
}

impl Entries {
    /// Begins with what a cluster's set-up gives as committed.
    pub fn at_start(cluster: &Cluster) -> Entries {
        let logs = copy_logs(cluster);
        let given_snapshots = logs.values().map(|log| (log.prefix.index, log.prefix.term)).collect();
        let mut entries =
            Entries { committed: BTreeMap::new(), applied: BTreeMap::new(), given_snapshots, logs };
        for server in cluster.machines.values().flat_map(|it| &it.host).map(|host| &host.server) {
            let shared = entries.given_snapshots.iter().filter(|it| server.log.term(it.0) == Some(it.1));
            let last = shared.map(|it| it.0).fold(server.commit_index, Index::max);
            for (index, entry) in server.log.iter().take_while(|(index, _)| *index <= last) {
                entries.commit(index, content(entry));
                entries.applied.insert((server.id, index), content(entry));
            }
        }
        entries
    }

    /// Takes note of the event that has just happened.
    pub fn add(&mut self, cluster: &Cluster, event: &Event) {
        let before = std::mem::replace(&mut self.logs, copy_logs(cluster));
        let mut reached: BTreeMap<ServerId, Index> = BTreeMap::new();
        for (id, note) in event.notes() {
            if let Note::Committed { index, by: CommittedBy::Majority } = note {
                reached.insert(id, *index);
                self.commit_up_to(&before[&id], *index);
            }
        }
        for news in &event.news {
            let EventDetail::Applied { server, index, term, payload, .. } = news else { continue };
            self.applied.insert((*server, *index), (*term, payload.clone()));
            if reached.get(server) >= Some(index) {
                self.commit(*index, (*term, payload.clone()));
            }
        }
        for host in cluster.machines.values().flat_map(|it| &it.host).filter(|it| it.server.is_leader()) {
            self.commit_up_to(&host.server.log, host.server.commit_index);
        }
    }

    fn commit_up_to(&mut self, log: &Log, last: Index) {
        for (index, entry) in log.iter().take_while(|(index, _)| *index <= last) {
            self.commit(index, content(entry));
        }
    }

    fn commit(&mut self, index: Index, content: Content) {
        let known = self.committed.entry(index).or_default();
        if !known.contains(&content) {
            known.push(content);
        }
    }

    /// Returns whether a log's entry is committed. A snapshot is judged by its last entry.
    pub fn is_committed(&self, log: &Log, index: Index) -> bool {
        let last = (log.prefix.index, log.prefix.term);
        match log.get(index) {
            Some(entry) => self.committed.get(&index).is_some_and(|all| all.contains(&content(entry))),
            None => {
                index <= last.0 && (self.has_term(last.0, last.1) || self.given_snapshots.contains(&last))
            }
        }
    }

    /// Returns whether any entry with this index and term is committed.
    pub fn has_term(&self, index: Index, term: Term) -> bool {
        self.committed.get(&index).is_some_and(|all| all.iter().any(|it| it.0 == term))
    }

    /// Returns whether a server's data includes the entry that its log has at an index.
    pub fn is_applied(&self, cluster: &Cluster, id: ServerId, index: Index) -> bool {
        cluster.machines[&id].host.as_ref().is_some_and(|host| {
            index.0 <= host.store.applied()
                && self.applied.get(&(id, index)) == host.server.log.get(index).map(content).as_ref()
        })
    }

    /// Returns whether a committed entry is in no log, and no snapshot can have it.
    pub fn is_any_gone(&self) -> bool {
        let is_kept = |index: Index, wanted: &Content| {
            self.logs.values().any(|log| {
                index <= log.prefix.index || log.get(index).is_some_and(|it| content(it) == *wanted)
            })
        };
        self.committed.iter().any(|(index, all)| !all.iter().all(|it| is_kept(*index, it)))
    }
}

fn copy_logs(cluster: &Cluster) -> BTreeMap<ServerId, Log> {
    cluster.machines.iter().map(|(id, machine)| (*id, machine.log().clone())).collect()
}
