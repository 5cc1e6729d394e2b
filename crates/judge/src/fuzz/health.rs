//! The progress required of a fully healthy cluster while a client keeps writing.
//!
//! It must end handovers, complete a membership change, catch every server up, answer every call and watch, and keep
//! its leader. This is checked after the majority has made progress (`progress.rs`).

use std::collections::BTreeSet;

use super::progress::{active_configurations, heal_servers, is_majority, leader, longest_timeout};
use super::{Fault, FuzzRun};
use crate::raft::configuration::Configuration;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::load::{Kind, Load};
use crate::sim::statement::{ClientId, Statement};
use crate::sim::watch::Watch;

/// The time limit for each requirement, as a multiple of the longest election timeout.
const MAX_TIMEOUTS: u64 = 200;

/// The maximum number of times a change is requested.
const MAX_REQUESTS: usize = 20;

/// The writer's request rate. A slow network can sustain it without batching or pipelining.
const OPERATIONS_PER_SECOND: u32 = 5;

/// How long a leader must last to count as stable, as a multiple of the longest election timeout.
const STABLE_TIMEOUTS: u64 = 2;

/// Maximum number of leaders that may be deposed before one is stable.
const MAX_DEPOSED_LEADERS: usize = 2;

/// The client that keeps writing.
const WRITER: ClientId = ClientId(8);

/// Heals these servers and returns the first requirement that they fail.
pub(super) fn check(run: &mut FuzzRun, members: &BTreeSet<ServerId>) -> Option<Fault> {
    if !is_majority(members, &active_configurations(&run.checked.cluster)) {
        // A membership change was rolled back, and the restored configuration has no healthy majority.
        return None;
    }
    heal_servers(run, members);
    stop_removed_servers(run, members);
    let calls = open_calls(&run.checked.cluster);
    // Without a no-op, a new leader serves no reads until a write commits, so a read would block this client.
    let reads = run.checked.cluster.settings.server.noop.then_some((Kind::Get, 1));
    let mix = [(Kind::Set, 2)].into_iter().chain(reads).collect();
    run.execute(Statement::Load {
        client: WRITER,
        load: Some(Load { rate: OPERATIONS_PER_SECOND, mix, keys: 3 }),
    });
    if !eventually(run, |cluster| settled_leader(cluster, members).is_some()) {
        let leader = leader(&run.checked.cluster, members);
        let expected = leader.map(|leader| format!("{} commit>={}", leader.id, leader.configuration_index()));
        let expected = format!("expect {}", expected.unwrap_or("leader".into()));
        return stuck_fault(run, "a handover or a change of membership didn't end", expected);
    }
    let Some(new) = add_server(run, members) else {
        return stuck_fault(run, "a new server was refused", "add S25".into());
    };
    // From now on the new server may lead, too.
    let members = &members.iter().copied().chain([new]).collect();
    if !becomes_voter(run, members, new) {
        let expected = voters_expectation(&run.checked.cluster, new);
        return stuck_fault(run, &format!("{new} was added and doesn't vote"), expected);
    }
    let index = settled_leader(&run.checked.cluster, members).map_or(Index(0), |leader| leader.commit_index);
    if !eventually(run, |cluster| lagging_member(cluster, members, index).is_none()) {
        let late = lagging_member(&run.checked.cluster, members, index).unwrap_or(new);
        return stuck_fault(
            run,
            &format!("{late} doesn't catch up"),
            format!("expect {late} applied>={index}"),
        );
    }
    if !eventually(run, |cluster| open_calls(cluster).is_disjoint(&calls)) {
        let unanswered =
            open_calls(&run.checked.cluster).intersection(&calls).next().map_or(0, |call| call.0.0);
        return stuck_fault(
            run,
            &format!("c{unanswered} gets no answer"),
            format!("expect c{unanswered} reply OK"),
        );
    }
    *run.counts.progress.entry("healthy").or_default() += 1;
    check_watches(run, members).or_else(|| check_stable_leader(run, members))
}

/// Requires that every watch learns of the changes that the leader has applied by now.
fn check_watches(run: &mut FuzzRun, members: &BTreeSet<ServerId>) -> Option<Fault> {
    let cluster = &run.checked.cluster;
    let store = cluster.machines[&leader(cluster, members)?.id].host.as_ref()?.store.clone();
    let lags = |watch: &Watch| {
        watch.after < store.revision() && !store.report(&watch.watched, watch.after, 1).told.is_empty()
    };
    let lagging = |cluster: &Cluster| {
        cluster.clients.values().find(|client| client.watches.iter().any(lags)).map(|client| client.id)
    };
    eventually(run, |cluster| lagging(cluster).is_none());
    let client = lagging(&run.checked.cluster)?;
    stuck_fault(
        run,
        &format!("a watch of {client} isn't told of a change"),
        format!("# {client} should know revision {}", store.revision()),
    )
}

