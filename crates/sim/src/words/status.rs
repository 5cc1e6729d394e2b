//! Describes the current state of servers and of the cluster.

use super::grammar::span;
use super::language::{Phrase, Slot, TableText, phrase};
use crate::facts::{self, ClockState, VoterSet};
use crate::raft::configuration::Configuration;
use crate::raft::log::Log;
use crate::raft::rules::Rules;
use crate::raft::server::Role;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::statement::Party;

/// Returns a machine's state in one word: `leader`, `learner`, `paused`, `crashed`, …
pub fn role(machine: &Machine) -> &'static str {
    match &machine.host {
        None => "crashed",
        Some(_) if machine.paused => "paused",
        Some(host) => match &host.server.role {
            Role::Leader(_) => "leader",
            Role::Candidate { .. } => "candidate",
            Role::PreCandidate { .. } => "pre-candidate",
            Role::Follower { .. } if host.server.is_learner() => "learner",
            Role::Follower { .. } => "follower",
        },
    }
}

/// Like [`role`], but returns `removed` for a server that is no longer a member, even if it doesn't know.
pub fn role_in(cluster: &Cluster, id: ServerId) -> &'static str {
    match cluster.machines.get(&id) {
        // `raftarium cluster` ends the process of a server that it removes.
        Some(machine) if (machine.host.is_some() || cluster.is_replay()) && !is_member(cluster, id) => {
            "removed"
        }
        Some(machine) => role(machine),
        None => "unknown",
    }
}

/// Returns the name of a state in the current language, given its id in scripts or from [`role`]. Any other id stays as it is.
pub fn name_state(id: &str) -> &str {
    match id {
        "leader" => phrase!("message.leader").text(),
        "candidate" => phrase!("message.candidate").text(),
        "pre-candidate" => phrase!("message.pre_candidate").text(),
        "follower" => phrase!("message.follower").text(),
        "learner" => phrase!("message.learner").text(),
        "crashed" => phrase!("message.crashed").text(),
        "paused" => phrase!("message.paused").text(),
        "running" => phrase!("message.running").text(),
        "removed" => phrase!("message.removed").text(),
        "stored" => phrase!("message.stored").text(),
        "committed" => phrase!("message.committed").text(),
        "applied" => phrase!("message.applied").text(),
        other => other,
    }
}

/// Returns a server's role in the visitor's language. A removed server is called so even after it is switched off.
pub fn name_role(cluster: &Cluster, id: ServerId) -> String {
    let is_removed = cluster.machines.contains_key(&id) && !is_member(cluster, id);
    name_state(if is_removed { "removed" } else { role_in(cluster, id) }).into()
}

/// Returns whether a server is a member, as [`facts::is_member`] does.
pub fn is_member(cluster: &Cluster, id: ServerId) -> bool {
    facts::is_member(cluster, id)
}

/// Returns the leader's configuration or, without a leader, that of the running server with the most
/// up-to-date log. `None` if no server runs, or that server has no configuration.
pub fn configuration(cluster: &Cluster) -> Option<&Configuration> {
    facts::configuration(cluster)
}

fn members(cluster: &Cluster) -> impl Iterator<Item = (&ServerId, &Machine)> {
    let configuration = configuration(cluster);
    cluster.machines.iter().filter(move |(id, _)| configuration.is_none_or(|members| members.contains(**id)))
}

/// Names the rules that are off: `Modified Raft without pre-vote, persist-vote`. `None` if all are on.
pub fn modified(rules: Rules) -> Option<String> {
    rules.are_modified().then(|| describe_broken_rules(rules))
}

/// Like [`modified`], with the rules' names instead of their ids.
pub fn name_rules_off(rules: Rules) -> Option<String> {
    rules.are_modified().then(|| list_rules_off(rules))
}

fn list_rules_off(rules: Rules) -> String {
    phrase!("modified", rules = Slot::rule_names(&rules.broken().collect::<Vec<_>>())).to_string()
}

fn describe_broken_rules(rules: Rules) -> String {
    let names = rules.broken().map(|rule| TableText::RuleName(rule).text().to_owned());
    let join = |before, next| phrase!("list.comma", before = before, next = next).to_string();
    phrase!("modified", rules = names.reduce(join).unwrap_or_default()).to_string()
}

