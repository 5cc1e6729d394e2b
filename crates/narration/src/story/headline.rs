//! The sentence on top of the stage, which says what the servers are doing.

use super::effects::describe_exception;
use super::news;
use super::scene::{Scene, name_servers};
use super::writes::latest_write;
use crate::facts::prospects::Doubt;
use crate::facts::{
    self, DiskState, Election, ProcessState, Sending, Standing, WriteState, leadership, running_server,
    running_servers,
};
use crate::raft::ServerId;
use crate::raft::server::Server;
use crate::sim::cluster::Cluster;
use crate::why::defeats;
use crate::words::language::{Phrase, phrase};

/// Returns the headline, whether or not a saved entry was lost.
pub(super) fn headline(cluster: &Cluster, scene: &Scene) -> Phrase {
    if Doubt::of(cluster) == Some(Doubt::TotalLoss) {
        return phrase!("story.loss.all");
    }
    if let Some(leader) = scene.stuck_leader() {
        return phrase!("story.leads.stuck", s = leader);
    }
    if scene.outdated_hubs(cluster).is_some() {
        return phrase!("story.deadlock");
    }
    if let Some(full) = facts::find_blocking_disks(cluster).filter(|_| scene.majority_side.is_some()) {
        return phrase!("story.disks_full", servers = name_servers(&full), n = full.len());
    }
    match (scene.working_leader(), scene.majority_side.is_some()) {
        (Some(leader), _) if !cluster.machines[&leader].is_responsive() => {
            phrase!("story.leads.blocked", s = leader)
        }
        (Some(leader), _) if scene.is_split() && scene.will_save(cluster) => {
            phrase!("story.split.one", s = leader)
        }
        (Some(leader), _) => leader_headline(cluster, scene, leader),
        (None, true) if scene.is_split() => describe_contest(cluster, scene)
            .or_else(|| describe_defeat(cluster).filter(|_| !has_minority_lost(cluster, scene)))
            .unwrap_or(match scene.has_one_majority() {
                true => phrase!("story.split.elects"),
                false => phrase!("story.split.elects.one"),
            }),
        (None, true) => election_headline(cluster, scene),
        (None, false) if !scene.is_stuck(cluster) => match scene.leader {
            Some(leader) => phrase!("story.leads.stuck", s = leader),
            None if scene.is_joint() => phrase!("story.too_few.joint"),
            None => phrase!("story.unable"),
        },
        (None, false) if scene.is_split() => phrase!("story.split.none"),
        (None, false) => match scene.running_voters() {
            0 if running_servers(cluster).next().is_none() => phrase!("story.none_runs"),
            _ if scene.is_joint() => phrase!("story.too_few.joint"),
            run if run >= scene.majority_size() => phrase!("story.too_few.links"),
            0 if scene.has_learners() => phrase!("story.no_voter_runs"),
            run if scene.has_learners() => {
                phrase!("story.too_few.voters", n = run, voters = scene.voters.len())
            }
            run => phrase!("story.too_few", n = run, voters = scene.voters.len()),
        },
    }
}

