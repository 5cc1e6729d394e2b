//! Phase 2: the faults stop for a majority, which must then make progress.
//!
//! Raft promises that if a majority of every active configuration is healthy. Removed servers that don't know of
//! their removal must be down, unless leaders are sticky (D 4.2.3). Then a leader must be elected, the logs must
//! become equal, and a new write must be answered.
//!
//! Each other server is crashed or cut off. With pre-vote, check-quorum and stickiness it may instead keep sending
//! without receiving.

use std::collections::BTreeSet;

use super::{Fault, FuzzRun, health};
use crate::raft::configuration::Configuration;
use crate::raft::server::{Role, Server};
use crate::raft::{Micros, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::schedule::Schedule;
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{ClientId, Ends, Operation, Party, ReadMode, Statement};
use crate::store::Command;

/// The time limit for electing a leader, as a multiple of the longest election timeout.
const MAX_ELECTION_TIMEOUTS: u64 = 40;

/// The time limit for the logs to converge and a write to be answered. It is generous because a long log may be sent
/// entry by entry.
const MAX_AGREEMENT_TIMEOUTS: u64 = 400;

/// The number of events after which a wait counts as an endless message storm.
const MAX_EVENTS: u64 = 200_000;

/// The smallest `max-batch` with which a follower keeps up with continuous writes.
const MIN_BATCH: u64 = 16;

/// The smallest chunk of a snapshot, in bytes, with which a follower catches up in time.
const MIN_CHUNK: u64 = 1_000;

/// The smallest `snapshot-every` with which a follower catches up in time.
const MIN_SNAPSHOT_EVERY: u64 = 100;

/// The client that sends the new write.
const CLIENT: ClientId = ClientId(9);

/// Heals a majority, if there is one, and returns the first requirement that it fails.
pub(super) fn check(run: &mut FuzzRun) -> Option<Fault> {
    stop_schedule(run);
    let Some(healthy) = choose_majority(run).filter(|_| !run.waived.progress) else {
        *run.counts.progress.entry("not promised").or_default() += 1;
        return None;
    };
    let others = run.checked.cluster.machines.keys().filter(|id| !healthy.contains(id)).copied().collect();
    heal_servers(run, &healthy);
    isolate_all(run, others, &healthy);
    let begun = run.now();
    let longest = longest_timeout(&run.checked.cluster);
    let to_elect = begun + Micros(longest.0 * MAX_ELECTION_TIMEOUTS);
    if !run.run_until(to_elect, |cluster| leader(cluster, &healthy).is_some()) {
        // A server that was paused may have found a configuration in its inbox that needs one of the others.
        if !is_majority(&healthy, &active_configurations(&run.checked.cluster)) {
            *run.counts.progress.entry("not promised").or_default() += 1;
            return None;
        }
        return run.is_safe().then(|| Fault::Stuck {
            text: format!("no leader within {MAX_ELECTION_TIMEOUTS} of the longest election timeouts"),
            expectation: "expect leader".into(),
        });
    }
    run.execute(new_write());
    let patience = run.checked.cluster.settings.client_timeout.0 * 2;
    let servers = run.checked.cluster.machines.len() as u64;
    let to_agree = to_elect + Micros(longest.0 * MAX_AGREEMENT_TIMEOUTS + patience * servers);
    let agree = |cluster: &Cluster| is_answered(cluster) && find_differing_log(cluster, &healthy).is_none();
    let mut done = run.run_until(to_agree, agree);
    if !done && !run.checked.cluster.settings.server.noop && is_answered(&run.checked.cluster) {
        // The answer may have been BUSY from a deposed leader. Without a no-op, that server's stale entries are only
        // replaced by a new write.
        run.execute(new_write());
        let end = run.now() + (to_agree - to_elect);
        done = run.run_until(end, agree);
    }
    if done {
        *run.counts.progress.entry("made").or_default() += 1;
        return if run.requires_full_health {
            health::check(run, &usable_servers(&run.checked.cluster))
        } else {
            None
        };
    }
    (!done && run.is_safe()).then(|| stuck_fault(&run.checked.cluster, &healthy))
}

impl FuzzRun {
    /// Runs until the condition holds. Returns false if `end` comes first or an invariant breaks.
    pub(super) fn run_until(&mut self, end: Time, condition: impl Fn(&Cluster) -> bool) -> bool {
        let max = self.counts.events + MAX_EVENTS;
        while self.is_safe() {
            if condition(&self.checked.cluster) {
                return true;
            }
            let is_endless = self.counts.events > max;
            if is_endless || self.checked.cluster.next_at().is_none_or(|at| at > end) || !self.step() {
                return false;
            }
        }
        false
    }
}

// Choosing the healthy servers.

/// Picks servers that are a majority of every active configuration, or returns `None` if there are too few.
fn choose_majority(run: &mut FuzzRun) -> Option<BTreeSet<ServerId>> {
    let cluster = &run.checked.cluster;
    let active_configurations = active_configurations(cluster);
    let mut healthy = usable_servers(cluster);
    if !is_majority(&healthy, &active_configurations) {
        return None;
    }
    let fewest = run.world.dice.one_in(2);
    let ids: Vec<ServerId> = healthy.iter().copied().collect();
    for _ in 0..if fewest { 2 * ids.len() } else { 0 } {
        let id = run.world.dice.pick(&ids);
        healthy.remove(&id);
        if !is_majority(&healthy, &active_configurations) {
            healthy.insert(id);
        }
    }
    Some(healthy)
}

/// Returns the servers that can be healed. They have kept their disks and, unless leaders are sticky, weren't
/// removed.
fn usable_servers(cluster: &Cluster) -> BTreeSet<ServerId> {
    let (active_configurations, sticky) =
        (active_configurations(cluster), cluster.settings.server.stickiness);
    let in_all = |id: ServerId| active_configurations.iter().all(|configuration| configuration.contains(id));
    let usable_servers =
        cluster.machines.iter().filter(|(id, machine)| !machine.disk.wiped && (sticky || in_all(**id)));
    usable_servers.map(|(id, _)| *id).collect()
}

/// Returns every configuration that is in use, on a disk, planned by a leader, or due after a joint one.
pub(super) fn active_configurations(cluster: &Cluster) -> Vec<Configuration> {
    let mut active_configurations: Vec<Configuration> = Vec::new();
    for machine in cluster.machines.values() {
        let log = &machine.disk.durable.log;
        let on_disk = log.configuration_at(log.last_index()).1;
        let server = machine.host.as_ref().map(|host| &host.server);
        let in_use = server.map(Server::configuration);
        let planned = server.and_then(planned_configuration);
        let known = [Some(&**on_disk), in_use, planned.as_ref()].into_iter().flatten();
        let left = |joint: &Configuration| Configuration { outgoing: None, ..joint.clone() };
        for configuration in known.flat_map(|c| [c.clone(), left(c)]) {
            if !configuration.voters.is_empty() && !active_configurations.contains(&configuration) {
                active_configurations.push(configuration);
            }
        }
    }
    active_configurations
}

/// Returns the configuration that a leader will append once new servers have caught up.
fn planned_configuration(server: &Server) -> Option<Configuration> {
    let Role::Leader(leader) = &server.role else { return None };
    let voters = leader.catch_up.as_ref()?.voters.clone();
    Some(Configuration { voters, ..Configuration::default() })
}

pub(super) fn is_majority(healthy: &BTreeSet<ServerId>, active_configurations: &[Configuration]) -> bool {
    let half = |voters: &BTreeSet<ServerId>| voters.intersection(healthy).count() * 2 > voters.len();
    !active_configurations.is_empty()
        && active_configurations.iter().all(|c| half(&c.voters) && c.outgoing.iter().all(half))
}

// Ending the faults.

/// Switches off the faults that come and go, and lets them mend what they have broken.
fn stop_schedule(run: &mut FuzzRun) {
    for stop in run.checked.cluster.schedule().map(Schedule::list_stops).unwrap_or_default() {
        run.execute(stop);
    }
    while run.checked.cluster.is_schedule_due() && run.step() {}
}

/// Ends all faults of these servers and of the network.
pub(super) fn heal_servers(run: &mut FuzzRun, healthy: &BTreeSet<ServerId>) {
    run.execute(Statement::Release(None));
    run.execute(Statement::Heal(None));
    let loads: Vec<ClientId> = run.checked.cluster.loads.keys().copied().collect();
    loads.into_iter().for_each(|client| run.execute(Statement::Load { client, load: None }));
    let calm = healthy_settings(&run.checked.cluster);
    run.execute(Statement::Set(calm.clone()));
    for ends in links_with_overrides(&run.checked.cluster) {
        run.execute(Statement::Link(ends, calm[..3].to_vec()));
    }
    for id in healthy {
        let machine = &run.checked.cluster.machines[id];
        let (is_down, is_paused, rate) = (machine.host.is_none(), machine.paused, machine.clock.rate);
        let disk_is_faulty = machine.disk.fault.is_some() || machine.disk.own.is_some();
        let drift = run.checked.cluster.settings.server.clock_drift;
        if rate.0.abs_diff(1_000_000) > drift {
            run.execute(Statement::Clock(*id, Share(1_000_000)));
        }
        if disk_is_faulty {
            run.execute(Statement::Disk(*id, None));
        }
        if is_down {
            run.execute(Statement::Start(*id));
        } else if is_paused {
            run.execute(Statement::Resume(*id));
        }
    }
}

fn isolate_all(run: &mut FuzzRun, others: Vec<ServerId>, healthy: &BTreeSet<ServerId>) {
    others.into_iter().for_each(|id| isolate(run, id, healthy));
}

/// Crashes or disconnects a server outside the healthy majority.
fn isolate(run: &mut FuzzRun, id: ServerId, healthy: &BTreeSet<ServerId>) {
    let server = &run.checked.cluster.settings.server;
    let is_running = run.checked.cluster.machines[&id].host.is_some();
    let deaf_is_harmless = server.prevote && server.checkquorum && server.stickiness;
    let cut =
        |from: ServerId, to: ServerId, both| Statement::Cut(Ends { from: from.into(), to: to.into(), both });
    let (name, cuts): (_, Vec<Statement>) = match run.world.dice.throw(4) {
        0 if is_running => ("one cut off", healthy.iter().map(|to| cut(id, *to, true)).collect()),
        1 if is_running && deaf_is_harmless => {
            ("one deaf", healthy.iter().map(|from| cut(*from, id, false)).collect())
        }
        _ if is_running => ("one crashed", vec![Statement::Kill(id)]),
        _ => ("one down", Vec::new()),
    };
    *run.counts.progress.entry(name).or_default() += 1;
    cuts.into_iter().for_each(|statement| run.execute(statement));
}

/// Returns settings under which messages arrive well within the timeouts. The first three are link settings.
fn healthy_settings(cluster: &Cluster) -> Vec<Setting> {
    let settings = &cluster.settings;
    let shortest = settings.server.election_timeout.0;
    let at_most = |(low, high): (Micros, Micros), part: u64| {
        let max = Micros(shortest.0 / part);
        (low.min(max), high.min(max))
    };
    let latency = at_most(settings.link.latency, 10);
    let fsync = at_most(settings.fsync, 20);
    let heartbeat = settings.server.heartbeat.min(Micros((shortest.0 / 4).max(1_000)));
    // With nearly equal timeouts, the vote would be split again and again (§5.2).
    let longest = settings.server.election_timeout.1.max(Micros(shortest.0 * 2));
    // Tiny chunks would make a transfer take longer than the time limit.
    let chunk =
        if settings.server.snapshot_chunk == 0 { 0 } else { settings.server.snapshot_chunk.max(MIN_CHUNK) };
    let every =
        if settings.snapshot_every == 0 { 0 } else { settings.snapshot_every.max(MIN_SNAPSHOT_EVERY) };
    vec![
        Setting::Latency(latency.0, latency.1),
        Setting::Loss(Share(0)),
        Setting::Duplicate(Share(0)),
        Setting::Fsync(fsync.0, fsync.1),
        Setting::Heartbeat(heartbeat),
        Setting::ElectionTimeout(shortest, longest),
        Setting::Timers(true),
        Setting::MaxBatch(settings.server.max_batch.max(MIN_BATCH)),
        Setting::SnapshotChunk(chunk),
        Setting::SnapshotEvery(every),
    ]
}

/// Returns the links that have settings of their own.
fn links_with_overrides(cluster: &Cluster) -> Vec<Ends> {
    let servers = cluster.machines.keys().map(|id| Party::from(*id));
    let parties: Vec<Party> = servers.chain(cluster.clients.keys().map(|id| Party::from(*id))).collect();
    let pairs = parties.iter().flat_map(|from| parties.iter().map(move |to| (*from, *to)));
    let own = pairs.filter(|(from, to)| cluster.network.link_settings(*from, *to).is_some());
    own.map(|(from, to)| Ends { from, to, both: false }).collect()
}

fn new_write() -> Statement {
    let command = Command::Set { key: b"new".to_vec(), value: b"1".to_vec(), ttl: None };
    let operation = Operation { command, at: None, how: ReadMode::AsSet, revision: None };
    Statement::Ask { client: CLIENT, operation }
}

/// Returns the longest election timeout, on the slowest clock.
pub(super) fn longest_timeout(cluster: &Cluster) -> Micros {
    let server = &cluster.settings.server;
    Micros(server.election_timeout.1.0 * 1_000_000 / (1_000_000 - u64::from(server.clock_drift)))
}

// The required outcome.

/// Returns the leader, if no healthy member of its configuration has a higher term.
pub(super) fn leader<'a>(cluster: &'a Cluster, healthy: &BTreeSet<ServerId>) -> Option<&'a Server> {
    let servers = || running_servers(cluster, healthy).map(|(_, server)| server);
    let stands = |leader: &&Server| {
        let mut members = servers().filter(|server| leader.configuration().contains(server.id));
        matches!(leader.role, Role::Leader(_))
            && members.all(|server| server.current_term <= leader.current_term)
    };
    servers().filter(stands).max_by_key(|leader| leader.current_term)
}

