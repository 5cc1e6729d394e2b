//! Chooses the one quiet line under the headline. It gives a reason, and repeats neither the headline nor the picture.

use std::borrow::Cow;

use super::card::Card;
use super::health::{describe_hidden_trouble, describe_majority};
use super::narration::{Narration, narrate_present};
use super::scene::Scene;
use crate::facts::prospects::Doubt;
use crate::sim::cluster::Cluster;
use crate::words::join_sentences;
use crate::words::language::phrase;

/// The line under the headline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SecondLine {
    pub topic: Topic,
    /// Empty if there is nothing to say.
    pub text: String,
    /// The key of a general tip, which is given only once in a visit; `None` for a line about this moment.
    pub tip: Option<&'static str>,
}

/// What the line is about. Of those that apply, it takes the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
    /// Returns a line about this moment.
    pub fn new(topic: Topic, text: String) -> SecondLine {
        SecondLine { topic, text, tip: None }
    }

    /// Chooses the line for a cluster in which no guarantee is broken. `card` is about the user's last action, and
    /// `old_tips` are the tips that the visitor has had before.
    pub fn of(
        cluster: &Cluster,
        narration: &Narration,
        card: Option<&Card>,
        old_tips: &[&str],
    ) -> SecondLine {
        let reason = card.and_then(|card| {
            let line = SecondLine { topic: Topic::Reason, text: card.line()?.to_string(), tip: card.tip() };
            line.tip.is_none_or(|tip| !old_tips.contains(&tip)).then_some(line)
        });
        // A card's button needs the card's own sentence beside it.
        let has_cure = reason.is_some() && card.is_some_and(|card| !card.buttons.is_empty());
        if !narration.is_healthy
            && !has_cure
            && let Some(text) = describe_trouble(cluster, narration)
        {
            return SecondLine::new(Topic::Trouble, text);
        }
        reason.unwrap_or_else(|| explain_health(cluster, narration, card.map(|_| old_tips)))
    }
}

/// Describes trouble that the picture doesn't show. Only the run's events reveal some of it, such as repeated elections.
fn describe_trouble(cluster: &Cluster, narration: &Narration) -> Option<String> {
    if narrate_present(cluster).verdict != narration.verdict {
        return Some(narration.meaning.clone());
    }
    let as_cut = cluster.with_total_loss_as_cuts();
    // The picture draws no wall for a link that loses every message.
    let is_unseen = matches!(as_cut, Cow::Owned(_));
    let Some((verdict, meaning)) = describe_hidden_trouble(&as_cut, &Scene::of(&as_cut)) else {
        return is_unseen.then(|| join_sentences([&narration.verdict, &narration.meaning]));
    };
    Some(join_sentences([verdict, meaning]))
}

/// Says what the health means. Without a leader, the meaning needs its verdict, which the headline has already given.
/// `old_tips` is `None` until the user acts. Until then, the line introduces the cluster.
fn explain_health(cluster: &Cluster, narration: &Narration, old_tips: Option<&[&str]>) -> SecondLine {
    if narration.can_save {
        let is_news = old_tips.is_none() || !narration.is_healthy;
        return SecondLine::new(
            Topic::Health,
            if is_news { narration.meaning.clone() } else { String::new() },
        );
    }
    let scene = Scene::of(cluster);
    if scene.majority_side.is_none() || !cluster.settings.timers || Doubt::of(cluster).is_some() {
        return SecondLine::new(Topic::Health, describe_majority(&scene).to_string());
    }
    let timer = phrase!("card.election.text");
    match old_tips {
        Some(old_tips) if old_tips.contains(&timer.name) => SecondLine::default(),
        Some(_) | None => {
            SecondLine { topic: Topic::Health, text: timer.to_string(), tip: old_tips.map(|_| timer.name) }
        }
    }
}
