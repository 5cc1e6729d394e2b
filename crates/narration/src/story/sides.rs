//! The sides of a network partition, and which of them can commit.

use super::scene::Scene;
pub use crate::facts::is_gone;
use crate::facts::{
    Activity, Majority, SavedEntries, Turnout, VoterSet, connected_groups, leadership, list_activities,
    newest_log, prospects,
};
use crate::facts::{are_majority, running_server};
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::words;
use crate::words::language::{Phrase, phrase};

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

/// Returns whether the network is split, and the link between two servers works.
pub(super) fn share_side(cluster: &Cluster, one: ServerId, other: ServerId) -> bool {
    cluster.network.any_cut() && cluster.can_talk(one, other) && connected_groups(cluster).len() > 1
}

/// Decides whether a side has a majority. Uses the side's own configuration, because it can't learn of a later one.
fn judge_side(cluster: &Cluster, servers: Vec<ServerId>) -> Option<Side> {
    let newest = newest_log(cluster, &servers)?;
    let configuration = newest.configuration_at(newest.last_index()).1;
    let is_counting = |id: &ServerId| configuration.is_voter(*id) || leadership(cluster, *id).is_some();
    let turnout = |from: ServerId| Majority::count(configuration, &|to| cluster.can_talk(from, to)).weakest();
    let best = servers
        .iter()
        .copied()
        .filter(is_counting)
        .map(turnout)
        .max_by_key(|it| (it.missing() == 0, it.count));
    let best = best.unwrap_or(Majority::count(configuration, &|_| false).weakest());
    let Turnout { group, voters, count } = best;
    let has_majority = best.missing() == 0;
    let present = || servers.iter().filter(|id| voters.contains(id));
    let (n, all) = (count, voters.len());
    let reason = match count {
        _ if group == VoterSet::Old => phrase!("side.old", n = n, all = all),
        _ if group == VoterSet::New => phrase!("side.new", n = n, all = all),
        _ if words::configuration(cluster).is_some_and(|it| !it.is_joint() && it.voters.len() != all) => {
            phrase!("side.known", n = n, all = all)
        }
        _ if configuration.learners.is_empty()
            && count == servers.iter().filter(|id| !is_gone(cluster, **id)).count() =>
        {
            phrase!("side.servers", n = n, all = all)
        }
        _ if count == present().count() => phrase!("side.voters", n = n, all = all),
        _ if count == present().filter(|id| cluster.machines[id].is_running()).count() => {
            phrase!("side.running", n = n, all = all)
        }
        _ => phrase!("side.connected", n = n, all = all),
    };
    let verdict = judge_prospects(cluster, &servers, has_majority);
    // Beside an older term's entry that three servers hold, "Can save, 3 of 5 servers" would seem to count its copies.
    let (verdict, reason) = match find_deciding_entry(cluster, &servers) {
        Some(index) if verdict == phrase!("side.can_save") => {
            (phrase!("side.can_save.later"), phrase!("side.with_entry", index = index))
        }
        _ => (verdict, reason),
    };
    Some(Side { has_majority, verdict: verdict.text(), reason: reason.to_string(), servers })
}

/// Returns the index of the first entry of its own term that a side's leader has or will have, if an unsaved entry of an
/// older term waits for that entry (§5.4.2).
fn find_deciding_entry(cluster: &Cluster, servers: &[ServerId]) -> Option<Index> {
    let running = servers.iter().filter_map(|id| Some(&cluster.machines[id].host.as_ref()?.server));
    let leader = running.filter(|server| server.is_leader()).max_by_key(|server| server.current_term)?;
    let uncommitted = (leader.commit_index.0 + 1..=leader.log.last_index().0).map(Index);
    let older =
        uncommitted.take_while(|index| leader.log.term(*index) != Some(leader.current_term)).last()?;
    (!SavedEntries::of(cluster).is_saved_in(&leader.log, older)).then(|| older.next())
}

