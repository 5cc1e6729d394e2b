//! What each phrase of the stage claims about the cluster.

use super::facts::{Facts, Request};
use super::outcomes;
use crate::raft::ServerId;
use crate::raft::server::{Role, Server};
use crate::sim::event::Outcome;
use crate::sim::settings::{Reads, Settings};
use crate::sim::statement::DiskFault;
use crate::sim::statement::Party;
use crate::store::Response;
use crate::words::language::{Phrase, Slot};

/// The phrases that are true of every cluster, or that only name a button or a step.
const GENERAL: &[&str] = &[
    "card.add.again",
    "card.by_entry.text",
    "card.by_term.text",
    "card.change",
    "card.change.text",
    "card.cut.text",
    "card.did",
    "card.duplicates.text",
    "card.election",
    "card.election.over",
    "card.condition.text",
    "card.failed.text",
    "card.heal.vote",
    "card.ignore",
    "card.latency.text",
    "card.leaving.text",
    "card.loss.text",
    "card.paused.text",
    "card.read.log.text",
    "card.read.other.text",
    "card.read.text",
    "card.resume",
    "card.resumed.text",
    "card.rule",
    "card.saved",
    "card.saved.apart.text",
    "card.saved.text",
    "card.started.snapshot",
    "card.started.text",
    "card.stays.text",
    "card.stop_loss",
    "card.write.joint.text",
    "card.switch_off",
    "card.term.text",
    "card.topples.text",
    "card.handover.text",
    "card.removed.off",
    "card.try_again",
    "result.promote",
    "card.why.leader",
    "card.why.receipts",
    "card.why.saved",
    "card.with_retries",
    "card.timed_out.text",
    "card.repeat.text",
    "card.other",
    "card.send_again",
    "count.servers",
    "idea.heal",
    "idea.start",
    "result.resume",
    "result.start",
    "story.heal",
    "story.held.means",
    "story.loss.all.means",
    "story.loss.means",
    "story.lost.means",
    "story.unstable",
];

/// Returns whether a phrase is true, or `None` if its claim isn't known here.
pub(super) fn is_true(facts: &Facts, phrase: &Phrase) -> Option<bool> {
    let slots = Slots(phrase);
    let is_about_request = || {
        // A sentence names a write by its label, which a repeated write shares. Otherwise it means the one that
        // the visitor sent last, although a request that waited for its client may have begun later.
        let mut requests = facts.record.requests.iter().rev();
        let latest = requests.clone().find(|request| Some(request.key.0) == facts.record.last_client);
        let verdict = about_request(facts, latest?, &slots)?;
        Some(match slots.get("what") {
            Some(Slot::Word(what)) => requests.any(|request| {
                is_named(request, what) && about_request(facts, request, &slots) == Some(true)
            }),
            // These are about the latest write, which a read may have followed.
            _ if ["card.repeat", "card.timed_out"].contains(&phrase.name)
                || phrase.name.starts_with("unchanged.") =>
            {
                requests.any(|request| about_request(facts, request, &slots) == Some(true))
            }
            _ => verdict,
        })
    };
    about_leader(facts, &slots)
        .or_else(|| about_faults(facts, &slots))
        .or_else(|| about_expiry(facts, phrase.name))
        .or_else(|| about_chance(facts, &slots))
        .or_else(|| about_members(facts, &slots))
        .or_else(|| outcomes::about_change(facts, facts.record.changes.last()?, phrase.name))
        .or_else(is_about_request)
        .or_else(|| {
            let is_general = ["card.number.", "card.you."].iter().any(|start| phrase.name.starts_with(start));
            (is_general || GENERAL.contains(&phrase.name)).then_some(true)
        })
}

/// Returns whether words name a request. If its key is too long to show, its label is followed by its entry's index.
fn is_named(request: &Request, words: &str) -> bool {
    words.strip_prefix(&request.label).is_some_and(|rest| rest.is_empty() || rest.starts_with(" (#"))
        || request.lost_labels.iter().any(|it| it[..] == words[..])
}

