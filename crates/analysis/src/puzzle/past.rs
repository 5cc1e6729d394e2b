//! Finds a history that leads from empty logs to a table, or the reason why there is none.
//!
//! A server's term never falls, and only messages of its own term change its log. So any run can be sorted by term, and
//! each term is one [`Reign`]. The search goes backwards from the last term, and keeps for each server the set of logs that
//! it may have had. It ignores entries that have vanished from all logs; tests found no table for which they matter.

use super::MAX_STEPS;
use super::prefixes::{Prefixes, Set, bit, members};
use super::table::{Clash, Log, MAX_SERVERS, Reign, Table, highest_term, last_term, majority};
use crate::slices::pause_after;

/// The number of terms after the table's highest in which a leader may have copied old entries.
pub(super) const MAX_LATER_TERMS: usize = 3;

/// Whether a table's logs can happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Past {
    /// A history that leads to them, and ends in the earliest possible term.
    Possible(Vec<Reign>),
    Flawed(Flaw),
    /// One attempt at a history, and the election in which it fails.
    NoVotes(Vec<Reign>, Reign),
    /// The search gave up.
    Unknown,
}

/// An entry that breaks a rule, as shows without a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flaw {
    pub kind: FlawKind,
    pub server: usize,
    /// The entry's index, from 1, and its term.
    pub index: usize,
    pub term: usize,
    /// The server whose log it contradicts. If one log is enough, any other server.
    pub other: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlawKind {
    Gap,
    TermFalls,
    LogMatching,
    TwoLeaders,
    /// Two entries have the same index and term, but different commands.
    Commands,
}

impl Past {
    /// Returns why the logs can't happen as JSON names it, and the term to blame, if any.
    pub fn reason(&self) -> Option<(&'static str, Option<usize>)> {
        match self {
            Past::Flawed(flaw) => Some(match flaw.kind {
                FlawKind::Gap => ("gap", None),
                FlawKind::TermFalls => ("term-falls", None),
                FlawKind::LogMatching | FlawKind::Commands => ("log-matching", Some(flaw.term)),
                FlawKind::TwoLeaders => ("two-leaders", Some(flaw.term)),
            }),
            Past::NoVotes(_, failed) => Some(("no-votes", Some(failed.term))),
            Past::Possible(_) | Past::Unknown => None,
        }
    }
}

/// Searches for a history that ends at most `later_terms` after the table's highest term.
pub(super) async fn search(table: &Table, later_terms: usize) -> Past {
    let clash = table.clash.map(|Clash { server, other, index }| Flaw {
        kind: FlawKind::Commands,
        server,
        index,
        term: table.logs[server][index - 1],
        other,
    });
    if let Some(flaw) = find_flaw(&table.logs).or(clash) {
        return Past::Flawed(flaw);
    }
    let prefixes = Prefixes::of(&table.logs);
    let mut search = Search::new(table, &prefixes, later_terms);
    if let Some(history) = search.find_history(usize::MAX).await {
        return Past::Possible(history);
    }
    // Letting the last leaders do without votes shows the election that no history gets past. The attempts share their
    // steps, so none succeeds after the first has given up.
    let is_written = |term: &usize| table.logs.iter().any(|log| log.contains(term));
    for term in (1..=highest_term(&table.logs)).rev().filter(is_written) {
        let mut attempt = search.find_history(term).await.unwrap_or_default();
        attempt.retain(|reign| reign.term <= term);
        if let Some(failed) = attempt.pop() {
            return Past::NoVotes(attempt, failed);
        }
    }
    Past::Unknown
}

