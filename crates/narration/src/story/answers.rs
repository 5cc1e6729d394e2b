//! The answer to a request or to a change of members, in a few words. The command field and the console show it.

use std::collections::BTreeSet;

use super::effects::{awaits_effect, explain};
use super::sides::share_side;
use crate::facts::{
    self, ChangeFailure, ChangeGoal, ChangeObstacle, ChangeRequest, ChangeState, Effect, Freshness,
    LogTimeLag, Repeat, Reply, TimeLeft, Trace, WriteState,
};
use crate::raft::Micros;
use crate::raft::membership::Change;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Statement};
use crate::store::{Bytes, Command, Response, shown, text};
use crate::why::clients::describe_refusal;
use crate::words::describe_store_error;
use crate::words::language::{Phrase, phrase};
use crate::words::span;

/// What became of a request. At least one of `result` and `detail` is set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub state: AnswerState,
    /// The outcome in a word or two, such as `OK.`; `None` while it is open.
    pub result: Option<Phrase>,
    /// What follows the result, such as `Saved.`
    pub detail: Option<Phrase>,
    /// The time from entering the request to its result; `None` unless the client has got one.
    pub took: Option<Micros>,
}

/// Whether a request needs the user's attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerState {
    Pending,
    Finished,
    /// It had no effect, and never will have. Sending it again may help.
    Failed,
}

impl Answer {
    /// Describes a client's write or read.
    pub fn of_call(cluster: &Cluster, client: ClientId, call: &Call) -> Answer {
        match call.operation.command.reads_only() {
            true => of_read(cluster, call),
            false => of_write(cluster, &Trace::of(cluster, client, call)),
        }
    }

    /// Describes a change of members or a handover.
    pub fn of_change(cluster: &Cluster, request: &ChangeRequest) -> Answer {
        let (under_way, done) = match request.goal {
            ChangeGoal::Members(Change::Add { learner: false, .. } | Change::Promote(_)) => {
                (phrase!("result.catches_up"), phrase!("result.votes"))
            }
            ChangeGoal::Members(Change::Remove(_)) => (phrase!("result.leaves"), phrase!("result.removed")),
            ChangeGoal::Members(Change::Add { learner: true, .. }) => {
                (phrase!("result.unsaved"), phrase!("result.no_vote"))
            }
            ChangeGoal::Members(Change::Demote(_) | Change::Reconfigure(_)) => {
                (phrase!("result.unsaved"), phrase!("result.saved"))
            }
            ChangeGoal::Handover(to) => (phrase!("result.hands_over"), phrase!("result.leads", s = to)),
        };
        let obstacle = ChangeObstacle::of(cluster, request).map(describe_obstacle);
        match request.state {
            ChangeState::Preparing if request.given_up.is_some() => {
                pending(phrase!("result.order_under_way", s = request.leader))
            }
            ChangeState::Preparing | ChangeState::Saving if lacks_majority(cluster, request) => {
                pending(phrase!("result.waits.majority"))
            }
            ChangeState::Preparing if request.goal.takes_vote() => pending(phrase!("result.waits.voters")),
            ChangeState::Preparing if let Some(why) = obstacle => {
                pending(phrase!("result.waits.for", why = why))
            }
            ChangeState::Preparing | ChangeState::Saving if joins_side(cluster, request) => {
                pending(phrase!("result.joins_side", s = request.leader))
            }
            ChangeState::Preparing | ChangeState::Saving => pending(under_way),
            ChangeState::Undoing => pending(phrase!("result.undoing")),
            ChangeState::Done => Answer {
                took: Some(request.updated_at - request.entered_at),
                ..finished(done, request.obstacle.map(describe_past_obstacle))
            },
            ChangeState::NotDone(why) if matches!(request.goal, ChangeGoal::Members(Change::Add { .. })) => {
                let result = match request.has_admitted_learner() {
                    Some(true) => phrase!("result.no_vote"),
                    Some(false) => phrase!("result.not_joined"),
                    None => phrase!("result.may_join"),
                };
                failed(result, describe_failure(request, why))
            }
            ChangeState::NotDone(why) => failed(phrase!("result.not_done"), describe_failure(request, why)),
        }
    }
}