/// Checks the sentences about keys that expire with the leader's last entry.
fn about_expiry(facts: &Facts, name: &str) -> Option<bool> {
    let host = facts.cluster.machines.get(&facts.leader()?)?.host.as_ref()?;
    let last = host.server.log.last_index();
    match name {
        "console.expired" => Some(facts.record.expired_at == last),
        "console.expired.early" => Some(facts.record.has_touched_clocks),
        "result.overdue.expiring" => {
            let stamp = host.server.log.get(last)?.stamp;
            Some(
                facts.record.expired_at < last
                    && host.store.next_deadline().is_some_and(|due| due <= stamp.0),
            )
        }
        _ => None,
    }
}

fn about_leader(facts: &Facts, slots: &Slots) -> Option<bool> {
    let s = slots.server("s");
    let is_candidate = |id| {
        facts
            .server(id)
            .is_some_and(|server| matches!(server.role, Role::Candidate { .. } | Role::PreCandidate { .. }))
    };
    let is_elected_since = || facts.record.elected_in.get(&s) >= Some(&facts.record.changed_in);
    let hands_over =
        |leader| facts.leadership(leader).and_then(|state| state.transfer).map(|transfer| transfer.to);
    let winner_of_term = |id| Some(facts.record.winners.get(&facts.server(id)?.current_term)?.0);
    let has_full_disk = |id| facts.cluster.machines[&id].disk.fault == Some(DiskFault::Full);
    let is_silenced = |id| has_full_disk(id) && facts.is_writing(id) && !facts.has_asked_for_votes(id);
    let is_stale = |id| facts.leadership(id).is_some() && !facts.can_save(id);
    Some(match slots.0.name {
        "story.leads" => facts.is_unchallenged(s) && facts.voters.iter().all(|id| facts.talk(s, *id)),
        "story.leads.some" | "card.leads" | "result.leads" => facts.is_unchallenged(s),
        "story.leads.alone" => facts.can_save(s) && facts.voters == [s],
        "story.leads.stuck" => facts.leader() == Some(s) && !facts.can_save(s),
        "story.apart.means" | "story.links.means" => facts.can_save(s),
        "story.apart.old" | "card.why.too_few" => is_stale(s),
        "card.why.old_leader" => {
            is_stale(s) && facts.record.winners.keys().last() > facts.server(s).map(|it| &it.current_term)
        }
        "story.disks_full" => facts.leader().is_none() && slots.names_only("servers", has_full_disk),
        "card.won" => facts.leader() == Some(s),
        "card.won.other" => facts.leader() == Some(s) && s != slots.server("other"),
        "story.hands_over" => hands_over(s) == Some(slots.server("to")),
        "story.changing.handover" => hands_over(s).is_some(),
        "story.rival" | "story.changing.rival" => {
            facts.can_save(s) && facts.is_newer(slots.server("rival"), s)
        }
        "story.changing" => facts.leader().is_some_and(|leader| !facts.is_unchallenged(leader)),
        "story.asks" => is_candidate(s) && facts.is_anything_under_way() && facts.has_asked_for_votes(s),
        "story.asks.disk" => is_candidate(s) && facts.is_writing(s),
        "card.election.text" => facts.cluster.settings.timers,
        "card.election.no_timers" => !facts.cluster.settings.timers,
        "story.timers.off" => !facts.anyone_can_save() && !facts.cluster.settings.timers,
        "story.leads.blocked" => facts.leader() == Some(s) && facts.cluster.machines[&s].disk.is_blocking(),
        "story.asks.several" => {
            let stands_in =
                |term, id| is_candidate(id) && facts.server(id).is_some_and(|it| it.current_term == term);
            let share_term = |one: &&Server| {
                slots.names_only("servers", |id| stands_in(one.current_term, id) && !is_silenced(id))
            };
            facts.running.iter().any(share_term) && facts.is_anything_under_way()
        }
        "story.votes.lost" => facts.has_lost(s),
        "story.votes.split" => {
            slots.number("servers") > 1
                && slots.names_only("servers", |id| facts.has_lost(id) && winner_of_term(id).is_none())
                && facts.running.iter().any(|it| is_candidate(it.id) && facts.would_be_elected(it.id))
        }
        "story.votes.won_by" => facts.has_lost(s) && winner_of_term(s) == Some(slots.server("winner")),
        "story.deadlock" => !facts.anyone_can_save(),
        "story.deadlock.means" => slots
            .names_only("servers", |id| facts.has_own_majority(id, |_| true) && !facts.would_be_elected(id)),
        "story.unnoticed" => {
            let old = slots.server("old");
            facts.leader() == Some(s) && is_stale(old) && facts.is_newer(s, old)
        }
        "story.gave_way" => facts.record.deposed.contains(&s) && facts.leadership(s).is_none(),
        "story.discards.nothing" => facts.can_save(s),
        "story.two_leaders" => facts.running.iter().filter(|server| server.is_leader()).count() > 1,
        "story.two_leaders.means" => is_stale(slots.server("old")) && facts.is_newer(s, slots.server("old")),
        "story.unable" => !facts.anyone_can_save(),
        "story.no_entry" => {
            facts.can_save(s) && facts.server(s).is_some_and(|it| it.log.last_term() < it.current_term)
        }
        "story.no_entry.older" | "story.no_entry.reads" => !facts.cluster.settings.server.noop,
        "story.timers" => {
            !facts.anyone_can_save() && !facts.running.iter().any(|server| is_candidate(server.id))
        }
        "card.no_leader" => facts.leader().is_none(),
        "story.no_leader" | "story.no_leader.means" => facts.leader().is_none() && facts.anyone_can_win(),
        // An old leader may have a different set of voters than the other servers. The claim that the others can elect
        // a leader is tested in `forecasts`.
        "story.split.no_leader" => !facts.anyone_can_save(),
        "card.heal.elected" | "card.heal.elected.status" => facts.is_unchallenged(s) && is_elected_since(),
        "card.heal.stays" | "card.heal.stays.status" => facts.is_unchallenged(s) && !is_elected_since(),
        "card.split.two" => facts.can_save(s) && is_stale(slots.server("old")),
        "card.transfer" => facts.record.handover == Some((s, slots.server("to"))),
        _ => return None,
    })
}

