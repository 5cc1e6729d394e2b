//! Compares the searches with a forward enumeration of small worlds. It shares no code with them, and includes the entries
//! that vanish later.

use std::collections::{BTreeMap, BTreeSet};

use super::*;
use crate::long_runs::sized;

/// Sorted logs.
type World = Vec<Log>;

fn winners(logs: &World) -> impl Iterator<Item = usize> {
    let rank = |log: &Log| (log.last().copied(), log.len());
    (0..logs.len()).filter(move |it| {
        2 * logs.iter().filter(|voter| rank(voter) <= rank(&logs[*it])).count() > logs.len()
    })
}

/// Returns everything that one term can make of the logs.
fn successors(logs: &World, term: usize, max_length: usize) -> BTreeSet<World> {
    let mut all = BTreeSet::from([logs.clone()]);
    for leader in winners(logs) {
        for written in 0..=max_length - logs[leader].len() {
            let top = [logs[leader].clone(), vec![term; written]].concat();
            let mut tables = vec![vec![top.clone()]];
            for own in (0..logs.len()).filter(|it| *it != leader).map(|it| &logs[it]) {
                let copies = (1..=top.len()).map(|end| top[..end].to_vec()).filter(|it| !own.starts_with(it));
                let options: Vec<Log> = copies.chain([own.clone()]).collect();
                tables = tables
                    .iter()
                    .flat_map(|table| {
                        options.iter().map(|it| [&table[..], std::slice::from_ref(it)].concat())
                    })
                    .collect();
            }
            tables.iter_mut().for_each(|table| table.sort());
            all.extend(tables);
        }
    }
    all
}

/// Checks every table of a world, and returns their number.
fn compare(servers: usize, terms: usize, max_length: usize) -> usize {
    let mut levels = vec![BTreeSet::from([vec![Log::new(); servers]])];
    for term in 1..=terms {
        levels.push(levels[term - 1].iter().flat_map(|logs| successors(logs, term, max_length)).collect());
    }
    let mut logs = vec![Log::new()];
    for term in 1..=terms {
        let longer = |log: &Log| {
            (0..=max_length - log.len())
                .map(|more| [log.clone(), vec![term; more]].concat())
                .collect::<Vec<_>>()
        };
        logs = logs.iter().flat_map(longer).collect();
    }
    let mut tables: Vec<World> = vec![Vec::new()];
    for _ in 0..servers {
        let extend = |table: &World| {
            logs.iter()
                .filter(|log| table.last() <= Some(log))
                .map(|log| [&table[..], std::slice::from_ref(log)].concat())
                .collect::<Vec<_>>()
        };
        tables = tables.iter().flat_map(extend).collect();
        tables.retain(|table| past::find_flaw(table).is_none());
    }
    assert!(levels[terms].iter().all(|logs| past::find_flaw(logs).is_none()));
    let happens_in_time = |table: &Table| match finish(past::search(table, past::MAX_LATER_TERMS)) {
        Past::Possible(history) => history.iter().all(|reign| reign.term <= terms),
        Past::Flawed(_) | Past::NoVotes(..) => false,
        Past::Unknown => panic!("{table:?}"),
    };
    let without_one: BTreeSet<World> = levels[terms]
        .iter()
        .flat_map(|logs| (0..servers).map(|at| [&logs[..at], &logs[at + 1..]].concat()))
        .collect();
    for logs in &tables {
        assert_eq!(happens_in_time(&Table::of(logs.clone())), levels[terms].contains(logs), "{logs:?}");
        if logs[0].is_empty() {
            let table = Table { unknown: vec![0], ..Table::of(logs.clone()) };
            assert_eq!(happens_in_time(&table), without_one.contains(&logs[1..]), "{table:?}");
        }
    }
    let mut known = BTreeMap::new();
    for logs in &levels[terms - 2] {
        let safety = finish(future::search(logs, terms));
        assert_eq!(
            (safety.safe, safety.undecided),
            (kept(logs, terms - 1, terms, max_length, &mut known), None),
            "{logs:?}"
        );
    }
    tables.len()
}

/// Returns the entries that every leader from `term` until just after `last` has.
fn kept(
    logs: &World,
    term: usize,
    last: usize,
    max_length: usize,
    known: &mut BTreeMap<(World, usize), Log>,
) -> Log {
    if let Some(log) = known.get(&(logs.clone(), term)) {
        return log.clone();
    }
    let mut all: Vec<Log> = winners(logs).map(|it| logs[it].clone()).collect();
    if term <= last {
        all.extend(
            successors(logs, term, max_length)
                .iter()
                .map(|next| kept(next, term + 1, last, max_length, known)),
        );
    }
    let shared = |a: Log, b: Log| a.into_iter().zip(b).take_while(|(a, b)| a == b).map(|(a, _)| a).collect();
    let log = all.into_iter().reduce(shared).unwrap();
    known.insert((logs.clone(), term), log.clone());
    log
}

#[test]
fn small_worlds_agree() {
    assert!(compare(3, sized(4, 5), 3) + compare(5, sized(3, 4), 2) > sized(500, 5_000));
}

#[test]
#[ignore = "slow; `cargo xtask long-runs` runs it"]
fn larger_worlds_agree() {
    assert_eq!(compare(3, 7, 3) + compare(4, 4, 3) + compare(5, 5, 2), 109_125);
}
