//! Explains a violated invariant by the setting, fault or disabled rule that allowed it.

use std::collections::{BTreeMap, BTreeSet};

use super::explanation::{Explanation, RootCause, Sentences};
use super::start;
use crate::check::{Invariant, Violation};
use crate::facts::{find_handled_message, is_rule_off};
use crate::raft::log::Payload;
use crate::raft::note::Note;
use crate::raft::rules::Rule;
use crate::raft::{Index, ServerId};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Loss, Trigger};
use crate::sim::packet::Packet;
use crate::sim::settings::{Reads, Setting};
use crate::sim::statement::{ClientId, DiskFault, ReadMode, Statement};
use crate::words;
use crate::words::language::{Phrase, Slot, phrase};

/// Explains a violation; `None` if the events show no cause. A violation of linearizability is traced to an
/// earlier violation of another invariant, if there is one.
pub(super) fn explain(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
    violation: &Violation,
) -> Option<Explanation> {
    let before = &events[..events.partition_point(|event| event.id <= violation.event)];
    let earlier = violations
        .iter()
        .find(|other| other.event < violation.event && other.invariant != Invariant::Linearizability);
    if violation.invariant == Invariant::Linearizability {
        if let Some(earlier) = earlier {
            return explain(cluster, violations, events, earlier);
        }
        return explain_answer(cluster, before).or_else(|| explain_fault(cluster, before, violation));
    }
    explain_fault(cluster, before, violation)
}

/// Explains an answer that is not linearizable.
fn explain_answer(cluster: &Cluster, before: &[Event]) -> Option<Explanation> {
    let (client, call) = ended_call(cluster, before.last()?)?;
    explain_repetition(cluster, before).or_else(|| explain_read(cluster, before, client, call))
}

/// Returns the call that ended in this event.
fn ended_call<'a>(cluster: &'a Cluster, event: &Event) -> Option<(ClientId, &'a Call)> {
    event.news.iter().find_map(|news| match news {
        EventDetail::Closed { client, sequence, .. } => {
            Some((*client, cluster.clients.get(client)?.call(*sequence)?))
        }
        _ => None,
    })
}

/// Explains a stale answer by a local read; `None` if the call was not one.
fn explain_read(cluster: &Cluster, before: &[Event], client: ClientId, call: &Call) -> Option<Explanation> {
    let operation = &call.operation;
    let by_setting = operation.how == ReadMode::AsSet && call.read_mode == Reads::Local;
    if !operation.command.reads_only() || !(by_setting || operation.how == ReadMode::Local) {
        return None;
    }
    let s = call.asked;
    let cause = match by_setting {
        true => phrase!("cause.reads", s = s, c = client),
        false => phrase!("cause.read.local", s = s, c = client, command = &operation.command),
    };
    let (newest, elected) = latest_election(before)?;
    let consequence = match newest == s {
        true => phrase!("follows.read.leader", s = s),
        false if still_leads(before, s) => {
            phrase!(
                "follows.read.deposed",
                s = s,
                leader = newest,
                at = words::format_rounded_time(elected.at)
            )
        }
        false if was_cut_off(before, s, newest) => phrase!("follows.read.cut", s = s, leader = newest),
        false => phrase!("follows.read.behind", s = s, leader = newest),
    };
    let (help, mut remedy) = match by_setting {
        true => (phrase!("helps.reads"), vec![Statement::Set(vec![Setting::Reads(Reads::Index)])]),
        false => (phrase!("helps.read.local"), Vec::new()),
    };
    let mut advice = vec![help];
    advice.extend(remove_other_causes(cluster, &mut remedy));
    let sentences = Sentences { cause: vec![cause], consequence: vec![consequence], advice };
    Some(sentences.explain(RootCause::LocalReads, remedy))
}

/// Returns the most recently elected server and the event of its election.
fn latest_election(before: &[Event]) -> Option<(ServerId, &Event)> {
    before.iter().rev().find_map(|event| {
        let elected = |(id, note): (ServerId, &Note)| matches!(note, Note::Elected { .. }).then_some(id);
        event.notes().find_map(elected).map(|id| (id, event))
    })
}

/// Returns whether the latest message from `leader` to `server` that ended in these events was lost on a cut link.
fn was_cut_off(before: &[Event], server: ServerId, leader: ServerId) -> bool {
    let is_meant = |packet: &Packet| packet.from == leader.into() && packet.to == server.into();
    for event in before.iter().rev() {
        for news in event.news.iter().rev() {
            if let EventDetail::Lost(packet, why) = news
                && is_meant(packet)
            {
                return *why == Loss::Cut;
            }
        }
        if find_handled_message(event).is_some_and(is_meant) {
            return false;
        }
    }
    false
}