fn about_faults(facts: &Facts, slots: &Slots) -> Option<bool> {
    let (s, a, b, other) = (slots.server("s"), slots.server("a"), slots.server("b"), slots.server("other"));
    let voters = || facts.all_voters().into_iter();
    let (running, needed) = (facts.running_voters(), facts.needed());
    let is_quorum_right = || (slots.number("needed"), slots.number("voters")) == (needed, facts.voters.len());
    let is_gone = |party| matches!(party, Party::Server(id) if facts.is_down(id) && facts.is_out(id));
    let has_cuts = || facts.cluster.network.cuts().any(|(from, to)| !is_gone(from) && !is_gone(to));
    let is_apart = |id| facts.leader().is_some_and(|leader| !facts.side_of(id).contains(&leader));
    Some(match slots.0.name {
        "story.healthy" => {
            facts.leader().is_some_and(|leader| facts.is_unchallenged(leader))
                && running == facts.voters.len()
                && !has_cuts()
                && !facts.has_disturber()
                && facts.running.iter().filter(|it| it.is_leader() && facts.is_member(it.id)).count() <= 1
        }
        "card.why.size" => is_quorum_right() && running == needed + slots.number("n") && !has_cuts(),
        "story.spare.none" => running <= needed,
        "story.spare.pair" | "card.removed.pair" => facts.voters.len() == 2,
        "story.spare.more" => running > needed && !has_cuts(),
        "story.spare.one" => running == needed + 1,
        "story.spare.two" => running == needed + 2,
        "story.spare.three" => running == needed + 3,
        "story.spare" | "story.spare.further" => running == needed + slots.number("n"),
        "story.crashed" | "story.away" => slots.names_all("servers", voters(), |id| facts.is_down(id)),
        "story.away.paused" => slots.names_all("servers", voters(), |id| facts.is_paused(id)),
        "story.away.both" => {
            slots.names_all("down", voters(), |id| facts.is_down(id))
                && slots.names_all("paused", voters(), |id| facts.is_paused(id))
        }
        "story.none_runs" => facts.running.is_empty(),
        "story.too_few" | "story.too_few.voters" => {
            (slots.number("n"), slots.number("voters")) == (running, facts.voters.len())
                && running < needed
                && facts.learners.is_empty() == (slots.0.name == "story.too_few")
        }
        "story.no_voter_runs" => running == 0,
        "story.too_few.links" => {
            facts.cluster.network.any_cut() && !facts.anyone_can_save() && !facts.anyone_can_win()
        }
        "story.stuck" | "story.stuck.alone" => !facts.anyone_can_save(),
        "story.stuck.means" | "story.takes" | "card.stuck.text" | "card.down.text" | "card.split.text"
        | "card.slow.text" => is_quorum_right() && facts.old_voters.is_empty() && facts.learners.is_empty(),
        "story.joint" => {
            let (old, new) = (facts.old_voters.len(), facts.voters.len());
            ["of_old", "old", "of_new", "new"].map(|slot| slots.number(slot))
                == [old / 2 + 1, old, new / 2 + 1, new]
        }
        "story.disagree" => {
            let counts = |id| facts.server(id).map_or(0, |it| it.configuration().voters.len());
            ["voters", "needed", "own"].map(|slot| slots.number(slot))
                == [counts(other), counts(other) / 2 + 1, counts(s)]
        }
        "story.too_few.joint" => !facts.old_voters.is_empty() && !facts.anyone_can_save(),
        "story.unsafe" => facts.cluster.settings.reads == Reads::Local || !facts.cluster.settings.sessions,
        "story.unsafe.reads" => facts.cluster.settings.reads == Reads::Local,
        "story.unsafe.sessions" => !facts.cluster.settings.sessions,
        "story.split.one" => facts.is_split() && facts.can_save(s),
        "story.split.elects" | "story.split.elects.one" => {
            facts.is_split() && !facts.anyone_can_save() && facts.anyone_can_win()
        }
        "story.split.none" => facts.is_split() && !facts.anyone_can_save() && !facts.anyone_can_win(),
        "idea.stuck" => !facts.anyone_can_win(),
        "idea.split" => facts.is_split() && facts.anyone_can_win(),
        "idea.split.two" => {
            facts.anyone_can_save() && facts.running.iter().filter(|server| server.is_leader()).count() > 1
        }
        "story.apart" => slots.names_all("servers", voters(), is_apart),
        "story.links" | "card.cut.some" => facts.cluster.network.any_cut(),
        "story.links.deaf" => {
            facts.leader() == Some(s) && slots.names_only("servers", |id| facts.is_cut(s, id))
        }
        "story.leads.disturbed" => {
            facts.can_save(s)
                && facts.server(other).is_some_and(|it| it.votes().is_some())
                && facts.voters.iter().all(|id| *id == other || facts.is_cut(*id, other))
                && facts.running.iter().any(|it| it.id != other && !facts.is_cut(other, it.id))
        }
        "story.leads.removed_runs" => facts.can_save(s) && facts.has_disturber() && !facts.is_member(other),
        "story.leads.joiner_off" => {
            let change = facts.leadership(s).and_then(|state| state.catch_up.as_ref());
            facts.is_down(other) && change.is_some_and(|change| change.servers.contains(&other))
        }
        "card.add.side" => {
            let is_beyond_wall = |id: &ServerId| [s, other].iter().all(|near| facts.is_cut(*near, *id));
            facts.talk(s, other) && facts.cluster.machines.keys().any(is_beyond_wall)
        }
        "result.why.cut" => facts.running.iter().any(|it| it.is_leader() && !facts.talk(it.id, s)),
        "card.read.alone" => facts.voters.len() == 1,
        "card.down" | "card.switch_on.named" | "result.why.off" => facts.is_down(s),
        "card.down.enough" => facts.is_down(s) && slots.number("count") == running && facts.anyone_can_win(),
        "card.down.too_few" => {
            facts.is_down(s) && slots.number("count") == running && (1..needed).contains(&running)
        }
        "card.down.all" => facts.cluster.machines.keys().all(|id| facts.is_down(*id)),
        "card.paused" | "result.why.paused" => facts.is_paused(s),
        "card.resumed" => facts.runs(s),
        "card.cut" => facts.is_cut(a, b) && facts.is_cut(b, a),
        "card.cut.one_way" => facts.is_cut(a, b),
        "card.cut.deaf" => facts.voters.iter().all(|id| *id == s || facts.is_cut(*id, s)),
        "card.cut.mute" => facts.voters.iter().all(|id| *id == s || facts.is_cut(s, *id)),
        "card.cut.answers.text" => {
            facts.leadership(s).is_some() && facts.voters.iter().all(|id| *id == s || !facts.is_cut(s, *id))
        }
        "card.cut.unheard" => facts.leader() == Some(s) && facts.is_cut(other, s),
        "card.cut.harmless" => facts.record.cut.zip(facts.leader()).is_some_and(|(ends, leader)| {
            ends.iter().all(|id| *id != leader && facts.runs(*id) && !facts.is_cut(leader, *id))
        }),
        "card.heal.link" => !facts.is_cut(a, b),
        "card.slow" => facts.cluster.network.link_settings(a.into(), b.into()).is_some(),
        "card.unreached" => facts.leader() == Some(s) && !facts.talk(s, other),
        "card.caught_up" => facts.is_up_to_date(s),
        "card.catches_up" => {
            !facts.is_up_to_date(s) && facts.leader().is_some_and(|leader| facts.talk(leader, s))
        }
        _ => return None,
    })
}

