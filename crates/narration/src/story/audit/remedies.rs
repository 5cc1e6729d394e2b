//! Tests the answers to *Why?*. Applies the remedies that they suggest, and replays an event without the rule that an
//! answer offers to switch off.

use super::facts::{Facts, Record, log};
use super::forecasts::{can_write, deadline};
use super::require;
use super::wording::says;
use crate::check::Violation;
use crate::raft::Time;
use crate::raft::note::Note;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::settings::Share;
use crate::sim::statement::{DiskFault, Statement};
use crate::story::{Reason, reason};
use crate::why::{self, Subject};

/// The number of election timeouts after which a remedy must have worked. It is more than ten, because *Why?* looks at
/// the events of the last ten election timeouts.
const MAX_TIMEOUTS: u64 = 12;
/// The number of past elections that are asked about.
const MAX_ELECTIONS: usize = 4;

/// Checks the short answer to *Why?*. If the cluster is stalled, the answer must give advice. After the answer's remedy
/// has been applied, *Why?* must no longer name the same cause.
pub(super) fn check_short_answer(
    facts: &Facts,
    violations: &[Violation],
    events: &[Event],
) -> Result<(), String> {
    let answer = reason(facts.cluster, violations, events);
    check_tense(facts, &answer, violations)?;
    let is_stalled = facts.loses_everything() || facts.leader_without_own_entry().is_some();
    require(!is_stalled || !answer.advice.is_empty(), || format!("no advice for a stall: {answer:?}"))?;
    if answer.remedy.is_empty() || !violations.is_empty() {
        return Ok(());
    }
    let (mut copy, mut events) = (facts.cluster.clone(), events.to_vec());
    answer.remedy.iter().try_for_each(|statement| copy.act(statement)).map_err(|why| why.to_string())?;
    let end = deadline(&copy, MAX_TIMEOUTS);
    while copy.now < end && copy.step() {}
    events.extend(copy.take_events());
    let later = reason(&copy, violations, &events);
    // A remedy that is just a timeout may leave the cause unchanged: a client that tries every server in turn may be
    // waiting for the same server again.
    let only_waits = matches!(answer.remedy[..], [Statement::Timeout(_)]);
    require(only_waits || later.cause != answer.cause, || format!("a remedy that doesn't help: {answer:?}"))
}

/// Checks the settings that *Why?* recommends, because an operator would leave them on. The `statements` of the run are
/// played again from the cluster `untouched`, with the settings in force before any fault begins. The cause must not
/// return then, and writes must be saved.
pub(super) fn check_settings(
    cluster: &Cluster,
    events: &[Event],
    untouched: &Cluster,
    statements: &[(Time, Statement)],
) -> Result<(), String> {
    let answer = reason(cluster, &[], events);
    let other = why::other_remedy(cluster, &answer.remedy);
    let only_sets = matches!(answer.remedy[..], [Statement::Set(_)]).then(|| answer.remedy[0].clone());
    let Some(settings) = other.clone().or(only_sets) else { return Ok(()) };
    let saves =
        |cluster: &Cluster| can_write(cluster.clone(), &Vec::from_iter(cluster.machines.keys().copied()));

    let mut from_now = cluster.clone();
    from_now.act(&settings).map_err(|why| why.to_string())?;
    require(other.is_none() || saves(&from_now), || format!("`{settings}` doesn't help: {answer:?}"))?;

    let mut from_before = replay_with(&settings, untouched, statements, cluster.now);
    let replayed = from_before.take_events();
    let later = reason(&from_before, &[], &replayed);
    // The replay may take another course, after which no server could be elected with any settings.
    let record = Record::default();
    let facts = Facts::of(&from_before, &record);
    let has_chance =
        facts.running.iter().any(|it| it.next_deadline().is_some() && facts.would_be_elected(it.id));
    let holds = match other {
        Some(_) => !has_chance || saves(&from_before),
        None => later.cause != answer.cause || later.remedy != answer.remedy,
    };
    require(holds, || format!("`{settings}` doesn't help from before the fault: {answer:?}"))
}

