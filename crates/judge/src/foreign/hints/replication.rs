//! Finds leaders whose requests get a follower or the commit index nowhere.

use std::collections::{BTreeMap, BTreeSet};

use super::Sighting;
use super::window::{Window, group};
use crate::foreign::log::{Answer, Call, Event, Index, Outcome, Rpc, ServerId, StepId, Term};
use crate::foreign::text::seconds;

/// The number of requests that a leader repeats in vain.
const MIN_REPEATS: usize = 5;
/// How often a leader must move a follower's `nextIndex` by just one entry before the hint `slow-catch-up` is given.
const MIN_MOVES: usize = 10;
/// The number of heartbeats that are a flood if they come in a short time.
const FLOOD: usize = 100;
/// The labs' testers count requests by the second, whatever the timeouts are.
const SECOND: u64 = 1_000_000;

/// Returns a request's prevLogIndex in the author's numbers; `None` if it compares no logs.
fn previous_index(call: &Call) -> Option<Index> {
    call.position.filter(|_| !call.is_heartbeat).map(|position| position.index)
}

/// What a follower has refused of one leader since its last success.
#[derive(Default)]
struct Refusals<'a> {
    /// The lowest prevLogIndex in any term since the last late reply, and its refusal.
    lowest: Option<(Index, StepId)>,
    /// The latest term with a refusal, and the lowest prevLogIndex whose refusal has reached the leader in it.
    known: Option<(Term, Index)>,
    /// The refused requests since `lowest` that the leader sent although it knew better.
    repeats: Vec<&'a Call>,
}

pub(super) fn find_repeated_refusals(window: &Window) -> Option<Sighting> {
    let mut pairs: BTreeMap<(ServerId, ServerId), Refusals> = BTreeMap::new();
    for (step, event, call) in window.events() {
        let Some(call) = call.filter(|call| window.contains(call)) else { continue };
        let (pair, is_refused) = ((call.from, call.to), call.likely_answer == Answer::No);
        let previous = previous_index(call).filter(|_| call.rpc == Rpc::Append);
        match (event, previous) {
            (Event::Send(_), _) if call.rpc == Rpc::Snapshot => _ = pairs.remove(&pair),
            (Event::Reply(_), Some(_)) if !is_refused => _ = pairs.remove(&pair),
            (Event::Send(_), Some(index)) if is_refused && !window.shown.is_stale(call) => {
                let refusals = pairs.entry(pair).or_default();
                let is_known =
                    refusals.known.is_some_and(|(term, known)| term == call.term && known <= index);
                refusals.repeats.extend(is_known.then_some(call));
            }
            (Event::Return(_), Some(index)) if is_refused && !window.shown.is_stale(call) => {
                let refusals = pairs.entry(pair).or_default();
                // A late refusal can raise nextIndex again. A leader that goes on from there does back up.
                if refusals.lowest.is_some_and(|(lowest, learnt)| call.sent < learnt && index > lowest) {
                    *refusals = Refusals::default();
                }
                if refusals.lowest.is_none_or(|(lowest, _)| index < lowest) {
                    refusals.lowest = Some((index, step));
                    refusals.repeats.clear();
                }
                if refusals.known.is_none_or(|(term, known)| (term, -known) < (call.term, -index)) {
                    refusals.known = Some((call.term, index));
                }
            }
            _ => {}
        }
    }
    pairs.into_iter().find_map(|((leader, follower), refusals)| {
        let ((lowest, refusal), first, last) = (refusals.lowest?, refusals.repeats.first()?, refusals.repeats.last()?);
        let (repeats, time) = (refusals.repeats.len(), window.between(first.sent, last.sent));
        if repeats < MIN_REPEATS || time < window.pace.max_normal_delay() {
            return None;
        }
        let text = format!(
            "{} learns that {} refuses prevLogIndex {lowest} in a current term. Over {} it is refused {repeats} more times without going below an index that was refused before",
            window.name(leader),
            window.name(follower),
            seconds(time)
        );
        Some(Sighting::new(leader, first.replied?, [Some(refusal), last.replied], text).about(window.counting.index(lowest)))
    })
}

pub(super) fn find_stuck_commit(window: &Window) -> Option<Sighting> {
    let (log, counting) = (window.log, window.counting);
    let last =
        window.requests(Rpc::Append).filter(|call| call.commit.is_some()).max_by_key(|call| call.term)?;
    let is_own = |call: &&&Call| call.rpc == Rpc::Append && (call.from, call.term) == (last.from, last.term);
    let own: Vec<&Call> = window.calls.iter().filter(is_own).copied().collect();
    let commit = own.iter().filter_map(|call| call.commit).max()?;
    // For each follower, the first confirmation of an entry of this term that isn't committed.
    let mut confirmed: BTreeMap<ServerId, (StepId, Index)> = BTreeMap::new();
    let committed = counting.commit(commit).1;
    for call in own.iter().filter(|call| call.likely_answer == Answer::Yes && !window.shown.is_stale(call)) {
        if counting.tip_of(log, call).is_none_or(|tip| tip <= committed) {
            continue;
        }
        let Some((append, step)) = counting.append(log, call).zip(window.returned(call)) else { continue };
        // Some say how far their log matches, which may be less than what was sent.
        let tip = call.reply_index.map_or(Index::MAX, |index| counting.index(index)).min(append.tip());
        if tip > committed && append.term_at(tip) == Some(call.term) {
            confirmed.entry(call.to).or_insert((step, tip));
        }
    }
    let mut confirmed: Vec<_> = confirmed.into_values().collect();
    confirmed.sort_unstable();
    let needed = confirmed.get(..window.majority() - 1)?;
    let (step, index) = (needed.last()?.0, needed.iter().map(|(_, index)| *index).min()?);
    let time = window.between(step, last.sent);
    let later = || own.iter().filter(|call| call.sent > step);
    // If entries count from 0 without showing it, the first ones seem one further than the commit index.
    let follower = log.call_at(step)?.to;
    let latest = later().rfind(|call| call.to == follower).and_then(|call| counting.tip_of(log, call));
    let is_beyond = index > committed + 1 || latest.is_none_or(|tip| tip >= index);
    if time < window.pace.max_normal_delay() || later().count() < MIN_REPEATS || !is_beyond {
        return None;
    }
    let text = format!(
        "{} knows that {} of {} servers, itself included, have entry {} of its term {}, but {} later its leaderCommit is still no higher than {commit}",
        window.name(last.from),
        window.majority(),
        window.members.len(),
        counting.own_index(index),
        last.term,
        seconds(time)
    );
    Some(Sighting::new(last.from, step, [Some(needed[0].0), Some(last.sent)], text).about(index))
}