/// Lists the number of members and their faults: `5 servers · S2 crashed · links cut`.
pub fn state(cluster: &Cluster) -> String {
    let away = |word: &'static str| {
        let ids = members(cluster).filter(|(_, machine)| role(machine) == word);
        let ids: Vec<ServerId> = ids.map(|(id, _)| *id).collect();
        (!ids.is_empty()).then(|| phrase!("state.away", servers = Slot::list(ids), word = name_state(word)))
    };
    let ids = || members(cluster).map(|(id, _)| Party::from(*id));
    let cut = ids().any(|a| ids().any(|b| a != b && cluster.network.is_cut(a, b)));
    let servers = phrase!("count.servers", n = members(cluster).count());
    let parts = [Some(servers), away("crashed"), away("paused"), cut.then(|| phrase!("state.cut"))];
    parts.iter().flatten().map(ToString::to_string).collect::<Vec<_>>().join(" · ")
}

/// Labels a server for screen readers: `S3, leader, term 4, committed 5 of 6 entries`.
pub fn server(cluster: &Cluster, id: ServerId) -> String {
    let role = name_role(cluster, id);
    let entries = |log: &Log| phrase!("count.entries", n = log.last_index().0);
    let phrase = match cluster.machines.get(&id) {
        None => phrase!("server", s = id, role = role),
        Some(Machine { host: None, disk, .. }) => {
            let (term, entries) = (disk.durable.current_term, entries(&disk.durable.log));
            phrase!("server.down", s = id, role = role, term = term, entries = entries)
        }
        Some(Machine { host: Some(host), .. }) => {
            let (term, entries) = (host.server.current_term, entries(&host.server.log));
            let commit = host.server.commit_index;
            phrase!("server.running", s = id, role = role, term = term, commit = commit, entries = entries)
        }
    };
    let machine = cluster.machines.get(&id);
    let phrase = match machine.and_then(|machine| wrong_clock(cluster, machine)) {
        Some(percent) => phrase!("server.clock", server = phrase, percent = percent),
        None => phrase,
    };
    let phrase = match machine.and_then(|machine| describe_clock_jumps(machine.clock_jumps)) {
        Some(clock) => phrase!("server.clock_jumps", server = phrase, clock = clock),
        None => phrase,
    };
    match machine.is_some_and(|machine| has_slow_disk(cluster, machine)) {
        true => phrase!("server.slow_disk", server = phrase).to_string(),
        false => phrase.to_string(),
    }
}

/// Says how far jumps have moved a clock, given their sum in microseconds; `None` if that is zero.
pub fn describe_clock_jumps(sum: i64) -> Option<Phrase> {
    let distance = || span(Micros(sum.unsigned_abs()));
    match sum {
        0 => None,
        1.. => Some(phrase!("label.clock.ahead", span = distance())),
        ..0 => Some(phrase!("label.clock.behind", span = distance())),
    }
}

/// Returns the word beside a server that is down.
pub fn name_crash(machine: &Machine) -> Phrase {
    if machine.disk.wiped { phrase!("label.wiped") } else { phrase!("log.crashed") }
}

/// Returns whether a server's disk was made slower than the others.
pub fn has_slow_disk(cluster: &Cluster, machine: &Machine) -> bool {
    facts::has_slow_disk(cluster, machine)
}

/// Returns a clock's speed in percent if it is further off than `clock-drift` allows.
pub fn wrong_clock(cluster: &Cluster, machine: &Machine) -> Option<u32> {
    (ClockState::of(cluster, machine) != ClockState::Normal).then_some(machine.clock.rate.0 / 10_000)
}

/// Describes the whole cluster: `3 servers. S3 leads term 4. S1 follower, S2 crashed.`
pub fn summary(cluster: &Cluster) -> String {
    let leader = cluster.leader();
    let leads = leader.and_then(|id| Some((id, cluster.machines[&id].host.as_ref()?.server.current_term)));
    let leads = match leads {
        Some((id, term)) => phrase!("summary.leads", s = id, term = term),
        None => phrase!("summary.nobody"),
    };
    let others = cluster.machines.keys().filter(|id| Some(**id) != leader);
    let others: Vec<String> = others.map(|id| format!("{id} {}", name_role(cluster, *id))).collect();
    let servers = phrase!("count.servers", n = members(cluster).count());
    match others.is_empty() {
        true => phrase!("summary.alone", servers = servers, leads = leads),
        false => phrase!("summary", servers = servers, leads = leads, others = others.join(", ")),
    }
    .to_string()
}

/// Names the next election timeout: `No leader: S2's timer runs out in 41 ms.` `None` if there is a leader.
pub fn no_leader(cluster: &Cluster) -> Option<String> {
    if cluster.leader().is_some() {
        return None;
    }
    let due = |(id, machine): (&ServerId, &Machine)| {
        let (at, _) = machine.election_due().filter(|_| machine.is_running())?;
        Some((at - cluster.now, *id))
    };
    let next: Option<(Micros, ServerId)> = cluster.machines.iter().filter_map(due).min();
    let phrase = match next.filter(|_| cluster.settings.timers) {
        Some((left, id)) => phrase!("no_leader.due", s = id, left = span(left)),
        None => phrase!("no_leader"),
    };
    Some(phrase.to_string())
}

