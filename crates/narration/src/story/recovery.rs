//! Works out the new cluster that an operator would start from a survivor's disk, and what that loses.
//!
//! As with `raftarium recover`, the survivor's whole log takes effect, because an entry may be committed without the
//! survivor's knowing. The new servers get one entry for each key, which a `given` line can hold.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::commands::name_lost_briefly;
use crate::facts::{self, Effect, TimeLeft, Trace};
use crate::host::store_at;
use crate::raft::log::{Log, Payload};
use crate::raft::{Index, ServerId, Term};
use crate::script::{Line, parse_line};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Given, GivenEntries};
use crate::store::{Command, Contents, MAX_TTL, Store, decode_command};
use crate::words::join_sentences;
use crate::words::language::{Phrase, Slot, phrase};

/// The number of writes that a sentence names. It only counts the others.
const MAX_NAMED_WRITES: usize = 3;

/// A new cluster with a survivor's data.
pub struct Recovery {
    /// The new servers, which all hold the same committed log. There are as many as the survivor knows voters.
    pub servers: Vec<Given>,
    /// Says whose data they have, and how that differs from what was saved.
    pub summary: String,
}

impl Recovery {
    /// Plans the new cluster.
    ///
    /// # Errors
    /// If no member has a disk left, or a set-up can't hold the data.
    pub fn of(cluster: &Cluster) -> Result<Recovery, Phrase> {
        let survivor = find_survivor(cluster).ok_or(phrase!("recovery.no_survivor"))?;
        let too_large = phrase!("recovery.too_large", s = survivor);
        let disk = &cluster.machines[&survivor].disk.durable;
        let Some(store) = store_at(disk, disk.log.last_index()) else { return Err(too_large) };
        let first = give_data(cluster, &store);
        // A run is stored as text, and the parser limits the number of entries and the length of values.
        if !matches!(parse_line(&first.to_string()), Ok(Some(Line::Given(read))) if read == first) {
            return Err(too_large);
        }
        let voters = disk.log.configuration_at(disk.log.last_index()).1.voters.len().max(1);
        let servers = (1..).take(voters).map(|id| Given { server: ServerId(id), ..first.clone() }).collect();
        Ok(Recovery { servers, summary: summarize(cluster, survivor, &disk.log) })
    }
}

/// Returns the member with the most up-to-date log on its disk; `None` if all disks are wiped.
///
/// If starting the crashed members would restore the majority, a new cluster is for when they never return. They then count
/// only if no member runs.
pub fn find_survivor(cluster: &Cluster) -> Option<ServerId> {
    let has_disk = |id: ServerId| cluster.machines.get(&id).is_some_and(|it| !it.disk.wiped);
    let is_majority_wiped =
        facts::configuration(cluster).is_some_and(|it| !facts::are_majority(it, has_disk));
    let members =
        cluster.machines.iter().filter(|(id, it)| !it.disk.wiped && !facts::is_removed(cluster, **id));
    let best = members.max_by_key(|(id, machine)| {
        let log = &machine.disk.durable.log;
        let is_up = machine.host.is_some();
        (is_up || is_majority_wiped, log.last_term(), log.last_index(), is_up, Reverse(**id))
    });
    best.map(|(id, _)| *id)
}

/// Returns a server whose committed log builds these keys. A key keeps the time that it has left.
fn give_data(cluster: &Cluster, store: &Store) -> Given {
    let mut commands = Vec::new();
    for (key, record) in store.records() {
        let ttl = match record.deadline.map(|deadline| TimeLeft::of(cluster, deadline, cluster.now)) {
            None => None,
            Some(TimeLeft::Until(due)) => Some((due - cluster.now).0.min(MAX_TTL)),
            Some(
                TimeLeft::Expiring
                | TimeLeft::AwaitsEntry
                | TimeLeft::AwaitsLeader
                | TimeLeft::AwaitsMajority,
            ) => continue,
        };
        commands.push(write_value(key, &record.value));
        commands.extend(ttl.map(|ttl| Command::Expire { key: key.to_vec(), ttl }));
    }
    let commit = Some(Index(commands.len() as u64));
    let log =
        commands.into_iter().map(|it| GivenEntries { term: Term(1), command: Some(it), times: 1 }).collect();
    Given { server: ServerId(1), term: Some(Term(1)), vote: None, snapshot: None, log, commit }
}

