//! The state and messages of the search for a run that fails without a rule.

use crate::features::rules::worker::BestRun;
use crate::raft::rules::Rule;
use crate::words::language::{name_rule, phrase};

/// The cluster sizes that are offered. Zero tries several sizes.
pub const CLUSTER_SIZES: [u64; 6] = [0, 2, 3, 4, 5, 7];
/// The limits that are offered for the events per run.
pub const EVENT_LIMITS: [u64; 4] = [10, 20, 40, 80];
/// The limits that are offered for the number of runs.
pub const RUN_LIMITS: [u64; 4] = [2_000, 20_000, 100_000, 400_000];

/// The state of the Rules panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchState {
    /// The text that filters the list of rules.
    pub filter: String,
    /// The initial number of servers, or zero to try several sizes.
    pub servers: u64,
    /// Maximum number of events per run.
    pub events: u64,
    /// Maximum number of runs to try.
    pub runs: u64,
    /// The rule and status of the latest search.
    pub latest: Option<(Rule, SearchStatus)>,
    /// Number of searches so far. It is also the seed, so each search tries different runs.
    pub searches: u64,
}

/// The status of a search. Every count of runs is the number tried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchStatus {
    /// Still running, with the best result so far.
    Tries {
        runs: u64,
        best: Option<BestRun>,
    },
    /// A run was found and opened.
    Opened {
        runs: u64,
        events: usize,
    },
    /// A run was found but not opened, because the current run is unsaved, or the visitor is in a task or has acted since.
    Waits {
        runs: u64,
        best: BestRun,
    },
    /// Finished without a result.
    Nothing(u64),
    Cancelled(u64),
    /// The worker failed.
    Failed,
}

/// A user action or a report from the worker.
#[derive(Clone, Debug, PartialEq)]
pub enum SearchAction {
    /// Filters the list of rules.
    Filter(String),
    /// Sets the cluster size.
    Servers(u64),
    /// Sets the maximum number of events per run.
    Events(u64),
    /// Sets the maximum number of runs.
    Runs(u64),
    /// Starts a search with this rule switched off.
    Begin(Rule),
    Cancel,
    /// Stops and opens the best run found so far.
    Take,
}

impl Default for SearchState {
    fn default() -> SearchState {
        SearchState { filter: String::new(), servers: 0, events: 40, runs: 20_000, latest: None, searches: 0 }
    }
}

impl SearchState {
    /// Returns whether a search is running.
    pub fn is_running(&self) -> bool {
        matches!(self.latest, Some((_, SearchStatus::Tries { .. })))
    }

    /// Describes the search's status.
    pub fn describe(&self) -> String {
        let Some((rule, standing)) = &self.latest else { return phrase!("finder.idle").to_string() };
        let status = match standing {
            SearchStatus::Tries { runs, best: None } => {
                phrase!("finder.tried", runs = with_separators(*runs), n = *runs)
            }
            SearchStatus::Tries { runs, best: Some(best) } => {
                phrase!("finder.shortens", runs = with_separators(*runs), n = best.events)
            }
            SearchStatus::Opened { runs, events: count } => {
                phrase!("found.opened", runs = with_separators(*runs), n = *count, rule = name_rule(*rule))
            }
            SearchStatus::Waits { best, .. } => phrase!("finder.waits", n = best.events),
            SearchStatus::Nothing(runs) => phrase!("finder.nothing", runs = with_separators(*runs)),
            SearchStatus::Cancelled(runs) => phrase!("finder.cancelled", runs = with_separators(*runs)),
            SearchStatus::Failed => phrase!("finder.failed"),
        };
        status.to_string()
    }
}

/// Formats a number with thousands separators: `20,000`.
pub fn with_separators(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => {
            let low = format!("{:03}", number % 1_000);
            phrase!("number.thousands", high = with_separators(number / 1_000), low = low).to_string()
        }
    }
}