/// Checks that leadership becomes stable. Delayed messages may depose a few leaders first.
fn check_stable_leader(run: &mut FuzzRun, members: &BTreeSet<ServerId>) -> Option<Fault> {
    let current = |cluster: &Cluster| leader(cluster, members).map(|leader| (leader.id, leader.current_term));
    let mut expectation = String::from("expect leader");
    for _ in 0..=MAX_DEPOSED_LEADERS {
        eventually(run, |cluster| current(cluster).is_some());
        let Some((id, term)) = current(&run.checked.cluster) else { break };
        let end = run.now() + Micros(longest_timeout(&run.checked.cluster).0 * STABLE_TIMEOUTS);
        if !run.run_until(end, |cluster| current(cluster) != Some((id, term))) {
            return None;
        }
        expectation = format!("expect {id} role=leader\nexpect all term<={term}");
    }
    run.is_safe()
        .then(|| Fault::Stuck { text: "one healthy leader after the other is deposed".into(), expectation })
}

/// Runs until the condition holds. Returns false if that takes too long or an invariant breaks.
fn eventually(run: &mut FuzzRun, condition: impl Fn(&Cluster) -> bool) -> bool {
    let patience = longest_timeout(&run.checked.cluster).0 * MAX_TIMEOUTS;
    let end = run.now() + Micros(patience);
    run.run_until(end, condition)
}

fn stuck_fault(run: &FuzzRun, what: &str, expectation: String) -> Option<Fault> {
    let text = format!("{what} within {MAX_TIMEOUTS} of the longest election timeouts, though all are well");
    run.is_safe().then_some(Fault::Stuck { text, expectation })
}

/// Returns the leader if no handover or membership change is under way.
fn settled_leader<'a>(cluster: &'a Cluster, members: &BTreeSet<ServerId>) -> Option<&'a Server> {
    leader(cluster, members).filter(|server| {
        let Role::Leader(leader) = &server.role else { return false };
        let is_joint = Configuration::is_joint(server.configuration());
        !is_joint
            && leader.transfer.is_none()
            && leader.catch_up.is_none()
            && server.configuration_index() <= server.commit_index
    })
}

/// Asks the leader to add a voter, with retries. Returns the new server, or `None` if every attempt is refused.
fn add_server(run: &mut FuzzRun, members: &BTreeSet<ServerId>) -> Option<ServerId> {
    let server = ServerId(run.checked.cluster.machines.keys().last().map_or(1, |last| last.0 + 1));
    for _ in 0..MAX_REQUESTS {
        let at = settled_leader(&run.checked.cluster, members).map(|leader| leader.id);
        run.execute(Statement::Add { server, learner: false, at });
        if run.checked.cluster.machines.contains_key(&server) {
            return Some(server);
        }
        let end = run.now() + longest_timeout(&run.checked.cluster);
        run.run_until(end, |_| false);
    }
    None
}

/// Waits for a new server to become a voter, and returns whether it does. Repeats the request after a leader change,
/// because the new leader doesn't know about it.
fn becomes_voter(run: &mut FuzzRun, members: &BTreeSet<ServerId>, new: ServerId) -> bool {
    for _ in 0..MAX_REQUESTS {
        if !eventually(run, |cluster| settled_leader(cluster, members).is_some()) {
            return false;
        }
        let leader = settled_leader(&run.checked.cluster, members);
        if leader.is_some_and(|leader| leader.configuration().is_voter(new)) {
            return true;
        }
        let at = leader.map(|leader| leader.id);
        run.execute(Statement::Add { server: new, learner: false, at });
        let end = run.now() + longest_timeout(&run.checked.cluster);
        run.run_until(end, |_| false);
    }
    false
}

/// Stops servers that were removed and may not know it: they would disturb the others (D 4.2.3).
fn stop_removed_servers(run: &mut FuzzRun, members: &BTreeSet<ServerId>) {
    let machines = run.checked.cluster.machines.iter();
    let strangers = machines.filter(|(id, machine)| !members.contains(id) && machine.host.is_some());
    let strangers: Vec<ServerId> = strangers.map(|(id, _)| *id).collect();
    strangers.into_iter().for_each(|id| run.execute(Statement::Kill(id)));
}

/// Returns the line of a script that expects this server among the voters.
fn voters_expectation(cluster: &Cluster, new: ServerId) -> String {
    let leader = cluster.leader().and_then(|id| cluster.machines[&id].host.as_ref());
    let Some(server) = leader.map(|host| &host.server) else { return "expect leader".into() };
    let mut voters = server.configuration().voters.clone();
    voters.insert(new);
    let voters: Vec<String> = voters.iter().map(ServerId::to_string).collect();
    format!("expect {} voters={}", server.id, voters.join(","))
}

/// Returns a member that has not applied this index.
fn lagging_member(cluster: &Cluster, members: &BTreeSet<ServerId>, index: Index) -> Option<ServerId> {
    let Some(leader) = leader(cluster, members) else { return members.first().copied() };
    let is_meant = |id: &ServerId| members.contains(id) && leader.configuration().contains(*id);
    let applied = |id: &ServerId| {
        let host = cluster.machines.get(id).and_then(|machine| machine.host.as_ref());
        host.map_or(Index(0), |host| host.server.last_applied)
    };
    cluster.machines.keys().find(|id| is_meant(id) && applied(id) < index).copied()
}

/// Returns the operations under way, by client and number.
fn open_calls(cluster: &Cluster) -> BTreeSet<(ClientId, u64)> {
    let open =
        cluster.clients.values().filter_map(|client| Some((client.id, client.open.as_ref()?.sequence)));
    open.collect()
}
