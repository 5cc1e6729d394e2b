//! Finds a history that leads from empty logs to a table, or the reason why there is none.
//!
//! A server's term never falls, and only messages of its own term change its log. So any run can be sorted by term, and
//! each term is one [`Reign`]. The search goes backwards from the last term, and keeps for each server the set of logs that
//! it may have had. It ignores entries that have vanished from all logs; tests found no table for which they matter.

use super::MAX_STEPS;
use super::prefixes::{Prefixes, Set, bit, members};
use super::table::{Log, MAX_SERVERS, Reign, Table, highest_term, last_term, majority};

/// The number of terms after the table's highest in which a leader may have copied old entries.
const MAX_LATER_TERMS: usize = 3;

/// Whether a table's logs can happen.
#[derive(Clone, Debug, PartialEq)]
pub enum Past {
    /// A history that leads to them, and ends in the earliest possible term.
    Possible(Vec<Reign>),
    Impossible(Reason),
    /// The search gave up.
    Unknown,
}

/// Why logs can't happen. An index counts from 1, and names an entry of `server`.
#[derive(Clone, Debug, PartialEq)]
pub enum Reason {
    Gap {
        server: usize,
        index: usize,
    },
    TermFalls {
        server: usize,
        index: usize,
    },
    LogMatching {
        server: usize,
        index: usize,
        other: usize,
        term: usize,
    },
    TwoLeaders {
        server: usize,
        index: usize,
        other: usize,
        term: usize,
    },
    /// One attempt at a history. Its last leader can't get the votes.
    NoVotes(Vec<Reign>),
}

impl Reason {
    /// Returns its name in JSON, and the term that it blames, if any.
    pub fn id_and_term(&self) -> (&'static str, Option<usize>) {
        match self {
            Reason::Gap { .. } => ("gap", None),
            Reason::TermFalls { .. } => ("term-falls", None),
            Reason::LogMatching { term, .. } => ("log-matching", Some(*term)),
            Reason::TwoLeaders { term, .. } => ("two-leaders", Some(*term)),
            Reason::NoVotes(attempt) => ("no-votes", attempt.last().map(|failed| failed.term)),
        }
    }
}

pub(super) fn search(table: &Table) -> Past {
    if let Some(reason) = find_flaw(&table.logs) {
        return Past::Impossible(reason);
    }
    let prefixes = Prefixes::of(&table.logs);
    let mut search = Search::new(table, &prefixes);
    if let Some(history) = search.attempt(usize::MAX) {
        return Past::Possible(history);
    }
    // Letting the last leaders do without votes shows the election that no history gets past. The attempts share their
    // steps, so none succeeds after the first has given up.
    let is_written = |term: &usize| table.logs.iter().any(|log| log.contains(term));
    for term in (1..=highest_term(&table.logs)).rev().filter(is_written) {
        if let Some(mut attempt) = search.attempt(term) {
            attempt.retain(|reign| reign.term <= term);
            return Past::Impossible(Reason::NoVotes(attempt));
        }
    }
    Past::Unknown
}

/// Returns a reason that shows without a search.
pub(super) fn find_flaw(logs: &[Log]) -> Option<Reason> {
    let within = |(server, log): (usize, &Log)| {
        let gap = log.iter().position(|term| *term == 0).map(|at| Reason::Gap { server, index: at + 1 });
        let fall = log.windows(2).position(|pair| pair[1] < pair[0]);
        gap.or(fall.map(|at| Reason::TermFalls { server, index: at + 2 }))
    };
    let between = |(server, log): (usize, &Log)| {
        log.iter().zip(1..).find_map(|(&term, first)| {
            let other = logs.iter().position(|other| other.contains(&term))?;
            let is_first = !log[..first - 1].contains(&term);
            let shared = log.iter().zip(&logs[other]).position(|pair| pair == (&term, &term));
            (is_first && !logs[other].starts_with(&log[..first])).then_some(match shared {
                Some(at) => Reason::LogMatching { server, index: at + 1, other, term },
                None => Reason::TwoLeaders { server, index: first, other, term },
            })
        })
    };
    logs.iter().enumerate().find_map(within).or_else(|| logs.iter().enumerate().find_map(between))
}

/// For each server, the logs that it may have.
type Sets = [Set; MAX_SERVERS];

/// A reign that the search has chosen. `top` is the leader's log at its end.
struct Choice {
    term: usize,
    leader: usize,
    voters: Vec<usize>,
    top: usize,
    after: Sets,
}

struct Search<'a> {
    table: &'a Table,
    prefixes: &'a Prefixes,
    /// For each term, the logs that end before it, and the longest that ends in it, if any.
    terms: Vec<(Set, Option<usize>)>,
    /// Every way to choose the voters that a leader needs besides itself.
    electorates: Vec<Vec<usize>>,
    /// The first term whose leader needs no votes if it wrote entries.
    waived_from: usize,
    /// For each term, the sets that can't be reached by its end.
    failed: Vec<Vec<Sets>>,
    steps: usize,
}

