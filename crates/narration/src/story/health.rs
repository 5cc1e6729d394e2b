//! The cluster's health: a verdict in a few words, and what it means for a client that wants to write.
//!
//! The text promises that a write will be saved only if [`Scene::will_save`] is true, and says that a write won't be
//! saved only if [`Scene::is_stuck`] is true. Otherwise it says which majority a write needs.

use super::scene::{Scene, name_servers};
use super::writes::pending_write;
use crate::facts::prospects::{self, Doubt};
use crate::facts::{self, OldLeader, ProcessState, Standing, leadership, running_server, running_servers};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::settings::Reads;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Returns the health verdict and its explanation, whether or not a saved entry was lost.
pub(super) fn describe_health(cluster: &Cluster, scene: &Scene) -> (Phrase, Phrase) {
    // The verdicts below assume that all of Raft's rules are on.
    if let Some(risk) = words::describe_risk(cluster.rules) {
        return (phrase!("story.no_guarantee"), risk);
    }
    let doubt = Doubt::of(cluster);
    match (scene.working_leader(), doubt, facts::disturber(cluster)) {
        (None, ..) if scene.is_stuck(cluster) => {
            let hubs = scene.outdated_hubs(cluster);
            let behind = hubs
                .map(|hubs| phrase!("story.deadlock.means", servers = name_servers(&hubs), n = hubs.len()));
            (phrase!("story.stuck"), behind.unwrap_or_else(|| describe_need(scene)))
        }
        (_, Some(doubt @ (Doubt::TotalLoss | Doubt::Loss | Doubt::Held)), _) => describe_doubt(scene, doubt),
        (_, _, Some(removed)) => (phrase!("story.disturbs", s = removed), phrase!("story.disturbs.means")),
        (None, Some(doubt), None) => describe_doubt(scene, doubt),
        (None, None, None) => describe_vacancy(cluster, scene),
        (Some(leader), _, None) => describe_missing_entry(cluster)
            .or_else(|| describe_faults(cluster, scene, leader))
            .or_else(|| describe_unsafe_setting(cluster))
            .or_else(|| doubt.map(|doubt| describe_doubt(scene, doubt)))
            .or_else(|| describe_change(cluster, leader))
            .or_else(|| describe_impatient_clients(cluster))
            .unwrap_or_else(|| (phrase!("story.healthy"), describe_healthy(cluster, scene, leader))),
    }
}

/// Describes what is wrong although neither the headline nor the picture shows it; `None` if there is nothing. A slow
/// disk or link doesn't count, because the picture has a mark for it.
pub(super) fn describe_hidden_trouble(cluster: &Cluster, scene: &Scene) -> Option<(Phrase, Phrase)> {
    if cluster.rules.are_modified() || facts::disturber(cluster).is_some() {
        return Some(describe_health(cluster, scene));
    }
    let doubt = Doubt::of(cluster).filter(|doubt| !matches!(doubt, Doubt::Disk(_) | Doubt::SlowLinks));
    doubt
        .map(|doubt| describe_doubt(scene, doubt))
        .or_else(|| describe_missing_entry(cluster))
        .or_else(|| describe_unsafe_setting(cluster))
        .or_else(|| describe_impatient_clients(cluster))
}

/// Returns a verdict that names the `doubt`, such as lost messages, and a sentence that explains it. Neither promises
/// that a write will be saved.
pub(super) fn describe_doubt(scene: &Scene, doubt: Doubt) -> (Phrase, Phrase) {
    match doubt {
        Doubt::TotalLoss => (phrase!("story.loss.all"), phrase!("story.loss.all.means")),
        Doubt::Loss => (phrase!("story.loss"), phrase!("story.loss.means")),
        Doubt::Held => (phrase!("story.held"), phrase!("story.held.means")),
        Doubt::Disk(id) => (phrase!("story.disk", s = id), describe_majority(scene)),
        Doubt::Timing => (phrase!("story.unstable"), phrase!("story.unstable.timing")),
        Doubt::SlowLinks => (phrase!("story.slow"), describe_majority(scene)),
        Doubt::FullLog => (phrase!("story.unstable"), phrase!("story.unstable.full")),
    }
}