fn pending(detail: Phrase) -> Answer {
    Answer { state: AnswerState::Pending, result: None, detail: Some(detail), took: None }
}

fn finished(result: Phrase, detail: Option<Phrase>) -> Answer {
    Answer { state: AnswerState::Finished, result: Some(result), detail, took: None }
}

fn failed(result: Phrase, detail: Phrase) -> Answer {
    Answer { state: AnswerState::Failed, ..finished(result, Some(detail)) }
}

/// Returns whether a change can't be saved because no server reaches a majority, neither today's nor that of the change.
fn lacks_majority(cluster: &Cluster, request: &ChangeRequest) -> bool {
    let leader = facts::running_server(cluster, request.leader).filter(|server| server.is_leader());
    let has_own_majority = match &request.goal {
        ChangeGoal::Members(change) => leader.is_some_and(|it| facts::has_majority_for(cluster, it, change)),
        ChangeGoal::Handover(_) => false,
    };
    !has_own_majority && facts::best_minority(cluster).is_some()
}

/// Returns whether a change adds a server that is on its leader's side of a split.
pub(super) fn joins_side(cluster: &Cluster, request: &ChangeRequest) -> bool {
    matches!(request.goal, ChangeGoal::Members(Change::Add { server, .. })
        if server != request.leader && share_side(cluster, server, request.leader))
}

/// Says what keeps a server from doing its part in a change.
pub(super) fn describe_obstacle(obstacle: ChangeObstacle) -> Phrase {
    match obstacle {
        ChangeObstacle::Off(id) => phrase!("result.why.off", s = id),
        ChangeObstacle::Paused(id) => phrase!("result.why.paused", s = id),
        ChangeObstacle::Cut(id) => phrase!("result.why.cut", s = id),
    }
}

/// Returns the label of the button that ends an obstacle.
pub fn name_remedy(obstacle: ChangeObstacle) -> Phrase {
    match obstacle {
        ChangeObstacle::Off(id) => phrase!("result.start", s = id),
        ChangeObstacle::Paused(id) => phrase!("result.resume", s = id),
        ChangeObstacle::Cut(_) => phrase!("story.heal"),
    }
}

/// Returns the label and the statement of the button that gives an added server its vote; `None` unless the change has
/// left the server a learner, it still is one, and the leader would accept the statement.
pub fn offer_promotion(cluster: &Cluster, request: &ChangeRequest) -> Option<(Phrase, Statement)> {
    let ChangeGoal::Members(Change::Add { server, learner }) = request.goal else { return None };
    let has_no_vote = match request.state {
        ChangeState::Done => learner,
        ChangeState::NotDone(_) => request.has_admitted_learner() == Some(true),
        ChangeState::Preparing | ChangeState::Saving | ChangeState::Undoing => false,
    };
    let leader = facts::running_server(cluster, cluster.leader().filter(|_| has_no_vote)?)?;
    if !leader.configuration().learners.contains(&server) || !facts::prospects::is_at_rest(leader) {
        return None;
    }
    // `promote` is refused while the learner lacks entries. `add` lets it catch up first.
    let changes = [Change::Promote(server), Change::Add { server, learner: false }];
    let change = changes.into_iter().find(|change| leader.check_change(change).is_ok())?;
    Some((phrase!("result.promote", s = server), ChangeGoal::Members(change).statement()))
}

fn describe_past_obstacle(obstacle: ChangeObstacle) -> Phrase {
    match obstacle {
        ChangeObstacle::Off(id) => phrase!("result.why.off.past", s = id),
        ChangeObstacle::Paused(id) => phrase!("result.why.paused.past", s = id),
        ChangeObstacle::Cut(id) => phrase!("result.why.cut.past", s = id),
    }
}

/// Says why a change wasn't carried out. It takes no cluster, because nothing that happens later may change the reason.
pub(super) fn describe_failure(request: &ChangeRequest, why: ChangeFailure) -> Phrase {
    if let Some(obstacle) = request.obstacle {
        let why = describe_past_obstacle(obstacle);
        return if request.goal.takes_vote() { phrase!("result.why.too_few", why = why) } else { why };
    }
    match why {
        ChangeFailure::TooSlow => phrase!("result.why.slow"),
        ChangeFailure::LeaderChanged => phrase!("result.why.leader"),
        ChangeFailure::Replaced => phrase!("result.why.replaced"),
        ChangeFailure::TakenBack => phrase!("result.why.taken_back"),
    }
}

