//! Which entries are saved, as an observer of the whole cluster sees it. A single server may learn it later.

use crate::raft::log::{Log, Payload};
use crate::raft::quorum::majority;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::ui::base::label::entry_label;
use crate::ui::state::picture::cells::{Row, Status, log};
use crate::ui::state::picture::sides::{Side, newest_log};
use crate::words;

/// The saved entries of a cluster at one moment.
pub struct SavedEntries<'a> {
    cluster: &'a Cluster,
    voters: Vec<ServerId>,
    /// The most up-to-date log. It contains every committed entry (§5.4).
    newest: Option<&'a Log>,
    /// The highest index that was applied for a client. It is known even if the leader crashed before announcing the
    /// commit.
    applied: Index,
}

impl<'a> SavedEntries<'a> {
    pub fn of(cluster: &'a Cluster) -> SavedEntries<'a> {
        let all: Vec<ServerId> = cluster.machines.keys().copied().collect();
        let newest = newest_log(cluster, &all);
        let voters = words::configuration(cluster).map_or(all, |now| now.voters.iter().copied().collect());
        let applied = cluster.clients.values().filter_map(|client| client.latest()?.applied).max();
        let applied = applied.filter(|_| !cluster.rules.are_modified()).unwrap_or_default();
        SavedEntries { cluster, voters, newest, applied }
    }

    /// Returns the number of servers that must have an entry.
    pub fn needed(&self) -> usize {
        majority(self.voters.len())
    }

    /// Reduces a row to two states, stored and saved, without the leader's bookkeeping.
    pub fn simplify(&self, row: &mut Row) {
        for cell in &mut row.cells {
            (cell.next, cell.matched) = (false, false);
            let stored = cell.entry.as_mut().filter(|entry| entry.status == Status::Stored);
            if let Some(entry) = stored.filter(|entry| self.contains(cell.index, entry.term)) {
                entry.status = Status::Committed;
            }
        }
    }

    /// Returns the words under a column: `saved`, `2 of 3`, or `not confirmed` while enough servers have the entry but no
    /// leader has committed it. Returns `None` if the newest log ends before it.
    pub fn describe_column(&self, index: Index) -> Option<String> {
        let newest = self.newest?;
        if index <= newest.prefix.index || self.contains(index, newest.term(index)?) {
            return Some("saved".into());
        }
        let (holders, needed) = (self.count_holders(index, newest.term(index)?), self.needed());
        Some(if holders < needed { format!("{holders} of {needed}") } else { "not confirmed".into() })
    }

    /// Describes the last entry of one side of a split, as a verdict and its reason.
    pub fn describe_side(&self, side: &Side) -> (String, String) {
        let mut running = side.servers.clone();
        running.retain(|id| self.cluster.machines[id].host.is_some());
        // With a rule switched off, even a minority may save.
        let log = newest_log(self.cluster, &running).filter(|_| !self.cluster.rules.are_modified());
        let Some((index, entry)) = log.and_then(|log| log.iter().next_back()) else {
            return Default::default();
        };
        let is_noop = entry.payload == Payload::Noop;
        let what = if is_noop { "The last entry".into() } else { entry_label(&entry.payload) };
        let (holders, needed) = (self.count_holders(index, entry.term), self.needed());
        let have = if holders == 1 { "1 server has it".into() } else { format!("{holders} servers have it") };
        let enough = format!("{needed} of {} servers are enough", self.voters.len());
        match self.contains(index, entry.term) {
            true if !side.has_majority => {
                ("Nothing new here:".into(), format!("saving takes {needed} servers"))
            }
            true if is_noop => ("All saved:".into(), enough),
            true => (format!("{what} is saved:"), enough),
            false if holders < needed => (format!("{what} is not saved:"), format!("{have}, not {needed}")),
            false => (format!("{what} is not confirmed:"), have),
        }
    }

    fn contains(&self, index: Index, term: Term) -> bool {
        let has_it = |log: &Log| log.term(index) == Some(term);
        let mut servers =
            self.cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.server));
        servers.any(|server| index <= server.commit_index && has_it(&server.log))
            || index <= self.applied && self.newest.is_some_and(has_it)
    }

    fn count_holders(&self, index: Index, term: Term) -> usize {
        let machines = self.voters.iter().filter_map(|id| self.cluster.machines.get(id));
        machines.filter(|machine| log(machine).term(index) == Some(term)).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::state::picture::cells::tests::cluster;
    use crate::ui::state::picture::sides::sides;

    const ELECTED: &str = "set timers=off fsync=0ms\ntimeout S1\nsettle";

    #[test]
    fn a_write_is_counted_until_it_is_saved_and_stays_saved() {
        let check = |lines: &str, expected: Option<&str>| {
            let cluster = cluster(&format!("{ELECTED}\nSET x 1\n{lines}"));
            assert_eq!(SavedEntries::of(&cluster).describe_column(Index(2)).as_deref(), expected, "{lines}");
        };
        check("", None);
        check("deliver c1 -> S1", Some("1 of 2"));
        check("deliver c1 -> S1\ndeliver S1 -> S2", Some("not confirmed"));
        check("settle", Some("saved"));
        check("settle\nkill S1", Some("saved"));
    }

    #[test]
    fn another_entry_saved_at_the_same_index_does_not_count() {
        let cluster =
            cluster(&format!("{ELECTED}\npartition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\nsettle"));
        let verdicts: Vec<_> =
            sides(&cluster).iter().map(|side| SavedEntries::of(&cluster).describe_side(side).0).collect();
        assert_eq!(verdicts, ["x = 1 is not saved:", "All saved:"]);
    }
}