/// Plays statements at their times until `end`, with `settings` in force throughout. Refused statements are skipped.
fn replay_with(
    settings: &Statement,
    start: &Cluster,
    statements: &[(Time, Statement)],
    end: Time,
) -> Cluster {
    let mut cluster = start.clone();
    let _ = cluster.act(settings);
    for (at, statement) in statements.iter().chain([&(end, settings.clone())]) {
        while cluster.next_at().is_some_and(|next| next <= *at) {
            cluster.step();
        }
        cluster.pass_to(*at);
        if cluster.act(statement).is_ok() && matches!(statement, Statement::Set(_)) {
            let _ = cluster.act(settings);
        }
    }
    cluster
}

/// Checks the answers about each server, its last entry, each client, and the latest elections.
pub(super) fn check_answers(facts: &Facts, violations: &[Violation], events: &[Event]) -> Result<(), String> {
    let cluster = facts.cluster;
    let is_election = |event: &&Event| {
        event.notes().any(|(_, note)| matches!(note, Note::Elected { .. } | Note::ElectionStarted { .. }))
    };
    let elections =
        events.iter().rev().filter(is_election).take(MAX_ELECTIONS).map(|it| Subject::Event(it.id));
    let servers = cluster.machines.keys().flat_map(|id| {
        let last = log(cluster, *id).last_index();
        [Subject::Role(*id), Subject::Entry(*id, last), Subject::Entry(*id, last.previous())]
    });
    for subject in servers.chain(cluster.clients.keys().map(|id| Subject::Client(*id))).chain(elections) {
        let Some(answer) = why::why_among(cluster, violations, events, subject) else { continue };
        if let Subject::Entry(id, index) = subject {
            let is_committed =
                facts.record.committed_terms.get(&index).copied() == log(cluster, id).term(index);
            let claims = ["is.entry.committed", "is.entry.not_told", "is.entry.unaware"];
            let is_true = is_committed == says(&answer.sentence, &claims, &[]) || facts.record.is_tampered;
            require(is_true, || format!("false about an entry of {id}: {}", answer.sentence))?;
        }
        answer
            .explanation
            .map_or(Ok(()), |explanation| check_tense(facts, &explanation.into(), violations))?;
    }
    Ok(())
}

