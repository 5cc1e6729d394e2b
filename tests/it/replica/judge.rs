//! Checks what the state machines and clients of a [`World`](super::world::World) see.
//!
//! Every command is a new number, and a state machine is the list of its commands. All lists of a cluster must be
//! prefixes of one history without copies. A read must see all that any node had applied when it was called. Together,
//! that is linearizability.

use std::collections::{BTreeMap, BTreeSet};

/// The commands of one cluster.
#[derive(Default)]
struct History {
    /// The commands in their order, each with its index.
    applied: Vec<(u64, u64)>,
    positions: BTreeMap<u64, usize>,
}

#[derive(Default)]
pub struct Judge {
    histories: BTreeMap<Option<u64>, History>,
    /// The commands that were refused for certain.
    refused: BTreeSet<u64>,
    /// For each open read, the length of each history at its call.
    reads: BTreeMap<u64, BTreeMap<Option<u64>, usize>>,
}

impl Judge {
    /// Checks a command that a node appends to its `list`.
    pub fn apply(&mut self, cluster: Option<u64>, list: &[u64], index: u64, command: u64) {
        let history = self.histories.entry(cluster).or_default();
        if list.len() == history.applied.len() {
            assert!(history.positions.insert(command, list.len()).is_none(), "{command} is applied twice");
            history.applied.push((command, index));
        }
        assert_eq!(history.applied[list.len()], (command, index), "the nodes disagree");
        assert!(!self.refused.contains(&command), "{command} is applied although it was refused");
    }

    /// Checks a snapshot. One from a specimen begins the history.
    pub fn restore(&mut self, cluster: Option<u64>, list: &[u64], index: u64) {
        let applied = list.iter().map(|command| (*command, index)).collect();
        let history = self.histories.entry(cluster).or_insert(History { applied, ..History::default() });
        let covered = history.applied.iter().take_while(|(_, at)| *at <= index);
        assert!(covered.map(|(command, _)| command).eq(list), "the snapshot at {index} differs from the log");
    }

    pub fn refuse(&mut self, command: u64) {
        assert!(self.histories.values().all(|history| !history.positions.contains_key(&command)));
        self.refused.insert(command);
    }

    pub fn begin_read(&mut self, ticket: u64) {
        let lengths = self.histories.iter().map(|(cluster, history)| (*cluster, history.applied.len()));
        self.reads.insert(ticket, lengths.collect());
    }

    pub fn end_read(&mut self, ticket: u64, cluster: Option<u64>, list: &[u64]) {
        let lengths = self.reads.remove(&ticket).expect("a read ends once");
        assert!(list.len() >= lengths.get(&cluster).copied().unwrap_or(0), "read {ticket} is stale");
    }

    /// Returns the number of commands that any node of the cluster has applied.
    pub fn length(&self, cluster: Option<u64>) -> usize {
        self.histories.get(&cluster).map_or(0, |history| history.applied.len())
    }
}