pub(super) fn find_flaw(logs: &[Log]) -> Option<Flaw> {
    let within = |(server, log): (usize, &Log)| {
        let gap = log.iter().position(|term| *term == 0).map(|at| (FlawKind::Gap, at + 1));
        let fall = log.windows(2).position(|pair| pair[1] < pair[0]).map(|at| (FlawKind::TermFalls, at + 2));
        let (kind, index) = gap.or(fall)?;
        Some(Flaw { kind, server, index, term: log[index - 1], other: usize::from(server == 0) })
    };
    let between = |(server, log): (usize, &Log)| {
        log.iter().zip(1..).find_map(|(&term, first)| {
            let other = logs.iter().position(|other| other.contains(&term))?;
            let is_flawed = !log[..first - 1].contains(&term) && !logs[other].starts_with(&log[..first]);
            let shared = log.iter().zip(&logs[other]).position(|pair| pair == (&term, &term));
            let (kind, index) =
                shared.map_or((FlawKind::TwoLeaders, first), |at| (FlawKind::LogMatching, at + 1));
            is_flawed.then_some(Flaw { kind, server, index, term, other })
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
    votes_waived_from: usize,
    /// For each term, the sets that can't be reached by its end.
    failed: Vec<Vec<Sets>>,
    steps: usize,
}

impl<'a> Search<'a> {
    fn new(table: &'a Table, prefixes: &'a Prefixes, later_terms: usize) -> Search<'a> {
        let describe = |term| {
            let top = prefixes.0.iter().rposition(|prefix| last_term(&prefix.log) == term);
            (prefixes.set_where(|log| last_term(log) < term), top)
        };
        let terms = (0..=highest_term(&table.logs) + later_terms).map(describe).collect();
        let mut electorates: Vec<Vec<usize>> =
            (0..bit(table.logs.len())).map(|set| members(set).collect()).collect();
        electorates.retain(|voters| voters.len() + 1 == majority(&table.logs));
        electorates.sort();
        Search { table, prefixes, terms, electorates, votes_waived_from: 0, failed: Vec::new(), steps: 0 }
    }

    /// Returns reigns that lead from empty logs to the table, or `None` if it finds none. From the term
    /// `votes_waived_from` on, a leader that wrote entries needs no votes; with `usize::MAX`, every leader needs them.
    async fn find_history(&mut self, votes_waived_from: usize) -> Option<Vec<Reign>> {
        (self.votes_waived_from, self.failed) = (votes_waived_from, vec![Vec::new(); self.terms.len()]);
        let mut goal = [Set::MAX; MAX_SERVERS];
        for (server, log) in self.table.logs.iter().enumerate() {
            goal[server] = self.prefixes.set_where(|it| it == log || self.table.unknown.contains(&server));
        }
        let choices = self.reach(self.terms.len() - 1, goal).await?;
        Some(self.build_reigns(choices))
    }

    /// Returns the reigns that take empty logs into the sets `after` by the end of `term`.
    async fn reach(&mut self, term: usize, after: Sets) -> Option<Vec<Choice>> {
        let servers = self.table.logs.len();
        if term == 0 {
            return after[..servers].iter().all(|set| set & bit(0) != 0).then(Vec::new);
        }
        pause_after(self.steps).await;
        self.steps += 1;
        let covers = |failed: &Sets| (0..servers).all(|server| after[server] & !failed[server] == 0);
        if self.steps > MAX_STEPS || self.failed[term].iter().any(covers) {
            return None;
        }
        let (older, top) = self.terms[term];
        // The entries of a term show the log with which its leader was elected. A term without entries had no leader, or one
        // that only copied.
        let (bases, mut found) = match top {
            Some(top) => (bit((self.prefixes.0[top].path & older).ilog2() as usize), None),
            None => (older, Box::pin(self.reach(term - 1, after)).await),
        };
        for base in members(bases) {
            if found.is_none() {
                found = self.try_each_leader(term, after, base, top.unwrap_or(base)).await;
            }
        }
        self.failed[term].push(after);
        found
    }

    /// Like [`Search::reach`], but `term` has a leader, which is elected with the log `base` and extends it to `top`.
    /// Tries each server as that leader, with each set of voters.
    async fn try_each_leader(
        &mut self,
        term: usize,
        after: Sets,
        base: usize,
        top: usize,
    ) -> Option<Vec<Choice>> {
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
        let is_waived = base != top && term >= self.votes_waived_from;
        for leader in leaders {
            for nth in 0..if is_waived { 1 } else { self.electorates.len() } {
                let voters = if is_waived { &[][..] } else { &self.electorates[nth] };
                let mut sets = before;
                voters.iter().for_each(|voter| sets[*voter] &= all[base].voters);
                if voters.iter().any(|voter| *voter == leader || sets[*voter] == 0) {
                    continue;
                }
                sets[leader] = bit(base);
                if let Some(mut choices) = Box::pin(self.reach(term - 1, sets)).await {
                    let voters = if is_waived { Vec::new() } else { self.electorates[nth].clone() };
                    choices.push(Choice { term, leader, voters, top, after });
                    return Some(choices);
                }
            }
        }
        None
    }

    /// Turns the search's choices into reigns, by picking one log from each server's set of possible logs. A follower
    /// copies the entries of its final log as early as possible. It copies entries that it will lose again only if the
    /// history needs that.
    fn build_reigns(&self, choices: Vec<Choice>) -> Vec<Reign> {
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