/// Checks that an answer uses the present tense only for faults that still exist, and that each statement of its remedy
/// has something to repair.
fn check_tense(facts: &Facts, answer: &Reason, violations: &[Violation]) -> Result<(), String> {
    let machines = || facts.cluster.machines.values();
    let network = &facts.cluster.network;
    let has_loss = facts.is_left_to_chance() || network.own_settings().any(|(_, link)| link.loss.0 > 0);
    let has_total_loss = network.own_settings().any(|(_, link)| link.loss.0 == 1_000_000);
    let claims: [(&[&str], bool); 8] = [
        (&["cause.link", "cause.link.former"], network.any_cut()),
        (
            &["cause.apart", "cause.outsider", "cause.asked.cut", "cause.client.cut"],
            network.any_cut() || has_total_loss,
        ),
        (&["cause.loss.total"], has_total_loss),
        (&["cause.down", "cause.asked.down", "cause.leader.down"], machines().any(|it| it.host.is_none())),
        (&["cause.paused", "cause.asked.paused", "cause.leader.paused"], machines().any(|it| it.paused)),
        (&["cause.loss", "cause.loss.former"], has_loss),
        (&["cause.rule", "cause.rules"], facts.cluster.rules.are_modified()),
        (&["idea.leader"], facts.leader().is_some() && !facts.loses_everything()),
    ];
    for (keys, is_true) in claims {
        require(is_true || !says(&answer.cause, keys, &[]), || format!("the cause is over: {answer:?}"))?;
    }
    for (id, machine) in &facts.cluster.machines {
        let names = |text: &str, slot, keys: &[&str]| says(text, keys, &[(slot, &id.to_string())]);
        let is_called_leader = names(&answer.cause, "s", &["cause.client.cut"])
            || names(
                &answer.cause,
                "leader",
                &["cause.outsider", "cause.link", "cause.loss", "cause.blocked"],
            );
        let leads = machine.host.as_ref().is_some_and(|host| host.server.is_leader());
        require(leads || !is_called_leader, || format!("{id} doesn't lead: {answer:?}"))?;
        let is_true = facts.record.deposed.contains(id)
            || !names(&answer.consequence, "leader", &["follows.deposed", "follows.deposes"]);
        require(is_true, || format!("{id} never stepped down: {answer:?}"))?;
    }
    let voters = facts.voters.len().to_string();
    let counts_servers =
        says(&answer.consequence, &["follows.leader", "follows.nobody"], &[("voters", &voters)]);
    require(facts.learners.is_empty() || !counts_servers, || format!("learners don't count: {answer:?}"))?;
    let mut forgetful =
        facts.cluster.machines.iter().filter(|it| it.1.disk.fault == Some(DiskFault::Forgets));
    let is_complete = !says(&answer.cause, &["cause.forgets"], &[])
        || forgetful.all(|(id, _)| answer.remedy.contains(&Statement::Disk(*id, None)));
    require(is_complete, || format!("a disk still forgets: {answer:?}"))?;
    let mut copy = facts.cluster.clone();
    for statement in &answer.remedy {
        // After a violation, the advice is to fix the cause and start over, so a statement may change nothing right
        // now.
        let is_needed = is_needed(&copy, statement) || !violations.is_empty();
        require(is_needed && copy.act(statement).is_ok(), || {
            format!("`{statement}` repairs nothing: {answer:?}")
        })?;
    }
    Ok(())
}

/// Returns whether a statement of a remedy would change anything. Starting a server needs no check here, because the
/// cluster refuses to start a server that is already running.
fn is_needed(cluster: &Cluster, statement: &Statement) -> bool {
    match statement {
        Statement::Heal(None) => cluster.network.any_cut(),
        Statement::Heal(Some(ends)) => cluster.network.is_cut(ends.from, ends.to),
        Statement::Set(settings) => {
            let mut new = cluster.settings.clone();
            new.set_all(settings).is_ok() && new != cluster.settings
        }
        Statement::Link(ends, _) => cluster.network.link_settings(ends.from, ends.to).is_some(),
        Statement::Disk(id, _) => {
            cluster.machines[id].disk.own.is_some() || cluster.machines[id].disk.fault.is_some()
        }
        Statement::Clock(id, _) => cluster.machines[id].clock.rate != Share(1_000_000),
        _ => true,
    }
}

/// Checks that the latest event goes differently without the rule that *Why?* offers to switch off.
pub(super) fn check_what_if(before: &Cluster, after: &Cluster, events: &[Event]) -> Result<(), String> {
    let Some(event) = events.last() else { return Ok(()) };
    let replay = |switch: fn(Vec<Rule>) -> Statement, rule: Rule| {
        let mut copy = before.clone();
        let _ = copy.act(&switch(vec![rule]));
        match event.user_statement() {
            Some(statement) => drop(copy.act(statement)),
            None => drop(copy.step()),
        }
        copy.take_events().pop().map(|event| event.news)
    };
    let ask = |subject| why::why(after, events, subject).filter(|answer| answer.event == Some(event.id));
    let roles = event.notes().map(|(id, _)| Subject::Role(id)).take(1);
    for answer in roles.chain([Subject::Event(event.id)]).filter_map(ask) {
        let Some(rule) =
            answer.decisive_rule().filter(|it| it.info().breaks.is_some() && after.rules.keep(*it))
        else {
            continue;
        };
        require(replay(Statement::Break, rule) != replay(Statement::Mend, rule), || {
            format!("nothing changes without {}: {}", rule.id(), answer.sentence)
        })?;
    }
    Ok(())
}
