//! What a server is in the middle of: waiting for its disk, holding a lease, catching up, or handing over.

use super::{NORMAL_CLOCK_RATE, leadership};
use crate::raft::message::Message;
use crate::raft::server::{Effect, Role, Server};
use crate::raft::{Micros, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::statement::DiskFault;

/// A message that waits for a longer write than this is shown even while the run plays.
const MAX_UNSEEN_WRITE: Micros = Micros::millis(20);

#[derive(Clone, Debug, PartialEq)]
pub enum Activity {
    /// A message waits for a write. `on_disk` is the term and the vote that a crash would bring back, if they differ.
    AwaitsDisk {
        message: Message,
        on_disk: Option<(Term, Option<ServerId>)>,
    },
    /// The server's vote isn't on its disk yet, and no message waits for it. The fields are what a crash would bring back.
    HasUnsavedVote {
        term: Term,
        vote: Option<ServerId>,
    },
    HasFullDisk,
    /// The disk reports writes as done, and loses them in a crash.
    HasLyingDisk,
    HoldsLease(Countdown),
    /// Stickiness keeps the server from voting.
    RefusesVotes(Countdown),
    /// `size` is `None` if the leader has made a newer snapshot since.
    ReceivesSnapshot {
        bytes: u64,
        size: Option<u64>,
    },
    /// A learner, or the target of a handover, has this many of the leader's entries.
    CatchesUp {
        entries: u64,
        all: u64,
    },
    HandsOver {
        to: ServerId,
    },
}

/// How much is left of a time that heartbeats renew.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Countdown {
    /// Heartbeats renew it on time, so a number would only flicker.
    Renewed,
    /// `left` and `whole` are the simulation's times. `own` is what is left by the server's clock, or `None` if that clock
    /// has the normal speed.
    Running { left: Micros, whole: Micros, own: Option<Micros> },
}

/// Returns what the servers are in the middle of at `now`. A still picture also shows what is too brief for a moving one.
pub fn list_activities(cluster: &Cluster, now: Time, is_still: bool) -> Vec<(ServerId, Activity)> {
    let is_still = is_still || !cluster.settings.timers;
    let is_ordinary = |machine: &Machine| {
        let Some(host) = &machine.host else { return true };
        let server = &host.server;
        let hands_over = matches!(&server.role, Role::Leader(it) if it.transfer.is_some());
        let is_joining = server.incoming_snapshot().is_some() || server.is_learner();
        let has_disk_news = machine.disk.fault.is_some()
            || has_slow_write(machine)
            || is_still && !machine.disk.pending.is_empty();
        !(hands_over || is_joining || has_disk_news || server.options.lease || server.options.stickiness)
    };
    if cluster.machines.values().all(is_ordinary) {
        Vec::new()
    } else {
        list(cluster, now.max(cluster.now), is_still)
    }
}

fn has_slow_write(machine: &Machine) -> bool {
    machine.disk.pending.iter().any(|write| write.done - write.began > MAX_UNSEEN_WRITE)
}

fn list(cluster: &Cluster, now: Time, is_still: bool) -> Vec<(ServerId, Activity)> {
    let mut all = Vec::new();
    for (id, machine) in &cluster.machines {
        let Some(host) = &machine.host else { continue };
        let server = &host.server;
        let transfer = leadership(cluster, *id).and_then(|leader| leader.transfer);
        let own = [
            find_waiting_message(machine, is_still).or_else(|| find_unsaved_vote(machine, server)),
            (machine.disk.fault == Some(DiskFault::Full)).then_some(Activity::HasFullDisk),
            (machine.disk.fault == Some(DiskFault::Forgets)).then_some(Activity::HasLyingDisk),
            transfer.map(|it| Activity::HandsOver { to: it.to }),
            find_snapshot(cluster, server).or_else(|| find_catch_up(cluster, server)),
            find_countdown(cluster, machine, now, is_still),
        ];
        all.extend(own.into_iter().flatten().map(|activity| (*id, activity)));
    }
    all
}