/// Reports a lost majority: `3 of 5 servers are needed to commit; 2 can be reached.` `None` if any voter can
/// reach a majority, even if it is not the leader.
pub fn no_majority(cluster: &Cluster) -> Option<String> {
    describe_minority(cluster).map(|phrase| phrase.to_string())
}

/// Like [`no_majority`], but returns the phrase.
pub fn describe_minority(cluster: &Cluster) -> Option<Phrase> {
    let best = facts::best_minority(cluster)?;
    let needed = best.needed();
    let voters = best.voters.len();
    let reached = best.count;
    Some(match best.group {
        VoterSet::All if !facts::list_learners(cluster).is_empty() => {
            phrase!("no_majority.voters", needed = needed, voters = voters, reached = reached)
        }
        VoterSet::All => phrase!("no_majority", needed = needed, voters = voters, reached = reached),
        VoterSet::Old => phrase!("no_majority.old", needed = needed, voters = voters, reached = reached),
        VoterSet::New => phrase!("no_majority.new", needed = needed, voters = voters, reached = reached),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::statement::{Setup, Statement};

    /// Returns five servers after their first election and these statements.
    fn cluster_after(statements: &[Statement]) -> Cluster {
        let mut cluster = Cluster::new(&Setup { servers: 5, ..Setup::default() }).expect("it begins");
        while cluster.leader().is_none() {
            cluster.step();
        }
        for statement in statements {
            cluster.act(statement).expect("it can be done");
        }
        cluster
    }

    #[test]
    fn a_server_is_labelled_with_its_role() {
        let cluster = cluster_after(&[]);
        let leader = cluster.leader().expect("one leads");
        let name = server(&cluster, leader);
        assert_eq!(name, format!("{leader}, leader, term 1, committed 0 of 1 entry"));
        assert!(summary(&cluster).starts_with(&format!("5 servers. {leader} leads term 1.")));
        let dead = cluster_after(&[Statement::Kill(leader)]);
        let name = server(&dead, leader);
        assert!(name.starts_with(&format!("{leader}, crashed, term 1")), "{name}");
    }

    #[test]
    fn a_removed_server_is_labelled_and_not_counted() {
        let mut cluster = cluster_after(&[]);
        let leader = cluster.leader().expect("one leads");
        let gone = if leader.0 == 5 { ServerId(4) } else { ServerId(5) };
        while cluster.machines[&leader].host.as_ref().is_some_and(|host| host.server.commit_index.0 == 0) {
            cluster.step();
        }
        cluster.act(&Statement::Remove { server: gone, at: None }).expect("it can be removed");
        assert_eq!(role_in(&cluster, gone), "removed");
        assert_eq!(state(&cluster), "4 servers");
        assert!(summary(&cluster).starts_with("4 servers."));
        assert_eq!(role_in(&cluster, leader), "leader");
        cluster.act(&Statement::Kill(gone)).expect("it runs on until then");
        assert_eq!(role_in(&cluster, gone), "crashed");
        assert!(summary(&cluster).contains(&format!("{gone} removed")));
        assert!(server(&cluster, gone).starts_with(&format!("{gone}, removed")));
        assert_eq!(state(&cluster), "4 servers");
    }

    #[test]
    fn without_a_leader_the_next_timer_is_named() {
        let leader = cluster_after(&[]).leader().expect("one leads");
        assert_eq!(no_leader(&cluster_after(&[])), None);
        let text = no_leader(&cluster_after(&[Statement::Kill(leader)])).expect("there is none");
        assert!(text.starts_with("No leader: S") && text.ends_with(" ms."), "{text}");
    }

    #[test]
    fn a_lost_majority_is_reported_with_numbers() {
        let leader = cluster_after(&[]).leader().expect("one leads");
        let others: Vec<ServerId> = (1..=5).map(ServerId).filter(|id| *id != leader).collect();
        let partitioned = |groups: &[&[ServerId]]| {
            no_majority(&cluster_after(&[Statement::Partition(
                groups.iter().map(|group| group.to_vec()).collect(),
            )]))
        };
        assert_eq!(no_majority(&cluster_after(&[])), None);
        assert_eq!(partitioned(&[&[leader, others[0]], &others[1..]]), None, "the others will elect one");
        assert_eq!(
            partitioned(&[&[leader], &others[..2], &others[2..]]).as_deref(),
            Some("3 of 5 servers are needed to commit; 2 can be reached.")
        );
    }
}
