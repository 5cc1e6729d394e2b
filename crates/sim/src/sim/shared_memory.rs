//! Stores equal data of different servers only once.
//!
//! Servers build equal logs and stores independently, and every keyframe holds all of them. So the player makes equal
//! parts share memory before it takes a keyframe.

use std::cmp::Reverse;

use super::cluster::Cluster;
use crate::raft::log::Log;
use crate::store::Store;

impl Cluster {
    /// Makes the stores share their equal records, even if they have applied different entries. It visits all records.
    pub fn share_records(&mut self) {
        let hosts = self.machines.values_mut().filter_map(|machine| machine.host.as_mut());
        let mut stores: Vec<&mut Store> = hosts.map(|host| &mut host.store).collect();
        share_with_previous(&mut stores, Store::share_records_with);
    }

    /// Makes equal data of different servers share memory. No value changes.
    pub fn share_memory(&mut self) {
        let (mut logs, mut stores): (Vec<&mut Log>, Vec<&mut Store>) = Default::default();
        let mut snapshots = Vec::new();
        for machine in self.machines.values_mut() {
            snapshots.extend(&mut machine.disk.durable.snapshot);
            logs.push(&mut machine.disk.durable.log);
            if let Some(host) = &mut machine.host {
                logs.push(&mut host.server.log);
                stores.push(&mut host.store);
                snapshots.extend(&mut host.server.snapshot);
            }
        }
        logs.sort_by_key(|log| Reverse(log.last_index()));
        share_with_previous(&mut logs, Log::share_memory_with);
        stores.sort_by_key(|store| Reverse(store.applied()));
        share_with_previous(&mut stores, Store::share_memory_with);
        snapshots.sort_by_key(|snapshot| snapshot.prefix.index);
        share_with_previous(&mut snapshots, |own, other| {
            if own == other {
                *own = other.clone();
            }
        });
    }
}

/// Makes each item share memory with the previous one. Sort them longest first, so that equal ones are adjacent.
pub(crate) fn share_with_previous<T>(all: &mut [&mut T], share: impl Fn(&mut T, &T)) {
    for index in 1..all.len() {
        let (before, after) = all.split_at_mut(index);
        share(after[0], before[index - 1]);
    }
}
