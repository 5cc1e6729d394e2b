//! The saved state of a real server, from which a run can begin: `saved S1 …`.
//!
//! A cluster that has run for a day can't be replayed from its first event. So its servers save their disks now and
//! then, together with their memory, because they don't stop to do it.
//!
//! The encoding is postcard, so it depends on the order of the fields and variants of every type in [`ServerState`].
//! `tests/specimens/real/` fails if that changes: then add a version, and keep reading the old one.

use std::collections::VecDeque;
use std::sync::Arc;

use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use serde::{Deserialize, Serialize};

use super::cluster::Cluster;
use super::disk::PendingWrite;
use super::event::EventId;
use super::impossible::SetupProblem;
use super::real::Replay;
use super::rng::{RandomStream, StreamPurpose};
use super::settings::Settings;
use super::statement::{Refused, Setup};
use crate::host::{Host, HostContext};
use crate::host::{apply_to, store_at};
use crate::raft::log::{Log, Payload};
use crate::raft::rules::Rules;
use crate::raft::server::{Durable, Role, Write, WriteId};
use crate::raft::{Index, ServerId, Time};
use crate::store::{Request, Store, decode_command};

/// The version of the encoding.
const VERSION: u8 = 1;
/// The maximum size of one server's state before compression.
const MAX_STATE_BYTES: usize = 32 << 20;

/// Everything that decides what a server does next.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ServerState {
    pub disk: Durable,
    /// The writes that were begun and not reported as finished, oldest first.
    pub pending: VecDeque<(WriteId, Write)>,
    /// `None` if the server is down.
    pub process: Option<Process>,
}

/// The memory of a running server.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Process {
    pub host: Host,
    pub random: RandomStream,
}

impl ServerState {
    /// Makes the store share its records with `first`, which becomes this store if it is `None`. Call it for each
    /// server as soon as it is decoded, so that the data is in memory twice at most.
    pub fn share_records(&mut self, first: &mut Option<Store>) {
        let Some(Process { host, .. }) = &mut self.process else { return };
        match first {
            Some(first) => host.store.share_records_with(first),
            None => *first = Some(host.store.clone()),
        }
    }
}

impl Process {
    /// Starts a real server from its disk. The time is part of the seed, so no random state must survive a crash.
    pub fn start(id: ServerId, disk: &Durable, settings: &Settings, seed: u64, now: Time) -> Process {
        let mut random = RandomStream::new(seed ^ now.0, StreamPurpose::Timer(id));
        let mut call = HostContext { now, chance: &mut random, actions: Vec::new() };
        let mut host = Host::start(id, disk, settings.server.clone(), Rules::default(), true, &mut call);
        host.snapshot_every = settings.snapshot_every;
        Process { host, random }
    }
}

/// A state without what follows from its disk, which makes it less than half as large.
#[derive(Serialize, Deserialize)]
pub struct Reduced {
    clock: Time,
    /// The process has neither a log nor a snapshot here.
    state: ServerState,
    /// The index up to which the log is applied to rebuild the store, or `None` if the store is included.
    applied: Option<Index>,
}

impl Reduced {
    pub fn new(clock: Time, mut state: ServerState) -> Reduced {
        let mut applied = None;
        if let Some(Process { host, .. }) = &mut state.process {
            // A store that waits for a snapshot to reach the disk is older than the log.
            let index = Index(host.store.applied());
            if index >= host.server.log.prefix.index {
                (host.store, applied) = (Store::new(), Some(index));
            }
            (host.server.log, host.server.snapshot) = (Log::new(Default::default()), None);
        }
        Reduced { clock, state, applied }
    }

    /// Returns `None` if the parts don't fit together.
    pub fn restore(mut self) -> Option<(Time, ServerState)> {
        let mut latest = Some(self.state.disk.clone()).filter(is_plausible)?;
        for (_, write) in &self.state.pending {
            latest.write(write);
            is_plausible(&latest).then_some(())?;
        }
        if let Some(Process { host, .. }) = &mut self.state.process {
            let (server, log) = (&host.server, &latest.log);
            let indexes = [log.prefix.index, server.last_applied, server.commit_index, log.last_index()];
            (indexes.is_sorted() && server.current_term == latest.current_term).then_some(())?;
            if let Role::Leader(leader) = &server.role
                && let Some(kept) = &leader.compacted
            {
                (kept.prefix.index <= log.prefix.index && kept.last_index() == log.prefix.index)
                    .then_some(())?;
            }
            if let Some(index) = self.applied {
                host.store = store_at(&latest, index)?;
            }
            (host.server.log, host.server.snapshot) = (latest.log, latest.snapshot);
        }
        Some((self.clock, self.state))
    }
}

/// Whether a disk's log begins where its snapshot ends, and its numbers are far from overflowing.
fn is_plausible(Durable { current_term, log, snapshot, .. }: &Durable) -> bool {
    let fits =
        snapshot.as_ref().map_or(log.prefix.index == Index(0), |snapshot| snapshot.prefix == log.prefix);
    fits && current_term.0.max(log.prefix.index.0) < 1 << 60
}

/// A [`ServerState`] in the form in which scripts hold it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Saved {
    pub server: ServerId,
    /// A version byte, then the compressed clock and state.
    pub bytes: Arc<[u8]>,
}