fn about_chance(facts: &Facts, slots: &Slots) -> Option<bool> {
    let (settings, usual) = (&facts.cluster.settings, Settings::default());
    let mut machines = facts.cluster.machines.values();
    let timing = |it: &Settings| (it.server.election_timeout, it.server.heartbeat, it.link.latency, it.fsync);
    Some(match slots.0.name {
        "story.loss.all" => facts.loses_everything(),
        "story.loss" => {
            facts.loses_messages() || facts.cluster.network.own_settings().any(|it| it.1.loss.0 > 0)
        }
        "story.held" => facts.holds_messages(),
        "story.disk" => {
            let disk = &facts.cluster.machines[&slots.server("s")].disk;
            disk.fault.is_some() || disk.own.is_some()
        }
        "story.slow" => {
            facts.cluster.network.own_settings().any(|(_, link)| link.latency.1 > settings.link.latency.1)
        }
        "story.unstable.timing" => timing(settings) != timing(&usual) || facts.record.has_touched_clocks,
        "story.unstable.full" => {
            !settings.server.noop && settings.server.max_uncommitted < usual.server.max_uncommitted
        }
        "story.impatient" | "story.impatient.means" => {
            settings.client_timeout.0 <= 4 * settings.link.latency.1.0 + 2 * settings.fsync.1.0
        }
        "card.repeat.again.text" => !settings.sessions,
        "story.lost" => machines.any(|machine| machine.disk.wiped),
        _ => return None,
    })
}