fn write_value(key: &[u8], value: &Contents) -> Command {
    let key = key.to_vec();
    match value {
        Contents::String(value) => Command::Set { key, value: value.clone(), ttl: None },
        Contents::Hash(fields) => Command::HSet {
            key,
            fields: fields.iter().map(|(name, it)| (name.clone(), it.clone())).collect(),
        },
        Contents::Set(members) => Command::SSet { key, members: members.names().cloned().collect() },
    }
}

fn summarize(cluster: &Cluster, survivor: ServerId, log: &Log) -> String {
    let mut sentences = vec![phrase!("recovery.begins", s = survivor)];
    let missing = list_missing_writes(cluster, log);
    sentences.push(match missing.len() {
        0 => phrase!("recovery.complete"),
        n => phrase!("recovery.lacks", n = n, writes = name_writes(&missing)),
    });
    let unsaved = list_unsaved_writes(cluster, log);
    if !unsaved.is_empty() {
        sentences.push(phrase!("recovery.unsaved", n = unsaved.len(), writes = name_writes(&unsaved)));
    }
    join_sentences(sentences)
}

fn name_writes(writes: &[Command]) -> Slot {
    let mut names = Vec::from_iter(writes.iter().take(MAX_NAMED_WRITES).map(name_lost_briefly));
    if writes.len() > names.len() {
        names.push(phrase!("recovery.others", n = writes.len() - names.len()).to_string());
    }
    Slot::List(names)
}

/// Returns the saved writes that a log lacks, oldest first. The logs that had them may be wiped, so they are taken from the
/// clients' calls and from the run's set-up.
fn list_missing_writes(cluster: &Cluster, log: &Log) -> Vec<Command> {
    let committed = cluster.committed();
    let is_missing = |index: Index| index > log.prefix.index && log.term(index) != committed.term(index);
    let mut writes = BTreeMap::new();
    for given in cluster.given.iter().flat_map(|(_, servers)| servers.iter()) {
        let first = given.snapshot.map_or(1, |(index, _)| index.0 + 1);
        let entries = given.log.iter().flat_map(|entries| std::iter::repeat_n(entries, entries.times));
        for (entry, index) in entries.zip((first..).map(Index)) {
            if committed.term(index) == Some(entry.term) && is_missing(index) {
                writes.extend(entry.command.clone().map(|command| (index, command)));
            }
        }
    }
    for client in cluster.clients.values() {
        for call in client.closed.iter().map(|call| &**call).chain(&client.open) {
            // A trace searches the logs, which takes too long for every call of a load.
            if call.operation.command.reads_only() || call.applied.is_some_and(|index| !is_missing(index)) {
                continue;
            }
            let write = Trace::of(cluster, client.id, call);
            if !matches!(write.effect(), Some(Effect::Unchanged(_) | Effect::Failed))
                && let Some(index) = write.committed_at.filter(|index| is_missing(*index))
            {
                writes.insert(index, call.operation.command.clone());
            }
        }
    }
    writes.into_values().collect()
}

/// Returns the writes in a log that were never saved, oldest first.
fn list_unsaved_writes(cluster: &Cluster, log: &Log) -> Vec<Command> {
    let mut writes = Vec::new();
    for (index, entry) in log.iter() {
        if cluster.committed().term(index) != Some(entry.term)
            && let Payload::Command(bytes) = &entry.payload
            && let Ok((request, _)) = decode_command(bytes)
            && !request.command.reads_only()
            // A client that waits sends its write again.
            && !writes.iter().any(|(other, _)| request.client != 0 && *other == (request.client, request.sequence))
        {
            writes.push(((request.client, request.sequence), request.command));
        }
    }
    writes.into_iter().map(|(_, command)| command).collect()
}