/// Whether a server believes that it is the leader.
fn still_leads(before: &[Event], server: ServerId) -> bool {
    let latest = before.iter().rev().flat_map(Event::notes).find_map(|(id, note)| match note {
        Note::Elected { .. } if id == server => Some(true),
        Note::SteppedDown { .. } | Note::Follows { .. } if id == server => Some(false),
        _ => None,
    });
    latest.unwrap_or(false)
}

/// Explains a wrong answer by a request that was executed twice, if there is one.
fn explain_repetition(cluster: &Cluster, before: &[Event]) -> Option<Explanation> {
    let (first, second, command) = find_request_applied_twice(before)?;
    let mut statements = before.iter().filter_map(statement_of);
    let rule = is_rule_off(cluster, Rule::SessionOnce)
        || statements.any(|it| matches!(it, Statement::Break(rules) if rules.contains(&Rule::SessionOnce)));
    let (cause, root, remedy) = match rule {
        true => (
            phrase!("cause.once.rule", command = &command, first = first, second = second),
            RootCause::Rules(vec![Rule::SessionOnce]),
            Statement::Mend(vec![Rule::SessionOnce]),
        ),
        false => (
            phrase!("cause.once.sessions", command = &command, first = first, second = second),
            RootCause::NoSessions,
            Statement::Set(vec![Setting::Sessions(true)]),
        ),
    };
    let sentences = Sentences {
        cause: vec![cause],
        consequence: vec![phrase!("follows.once")],
        advice: vec![phrase!("helps.once", statement = remedy.to_string())],
    };
    Some(sentences.explain(root, vec![remedy]))
}

/// Finds the latest request that a server executed twice. Returns both indexes and the command.
fn find_request_applied_twice(before: &[Event]) -> Option<(Index, Index, String)> {
    let mut seen: BTreeMap<(ServerId, (u32, u64)), Index> = BTreeMap::new();
    let mut twice = None;
    for news in before.iter().flat_map(|event| &event.news) {
        let EventDetail::Applied { server, index, payload: Payload::Command(bytes), repeated: false, .. } =
            news
        else {
            continue;
        };
        let Ok((request, _)) = crate::store::decode_command(bytes) else { continue };
        let first = *seen.entry((*server, (request.client, request.sequence))).or_insert(*index);
        if first < *index {
            twice = Some((first, *index, request.command.to_string()));
        }
    }
    twice
}

/// Explains lost or diverging data by a forgetful disk, a disabled rule, a hand-made message or start, or a
/// wrong clock.
fn explain_fault(cluster: &Cluster, before: &[Event], violation: &Violation) -> Option<Explanation> {
    let (cause, root, helps, mut remedy) = blame_lost_writes(cluster, before)
        .or_else(|| blame_disabled_rules(before, cluster, violation.invariant))
        .or_else(|| blame_forged_message(before))
        .or_else(|| blame_start(cluster, violation.invariant))
        .or_else(|| blame_clock_drift(cluster))?;
    let consequence = vec![phrase!("follows.violation", text = violation.finding.to_string())];
    let mut advice = vec![helps];
    advice.extend(remove_other_causes(cluster, &mut remedy));
    Some(Sentences { cause: vec![cause], consequence, advice }.explain(root, remedy))
}

/// Adds to a remedy what else would break a guarantee again: rules that are off, and disks that forget. Returns the advice
/// about them.
fn remove_other_causes(cluster: &Cluster, remedy: &mut Vec<Statement>) -> Vec<Phrase> {
    let is_mended =
        |rule: &Rule| remedy.iter().any(|it| matches!(it, Statement::Mend(rules) if rules.contains(rule)));
    let protects = |rule: &Rule| rule.info().breaks.and_then(Invariant::named).is_some();
    let rules: Vec<Rule> = cluster.rules.broken().filter(|rule| protects(rule) && !is_mended(rule)).collect();
    let mut disks = list_forgetful_disks(cluster);
    disks.retain(|id| !remedy.contains(&Statement::Disk(*id, None)));
    let mut advice = Vec::new();
    if !rules.is_empty() {
        advice.push(phrase!("helps.rules.too", rules = Slot::rule_names(&rules)));
        remedy.push(Statement::Mend(rules));
    }
    if !disks.is_empty() {
        advice.push(phrase!("helps.disks", servers = Slot::list(&disks)));
        remedy.extend(disks.into_iter().map(|id| Statement::Disk(id, None)));
    }
    advice
}

fn list_forgetful_disks(cluster: &Cluster) -> BTreeSet<ServerId> {
    let forgets = |id: &ServerId| cluster.machines[id].disk.fault == Some(DiskFault::Forgets);
    cluster.machines.keys().copied().filter(forgets).collect()
}

type Fault = (Phrase, RootCause, Phrase, Vec<Statement>);

fn statement_of(event: &Event) -> Option<&Statement> {
    match &event.trigger {
        Trigger::Act(statement) => Some(statement),
        _ => None,
    }
}

