//! What is happening now, for somebody who has never heard of Raft.

use super::scene::{Scene, running_servers};
use super::writes;
use crate::check::Violation;
use crate::raft::ServerId;
use crate::raft::server::Role;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::settings::Reads;
use crate::why;
use crate::words::language::{Phrase, Slot, phrase};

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
    let cause = || why::explain_main_problem(cluster, violations, events).map(|trouble| trouble.cause);
    let (verdict, meaning) = match violations.first() {
        Some(violation) => (phrase!("story.broken"), cause().or_else(|| Some(violation.text.clone()))),
        None => (phrase!("story.trouble"), narration.is_healthy.then(cause).flatten()),
    };
    match meaning {
        Some(meaning) => Narration { verdict: verdict.to_string(), meaning, is_healthy: false, ..narration },
        None => narration,
    }
}

fn headline(cluster: &Cluster, scene: &Scene) -> Phrase {
    if let Some(leader) = scene.stuck_leader() {
        return phrase!("story.leads.stuck", s = leader);
    }
    match (scene.working_leader(), scene.majority_side.is_some()) {
        (Some(leader), _) if !cluster.machines[&leader].is_responsive() => {
            phrase!("story.leads.blocked", s = leader)
        }
        (Some(leader), _) if scene.voters.len() == 1 => phrase!("story.leads.alone", s = leader),
        (Some(leader), _) if scene.is_split() => phrase!("story.split.one", s = leader),
        (None, true) if scene.is_split() => phrase!("story.split.elects"),
        (None, false) if scene.is_split() => phrase!("story.split.none"),
        (Some(leader), _) => match writes::describe_pending_write(cluster, leader) {
            Some(what) => phrase!("story.sends", s = leader, what = what),
            None if cluster.network.any_cut() || !scene.down.is_empty() || !scene.paused.is_empty() => {
                phrase!("story.leads.some", s = leader)
            }
            None => phrase!("story.leads", s = leader),
        },
        (None, true) => election_headline(cluster, scene),
        (None, false) => match scene.voters.len() - scene.down.len() - scene.paused.len() {
            0 => phrase!("story.none_runs"),
            run if run >= scene.majority_size() => phrase!("story.too_few.links"),
            run => phrase!("story.too_few", n = run, voters = scene.voters.len()),
        },
    }
}

/// Returns the headline for a cluster that has no leader but can elect one.
fn election_headline(cluster: &Cluster, scene: &Scene) -> Phrase {
    let asks = |role: &Role| matches!(role, Role::Candidate { .. } | Role::PreCandidate { .. });
    let candidates: Vec<ServerId> =
        running_servers(cluster).filter(|server| asks(&server.role)).map(|server| server.id).collect();
    let asks = match candidates.first() {
        Some(_) if candidates.len() > 1 => phrase!("story.asks.several", servers = list(&candidates)),
        Some(candidate) => phrase!("story.asks", s = *candidate),
        None if !cluster.settings.timers => phrase!("story.timers.off"),
        None => phrase!("story.timers"),
    };
    match &scene.down[..] {
        [] => asks,
        down => phrase!("story.crashed", servers = list(down), n = down.len(), then = asks),
    }
}

/// Returns the health verdict and its explanation.
fn describe_health(cluster: &Cluster, scene: &Scene) -> (Phrase, Phrase) {
    // The verdicts below assume that all of Raft's rules are on.
    if cluster.rules.are_modified() {
        return (phrase!("story.no_guarantee"), phrase!("story.modified"));
    }
    let needed = scene.majority_size();
    let Some(majority) = scene.majority_side.as_ref().filter(|_| scene.stuck_leader().is_none()) else {
        return (
            phrase!("story.stuck"),
            phrase!("story.stuck.means", needed = needed, voters = scene.voters.len()),
        );
    };
    let Some(leader) = scene.working_leader() else {
        if let Some(old) = scene.old_leader {
            return (phrase!("story.split.no_leader"), phrase!("story.apart.old", s = old));
        }
        return (phrase!("story.no_leader"), phrase!("story.no_leader.means"));
    };
    let apart: Vec<ServerId> = scene.voters.iter().filter(|id| !majority.contains(id)).copied().collect();
    if !apart.is_empty() {
        let means = match scene.old_leader {
            Some(old) => phrase!("story.apart.old", s = old),
            None => phrase!("story.apart.means", s = leader),
        };
        return (phrase!("story.apart", servers = list(&apart), n = apart.len()), means);
    }
    let away: Vec<ServerId> = scene.down.iter().chain(&scene.paused).copied().collect();
    let spare = (scene.voters.len() - away.len()).saturating_sub(needed);
    let means = match spare {
        0 => phrase!("story.spare.none"),
        1 if !away.is_empty() => phrase!("story.spare.more"),
        1 => phrase!("story.spare.one"),
        2 => phrase!("story.spare.two"),
        3 => phrase!("story.spare.three"),
        spare => phrase!("story.spare", n = spare),
    };
    match &away[..] {
        [] if cluster.network.any_cut() => (phrase!("story.links"), describe_cuts(cluster, scene, leader)),
        [] if cluster.settings.reads == Reads::Local => {
            (phrase!("story.unsafe"), phrase!("story.unsafe.reads"))
        }
        [] if !cluster.settings.sessions => (phrase!("story.unsafe"), phrase!("story.unsafe.sessions")),
        [] => (phrase!("story.healthy"), means),
        away if scene.down.is_empty() => {
            (phrase!("story.away.paused", servers = list(away), n = away.len()), means)
        }
        away => (phrase!("story.away", servers = list(away), n = away.len()), means),
    }
}

/// Says what cut links mean for a leader that still has its majority.
fn describe_cuts(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Phrase {
    let is_deaf = |id: &ServerId| *id != leader && cluster.network.is_cut(leader.into(), (*id).into());
    match &scene.voters.iter().copied().filter(is_deaf).collect::<Vec<_>>()[..] {
        [] => phrase!("story.links.means", s = leader),
        deaf => phrase!("story.links.deaf", servers = list(deaf), s = leader),
    }
}

fn list(servers: &[ServerId]) -> Slot {
    Slot::list(servers.iter().copied())
}
