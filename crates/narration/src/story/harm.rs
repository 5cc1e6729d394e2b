//! The red line, which says what harm was done to whom, and what allowed it. Single runs, comparisons and saved
//! pictures share it.

mod card;

use std::borrow::Cow;

use super::data::{Agreement, Data, Sight};
use super::writes::{describe_loss, recent_calls};
use crate::check::{Finding, Invariant, Violation};
use crate::facts::{self, Freshness, Reply, find_rival_commits, lost_entries};
use crate::raft::log::Payload;
use crate::raft::server::Server;
use crate::raft::{Index, Time};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail};
use crate::sim::settings::Reads;
use crate::sim::statement::{ClientId, ReadMode, Statement};
use crate::store::decode_command;
use crate::why::{Explanation, RootCause, explain_main_problem};
use crate::words::join_sentences;
use crate::words::language::current::has_paper_words;
use crate::words::language::{Phrase, phrase};

pub use card::HarmCard;

/// The guarantees that are reported rather than any other, causes before their effects. The others are early warnings of
/// these.
const MAIN_GUARANTEES: [Invariant; 4] = [
    Invariant::ElectionSafety,
    Invariant::LeaderCompleteness,
    Invariant::StateMachineSafety,
    Invariant::Linearizability,
];

/// Returns the red line about the whole run; `None` if no guarantee is broken and no committed entry is lost.
pub fn write_red_line(cluster: &Cluster, violations: &[Violation], events: &[Event]) -> Option<String> {
    let sentences = list_sentences(cluster, violations, events, Time(0));
    (!sentences.is_empty()).then(|| join_sentences(sentences))
}

/// Returns the sentences about the harm that was done at `since` or later: what happened, and then what allowed it.
pub fn list_sentences(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
    since: Time,
) -> Vec<String> {
    collect_sentences(cluster, violations, events, since, true)
}

/// Says what harm was done, without naming the broken guarantee; `None` if there was no harm.
pub fn describe_for_beginners(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
) -> Option<String> {
    collect_sentences(cluster, violations, events, Time(0), false).into_iter().next()
}

fn collect_sentences(
    cluster: &Cluster,
    violations: &[Violation],
    events: &[Event],
    since: Time,
    names_guarantee: bool,
) -> Vec<String> {
    let violations = add_latest_repeat(cluster, violations);
    let violations = &violations[violations.partition_point(|it| it.at < since)..];
    let is_new_loss = cluster.has_lost_committed_entry() && cluster.committed().lost_at() >= since;
    let loss = describe_rival_commits(cluster).or_else(|| is_new_loss.then(|| name_loss(cluster)));
    let mut sentences = Vec::new();
    if let Some(violation) = choose_violation(violations) {
        sentences.extend(name_guarantee(violation.invariant).filter(|_| names_guarantee));
        if loss.is_none() || violation.invariant == Invariant::ElectionSafety && has_paper_words() {
            sentences.push(describe(cluster, violation, events));
        }
    }
    sentences.extend(loss);
    let mut sentences: Vec<String> = sentences.iter().map(Phrase::to_string).collect();
    if !sentences.is_empty() {
        sentences.extend(explain_main_problem(cluster, violations, events).and_then(name_cause));
    }
    sentences
}

/// Returns the violation that is reported; `None` if there is none.
fn choose_violation(violations: &[Violation]) -> Option<&Violation> {
    let main = MAIN_GUARANTEES.iter().find_map(|main| violations.iter().find(|it| it.invariant == *main));
    main.or(violations.first())
}

/// Says what has happened in one violation, in the sentences of the red line.
pub fn describe_violation(cluster: &Cluster, violation: &Violation, events: &[Event]) -> String {
    // Which two servers the check has compared matters less than the write that is gone.
    let is_lost = lost_entries(cluster).iter().any(|lost| Some(lost.index) == violation.index);
    let loss = describe_rival_commits(cluster).or_else(|| is_lost.then(|| name_loss(cluster)));
    let what = loss.unwrap_or_else(|| describe(cluster, violation, events));
    join_sentences(name_guarantee(violation.invariant).into_iter().chain([what]))
}

