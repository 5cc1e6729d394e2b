//! A slow, simple checker that compares all logs after every event. The real checker must find everything that it finds,
//! and no later.

use std::collections::BTreeSet;

use super::*;
use crate::long_runs::{is_long_run, sized};
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::rules::{RULES, Rule};
use crate::raft::server::{Role, Server};
use crate::raft::{Index, Term};
use crate::sim::event::EventDetail;
use crate::world::{Dice, World};

#[derive(Default)]
struct NaiveChecker {
    leaders: BTreeSet<(Term, ServerId)>,
    committed: Vec<(Index, Term, Term)>,
    applied: Vec<(Index, Term, Payload)>,
    /// The committed entries that each disk must keep, because it has reached the term in which they were committed.
    required_entries: BTreeSet<(ServerId, Index, Term)>,
    previous_cluster: Option<Cluster>,
}

fn running_servers(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.server))
}

fn is_leader(server: &Server) -> bool {
    matches!(server.role, Role::Leader(_))
}

fn holds(log: &Log, index: Index, term: Term) -> bool {
    index < log.prefix.index || log.term(index) == Some(term)
}

fn is_same_entry(one: &Entry, other: &Entry) -> bool {
    (one.term, &one.payload) == (other.term, &other.payload)
}

impl NaiveChecker {
    fn check(&mut self, cluster: &Cluster, event: &Event) -> BTreeSet<Invariant> {
        let mut broken = BTreeSet::new();
        let mut expect = |holds: bool, invariant: Invariant| {
            if !holds {
                broken.insert(invariant);
            }
        };
        self.record_event(cluster, event);
        let one_each =
            self.leaders.iter().zip(self.leaders.iter().skip(1)).all(|(one, other)| one.0 != other.0);
        expect(one_each, Invariant::ElectionSafety);
        for server in running_servers(cluster).filter(|server| is_leader(server)) {
            let complete = self.committed.iter().filter(|(.., in_term)| *in_term < server.current_term);
            let complete = complete.into_iter().all(|(index, term, _)| holds(&server.log, *index, *term));
            expect(complete, Invariant::LeaderCompleteness);
            let old = self.previous_cluster.iter().flat_map(running_servers).find(|old| old.id == server.id);
            let kept = |index: Index, entry: &Entry| {
                index <= server.log.prefix.index
                    || server.log.get(index).is_some_and(|now| is_same_entry(entry, now))
            };
            let append_only = old.is_none_or(|old| old.log.iter().all(|(index, entry)| kept(index, entry)));
            expect(append_only, Invariant::LeaderAppendOnly);
        }
        for one in running_servers(cluster) {
            let others = running_servers(cluster).filter(|other| one.id < other.id);
            others.for_each(|other| expect(logs_match(&one.log, &other.log), Invariant::LogMatching));
        }
        let agree = self.applied.iter().all(|(index, term, payload)| {
            self.applied
                .iter()
                .filter(|other| other.0 == *index)
                .all(|other| (&other.1, &other.2) == (term, payload))
        });
        expect(agree, Invariant::StateMachineSafety);
        let kept = self.required_entries.iter().all(|(id, index, term)| {
            let disk = &cluster.machines[id].disk;
            disk.wiped || holds(&disk.durable.log, *index, *term)
        });
        expect(kept, Invariant::CommittedStays);
        self.remember(cluster);
        broken
    }

    fn record_event(&mut self, cluster: &Cluster, event: &Event) {
        let old = self.previous_cluster.as_ref();
        for server in running_servers(cluster) {
            if is_leader(server) {
                self.leaders.insert((server.current_term, server.id));
            }
            let before = old.and_then(|old| running_servers(old).find(|old| old.id == server.id));
            let before = before.map_or(Index(0), |before| before.commit_index);
            for index in (before.0 + 1..=server.commit_index.0).map(Index) {
                if let Some(term) = server.log.term(index).filter(|_| index > server.log.prefix.index)
                    && !self.committed.iter().any(|(known, ..)| *known == index)
                {
                    self.committed.push((index, term, server.current_term));
                }
            }
        }
        self.applied.extend(event.news.iter().filter_map(|news| match news {
            EventDetail::Applied { index, term, payload, .. } => Some((*index, *term, payload.clone())),
            _ => None,
        }));
    }

    fn remember(&mut self, cluster: &Cluster) {
        for (id, machine) in &cluster.machines {
            let durable = &machine.disk.durable;
            let reached = self.committed.iter().filter(|(.., in_term)| *in_term <= durable.current_term);
            let held = reached.filter(|(index, term, _)| durable.log.term(*index) == Some(*term));
            self.required_entries.extend(held.map(|(index, term, _)| (*id, *index, *term)));
            if machine.disk.wiped {
                self.required_entries.retain(|(other, ..)| other != id);
            }
        }
        self.previous_cluster = Some(cluster.clone());
    }
}

/// Whether the two logs satisfy Log Matching.
fn logs_match(one: &Log, other: &Log) -> bool {
    let both = one.iter().filter_map(|(index, entry)| Some((entry, other.get(index)?)));
    let pairs: Vec<_> = both.collect();
    let last_shared = pairs.iter().rposition(|(one, other)| one.term == other.term);
    last_shared.is_none_or(|last| pairs[..=last].iter().all(|(one, other)| is_same_entry(one, other)))
}

/// Picks a safety rule to switch off, or `None` to keep all rules.
fn broken_rule(dice: &mut Dice) -> Option<Rule> {
    let safety = |breaks: &str| Invariant::named(breaks).is_some();
    let rules: Vec<Rule> =
        RULES.iter().filter(|info| info.breaks.is_some_and(safety)).map(|info| info.rule).collect();
    (dice.throw(8) > 0).then(|| dice.pick(&rules))
}

#[test]
fn the_checker_finds_what_the_naive_one_finds() {
    // The other invariants don't depend on the logs' contents.
    let all = &Invariant::ALL[..6];
    let mut found = BTreeSet::new();
    for seed in 1_000..sized(1_008, 3_000) {
        // A long run tries at least forty seeds, and goes on until each invariant was broken once.
        if seed >= 1_040 && found.len() == all.len() {
            break;
        }
        let mut world = World::new(seed);
        let rule = broken_rule(&mut Dice::new(seed));
        rule.into_iter().for_each(|rule| world.setup.rules.break_rule(rule));
        let mut watched = CheckedCluster::new(&world.setup).unwrap();
        let mut naive = NaiveChecker::default();
        for _ in 0..400 {
            let happened = match world.statement(&watched.cluster) {
                Some(Statement::Settle(_)) => vec![],
                Some(statement) => watched.act(&statement).unwrap_or_default(),
                None => watched.step().into_iter().collect(),
            };
            for event in happened {
                for invariant in naive.check(&watched.cluster, &event) {
                    // Completeness is undefined once two different entries are committed at one index.
                    let is_undefined = invariant == Invariant::LeaderCompleteness
                        && watched.witness.violated(Invariant::StateMachineSafety);
                    assert!(
                        is_undefined || watched.witness.violated(invariant),
                        "seed {seed}, {rule:?}, {invariant} at {event:?}"
                    );
                    found.insert(invariant);
                }
            }
        }
    }
    if is_long_run() {
        assert_eq!(found.into_iter().collect::<Vec<_>>(), all, "each of them was broken in some world");
    }
}
