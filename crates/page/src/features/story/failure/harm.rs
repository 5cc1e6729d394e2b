//! Describes in plain words the harm with which a found run ends.

use super::found_run::FoundRun;
use super::overwrite::find_worst_loss;
use crate::check::{CheckedCluster, Invariant, Violation};
use crate::facts;
use crate::raft::log::Payload;
use crate::raft::rules::Rule;
use crate::sim::event::{Event, EventDetail, Outcome};
use crate::story::harm::shows_in_data;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Describes the violation of the run's harm in the last of the played steps; `None` if there is no such violation.
pub(super) fn describe_harm(
    rule: Rule,
    run: &FoundRun,
    played: &[(Event, CheckedCluster)],
) -> Option<String> {
    let harm = run.harm;
    let (event, end) = played.last()?;
    let violation = run.find_violation(end)?;
    let plain = match (harm, &violation.servers[..], violation.terms.first(), violation.index) {
        (Invariant::ElectionSafety, &[a, b], Some(&term), _) => {
            Some(phrase!("found.harm.leaders", a = a, b = b, term = term))
        }
        (Invariant::LeaderCompleteness, ..) => describe_loss(run, violation, played),
        (Invariant::StateMachineSafety, &[a, b], _, Some(index)) if a == b => {
            Some(phrase!("found.harm.changed", s = a, index = index))
        }
        (Invariant::StateMachineSafety, &[a, b], _, Some(index)) if !shows_in_data(&end.cluster) => {
            Some(phrase!("harm.differ.unseen", a = a, b = b, index = index))
        }
        (Invariant::StateMachineSafety, &[a, b], _, Some(index)) => {
            Some(phrase!("found.harm.differ", a = a, b = b, index = index))
        }
        (Invariant::Linearizability, ..) => describe_answer(rule, event, end),
        _ => None,
    };
    Some(plain.unwrap_or_else(|| phrase!("found.harm.other", how = violation.finding.phrase())).to_string())
}

/// Describes a leader that lacks a committed entry.
fn describe_loss(
    run: &FoundRun,
    violation: &Violation,
    played: &[(Event, CheckedCluster)],
) -> Option<Phrase> {
    let (&[s, by], &[term, entry_term, _]) = (&violation.servers[..], &violation.terms[..]) else {
        return None;
    };
    let index = violation.index?;
    let mut copies = played.iter().filter_map(|(_, after)| after.cluster.machines.get(&by)?.log().get(index));
    let loss = phrase!("found.harm.lacks", s = s, term = term, index = index, old = entry_term, by = by);
    let payload = &copies.find(|entry| entry.term == entry_term)?.payload;
    Some(match run.aftermath.is_empty() && played.last()?.1.cluster.has_lost_committed_entry() {
        true => announce_loss(payload, loss),
        false => phrase!("found.harm.endangered", loss = loss),
    })
}

/// Describes the lost entry that the later leader has replaced, if possible a write whose client got OK.
pub(super) fn describe_overwrite(run: &FoundRun, end: &CheckedCluster) -> Option<Phrase> {
    let violation = run.find_violation(end)?;
    if run.harm == Invariant::ElectionSafety {
        return describe_rival_writes(violation, end);
    }
    let &s = violation.servers.first()?;
    let (entry, client) = find_worst_loss(&end.cluster, s)?;
    let commit_index = facts::running_server(&end.cluster, s)?.commit_index;
    let loss = match client {
        Some(c) if entry.index > commit_index => phrase!("found.harm.answered.gone", c = c),
        Some(c) => phrase!("found.harm.answered", c = c, s = s),
        None => phrase!("found.harm.replaced", s = s, index = entry.index),
    };
    Some(announce_loss(&entry.payload, loss))
}

/// Describes the different writes that two leaders of one term have committed at the same index.
fn describe_rival_writes(violation: &Violation, end: &CheckedCluster) -> Option<Phrase> {
    let &[s, by] = &violation.servers[..] else { return None };
    let second = facts::running_server(&end.cluster, by)?;
    let lost = second.log.get(second.commit_index)?;
    let kept = facts::running_server(&end.cluster, s)?.log.get(second.commit_index)?;
    let &c = end.cluster.clients.keys().last()?;
    let [what, other] = [lost, kept].map(|entry| words::payload(&entry.payload));
    (lost != kept).then(|| phrase!("found.harm.rival", what = what, s = s, c = c, by = by, other = other))
}

fn announce_loss(payload: &Payload, loss: Phrase) -> Phrase {
    match payload {
        Payload::Command(_) => phrase!("found.harm.write", what = words::payload(payload), loss = loss),
        Payload::Noop | Payload::Configuration(_) => phrase!("found.harm.entry", loss = loss),
    }
}

/// Describes the wrong answer that a client gets in an event.
fn describe_answer(rule: Rule, event: &Event, end: &CheckedCluster) -> Option<Phrase> {
    let why = match rule {
        Rule::SessionOnce | Rule::SnapshotCarriesSessions => phrase!("found.harm.twice"),
        Rule::UnknownIsNotFailed => phrase!("found.harm.not_failed"),
        // The other rules that protect linearizability are about reads.
        _ => phrase!("found.harm.stale"),
    };
    let answer = event.news.iter().find_map(|detail| {
        let EventDetail::Closed { client, sequence, outcome: Outcome::Answered(answer), .. } = detail else {
            return None;
        };
        let command = &end.cluster.clients.get(client)?.call(*sequence)?.operation.command;
        Some(phrase!("found.harm.answer", c = *client, command = command, answer = answer, why = why.clone()))
    });
    answer.or((rule == Rule::UnknownIsNotFailed).then_some(why))
}
