//! Describes where a run's progress stopped. Messages don't show why.

use std::collections::{BTreeMap, BTreeSet};

use super::log::{Answer, Call, Log, Rpc, StepId};
use super::seconds;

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

fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

impl Progress {
    pub(super) fn of(log: &Log) -> Progress {
        let calls = || log.calls.iter().filter(|call| !call.is_ghost);
        let nothing = calls().find_map(|call| call.commit).map(|first| first.min(1));
        let highest = calls().filter_map(|call| call.commit).max().filter(|highest| Some(*highest) > nothing);
        let last = highest.and_then(|highest| calls().find(|call| call.commit == Some(highest)));
        let end = log.steps.last().map_or(0, |step| step.at);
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
        let terms =
            |rpc| later.iter().filter(|call| call.rpc == rpc).map(|call| call.term).collect::<BTreeSet<_>>();
        let elections = terms(Rpc::Vote);
        if !elections.is_empty() {
            let (when, won) = (
                if last.is_some() { "After it" } else { "In all" },
                elections.intersection(&terms(Rpc::Append)).count(),
            );
            sentences.push(format!(
                "{when}, {} had an election, and {won} of them a leader.",
                count(elections.len(), "term")
            ));
        }
        let (first_refusal, refusals) = describe_refusals(log, &later).unzip();
        sentences.extend(refusals);
        let lasted =
            sentences.len() == 1 && last.is_some_and(|call| end - log.steps[call.sent].at <= MAX_QUIET_END);
        Progress { last_commit: last.map(|call| call.sent), first_refusal, lasted, sentences }
    }
}

/// Describes the follower that refused the most AppendEntries in a row at the end. Also returns the first refusal.
fn describe_refusals(log: &Log, calls: &[&Call]) -> Option<(StepId, String)> {
    let mut refusals = BTreeMap::new();
    for call in calls.iter().filter(|call| call.rpc == Rpc::Append) {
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
    (number >= MIN_REFUSALS).then(|| (first, format!("From line {line} on, {follower} refused all {number} AppendEntries from {leader} that it answered.")))
}