/// Says whether one side of a network split can save a write or elect a leader. If the outcome is uncertain, says only
/// whether the side has a majority.
fn judge_prospects(cluster: &Cluster, servers: &[ServerId], has_majority: bool) -> Phrase {
    let (scene, is_here) = (Scene::of(cluster), |id| servers.contains(&id));
    let has_leader = servers.iter().any(|id| leadership(cluster, *id).is_some());
    match (has_majority, cluster.rules.are_modified()) {
        (true, false) if scene.working_leader().is_some_and(is_here) && scene.will_save(cluster) => {
            phrase!("side.can_save")
        }
        (true, false)
            if !has_leader && scene.will_save(cluster) && prospects::can_elect(cluster, &is_here) =>
        {
            let refuses =
                |(id, it): &(ServerId, Activity)| is_here(*id) && matches!(it, Activity::RefusesVotes(_));
            if list_activities(cluster, cluster.now, true).iter().any(refuses) {
                phrase!("side.can_elect.later")
            } else {
                phrase!("side.can_elect")
            }
        }
        (true, _) => phrase!("side.majority"),
        (false, false)
            if prospects::is_hopeless(cluster, &is_here) && !may_save_earlier_write(cluster, servers) =>
        {
            phrase!("side.cannot_save")
        }
        (false, _) => phrase!("side.no_majority"),
    }
}

/// Returns whether a side's leader has enough receipts from before the split for its own side to supply the rest.
fn may_save_earlier_write(cluster: &Cluster, servers: &[ServerId]) -> bool {
    servers.iter().any(|id| {
        let Some((leader, state)) = running_server(cluster, *id).zip(leadership(cluster, *id)) else {
            return false;
        };
        let has_entry = |id| state.progress.get(&id).is_some_and(|it| it.match_index > leader.commit_index);
        are_majority(leader.configuration(), |id| servers.contains(&id) || has_entry(id))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::story::tests::cluster;

    fn verdicts(lines: &str) -> Vec<String> {
        let describe = |side: &Side| format!("{} {}: {}", side.servers[0], side.verdict, side.reason);
        sides(&cluster(lines)).iter().map(describe).collect()
    }

    #[test]
    fn a_side_in_a_joint_change_says_which_voters_it_lacks() {
        let joint = "set timers=off fsync=0ms membership=joint changes=book\ntimeout S1\nsettle\nadd S4 learner\nsettle\n\
                     add S5 learner\nsettle\nreconfigure S3 S4 S5\ndeliver S1 -> S4 AppendEntries";
        let sides = verdicts(&format!("{joint}\npartition S1 S2 | S3 S4 S5"));
        assert_eq!(sides, ["S1 Can’t save: 0 of 3 new", "S3 Can’t save: 1 of 3 old"]);
    }

    #[test]
    fn a_side_that_has_missed_a_new_member_says_that_it_counts_those_it_knows() {
        let added = "set timers=off fsync=0ms\npartition S3 | S1 S2\ntimeout S1\nsettle\nadd S4\nsettle\npartition S3 | S1 S2 S4";
        assert_eq!(verdicts(added), ["S1 Can save: 3 of 4 servers", "S3 Can’t save: 1 of the 3 it knows"]);
    }

    #[test]
    fn only_a_running_majority_can_save() {
        let alone = "S2 Can’t save: 1 of 3 servers";
        assert_eq!(verdicts("partition S2 | S1 S3"), ["S1 Can elect: 2 of 3 servers", alone]);
        let elected = "set timers=off fsync=0ms\npartition S2 | S1 S3\ntimeout S1\nsettle";
        assert_eq!(verdicts(elected), ["S1 Can save: 2 of 3 servers", alone]);
        assert_eq!(verdicts("partition S2 | S1 S3\nkill S3"), ["S1 Can’t save: 1 of 3 run here", alone]);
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
    fn a_side_names_the_entry_that_an_older_terms_entry_waits_for() {
        let elected = "given S1 log=1\ngiven S2 log=1\nset timers=off fsync=0ms\npartition S1 S2 | S3\ntimeout S1\n\
                       deliver S1 -> S2\ndeliver S2 -> S1";
        assert_eq!(verdicts(elected)[0], "S1 Could save: with entry 2");
        assert_eq!(verdicts(&format!("{elected}\nsettle"))[0], "S1 Can save: 2 of 3 servers");
    }

    #[test]
    fn cuts_that_leave_a_path_are_no_split() {
        assert!(verdicts("cut S1 - S2").is_empty());
        assert!(verdicts("cut S1 - S2\ncut S1 -> S3").is_empty());
    }

    #[test]
    fn a_minority_that_may_still_save_an_earlier_write_is_not_called_unable() {
        let judge_minority = |request: &str| {
            let start = ["timeout S1", "run 100ms", "kill S2", "kill S3", "kill S4"];
            let split = [request, "run 100ms", "partition S1 S2 | S3 S4 S5"];
            let player = crate::fixture::play_lines(5, start.into_iter().chain(split));
            sides(&player.checked().cluster)[0].verdict.to_string()
        };
        assert_eq!(["SET x 1 @S1", "GET x @S1"].map(judge_minority), ["No majority", "Can’t save"]);
    }
}