impl Saved {
    /// Encodes a state. `clock` is what the server's clock shows at time 0 of the run.
    ///
    /// # Errors
    /// If the state is too large.
    pub fn encode(server: ServerId, clock: Time, state: &ServerState) -> Result<Saved, String> {
        let bytes =
            postcard::to_vec(&Reduced::new(clock, state.clone())).map_err(|error| error.to_string())?;
        if bytes.len() > MAX_STATE_BYTES {
            return Err(format!(
                "{server} holds more than {} MiB, too much to replay",
                MAX_STATE_BYTES >> 20
            ));
        }
        Ok(Saved { server, bytes: [&[VERSION], &compress_to_vec_zlib(&bytes, 1)[..]].concat().into() })
    }

    /// Returns the clock and the state.
    ///
    /// # Errors
    /// If the bytes are damaged, or belong to another server or version.
    pub fn decode(&self) -> Result<(Time, ServerState), String> {
        self.unpack()?.restore().ok_or_else(|| self.describe_damage())
    }

    /// Checks and decodes the bytes, without the slow work of rebuilding the store.
    pub(crate) fn unpack(&self) -> Result<Reduced, String> {
        let damaged = || self.describe_damage();
        let (version, packed) = self.bytes.split_first().ok_or_else(damaged)?;
        if *version != VERSION {
            return Err(format!("{}, or a later version of Raftarium wrote it", damaged()));
        }
        let bytes = decompress_to_vec_zlib_with_limit(packed, MAX_STATE_BYTES).map_err(|_| damaged())?;
        let reduced: Reduced = postcard::from_bytes(&bytes).map_err(|_| damaged())?;
        match reduced.state.process.as_ref().map(|process| process.host.server.id) {
            Some(id) if id != self.server => {
                Err(format!("this is the state of {id}, not of {}", self.server))
            }
            _ => Ok(reduced),
        }
    }

    fn describe_damage(&self) -> String {
        format!("the saved state of {} is damaged or incomplete", self.server)
    }
}

impl Cluster {
    /// Creates the replay of a real cluster, which has exactly the saved servers.
    pub(super) fn from_saved(setup: &Setup) -> Result<Cluster, Refused> {
        if !setup.given.is_empty() {
            return Err(Refused::BadSetup(SetupProblem::GivenAndSaved));
        }
        let mut cluster = Cluster::empty(setup.seed, setup.settings.clone(), setup.rules);
        let mut first_store = None;
        for saved in &setup.saved {
            let (clock, mut state) = saved.decode().map_err(Refused::BadReplay)?;
            state.share_records(&mut first_store);
            cluster.replay.get_or_insert_with(|| Replay::new(clock).into());
            cluster.restore_machine(saved.server, state);
        }
        let (store, undecided) = cluster.decided_state();
        let applied = store.sessions().map(|(client, session)| (client, session.last_sequence));
        let earlier = applied.chain(undecided.iter().map(|request| (request.client, request.sequence)));
        if let Some(replay) = &mut cluster.replay {
            replay.set_earlier_requests(earlier);
        }
        Ok(cluster)
    }

    fn restore_machine(&mut self, id: ServerId, ServerState { disk, pending, process }: ServerState) {
        self.add_machine(id, disk);
        let (Some(machine), Some(replay)) = (self.machines.get_mut(&id), &mut self.replay) else { return };
        let (began, done, began_in) = (Time(0), Time(0), EventId(0));
        let pending =
            pending.into_iter().map(|(id, write)| PendingWrite { id, write, began, done, began_in });
        match process {
            Some(Process { host, random }) => {
                (machine.host, machine.rng) = (Some(host), random);
                machine.disk.pending = pending.collect();
            }
            None => drop(replay.interrupted.insert(id, pending.collect())),
        }
        self.await_write(id);
        self.set_timer(id);
    }

    /// Returns the latest state of the store that is certain, and the requests in logs that may still follow it.
    pub(crate) fn decided_state(&self) -> (Store, Vec<Request>) {
        let mut store = self.most_advanced_store();
        // No leader can lack an entry that is on every disk.
        loop {
            let index = Index(store.applied()).next();
            let mut copies = self.machines.values().map(|machine| machine.disk.durable.log.get(index));
            let first = copies.next().flatten();
            let Some(entry) = first.filter(|_| copies.all(|copy| copy == first)) else { break };
            apply_to(entry, &mut store, index);
        }
        let next = Index(store.applied()).next();
        let logs = self.latest_logs();
        let entries = logs.iter().flat_map(|log| log.from(next));
        let mut undecided: Vec<Request> = entries.filter_map(|entry| request_in(&entry.payload)).collect();
        undecided.sort_by_key(|request| (request.client, request.sequence));
        undecided.dedup_by_key(|request| (request.client, request.sequence));
        (store, undecided)
    }

    fn most_advanced_store(&self) -> Store {
        let stores = self.machines.values().filter_map(|machine| match &machine.host {
            Some(host) => Some(host.store.clone()),
            None => Store::from_snapshot(&machine.disk.durable.snapshot.as_ref()?.data).ok(),
        });
        stores.max_by_key(Store::applied).unwrap_or_default()
    }

    /// Returns each server's log, including the writes that a crash may not have lost.
    fn latest_logs(&self) -> Vec<Log> {
        let logs = self.machines.iter().map(|(id, machine)| {
            let mut disk = machine.disk.durable.clone();
            let interrupted = self.replay.iter().filter_map(|replay| replay.interrupted.get(id)).flatten();
            machine.disk.pending.iter().chain(interrupted).for_each(|pending| disk.write(&pending.write));
            disk.log
        });
        logs.collect()
    }
}

fn request_in(payload: &Payload) -> Option<Request> {
    match payload {
        Payload::Command(bytes) => decode_command(bytes).ok().map(|(request, _)| request),
        Payload::Noop | Payload::Configuration(_) => None,
    }
}
