//! Answers three questions about a table of logs: could they happen, who can be elected next, and which entries are safe.
//!
//! [`Table::read`] reads the logs, and [`Solution::of`] searches their past and their future. The solution then gives its
//! [`Answer`]s in words, and each [`Run`] as a script whose expectations let the real core confirm it. [`Puzzle`] generates
//! questions. The searches share no code with the core, and count their own majorities.

mod answers;
mod future;
mod past;
mod practice;
mod prefixes;
mod reading;
mod runs;
mod table;
#[cfg(test)]
mod tests;

pub use answers::{Answer, Question};
pub use future::{Fate, Safety};
pub use past::Past;
pub use practice::{Feedback, Guess, Puzzle};
pub use runs::{Chapter, Run};
pub use table::{Log, Table, name};

use crate::slices;

/// The number of steps after which a search gives up.
const MAX_STEPS: usize = 20_000;

/// What the searches found out about a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solution {
    pub table: Table,
    pub past: Past,
    /// `None` if a log is unknown, or the logs are impossible for a reason other than votes.
    pub safety: Option<Safety>,
    /// If the logs need a later term, the election that no history without one gets past.
    failed_in_time: Option<table::Reign>,
}

impl Solution {
    pub fn of(table: Table) -> Solution {
        slices::finish(Solution::search(table))
    }

    /// Like [`Solution::of`], but pauses often. [`slices::run_slice`] runs it.
    pub async fn search(table: Table) -> Solution {
        let past = past::search(&table, past::MAX_LATER_TERMS).await;
        let mut solution = Solution { table, past, safety: None, failed_in_time: None };
        if solution.table.unknown.is_empty() && !matches!(solution.past, Past::Flawed(_)) {
            solution.safety = Some(future::search(&solution.table.logs, solution.current_term()).await);
        }
        if solution.needs_later_term()
            && let Past::NoVotes(_, failed) = past::search(&solution.table, 0).await
        {
            solution.failed_in_time = Some(failed);
        }
        solution
    }

    /// Returns whether the logs can happen only after a term that left no entry in them.
    pub fn needs_later_term(&self) -> bool {
        self.current_term() > table::highest_term(&self.table.logs)
    }

    /// Returns the last term that has had a leader by now. The next election opens the term after it.
    fn current_term(&self) -> usize {
        let highest = table::highest_term(&self.table.logs);
        let Past::Possible(history) = &self.past else { return highest };
        history.last().map_or(highest, |reign| reign.term.max(highest))
    }
}

/// Returns the earliest term by which these logs can happen. It may be higher than every term in the logs. Returns `None`
/// if no history is found, or the logs exceed the limits of a table.
pub fn find_earliest_term(logs: &[Log]) -> Option<usize> {
    let table = Table::read(&Table::of(logs.to_vec()).to_link()).ok()?;
    let Past::Possible(history) = slices::finish(past::search(&table, past::MAX_LATER_TERMS)) else {
        return None;
    };
    Some(history.last().map_or(0, |reign| reign.term))
}