/// Returns when the latest harm was done. A lost entry breaks guarantees again at later elections, and whenever a store
/// that applied it is compared with another. That is no new harm.
pub fn find_latest(cluster: &Cluster, violations: &[Violation]) -> Time {
    let is_echo = |violation: &Violation, lost: Index| {
        violation.index == Some(lost) || violation.invariant == Invariant::StateMachineSafety
    };
    let is_new = |it: &&Violation| !lost_entries(cluster).iter().any(|lost| is_echo(it, lost.index));
    let violations = add_latest_repeat(cluster, violations);
    violations.iter().rfind(is_new).map_or(Time(0), |it| it.at).max(cluster.committed().lost_at())
}

/// Returns the violations, and one more for the latest wrong answer that repeats an earlier harm. The check reports only the
/// first wrong answer for each key, because no order of that key's calls is left to judge the later ones by.
pub fn add_latest_repeat<'a>(cluster: &Cluster, violations: &'a [Violation]) -> Cow<'a, [Violation]> {
    let mut all = Cow::Borrowed(violations);
    let Some(reported) = violations.iter().rfind(|it| it.invariant == Invariant::Linearizability) else {
        return all;
    };
    let wrong = cluster.clients.values().flat_map(recent_calls).filter(|call| has_wrong_answer(call));
    let latest = wrong.filter_map(|call| call.end.as_ref()).max_by_key(|end| end.event);
    if let Some(end) = latest.filter(|end| end.event > reported.event) {
        let position = violations.partition_point(|it| it.event <= end.event);
        all.to_mut().insert(position, Violation { event: end.event, at: end.at, ..reported.clone() });
    }
    all
}

/// Returns whether a read that was promised the latest value got an old one, or a counter was raised twice.
fn has_wrong_answer(call: &Call) -> bool {
    let operation = &call.operation;
    let is_promised =
        operation.revision.is_none() && (operation.how != ReadMode::Local || call.read_mode == Reads::Local);
    let is_doubled = facts::is_counted_twice(call);
    matches!(Reply::of(call), Reply::Answered(_, freshness) if is_doubled || is_promised && freshness == Freshness::Old)
}

/// Returns whether the harm goes on: two servers lead one term, two leaders have saved different entries, or two stores
/// contradict each other.
pub fn is_ongoing(cluster: &Cluster) -> bool {
    let leaders: Vec<&Server> = facts::running_servers(cluster).filter(|it| it.is_leader()).collect();
    let has_twin =
        |one: &&Server| leaders.iter().any(|it| it.id != one.id && it.current_term == one.current_term);
    leaders.iter().any(has_twin)
        || find_rival_commits(cluster).is_some()
        || Data::of(cluster, true, &Sight::default()).has_conflict
}

/// Names a guarantee of the paper; `None` in everyday words, and for our further checks, whose names would mean nothing
/// to a learner.
fn name_guarantee(invariant: Invariant) -> Option<Phrase> {
    let is_about_logs = matches!(invariant, Invariant::LeaderAppendOnly | Invariant::LogMatching);
    (has_paper_words() && (is_about_logs || MAIN_GUARANTEES.contains(&invariant)))
        .then(|| phrase!("harm.guarantee", name = invariant.name()))
}

/// Names a lost write, or else the index of a lost entry.
fn name_loss(cluster: &Cluster) -> Phrase {
    match lost_entries(cluster) {
        lost @ [.., last] if lost.iter().all(|it| it.request().is_none()) => {
            phrase!("harm.lost", index = last.index)
        }
        _ => describe_loss(cluster),
    }
}

/// Says that two leaders have saved different entries, and names their writes if each has one since their logs parted.
fn describe_rival_commits(cluster: &Cluster) -> Option<Phrase> {
    let ([a, b], first) = find_rival_commits(cluster)?;
    let name_write = |leader: &Server| {
        (first.0..=leader.commit_index.0).find_map(|index| {
            let Payload::Command(bytes) = &leader.log.get(Index(index))?.payload else { return None };
            let command = decode_command(bytes).ok()?.0.command;
            (!command.reads_only()).then(|| facts::label(&command))
        })
    };
    Some(match name_write(a).zip(name_write(b)).filter(|(what, other)| what != other) {
        Some((what, other)) => phrase!("harm.rivals.writes", a = a.id, what = what, b = b.id, other = other),
        None => phrase!("harm.rivals", a = a.id, b = b.id, index = first),
    })
}

/// Returns whether *Data* shows that servers have applied different entries. Entries can differ in what no key shows, such as
/// their time.
pub fn shows_in_data(cluster: &Cluster) -> bool {
    Data::of(cluster, true, &Sight::default()).agreement == Agreement::Disagree
}