/// Returns the headline for a cluster whose leader reaches a majority.
fn leader_headline(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Phrase {
    let news = running_server(cluster, leader).and_then(|server| {
        describe_succession(cluster, leader)
            .or_else(|| news::describe_old_leader(cluster, server))
            .or_else(|| describe_write(cluster, scene, leader))
            .or_else(|| news::describe_expiry(cluster, server))
            .or_else(|| describe_catch_up(cluster, server))
            .or_else(|| describe_absent_joiner(cluster, leader))
            .or_else(|| describe_removal(cluster, server))
            .or_else(|| Some(news::describe_repeat(&news::repeated_write(cluster, server)?)?.0))
    });
    match news {
        Some(news) => news,
        None if let Some(other) = facts::disturber(cluster) => {
            phrase!("story.leads.removed_runs", s = leader, other = other)
        }
        None if scene.all_voters() == [leader].into() => phrase!("story.leads.alone", s = leader),
        None if cluster.network.any_cut()
            && let Some(other) = facts::deaf_disturber(cluster) =>
        {
            phrase!("story.leads.disturbed", s = leader, other = other)
        }
        None if facts::has_cuts(cluster) || scene.running_voters() < scene.voters.len() => {
            phrase!("story.leads.some", s = leader)
        }
        None if Doubt::of(cluster).is_some() => phrase!("story.leads.some", s = leader),
        None => phrase!("story.leads", s = leader),
    }
}

/// Says why a leader's term is about to end, if it is.
pub(super) fn describe_succession(cluster: &Cluster, leader: ServerId) -> Option<Phrase> {
    match leadership(cluster, leader)?.transfer {
        Some(transfer) => Some(phrase!("story.hands_over", s = leader, to = transfer.to)),
        None => facts::rival(cluster, leader).map(|rival| phrase!("story.rival", s = leader, rival = rival)),
    }
}

/// Describes the latest write until the voters that the leader reaches have applied it.
fn describe_write(cluster: &Cluster, scene: &Scene, leader: ServerId) -> Option<Phrase> {
    let write = latest_write(cluster).filter(|write| write.is_copied_to(leader) && scene.voters.len() > 1)?;
    let what = write.label();
    match write.state {
        WriteState::Pending => {
            let waits_for_receipts = scene.all_voters().iter().all(|id| write.is_copied_to(*id))
                && write.receipts(cluster).is_some_and(|got| got.leader == leader && got.are_too_few());
            Some(match Sending::of(cluster, leader, &write)? {
                _ if waits_for_receipts => phrase!("story.copied", s = leader, what = what),
                Sending::Sent => phrase!("story.sends", s = leader, what = what),
                Sending::AwaitsDisk => phrase!("story.sends.disk", s = leader, what = what),
                Sending::Idle => phrase!("story.appended", s = leader, what = what),
            })
        }
        WriteState::Saved if write.has_failed() || write.repeat().is_some() => None,
        WriteState::Saved => {
            // A server that restarts later applies the write again, which is no news about the write.
            let heartbeat = cluster.settings.server.heartbeat;
            let is_recent =
                write.call.end.as_ref().is_none_or(|end| cluster.now < end.at + heartbeat + heartbeat);
            let waits = |id: &ServerId| {
                *id != leader && cluster.can_talk(leader, *id) && !write.is_applied_on(cluster, *id)
            };
            let is_announced = |index| facts::is_announcing_commit(cluster, leader, index);
            (is_recent && scene.voters.iter().any(waits)).then(|| {
                describe_exception(&write).unwrap_or_else(|| {
                    match write.committed_at.is_some_and(is_announced) {
                        true => phrase!("story.tells", s = leader, what = what),
                        false => phrase!("story.unapplied", what = what),
                    }
                })
            })
        }
        WriteState::Lost | WriteState::Refused => None,
    }
}

/// Names the servers that need the leader's log, because they are new or have missed committed entries.
fn describe_catch_up(cluster: &Cluster, leader: &Server) -> Option<Phrase> {
    let state = leadership(cluster, leader.id)?;
    let is_new = |id| state.catch_up.as_ref().is_some_and(|change| change.servers.contains(&id));
    let is_catching_up = |server: &&Server| {
        let Some(progress) = state.progress.get(&server.id) else { return false };
        let lacks =
            |index| server.log.prefix.index < index && server.log.term(index) != leader.log.term(index);
        // The slowest follower often gets an entry just after it is committed.
        let is_far_behind =
            progress.probing || server.leader() != Some(leader.id) || lacks(leader.commit_index.previous());
        cluster.can_talk(leader.id, server.id)
            && (is_new(server.id) || lacks(leader.commit_index) && is_far_behind)
    };
    let behind: Vec<ServerId> =
        running_servers(cluster).filter(is_catching_up).map(|server| server.id).collect();
    let served: Vec<ServerId> =
        behind.iter().copied().filter(|id| facts::is_sending_log(cluster, leader.id, *id)).collect();
    if served.is_empty() {
        let n = behind.len();
        return (n > 0)
            .then(|| phrase!("story.behind", s = leader.id, servers = name_servers(&behind), n = n));
    }
    let needs_snapshot = |id: &ServerId| state.progress[id].snapshot.is_some();
    let servers = name_servers(&served);
    let n = served.len();
    Some(match served.iter().all(needs_snapshot) {
        true => phrase!("story.catches_up.snapshot", servers = servers, n = n, s = leader.id),
        false => phrase!("story.catches_up", servers = servers, n = n, s = leader.id),
    })
}

/// Names a server that the leader wants to catch up, but that is off.
fn describe_absent_joiner(cluster: &Cluster, leader: ServerId) -> Option<Phrase> {
    let joining = &leadership(cluster, leader)?.catch_up.as_ref()?.servers;
    let other = joining.iter().find(|id| cluster.machines.get(id).is_some_and(|it| it.host.is_none()))?;
    Some(phrase!("story.leads.joiner_off", s = leader, other = *other))
}

/// Names a server that is leaving or has just left.
fn describe_removal(cluster: &Cluster, leader: &Server) -> Option<Phrase> {
    match facts::first_with(cluster, Standing::Leaving) {
        Some(other) if other == leader.id => Some(phrase!("story.leads.leaving", s = leader.id)),
        Some(other) => Some(phrase!("story.leads.leaves", s = leader.id, other = other)),
        None => facts::just_removed(cluster, leader)
            .map(|other| phrase!("story.leads.left", s = leader.id, other = other)),
    }
}

/// Returns the headline for a cluster that has no leader but can elect one.
fn election_headline(cluster: &Cluster, scene: &Scene) -> Phrase {
    let asking = list_askers(cluster, &|_| true);
    let asks = match asking[..] {
        [_, _, ..] => phrase!("story.asks.several", servers = name_servers(&asking)),
        [candidate] => describe_candidate(cluster, candidate),
        [] => match describe_defeat(cluster) {
            Some(defeat) => return defeat,
            None if cluster.settings.timers => phrase!("story.timers"),
            None => phrase!("story.timers.off"),
        },
    };
    match &scene.voters_that_are(cluster, ProcessState::Crashed)[..] {
        [] => asks,
        // A follower's crash starts no election, so it would be mistaken for the cause.
        down if facts::latest_winner(cluster).is_some_and(|leader| !down.contains(&leader)) => asks,
        down => phrase!("story.crashed", servers = name_servers(down), n = down.len(), then = asks),
    }
}

/// Returns the candidates that compete for votes, among the servers for which `is_wanted` is true.
fn list_askers(cluster: &Cluster, is_wanted: &dyn Fn(ServerId) -> bool) -> Vec<ServerId> {
    let is_open =
        |server: &&Server| is_wanted(server.id) && Election::of(cluster, server.id) == Some(Election::Open);
    let open = || candidates(cluster).filter(is_open);
    // A candidate whose requests wait for a stuck disk competes with nobody.
    let is_silenced = |id: ServerId| {
        DiskState::of(cluster, &cluster.machines[&id]) == DiskState::Stuck
            && facts::is_storing_own_vote(cluster, id)
    };
    let heard = || open().filter(|server| !is_silenced(server.id));
    // Candidates of different terms don't compete for the same votes, so only the newest term counts.
    let newest = heard().map(|server| server.current_term).max();
    let mut asking: Vec<_> = heard().filter(|it| Some(it.current_term) == newest).map(|it| it.id).collect();
    if asking.is_empty() {
        asking.extend(open().next().map(|server| server.id));
    }
    asking
}

/// Says that several candidates compete on the larger side of a split, or that they have tied; `None` otherwise.
fn describe_contest(cluster: &Cluster, scene: &Scene) -> Option<Phrase> {
    let side = scene.majority_side.as_ref()?;
    match &list_askers(cluster, &|id| side.contains(&id))[..] {
        [] => {
            let own = candidates(cluster).filter(|server| side.contains(&server.id));
            let last = own.max_by_key(|server| server.current_term)?;
            let Election::Split(rivals) = Election::of(cluster, last.id)? else { return None };
            Some(phrase!("story.votes.split", servers = name_servers(&rivals)))
        }
        [_] => None,
        several => Some(phrase!("story.asks.several", servers = name_servers(several))),
    }
}

/// Says who leads. Unlike the other headlines, this one is also true while a rule is off.
pub(super) fn name_leaders(cluster: &Cluster) -> Phrase {
    match &Vec::from_iter(running_servers(cluster).filter(|it| it.is_leader()).map(|it| it.id))[..] {
        [] => phrase!("story.modified.nobody"),
        leaders => phrase!("story.modified.leads", servers = name_servers(leaders), n = leaders.len()),
    }
}

/// Says what a candidate is doing whose election is open.
pub(super) fn describe_candidate(cluster: &Cluster, id: ServerId) -> Phrase {
    match facts::is_storing_own_vote(cluster, id) {
        true => phrase!("story.asks.disk", s = id),
        false => phrase!("story.asks", s = id),
    }
}

fn candidates(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    running_servers(cluster).filter(|server| server.votes().is_some())
}

/// Returns the candidate of the newest term, if all candidates have lost.
pub(super) fn last_loser(cluster: &Cluster) -> Option<&Server> {
    let last = candidates(cluster).max_by_key(|server| server.current_term)?;
    candidates(cluster).all(|server| Election::of(cluster, server.id) != Some(Election::Open)).then_some(last)
}

/// Says that the latest election was lost or split; `None` if no running server is a candidate, or if some candidate
/// hasn't lost yet.
fn describe_defeat(cluster: &Cluster) -> Option<Phrase> {
    defeats::describe_result(cluster, last_loser(cluster)?.id, name_servers)
}

/// Returns whether the latest election was lost on the smaller side of a split, which is no news.
fn has_minority_lost(cluster: &Cluster, scene: &Scene) -> bool {
    last_loser(cluster)
        .zip(scene.majority_side.as_ref())
        .is_some_and(|(loser, side)| !side.contains(&loser.id))
}
