//! What a server reports about itself: `/status` as JSON, and `/metrics` for Prometheus.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::calendar;
use crate::live::faults::Faults;
use crate::live::frame::Contacts;
use crate::live::node::Node;
use crate::live::settings::ClusterInfo;
use crate::raft::server::Role;
use crate::raft::{Index, Micros, ServerId, Term, Time};
use crate::store::system::LOG_FORMAT;

/// The body of `/status`. Servers are given by their numbers, and times in microseconds.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Status {
    pub server: ServerId,
    pub role: String,
    pub leader: Option<ServerId>,
    pub term: Term,
    pub last_index: Index,
    pub commit_index: Index,
    pub applied_index: Index,
    pub snapshot_index: Index,
    pub revision: u64,
    pub pending_writes: u64,
    pub voters: BTreeSet<ServerId>,
    pub learners: BTreeSet<ServerId>,
    /// Whether a membership change or a transfer is under way.
    pub changing: bool,
    pub address: String,
    pub pid: u32,
    /// The address of the `raftarium cluster` that started it, if one did.
    pub supervisor: Option<String>,
    pub version: String,
    pub uptime: Micros,
    /// The cluster's own time.
    pub time: Time,
    /// The cluster's time by this machine's calendar, while the server waits for others to confirm an outage. `None`
    /// once it knows the time.
    #[serde(default)]
    pub claimed_time: Option<Time>,
    /// This machine's calendar, in seconds since 1970.
    pub unix_time: u64,
    pub epoch: Time,
    pub cluster: ClusterInfo,
    pub contacts: Contacts,
    pub faults: Faults,
    /// How often this process, as the leader, has found that the replay agrees with the servers.
    #[serde(default)]
    pub replay_checks: u64,
    /// Where the replay last differed from the servers, or `None` if it never has since this process started.
    pub replay_difference: Option<String>,
    /// The format of the log's new entries, and the highest one that this program can read. Zero if it knows only 1.
    #[serde(default)]
    pub log_format: u8,
    #[serde(default)]
    pub max_log_format: u8,
    /// The disk that each name belongs to, as far as the log is applied. Empty in log format 1.
    #[serde(default)]
    pub disks: BTreeMap<ServerId, u64>,
    /// The last entry that each follower has confirmed. Empty unless this server leads.
    #[serde(default)]
    pub match_indexes: BTreeMap<ServerId, Index>,
}

impl Status {
    pub(super) fn of(node: &mut Node, uptime: Micros) -> Status {
        let (current, server, store) = (node.current(), &node.host().server, &node.host().store);
        let configuration = server.configuration();
        let (role, is_busy) = match &server.role {
            Role::Leader(leader) => ("leader", leader.catch_up.is_some() || leader.transfer.is_some()),
            Role::Candidate { .. } => ("candidate", false),
            Role::PreCandidate { .. } => ("precandidate", false),
            Role::Follower { .. } if server.is_learner() => ("learner", false),
            Role::Follower { .. } => ("follower", false),
        };
        let progress = if let Role::Leader(leader) = &server.role { Some(&leader.progress) } else { None };
        Status {
            server: server.id,
            role: role.into(),
            leader: server.leader(),
            term: server.current_term,
            last_index: server.log.last_index(),
            commit_index: server.commit_index,
            applied_index: Index(store.applied()),
            snapshot_index: server.log.prefix.index,
            revision: store.revision(),
            pending_writes: current.state.pending.len() as u64,
            voters: configuration.voters.clone(),
            learners: configuration.learners.clone(),
            changing: is_busy
                || configuration.is_joint()
                || server.configuration_index() > server.commit_index,
            address: node.own_contact().address.clone(),
            pid: std::process::id(),
            supervisor: None,
            version: crate::version::VERSION.into(),
            uptime,
            time: node.time(uptime),
            // The route `/status` adds the outage.
            claimed_time: node.awaits_time().then(|| node.time(uptime)),
            unix_time: unix_time(),
            epoch: current.epoch,
            cluster: current.cluster.clone(),
            contacts: node.contacts().clone(),
            faults: current.faults.clone(),
            replay_checks: node.replay_checks,
            replay_difference: node.replay_difference.clone(),
            log_format: store.log_format(),
            max_log_format: LOG_FORMAT,
            disks: store.disks().into_iter().flatten().map(|(id, disk)| (ServerId(*id), *disk)).collect(),
            match_indexes: progress.into_iter().flatten().map(|(id, it)| (*id, it.match_index)).collect(),
        }
    }

    pub fn is_leader(&self) -> bool {
        self.leader == Some(self.server)
    }

    pub fn is_member(&self, id: ServerId) -> bool {
        self.voters.contains(&id) || self.learners.contains(&id)
    }

    pub(super) fn disk_id(&self) -> Option<u64> {
        self.contacts.get(&self.server).map(|contact| contact.disk_id)
    }

    /// Returns the addresses of all servers that ever joined.
    pub fn addresses(&self) -> Vec<String> {
        self.contacts.values().map(|contact| contact.address.clone()).collect()
    }

    /// Returns the figures in Prometheus' text format.
    pub(super) fn metrics(&self) -> String {
        let figures = [
            ("is_leader", "Whether this server leads.", self.is_leader().into()),
            ("has_leader", "Whether this server knows a leader.", self.leader.is_some().into()),
            ("term", "The current term. It rises with each election.", self.term.0),
            ("last_index", "The index of the last entry in the log.", self.last_index.0),
            ("commit_index", "The highest index known to be committed.", self.commit_index.0),
            ("applied_index", "The highest index applied to the store.", self.applied_index.0),
            ("snapshot_index", "The last index that the snapshot covers.", self.snapshot_index.0),
            ("revision", "The number of changes made to the store.", self.revision),
            ("pending_writes", "The writes that wait for the disk.", self.pending_writes),
            ("voters", "The number of voters.", self.voters.len() as u64),
            ("learners", "The number of learners.", self.learners.len() as u64),
            (
                "replay_differs",
                "Whether the replay has differed from the servers.",
                self.replay_difference.is_some().into(),
            ),
            ("replay_checks", "How often this process found that the replay agrees.", self.replay_checks),
            ("uptime_seconds", "The time since this process started.", self.uptime.0 / 1_000_000),
        ];
        let print = |(name, help, value): (&str, &str, u64)| {
            let kind = if name == "replay_checks" { "counter" } else { "gauge" };
            format!(
                "# HELP raftarium_{name} {help}\n# TYPE raftarium_{name} {kind}\nraftarium_{name} {value}\n"
            )
        };
        figures.map(print).concat()
    }
}

pub(super) fn unix_time() -> u64 {
    calendar::now().0 / 1_000_000
}