pub(super) fn find_slow_catch_up(window: &Window) -> Option<Sighting> {
    if window.log.outcome == Some(Outcome::Passed) {
        return None;
    }
    let requests = window.requests(Rpc::Append).filter(|call| previous_index(call).is_some());
    group(requests, |call| (call.from, call.to, call.term))
        .into_values()
        .find_map(|calls| judge_catch_up(window, &calls))
}

/// Judges the requests of one leader to one follower.
fn judge_catch_up(window: &Window, calls: &[&Call]) -> Option<Sighting> {
    let (log, counting) = (window.log, window.counting);
    let is_behind =
        |call: &Call| call.commit.map(|commit| counting.commit(commit).0) > counting.tip_of(log, call);
    // Only what follows the last success that left nothing to catch up on.
    let level = calls
        .iter()
        .rposition(|call| call.likely_answer != Answer::No && call.replied.is_some() && !is_behind(call));
    let calls = &calls[level.map_or(0, |at| at + 1)..];
    // One entry for each round trip is a choice. One for each heartbeat is too slow.
    let waits = |before: &Call, call: &Call| {
        before
            .ended
            .is_some_and(|ended| window.between(ended, call.sent) > window.pace.heartbeat.unwrap_or(0) / 2)
    };
    let is_return =
        |step: &StepId| log.steps.get(*step).is_some_and(|it| matches!(it.event, Event::Return(_)));
    let refusals = calls.iter().filter(|call| call.likely_answer == Answer::No);
    let returns: BTreeSet<StepId> = refusals.filter_map(|call| call.ended).filter(is_return).collect();
    let mut moves = Vec::new();
    let mut jumps = 0;
    let mut lowest = previous_index(calls.first()?)?;
    let mut refused = BTreeSet::new();
    let mut last_step_back = 0;
    for (before, call) in calls.iter().zip(calls.iter().skip(1)) {
        let from = previous_index(before)?;
        let to = previous_index(call)?;
        refused.extend((before.likely_answer == Answer::No).then_some(from));
        let arrived = returns.range(before.sent..).take_while(|step| **step < call.sent).count();
        match to - from {
            0 => {}
            _ if to == lowest - 1 => moves.push(call),
            // A late refusal makes the leader repeat a step, which is neither progress nor a jump.
            _ if to >= lowest && refused.contains(&(to + 1)) && call.likely_answer != Answer::Yes => {
                last_step_back = call.sent
            }
            // Several refusals have arrived since the last request, and each has lowered nextIndex by one.
            _ if usize::try_from(from - to) == Ok(arrived) => last_step_back = call.sent,
            1 if is_behind(call) && waits(before, call) => moves.push(call),
            _ => jumps += 1,
        }
        lowest = lowest.min(to);
    }
    let (first, last) = (moves.first()?, moves.last()?);
    let (time, max_delay) = (window.between(first.sent, last.sent), window.pace.max_normal_delay());
    if moves.len() < MIN_MOVES + jumps
        || time < max_delay
        || window.since(last.sent.max(last_step_back)) > max_delay
    {
        return None;
    }
    let text = format!(
        "{} moves its prevLogIndex for {} by a single entry {} times in {}, and the run ends before that follower has caught up",
        window.name(first.from),
        window.name(first.to),
        moves.len(),
        seconds(time)
    );
    let shown = |call: &Call| call.replied.unwrap_or(call.sent);
    let sighting = Sighting::new(first.from, shown(first), [Some(shown(moves[1])), Some(shown(last))], text);
    Some(sighting.about(counting.index(previous_index(first)?)))
}

pub(super) fn find_flood(window: &Window) -> Option<Sighting> {
    let short = SECOND.clamp(window.pace.timeout, 8 * window.pace.timeout);
    // A request whose entries weren't understood may not be empty.
    let is_empty = |call: &&Call| {
        call.entries.as_ref().map_or(call.is_heartbeat || window.has_no_log, |pieces| pieces.is_empty())
    };
    let heartbeats = group(window.requests(Rpc::Append).filter(is_empty), |call| {
        (call.from, call.to, call.term, call.position)
    });
    heartbeats.into_values().find_map(|calls| {
        let flood = calls
            .windows(FLOOD + 1)
            .find(|flood| window.between(flood[0].sent, flood[FLOOD].sent) < short)?;
        let (first, last) = (flood[0], flood[FLOOD]);
        // A log without times shows no rate.
        let time = Some(window.between(first.sent, last.sent)).filter(|time| *time > 0)?;
        let text = format!(
            "{} sends {} {} requests without entries in {}",
            window.name(first.from),
            window.name(first.to),
            flood.len(),
            seconds(time.next_multiple_of(1_000))
        );
        Some(Sighting::new(first.from, first.sent, [Some(flood[1].sent), Some(last.sent)], text))
    })
}
