//! Decides which entries of a table can still be lost.
//!
//! It isn't enough that every server that can be elected has an entry: a leader that replaces a follower's entry can make
//! that log look older. So *safe* needs the argument of [`is_proved_safe`], and *can be lost* needs a history.
//!
//! In `1 2 5 / 1 3 / 1 2 2 4 / 1 / 1 2 5`, every possible winner has the entry at index 2, and yet that entry can be lost.

use std::collections::BTreeSet;

use super::MAX_STEPS;
use super::prefixes::{Prefixes, bit, members};
use super::table::{Log, MAX_SERVERS, Reign, Table, count_shared, majority, may_vote};
use crate::slices::pause_after;

/// What may become of a table's entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Safety {
    /// The entries that every future leader has.
    pub safe: Log,
    /// Each entry that is the first in its log that can be lost, the most surprising first.
    pub(super) losses: Vec<Loss>,
    /// The first entry that is neither proved safe nor shown lost; `None` if all are decided.
    pub undecided: Option<Log>,
}

/// A history whose last leader lacks an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Loss {
    pub entry: Log,
    pub history: Vec<Reign>,
}

/// What may become of one entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Safe,
    CanBeLost,
    Undecided,
}

impl Safety {
    /// Returns the fate of the entry with which `entry` ends.
    pub fn fate_of(&self, entry: &[usize]) -> Fate {
        match self.safe.starts_with(entry) {
            true => Fate::Safe,
            false if self.losses.iter().any(|loss| entry.starts_with(&loss.entry)) => Fate::CanBeLost,
            false => Fate::Undecided,
        }
    }
}

/// Judges the entries of logs that have no [flaw](super::past::find_flaw). The next election comes after `term`.
pub(super) async fn search(logs: &[Log], term: usize) -> Safety {
    let mut safe = logs[Table::of(logs.to_vec()).electable()[0]].clone();
    while !is_proved_safe(logs, &safe) {
        safe.pop();
    }
    let prefixes = Prefixes::of(logs);
    let mut losses = find_losses(logs, &prefixes, &safe, term).await;
    losses.sort_by_key(|Loss { entry, .. }| {
        (!entry.starts_with(&safe), logs.iter().filter(|log| !log.starts_with(entry)).count())
    });
    let safety = Safety { safe, losses, undecided: None };
    let undecided = prefixes.0.into_iter().map(|it| it.log).find(|it| safety.fate_of(it) == Fate::Undecided);
    Safety { undecided, ..safety }
}

/// Returns whether an entry is safe by this argument. The rival is the newest log without the entry. The newer logs keep it
/// from winning, so every leader is one of them. If they all overtake the rival after the same entries, no copying among them
/// makes one older than the rival.
fn is_proved_safe(logs: &[Log], entry: &[usize]) -> bool {
    let lacking = logs.iter().filter(|log| !log.starts_with(entry));
    let Some(rival) = lacking.reduce(|a, b| if may_vote(a, b) { b } else { a }) else { return true };
    let overtaking = |log: &Log| (0..log.len()).find(|at| !may_vote(&log[..=*at], rival));
    let places: Vec<&[usize]> = logs.iter().filter_map(|log| Some(&log[..overtaking(log)?])).collect();
    logs.len() - places.len() < majority(logs) && places.iter().all(|place| *place == places[0])
}

/// A table that the search has reached, because `leader` replaced one follower's entry in the table at `parent`.
struct Reached {
    logs: [usize; MAX_SERVERS],
    parent: usize,
    leader: usize,
}

/// Searches breadth first for leaders that lack entries, until only the safe ones are left.
async fn find_losses(logs: &[Log], prefixes: &Prefixes, safe: &[usize], term: usize) -> Vec<Loss> {
    let (all, servers) = (&prefixes.0, logs.len());
    let start = std::array::from_fn(|server| logs.get(server).map_or(0, |log| prefixes.number_of(log)));
    let (mut queue, mut seen) = (vec![Reached { logs: start, parent: 0, leader: 0 }], BTreeSet::new());
    let (mut open, mut losses) = (prefixes.set_where(|log| !safe.starts_with(log)), Vec::<Loss>::new());
    let mut at = 0;
    while open != 0 && at < queue.len() && queue.len() <= MAX_STEPS {
        let now = queue[at].logs;
        let count_votes =
            |log: usize| now[..servers].iter().filter(|it| all[log].voters & bit(**it) != 0).count();
        for leader in (0..servers).filter(|server| count_votes(now[*server]) >= majority(logs)) {
            let (own, path) = (&all[now[leader]].log, all[now[leader]].path);
            for entry in members(open & !path).map(|lost| &all[lost].log) {
                if count_shared(entry, own) + 1 == entry.len() {
                    losses.retain(|later| !later.entry.starts_with(entry));
                    let history = trace(&queue, at, leader, prefixes, servers, term);
                    losses.push(Loss { entry: entry.clone(), history });
                }
            }
            open &= path;
            for follower in (0..servers).filter(|server| path & bit(now[*server]) == 0) {
                let Some(replacement) = members(path & !all[now[follower]].path).next() else { continue };
                let mut next = now;
                next[follower] = replacement;
                let mut key = next;
                key.sort_unstable();
                if seen.insert(key) {
                    queue.push(Reached { logs: next, parent: at, leader });
                }
            }
        }
        pause_after(at).await;
        at += 1;
    }
    losses
}

/// Returns the reigns that lead to the table at `at`, and then the election of `last_leader`.
fn trace(
    queue: &[Reached],
    at: usize,
    last_leader: usize,
    prefixes: &Prefixes,
    servers: usize,
    after_term: usize,
) -> Vec<Reign> {
    let table = |at: usize| prefixes.logs(&queue[at].logs[..servers]);
    let way = std::iter::successors(Some(at), |at| Some(queue[*at].parent)).take_while(|at| *at > 0);
    let mut moves: Vec<_> = way.map(|at| (queue[at].leader, queue[at].parent, at)).collect();
    moves.reverse();
    moves.push((last_leader, at, at));
    let reign = |(same, term): (&[(usize, usize, usize)], usize)| {
        let election = Table::of(table(same[0].1)).election_of(same[0].0);
        Reign { term, after: table(same[same.len() - 1].2), ..election }
    };
    moves.chunk_by(|a, b| a.0 == b.0).zip(after_term + 1..).map(reign).collect()
}