/// Finds a healthy member whose log differs from the leader's. Without a no-op, commit indexes may differ.
fn find_differing_log(cluster: &Cluster, healthy: &BTreeSet<ServerId>) -> Option<ServerId> {
    let Some(leader) = leader(cluster, healthy) else { return healthy.first().copied() };
    let end = |server: &Server| {
        let log = &server.log;
        let applied = server.options.noop.then_some((server.commit_index, server.last_applied));
        (log.last_index(), log.term(log.last_index()), applied)
    };
    let members = running_servers(cluster, healthy).filter(|(id, _)| leader.configuration().contains(*id));
    members.into_iter().find(|(_, server)| end(server) != end(leader)).map(|(id, _)| id)
}

fn running_servers<'a>(
    cluster: &'a Cluster,
    healthy: &BTreeSet<ServerId>,
) -> impl Iterator<Item = (ServerId, &'a Server)> {
    let server = |machine: &'a Machine| machine.host.as_ref().map(|host| &host.server);
    let machines = cluster.machines.iter().filter(|(id, _)| healthy.contains(id));
    machines.filter_map(move |(id, machine)| Some((*id, server(machine)?)))
}

fn is_answered(cluster: &Cluster) -> bool {
    cluster.clients.get(&CLIENT).is_some_and(|client| !client.closed.is_empty())
}

fn stuck_fault(cluster: &Cluster, healthy: &BTreeSet<ServerId>) -> Fault {
    let after = format!("within {MAX_AGREEMENT_TIMEOUTS} more of the longest election timeouts");
    if !is_answered(cluster) {
        let (text, expectation) = (format!("no answer to a new write {after}"), "expect c9 reply OK".into());
        return Fault::Stuck { text, expectation };
    }
    let differs = find_differing_log(cluster, healthy);
    match (leader(cluster, healthy), differs) {
        (Some(leader), Some(id)) => Fault::Stuck {
            text: format!("the log of {id} did not become that of its leader {} {after}", leader.id),
            expectation: match leader.options.noop {
                true => {
                    format!("expect {id} last={} commit={}", leader.log.last_index(), leader.commit_index)
                }
                false => format!("expect {id} last={}", leader.log.last_index()),
            },
        },
        _ => Fault::Stuck { text: format!("no leader stays {after}"), expectation: "expect leader".into() },
    }
}
