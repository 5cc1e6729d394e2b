//! Compares the answers under the command field, and the Clients panel, with what the events have reported.

use super::claims::Slots;
use super::facts::{AskedChange, Facts, Request};
use super::{Moment, require};
use crate::facts::change_in;
use crate::raft::configuration::Configuration;
use crate::raft::message::Message;
use crate::raft::{Index, ServerId};
use crate::sim::event::Outcome;
use crate::sim::packet::Packet;
use crate::sim::statement::{ClientId, Statement};
use crate::store::Response;
use crate::story::answers::{Answer, AnswerState};
use crate::story::clients::RealOutcome;

/// The number of the latest requests, and of the latest changes, that are read after each event.
const MAX_READ: usize = 3;

/// Checks the answer to each recent request, and its line in the Clients panel.
pub(super) fn check_requests(Moment { facts, .. }: &Moment) -> Result<(), String> {
    for request in facts.record.requests.iter().rev().take(MAX_READ) {
        let client = ClientId(request.key.0);
        let call = facts.cluster.clients[&client].call(request.key.1).ok_or("a call is missing")?;
        let answer = Answer::of_call(facts.cluster, client, call);
        let panel = RealOutcome::of(facts.cluster, client, call);
        for phrase in answer.result.iter().chain(&answer.detail).chain(panel.iter().map(|it| &it.text)) {
            let is_true = about_answer(facts, request, &Slots(phrase)) == Some(true);
            require(is_true, || format!("{} is false of {}: {phrase}", phrase.name, request.label))?;
        }
        let is_over =
            request.end.is_some() && (request.committed_at.is_some() || call.operation.command.reads_only());
        require(!is_over || answer.state != AnswerState::Pending, || format!("no outcome: {answer:?}"))?;
    }
    Ok(())
}

/// Checks the answer to each recent change of members or handover.
pub(super) fn check_changes(Moment { facts, .. }: &Moment) -> Result<(), String> {
    for change in facts.record.changes.iter().rev().take(MAX_READ) {
        let answer = Answer::of_change(
            facts.cluster,
            change_in(facts.cluster, change.event).ok_or("a change has no answer")?,
        );
        require(is_state_true(facts, change, answer.state), || {
            format!("false of `{}`: {answer:?}", change.statement)
        })?;
        if let (Statement::Add { server, .. }, Some(result)) = (&change.statement, &answer.result) {
            let has_joined =
                facts.record.configurations.iter().any(|members| members.learners.contains(server));
            require(has_joined || result.name != "result.no_vote", || {
                format!("{server} never joined: {answer:?}")
            })?;
        }
    }
    Ok(())
}

/// Returns whether a card's phrase about a change is true; `None` for any other phrase.
pub(super) fn about_change(facts: &Facts, change: &AskedChange, name: &str) -> Option<bool> {
    let state = match name {
        "card.change.unsaved" | "result.undoing" => AnswerState::Pending,
        "card.change.saved" => AnswerState::Finished,
        "card.failed.add"
        | "card.failed.remove"
        | "card.failed.change"
        | "card.failed.handover"
        | "card.failed.vote"
        | "card.failed.undecided"
        | "result.why.off.past"
        | "result.why.paused.past"
        | "result.why.cut.past"
        | "result.why.slow"
        | "result.why.too_few"
        | "result.why.leader"
        | "result.why.replaced"
        | "result.why.taken_back" => AnswerState::Failed,
        _ => return None,
    };
    Some(is_state_true(facts, change, state))
}

fn is_state_true(facts: &Facts, change: &AskedChange, state: AnswerState) -> bool {
    let record = facts.record;
    let since = &record.configurations[change.configurations_before..];
    let is_latest = record.changes.last().is_some_and(|last| last.event == change.event);
    match (state, &change.statement) {
        (AnswerState::Pending, Statement::Transfer { to, .. }) if may_order_succeed(facts, change, *to) => {
            true
        }
        (AnswerState::Pending, _) => !has_idle_leader(facts),
        (AnswerState::Finished, Statement::Transfer { to, .. }) => {
            let led_already = record
                .winners
                .values()
                .rfind(|(_, event)| *event <= change.event)
                .is_some_and(|(id, _)| id == to);
            led_already || record.winners.values().any(|(id, event)| id == to && *event > change.event)
        }
        (AnswerState::Finished, statement) => since.iter().any(|members| grants(members, statement)),
        // A later request may have sent an order of its own.
        (AnswerState::Failed, Statement::Transfer { to, .. }) => {
            !is_latest || !is_order_under_way(facts, change, *to)
        }
        // A later request may have succeeded, and the members may have been as wanted all along.
        (AnswerState::Failed, statement) => {
            !is_latest || since.last().is_none_or(|members| !grants(members, statement))
        }
    }
}

/// Returns whether a handover's TimeoutNow can still make its target a candidate, before anybody else has been elected.
fn is_order_under_way(facts: &Facts, change: &AskedChange, to: ServerId) -> bool {
    let is_order = |packet: &Packet| {
        let Some(Message::TimeoutNow(order)) = packet.message() else { return false };
        packet.to == to.into()
            && packet.sent_in >= change.event
            && facts.record.winners.last_key_value().is_some_and(|(term, _)| *term == order.term)
            && facts.server(to).is_some_and(|server| server.current_term <= order.term)
    };
    facts.record.winners.values().all(|(_, event)| *event < change.event) && facts.packets().any(is_order)
}

