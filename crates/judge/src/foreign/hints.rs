//! Says why a run may have stalled or failed, although no message breaks a rule.
//!
//! A hint is no accusation: it states what the log shows, and what usually causes that. Its thresholds come from the
//! run's own [`pace`], and most hints look only at the [`window`] in which the cluster should have made progress.
//!
//! # Thresholds
//!
//! A *timeout* is the servers' usual election timeout, and at least three heartbeat intervals. *A while* is one and a
//! half timeouts, and at least eight heartbeat intervals.
//!
//! | hint | threshold |
//! |---|---|
//! | `handler-stuck`, `commit-stuck`, `never-applied`, a dead process | A while |
//! | `no-step-down`, `term-not-told`, `no-back-up` | Five times, over a while. A late refusal of a higher index restarts the count of `no-back-up` |
//! | `nobody-campaigns` | The last four timeouts, and at least 2 s. Eight timeouts unless the log says that the test failed |
//! | `voter-never-campaigns` | Five terms, over the last four timeouts or more |
//! | `vote-withheld` | Three terms. The voter's own RequestVotes show where its log ends |
//! | `timer-not-reset` | Within a third of a timeout, three times, and in over two thirds of the elections that the server starts while it has a leader |
//! | `slow-catch-up` | Ten steps, over a while. Steps that are repeated after a late reply don't count |
//! | `heartbeat-flood` | Over 100 equal heartbeats to one follower. Counted within a second, but within at least one timeout and at most eight |
//!
//! A test that passed never gets `nobody-campaigns`, `never-applied` or `slow-catch-up`. A log with missing lines can get
//! only `applied-out-of-order` and `applied-differently`. `died-in-handler` needs `end` or `lost` lines, and may blame a
//! handler that merely happened to be running. Hints may guess which field of a reply means success; checks never do.

mod applies;
mod elections;
mod pace;
mod replication;
mod silence;
mod symptoms;
mod terms;
mod window;

pub use symptoms::Symptom;
pub(super) use terms::ShownTerms;

use super::counting::Counting;
use super::log::{Index, Log, ServerId, StepId};
use window::Window;

/// Something that a healthy run doesn't show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    pub symptom: Symptom,
    pub server: ServerId,
    /// The step that shows it best.
    pub step: StepId,
    /// What was seen, in the author's names and numbers.
    pub text: String,
    /// Up to three steps that show it, in order. One of them is `step`.
    pub evidence: Vec<StepId>,
    /// The index of the entry that it is about, counted from 1; `None` if it is about no entry.
    pub index: Option<Index>,
}

/// What a diagnosis saw.
struct Sighting {
    server: ServerId,
    step: StepId,
    text: String,
    /// Two more steps.
    others: [Option<StepId>; 2],
    index: Option<Index>,
}

impl Sighting {
    fn new(server: ServerId, step: StepId, others: [Option<StepId>; 2], text: String) -> Sighting {
        Sighting { server, step, text, others, index: None }
    }

    fn about(self, index: Index) -> Sighting {
        Sighting { index: Some(index), ..self }
    }

    fn into_hint(self, symptom: Symptom) -> Hint {
        let Sighting { server, step, text, others, index } = self;
        let mut evidence: Vec<StepId> = others.into_iter().flatten().chain([step]).collect();
        evidence.sort_unstable();
        evidence.dedup();
        let text = Log::finish_sentence(&text);
        Hint { symptom, server, step, text, evidence, index }
    }
}

/// Returns a usual election timeout of a log's servers, in microseconds.
pub(super) fn estimate_timeout(log: &Log) -> u64 {
    let steps: Vec<StepId> = (0..log.steps.len()).collect();
    let calls: Vec<_> = log.calls.iter().filter(|call| !call.is_ghost && call.from != call.to).collect();
    pace::Pace::of(log, &steps, &calls, &ShownTerms::of(log)).timeout
}

/// Returns a log's hints, at most one for each symptom.
pub(super) fn find(log: &Log, clusters: &[ServerId], counting: Counting) -> Vec<Hint> {
    // Hints compare times, and the clocks of processes differ.
    if log.is_merged {
        return Vec::new();
    }
    let shown = ShownTerms::of(log);
    let windows = Window::of_clusters(log, clusters, counting, &shown);
    // Most hints say that something never happened, which a part of a log can't show.
    let symptoms = Symptom::ALL.iter().filter(|symptom| log.stop.is_none() || !symptom.needs_whole_log());
    let diagnose = |symptom: &Symptom| {
        windows
            .iter()
            .find_map(|window| symptom.diagnose(window))
            .map(|sighting| sighting.into_hint(*symptom))
    };
    symptoms.filter_map(diagnose).collect()
}