/// Describes a cluster in which no leader reaches a majority, although one may later.
fn describe_vacancy(cluster: &Cluster, scene: &Scene) -> (Phrase, Phrase) {
    match scene.leader {
        _ if !scene.will_save(cluster) => (phrase!("story.unable"), describe_need(scene)),
        Some(old) => (phrase!("story.split.no_leader"), describe_old_leader(cluster, scene, old)),
        None => (phrase!("story.no_leader"), phrase!("story.no_leader.means")),
    }
}

fn describe_need(scene: &Scene) -> Phrase {
    scene.unless_changing(match scene.voters.len() {
        1 => phrase!("story.stuck.alone"),
        voters => phrase!("story.stuck.means", needed = scene.majority_size(), voters = voters),
    })
}

/// Says how many voters are needed to save a write. This sentence is true in every state, so it is used wherever a
/// forecast would be uncertain.
pub(super) fn describe_majority(scene: &Scene) -> Phrase {
    scene.unless_changing(phrase!("story.takes", needed = scene.majority_size(), voters = scene.voters.len()))
}

fn describe_old_leader(cluster: &Cluster, scene: &Scene, old: ServerId) -> Phrase {
    // The old leader's entries could reach a later leader over any of the old leader's links that isn't cut.
    let is_near = |id: ServerId| id == old || !cluster.network.is_cut(old.into(), id.into());
    match prospects::are_cuts_clean(cluster) && prospects::is_hopeless(cluster, &is_near) {
        true => phrase!("story.apart.old", s = old),
        false => describe_majority(scene),
    }
}

fn describe_missing_entry(cluster: &Cluster) -> Option<(Phrase, Phrase)> {
    let leader = prospects::leader_without_own_entry(cluster)?;
    let means = match leader.commit_index < leader.log.last_index() {
        true => phrase!("story.no_entry.older"),
        false => phrase!("story.no_entry.reads"),
    };
    Some((phrase!("story.no_entry", s = leader.id), means))
}

