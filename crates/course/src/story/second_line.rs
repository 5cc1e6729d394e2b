//! Chooses the one quiet line under the headline. It gives a reason, and repeats neither the headline nor the picture.

use super::card::Card;
use super::health::{describe_hidden_trouble, describe_majority};
use super::narration::{Narration, narrate};
use super::scene::Scene;
use crate::facts::prospects::Doubt;
use crate::sim::cluster::Cluster;
use crate::words::join_sentences;
use crate::words::language::phrase;

/// The line under the headline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[doc(hidden)] // internal
pub struct SecondLine {
    pub topic: Topic,
    /// Empty if there is nothing to say.
    pub text: String,
}

/// What the line is about. Of those that apply, it takes the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)] // internal
pub enum Topic {
    BrokenGuarantee,
    /// The user has acted while the run is paused.
    Pause,
    /// Something is wrong that the picture doesn't show, such as an unsafe setting.
    Trouble,
    /// The reason behind what the user's last action has caused.
    Reason,
    /// What the cluster's health means for a write.
    #[default]
    Health,
}

impl SecondLine {
    /// Chooses the line for a cluster in which no guarantee is broken. `card` is about the user's last action.
    pub fn of(cluster: &Cluster, narration: &Narration, card: Option<&Card>) -> SecondLine {
        let reason = card.and_then(Card::line);
        // A card's button needs the card's own sentence beside it.
        let has_cure = reason.is_some() && card.is_some_and(|card| !card.buttons.is_empty());
        if !narration.is_healthy
            && !has_cure
            && let Some(text) = describe_trouble(cluster, narration)
        {
            return SecondLine { topic: Topic::Trouble, text };
        }
        match reason {
            Some(reason) => SecondLine { topic: Topic::Reason, text: reason.to_string() },
            None => SecondLine { topic: Topic::Health, text: explain_health(cluster, narration) },
        }
    }
}

/// Describes trouble that the picture doesn't show. Only the run's events reveal some of it, such as repeated elections.
fn describe_trouble(cluster: &Cluster, narration: &Narration) -> Option<String> {
    if narrate(cluster).verdict != narration.verdict {
        return Some(narration.meaning.clone());
    }
    let (verdict, meaning) = describe_hidden_trouble(cluster, &Scene::of(cluster))?;
    Some(join_sentences([verdict, meaning]))
}

/// Says what the health means. Without a leader, the meaning needs its verdict, which the headline has already given.
fn explain_health(cluster: &Cluster, narration: &Narration) -> String {
    if narration.can_save {
        return narration.meaning.clone();
    }
    let scene = Scene::of(cluster);
    match scene.majority_side.is_some() && cluster.settings.timers && Doubt::of(cluster).is_none() {
        true => phrase!("card.election.text").to_string(),
        false => describe_majority(&scene).to_string(),
    }
}