fn about_members(facts: &Facts, slots: &Slots) -> Option<bool> {
    let (s, other) = (slots.server("s"), slots.server("other"));
    let change = || facts.leadership(facts.leader()?)?.catch_up.as_ref();
    let is_joining = |id| change().is_some_and(|change| change.servers.contains(&id));
    let is_behind = |id| facts.talk(s, id) && (is_joining(id) || facts.lags(id, s));
    let is_leaving = |id| !facts.is_member(id) && !facts.is_out(id);
    let has_saved_vote = || {
        facts.record.configuration.as_ref().map_or(facts.voters.contains(&s), |members| members.is_voter(s))
    };
    let is_between_steps = || facts.record.configuration.as_ref().is_some_and(|members| members.is_joint());
    let (voters, needed) = (facts.voters.len(), facts.needed());
    Some(match slots.0.name {
        "story.behind" => facts.is_unchallenged(s) && slots.names_only("servers", is_behind),
        "story.catches_up" | "story.catches_up.snapshot" => {
            facts.is_unchallenged(s)
                && slots.names_only("servers", |id| is_behind(id) && facts.is_served(id, s))
        }
        "story.learners" => {
            slots.names_all("servers", facts.learners.iter().copied(), |_| true)
                && (slots.number("needed"), slots.number("voters")) == (needed, voters)
        }
        "story.leads.leaving" => facts.can_save(s) && is_leaving(s),
        "story.leads.leaves" => facts.can_save(s) && is_leaving(other),
        "story.leads.left" => facts.can_save(s) && facts.is_out(other),
        "story.leaving" => is_leaving(s),
        "story.leaving.means" => facts.cluster.machines.keys().any(|id| is_leaving(*id)),
        "story.disturbs" | "card.switch_off.named" | "card.removed.runs.status" | "card.topples.status" => {
            facts.disturbs(s)
        }
        "story.disturbs.means" | "card.removed.runs.text" => {
            facts.running.iter().any(|server| facts.disturbs(server.id))
        }
        "card.topples" => {
            facts.disturbs(s)
                && facts.server(s).is_some_and(|server| server.current_term > server.log.last_term())
        }
        "card.add" => facts.cluster.machines[&s].disk.durable.log.prefix.configuration.voters.is_empty(),
        "card.add.text" => {
            let with_it = facts.voters.iter().filter(|id| **id != s).count() + 1;
            (slots.number("needed"), slots.number("voters")) == (with_it / 2 + 1, with_it)
        }
        "card.add.copying" => facts.learners.contains(&s) && is_joining(s),
        "card.add.saving" => facts.voters.contains(&s) && (!has_saved_vote() || is_between_steps()),
        "card.add.done" => facts.voters.contains(&s) && has_saved_vote(),
        "card.leaving" | "card.leaving.status" => {
            is_leaving(s) || change().is_some_and(|change| !change.voters.contains(&s))
        }
        "card.stays" => facts.is_member(s) || !facts.is_out(s),
        "card.removed" => facts.is_out(s) && facts.is_down(s),
        "card.removed.runs" => facts.is_out(s) && !facts.is_down(s),
        "card.removed.quiet" => !facts.disturbs(s),
        "card.removed.alone" => voters == 1,
        "card.removed.left" => (slots.number("count"), slots.number("needed")) == (voters, needed),
        "card.ignored" | "card.ignored.text" => {
            let options = &facts.cluster.settings.server;
            facts.is_out(s) && facts.runs(s) && (options.stickiness || options.prevote)
        }
        _ => return None,
    })
}