/// Says what has happened to whom.
fn describe(cluster: &Cluster, violation: &Violation, events: &[Event]) -> Phrase {
    let described = match (violation.invariant, &violation.servers[..], violation.index) {
        (Invariant::ElectionSafety, &[a, b], _) => {
            violation.terms.first().map(|&term| phrase!("harm.leaders", a = a, b = b, term = term))
        }
        (Invariant::LeaderCompleteness, &[s, _], Some(index)) => {
            Some(phrase!("harm.lacks", s = s, index = index))
        }
        (Invariant::LeaderAppendOnly, &[s], Some(index)) => {
            Some(phrase!("harm.dropped", s = s, index = index))
        }
        (Invariant::LogMatching, &[a, b], _) if a != b => Some(phrase!("harm.logs", a = a, b = b)),
        (Invariant::StateMachineSafety, &[a, b], Some(index)) => Some(match a == b {
            true => phrase!("harm.reapplied", s = a, index = index),
            false if !shows_in_data(cluster) => phrase!("harm.differ.unseen", a = a, b = b, index = index),
            // The entry itself may be the same on both, after earlier ones that differed.
            false
                if matches!(
                    violation.finding,
                    Finding::StatesDiffer { .. } | Finding::ResultsDiffer { .. }
                ) =>
            {
                phrase!("harm.differ.data", a = a, b = b, index = index)
            }
            false => phrase!("harm.differ", a = a, b = b, index = index),
        }),
        (Invariant::CommittedStays, &[s], Some(index)) => Some(phrase!("harm.early", s = s, index = index)),
        (Invariant::CommittedStays, &[s, _], Some(index)) => Some(phrase!("harm.copy", s = s, index = index)),
        (Invariant::TrueMatches, &[s, other], Some(index)) => {
            Some(phrase!("harm.miscounted", s = s, other = other, index = index))
        }
        // The check's own sentence begins with the server, and says in plain words what it forgot.
        (Invariant::Monotonic, ..) => Some(phrase!("harm.forgot", how = violation.finding.to_string())),
        (Invariant::WellFormed, ..) => Some(phrase!("harm.malformed", how = violation.finding.to_string())),
        (Invariant::TrueRefusals, &[s], _) => Some(phrase!("harm.refused", s = s)),
        (Invariant::Linearizability, ..) => {
            Some(describe_answer(cluster, violation, events).unwrap_or_else(|| phrase!("harm.answer")))
        }
        _ => None,
    };
    described.unwrap_or_else(|| phrase!("harm.other", how = violation.finding.to_string()))
}

/// Names the command that got a wrong answer; `None` if the violation's event or call is no longer kept.
fn describe_answer(cluster: &Cluster, violation: &Violation, events: &[Event]) -> Option<Phrase> {
    let (client, call) = find_answered_call(cluster, violation, events)?;
    Some(phrase!("harm.answer.named", c = client, what = facts::label(&call.operation.command)))
}

/// Returns the call that ended in a violation's event, with its client.
fn find_answered_call<'a>(
    cluster: &'a Cluster,
    violation: &Violation,
    events: &[Event],
) -> Option<(ClientId, &'a Call)> {
    let event = &events[events.binary_search_by_key(&violation.event, |it| it.id).ok()?];
    event.news.iter().find_map(|news| {
        let EventDetail::Closed { client, sequence, .. } = news else { return None };
        Some((*client, cluster.clients.get(client)?.call(*sequence)?))
    })
}

/// Says what allowed the harm; `None` if the explanation is about another problem.
fn name_cause(Explanation { root_cause, cause, remedy, .. }: Explanation) -> Option<String> {
    let is_setting = matches!(remedy[..], [Statement::Set(_)]);
    let phrase = match root_cause {
        RootCause::Rules(_) => phrase!("harm.cause.rule"),
        RootCause::LocalReads if is_setting => phrase!("harm.cause.reads"),
        RootCause::LocalReads => phrase!("harm.cause.local"),
        RootCause::NoSessions => phrase!("harm.cause.sessions"),
        RootCause::Clock(s) => phrase!("harm.cause.clock", s = s),
        RootCause::ForgetfulDisk(_) | RootCause::HandMade => return Some(cause),
        RootCause::Cut
        | RootCause::Down(_)
        | RootCause::Paused(_)
        | RootCause::Disks(_)
        | RootCause::ShortTimeout
        | RootCause::Loss => return None,
    };
    Some(phrase.to_string())
}
