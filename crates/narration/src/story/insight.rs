//! Explains the current situation: what to notice after an action, and the short answer to *Why?*.

use super::action::Action;
use super::answers::describe_obstacle;
use super::data::round_up;
use super::headline::last_loser;
use super::health::describe_doubt;
use super::news;
use super::scene::Scene;
use super::writes;
use crate::check::Violation;
use crate::facts::prospects::{Doubt, has_bad_disk, is_held_up};
use crate::facts::{self, ChangeObstacle, ChangeState, Trace};
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::settings::Reads;
use crate::sim::statement::{ClientId, ReadMode, Statement};
use crate::why::entry::{Verdict, entry_status};
use crate::why::{self, Explanation, RootCause, Subject, defeats, elections, stalls};
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{caption_phrase, join_sentences};

/// The number of events after which *Why?* no longer speaks of the user's latest action.
const MAX_EVENTS_SINCE_ACTION: usize = 1_000;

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
    /// Whether it names a new cluster from a survivor's data as a way out.
    pub advises_new_cluster: bool,
}

impl Reason {
    /// Returns whether starting over should be offered too, because no statement brings back what is lost.
    pub fn needs_new_run(&self, violations: &[Violation]) -> bool {
        let stops_losses = match self.remedy.first() {
            Some(Statement::Mend(rules)) => *rules != [Rule::SessionOnce],
            first => matches!(first, Some(Statement::Disk(..))),
        };
        stops_losses && !violations.is_empty()
    }
}

impl From<Explanation> for Reason {
    fn from(
        Explanation { cause, consequence, advice, remedy, advises_new_cluster, .. }: Explanation,
    ) -> Reason {
        Reason { cause, consequence, advice, remedy, advises_new_cluster }
    }
}

/// An explanation, and the fault that its remedy has to remove.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    pub reason: Reason,
    /// `None` if the explanation is only news.
    pub(super) fault: Option<Fault>,
}

/// The cause that a diagnosis names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    Root(RootCause),
    Doubt(Doubt),
    /// This server was removed, and still asks for votes.
    Disturber(ServerId),
}

impl From<Explanation> for Diagnosis {
    fn from(explanation: Explanation) -> Diagnosis {
        Diagnosis { fault: Some(Fault::Root(explanation.root_cause.clone())), reason: explanation.into() }
    }
}