/// Says what a client has heard, if it has no result.
pub fn describe_missing_result(call: &Call) -> Phrase {
    match Reply::of(call) {
        Reply::Awaited if call.attempts > 1 => phrase!("result.retries"),
        Reply::Awaited => phrase!("result.none"),
        Reply::NotLeader | Reply::Busy => describe_refusal(call),
        Reply::TimedOut(Micros(0)) => phrase!("result.timed_out"),
        Reply::TimedOut(time) => phrase!("result.timed_out.after", time = span(time)),
        Reply::ServerUnsure | Reply::Answered(..) => phrase!("result.unsure", s = call.asked),
    }
}

/// Says that a write was repeated, or that a read's value is old; `None` for any other call.
pub fn describe_peculiarity(call: &Call) -> Option<Phrase> {
    match (facts::repeat_of(call), Reply::of(call)) {
        (Some(Repeat::Recognised), _) => Some(phrase!("result.repeat")),
        (Some(Repeat::CarriedOut), _) => Some(phrase!("result.repeat.again")),
        (None, Reply::Answered(_, Freshness::Old)) => Some(phrase!("result.old")),
        (None, Reply::Answered(_, Freshness::MaybeOld)) => Some(phrase!("result.maybe_old")),
        (None, _) => None,
    }
}

/// Says that a read's answer is as of the log's time; `None` if that made no difference.
pub fn describe_log_time(cluster: &Cluster, call: &Call) -> Option<Phrase> {
    if let Some(lead) = facts::find_log_time_lead(cluster, call) {
        return Some(phrase!("result.log_time.ahead", span = span(lead), s = call.asked));
    }
    Some(match LogTimeLag::of(cluster, call)? {
        LogTimeLag::Overdue(key) => match TimeLeft::of_key(cluster, &key) {
            Some(TimeLeft::AwaitsEntry) => phrase!("result.overdue", key = text::name(&key)),
            Some(TimeLeft::Expiring) => phrase!("result.overdue.expiring", key = text::name(&key)),
            Some(TimeLeft::AwaitsLeader | TimeLeft::AwaitsMajority) => {
                phrase!("result.overdue.no_majority", key = text::name(&key))
            }
            // The server that answered has an old value, or another time than the leader.
            Some(TimeLeft::Until(_)) | None => return None,
        },
        LogTimeLag::SlowCountdown => phrase!("result.log_time"),
    })
}

fn of_read(cluster: &Cluster, call: &Call) -> Answer {
    match Reply::of(call) {
        Reply::Awaited => pending(describe_missing_result(call)),
        Reply::Answered(response, _) => {
            let answer = of_response(call, response);
            Answer { detail: answer.detail.or_else(|| describe_log_time(cluster, call)), ..answer }
        }
        Reply::NotLeader | Reply::Busy | Reply::TimedOut(_) | Reply::ServerUnsure => {
            failed(phrase!("result.not_read"), describe_missing_result(call))
        }
    }
}

