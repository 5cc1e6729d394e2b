//! The health line: a verdict in a few words, and what it means for a client that wants to write.

use super::scene::{Scene, name_servers};
use super::standing::{self, Standing, leadership};
use super::writes::pending_write;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::settings::Reads;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Returns the health verdict and its explanation.
pub(super) fn describe_health(cluster: &Cluster, scene: &Scene) -> (Phrase, Phrase) {
    // The verdicts below assume that all of Raft's rules are on.
    if cluster.rules.are_modified() {
        return (phrase!("story.no_guarantee"), phrase!("story.modified"));
    }
    let can_elect = scene.majority_side.is_some() && scene.stuck_leader().is_none();
    match (scene.working_leader(), standing::disturber(cluster), scene.stale_leader()) {
        (None, ..) if !can_elect => {
            let means = match scene.voters.len() {
                1 => phrase!("story.stuck.alone"),
                voters => phrase!("story.stuck.means", needed = scene.majority_size(), voters = voters),
            };
            (phrase!("story.stuck"), scene.unless_joint(means))
        }
        (_, Some(removed), _) => (phrase!("story.disturbs", s = removed), phrase!("story.disturbs.means")),
        (None, None, Some(old)) => (phrase!("story.split.no_leader"), phrase!("story.apart.old", s = old)),
        (None, None, None) => (phrase!("story.no_leader"), phrase!("story.no_leader.means")),
        (Some(leader), None, _) => describe_faults(cluster, scene, leader)
            .or_else(|| describe_unsafe_setting(cluster))
            .or_else(|| describe_change(cluster, leader))
            .unwrap_or_else(|| {
                (phrase!("story.healthy"), scene.unless_joint(describe_healthy(cluster, scene, leader)))
            }),
    }
}

/// Reports voters that are cut off, crashed or paused, and cut links.
fn describe_faults(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Option<(Phrase, Phrase)> {
    let is_apart = |id: &ServerId| scene.majority_side.as_ref().is_some_and(|side| !side.contains(id));
    let apart: Vec<ServerId> = scene.voters.iter().copied().filter(is_apart).collect();
    if !apart.is_empty() {
        let means = match scene.stale_leader() {
            Some(old) => phrase!("story.apart.old", s = old),
            None => phrase!("story.apart.means", s = leader),
        };
        return Some((phrase!("story.apart", servers = name_servers(&apart), n = apart.len()), means));
    }
    let has_cuts = cluster.network.any_cut();
    // The scene has only the new voters of a joint change.
    let is_down = |id: &ServerId| cluster.machines[id].host.is_none() && words::is_member(cluster, *id);
    let down = if scene.is_joint() {
        cluster.machines.keys().copied().filter(is_down).collect()
    } else {
        scene.down.clone()
    };
    let verdict = match (&down[..], &scene.paused[..]) {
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
            scene.unless_joint(describe_voters(cluster, scene))
        },
    ))
}

/// Says what cut links mean for a leader that still has its majority.
fn describe_cuts(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Phrase {
    let is_deaf = |id: &ServerId| *id != leader && cluster.network.is_cut(leader.into(), (*id).into());
    match &scene.voters.iter().copied().filter(is_deaf).collect::<Vec<_>>()[..] {
        [] => phrase!("story.links.means", s = leader),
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

/// Reports a leader that is about to step down, or a removal that isn't committed.
fn describe_change(cluster: &Cluster, leader: ServerId) -> Option<(Phrase, Phrase)> {
    if leadership(cluster, leader)?.transfer.is_some() {
        return Some((phrase!("story.changing"), phrase!("story.changing.handover", s = leader)));
    }
    if let Some(rival) = standing::rival(cluster, leader) {
        return Some((phrase!("story.changing"), phrase!("story.changing.rival", s = leader, rival = rival)));
    }
    let leaving = standing::first_with(cluster, Standing::Leaving)?;
    Some((phrase!("story.leaving", s = leaving), phrase!("story.leaving.means")))
}

/// Says what it takes to save in a healthy cluster.
fn describe_healthy(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Phrase {
    if let Some(write) = pending_write(cluster, leader)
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
    describe_voters(cluster, scene)
}

/// Says how many more servers may fail, unless that depends on whether they vote.
fn describe_voters(cluster: &Cluster, scene: &Scene) -> Phrase {
    let learners = words::configuration(cluster).into_iter().flat_map(|members| &members.learners);
    match &learners.copied().collect::<Vec<_>>()[..] {
        [] => describe_spare(scene),
        learners => phrase!(
            "story.learners",
            servers = name_servers(learners),
            n = learners.len(),
            needed = scene.majority_size(),
            voters = scene.voters.len()
        ),
    }
}

/// Says how many more voters may fail.
fn describe_spare(scene: &Scene) -> Phrase {
    match scene.running_voters().saturating_sub(scene.majority_size()) {
        0 if scene.voters.len() == 2 => phrase!("story.spare.pair"),
        0 => phrase!("story.spare.none"),
        1 if scene.running_voters() < scene.voters.len() => phrase!("story.spare.more"),
        1 => phrase!("story.spare.one"),
        2 => phrase!("story.spare.two"),
        3 => phrase!("story.spare.three"),
        spare => phrase!("story.spare", n = spare),
    }
}