/// Blames the latest server that crashed while its disk was set to `forgets`. The advice names every such disk, because the
/// others would lose the same write.
fn blame_lost_writes(cluster: &Cluster, before: &[Event]) -> Option<Fault> {
    let mut forgetful: Vec<ServerId> = Vec::new();
    let mut found = None;
    for event in before {
        match statement_of(event) {
            Some(Statement::DiskFault(id, DiskFault::Forgets)) => forgetful.push(*id),
            Some(Statement::DiskFault(id, _) | Statement::Disk(id, _)) => {
                forgetful.retain(|other| other != id)
            }
            _ => {}
        }
        let crashed = event.news.iter().find_map(|news| match news {
            EventDetail::Crashed { server, .. } if forgetful.contains(server) => Some(*server),
            _ => None,
        });
        found = crashed.or(found);
    }
    let s = found?;
    let cause = phrase!("cause.forgets", s = s);
    let mut disks = list_forgetful_disks(cluster);
    disks.extend(forgetful.into_iter().chain([s]));
    let advice = phrase!("helps.forgets", s = Slot::list(&disks), n = disks.len());
    let remedy = disks.into_iter().map(|id| Statement::Disk(id, None)).collect();
    Some((cause, RootCause::ForgetfulDisk(s), advice, remedy))
}

/// Blames the rules that are or were off, preferring those that protect this invariant.
fn blame_disabled_rules(before: &[Event], cluster: &Cluster, invariant: Invariant) -> Option<Fault> {
    let mut off: Vec<Rule> = cluster.rules.broken().collect();
    for statement in before.iter().filter_map(statement_of) {
        if let Statement::Break(rules) = statement {
            off.extend(rules.iter().filter(|rule| cluster.rules.keep(**rule)));
        }
    }
    off.sort();
    off.dedup();
    let protects = |rule: &Rule| rule.info().breaks == Some(invariant.id());
    if off.iter().any(protects) {
        off.retain(protects);
    }
    let still_off: Vec<Rule> = cluster.rules.broken().filter(|rule| off.contains(rule)).collect();
    let cause = match (&off[..], still_off.len() == off.len()) {
        ([], _) => return None,
        ([rule], true) => phrase!("cause.rule", id = Slot::rule_names(&off), rule = *rule),
        ([rule], false) => phrase!("cause.rule.past", id = Slot::rule_names(&off), rule = *rule),
        (_, true) => phrase!("cause.rules", rules = Slot::rule_names(&off)),
        (_, false) => phrase!("cause.rules.past", rules = Slot::rule_names(&off)),
    };
    let (help, remedy) = match still_off.len() {
        0 => (phrase!("helps.rules.past", n = off.len()), Vec::new()),
        n => (phrase!("helps.rules", n = n), vec![Statement::Mend(still_off)]),
    };
    Some((cause, RootCause::Rules(off), help, remedy))
}

/// Blames the latest hand-made message.
fn blame_forged_message(before: &[Event]) -> Option<Fault> {
    let made = before.iter().rev().find_map(|event| match statement_of(event)? {
        Statement::Send(made) => Some(made),
        _ => None,
    })?;
    let cause = phrase!("cause.hand_made", to = made.to, kind = made.kind, from = made.from);
    Some((cause, RootCause::HandMade, phrase!("helps.hand_made"), Vec::new()))
}

/// Blames the `given` lines. With no other fault, logs and leaders can only go wrong from a start that Raft can't
/// reach, even if it isn't known what is wrong with it. Answers and leases can also go wrong by settings and clocks.
fn blame_start(cluster: &Cluster, invariant: Invariant) -> Option<Fault> {
    let has_other_causes =
        matches!(invariant, Invariant::Linearizability | Invariant::LoneLease | Invariant::TrueRefusals);
    let (servers, given) = cluster.given.as_ref()?;
    let cause = match start::find_flaw(*servers, given) {
        Some(flaw) => phrase!("cause.start.because", flaw = flaw),
        None if has_other_causes => return None,
        None => phrase!("cause.start"),
    };
    Some((cause, RootCause::HandMade, phrase!("helps.given"), Vec::new()))
}

/// Blames a clock that drifts more than leases allow.
fn blame_clock_drift(cluster: &Cluster) -> Option<Fault> {
    let drift = cluster.settings.server.clock_drift;
    let is_off = |rate: u32| rate.abs_diff(1_000_000) > drift;
    let (id, machine) = cluster
        .machines
        .iter()
        .find(|(_, machine)| is_off(machine.clock.rate.0))
        .filter(|_| cluster.settings.reads == Reads::Lease)?;
    let cause = phrase!("cause.lease", s = *id, percent = machine.clock.rate.0 / 10_000);
    let remedy = vec![Statement::Set(vec![Setting::Reads(Reads::Index)])];
    Some((cause, RootCause::Clock(*id), phrase!("helps.lease"), remedy))
}