/// Describes a write. "Not saved" is said only of what can no longer happen.
fn of_write(cluster: &Cluster, write: &Trace) -> Answer {
    let call = write.call;
    match (write.state, Reply::of(call)) {
        (WriteState::Pending, Reply::Awaited) => pending(describe_missing_result(call)),
        (WriteState::Pending, Reply::TimedOut(_)) => pending(phrase!("result.timed_out.open")),
        (WriteState::Pending, _) => pending(phrase!("result.unknown")),
        (WriteState::Saved, _) if write.is_erased(cluster) => finished(phrase!("result.erased"), None),
        (WriteState::Saved, Reply::Awaited) => pending(phrase!("result.saved.unanswered")),
        (WriteState::Saved, Reply::Answered(response, _)) if !call.is_unknown() => {
            let answer = of_response(call, response);
            match write.effect() {
                Some(Effect::Unchanged(why)) => Answer {
                    took: answer.took,
                    ..finished(phrase!("result.unchanged"), Some(explain(write, why)))
                },
                Some(Effect::Partial) => Answer { detail: Some(phrase!("result.partial")), ..answer },
                Some(Effect::Done | Effect::Failed) | None => answer,
            }
        }
        (WriteState::Saved, _) if awaits_effect(write) => pending(phrase!("result.saved.unapplied")),
        (WriteState::Saved, _) if let Some(Effect::Unchanged(why)) = write.effect() => finished(
            phrase!("result.unchanged"),
            Some(phrase!("result.unheard.after", what = explain(write, why))),
        ),
        (WriteState::Saved, _) if write.effect() == Some(Effect::Failed) => finished(
            phrase!("result.unchanged"),
            Some(phrase!("result.unheard.after", what = phrase!("unchanged.error"))),
        ),
        (WriteState::Saved, _) if write.effect() == Some(Effect::Partial) => {
            finished(phrase!("result.partial"), Some(phrase!("result.unheard")))
        }
        (WriteState::Saved, Reply::TimedOut(_)) => {
            finished(phrase!("result.saved"), Some(describe_missing_result(call)))
        }
        (WriteState::Saved, _) => finished(phrase!("result.saved"), Some(phrase!("result.unheard"))),
        (WriteState::Lost, Reply::TimedOut(_)) => {
            failed(phrase!("result.not_saved"), phrase!("result.gone.unheard"))
        }
        (WriteState::Lost, _) => failed(phrase!("result.not_saved"), phrase!("result.gone")),
        (WriteState::Refused, _) => failed(phrase!("result.not_saved"), describe_missing_result(call)),
    }
}

/// Names the fields that an `HSET` has set, of which `new_count` are new.
fn describe_fields(fields: &[(Bytes, Bytes)], new_count: u64) -> Phrase {
    const MAX_NAMED_FIELDS: usize = 6;
    const MAX_LETTERS: usize = 32;
    let all: BTreeSet<&Bytes> = fields.iter().map(|(name, _)| name).collect();
    let mut names: Vec<String> =
        all.iter().take(MAX_NAMED_FIELDS).map(|it| shown::value(it, MAX_LETTERS)).collect();
    names.extend((all.len() > MAX_NAMED_FIELDS).then(|| "…".into()));
    let names = names.join(", ");
    if new_count == 0 {
        phrase!("result.overwritten", n = all.len(), fields = names)
    } else if new_count == all.len() as u64 {
        phrase!("result.fields", n = new_count, fields = names)
    } else {
        phrase!("result.fields.mixed", n = new_count, fields = names)
    }
}

fn of_response(call: &Call, response: &Response) -> Answer {
    let command = &call.operation.command;
    let count = |count: &i64| count.unsigned_abs();
    let verbatim = |text: String| phrase!("answer.done", response = text);
    // "1 Saved." would read as a count.
    let quote =
        |text| if command.reads_only() { verbatim(text) } else { phrase!("result.value", value = text) };
    let result = match (command, response) {
        (_, Response::Error(error)) => {
            return finished(
                phrase!("result.refused"),
                Some(phrase!("answer.done", response = describe_store_error(error, command))),
            );
        }
        (Command::SetIf { .. } | Command::SetIfValue { .. }, Response::Nil) => {
            quote(shown::response(response))
        }
        (_, Response::Lasts(Some(_))) => phrase!("result.time_left", time = shown::response(response)),
        (_, Response::Ok) => phrase!("result.ok"),
        (Command::HGet { .. }, Response::Nil) => phrase!("result.no_field"),
        (_, Response::Nil) => phrase!("result.no_key"),
        (Command::HSet { fields, .. }, Response::Count(n)) => describe_fields(fields, count(n)),
        (Command::SSet { .. }, Response::Count(n)) => phrase!("result.members", n = count(n)),
        (
            Command::Del { .. } | Command::DelEx { .. } | Command::HDel { .. } | Command::SDel { .. },
            Response::Count(n),
        ) => {
            phrase!("result.deleted", n = count(n))
        }
        (Command::HGetAll { .. } | Command::SMembers { .. }, Response::List(items)) if items.is_empty() => {
            phrase!("result.no_key")
        }
        (_, Response::Value(value)) => quote(shown::whole(value)),
        (_, other) => quote(shown::response(other)),
    };
    let detail =
        describe_peculiarity(call).or_else(|| (!command.reads_only()).then(|| phrase!("result.saved")));
    Answer { took: call.took(), ..finished(result, detail) }
}