/// Reports voters that are cut off, crashed or paused, and cut links.
fn describe_faults(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Option<(Phrase, Phrase)> {
    let is_apart = |id: &ServerId| scene.majority_side.as_ref().is_some_and(|side| !side.contains(id));
    let apart: Vec<ServerId> = scene.all_voters().into_iter().filter(is_apart).collect();
    if !apart.is_empty() {
        let means = match scene.old_leader {
            Some(old) => describe_old_leader(cluster, scene, old),
            None if scene.will_save(cluster) => phrase!("story.apart.means", s = leader),
            None => describe_majority(scene),
        };
        return Some((phrase!("story.apart", servers = name_servers(&apart), n = apart.len()), means));
    }
    let has_cuts = facts::has_cuts(cluster);
    let verdict = match (
        &scene.voters_that_are(cluster, ProcessState::Crashed)[..],
        &scene.voters_that_are(cluster, ProcessState::Paused)[..],
    ) {
        ([], []) if has_cuts => phrase!("story.links"),
        ([], []) => return None,
        ([], paused) => phrase!("story.away.paused", servers = name_servers(paused), n = paused.len()),
        (down, []) => phrase!("story.away", servers = name_servers(down), n = down.len()),
        (down, paused) => {
            phrase!(
                "story.away.both",
                down = name_servers(down),
                n = down.len(),
                paused = name_servers(paused)
            )
        }
    };
    Some((
        verdict,
        if has_cuts {
            describe_cuts(cluster, scene, leader)
        } else {
            describe_voters(cluster, scene, leader)
        },
    ))
}

/// Says what cut links mean for a leader that still has its majority.
fn describe_cuts(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Phrase {
    let is_deaf = |id: &ServerId| *id != leader && cluster.network.is_cut(leader.into(), (*id).into());
    match &scene.voters.iter().copied().filter(is_deaf).collect::<Vec<_>>()[..] {
        [] if scene.will_save(cluster) => phrase!("story.links.means", s = leader),
        [] => describe_majority(scene),
        deaf => phrase!("story.links.deaf", servers = name_servers(deaf), s = leader),
    }
}

fn describe_unsafe_setting(cluster: &Cluster) -> Option<(Phrase, Phrase)> {
    let means = match (cluster.settings.reads == Reads::Local, cluster.settings.sessions) {
        (true, _) => phrase!("story.unsafe.reads"),
        (false, false) => phrase!("story.unsafe.sessions"),
        (false, true) => return None,
    };
    Some((phrase!("story.unsafe"), means))
}

/// Reports that clients may stop waiting before a healthy cluster can answer.
fn describe_impatient_clients(cluster: &Cluster) -> Option<(Phrase, Phrase)> {
    prospects::time_beyond_client_timeout(&cluster.settings).filter(|_| !cluster.is_replay())?;
    Some((
        phrase!("story.impatient"),
        phrase!("story.impatient.means", time = words::span(cluster.settings.client_timeout)),
    ))
}

/// Reports a leader that is about to step down, or a removal that isn't committed.
fn describe_change(cluster: &Cluster, leader: ServerId) -> Option<(Phrase, Phrase)> {
    if leadership(cluster, leader)?.transfer.is_some() {
        return Some((phrase!("story.changing"), phrase!("story.changing.handover", s = leader)));
    }
    if let Some(rival) = facts::rival(cluster, leader) {
        return Some((phrase!("story.changing"), phrase!("story.changing.rival", s = leader, rival = rival)));
    }
    if let Some(OldLeader::AboutToStepDown(old)) = OldLeader::of(cluster, running_server(cluster, leader)?) {
        return Some((
            phrase!("story.two_leaders"),
            phrase!("story.two_leaders.means", s = leader, old = old),
        ));
    }
    let leaving = facts::first_with(cluster, Standing::Leaving)?;
    Some((phrase!("story.leaving", s = leaving), phrase!("story.leaving.means")))
}

/// Says what it takes to save in a healthy cluster.
fn describe_healthy(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Phrase {
    if let Some(write) = pending_write(cluster, leader).filter(|_| !scene.is_joint())
        && let Some(got) = write.receipts(cluster).filter(|got| got.leader == leader && got.are_too_few())
    {
        return phrase!(
            "story.receipts",
            what = write.label(),
            s = leader,
            n = got.count,
            needed = got.needed
        );
    }
    describe_voters(cluster, scene, leader)
}

/// Says how many more servers may fail, unless that depends on a change of members or on chance.
fn describe_voters(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Phrase {
    let learners = words::configuration(cluster).into_iter().flat_map(|members| &members.learners);
    match &learners.copied().collect::<Vec<_>>()[..] {
        [] if scene.will_save(cluster)
            && Doubt::of(cluster).is_none()
            && do_all_agree_on_voters(cluster, scene, leader) =>
        {
            describe_spare(scene)
        }
        [] => describe_majority(scene),
        learners => scene.unless_changing(phrase!(
            "story.learners",
            servers = name_servers(learners),
            n = learners.len(),
            needed = scene.majority_size(),
            voters = scene.voters.len()
        )),
    }
}

/// Returns whether the leader has no change of members or handover under way, and every running voter has the leader's
/// configuration. A voter with another configuration would count a different majority if the leader crashed.
fn do_all_agree_on_voters(cluster: &Cluster, scene: &Scene, leader: ServerId) -> bool {
    let mut voters = running_servers(cluster).filter(|server| scene.voters.contains(&server.id));
    running_server(cluster, leader).is_some_and(|leader| {
        prospects::is_at_rest(leader) && voters.all(|server| server.configuration() == leader.configuration())
    })
}

/// Says how many more voters may fail.
fn describe_spare(scene: &Scene) -> Phrase {
    match scene.running_voters().saturating_sub(scene.majority_size()) {
        0 if scene.voters.len() == 2 => phrase!("story.spare.pair"),
        0 => phrase!("story.spare.none"),
        1 if scene.running_voters() < scene.voters.len() => phrase!("story.spare.more"),
        spare if scene.running_voters() < scene.voters.len() => phrase!("story.spare.further", n = spare),
        1 => phrase!("story.spare.one"),
        2 => phrase!("story.spare.two"),
        3 => phrase!("story.spare.three"),
        spare => phrase!("story.spare", n = spare),
    }
}
