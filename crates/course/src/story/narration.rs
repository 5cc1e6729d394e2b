//! What is happening now, for somebody who has never heard of Raft.

use super::headline::headline;
use super::health::describe_health;
use super::scene::Scene;
use super::writes;
use crate::check::Violation;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::why::{self, Explanation, RootCause};
use crate::words::language::{phrase, translate};

/// A plain-language description of the cluster's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    /// The main sentence, which says what the servers are doing.
    pub headline: String,
    /// The cluster's health in a few words, such as `Healthy.`
    pub verdict: String,
    /// What the verdict means for a client that wants to write.
    pub meaning: String,
    /// What became of the latest write; `None` if nothing was written yet.
    pub write: Option<String>,
    /// Whether a new write could be committed.
    pub can_save: bool,
    /// Whether nothing at all is wrong.
    pub is_healthy: bool,
}

/// Describes this moment.
pub fn narrate(cluster: &Cluster) -> Narration {
    let scene = Scene::of(cluster);
    let (verdict, meaning) = describe_health(cluster, &scene);
    Narration {
        headline: headline(cluster, &scene).to_string(),
        verdict: verdict.to_string(),
        meaning: meaning.to_string(),
        write: writes::describe_latest_write(cluster, &scene).map(|write| write.to_string()),
        can_save: scene.working_leader().is_some(),
        is_healthy: verdict == phrase!("story.healthy"),
    }
}

/// Like [`narrate`], but also reports violated invariants and repeated elections.
pub fn narrate_run(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Narration {
    let narration = narrate(cluster);
    let cause = || current_problem(cluster, violations, events).map(|trouble| trouble.cause);
    let (verdict, meaning) = match violations.first() {
        Some(violation) => (phrase!("story.broken"), cause().or_else(|| Some(translate(&violation.text)))),
        None => (phrase!("story.trouble"), narration.is_healthy.then(cause).flatten()),
    };
    match meaning {
        Some(meaning) => Narration { verdict: verdict.to_string(), meaning, is_healthy: false, ..narration },
        None => narration,
    }
}

/// Explains the cluster's most serious problem, unless that is a cut link which has been healed since.
pub(super) fn current_problem(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
) -> Option<Explanation> {
    let is_over = |problem: &Explanation| {
        violations.is_empty() && problem.root_cause == RootCause::Cut && !cluster.network.any_cut()
    };
    why::explain_main_problem(cluster, violations, events).filter(|problem| !is_over(problem))
}
