//! Describes where a run's progress stopped. `hints` may say why.

use std::collections::{BTreeMap, BTreeSet};

use super::hints::{ShownTerms, estimate_timeout};
use super::log::{Answer, Call, Event, Log, Rpc, StepId, Term};
use super::text::seconds;

/// The last commit, and what happened after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The request that announced the last commit; `None` if there was none.
    pub last_commit: Option<StepId>,
    /// The first of the repeated refusals after it; `None` if there are none.
    pub first_refusal: Option<StepId>,
    /// Whether a commit came within the last second, and nothing went wrong after it.
    pub lasted: bool,
    pub sentences: Vec<String>,
}

/// Progress has lasted if the last commit is at most this many microseconds before the end.
const MAX_QUIET_END: u64 = 1_000_000;
/// Repeated refusals are mentioned from this number on.
const MIN_REFUSALS: usize = 3;

pub(super) fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

impl Progress {
    pub(super) fn of(log: &Log) -> Progress {
        let calls = || log.calls.iter().filter(|call| !call.is_ghost);
        let nothing = calls().find_map(|call| call.commit).map(|first| first.min(1));
        let highest = calls().filter_map(|call| call.commit).max().filter(|highest| Some(*highest) > nothing);
        let last = highest.and_then(|highest| calls().find(|call| call.commit == Some(highest)));
        let end = log.last_at;
        let mut sentences = vec![match last {
            Some(call) => format!(
                "The last commit is on line {} ({} before the end): {} announces index {} in term {}.",
                log.steps[call.sent].line,
                seconds(end - log.steps[call.sent].at),
                log.server_name(call.from),
                call.commit.unwrap_or(0),
                call.term
            ),
            None if nothing.is_none() && calls().any(|call| call.rpc == Rpc::Append) => {
                "No commit index was read.".to_owned()
            }
            None => "No leader announced a commit.".to_owned(),
        }];
        let later: Vec<&Call> =
            calls().filter(|call| last.is_none_or(|last| call.sent > last.sent)).collect();
        let led: BTreeSet<Term> =
            later.iter().filter(|call| call.rpc == Rpc::Append).map(|call| call.term).collect();
        let elections = find_elections(log, &later);
        if !elections.is_empty() {
            let (when, won) =
                (if last.is_some() { "After it" } else { "In all" }, elections.intersection(&led).count());
            sentences.push(format!(
                "{when}, {} had an election that reached a majority, and {won} of them a leader.",
                count(elections.len(), "term")
            ));
        }
        let (first_refusal, refusals) = describe_refusals(log, &later).unzip();
        sentences.extend(refusals);
        let lasted =
            sentences.len() == 1 && last.is_some_and(|call| end - log.steps[call.sent].at <= MAX_QUIET_END);
        sentences.extend(describe_slowest_reply(log));
        Progress { last_commit: last.map(|call| call.sent), first_refusal, lasted, sentences }
    }
}

/// Describes the reply that took longest from its request; `None` unless that is longer than an election timeout.
fn describe_slowest_reply(log: &Log) -> Option<String> {
    // A call may name the line at which reading stopped, which is no step.
    let between = |first: StepId, last: StepId| log.steps.get(last)?.at.checked_sub(log.steps.get(first)?.at);
    let measure = |call: &Call| {
        let replied = call.replied.filter(|_| !call.is_ghost)?;
        let returned = call
            .ended
            .filter(|step| log.steps.get(*step).is_some_and(|it| matches!(it.event, Event::Return(_))));
        Some((
            between(call.sent, returned.unwrap_or(replied))?,
            between(call.received?, replied)?,
            replied,
            call.to,
        ))
    };
    let (time, handling, step, server) =
        log.calls.iter().filter_map(measure).max().filter(|_| !log.is_merged)?;
    let timeout = Some(estimate_timeout(log)).filter(|timeout| time > *timeout)?;
    let cause = match 2 * handling > time {
        true => format!(
            "inside {}: the machine may be overloaded, or a lock is held for long",
            log.server_name(server)
        ),
        false => "on the way: the test delays messages, or the machine is overloaded".to_owned(),
    };
    Some(format!(
        "The slowest reply, on line {}, took {}, and an election timeout is about {}. Most of that time passed {cause}.",
        log.steps[step].line,
        seconds(time),
        seconds(timeout)
    ))
}

/// Returns the terms in which a candidate reached a majority. One that is cut off campaigns in vain, as it should.
fn find_elections(log: &Log, calls: &[&Call]) -> BTreeSet<Term> {
    let (clusters, mut voters) = (log.clusters(), BTreeMap::<_, BTreeSet<_>>::new());
    for call in calls.iter().filter(|call| call.rpc == Rpc::Vote && call.received.is_some()) {
        voters.entry((call.term, call.from)).or_default().extend([call.from, call.to]);
    }
    let mut sizes = vec![0; clusters.len()];
    clusters.iter().for_each(|cluster| sizes[*cluster] += 1);
    voters.retain(|(_, candidate), voters| voters.len() > sizes[clusters[*candidate]] / 2);
    voters.into_keys().map(|(term, _)| term).collect()
}

/// Describes a follower that is still refusing the last leader's AppendEntries when the run ends.
///
/// For each follower, it counts the refusals since the follower last accepted a request other than a heartbeat.
/// Requests with a stale term don't count. Returns the step of the first refusal and a sentence, for the follower with
/// the highest count, or `None` if no follower has [`MIN_REFUSALS`].
fn describe_refusals(log: &Log, calls: &[&Call]) -> Option<(StepId, String)> {
    let mut refusals = BTreeMap::new();
    let appends = calls.iter().filter(|call| call.rpc == Rpc::Append && call.from != call.to);
    let leader = appends.clone().max_by_key(|call| call.term)?.from;
    let shown = ShownTerms::of(log);
    for call in appends.filter(|call| call.from == leader && !shown.is_stale(call)) {
        match (call.answer, call.replied) {
            (Answer::No, Some(step)) => refusals.entry((call.to, call.from)).or_insert((0, step)).0 += 1,
            (Answer::Yes, _) if !call.is_heartbeat => _ = refusals.remove(&(call.to, call.from)),
            _ => {}
        }
    }
    let ((follower, leader), (number, first)) =
        refusals.into_iter().max_by_key(|(_, (number, _))| *number)?;
    let (follower, leader, line) =
        (log.server_name(follower), log.server_name(leader), log.steps[first].line);
    (number >= MIN_REFUSALS).then(|| (first, format!("From line {line} on, {follower} refused {number} AppendEntries from {leader} although their term was current, and accepted none.")))
}