fn find_waiting_message(machine: &Machine, is_still: bool) -> Option<Activity> {
    let host = machine.host.as_ref().filter(|_| !machine.disk.pending.is_empty())?;
    let is_slow = has_slow_write(machine);
    let message = host.held_back().find_map(|effect| {
        let Effect::Send { message, .. } = effect else { return None };
        (is_slow || is_still && message.kind().ends_with("Reply")).then(|| message.clone())
    })?;
    let on_disk = (machine.disk.durable.current_term, machine.disk.durable.voted_for);
    let differs = on_disk != (host.server.current_term, host.server.voted_for);
    Some(Activity::AwaitsDisk { message, on_disk: differs.then_some(on_disk) })
}

fn find_unsaved_vote(machine: &Machine, server: &Server) -> Option<Activity> {
    let term = machine.disk.durable.current_term;
    let vote = machine.disk.durable.voted_for;
    let is_unsaved = server.voted_for.is_some() && (term, vote) != (server.current_term, server.voted_for);
    (is_unsaved && has_slow_write(machine)).then_some(Activity::HasUnsavedVote { term, vote })
}

fn find_snapshot(cluster: &Cluster, server: &Server) -> Option<Activity> {
    let (index, bytes) = server.incoming_snapshot()?;
    let sender = &cluster.machines.get(&server.leader()?)?.host.as_ref()?.server;
    let size = sender.snapshot.as_ref().filter(|it| it.prefix.index == index).map(|it| it.data.len() as u64);
    Some(Activity::ReceivesSnapshot { bytes, size })
}

fn find_catch_up(cluster: &Cluster, server: &Server) -> Option<Activity> {
    let id = cluster.leader()?;
    let leader = &cluster.machines[&id].host.as_ref()?.server;
    let state = leadership(cluster, id)?;
    // A log that ends in one of the leader's entries has all entries before it (§5.3).
    let agrees = leader.log.term(server.log.last_index()) == Some(server.log.last_term());
    let held = if agrees { server.log.last_index() } else { state.progress.get(&server.id)?.match_index };
    let is_awaited = state.transfer.is_some_and(|it| it.to == server.id)
        || state.catch_up.as_ref().is_some_and(|it| it.servers.contains(&server.id));
    let lags = leader.configuration().learners.contains(&server.id) && held.next() < leader.commit_index;
    (is_awaited || lags).then_some(Activity::CatchesUp { entries: held.0, all: leader.log.last_index().0 })
}

/// Returns a leader's lease, or a voter's refusal to vote.
fn find_countdown(cluster: &Cluster, machine: &Machine, now: Time, is_still: bool) -> Option<Activity> {
    let server = &machine.host.as_ref()?.server;
    let local_now = machine.clock.local_time(now);
    let renewal = server.options.heartbeat.0 + 2 * cluster.settings.link.latency.1.0;
    // A refusal that heartbeats renew is only worth a number if a lease rests on it.
    let is_still = is_still && server.options.lease;
    let count_down = |until: Time, length: Micros| {
        let left = machine.clock.simulation_time(until) - now;
        let whole = machine.clock.simulation_time(local_now + length) - now;
        // With `lease-within-timeout` off, a lease goes on after its end.
        if until <= local_now || !is_still && left.0 + renewal >= whole.0 {
            Countdown::Renewed
        } else {
            let own = (machine.clock.rate != NORMAL_CLOCK_RATE).then(|| until - local_now);
            Countdown::Running { left, whole, own }
        }
    };
    if let Role::Leader(leader) = &server.role {
        let until = leader.lease_until.filter(|_| server.holds_lease(local_now))?;
        return Some(Activity::HoldsLease(count_down(until, server.lease_length())));
    }
    // After a vote in a handover, the server still refuses other candidates. But "won't vote" would contradict its vote.
    let chosen = server.voted_for.and_then(|id| super::running_server(cluster, id));
    if chosen
        .is_some_and(|it| it.current_term == server.current_term && matches!(it.role, Role::Candidate { .. }))
    {
        return None;
    }
    let until = server
        .refuses_votes_until()
        .filter(|until| local_now < *until && !server.is_learner() && server.votes().is_none())?;
    Some(Activity::RefusesVotes(count_down(until, server.options.election_timeout.0)))
}
