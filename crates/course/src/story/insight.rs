//! Explains the current situation: what to notice after an action, and the short answer to *Why?*.

use super::action::Action;
use super::narration::current_problem;
use super::scene::Scene;
use super::{standing, writes};
use crate::check::Violation;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::statement::Statement;
use crate::why::{self, Explanation, Subject};
use crate::words::language::{Phrase, phrase};

/// The concept that the current situation illustrates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Insight {
    /// The idea in a few words.
    pub title: String,
    /// The idea in two sentences.
    pub text: String,
    /// What became of the latest writes, oldest first; empty if nothing was written.
    pub writes: Vec<String>,
}

/// An explanation of the cluster's state: cause, consequence and remedy.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reason {
    /// The cause.
    pub cause: String,
    /// The consequence.
    pub consequence: String,
    /// The remedy in words; empty if nothing is wrong.
    pub advice: String,
    /// The statements that carry out the remedy.
    pub remedy: Vec<Statement>,
}

impl From<Explanation> for Reason {
    fn from(Explanation { cause, consequence, advice, remedy, .. }: Explanation) -> Reason {
        Reason { cause, consequence, advice, remedy }
    }
}

/// Says what to notice after an action.
pub fn insight(cluster: &Cluster, latest: Action) -> Insight {
    let scene = Scene::of(cluster);
    let (title, text) = title_and_text(&scene, Some(latest));
    let writes =
        [writes::describe_previous_write(cluster, &scene), writes::describe_latest_write(cluster, &scene)];
    let writes = writes.iter().flatten().map(ToString::to_string).collect();
    Insight { title: title.to_string(), text: text.to_string(), writes }
}

/// Answers *Why?* for the whole cluster. Explains its most serious problem or, if it has none, the current situation.
pub fn reason(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Reason {
    if let Some(removed) = standing::disturber(cluster).filter(|_| violations.is_empty()) {
        return explain_disturber(removed);
    }
    let scene = Scene::of(cluster);
    let waiting = cluster.clients.values().filter(|client| client.open.is_some());
    let mut suspects = scene
        .old_leader
        .map(Subject::Role)
        .into_iter()
        .chain(waiting.map(|client| Subject::Client(client.id)));
    let trouble = current_problem(cluster, violations, events)
        .or_else(|| suspects.find_map(|subject| why::why(cluster, events, subject)?.explanation));
    trouble.map(Reason::from).unwrap_or_else(|| {
        let writing = scene.working_leader().and_then(|leader| writes::pending_write(cluster, leader));
        let (cause, consequence) = title_and_text(&scene, writing.map(|_| Action::Write));
        Reason {
            cause: phrase!("idea.title", title = cause).to_string(),
            consequence: consequence.to_string(),
            ..Reason::default()
        }
    })
}

/// Explains what a removed server does to the others while it runs.
fn explain_disturber(removed: ServerId) -> Reason {
    Reason {
        cause: phrase!("idea.disturbs", s = removed).to_string(),
        consequence: phrase!("card.topples.text").to_string(),
        advice: phrase!("idea.disturbs.helps", s = removed).to_string(),
        remedy: vec![Statement::Kill(removed)],
    }
}

/// Returns a title and its explanation.
fn title_and_text(scene: &Scene, latest: Option<Action>) -> (Phrase, Phrase) {
    let half = phrase!("idea.half", needed = scene.majority_size(), voters = scene.voters.len());
    if scene.majority_side.is_none() || scene.stuck_leader().is_some() {
        return (phrase!("idea.stuck"), phrase!("idea.stuck.text", half = half));
    }
    if scene.is_split() {
        let has_two_leaders = scene.working_leader().is_some() && scene.stale_leader().is_some();
        let title = if has_two_leaders { phrase!("idea.split.two") } else { phrase!("idea.split") };
        return (title, phrase!("idea.split.text", half = half));
    }
    let Some(leader) = scene.working_leader() else {
        return (phrase!("idea.election"), phrase!("idea.election.text", half = half));
    };
    match latest {
        Some(Action::Write) => (phrase!("idea.write"), phrase!("idea.write.text", s = leader, half = half)),
        Some(Action::Start) => (phrase!("idea.start"), phrase!("idea.start.text", s = leader)),
        Some(Action::Heal) => (phrase!("idea.heal"), phrase!("idea.heal.text", s = leader)),
        Some(Action::Crash | Action::Split) | None => {
            (phrase!("idea.leader", s = leader), phrase!("idea.leader.text", half = half))
        }
    }
}
