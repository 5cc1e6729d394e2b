//! Finds the committed entries that have been lost, which takes a broken rule or disks that lose data. No log shows
//! them afterwards. This record only observes the run, and never affects what happens.

use std::sync::Arc;

use super::cluster::Cluster;
use super::committed::CommittedEntry;
use super::event::{Event, EventDetail, Trigger};
use super::machine::Machine;
use super::statement::{DiskFault, Statement};
use crate::raft::note::Note;

impl Cluster {
    /// Brings the lost entries up to date after an event.
    pub(super) fn update_lost_entries(&mut self, event: &Event) {
        let may_delete = |news: &EventDetail| {
            matches!(
                news,
                EventDetail::Crashed { .. }
                    | EventDetail::Server(_, Note::Deleted { .. } | Note::SnapshotInstalled { .. })
            )
        };
        let is_wipe = matches!(&event.trigger, Trigger::Act(act) if matches!(**act, Statement::Wipe(_)));
        let breaks_trust = matches!(&event.trigger, Trigger::Act(act) if matches!(**act, Statement::Send(_) | Statement::DiskFault(_, DiskFault::Forgets)));
        let has_rule_off = self.rules.are_modified();
        self.committed.is_suspect =
            self.committed.is_suspect || breaks_trust || has_rule_off && self.lacks_safety_rule();
        // Without some rules, a server deletes entries and doesn't report that.
        let is_suspect = self.committed.is_suspect || has_rule_off;
        // The journals of real servers may not show what is on every disk.
        if (is_suspect || is_wipe || event.news.iter().any(may_delete)) && !self.is_replay() {
            self.find_lost_entries();
        }
    }

    /// Returns whether a rule is off that protects an invariant, and not merely progress.
    fn lacks_safety_rule(&self) -> bool {
        self.rules.broken().any(|rule| !matches!(rule.info().breaks, Some("stuck" | "disrupted")))
    }

    fn find_lost_entries(&mut self) {
        let machines = self.machines.values();
        let Some(newest) = machines.max_by_key(|it| (it.log().last_term(), it.log().last_index(), leads(it)))
        else {
            return;
        };
        let mut lost = self.committed.lost.to_vec();
        // A message that was still in flight may have brought an entry back.
        lost.retain(|entry| !holds(newest, entry) && !self.is_upheld(entry));
        for entry in self.committed.latest.iter() {
            let is_lost = self.is_in_no_log(entry) || has_replaced(newest, entry) && !self.is_upheld(entry);
            if is_lost && !lost.contains(entry) {
                lost.insert(lost.partition_point(|other| other.index <= entry.index), entry.clone());
                self.committed.lost_at = self.now;
            }
        }
        if lost != *self.committed.lost {
            self.committed.lost = Arc::new(lost);
            self.committed.is_suspect = true;
        }
    }

    /// Returns whether a server that is up still leads, and holds the entry as committed. If a later leader has committed
    /// another entry in its place, the two disagree, but nothing is lost yet.
    fn is_upheld(&self, entry: &CommittedEntry) -> bool {
        self.machines.values().any(|machine| {
            let has_committed = machine.host.as_ref().is_some_and(|it| it.server.commit_index >= entry.index);
            leads(machine) && has_committed && holds(machine, entry)
        })
    }

    fn is_in_no_log(&self, entry: &CommittedEntry) -> bool {
        let mut logs = self.machines.values().map(Machine::log);
        !logs.any(|log| match log.get(entry.index) {
            Some(own) => entry.matches(own),
            None => entry.index < log.prefix.index || log.term(entry.index) == Some(entry.term),
        })
    }
}

fn holds(machine: &Machine, entry: &CommittedEntry) -> bool {
    machine.log().get(entry.index).is_some_and(|own| entry.matches(own))
}

fn leads(machine: &Machine) -> bool {
    machine.host.as_ref().is_some_and(|host| host.server.is_leader())
}

/// Returns whether a server leads a later term than the entry's, and has committed another entry in its place.
fn has_replaced(machine: &Machine, entry: &CommittedEntry) -> bool {
    let Some(host) = &machine.host else { return false };
    let server = &host.server;
    server.is_leader()
        && server.current_term > entry.term
        && server.commit_index >= entry.index
        && server.log.term(entry.index).is_some_and(|term| term != entry.term)
}
