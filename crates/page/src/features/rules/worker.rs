//! The messages between the page and its web worker.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::check::invariants::Invariant;
use crate::raft::rules::Rule;
use crate::search::{Search, Task};

/// Prefix of a request to check draft lessons.
pub const DRAFTS_REQUEST_PREFIX: &str = "lessons\n";
/// The message that a worker sends if it fails to load.
pub const LOAD_FAILED_MESSAGE: &str = "failed";

/// A request to search for a run that fails without a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchRequest {
    /// The rule that is switched off.
    #[serde(with = "by_id")]
    pub rule: Rule,
    /// The initial number of servers, or `None` to try several sizes.
    pub servers: Option<u16>,
    /// Maximum number of events per run.
    pub actions: usize,
    /// Maximum number of runs to try.
    pub budget: u64,
    pub seed: u64,
}

/// A report from the worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WorkerReport {
    /// The worker is ready for a request.
    Ready,
    /// The number of runs tried so far.
    Tried(u64),
    /// The best run so far.
    Found(BestRun),
    /// The search has ended after this many runs.
    Over(u64),
}

/// The best run that a search has found so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BestRun {
    /// Number of events in the run.
    pub events: usize,
    /// The run in the recording format.
    pub text: String,
}

impl SearchRequest {
    /// Converts the request to a search task.
    pub fn task(&self) -> Task {
        // Two servers are enough for two leaders, but neither leader then has a follower with which to commit a write.
        let needs_follower = matches!(self.rule, Rule::StepDown | Rule::OneVoteATerm | Rule::MajorityElects);
        Task {
            rule: Some(self.rule),
            kept: false,
            target: protected_invariant(self.rule),
            servers: self.servers.or(needs_follower.then_some(3)),
            actions: self.actions,
            budget: self.budget,
            seed: self.seed,
        }
    }

    /// Runs the search to its end. After each job, reports progress if `is_report_due` returns true.
    pub fn run_search(&self, mut is_report_due: impl FnMut() -> bool, mut report: impl FnMut(WorkerReport)) {
        let mut further_harms = list_harms(self.rule).into_iter().skip(1);
        let mut search = Search::new(self.task());
        let mut earlier_runs = 0;
        let mut best = None;
        loop {
            // Once the first invariant is broken, the rest of the budget goes into the harm that follows from it.
            if best.is_some()
                && let Some(harm) = further_harms.next()
            {
                earlier_runs += search.runs();
                let budget = self.budget.saturating_sub(earlier_runs);
                search = Search::new(Task { target: Some(harm), budget, ..self.task() });
                best = None;
            }
            let jobs = search.jobs();
            let mut tried = earlier_runs + search.runs();
            if jobs.is_empty() {
                return report(WorkerReport::Over(tried));
            }
            let mut outcomes = Vec::new();
            for job in &jobs {
                let outcome = job.work();
                tried += outcome.runs();
                outcomes.push(outcome);
                if is_report_due() {
                    report(WorkerReport::Tried(tried));
                }
            }
            search.record_outcomes(outcomes);
            if search.events() != best {
                best = search.events();
                let found = search.found();
                let best =
                    found.map(|found| BestRun { events: found.length.events, text: found.recording() });
                best.into_iter().for_each(|best| report(WorkerReport::Found(best)));
            }
        }
    }
}

/// Returns the invariant that a rule protects, or `None` if the rule only ensures progress.
pub fn protected_invariant(rule: Rule) -> Option<Invariant> {
    rule.info().breaks.and_then(Invariant::named)
}

/// Returns the invariants to break in turn: the one that a rule protects and, if that one is only about the shape of logs, the one
/// whose violation harms the data.
pub(crate) fn list_harms(rule: Rule) -> Vec<Invariant> {
    let protected = protected_invariant(rule);
    let further = matches!(protected, Some(Invariant::LeaderAppendOnly | Invariant::LogMatching));
    protected.into_iter().chain(further.then_some(Invariant::LeaderCompleteness)).collect()
}

impl fmt::Display for SearchRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

impl SearchRequest {
    /// Parses a request, or returns `None` if it is malformed.
    pub fn read(text: &str) -> Option<SearchRequest> {
        serde_json::from_str(text).ok()
    }
}

impl fmt::Display for WorkerReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

impl WorkerReport {
    /// Parses a report, or returns `None` if it is malformed.
    pub fn read(text: &str) -> Option<WorkerReport> {
        serde_json::from_str(text).ok()
    }
}

/// Serializes a rule as its id.
mod by_id {
    use serde::{Deserialize, Deserializer, Serializer, de};

    use crate::raft::rules::Rule;

    pub(crate) fn serialize<S: Serializer>(rule: &Rule, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(rule.id())
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Rule, D::Error> {
        let id = String::deserialize(deserializer)?;
        Rule::named(&id).ok_or_else(|| de::Error::custom("unknown rule"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const REQUEST: SearchRequest =
        SearchRequest { rule: Rule::MajorityElects, servers: None, actions: 40, budget: 200, seed: 1 };

    #[test]
    fn messages_round_trip_and_malformed_ones_are_rejected() {
        for order in [REQUEST, SearchRequest { servers: Some(3), seed: 7, ..REQUEST }] {
            assert_eq!(SearchRequest::read(&order.to_string()), Some(order));
        }
        let best = BestRun { events: 2, text: "cluster 2\ntimeout S1\n".into() };
        for message in [
            WorkerReport::Ready,
            WorkerReport::Tried(3_100),
            WorkerReport::Found(best),
            WorkerReport::Over(20_000),
        ] {
            assert_eq!(WorkerReport::read(&message.to_string()), Some(message));
        }
        for wrong in ["", "tried", "tried all", "found\n", "hello"] {
            assert_eq!(WorkerReport::read(wrong), None, "{wrong:?}");
        }
        assert_eq!(SearchRequest::read("no-such-rule 3 40 2000 1"), None);
        assert_eq!(SearchRequest::read("majority-elects 3 40"), None);
    }

    #[test]
    #[ignore = "runs a whole search; `cargo xtask long-runs` runs it"]
    fn search_reports_progress_and_its_result() {
        let mut reports = Vec::new();
        REQUEST.run_search(|| true, |message| reports.push(message));
        let runs: Vec<u64> = reports
            .iter()
            .filter_map(|message| if let WorkerReport::Tried(runs) = message { Some(*runs) } else { None })
            .collect();
        assert!(runs.is_sorted() && runs.len() > 5, "{runs:?}");
        assert!(
            reports.iter().any(|message| matches!(message, WorkerReport::Found(best) if best.events == 2)),
            "{reports:?}"
        );
        assert!(matches!(reports.last(), Some(WorkerReport::Over(1..=200))), "{:?}", reports.last());
    }
}