impl From<Reason> for Diagnosis {
    fn from(reason: Reason) -> Diagnosis {
        Diagnosis { reason, fault: None }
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
    diagnose(cluster, violations, events).map(|it| it.reason).unwrap_or_else(|| {
        let scene = Scene::of(cluster);
        let writing = scene.working_leader().and_then(|leader| writes::pending_write(cluster, leader));
        let (cause, consequence) = title_and_text(&scene, writing.map(|_| Action::Write));
        without_advice(&phrase!("idea.title", title = cause), &consequence)
    })
}

/// Explains the cluster's most serious problem, or its latest news; `None` if there is neither.
pub fn diagnose(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Option<Diagnosis> {
    if let Some(removed) = facts::disturber(cluster).filter(|_| violations.is_empty()) {
        return Some(Diagnosis {
            reason: explain_disturber(removed),
            fault: Some(Fault::Disturber(removed)),
        });
    }
    let scene = Scene::of(cluster);
    // Held messages stop writes too, and then the elections that they cause prove nothing about any other fault.
    let is_held_up = violations.is_empty() && is_held_up(cluster);
    let trouble = match is_held_up {
        true => why::explain_outage(cluster, events),
        false => why::explain_main_problem(cluster, violations, events),
    };
    if let Some(trouble) = trouble {
        if !is_held_up {
            return Some(trouble.into());
        }
        let Reason { cause, advice, remedy, .. } = explain_given_doubt(cluster, &scene, Doubt::Held).reason;
        return Some(trouble.with_fault(cause, advice, remedy).into());
    }
    let explain = |subject| Some(Diagnosis::from(why::why(cluster, events, subject)?.explanation?));
    let mut leaders = scene.old_leader.into_iter().chain(scene.stuck_leader());
    let waiting = || cluster.clients.values().filter(|client| client.open.is_some()).map(|it| it.id);
    let is_inherited = |id: &ClientId| {
        let call = cluster.clients[id].open.as_ref();
        call.zip(scene.leader)
            .is_some_and(|(call, leader)| Trace::of(cluster, *id, call).is_copied_to(leader))
    };
    let news = explain_old_value(cluster, events).or_else(|| explain_old_leader(cluster, &scene));
    news.map(Diagnosis::from)
        .or_else(|| leaders.find_map(|id| explain(Subject::Role(id))))
        .or_else(|| waiting().filter(is_inherited).find_map(|id| explain(Subject::Client(id))))
        .or_else(|| explain_older_entry(cluster, events).map(Diagnosis::from))
        .or_else(|| is_held_up.then(|| explain_given_doubt(cluster, &scene, Doubt::Held)))
        .or_else(|| waiting().find_map(|id| explain(Subject::Client(id))))
        .or_else(|| stalls::explain_loss(cluster).map(Diagnosis::from))
        .or_else(|| explain_obstacle(cluster))
        .or_else(|| explain_defeat(cluster, &scene, events).map(Diagnosis::from))
        .or_else(|| explain_repeat(cluster, &scene).map(Diagnosis::from))
        .or_else(|| explain_late_message(events).map(Diagnosis::from))
        .or_else(|| explain_doubt(cluster, &scene))
        .or_else(|| stalls::explain_client_timeout(cluster).map(Diagnosis::from))
        .or_else(|| explain_stalled_log_time(cluster).map(Diagnosis::from))
        .or_else(|| explain_refused_votes(cluster, &scene, events).map(Diagnosis::from))
}

/// Explains why keys outlive their time to live, if the log's time is ahead of the leader's clock.
fn explain_stalled_log_time(cluster: &Cluster) -> Option<Reason> {
    let (leader, lead) = facts::find_stalled_log_time(cluster)?;
    let cause = phrase!("cause.log_time", span = round_up(lead), s = leader);
    Some(without_advice(&cause, &phrase!("follows.log_time", s = leader)))
}

/// Explains why the leader doesn't commit the next entry, if a majority has it, but it is from an older term.
fn explain_older_entry(cluster: &Cluster, events: &[Event]) -> Option<Reason> {
    let leader =
        cluster.leader().filter(|_| cluster.rules.broken().all(|rule| rule != Rule::CommitOwnTerm))?;
    let index = cluster.committed().last_index().next();
    entry_status(cluster, leader, index).filter(|status| status.verdict == Verdict::OlderTerm)?;
    Some(Reason {
        cause: why::why(cluster, events, Subject::Entry(leader, index))?.sentence,
        consequence: phrase!("follows.older_entry", leader = leader).to_string(),
        ..Reason::default()
    })
}

/// Explains the votes that were refused a moment ago, and since the user's latest action.
fn explain_refused_votes(cluster: &Cluster, scene: &Scene, events: &[Event]) -> Option<Reason> {
    let action = latest_action(events)?.id;
    let longest = cluster.settings.server.election_timeout.1;
    let first =
        events.partition_point(|event| event.id < action || event.at + longest + longest < cluster.now);
    let (refusals, mut rules) = defeats::describe_refusals(&events[first..])?;
    rules.extend(scene.working_leader().map(|leader| phrase!("result.leads", s = leader)));
    Some(Reason { cause: join_sentences(refusals), consequence: join_sentences(rules), ..Reason::default() })
}

fn without_advice(cause: &Phrase, consequence: &Phrase) -> Reason {
    Reason { cause: cause.to_string(), consequence: consequence.to_string(), ..Reason::default() }
}

/// Returns the event of the latest statement, unless that was long ago.
fn latest_action(events: &[Event]) -> Option<&Event> {
    events
        .iter()
        .rev()
        .take(MAX_EVENTS_SINCE_ACTION)
        .find(|event| event.user_statement().is_some_and(|it| !it.is_expiry()))
}

/// Explains the answer to a read that got an old value, if that read is the user's latest action.
fn explain_old_value(cluster: &Cluster, events: &[Event]) -> Option<Reason> {
    let action = latest_action(events)?.id;
    let read = cluster
        .clients
        .values()
        .filter_map(|client| client.latest())
        .find(|call| call.invoked_in == action)?;
    let is_chosen = read.operation.how == ReadMode::Local && cluster.settings.reads != Reads::Local;
    let advice = is_chosen.then(|| phrase!("helps.read.local"));
    Some(Reason {
        advice: join_sentences(advice),
        ..without_advice(&news::describe_old_value(read)?, &phrase!("follows.read.old"))
    })
}

fn explain_old_leader(cluster: &Cluster, scene: &Scene) -> Option<Reason> {
    let leader =
        facts::running_server(cluster, scene.working_leader()?).filter(|_| Doubt::of(cluster).is_none())?;
    Some(without_advice(
        &news::describe_old_leader(cluster, leader)?,
        &phrase!("idea.heal.text", s = leader.id),
    ))
}

fn explain_repeat(cluster: &Cluster, scene: &Scene) -> Option<Reason> {
    let leader = facts::running_server(cluster, scene.working_leader()?)?;
    let (cause, consequence) = news::describe_repeat(&news::repeated_write(cluster, leader)?)?;
    Some(without_advice(&cause, &consequence))
}

/// Explains what a held message did when it arrived, if releasing it is the user's latest action.
fn explain_late_message(events: &[Event]) -> Option<Reason> {
    let (caption, _) = caption_phrase(&[], news::late_arrival(events, latest_action(events)?)?);
    Some(without_advice(&caption.in_selected_words(), &phrase!("follows.late")))
}

/// Explains what holds up the latest change of members or handover.
fn explain_obstacle(cluster: &Cluster) -> Option<Diagnosis> {
    let request = facts::recent_changes(cluster).next().filter(|it| it.state == ChangeState::Preparing)?;
    let obstacle = ChangeObstacle::of(cluster, request)?;
    let remedy = obstacle.remedy(cluster);
    let mut consequence = vec![phrase!("follows.obstacle", s = request.leader)];
    if let ChangeObstacle::Off(id) = obstacle {
        consequence.extend(why::majority::describe_wiped(cluster, &[id]));
    }
    let advice = match obstacle {
        ChangeObstacle::Off(id) => phrase!("helps.start", servers = id),
        ChangeObstacle::Paused(id) => phrase!("helps.resume", servers = id),
        ChangeObstacle::Cut(_) => phrase!("helps.heal"),
    };
    let root = match obstacle {
        ChangeObstacle::Off(id) => RootCause::Down(vec![id]),
        ChangeObstacle::Paused(id) => RootCause::Paused(vec![id]),
        ChangeObstacle::Cut(_) => RootCause::Cut,
    };
    let reason = Reason {
        cause: describe_obstacle(obstacle).to_string(),
        consequence: join_sentences(consequence),
        advice: join_sentences(remedy.is_some().then_some(advice)),
        remedy: Vec::from_iter(remedy),
        advises_new_cluster: false,
    };
    Some(Diagnosis { reason, fault: Some(Fault::Root(root)) })
}

/// Explains why nobody leads, if the latest election was lost or split.
fn explain_defeat(cluster: &Cluster, scene: &Scene, events: &[Event]) -> Option<Reason> {
    let loser = last_loser(cluster).filter(|_| scene.working_leader().is_none())?;
    let (cause, next) = defeats::explain(cluster, events, loser.id)?;
    Some(Reason { cause: join_sentences(&cause), consequence: next.to_string(), ..Reason::default() })
}

/// Explains why the health line makes no forecast.
pub(super) fn explain_doubt(cluster: &Cluster, scene: &Scene) -> Option<Diagnosis> {
    Doubt::of(cluster).map(|doubt| explain_given_doubt(cluster, scene, doubt))
}

fn explain_given_doubt(cluster: &Cluster, scene: &Scene, doubt: Doubt) -> Diagnosis {
    let (cause, consequence) = describe_doubt(scene, doubt);
    let timing = (doubt == Doubt::Timing).then(|| elections::explain_settings(cluster)).flatten();
    if let Some(timing) = timing {
        // The explanation's own consequence says that no leader lasts, which isn't known here.
        return Explanation { consequence: consequence.to_string(), ..timing }.into();
    }
    let (advice, remedy) = match doubt {
        Doubt::Held => (Some(phrase!("helps.release")), vec![Statement::Release(None)]),
        Doubt::Disk(_) => {
            let bad = || cluster.machines.keys().filter(|id| has_bad_disk(cluster, &cluster.machines[*id]));
            let remedy = bad().map(|id| Statement::Disk(*id, None)).collect();
            (Some(phrase!("helps.disks", servers = Slot::list(bad()))), remedy)
        }
        Doubt::TotalLoss | Doubt::Loss | Doubt::Timing | Doubt::SlowLinks | Doubt::FullLog => {
            (None, Vec::new())
        }
    };
    let reason = Reason { advice: join_sentences(advice), remedy, ..without_advice(&cause, &consequence) };
    Diagnosis { reason, fault: Some(Fault::Doubt(doubt)) }
}

/// Explains what a removed server does to the others while it runs.
fn explain_disturber(removed: ServerId) -> Reason {
    Reason {
        cause: phrase!("idea.disturbs", s = removed).to_string(),
        consequence: phrase!("card.topples.text").to_string(),
        advice: phrase!("idea.disturbs.helps", s = removed).to_string(),
        remedy: vec![Statement::Kill(removed)],
        advises_new_cluster: false,
    }
}

/// Returns a title and its explanation.
fn title_and_text(scene: &Scene, latest: Option<Action>) -> (Phrase, Phrase) {
    let half = match scene.is_joint() {
        true => phrase!("idea.half.joint"),
        false if scene.has_learners() => {
            phrase!("idea.half.voters", needed = scene.majority_size(), voters = scene.voters.len())
        }
        false => phrase!("idea.half", needed = scene.majority_size(), voters = scene.voters.len()),
    };
    if scene.majority_side.is_none() || scene.stuck_leader().is_some() {
        return (phrase!("idea.stuck"), phrase!("idea.stuck.text", half = half));
    }
    if scene.is_split() {
        let has_two_leaders = scene.working_leader().is_some() && scene.old_leader.is_some();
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
