//! The `status` command, which shows the leader and each server's log.

use crate::raft::ServerId;
use crate::raft::log::Log;
use crate::sim::cluster::Cluster;
use crate::words;

/// Maximum number of entries listed per server.
const MAX_ENTRIES: usize = 4;

/// Describes the cluster in a sentence, and each server in a line with its latest entries.
pub fn describe(cluster: &Cluster) -> String {
    let servers = cluster.machines.keys().map(|id| format!("  {}", describe_server(cluster, *id)));
    let state = format!("It is {} now. {}", words::format_time(cluster.now), words::summary(cluster));
    [state].into_iter().chain(servers).collect::<Vec<_>>().join("\n")
}

fn describe_server(cluster: &Cluster, id: ServerId) -> String {
    let machine = &cluster.machines[&id];
    let log = machine.log();
    let entries = format_latest_entries(log);
    let separator = if entries.is_empty() { "" } else { ": " };
    format!("{}{separator}{entries}", words::server(cluster, id))
}

/// Formats the last entries of a log, as in `… 3 a no-op, 4 SET x 1`.
fn format_latest_entries(log: &Log) -> String {
    let all: Vec<String> =
        log.iter().map(|(index, entry)| format!("{index} {}", words::payload(&entry.payload))).collect();
    let left_out = all.len().saturating_sub(MAX_ENTRIES);
    let dots = if left_out > 0 { "… " } else { "" };
    format!("{dots}{}", all[left_out..].join(", "))
}