impl<'a> Search<'a> {
    fn new(table: &'a Table, prefixes: &'a Prefixes) -> Search<'a> {
        let describe = |term| {
            let top = prefixes.0.iter().rposition(|prefix| last_term(&prefix.log) == term);
            (prefixes.set_where(|log| last_term(log) < term), top)
        };
        let terms = (0..=highest_term(&table.logs) + MAX_LATER_TERMS).map(describe).collect();
        let mut electorates: Vec<Vec<usize>> =
            (0..bit(table.logs.len())).map(|set| members(set).collect()).collect();
        electorates.retain(|voters| voters.len() + 1 == majority(&table.logs));
        electorates.sort();
        Search { table, prefixes, terms, electorates, waived_from: 0, failed: Vec::new(), steps: 0 }
    }

    fn attempt(&mut self, waived_from: usize) -> Option<Vec<Reign>> {
        (self.waived_from, self.failed) = (waived_from, vec![Vec::new(); self.terms.len()]);
        let mut goal = [Set::MAX; MAX_SERVERS];
        for (server, log) in self.table.logs.iter().enumerate() {
            goal[server] = self.prefixes.set_where(|it| it == log || self.table.unknown.contains(&server));
        }
        let choices = self.reach(self.terms.len() - 1, goal)?;
        Some(self.pick_logs(choices))
    }

    /// Returns the reigns that take empty logs into the sets `after` by the end of `term`.
    fn reach(&mut self, term: usize, after: Sets) -> Option<Vec<Choice>> {
        let servers = self.table.logs.len();
        if term == 0 {
            return after[..servers].iter().all(|set| set & bit(0) != 0).then(Vec::new);
        }
        self.steps += 1;
        let covers = |failed: &Sets| (0..servers).all(|server| after[server] & !failed[server] == 0);
        if self.steps > MAX_STEPS || self.failed[term].iter().any(covers) {
            return None;
        }
        let found = match self.terms[term] {
            // The entries of a term show the log with which its leader was elected.
            (older, Some(top)) => {
                self.reach_by_leader(term, after, (self.prefixes.0[top].path & older).ilog2() as usize, top)
            }
            // A term without entries had no leader, or one that only copied.
            (older, None) => self
                .reach(term - 1, after)
                .or_else(|| members(older).find_map(|log| self.reach_by_leader(term, after, log, log))),
        };
        self.failed[term].push(after);
        found
    }

    /// Like [`Search::reach`], with a leader that is elected with the log `base` and extends it to `top`.
    fn reach_by_leader(&mut self, term: usize, after: Sets, base: usize, top: usize) -> Option<Vec<Choice>> {
        let (all, logs, older) = (&self.prefixes.0, &self.table.logs, self.terms[term].0);
        // A follower that ends with a prefix of the leader's log may have had any log without that prefix.
        let replaced =
            |set: Set| (set & all[top].path).checked_ilog2().map_or(0, |at| all[at as usize].lacking);
        let before = after.map(|set| (set | replaced(set)) & older);
        if base == top && before[..logs.len()] == after[..logs.len()] {
            return None;
        }
        let mut leaders: Vec<usize> =
            (0..logs.len()).filter(|server| after[*server] & bit(top) != 0).collect();
        leaders.sort_by_key(|server| !logs[*server].starts_with(&all[top].log));
        let is_waived = base != top && term >= self.waived_from;
        for leader in leaders {
            for nth in 0..if is_waived { 1 } else { self.electorates.len() } {
                let voters = if is_waived { &[][..] } else { &self.electorates[nth] };
                let mut sets = before;
                voters.iter().for_each(|voter| sets[*voter] &= all[base].voters);
                if voters.iter().any(|voter| *voter == leader || sets[*voter] == 0) {
                    continue;
                }
                sets[leader] = bit(base);
                if let Some(mut choices) = self.reach(term - 1, sets) {
                    let voters = if is_waived { Vec::new() } else { self.electorates[nth].clone() };
                    choices.push(Choice { term, leader, voters, top, after });
                    return Some(choices);
                }
            }
        }
        None
    }

    /// Picks one log from each set. Entries that stay are copied as early as possible, and others only if needed.
    fn pick_logs(&self, choices: Vec<Choice>) -> Vec<Reign> {
        let all = &self.prefixes.0;
        let mut now = vec![0; self.table.logs.len()];
        let reign = |Choice { term, leader, voters, top, after }| {
            let before = self.prefixes.logs(&now);
            for (server, own) in now.iter_mut().enumerate() {
                let copies = members(all[top].path & !all[*own].path);
                let options: Vec<usize> =
                    [*own].into_iter().chain(copies).filter(|it| after[server] & bit(*it) != 0).collect();
                let staying = options.iter().rfind(|it| self.table.logs[server].starts_with(&all[**it].log));
                *own = if server == leader { top } else { *staying.unwrap_or(&options[0]) };
            }
            Reign { term, leader, voters, before, after: self.prefixes.logs(&now) }
        };
        choices.into_iter().map(reign).collect()
    }
}