pub(super) fn about_request(facts: &Facts, request: &Request, slots: &Slots) -> Option<bool> {
    let (s, n, needed) = (slots.server("s"), slots.number("n"), slots.number("needed"));
    let (is_saved, is_unsaved) = (request.committed_at.is_some(), request.committed_at.is_none());
    let has_copy = |id| facts.copy_on(id, request).is_some();
    let has_applied = |id| request.applied_on.contains(&id);
    let all_receipts = || facts.running.iter().filter_map(|server| facts.receipts(server.id, request));
    let (outcome, answerer) = request.end.as_ref().map_or((None, None), |(outcome, by)| (Some(outcome), *by));
    let is_answered = matches!(outcome, Some(Outcome::Answered(_)));
    Some(match slots.0.name {
        "story.saved" => is_saved,
        "story.tells" => {
            is_saved
                && !matches!(request.end, Some((Outcome::Answered(Response::Error(_)), _)))
                && facts.can_save(s)
                && facts.record.announced.get(&s).copied() >= request.committed_at
                && facts.voters.iter().any(|id| facts.talk(s, *id) && !has_applied(*id))
        }
        "story.unapplied" => is_saved && facts.voters.iter().any(|id| !has_applied(*id)),
        "story.appended" => is_unsaved && facts.can_save(s) && has_copy(s),
        "story.sends" => is_unsaved && facts.can_save(s) && has_copy(s) && request.sent_by.contains(&s),
        "story.sends.disk" => is_unsaved && facts.can_save(s) && has_copy(s) && facts.is_writing(s),
        "story.unnoticed.doomed" => {
            let old = slots.server("old");
            facts.leadership(old).is_some()
                && facts.is_newer(s, old)
                && has_copy(old)
                && facts.has_no_live_copy(request)
        }
        "story.copied" => {
            facts.voters.iter().all(|id| has_copy(*id))
                && facts
                    .receipts(s, request)
                    .is_some_and(|(got, needed)| got < needed || !facts.old_voters.is_empty())
        }
        "story.receipts" => is_unsaved && facts.receipts(s, request) == Some((n, needed)) && n < needed,
        "card.saving.receipts" => all_receipts().any(|receipts| receipts == (n, needed)) && n < needed,
        "card.write.joint" => facts.running.iter().any(|server| server.configuration().is_joint()),
        "card.saving.recount" => is_unsaved && all_receipts().any(|(got, needed)| got >= needed),
        "card.write" => needed == facts.needed() || all_receipts().any(|receipts| receipts.1 == needed),
        "card.write.text" => facts.receipts(s, request).is_some_and(|receipts| receipts.1 == needed),
        "card.write.pending" | "card.write.receipts" | "story.unknown" => is_unsaved,
        "story.on_its_way" => is_unsaved && facts.is_travelling(request),
        "story.asks_in_vain" => {
            is_unsaved && request.asked == s && !facts.cluster.machines[&s].is_responsive()
        }
        "story.nowhere" => is_unsaved && facts.holders(request).is_empty(),
        "story.stored" | "story.stored.apart" | "story.stored.enough" => {
            is_unsaved && slots.names_all("servers", facts.cluster.machines.keys().copied(), has_copy)
        }
        "card.saved.soon" => is_saved && slots.names_only("servers", |id| facts.runs(id) && !has_applied(id)),
        "card.saved.apart" => {
            is_saved
                && slots.names_only("servers", |id| !has_copy(id) && facts.side_of(id).len() < facts.needed())
        }
        "card.saved.apart.stuck" => {
            let holders = facts.holders(request);
            is_unsaved
                && holders.len() < facts.needed()
                && slots.names_all("servers", holders.into_iter(), |_| true)
        }
        "card.failed" => matches!(request.response, Some(Response::Error(_))),
        "card.lost" | "card.lost.status" | "story.doomed" => facts.is_hopeless(request),
        "card.lost.several" => {
            let lost = facts.record.requests.iter().filter(|other| facts.is_hopeless(other));
            facts.is_hopeless(request) && lost.count() > n
        }
        "story.gone" => facts.is_hopeless(request) && facts.holders(request).is_empty(),
        "story.refused.because" => facts.is_hopeless(request) && answerer == Some(slots.server_within("why")),
        "card.read" => facts.holders(request).is_empty(),
        "card.read.log" => request.reads == Reads::Log,
        "card.read.answered" => is_answered && answerer == Some(s),
        "story.saved.unheard" => is_saved && !is_answered,
        "story.saved.after_all" => is_saved,
        "card.read.waits" => outcome.is_none() && request.asked == s,
        "card.read.checked" => is_answered && answerer == Some(s),
        _ => return outcomes::about_answer(facts, request, slots),
    })
}

