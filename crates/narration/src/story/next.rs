//! What to try next: first the three actions, which make up the tour, then the scenarios, then the course.

use std::collections::BTreeSet;

use super::action::Action;
use super::scene::Scene;
use super::writes::{is_saved, is_under_way, uncommitted_commands};
use crate::examples::scenarios::{SCENARIOS, Scenario};
use crate::facts::ProcessState;
use crate::facts::prospects::Doubt;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::statement::Statement;
use crate::words::language::{phrase, scenario_text};

/// The actions that the visitor has tried so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TriedActions {
    pub actions: BTreeSet<Action>,
    /// The scenarios, by their ids.
    pub scenarios: BTreeSet<String>,
    /// The latest action in this run; `None` before the first.
    pub latest: Option<Action>,
}

/// What to try next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub step: Step,
    /// The suggestion as a sentence.
    pub text: String,
}

/// Something to try.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// One of the buttons.
    Act(Action),
    /// A scenario.
    Watch(&'static Scenario),
    /// The course of lessons.
    Learn,
    /// No suggestion, because the visitor should watch what is happening.
    Wait,
}

impl TriedActions {
    /// Collects the actions in a run's events.
    pub fn of(events: &[Event]) -> TriedActions {
        let mut tried = TriedActions::default();
        for event in events {
            if let Some(statement) = event.user_statement() {
                tried.record(statement);
            }
        }
        tried
    }

    /// Takes note of a statement that was carried out.
    pub fn record(&mut self, statement: &Statement) {
        let action = match statement {
            Statement::Ask { operation, .. } if !operation.command.reads_only() => Action::Write,
            Statement::Kill(_) => Action::Crash,
            Statement::Start(_) => Action::Start,
            Statement::Partition(_) | Statement::Cut(_) => Action::Split,
            Statement::Heal(_) => Action::Heal,
            _ => return,
        };
        self.actions.insert(action);
        self.latest = Some(action);
    }
}

/// Suggests what to try next. During a partition it first suggests one write to each leader, to show which side can
/// commit.
pub fn next(cluster: &Cluster, tried: &TriedActions) -> Suggestion {
    let scene = Scene::of(cluster);
    let step = suggest_step(cluster, &scene, tried);
    let text = match step {
        Step::Act(Action::Write) => match scene.old_leader.filter(|_| scene.is_split()) {
            Some(old) if uncommitted_commands(cluster, old).next().is_some() => phrase!("next.write.other"),
            Some(old) => phrase!("next.write.split", s = old),
            None => phrase!("next.write"),
        },
        Step::Act(Action::Crash) => phrase!("next.crash"),
        Step::Act(Action::Split) => phrase!("next.split"),
        Step::Act(Action::Start)
            if scene.startable.is_empty()
                && !scene.voters_that_are(cluster, ProcessState::Paused).is_empty() =>
        {
            phrase!("next.resume")
        }
        Step::Act(Action::Start) if scene.startable.len() > 1 => phrase!("next.start.many"),
        Step::Act(Action::Start) => phrase!("next.start"),
        Step::Act(Action::Heal) if !scene.is_split() && scene.working_leader().is_none() => {
            phrase!("next.heal.stuck")
        }
        Step::Act(Action::Heal) if !scene.is_split() => phrase!("next.heal.links"),
        Step::Act(Action::Heal) => phrase!("next.heal"),
        Step::Watch(scenario) => phrase!("next.scenario", title = scenario_text(scenario.title)),
        Step::Learn => phrase!("next.learn"),
        Step::Wait if scene.working_leader().is_some() => phrase!("next.wait.write"),
        Step::Wait if !cluster.settings.timers && cluster.next_at().is_none() => {
            phrase!("next.wait.no_timers")
        }
        Step::Wait if Doubt::of(cluster) == Some(Doubt::TotalLoss) => phrase!("next.wait.loss"),
        Step::Wait => phrase!("next.wait"),
    };
    Suggestion { step, text: text.to_string() }
}

fn suggest_step(cluster: &Cluster, scene: &Scene, tried: &TriedActions) -> Step {
    let has_tried = |old| uncommitted_commands(cluster, old).next().is_some();
    match (scene.working_leader(), &scene.majority_side) {
        (None, Some(_)) if scene.stuck_leader().is_some() || scene.outdated_hubs(cluster).is_some() => {
            return Step::Act(Action::Heal);
        }
        (None, Some(_)) => return Step::Wait,
        (None, None) if cluster.network.any_cut() && scene.running_voters() >= scene.majority_size() => {
            return Step::Act(Action::Heal);
        }
        (None, None) => return Step::Act(Action::Start),
        (Some(leader), _) if tried.latest == Some(Action::Write) && is_under_way(cluster, leader) => {
            return Step::Wait;
        }
        (Some(_), _) => {}
    }
    if scene.is_split() && scene.old_leader.is_some_and(|old| !has_tried(old) || !is_saved(cluster)) {
        return Step::Act(Action::Write);
    }
    if cluster.network.any_cut() {
        return Step::Act(Action::Heal);
    }
    if !scene.startable.is_empty() {
        return Step::Act(Action::Start);
    }
    let untried = [Action::Write, Action::Crash, Action::Split].into_iter();
    if let Some(action) = { untried }.find(|action| !tried.actions.contains(action)) {
        return Step::Act(action);
    }
    // Skip the scenarios that repeat what the visitor has just done.
    let known = ["crash", "split-brain"];
    let new = |scenario: &&Scenario| !known.contains(&scenario.id) && !tried.scenarios.contains(scenario.id);
    SCENARIOS.iter().find(new).map_or(Step::Learn, Step::Watch)
}
