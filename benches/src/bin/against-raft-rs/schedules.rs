//! Plays the same random schedules on our core and on raft-rs, and compares all servers after every step.
//!
//! The two cores send different messages, so a schedule only says what is done and which messages get through. After
//! each step all of those are delivered.
//!
//! These differences are by design, and are kept out of the comparison:
//!
//! | situation | ours | raft-rs | in the comparison |
//! |---|---|---|---|
//! | a request of an older term | refused with the current term | ignored by default | such requests are dropped for both cores |
//! | a vote request in a term whose leader is known | granted if the server hasn't voted yet | refused | votes are compared only in terms without a leader |
//! | the commit index | not stored; spread by leaders | stored; also spread with votes | reset at a restart; compared once it points to an entry of the current term |
//! | a majority refuses a candidate | stays a candidate | becomes a follower | only leadership is compared |
//! | a command at a follower | refused with a hint | forwarded | only leaders get commands |
//! | a new configuration | in force when appended | in force when applied | the schedules have no membership changes |

mod ours;
mod raft_rs;

use std::collections::BTreeSet;

use rand_core::Rng;
use rand_pcg::Pcg32;

const SCHEDULES: u64 = 10_000;
const STEPS: u64 = 60;

/// The number of heartbeats after each step: enough to find a gap, fill it and spread the commit index.
const HEARTBEATS: usize = 3;

/// A cluster of either core. Servers are numbered from 1.
trait Cluster {
    fn new(servers: u64) -> Self;
    fn act(&mut self, server: u64, action: Action);
    /// Delivers or drops messages until none is left.
    fn settle(&mut self, network: &Network);
    fn state(&self, server: u64) -> State;
}

#[derive(Clone, Copy, Debug)]
enum Action {
    Campaign,
    Restart,
    Heartbeat,
    Propose(u64),
}

/// Decides which messages get through during one step.
#[derive(Clone, Debug, Default)]
struct Network {
    /// The links that are cut in both directions, with the lower server first.
    cuts: BTreeSet<(u64, u64)>,
    /// Whether everything but elections is lost, which makes logs diverge.
    only_votes: bool,
}

impl Network {
    fn delivers(&self, from: u64, to: u64, is_vote: bool) -> bool {
        !self.cuts.contains(&(from.min(to), from.max(to))) && (is_vote || !self.only_votes)
    }
}

/// What is compared of a server.
#[derive(Debug, PartialEq)]
struct State {
    term: u64,
    is_leader: bool,
    vote: Option<u64>,
    /// The term and command of each entry; no bytes for a no-op.
    log: Vec<(u64, Vec<u8>)>,
    commit: u64,
}

impl State {
    /// Removes what may rightly differ: late votes in a term that has a leader, and commits of earlier terms.
    fn comparable(self, terms_with_leader: &BTreeSet<u64>) -> State {
        let is_current = self.log[..self.commit as usize].last().is_some_and(|(term, _)| *term == self.term);
        let vote = self.vote.filter(|_| !terms_with_leader.contains(&self.term));
        State { vote, commit: if is_current { self.commit } else { 0 }, ..self }
    }
}

/// A seeded stream of random numbers.
struct Dice(Pcg32);

impl Dice {
    /// Draws a number below `sides`.
    fn throw(&mut self, sides: u64) -> u64 {
        self.0.next_u64() % sides
    }

    fn one_in(&mut self, sides: u64) -> bool {
        self.throw(sides) == 0
    }
}

/// What the schedules exercised.
#[derive(Default)]
struct Counts {
    leaders: usize,
    commits: usize,
    overwritten_logs: usize,
}

/// Plays all schedules. Returns a summary, or the first difference with the steps that led to it.
pub fn compare() -> Result<String, String> {
    let mut counts = Counts::default();
    (0..SCHEDULES).try_for_each(|seed| play(seed, &mut counts))?;
    let Counts { leaders, commits, overwritten_logs } = counts;
    Ok(format!(
        "Both cores agree in {SCHEDULES} schedules of {STEPS} steps: {leaders} leaders were elected, \
         a commit index advanced {commits} times, and {overwritten_logs} logs were overwritten."
    ))
}

fn play(seed: u64, counts: &mut Counts) -> Result<(), String> {
    let (mut dice, servers) = (Dice(Pcg32::new(seed, 0)), 2 + seed % 4);
    let (mut ours, mut theirs) = (ours::Ours::new(servers), raft_rs::RaftRs::new(servers));
    let (mut network, mut steps, mut terms_with_leader) = (Network::default(), Vec::new(), BTreeSet::new());
    for number in 0..STEPS {
        change_network(&mut network, servers, &mut dice);
        let before = states(&ours, servers);
        let server = 1 + dice.throw(servers);
        let action = match (before[server as usize - 1].is_leader, dice.throw(8)) {
            (_, 0) => Action::Restart,
            (true, _) => Action::Propose(number),
            (false, 1..=3) => Action::Campaign,
            (false, _) => Action::Heartbeat,
        };
        steps.push(format!("S{server} {action:?}, {network:?}"));
        let our_states = step(&mut ours, servers, (server, action), &network, &mut terms_with_leader);
        let their_states = step(&mut theirs, servers, (server, action), &network, &mut terms_with_leader);
        if our_states != their_states {
            return Err(format!(
                "Schedule {seed} differs:\n{}\nours:    {our_states:?}\nraft-rs: {their_states:?}",
                steps.join("\n")
            ));
        }
        for (old, new) in before.iter().zip(&our_states) {
            counts.commits += usize::from(new.commit > old.commit);
            counts.overwritten_logs += usize::from(!new.log.starts_with(&old.log));
        }
    }
    counts.leaders += terms_with_leader.len();
    Ok(())
}

fn change_network(network: &mut Network, servers: u64, dice: &mut Dice) {
    network.only_votes = dice.one_in(3);
    if dice.one_in(4) {
        let links = (1..=servers).flat_map(|high| (1..high).map(move |low| (low, high)));
        network.cuts = links.filter(|_| dice.one_in(3)).collect();
    }
}

/// Runs one step with its heartbeats, and returns the comparable state of every server.
fn step(
    cluster: &mut impl Cluster,
    servers: u64,
    (server, action): (u64, Action),
    network: &Network,
    terms_with_leader: &mut BTreeSet<u64>,
) -> Vec<State> {
    // Heartbeats come first, too: the cores resend what the last step lost at different times.
    send_heartbeats(cluster, servers, network);
    cluster.act(server, action);
    cluster.settle(network);
    let state = cluster.state(server);
    terms_with_leader.extend(state.is_leader.then_some(state.term));
    send_heartbeats(cluster, servers, network);
    states(cluster, servers).into_iter().map(|state| state.comparable(terms_with_leader)).collect()
}

fn send_heartbeats(cluster: &mut impl Cluster, servers: u64, network: &Network) {
    for server in (1..=servers).flat_map(|server| [server; HEARTBEATS]) {
        cluster.act(server, Action::Heartbeat);
        cluster.settle(network);
    }
}

fn states(cluster: &impl Cluster, servers: u64) -> Vec<State> {
    (1..=servers).map(|server| cluster.state(server)).collect()
}