/// Returns whether anything may be left of a handover: its order, or the election that the order has started.
fn may_order_succeed(facts: &Facts, change: &AskedChange, to: ServerId) -> bool {
    let host = facts.cluster.machines[&to].host.as_ref();
    let is_order = |packet: &Packet| matches!(packet.message(), Some(Message::TimeoutNow(_)));
    facts.record.winners.values().all(|(_, event)| *event < change.event)
        && (facts.packets().any(is_order)
            || facts.leader().is_some_and(|leader| facts.is_writing(leader))
            || host.is_some_and(|host| host.server.votes().is_some()))
}

/// Returns whether the latest leader has committed its whole log, with an entry of its own, and plans no change.
fn has_idle_leader(facts: &Facts) -> bool {
    let Some((term, (id, _))) = facts.record.winners.last_key_value() else { return false };
    facts.server(*id).zip(facts.leadership(*id)).is_some_and(|(server, state)| {
        server.commit_index == server.log.last_index()
            && server.log.last_term() == *term
            && !server.configuration().is_joint()
            && state.catch_up.is_none()
            && state.transfer.is_none()
    })
}

fn grants(members: &Configuration, statement: &Statement) -> bool {
    !members.is_joint()
        && match statement {
            Statement::Add { server, learner: false, .. } | Statement::Promote { server, .. } => {
                members.is_voter(*server)
            }
            Statement::Add { server, .. } | Statement::Demote { server, .. } => {
                members.contains(*server) && !members.is_voter(*server)
            }
            Statement::Remove { server, .. } => !members.contains(*server),
            Statement::Reconfigure { voters, .. } => members.voters == voters.iter().copied().collect(),
            _ => false,
        }
}

/// Returns whether a phrase about a request's outcome is true; `None` for any other phrase, and for the alarms that
/// only a broken rule can raise.
pub(super) fn about_answer(facts: &Facts, request: &Request, slots: &Slots) -> Option<bool> {
    let outcome = request.end.as_ref().map(|(outcome, _)| outcome);
    let is_saved = request.committed_at.is_some();
    let is_answered = matches!(outcome, Some(Outcome::Answered(_)));
    let has_timed_out = request.end == Some((Outcome::Unknown, None));
    let has_changed_nothing = matches!(
        request.response,
        Some(Response::Nil | Response::No | Response::Count(0) | Response::Error(_))
    );
    let is_turned_away = request.end == Some((Outcome::NotLeader, Some(slots.server("s"))));
    let is_handover = request.refused_in_handover.contains(&slots.server("s"));
    let index = Index(slots.number("index") as u64);
    let are_holders = || slots.names_only("servers", |id| facts.copy_on(id, request).is_some());
    Some(match slots.0.name {
        "result.ok"
        | "result.refused"
        | "result.no_key"
        | "result.fields"
        | "result.members"
        | "result.deleted"
        | "result.value"
        | "result.overwritten"
        | "result.no_field"
        | "answer.done"
        | "result.fields.mixed" => is_answered,
        "story.unchanged" | "fate.unchanged" | "result.unchanged" | "result.unheard.after" => {
            is_saved && has_changed_nothing
        }
        "unchanged.entry" => has_changed_nothing && request.committed_at == Some(index),
        "story.undecided" | "result.saved.unapplied" => is_saved && !request.was_applied,
        "result.none" | "result.retries" => outcome.is_none(),
        "result.saved" | "result.unheard" | "fate.applied" => is_saved,
        "result.saved.unanswered" => is_saved && outcome.is_none(),
        "result.not_saved" | "result.gone" => facts.is_hopeless(request),
        "result.gone.unheard" => facts.is_hopeless(request) && has_timed_out,
        "result.not_read" => outcome.is_some() && !is_answered,
        "result.turned_away.leader" => is_turned_away && request.named_leader == Some(slots.server("leader")),
        "result.turned_away.no_leader" => is_turned_away && request.named_leader.is_none() && !is_handover,
        "result.turned_away.handover" => is_turned_away && is_handover,
        "result.busy" => outcome == Some(&Outcome::Busy),
        "result.timed_out" | "result.timed_out.after" | "card.timed_out" => has_timed_out,
        "result.timed_out.open" => has_timed_out && !is_saved,
        "result.unknown" => outcome == Some(&Outcome::Unknown) && !is_saved,
        "result.unsure" => outcome == Some(&Outcome::Unknown) && !has_timed_out,
        "result.repeat" | "story.repeat" | "card.repeat" => request.commits > 1,
        "result.repeat.again" | "story.repeat.again" => {
            request.commits > 1 && !facts.cluster.settings.sessions
        }
        "result.old" | "result.maybe_old" | "card.read.old" | "card.read.maybe_old" => {
            request.answered_from.is_some_and(|applied| applied < request.committed_before)
        }
        "story.discards" | "story.discards.several" => {
            facts.has_no_live_copy(request) && facts.copy_on(slots.server_within("role"), request).is_none()
        }
        "story.discards.later" | "fate.nowhere" | "fate.retries" => facts.has_no_live_copy(request),
        "fate.committed" | "fate.committed.suspect" => request.committed_at == Some(index),
        "fate.copied" | "fate.copied.enough" => {
            !is_saved && are_holders() && !facts.has_no_live_copy(request)
        }
        "fate.overruled" => are_holders() && facts.has_no_live_copy(request),
        "fate.in_flight" => !is_saved,
        _ => return None,
    })
}
