//! The state of a server at the previous check, and the input of the next check.

use super::elections;
use super::mirror::{Change, LogCopy};
use super::monotonic::SentTermAndVote;
use super::well_formed::LatestConfiguration;
use crate::host::Host;
use crate::raft::server::{Durable, Server};
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;

/// A server at the previous check.
#[derive(Clone, Debug)]
pub(super) struct ServerRecord {
    pub disk: LogCopy,
    /// The term on its disk.
    pub disk_term: Term,
    /// Its log in memory, if it runs.
    pub log: LogCopy,
    pub sent: SentTermAndVote,
    pub volatile: Option<VolatileState>,
    /// The last configuration in its log, or `None` if it is down.
    pub latest_configuration: Option<LatestConfiguration>,
}

/// The volatile state of a server at the previous check.
#[derive(Clone, Debug)]
pub(super) struct VolatileState {
    pub current_term: Term,
    pub voted_for: Option<ServerId>,
    pub commit_index: Index,
    pub last_applied: Index,
    /// Its term if it is the leader, or else `None`.
    pub leader_term: Option<Term>,
    /// The applied index at the last check of its store, or `None` if a comparison is pending.
    pub store_checked_at: Option<Index>,
}

/// A running server after an event.
pub(super) struct Observation<'a> {
    pub cluster: &'a Cluster,
    pub id: ServerId,
    pub host: &'a Host,
    pub server: &'a Server,
    /// Its state at the previous check, or `None` if it has just started.
    pub before: Option<&'a VolatileState>,
    /// Its log.
    pub log: &'a LogCopy,
    /// What changed in its log.
    pub change: &'a Change,
}

impl ServerRecord {
    pub fn new(machine: &Machine) -> ServerRecord {
        let disk = LogCopy::of(&machine.disk.durable.log);
        let disk_term = machine.disk.durable.current_term;
        ServerRecord {
            log: disk.clone(),
            disk,
            disk_term,
            sent: SentTermAndVote::default(),
            volatile: None,
            latest_configuration: None,
        }
    }

    /// Whether the disk is unchanged.
    pub(crate) fn is_disk_unchanged(&self, durable: &Durable) -> bool {
        self.disk.has_same_ends(&durable.log) && self.disk_term == durable.current_term
    }

    /// Whether the running server is unchanged, as it is after most events.
    pub(crate) fn is_server_unchanged(&self, server: &Server) -> bool {
        self.volatile.as_ref().is_some_and(|running| running.matches(server))
            && self.log.has_same_ends(&server.log)
            && self
                .latest_configuration
                .as_ref()
                .is_some_and(|latest| std::ptr::eq(&*latest.1, server.configuration()))
    }
}

impl VolatileState {
    pub fn of(server: &Server, compared: Option<Index>) -> VolatileState {
        VolatileState {
            current_term: server.current_term,
            voted_for: server.voted_for,
            commit_index: server.commit_index,
            last_applied: server.last_applied,
            leader_term: elections::term_as_leader(server),
            store_checked_at: compared,
        }
    }

    fn matches(&self, server: &Server) -> bool {
        (self.current_term, self.voted_for, self.leader_term)
            == (server.current_term, server.voted_for, elections::term_as_leader(server))
            && (self.commit_index, self.last_applied) == (server.commit_index, server.last_applied)
            && self.store_checked_at == Some(server.last_applied)
    }
}