/// Reads the slots of a phrase. A missing slot gives a value that makes no claim true.
pub(super) struct Slots<'a>(pub &'a Phrase);

impl Slots<'_> {
    fn get(&self, name: &str) -> Option<&Slot> {
        self.0.slots.iter().find(|(known, _)| *known == name).map(|(_, slot)| slot)
    }

    /// Returns the server that the phrase in a slot names.
    pub fn server_within(&self, name: &str) -> ServerId {
        if let Some(Slot::Phrase(inner)) = self.get(name) { Slots(inner).server("s") } else { ServerId(0) }
    }

    pub fn server(&self, name: &str) -> ServerId {
        if let Some(Slot::Word(word)) = self.get(name) { parse_server(word) } else { ServerId(0) }
    }

    /// Returns a number, a spelled number, or a count of servers.
    pub fn number(&self, name: &str) -> usize {
        match self.get(name) {
            Some(Slot::Number(number)) => *number as usize,
            Some(Slot::List(names)) => names.len(),
            Some(Slot::Phrase(inner)) => match inner.name.strip_prefix("card.number.") {
                Some(digit) => digit.parse().unwrap_or(usize::MAX),
                None => Slots(inner).number("n"),
            },
            Some(Slot::Word(word)) => word.parse().unwrap_or(usize::MAX),
            Some(Slot::Rule(_)) | None => usize::MAX,
        }
    }

    /// Returns whether a slot names only servers that fit. Servers that are merely counted can't be checked.
    pub fn names_only(&self, name: &str, fits: impl Fn(ServerId) -> bool) -> bool {
        match self.get(name) {
            Some(Slot::List(names)) => !names.is_empty() && names.iter().all(|name| fits(parse_server(name))),
            other => other.is_some(),
        }
    }

    /// Returns whether a slot names or counts exactly the servers that fit.
    fn names_all(
        &self,
        name: &str,
        among: impl Iterator<Item = ServerId>,
        fits: impl Fn(ServerId) -> bool,
    ) -> bool {
        let fitting: Vec<ServerId> = among.filter(|id| fits(*id)).collect();
        self.number(name) == fitting.len() && self.names_only(name, |id| fitting.contains(&id))
    }
}

fn parse_server(name: &str) -> ServerId {
    ServerId(name.strip_prefix('S').and_then(|number| number.parse().ok()).unwrap_or(0))
}
