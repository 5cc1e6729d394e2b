//! The sides of a network partition, and which of them can commit.

use std::collections::BTreeSet;

use crate::raft::ServerId;
use crate::raft::log::Log;
use crate::raft::quorum::majority;
use crate::sim::cluster::Cluster;
use crate::ui::state::picture::cells::log;
use crate::words;

/// A group of servers whose links to all other servers are cut in both directions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Side {
    /// Its servers in order, including crashed ones.
    pub servers: Vec<ServerId>,
    /// Whether one of them reaches a majority of running voters.
    pub has_majority: bool,
    /// The label that says whether this side can commit, such as `Can save`.
    pub verdict: &'static str,
    /// The count behind the verdict: `3 of 5 servers`.
    pub reason: String,
}

/// Returns the sides in the order of their first servers; empty unless the network is split.
pub fn sides(cluster: &Cluster) -> Vec<Side> {
    let groups = if cluster.network.any_cut() { connected_groups(cluster) } else { Vec::new() };
    if groups.len() < 2 {
        return Vec::new();
    }
    groups.into_iter().filter_map(|servers| judge_side(cluster, servers)).collect()
}

/// Returns the most up-to-date log among these servers (§5.4.1).
pub(crate) fn newest_log<'a>(cluster: &'a Cluster, servers: &[ServerId]) -> Option<&'a Log> {
    let logs = servers.iter().filter_map(|id| cluster.machines.get(id)).map(log);
    logs.max_by_key(|log| (log.last_term(), log.last_index()))
}

fn connected_groups(cluster: &Cluster) -> Vec<Vec<ServerId>> {
    let is_cut = |from: ServerId, to: ServerId| cluster.network.is_cut(from.into(), to.into());
    let mut groups: Vec<Vec<ServerId>> = Vec::new();
    // A server that was removed and switched off neither joins two sides nor is one.
    let is_gone = |id: &ServerId| cluster.machines[id].host.is_none() && !words::is_member(cluster, *id);
    let (gone, present): (Vec<ServerId>, Vec<ServerId>) = cluster.machines.keys().copied().partition(is_gone);
    for id in present {
        let is_linked =
            |group: &mut Vec<ServerId>| group.iter().any(|to| !is_cut(id, *to) || !is_cut(*to, id));
        let mut merged: Vec<ServerId> = groups.extract_if(.., is_linked).flatten().chain([id]).collect();
        merged.sort();
        groups.insert(groups.partition_point(|group| group[0] < merged[0]), merged);
    }
    for id in gone {
        let nearest = |group: &&mut Vec<ServerId>| group.iter().map(|other| other.0.abs_diff(id.0)).min();
        if let Some(group) = groups.iter_mut().min_by_key(nearest) {
            group.insert(group.partition_point(|other| *other < id), id);
        }
    }
    groups.sort();
    groups
}

/// Decides whether a side has a majority. Uses the side's own configuration, because it can't learn of a later one.
fn judge_side(cluster: &Cluster, servers: Vec<ServerId>) -> Option<Side> {
    let newest = newest_log(cluster, &servers)?;
    let configuration = newest.configuration_at(newest.last_index()).1;
    let reached = |from: ServerId, voters: &BTreeSet<ServerId>| {
        voters.iter().filter(|to| cluster.can_talk(from, **to)).count()
    };
    let voters_here = || servers.iter().copied().filter(|id| configuration.is_voter(*id));
    // A joint configuration needs both majorities, so the weaker one decides.
    let weakest = |id| {
        let sets = [&configuration.voters].into_iter().chain(&configuration.outgoing);
        let counts = sets.map(|voters| (reached(id, voters), voters));
        counts.map(|(count, voters)| (count >= majority(voters.len()), count, voters)).min()
    };
    let (has_majority, count, voters) =
        voters_here().filter_map(weakest).max().unwrap_or((false, 0, &configuration.voters));
    let present = || servers.iter().filter(|id| voters.contains(id));
    let noun = match count {
        _ if count == servers.len() => "servers",
        _ if count == present().count() => "voters",
        _ if count == present().filter(|id| cluster.machines[id].is_running()).count() => "running",
        _ => "connected",
    };
    // With a rule switched off or a faulty disk, the count alone doesn't decide.
    let is_faulty = |id: &ServerId| cluster.machines[id].disk.fault.is_some();
    let verdict = match (has_majority, cluster.rules.are_modified()) {
        (true, false) if !servers.iter().any(is_faulty) => "Can save",
        (true, _) => "Majority",
        (false, false) => "Can’t save",
        (false, true) => "No majority",
    };
    Some(Side { has_majority, verdict, reason: format!("{count} of {} {noun}", voters.len()), servers })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::state::picture::cells::tests::cluster;

    fn verdicts(lines: &str) -> Vec<String> {
        let describe = |side: &Side| format!("{} {}: {}", side.servers[0], side.verdict, side.reason);
        sides(&cluster(lines)).iter().map(describe).collect()
    }

    #[test]
    fn only_a_running_majority_can_save() {
        let alone = "S2 Can’t save: 1 of 3 servers";
        assert_eq!(verdicts("partition S2 | S1 S3"), ["S1 Can save: 2 of 3 servers", alone]);
        assert_eq!(verdicts("partition S2 | S1 S3\nkill S3"), ["S1 Can’t save: 1 of 3 running", alone]);
        assert_eq!(
            verdicts("partition S2 | S1 S3\ncut S1 -> S3"),
            ["S1 Can’t save: 1 of 3 connected", alone]
        );
        assert_eq!(verdicts("partition S1 | S2 | S3").len(), 3);
    }

    #[test]
    fn a_removed_server_that_is_off_makes_no_side_and_bridges_none() {
        let removed = "set timers=off fsync=0ms\ntimeout S1\nsettle\nremove S3\nsettle\nkill S3";
        assert_eq!(verdicts(&format!("{removed}\npartition S1 | S2")).len(), 2);
        assert_eq!(verdicts(&format!("{removed}\ncut S1 - S2")).len(), 2);
    }

    #[test]
    fn cuts_that_leave_a_path_are_no_split() {
        assert!(verdicts("cut S1 - S2").is_empty());
        assert!(verdicts("cut S1 - S2\ncut S1 -> S3").is_empty());
    }
}
