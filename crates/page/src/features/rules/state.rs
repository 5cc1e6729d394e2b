//! The search for a run that fails without a rule: its limits, its progress and its result.

use crate::features::rules::worker::{BestRun, WorkerReport};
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
    pub(super) filter: String,
    /// The initial number of servers, or zero to try several sizes.
    pub(super) servers: u64,
    /// Maximum number of events per run.
    pub(super) events: u64,
    /// Maximum number of runs to try.
    pub(super) runs: u64,
    /// The rule and status of the latest search.
    pub(super) latest: Option<(Rule, SearchStatus)>,
    /// Number of searches so far. It is also the seed, so each search tries different runs.
    pub(super) searches: u64,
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

/// An action in the tool *Rules*.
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
    pub fn filter(&self) -> &str {
        &self.filter
    }

    pub fn servers(&self) -> u64 {
        self.servers
    }

    pub fn max_events(&self) -> u64 {
        self.events
    }

    pub fn max_runs(&self) -> u64 {
        self.runs
    }

    pub fn latest(&self) -> Option<&(Rule, SearchStatus)> {
        self.latest.as_ref()
    }

    /// Returns the number of the latest search; 0 before the first.
    pub(crate) fn number(&self) -> u64 {
        self.searches
    }

    /// Ends a running search with its best run so far. Returns whether a run now waits to be opened.
    pub(super) fn keep_best(&mut self) -> bool {
        if let Some((rule, SearchStatus::Tries { runs, best: Some(best) })) = &self.latest {
            self.latest = Some((*rule, SearchStatus::Waits { runs: *runs, best: best.clone() }));
        }
        self.result().is_some()
    }

    /// Takes a report from the worker, or `None` if the worker has failed. Returns whether that has ended the search.
    pub(crate) fn receive(&mut self, report: Option<WorkerReport>) -> bool {
        let Some((_, status)) = &mut self.latest else { return false };
        let SearchStatus::Tries { runs, best } = status else { return false };
        match report {
            Some(WorkerReport::Ready) => {}
            Some(WorkerReport::Tried(tried)) => *runs = tried,
            Some(WorkerReport::Found(found)) => *best = Some(found),
            Some(WorkerReport::Over(runs)) => {
                *status = best
                    .take()
                    .map_or(SearchStatus::Nothing(runs), |best| SearchStatus::Waits { runs, best });
            }
            None => *status = SearchStatus::Failed,
        }
        !self.is_running()
    }

    /// Returns the run that waits to be opened, with the rule that it lacks; `None` if no run waits.
    pub(crate) fn result(&self) -> Option<(Rule, &BestRun)> {
        if let Some((rule, SearchStatus::Waits { best, .. })) = &self.latest {
            Some((*rule, best))
        } else {
            None
        }
    }

    pub(crate) fn mark_opened(&mut self) {
        if let Some((rule, SearchStatus::Waits { runs, best })) = &self.latest {
            self.latest = Some((*rule, SearchStatus::Opened { runs: *runs, events: best.events }));
        }
    }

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
