//! What is happening now, for somebody who has never heard of Raft.

use super::headline::{headline, name_leaders};
use super::health::{describe_doubt, describe_health};
use super::scene::Scene;
use super::writes;
use crate::check::Violation;
use crate::facts::prospects::Doubt;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::why;
use crate::words::join_sentences;
use crate::words::language::phrase;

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
    let narration = narrate_present(cluster);
    if !cluster.has_lost_committed_entry() {
        return narration;
    }
    Narration {
        headline: writes::describe_loss(cluster).to_string(),
        verdict: phrase!("story.lost").to_string(),
        meaning: phrase!("story.lost.means").to_string(),
        is_healthy: false,
        ..narration
    }
}

/// Describes this moment without the harm that was done before it.
pub(super) fn narrate_present(cluster: &Cluster) -> Narration {
    let cluster = &*cluster.with_total_loss_as_cuts();
    let scene = Scene::of(cluster);
    let (verdict, meaning) = describe_health(cluster, &scene);
    Narration {
        headline: headline(cluster, &scene).to_string(),
        verdict: verdict.to_string(),
        meaning: meaning.to_string(),
        write: writes::describe_latest_write(cluster, &scene).map(|write| write.to_string()),
        can_save: scene.working_leader().is_some() && Doubt::of(cluster) != Some(Doubt::TotalLoss),
        is_healthy: verdict == phrase!("story.healthy"),
    }
}

/// Like [`narrate`], but also reports violated invariants and repeated elections.
pub fn narrate_run(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Narration {
    add_trouble(narrate(cluster), cluster, violations, events)
}

/// Like [`narrate_run`], for a visitor who has gone on since a guarantee was broken or an entry was lost.
pub fn narrate_after_harm(cluster: &Cluster, events: &[Event]) -> Narration {
    add_trouble(narrate_present(cluster), cluster, &[], events)
}

/// Returns a headline for a cluster in which a rule is off. The usual headlines assume that all rules are on.
pub fn describe_modified(cluster: &Cluster) -> String {
    name_leaders(cluster).to_string()
}

fn add_trouble(
    narration: Narration,
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
) -> Narration {
    let cause = || why::explain_main_problem(cluster, violations, events).map(|trouble| trouble.cause);
    let (verdict, meaning) = match violations.first() {
        Some(violation) => {
            let lost = cluster.has_lost_committed_entry().then(|| phrase!("story.lost").to_string());
            let cause = cause().unwrap_or_else(|| violation.finding.to_string());
            (phrase!("story.broken"), Some(join_sentences(lost.into_iter().chain([cause]))))
        }
        None => {
            (phrase!("story.trouble"), (narration.is_healthy || only_warns(cluster)).then(cause).flatten())
        }
    };
    match meaning {
        Some(meaning) => Narration { verdict: verdict.to_string(), meaning, is_healthy: false, ..narration },
        None => narration,
    }
}

/// Returns whether the verdict is only a warning about a disk, the timing or slow links. If these have already caused
/// trouble, such as repeated elections, that trouble is reported instead of the warning.
fn only_warns(cluster: &Cluster) -> bool {
    let doubt =
        Doubt::of(cluster).filter(|it| matches!(it, Doubt::Disk(_) | Doubt::Timing | Doubt::SlowLinks));
    doubt.is_some_and(|doubt| {
        let scene = Scene::of(cluster);
        describe_health(cluster, &scene) == describe_doubt(&scene, doubt)
    })
}
