//! Sets up a cluster with empty disks, or with the contents from `given`.

use std::sync::Arc;

use super::cluster::Cluster;
use super::impossible::SetupProblem;
use super::machine::Machine;
use super::rng::{RandomStream, StreamPurpose};
use super::settings::Share;
use super::statement::{Given, GivenEntries, Refused, Setup};
use crate::host::{Host, HostContext};
use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Log, Payload, Prefix};
use crate::raft::server::{Durable, Snapshot};
use crate::raft::{Index, ServerId, Term, Time};
use crate::store::{Command, Request, encode_request};

/// The maximum number of servers of a run: S1 to S25.
pub const MAX_SERVERS: u16 = 25;

impl Cluster {
    /// Returns the cluster at time 0.
    ///
    /// # Errors
    /// If the number of servers is out of range, or what is given contradicts itself.
    pub fn new(setup: &Setup) -> Result<Cluster, Refused> {
        if !(1..=MAX_SERVERS).contains(&setup.servers) {
            return Err(Refused::BadSetup(SetupProblem::ServerCount(setup.servers)));
        }
        if !setup.saved.is_empty() {
            return Cluster::from_saved(setup);
        }
        let mut cluster = Cluster::empty(setup.seed, setup.settings.clone(), setup.rules);
        cluster.given = (!setup.given.is_empty()).then(|| (setup.servers, setup.given.as_slice().into()));
        for id in (1..=setup.servers).map(ServerId) {
            let mut of_this = setup.given.iter().filter(|given| given.server == id);
            let given = of_this.next();
            if of_this.next().is_some() {
                return Err(Refused::BadSetup(SetupProblem::GivenTwice(id)));
            }
            let first = Configuration::of_voters(setup.servers);
            let durable = given
                .map_or_else(|| Ok(Durable::new(first.clone())), |given| disk_from_given(given, &first))?;
            cluster.add_machine(id, durable);
            cluster.boot(id, false, given.and_then(|given| given.commit));
        }
        if let Some(given) = setup.given.iter().find(|given| given.server.0 > setup.servers) {
            return Err(Refused::BadSetup(SetupProblem::UnknownServer {
                server: given.server,
                count: setup.servers,
            }));
        }
        cluster.take_events();
        Ok(cluster)
    }

    pub(super) fn add_machine(&mut self, id: ServerId, durable: Durable) {
        let mut machine = Machine::new(id, self.seed, durable);
        let drift = random_clock_rate(self.seed, id, Share(self.settings.server.clock_drift));
        match &self.replay {
            Some(replay) => machine.clock.jump(replay.clock - Time(0), false, self.now),
            None => machine.clock.set_rate(drift, self.now),
        }
        self.machines.insert(id, machine);
    }

    /// Starts a process from its disk.
    pub(super) fn boot(&mut self, id: ServerId, restarted: bool, commit: Option<Index>) {
        let (options, rules, guarantee) = (self.settings.server.clone(), self.rules, self.guarantee());
        let snapshot_every = self.settings.snapshot_every;
        let Some(machine) = self.machines.get_mut(&id) else { return };
        let now = machine.clock.local_time(self.now);
        let mut call = HostContext { now, chance: &mut machine.rng, actions: Vec::new() };
        let mut host = Host::start(id, &machine.disk.durable, options, rules, restarted, &mut call);
        host.guarantee = guarantee;
        host.snapshot_every = snapshot_every;
        if let Some(commit) = commit {
            host.given_commit(commit, &mut call);
        }
        if self.store_digests.is_some() {
            host.enable_digests();
        }
        let actions = call.actions;
        if !restarted {
            self.committed.adopt(&host.server, &actions);
        }
        self.committed.update(&host.server, &actions, None);
        machine.host = Some(host);
        self.carry_out(id, actions);
        self.set_timer(id);
    }
}

/// Picks a random speed for a server's clock. It differs from 100 % by at most `drift`.
pub(super) fn random_clock_rate(seed: u64, id: ServerId, drift: Share) -> Share {
    let mut stream = RandomStream::new(seed, StreamPurpose::Clock(id));
    let off = u64::from(drift.0).min(999_999);
    let range = (crate::raft::Micros(1_000_000 - off), crate::raft::Micros(1_000_000 + off));
    Share(stream.within(range).0 as u32)
}

fn disk_from_given(given: &Given, first: &Configuration) -> Result<Durable, Refused> {
    let id = given.server;
    let prefix = given.snapshot.unwrap_or_default();
    let terms = || [prefix.1].into_iter().chain(given.log.iter().map(|entries| entries.term));
    if let Some((before, after)) = terms().zip(terms().skip(1)).find(|(before, after)| before > after) {
        return Err(Refused::BadSetup(SetupProblem::FallingTerms { server: id, before, after }));
    }
    let last_term = given.log.last().map_or(prefix.1, |entries| entries.term);
    let current_term = given.term.unwrap_or(last_term);
    if let Some(term) = terms().find(|term| *term > current_term) {
        return Err(Refused::BadSetup(SetupProblem::EntryAboveTerm {
            server: id,
            current: current_term,
            entry: term,
        }));
    }
    if let Some(vote) = given.vote.filter(|vote| !first.voters.contains(vote)) {
        return Err(Refused::BadSetup(SetupProblem::UnknownVote { server: id, vote }));
    }
    let configuration = Arc::new(first.clone());
    let prefix = Prefix { index: prefix.0, term: prefix.1, configuration };
    let snapshot = given.snapshot.map(|_| Arc::new(Snapshot { prefix: prefix.clone(), data: Arc::new([]) }));
    let mut log = Log::after(prefix);
    for GivenEntries { term, command, times } in &given.log {
        for entry in std::iter::repeat_n(entry(*term, command.as_ref()), *times) {
            log.append(entry);
        }
    }
    if let Some(commit) = given.commit.filter(|commit| *commit > log.last_index()) {
        let last = log.last_index();
        return Err(Refused::BadSetup(SetupProblem::CommitBeyondLog { server: id, commit, last }));
    }
    Ok(Durable { current_term, voted_for: given.vote, log, snapshot })
}

fn entry(term: Term, command: Option<&Command>) -> Entry {
    let payload = command.map_or(Payload::Noop, |command| {
        Payload::Command(encode_request(&Request::without_session(command.clone())).into())
    });
    Entry { term, stamp: Time(0), payload }
}
